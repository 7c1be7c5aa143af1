// The density of indexes against that of rebuilt ones, and what is said about it.

#include <QtTest>
#undef slots // IndexView has a function of that name

#include "core/diagnosis/check_partition/check.h"
#include "core/report/indexes/gap_histogram.h"
#include "core/report/indexes/index_picture.h"
#include "core/report/indexes/segment_traffic.h"
#include "core/storage/segment/segment_summaries.h"
#include "tests/support/checked.h"
#include "tests/support/fixtures.h"
#include "tests/support/walked.h"

using namespace core;

namespace {

constexpr std::int64_t kNoon = 1'699'963'200'000; // 2023-11-14

/// Checks a partition and profiles its indexes. No log is read for that, so the walk must have left its summaries.
struct Densities {
    explicit Densities(const test::FileMap& files, const std::string& dir = "orders-0")
    {
        test::writeFiles(folder.path().toStdString(), files);
        partition = test::glanced(folder.path().toStdString(), dir);
        std::vector<Finding> findings;
        std::ignore =
            checkPartition(partition, {}, context, [&](Finding each) { findings.push_back(std::move(each)); });

        std::vector<SegmentGlance> glances;
        glances.reserve(partition.segments.size());
        for (const Segment& segment : partition.segments) {
            glances.push_back(glanceSegment(partition, segment));
        }
        health = indexHealth(partition, glances, glanceLogEnd(partition), findings);
        read({.buckets = 50, .compares = true});
    }

    void read(const ProfileRequest& request)
    {
        profiles.clear();
        for (const SegmentIndexHealth& segment : health.segments) {
            profiles.push_back(indexProfile(partition, segment, {}, request, context).value());
        }
        const auto profileOf = [this](std::size_t row) { return &profiles[row]; };
        const std::int64_t end = health.segments.back().end.value;
        const auto pixelOf = [end](std::int64_t offset) {
            return 600 * static_cast<double>(offset) / static_cast<double>(end);
        };
        verdicts = judgeDensity(health, profileOf);
        picture = indexPicture(health, profileOf, verdicts.stalls, 4096, {.to = end, .right = 600, .pixelOf = pixelOf});
    }

    /// Of the first segment.
    SegmentTraffic traffic(TrafficRequest request) const
    {
        request.end = health.segments.front().end;
        request.points = 16;
        return readTraffic(partition, {}, std::array{request}, context).value().front();
    }

    QString says(IndexFile file) const { return QString::fromStdString(english(verdicts.paragraphOf(file))); }

    QTemporaryDir folder;
    RunContext context{
        .threads = 1,
        .clock = [] { return TimestampMs{1'800'000'000'000}; },
        .summaries = std::make_shared<SegmentSummaries>(SummaryLimits{.smallestLog = 1, .logBytesPerSummary = 0})};
    PartitionDir partition;
    IndexHealth health;
    std::vector<IndexProfile> profiles;
    DensityVerdicts verdicts;
    IndexPicture picture;
};

/// 400 batches of one record and 5,070 bytes, so each but the first gets an entry.
test::PartitionBuilder recordsAtSeconds(const std::function<int(int)>& secondOf = std::identity())
{
    test::PartitionBuilder builder;
    test::SegmentBuilder& segment = builder.segment();
    for (int offset = 0; offset < 400; ++offset) {
        segment.batch({.records = {{.value = std::string(5000, 'v'),
                                    .timestamp = kNoon + std::int64_t{1000} * secondOf(offset)}}});
    }
    return builder;
}

test::FileMap filesOfOldBroker(const std::string& dir)
{
    return test::loadLogDir(test::fixture("indexes/kafka-3.9.0"), dir);
}

} // namespace

