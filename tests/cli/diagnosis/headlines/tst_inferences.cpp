// What the files only suggest is not stated as a fact, and what they show is not left out.

#include <QTest>

#include "core/io/lock.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"

using test::mentions;

namespace {

/// The working directory has a copy of a ticket, named `case`.
struct InferredTicket : test::StepBench {
    explicit InferredTicket(const std::string& name)
    {
        test::copyTree(test::fixture("ticket/" + name) + '/' + name, "case");
    }
};

test::CliRun runOnTicket(const std::string& line)
{
    return test::StepBench::run(line);
}

} // namespace

class TestInferences : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// The segment of this offset was deleted by hand.
    void compactionIsOnlyProbable()
    {
        const InferredTicket ticket("guess-as-fact");
        const test::CliRun found = runOnTicket("find case/data/state-0 --offset 1201");
        QVERIFY(mentions(found.out + found.err, "absent, probably"));
        QCOMPARE(runOnTicket("check case/data/state-0").exitCode, 0);
    }

    void segmentsDeletedUnderARunningBrokerAreALoss()
    {
        const InferredTicket ticket("deleted-while-running");
        const auto lock = core::HeldLock::take("case/data/.lock", /*create=*/false);
        const test::CliRun deleted = runOnTicket("check case/data/audit-0");
        QCOMPARE(deleted.exitCode, 1);
        QVERIFY2(mentions(deleted.out, "running") && mentions(deleted.out, "1. Do not stop"), deleted.out.c_str());
        const test::CheckAnswer answer(runOnTicket("check case/data/audit-0 --json"));
        QCOMPARE(answer.evidence("seg-first-missing").at("missingOffsets").get<int>(), 1120);
        QVERIFY(deleted.out.find("seglens rescue ") < deleted.out.find("Stop the broker"));

        // Retention may be about to trim the leader epochs. core.running_broker has that race without .deleted files.
        test::writeFile("case/data/audit-0/00000000000000000560.log.deleted", {});
        QCOMPARE(runOnTicket("check case/data/audit-0").exitCode, 0);
    }

    void confluentsTieredStorageIsNoLoss()
    {
        const InferredTicket ticket("confluent-tier-mock");
        const auto isTakenForTiered = [](const std::string& paths) {
            const std::string answer = runOnTicket("check " + paths).out;
            return mentions(answer, "Confluent's tiered storage") && !mentions(answer, "DATA LOSS");
        };
        QVERIFY(isTakenForTiered("case/data"));

        // The leader epochs still cover the uploaded offsets, and must stay.
        const std::string epochs = "case/data/orders-0/leader-epoch-checkpoint";
        const auto before = test::readFile(epochs);
        QVERIFY(!mentions(runOnTicket("repair case/data --accept-loss --yes").out, "1177"));
        QCOMPARE(test::readFile(epochs), before);

        std::filesystem::remove("case/data/orders-0/00000000000000000000.tierstate.adler");
        QVERIFY(isTakenForTiered("case/data case/server.properties"));
        QVERIFY(!isTakenForTiered("case/data case/server.properties --config cleanup.policy=compact"));
        std::filesystem::remove("case/server.properties");
        QVERIFY(mentions(runOnTicket("check case/data").out, "DATA LOSS"));
    }

    void aRebuildAcceptsNoLoss()
    {
        const InferredTicket ticket("rebuild-accepts-loss");
        QCOMPARE(runOnTicket("rebuild case/data --yes").exitCode, 0);
        const test::CliRun after = runOnTicket("check case/data");
        QCOMPARE(after.exitCode, 1);
        QVERIFY(mentions(after.out, "220 to 470"));

        QCOMPARE(runOnTicket("repair case/data --accept-loss --yes").exitCode, 0);
        QCOMPARE(runOnTicket("check case/data").exitCode, 0);
    }

    /// Kafka 2.8.2 finished a swap of the cleaner at a clean startup, and wrote three empty snapshots.
    void snapshotsThatTheBrokerEmptiedAreNoProblem()
    {
        const InferredTicket ticket("snapshots-reset");
        QVERIFY(!test::CheckAnswer(runOnTicket("check --json case/prices2-0")).has("psnap-content-mismatch"));
    }

    void retentionSaysWhyExpiredRecordsStay()
    {
        const InferredTicket ticket("expired-records-stay");
        const std::string answer = runOnTicket("retention case/data/events-0 case/server.properties").out;
        QVERIFY2(mentions(answer, "still has expired records") && mentions(answer, "segment.ms, here 1 d"),
                 answer.c_str());
        QVERIFY(!mentions(runOnTicket("retention case/data/events-0 --config retention.ms=999000000").out, "expired"));
    }

    void theApplicationsGroupComesFirst()
    {
        const InferredTicket ticket("two-groups-stuck");
        const std::string answer = runOnTicket("check case").out;
        QVERIFY2(mentions(answer, "--group dashboard") && mentions(answer, "console-consumer-15990"), answer.c_str());
    }
};

QTEST_GUILESS_MAIN(TestInferences)
#include "tst_inferences.moc"
