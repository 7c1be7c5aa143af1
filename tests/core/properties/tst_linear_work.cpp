// Ten times the input may cost ten times the reading. Entries and reads are counted, so nothing here is timed.

#include <QTemporaryDir>
#include <QTest>

#include <atomic>

#include "core/base/kafka_names.h"
#include "core/repair/plan_repair.h"
#include "core/repair/repair_work.h"
#include "tests/support/bytes.h"
#include "tests/support/partition_builder.h"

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
        QVERIFY(core::planRepair({few}, request, {}));
        const auto planned = core::planRepair({many}, request, {});
        QVERIFY(planned);
        QVERIFY(many->entries <= 10 * few->entries);
        QCOMPARE(many->checkpointReads.load(), few->checkpointReads.load());
        const auto points = core::readRoot(*planned.value().after).value()->recoveryPoints.entries;
        QCOMPARE(std::ranges::count(points, core::Offset{0}, &core::PartitionOffset::offset), 40);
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

    void checkpointLinesChangeTheirLength()
    {
        const std::string file = core::kRecoveryPointFile;
        const core::RepairStage stage(core::memoryDirectory({{file, test::ofText("0\n3\nt 0 1000\nt 1 5\nt 2 7\n")}}));
        QVERIFY(stage.setCheckpointLine(file, {"t", 0}, core::Offset{1}));
        QVERIFY(stage.setCheckpointLine(file, {"t", 1}, std::nullopt));
        QVERIFY(stage.setCheckpointLine(file, {"t", 2}, core::Offset{12345}));
        QVERIFY(stage.setCheckpointLine(file, {"u", 0}, core::Offset{9}));
        QVERIFY(!stage.setCheckpointLine(file, {"u", 0}, core::Offset{9}));
        QVERIFY(std::ranges::equal(stage.overlay()->open(file).value().bytes(),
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