class TestExpectedDensity : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aHealthyIndexIsLevelOnAnAxisThatFitsIt()
    {
        Densities densities(recordsAtSeconds().files());
        QCOMPARE(densities.says(IndexFile::OffsetIndex), u"As expected. A fetch scans at most 5070 bytes.");
        const IndexPicture& picture = densities.picture;
        QCOMPARE(picture.gridDensities(0), (std::vector<double>{0, 100, 200}));
        QCOMPARE(picture.heightOf(200), 0.8);
        for (const IndexPicture::Lane& lane : densities.picture.lanes) {
            QVERIFY(lane.stretches.empty() && !lane.actual.empty() && lane.expected.size() == lane.actual.size());
            for (const IndexPicture::Bar& bar : lane.actual) {
                QCOMPARE(bar.density(), 1048576.0 / 5070);
            }
        }

        densities.read({.compares = false});
        const IndexPicture::Lane& unread = densities.picture.of(IndexFile::OffsetIndex);
        QVERIFY(!unread.actual.empty() && unread.expected.empty() && densities.says(IndexFile::OffsetIndex).isEmpty());
    }

    void aCutIsAnOutlierAndLeavesTheTimeIndexAlone()
    {
        const test::PartitionBuilder builder = recordsAtSeconds();
        test::FileMap files = builder.files();
        files.at(builder.path(0, ".index")).resize(100 * kOffsetEntryBytes);
        const Densities densities(files);
        QCOMPARE(english(densities.verdicts.remarks.at({0}).detail), "100 of 399 entries");
        QCOMPARE(densities.says(IndexFile::TimeIndex),
                 u"As expected. Outside large gaps, a lookup scans at most 5070 bytes.");

        const GapHistogram gaps = readGapHistogram(densities.partition, densities.health.segments[0],
                                                   IndexFile::OffsetIndex, GapUnit::LogBytes, 4096, {})
                                      .value();
        QCOMPARE(gaps.median, 5070);
        QCOMPARE(gaps.bins.back(), 100U);
        QCOMPARE(gaps.outliers, 1U);
        QCOMPARE(gaps.largestOutlier, 300 * 5070);
    }

    /// The window reads the indexes before the check has ended, and compares them afterwards.
    void anEarlierProfileIsUsedOnlyIfItStillHolds()
    {
        const auto longestScanAfter = [](const test::PartitionBuilder& builder) {
            Densities densities(builder.files());
            densities.read({.compares = false});
            IndexProfile marked = densities.profiles.at(0);
            marked.of(IndexFile::TimeIndex).longestScan = 1;
            densities.read({.compares = true, .earlier = marked});
            return densities.profiles.at(0).of(IndexFile::TimeIndex).longestScan;
        };
        QCOMPARE(longestScanAfter(recordsAtSeconds()), 1);
        // Only the comparison finds a stall.
        QCOMPARE(longestScanAfter(recordsAtSeconds([](int offset) { return offset == 100 ? 221 : offset; })), 5070);
    }

    void logsWithoutSummariesShareOneLimit()
    {
        test::PartitionBuilder builder;
        std::vector<RowProfileRequest> requests;
        for (std::size_t row = 0; row < 6; ++row) {
            builder.segment().records(1, 5000).records(1, 5000);
            requests.push_back({.row = row, .profile = {.compares = true}});
        }
        const Densities densities(builder.files());
        const std::uint64_t twoLogs = 2 * densities.partition.segments.at(0).log.size + 100;
        const auto read = indexProfiles(densities.partition, densities.health, {}, requests, twoLogs, {.threads = 4});
        QCOMPARE(read.value().size(), 6U);
        for (const auto& [base, profile] : read.value()) {
            QCOMPARE(profile.of(IndexFile::OffsetIndex).entries, 1U);
            QCOMPARE(profile.of(IndexFile::OffsetIndex).isAsRebuilt, base < Offset{4});
        }
    }

    void aRealLeaderWritesWhatIsExpected()
    {
        const Densities densities(filesOfOldBroker("leader-0"), "leader-0");
        for (const IndexProfile& profile : densities.profiles) {
            QVERIFY(std::ranges::all_of(profile.files, &DensityProfile::isAsRebuilt));
        }
        // The broker answered lookups of these times with offset 13003, and of those beside them with others.
        const StallNote& stall = densities.verdicts.stalls.at(0);
        QCOMPARE(english(stall.cause), "Record 13003 is dated 30 min ahead.");
        QCOMPARE(stall.effect.args.list().front().number, 1'798'826'120'389);
        QCOMPARE(stall.effect.args.list().back().number, 1'798'827'921'388);
    }

    void aRealFollowerAndCleanerAreSparserButValid()
    {
        for (const char* const dir : {"follower-0", "compact-0"}) {
            const Densities densities(filesOfOldBroker(dir), dir);
            QCOMPARE(densities.health.faulty, 0U);
            QVERIFY(densities.picture.boxes.empty() && densities.picture.pins.empty());
            for (const IndexFile file : kSparseIndexes) {
                for (const IndexSpan& span : densities.profiles.front().of(file).actual) {
                    QVERIFY(entriesPerMib(span.entries, static_cast<double>(span.bytes)) < 50); // rebuilt: about 180
                }
                QVERIFY2(densities.says(file).startsWith(u"Sparser, but valid. Before Kafka 3.9.1"),
                         qPrintable(densities.says(file)));
            }
        }
    }

    void aFollowersIndexCanStillBeCutOff()
    {
        test::FileMap files = filesOfOldBroker("follower-0");
        files.at("follower-0/" + test::segmentName(0, ".index")).resize(2 * kOffsetEntryBytes);
        QCOMPARE(Densities(files, "follower-0").health.faulty, 1U);
    }

    void aLargerIntervalIsNoFault()
    {
        const Densities densities(recordsAtSeconds().indexOptions({.interval = 500'000}).files());
        QCOMPARE(densities.health.faulty, 0U);
        QVERIFY(densities.says(IndexFile::OffsetIndex).contains(u"a larger index.interval.bytes"));
    }

    void anUnusualStretchHasItsReason()
    {
        test::PartitionBuilder builder;
        test::SegmentBuilder& segment = builder.segment();
        for (int offset = 0; offset < 290; ++offset) {
            segment.records(1, offset >= 100 && offset < 150 ? 20'000 : 2000);
        }
        builder.segment().records(10, 10);
        const auto stretchesOf = [](const test::PartitionBuilder& made) {
            return Densities(made.files()).picture.of(IndexFile::OffsetIndex).stretches;
        };
        const std::vector<IndexPicture::Stretch> stretches = stretchesOf(builder); // two pixels for each offset
        QCOMPARE(stretches.size(), 2U);
        QCOMPARE(stretches[0].reason, DensityReason::LargeBatches);
        QVERIFY(std::abs(stretches[0].left - 200) <= 12 && std::abs(stretches[0].right - 300) <= 12);
        QCOMPARE(stretches[1].reason, DensityReason::BelowInterval);
        QCOMPARE(stretchesOf(builder.indexOptions({.interval = 100})).at(0).reason, DensityReason::SmallerInterval);
        QCOMPARE(stretchesOf(builder.indexOptions({.interval = 50'000})).at(0).reason, DensityReason::LargerInterval);
    }

    void theExpectedLineGoesOnBehindCorruptBatches()
    {
        const test::PartitionBuilder builder = recordsAtSeconds();
        test::FileMap files = builder.files();
        files.at(builder.path(0, ".log")).at(500'000) ^= std::byte{0x55};
        for (const Densities densities(files); const IndexPicture::Lane& lane : densities.picture.lanes) {
            QVERIFY(barAt(lane.expected, 500) != nullptr && lane.stretches.empty());
            QCOMPARE(barAt(lane.expected, 500)->density(), 1048576.0 / 5070);
        }
    }

    void theIndexAndTheWalkGiveTheSameRateAndPause()
    {
        const test::PartitionBuilder builder =
            recordsAtSeconds([](int offset) { return offset + (offset < 130 ? 0 : 50) + (offset < 300 ? 0 : 40); });
        const Densities withoutLog(builder.files());
        QVERIFY(QFile::remove(withoutLog.folder.filePath(QString::fromStdString(builder.path(0, ".log")))));
        test::FileMap files = builder.files();
        files.at(builder.path(0, ".timeindex")).resize(100 * kTimeEntryBytes);
        const Densities cutOff(files);
        QCOMPARE(cutOff.traffic({}).kind, SegmentTraffic::Kind::Unknown);
        QVERIFY(withoutLog.traffic({}).points.size() < 20);

        for (const SegmentTraffic& traffic :
             {withoutLog.traffic({}), cutOff.traffic({.hasFaultyTimeIndex = true, .isChecked = true})}) {
            QCOMPARE(traffic.pauses.size(), 1U); // 41 of 489 seconds are less than a tenth
            QCOMPARE(traffic.pauses[0].before.offset, Offset{130});
            QCOMPARE(traffic.pauses[0].ms(), 51'000);
            QCOMPARE(traffic.points[1].time - traffic.points[0].time,
                     1000 * (traffic.points[1].offset - traffic.points[0].offset));
            QCOMPARE(traffic.points.back().time, TimestampMs{kNoon + 489'000});
        }
    }

    void timestampsThatTellNoRateGiveNone()
    {
        const auto kindOf = [](const std::function<int(int)>& secondOf) {
            return Densities(recordsAtSeconds(secondOf).files()).traffic({.isChecked = true}).kind;
        };
        using enum SegmentTraffic::Kind;
        QCOMPARE(kindOf([](int offset) { return offset / 13; }), Unknown); // 31 time entries
        QCOMPARE(kindOf([](int offset) { return offset % 100; }), OutOfOrder);
        QCOMPARE(kindOf([](int offset) { return offset == 398 ? 9000 : offset; }), OutOfOrder);
        QCOMPARE(kindOf([](int offset) { return offset % 50 == 49 ? offset - 40 : offset; }), Rate); // late ones
    }

    void aCompactedSegmentShowsWhatIsLeft()
    {
        test::PartitionBuilder builder;
        builder.segment().gap(30).records(10).gap(40).records(15);
        builder.segment(100).records(1);
        const SegmentTraffic traffic = Densities(builder.files()).traffic({.mayBeCompacted = true, .isChecked = true});
        QCOMPARE(traffic.kind, SegmentTraffic::Kind::Compacted);
        QCOMPARE(traffic.points.back().offset, Offset{100});
        QCOMPARE(traffic.points.back().records, 25);
    }

    void aRecordIsNamedOnlyIfItCausedTheStall()
    {
        const Densities ahead(recordsAtSeconds([](int offset) { return offset == 100 ? 221 : offset; }).files());
        QCOMPARE(english(ahead.verdicts.stalls.at(0).cause), "Record 100 is dated 2 min ahead.");
        QCOMPARE(ahead.verdicts.stalls.at(0).to, Offset{222});
        QVERIFY(ahead.verdicts.of(IndexFile::TimeIndex).isHealthy);

        const Densities replay(
            recordsAtSeconds([](int offset) { return offset > 100 ? offset - 121 : offset; }).files());
        QCOMPARE(english(replay.verdicts.stalls.at(0).cause), "Timestamps go back by 2 min after offset 100.");

        const Densities bursts(recordsAtSeconds([](int offset) { return offset / 20; }).files());
        QVERIFY(bursts.verdicts.stalls.empty());
    }
};

QTEST_APPLESS_MAIN(TestExpectedDensity)
#include "tst_expected_density.moc"
