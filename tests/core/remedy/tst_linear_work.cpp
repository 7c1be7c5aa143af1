// Ten times the input may cost ten times the reading. Entries and reads are counted, so nothing here is timed.

#include <QTemporaryDir>
#include <QTest>

#include <atomic>

#include "core/base/kafka_names.h"
#include "core/remedy/repair/planner/plan_repair.h"
#include "core/remedy/repair/repair_work.h"
#include "core/remedy/steps/advise.h"
#include "tests/support/bytes.h"
#include "tests/support/partition_builder.h"
#include "tests/support/repair_bench.h"

namespace {

class CountedReads : public core::Directory {
public:
    explicit CountedReads(const std::string& path)
        : disk_(core::diskDirectory(path, true))
    {
    }
    core::Result<std::vector<core::DirEntry>> list(const std::string& dir) const override
    {
        auto listed = disk_->list(dir);
        entries += listed ? listed.value().size() : 0;
        return listed;
    }
    core::Result<core::FileContent> open(const std::string& path) const override
    {
        checkpointReads += path == core::kRecoveryPointFile ? 1 : 0;
        return disk_->open(path);
    }
    core::Result<std::optional<core::DirEntry>> find(const std::string& path) const override
    {
        return disk_->find(path);
    }
    std::string displayPath(const std::string& path) const override { return disk_->displayPath(path); }
    std::optional<std::string> diskPath() const override { return disk_->diskPath(); }
    bool hasRootFiles() const override { return true; }

    mutable std::atomic<std::size_t> entries = 0;
    mutable std::atomic<int> checkpointReads = 0;

private:
    std::shared_ptr<const core::Directory> disk_;
};

/// Each partition has offsets 0 to 2, an incomplete batch behind them, and a recovery point of 3.
std::shared_ptr<CountedReads> crashedLogDir(const std::string& path, const std::string& topic, int partitions)
{
    std::vector<core::PartitionOffset> points;
    for (int i = 0; i < partitions; ++i) {
        test::PartitionBuilder builder(topic, i);
        builder.segment().records(3);
        test::FileMap files = builder.files();
        files[builder.path(0, ".log")].push_back(std::byte{1});
        points.push_back({topic, i, core::Offset{3}});
        files[core::kRecoveryPointFile] = core::writeOffsetCheckpoint(points);
        test::writeFiles(path, files);
    }
    return std::make_shared<CountedReads>(path);
}

/// The directory entries that a check lists, if each segment is followed by a gap or has a corrupt batch.
std::size_t entriesListedByCheck(int segments, bool withGaps)
{
    test::PartitionBuilder builder;
    for (std::int64_t i = 0; i < segments; ++i) {
        builder.segment(i * (withGaps ? 12 : 6)).records(2).records(2).records(2);
    }
    test::FileMap files = builder.files();
    for (auto& [path, bytes] : files) {
        if (!withGaps && path.ends_with(".log")) {
            bytes[bytes.size() / 2] ^= std::byte{0xff};
        }
    }
    const QTemporaryDir work;
    test::writeFiles(work.path().toStdString(), files);

    const auto logDir = std::make_shared<CountedReads>(work.path().toStdString());
    const core::Assessment assessment = core::assessAndAdvise(core::caseOf(logDir, {}), {}, {});
    return assessment.reaches(core::Severity::Wrong) ? logDir->entries.load() : 0;
}

} // namespace

