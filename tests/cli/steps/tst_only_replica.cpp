// A partition with one replica has no other to copy from, so its steps must end without one.
//
// In rf1-old-copy, broker 2 of a real cluster came back from an older copy. Only a producer snapshot shows that
// single-0 had reached offset 2900.

#include <QTest>

#include "tests/cli/check_answer.h"
#include "tests/cli/recorded_case.h"
#include "tests/support/paths.h"

using namespace test;

class TestOnlyReplica : public QObject, StepBench {
    Q_OBJECT

private Q_SLOTS:
    void theLostEndOfTheOnlyReplicaCanBeAccepted()
    {
        copyTree(fixture("ticket/rf1-old-copy") + "/rf1-old-copy", "case");
        QCOMPARE(followRepairs(RecordedCase::steps()), "");

        const std::string command = "repair case --partition single-0 --accept-loss";
        QVERIFY2(mentions(RecordedCase::steps().dump(), command), RecordedCase::steps().dump().c_str());
        QCOMPARE(run(command + " --yes").exitCode, 0);

        const CheckAnswer after(run("check --json case"));
        QVERIFY2(after.isAllClear(), after.steps().dump().c_str());
        QCOMPARE(after.loss().at("givenUp"), 2900 - 2500);
    }

    void aLossThatChangesNoFileNoLongerHoldsTheStart()
    {
        copyTree(sourceDir() + "/resources/demo", "lone");
        QCOMPARE(std::system("rm lone/orders-0/*.log"), 0);

        const Json repaired = run("repair lone --accept-loss --yes --json").json().at("startPermission");
        QVERIFY2(!mentions(repaired.dump(), "unsafe"), repaired.dump().c_str());
        QCOMPARE(repaired, run("preview lone --json").json().at("startPermission"));
    }
};

QTEST_GUILESS_MAIN(TestOnlyReplica)
#include "tst_only_replica.moc"
