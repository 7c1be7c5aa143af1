// The command line of a repair request gives the plan that the request gives.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

#include "core/remedy/repair/planner/plan_repair.h"
#include "core/storage/open/open.h"
#include "tests/cli/same_plan.h"
#include "tests/support/bytes.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/repair_bench.h"

using Verb = core::RepairRequest::Verb;

class TestRepairRequest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        test::copyTree(test::fixture("partitions/transactions") + "/data", root_);
        const std::string segment = root_ + "/txn-0/00000000000000000388";
        std::filesystem::remove(root_ + "/txn-0/00000000000000000000.index");
        std::filesystem::copy(segment + ".index", segment + ".index.deleted");
        std::vector<std::byte> log = test::readFile(segment + ".log");
        test::flipBit(log, log.size() / 2 + 40);
        test::writeFile(segment + ".log", log);
    }

    void rebuild() { verify({.rebuild = {{core::Offset{0}}, {core::IndexKind::OffsetIndex}}}); }
    void truncate() { verify({.verb = Verb::Truncate, .to = {100}}); }
    void salvage() { verify({.verb = Verb::Salvage, .records = true, .output = root_ + " salvaged"}); }

    void clean()
    {
        verify({.verb = Verb::Clean});
        verify({.verb = Verb::Clean}, {});
    }

    void findings()
    {
        core::RepairRequest request{.verb = Verb::Findings};
        verify(request, {});
        request.lossless = true;
        request.depth = core::Depth::Glance;
        request.start.kind = core::StartOptions::Kind::Unclean;
        request.output = "copy";
        QCOMPARE(core::commandLineOf(request, "a"),
                 "seglens repair a --lossless --depth glance --start unclean --output copy");
        request.output = root_ + " repaired";
        verify(request);
    }

    void recover()
    {
        core::RepairRequest request{.verb = Verb::Recover};
        request.start.kind = core::StartOptions::Kind::Unclean;
        request.start.now = core::TimestampMs{1'700'000'000'000};
        request.start.settings.release = {2, 8, 2, 0};
        QCOMPARE(core::commandLineOf(request, "a"),
                 "seglens recover a --start unclean --now 1700000000000 --release 2.8.2");
        verify(request);
        verify(request, {});
    }

    void place()
    {
        const std::string copy = temporary_.path().toStdString() + "/txn-0";
        test::copyTree(root_ + "/txn-0", copy);
        verify({.verb = Verb::Place, .output = copy});
    }

    void aSettingGivenUnderBothNames()
    {
        core::RepairRequest request;
        QVERIFY(core::setSetting(request.start.settings, "log.index.interval.bytes", "9000"));
        QVERIFY(core::setSetting(request.start.settings, "index.interval.bytes", "100"));
        verify(request);
    }

    void aWholeLogDirIsNeverTruncated()
    {
        const auto planned = test::planAlone({core::openPath(root_).value().directory}, {.verb = Verb::Truncate}, {});
        QVERIFY(!planned && planned.error().code == core::Errc::Unsupported);
    }

private:
    void verify(const core::RepairRequest& request, const std::vector<std::string>& dirs = {"txn-0"}) const
    {
        const auto planned = test::planAlone({core::openPath(root_).value().directory, dirs}, request, {});
        QVERIFY2(planned, planned ? "" : planned.error().detail.c_str());
        test::verifyCommandGivesSamePlan(planned.value().plan);
    }

    QTemporaryDir temporary_;
    std::string root_ = temporary_.path().toStdString() + "/broker's data";
};

QTEST_APPLESS_MAIN(TestRepairRequest)
#include "tst_repair_request.moc"