class TestLinearWork : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void repairOfManyPartitions()
    {
        const QTemporaryDir work;
        const auto few = crashedLogDir(work.filePath(QStringLiteral("few")).toStdString(), "a", 4);
        const auto many = crashedLogDir(work.filePath(QStringLiteral("many")).toStdString(), "a", 40);
        const core::RepairRequest request{.verb = core::RepairRequest::Verb::Findings};
        QVERIFY(test::planAlone({few}, request, {}));
        const auto planned = test::planAlone({many}, request, {});
        QVERIFY(planned);
        QVERIFY(many->entries <= 10 * few->entries);
        QCOMPARE(many->checkpointReads.load(), few->checkpointReads.load());
        const auto points = core::readRoot(*planned.value().after).value()->recoveryPoints.entries;
        QCOMPARE(std::ranges::count(points, core::Offset{0}, &core::PartitionOffset::offset), 40);
    }

    void checkOfManyDamagedSegments()
    {
        for (const bool withGaps : {true, false}) {
            const std::size_t few = entriesListedByCheck(8, withGaps);
            QVERIFY(few > 0);
            QVERIFY(entriesListedByCheck(80, withGaps) <= 10 * few);
        }
    }

    void startupWithASecondLogDir()
    {
        const QTemporaryDir work;
        const auto other = crashedLogDir(work.filePath(QStringLiteral("b")).toStdString(), "b", 40);
        core::StartOptions options;
        options.checksIdentity = false;
        options.otherLogDirs = {other};
        const auto start =
            core::predictStart(crashedLogDir(work.filePath(QStringLiteral("a")).toStdString(), "a", 40), options, {});
        QCOMPARE(start.value().partitions.size(), 40U);
        QVERIFY(other->entries < 400); // once for each partition would be 1,600
    }

    void listingALogDirReadsNoPartition()
    {
        const QTemporaryDir work;
        const auto logDir = crashedLogDir(work.path().toStdString(), "a", 40);
        test::writeFiles(work.path().toStdString(), {{"disk-1/meta.properties", {}},
                                                     {"disk-1/leader-epoch-checkpoint", {}},
                                                     {"disk-1/b-0/leader-epoch-checkpoint", {}},
                                                     {"disk-2/recovery-point-offset-checkpoint", {}},
                                                     {"disk-2/00000000000000000000.log", {}},
                                                     {"disk-2/b-1/leader-epoch-checkpoint", {}}});
        const core::LogDirListing listing = core::listLogDir(*logDir).value();
        QCOMPARE(listing.partitionDirs.size(), 40U);
        QCOMPARE(listing.foreignDirs, (std::vector<std::string>{"disk-1", "disk-2"}));
        QVERIFY(logDir->entries < 80);
    }

    void aPredictionWithoutFilesIsTheSame()
    {
        const QTemporaryDir work;
        const auto logDir = crashedLogDir(work.path().toStdString(), "a", 2);
        const core::StartPrediction kept = core::predictStart(logDir, {}, {}).value();
        const core::StartPrediction dropped = core::predictStart(logDir, {.keepsFiles = false}, {}).value();
        QVERIFY(kept.after->isRead("a-1") && dropped.after == nullptr);
        QVERIFY(dropped.partitions.at(1).actions == kept.partitions.at(1).actions);
    }

    void aPlanKeepsOnlyThePartitionsThatItChanges()
    {
        const QTemporaryDir work;
        test::PartitionBuilder healthy("b");
        healthy.segment().records(3);
        test::writeFiles(work.path().toStdString(), healthy.rootFiles(false).files());
        const auto planned = test::planAlone({crashedLogDir(work.path().toStdString(), "a", 1)},
                                             {.verb = core::RepairRequest::Verb::Findings}, {});
        const auto& after = dynamic_cast<const core::Overlay&>(*planned.value().after);
        QVERIFY(after.isRead("a-0") && !after.isRead("b-0"));
    }

    void headersOfSeveralSegmentsArePatchedTogether_data()
    {
        QTest::addColumn<int>("position");
        QTest::addColumn<std::set<std::string>>("ids");
        QTest::addColumn<int>("segments"); // an empty time index is a finding only in a closed segment
        // The indexes depend on a base offset, so its repair includes them.
        QTest::newRow("base offset") << 3 << std::set<std::string>{"batch-header-outside-crc-damaged"} << 3;
        QTest::newRow("magic") << 16 << std::set<std::string>{"batch-magic-invalid", "tidx-empty-but-timestamps"} << 4;
    }

    void headersOfSeveralSegmentsArePatchedTogether()
    {
        QFETCH(int, position);
        QFETCH(std::set<std::string>, ids);
        QFETCH(int, segments);
        test::PartitionBuilder builder;
        for (int i = 0; i < segments; ++i) {
            builder.segment().records(2).records(2).records(2);
        }
        const test::FileMap intact = builder.files();
        test::FileMap files = intact;
        for (const std::int64_t base : {0, 12}) {
            files[builder.path(base, ".log")].at(static_cast<std::size_t>(position)) = std::byte{9};
            files[builder.path(base, ".timeindex")].clear();
        }
        const QTemporaryDir work;
        test::writeFiles(work.path().toStdString(), files);
        const auto planned = test::planAlone({core::diskDirectory(work.path().toStdString(), true)},
                                             {.verb = core::RepairRequest::Verb::Findings, .ids = ids}, {});
        for (const std::string& path : {builder.path(0, ".log"), builder.path(12, ".log"),
                                        builder.path(0, ".timeindex"), builder.path(12, ".timeindex")}) {
            QVERIFY2(test::sameBytes(planned.value().after->open(path).value().bytes(), intact.at(path)), path.c_str());
        }
    }

    void checkpointLinesChangeTheirLength()
    {
        const std::string file = core::kRecoveryPointFile;
        const core::RepairStage stage(core::memoryDirectory({{file, test::ofText("0\n3\nt 0 1000\nt 1 5\nt 2 7\n")}}));
        QVERIFY(stage.setCheckpointLine(file, {"t", 0}, core::Offset{1}));
        QVERIFY(stage.setCheckpointLine(file, {"t", 1}, std::nullopt));
        QVERIFY(stage.setCheckpointLine(file, {"t", 2}, core::Offset{12345}));
        QVERIFY(stage.setCheckpointLine(file, {"u", 0}, core::Offset{9}));
        QVERIFY(!stage.setCheckpointLine(file, {"u", 0}, core::Offset{9}));
        QVERIFY(test::sameBytes(stage.overlay()->open(file).value().bytes(),
                                test::ofText("0\n3\nt 0 1\nt 2 12345\nu 0 9\n")));
        QVERIFY(stage.root()->recoveryPoints.find("t", 2) == core::Offset{12345});
        QVERIFY(!stage.root()->recoveryPoints.find("t", 1));
    }

    void aRefusedPartitionLeavesTheSharedStageUnchanged()
    {
        const QTemporaryDir dir;
        const core::RepairStage stage(crashedLogDir(dir.path().toStdString(), "a", 2));
        const std::string log = test::segmentName(0, ".log");
        QVERIFY(
            core::makeRepair(stage, "a-0", {}, {}, [&](core::RepairWork& work) { work.unlink(work.in(log), {}, {}); }));
        QVERIFY(!core::makeRepair(stage, "a-1", {}, {}, [&](core::RepairWork& work) {
            work.unlink(work.in(log), {}, {});
            work.handOver(core::Offset{0});
            work.rename("a-1", "b-1", {}, {});
            core::refuse(core::sentence("No."));
        }));
        QVERIFY(!stage.overlay()->open("a-0/" + log));
        QVERIFY(stage.overlay()->open("a-1/" + log));
        QVERIFY(!stage.overlay()->find("b-1").value());
        QVERIFY(stage.root()->cleanMarker);
        QVERIFY(stage.root()->recoveryPoints.find("a", 1) == core::Offset{3});
    }
};

QTEST_APPLESS_MAIN(TestLinearWork)
#include "tst_linear_work.moc"
