// Broker 3 of three real nodes was down while a transaction was committed at offset 5 of ledger-0, and the leader's
// cleaner removed the offsets 0 to 55. It has copied that gap, and so has the transaction without its marker.

#include <QTest>

#include <filesystem>
#include <fstream>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/damage.h"
#include "tests/support/paths.h"

using test::CheckAnswer;
using test::mentions;
using test::StepBench;

class TestLaggingFollower : public QObject {
    Q_OBJECT

    static constexpr const char* kAllBrokers = "all/kafka-1 all/kafka-2 all/kafka-3";

    static CheckAnswer checked(const std::string& logDirs)
    {
        const std::string check = "check --json --now 2027-01-06T00:00Z --config-file all/server.properties ";
        return CheckAnswer(StepBench::run(check + logDirs));
    }

    static void copyCluster() { test::copyTree(test::fixture("known/missed-marker"), "all"); }

private Q_SLOTS:
    void aGapThatTheOtherCleanersMadeIsNoLoss()
    {
        const StepBench bench;
        copyCluster();
        QVERIFY(checked("all/kafka-3").has("seg-gap"));

        const CheckAnswer answer = checked(kAllBrokers);
        const std::string steps = answer.steps().dump();
        QVERIFY(!answer.has("seg-gap"));
        QVERIFY2(mentions(steps, "Reassign") && !mentions(steps, "--accept-loss"), steps.c_str());
    }

    void theGapStaysALossUnlessACleanerHasPassedIt()
    {
        const StepBench bench;
        copyCluster();
        std::ofstream("all/kafka-1/cleaner-offset-checkpoint") << "0\n1\nledger 0 55\n";
        std::ofstream("all/kafka-2/cleaner-offset-checkpoint") << "0\n1\nledger 0 55\n";
        QVERIFY(checked(kAllBrokers).has("seg-gap"));
    }

    void theGapStaysALossIfAnotherReplicaHasRecordsInIt()
    {
        const StepBench bench;
        copyCluster();
        // Its first batch has five records. The CRC does not cover their base offset, which moves from 56 to 51.
        const std::string segment = "all/kafka-2/ledger-0/00000000000000000000.log";
        test::ByteVector log = test::readFile(segment);
        QCOMPARE(std::to_integer<int>(log.at(7)), 56);
        log.at(7) = std::byte{51};
        test::writeFile(segment, log);
        QVERIFY(checked(kAllBrokers).has("seg-gap"));
    }

    void emptiedReplicasExplainNoGap()
    {
        const StepBench bench;
        copyCluster();
        // Segment 56 of broker 3 and segment 0 of the others have the offsets 56 to 60.
        for (const std::string kind : {".log", ".index", ".timeindex", ".snapshot"}) {
            QVERIFY(std::filesystem::remove("all/kafka-3/ledger-0/00000000000000000056" + kind));
        }
        const auto onOthers = [](const std::string& kind, const auto& damage) {
            damage("all/kafka-1/ledger-0/00000000000000000000" + kind);
            damage("all/kafka-2/ledger-0/00000000000000000000" + kind);
        };

        onOthers(".log", [](const std::string& file) { std::filesystem::resize_file(file, 100); });
        QVERIFY(checked(kAllBrokers).has("seg-gap"));

        onOthers(".log", [](const std::string& file) { std::filesystem::resize_file(file, 0); });
        onOthers(".index", [](const std::string& file) { std::filesystem::remove(file); });
        onOthers(".timeindex", [](const std::string& file) { std::filesystem::remove(file); });
        QVERIFY(checked(kAllBrokers).has("seg-gap"));
    }

    void oneBrokerAloneAsksForTheOthersBeforeAnAbort()
    {
        const StepBench bench;
        copyCluster();
        const std::string doubt = "may only lack the transaction's marker";
        QVERIFY(mentions(checked("all/kafka-3").steps().dump(), doubt));
        QVERIFY(mentions(StepBench::run("txns all/kafka-3").out, doubt));

        // No offset is missing behind this transaction.
        test::copyTree(test::fixture("drills/g-hanging-txn") + "/kafka-1", "hanging");
        const std::string hanging = StepBench::run("txns hanging").out;
        QVERIFY2(mentions(hanging, " --start-offset 41") && !mentions(hanging, doubt), hanging.c_str());
    }
};

QTEST_GUILESS_MAIN(TestLaggingFollower)
#include "tst_lagging_follower.moc"
