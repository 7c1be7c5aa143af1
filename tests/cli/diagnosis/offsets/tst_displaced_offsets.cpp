// Valid batches whose offsets are far too high for their place. The offsets that they jump over are no lost records.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"

using namespace test;
namespace fs = std::filesystem;

class TestDisplacedOffsets : public QObject {
    Q_OBJECT

    static CheckAnswer checked(const std::string& path) { return CheckAnswer(StepBench::run("check --json " + path)); }
    static Json sumOf(const std::string& path) { return checked(path).json().at("accounts").at(0).at("sum"); }

    /// Writes the partition dir alone, as orders-0.
    static void writePartition(const FileMap& files)
    {
        fs::create_directory("orders-0");
        for (const auto& [path, bytes] : files) {
            if (path.starts_with("orders-0/")) {
                writeFile(path, bytes);
            }
        }
    }

private Q_SLOTS:
    void anOverflowLosesNoRecords_data()
    {
        QTest::addColumn<qint64>("jump");
        QTest::newRow("one bit") << (qint64{1} << 31);
        QTest::newRow("any number") << qint64{3'000'000'007};
    }

    /// t-0 has 20 batches of 10 records. The last three, from offset 170 on, begin at position 7077 of segment 100.
    void anOverflowLosesNoRecords()
    {
        QFETCH(qint64, jump);
        const StepBench bench;
        copyTree(fixture("account/overflow-loss") + "/overflow-loss/data", "data");
        const std::string path = "data/t-0/" + segmentName(100, ".log");
        ByteVector log = readFile(path);
        for (std::int64_t batch = 0; batch < 3; ++batch) {
            patch64(log, static_cast<std::size_t>(7077 + batch * 1011), jump + 170 + batch * 10);
        }
        writeFile(path, log);

        const Json expected{{"readable", 200}, {"skipped", jump}};
        QCOMPARE(sumOf("data/t-0"), expected);
        const CliRun plan = StepBench::run("repair data --accept-loss --yes --json");
        QVERIFY2(plan.exitCode == 0 && !mentions(plan.json().dump(), "\"lost\":[{"), plan.out.c_str());
        QVERIFY(fs::exists("data/t-0/" + segmentName(jump + 170, ".log")));
        QCOMPARE(sumOf("data/t-0"), expected);
        QVERIFY(StepBench::problems("data").empty());
    }

    /// One bit of the base offset of the last batch has flipped, and a broker has named a snapshot after its end.
    void aSnapshotAfterAFlippedOffsetShowsNoLoss()
    {
        const StepBench bench;
        const std::string after = fixture("recovery/cases-4.4.0") + "/4.4.0/off-overflow-last-clean/after";
        QCOMPARE(sumOf(after), Json({{"readable", 177}, {"corrupt", 4}}));
    }

    void aHugeGapThatFitsItsSegmentMayBeCompaction()
    {
        const StepBench bench;
        PartitionBuilder partition;
        partition.segment(0).records(3).gap(1'500'000'000).records(3);
        writePartition(partition.files());
        QVERIFY2(!sumOf("orders-0").contains("skipped"), sumOf("orders-0").dump().c_str());
    }

    void billionsOfRecordsCanStillBeMissing()
    {
        const StepBench bench;
        constexpr std::int64_t kStart = 1'790'000'000'000;
        constexpr std::int64_t kDayMs = 86'400'000;
        PartitionBuilder partition;
        partition.segment(0).timestamps(kStart, 1).records(10);
        partition.segment(3'000'000'010).timestamps(kStart + kDayMs, 1).records(10);
        writePartition(partition.files());
        QCOMPARE(sumOf("orders-0"), Json({{"readable", 20}, {"missing", 3'000'000'000}}));
    }

    void aHugeGapIsAJumpOnlyOnProof_data()
    {
        QTest::addColumn<qint64>("gap");
        QTest::addColumn<bool>("isInSegment");
        QTest::addColumn<bool>("hasOneProducer");
        QTest::addColumn<qint64>("pauseMs");
        QTest::addColumn<QString>("state");
        constexpr qint64 kDayMs = 86'400'000;
        QTest::newRow("a power of two") << (qint64{1} << 30) << false << false << kDayMs << "missing";
        QTest::newRow("one timestamp for all") << qint64{3'000'000'000} << false << false << qint64{0} << "missing";
        QTest::newRow("copied by a follower") << qint64{1'500'000'000} << true << false << kDayMs << "missing";
        QTest::newRow("the sequence has wrapped") << (qint64{1} << 31) << false << true << kDayMs << "missing";
        QTest::newRow("split by a broker") << (qint64{1} << 31) << false << true << qint64{50} << "skipped";
    }

    void aHugeGapIsAJumpOnlyOnProof()
    {
        QFETCH(qint64, gap);
        QFETCH(bool, isInSegment);
        QFETCH(bool, hasOneProducer);
        QFETCH(qint64, pauseMs);
        QFETCH(QString, state);
        constexpr std::int64_t kStart = 1'790'000'000'000;

        const StepBench bench;
        PartitionBuilder partition;
        SegmentBuilder& before = partition.segment(0).timestamps(kStart, 1).producer(1, 0, false).records(10);
        SegmentBuilder& after = isInSegment ? before.gap(gap) : partition.segment(10 + gap).sequencesAfter(before);
        after.timestamps(kStart + pauseMs, 1).producer(hasOneProducer ? 1 : 2, 0, false).records(10);
        writePartition(partition.files());
        QCOMPARE(sumOf("orders-0 --config cleanup.policy=delete"),
                 Json({{"readable", 20}, {state.toStdString(), gap}}));

        const std::string answer = StepBench::run("check orders-0 --config cleanup.policy=delete").out;
        const bool looksLikeJump = state == u"missing" && !isInSegment;
        QVERIFY2(mentions(answer, "DATA LOSS (inferred)") == looksLikeJump, answer.c_str());
    }

    void theJournalOfASplitExplainsOnlyItsOwnGap()
    {
        constexpr std::int64_t kJump = 3'000'000'007;
        const StepBench bench;
        PartitionBuilder partition;
        partition.segment(0).records(10);
        partition.segment().records(10).gap(kJump).records(10);
        writeFiles("data", partition.files());

        const std::string path = "data/orders-0 --config cleanup.policy=delete";
        const CliRun plan = StepBench::run("repair data --config cleanup.policy=delete --accept-loss --yes --json");
        QVERIFY2(plan.exitCode == 0 && !mentions(plan.json().dump(), "\"lost\":[{"), plan.out.c_str());
        QCOMPARE(sumOf(path), Json({{"readable", 30}, {"skipped", kJump}}));

        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            fs::remove("data/orders-0/" + segmentName(10, suffix));
        }
        QCOMPARE(sumOf(path), Json({{"readable", 20}, {"missing", kJump + 10}}));
    }

    void theSameFirstBatchesInAnotherTopicAreNoMisplacedPage_data()
    {
        QTest::addColumn<int>("sharedBatches");
        QTest::addColumn<bool>("zeroesWholePage");
        QTest::newRow("a marker in the first page") << 2 << false;
        QTest::newRow("a later marker") << 12 << false;
        QTest::newRow("the page with the marker") << 12 << true;
    }

    /// One transaction has written the same to two topics, which differ from then on.
    void theSameFirstBatchesInAnotherTopicAreNoMisplacedPage()
    {
        QFETCH(int, sharedBatches);
        QFETCH(bool, zeroesWholePage);
        constexpr std::size_t kPage = 4096;

        const StepBench bench;
        for (const std::string topic : {"users", "orders"}) {
            const bool isDamaged = topic == "orders";
            PartitionBuilder partition(topic);
            SegmentBuilder& segment = partition.segment(0).producer(1, 0, true);
            for (int batch = 0; batch < sharedBatches; ++batch) {
                segment.records(10, 80);
            }
            const PlacedBatch marker = segment.marker(1, 1, 0).batches().back();
            segment.noProducer().timestamps(segment.batches().back().maxTimestamp + (isDamaged ? 100 : 200), 1);
            for (int batch = 0; batch < 20; ++batch) {
                segment.records(10, isDamaged ? 80 : 90);
            }

            FileMap files = partition.files();
            if (isDamaged) {
                zeroRange(files.at(partition.path(0, ".log")),
                          zeroesWholePage ? marker.pos / kPage * kPage : marker.pos,
                          zeroesWholePage ? kPage : marker.size);
            }
            writeFiles("data", files);
        }
        writeFile("data/replication-offset-checkpoint", ofText("0\n2\norders 0 1\nusers 0 1\n"));
        QVERIFY(!StepBench::problems("data").empty());
        QVERIFY(!checked("data").has("batch-misdirected"));
    }

    void aMisplacedPageCostsOnlyWhatItOverwrote_data()
    {
        QTest::addColumn<QList<int>>("zeroed");
        QTest::addColumn<int>("cutBytes");
        QTest::newRow("the only damage") << QList<int>() << 0;
        QTest::newRow("more damage behind its original") << QList<int>{35} << 0;
        QTest::newRow("more damage before its original") << QList<int>{20} << 0;
        QTest::newRow("an incomplete last batch") << QList<int>() << 10;
    }

    /// A later page of the only segment is also written over its page 10. The checkpoints are not at hand.
    void aMisplacedPageCostsOnlyWhatItOverwrote()
    {
        QFETCH(QList<int>, zeroed);
        QFETCH(int, cutBytes);
        constexpr std::ptrdiff_t kPage = 4096;
        constexpr int kOverwritten = 10;
        constexpr int kOriginal = 30;

        const StepBench bench;
        PartitionBuilder partition;
        SegmentBuilder& segment = partition.segment(0);
        for (int batch = 0; batch < 200; ++batch) {
            segment.records(10, 80);
        }
        writePartition(partition.files());
        fs::remove("orders-0/" + segmentName(2000, ".snapshot"));

        const ByteVector intact = segment.log();
        ByteVector log = intact;
        std::copy_n(intact.begin() + kOriginal * kPage, kPage, log.begin() + kOverwritten * kPage);
        for (const int page : zeroed) {
            std::fill_n(log.begin() + page * kPage, kPage, std::byte{0});
        }
        log.resize(log.size() - static_cast<std::size_t>(cutBytes));
        writeFile("orders-0/" + segmentName(0, ".log"), log);

        std::int64_t untouchedRecords = 0;
        for (std::size_t pos = 0; pos < intact.size();) {
            const std::size_t size = core::readBatchHeader(intact, pos)->size;
            const bool isUntouched =
                pos + size <= log.size() &&
                std::ranges::equal(std::span(intact).subspan(pos, size), std::span(log).subspan(pos, size));
            untouchedRecords += isUntouched ? 10 : 0;
            pos += size;
        }
        QCOMPARE(sumOf("orders-0").at("readable").get<std::int64_t>(), untouchedRecords);
        QCOMPARE(StepBench::run("repair orders-0 --accept-loss --yes").exitCode, 0);
        QCOMPARE(sumOf("orders-0").at("readable").get<std::int64_t>(), untouchedRecords);
    }
};

QTEST_GUILESS_MAIN(TestDisplacedOffsets)
#include "tst_displaced_offsets.moc"
