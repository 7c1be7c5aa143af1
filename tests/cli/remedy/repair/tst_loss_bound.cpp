// `repair --accept-loss --only-offsets`. In the recorded case, a zeroed page hits three batches of 15 records, from
// offset 14,235 on.

#include <QTest>

#include "core/remedy/repair/planner/loss_bound.h"
#include "tests/cli/case_steps.h"
#include "tests/support/damage.h"
#include "tests/support/repair_bench.h"

using test::CliRun;
using test::StepBench;

namespace {

void copyZeroPageCase()
{
    test::copyTree(test::fixture("ticket/zero-page") + "/zero-page/dmg", "dmg");
}

void corruptFirstBatchOf(const std::string& segment)
{
    test::ByteVector bytes = test::readFile(segment);
    test::zeroRange(bytes, 70, 30);
    test::writeFile(segment, bytes);
}

CliRun repairWithin(const std::string& bounds, const std::string& target = "dmg")
{
    return StepBench::run("repair " + target + " --yes --accept-loss --only-offsets " + bounds);
}

} // namespace

class TestLossBound : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theAgreedLossIsAccepted()
    {
        for (const char* bounds :
             {"14235-14279", "payments-0:14235-14240,payments-0:14241-14279", "0-14240 --only-offsets 14241-99999"}) {
            const StepBench bench;
            copyZeroPageCase();
            const CliRun run = repairWithin(bounds);
            QVERIFY2(run.exitCode == 0, run.err.c_str());
            QVERIFY(StepBench::problems("dmg/payments-0").empty());
        }
    }

    void oneMoreOffsetIsRefused()
    {
        const StepBench bench;
        copyZeroPageCase();
        const test::Tree before = test::treeOf("dmg");
        for (const char* target : {"dmg", "dmg/payments-0", "dmg --partition payments-0", "dmg --output copy"}) {
            const CliRun run = repairWithin("14236-14278", target);
            QCOMPARE(run.exitCode, 4);
            QVERIFY2(run.err.find("payments-0:14235-14235,payments-0:14279-14279") != std::string::npos,
                     run.err.c_str());
        }
        QCOMPARE(repairWithin("payments-1:14235-14279").exitCode, 4);
        QVERIFY(test::treeOf("dmg") == before);
        QVERIFY(!std::filesystem::exists("copy"));
    }

    void newDamageIsRefused()
    {
        const StepBench bench;
        copyZeroPageCase();
        corruptFirstBatchOf("dmg/payments-0/00000000000000017865.log");
        const CliRun run = repairWithin("14235-14279");
        QCOMPARE(run.exitCode, 4);
        QVERIFY2(run.err.find("payments-0:17865-17879") != std::string::npos, run.err.c_str());
    }

    void rangesWithoutANameCoverOnePartition()
    {
        const StepBench bench;
        copyZeroPageCase();
        corruptFirstBatchOf("dmg/payments-1/00000000000000000000.log");
        QCOMPARE(repairWithin("0-14279").exitCode, 4);
        QCOMPARE(repairWithin("payments-0:0-14279,payments-1:0-14279").exitCode, 0);
    }

    void lossesThatLeaveNoGapCount()
    {
        core::RepairPlan plan;
        plan.partitionPath = "/data/orders-0";
        plan.lost = {{.from = {10}, .to = {10}, .bytes = 30}, {.from = {20}, .to = {20}, .bytes = 90, .records = 3}};
        plan.transactions = {{.dir = "orders-0", .firstOffset = {40}, .lastOffset = {44}}};
        QCOMPARE(core::lossBoundsText(core::boundsAllowing(core::offsetsLostBy({&plan, 1}))), "10-10,20-22,40-44");
    }

    void aBoundThatIsNotUnderstoodIsNeverIgnored()
    {
        const StepBench bench;
        copyZeroPageCase();
        for (const char* bounds : {"", "5", "9-5", "1-2,", ":1-2", "0--0", "14,235-14,279", "0-99999999999999999999"}) {
            const CliRun run = test::runCli({"repair", "dmg", "--yes", "--accept-loss", "--only-offsets", bounds});
            QVERIFY2(run.exitCode == 2, bounds);
        }
        QCOMPARE(StepBench::run("repair dmg --yes --only-offsets 1-2").exitCode, 2);
    }
};

QTEST_APPLESS_MAIN(TestLossBound)
#include "tst_loss_bound.moc"
