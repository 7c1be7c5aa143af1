// What a leader has written after it was cut off. The real broker 1 took offsets 500 to 3339 with acks=1, 20 records
// every half second, and truncated them all at its next start. Broker 2 had been elected at 500.
//
// In `crashed-leader`, broker 1 was killed within a second of its followers' last fetch. tests/data/README.md has the
// offsets, which are those that the producers were told.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"

using namespace test;

namespace {

struct IsolatedLeader : StepBench {
    IsolatedLeader() { copyTree(fixture("known/isolated-leader"), "case"); }

    static std::string merge()
    {
        for (const std::string host : {"kafka-1", "kafka-2"}) {
            writeFile(host + ".jsonl", ofText(run("check --jsonl case/" + host + "/data").out));
        }
        return "report --from kafka-1.jsonl kafka-2.jsonl";
    }

    static Json permissionOfFirst(const std::string& command)
    {
        return run(command + " --json").json().at("startPermission").at("brokers").at(0);
    }

    static void endTailAt(int offset)
    {
        const std::string options = " --backup unseen --yes --to-offset " + std::to_string(offset);
        QCOMPARE(run("truncate case/kafka-1/data/orders-0" + options).exitCode, 0);
    }
};

/// Returns the first step that has these words, as an index.
std::size_t stepWith(const Json& steps, const std::string& words)
{
    std::size_t i = 0;
    while (i < steps.size() && !mentions(steps.at(i).dump(), words)) {
        ++i;
    }
    return i;
}

} // namespace

class TestOwnTail : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theStepsAreAnExportAndThenTheStart()
    {
        const IsolatedLeader bench;
        for (const std::string& command : {std::string("check case"), bench.merge()}) {
            const Json steps = bench.run(command + " --json").json().at("steps");
            const std::size_t start = stepWith(steps, "Start the stopped brokers");
            QVERIFY2(stepWith(steps, "orders-0 --from 500 ") < start && start < steps.size(), steps.dump(1).c_str());
            QVERIFY2(!mentions(stepKinds(steps), "hold"), steps.dump(1).c_str());
        }

        const CheckAnswer answer(bench.run("check case --json"));
        QCOMPARE(answer.finding("replica-diverged").at("severity"), "loss");
        const std::string line = answer.steps().at(stepWith(answer.steps(), "seglens records")).at("command");
        const std::size_t verb = line.find("records");
        const std::string exported = bench.run(line.substr(verb, line.find('>') - verb)).out;
        QCOMPARE(QByteArray::fromStdString(exported).count("\"timestamp\""), 2840);
    }

    void thePermissionNamesTheCountAndHoldsNothing()
    {
        const IsolatedLeader bench;
        for (const std::string& command : {std::string("check case"), std::string("preview case"), bench.merge()}) {
            const Json permission = bench.permissionOfFirst(command);
            QVERIFY2(permission.at("state") == "unknown" && mentions(permission.at("reason"), " 2840 records"),
                     (command + permission.dump()).c_str());
        }
    }

    /// The real start erased offsets 5710 to 5999, which span 3 seconds.
    void aResultOfAnEarlierVersionGetsTheQuestionToo()
    {
        const StepBench bench;
        copyTree(fixture("known/short-tail-results"), "case");
        const CliRun merged = bench.run("report --from case/kafka-1.jsonl case/kafka-2.jsonl case/kafka-3.jsonl");
        QVERIFY2(mentions(merged.out, "QUESTION  Do producers use acks=1?") && mentions(merged.out, " 290 records") &&
                     mentions(merged.out, "orders-0 --from 5710 ") && !mentions(merged.out, "can be started"),
                 merged.out.c_str());
    }

    void oneBatchIsEnough()
    {
        const IsolatedLeader bench;
        bench.endTailAt(520);
        for (const std::string& command : {std::string("check case"), std::string("preview case"), bench.merge()}) {
            const Json permission = bench.permissionOfFirst(command);
            QVERIFY2(permission.at("state") == "unknown" && mentions(permission.at("reason"), " 20 records"),
                     (command + permission.dump()).c_str());
        }
    }

    /// `idle-0` has had no write since the election, and the tail of `safe-0` has a producer ID.
    void oneQuestionCoversAllPartitionsThatAcksOneCanHaveWritten()
    {
        const StepBench bench;
        copyTree(fixture("known/crashed-leader"), "case");
        std::string merge = "report --from";
        for (const std::string host : {"kafka-1", "kafka-2", "kafka-3"}) {
            writeFile(host + ".jsonl", ofText(bench.run("check --jsonl case/" + host).out));
            merge += ' ' + host + ".jsonl";
        }

        for (const std::string& command : {std::string("check case"), merge}) {
            const std::string answer = bench.run(command).out;
            QCOMPARE(QByteArray::fromStdString(answer).count("acks=1?"), 1);
            QVERIFY2(mentions(answer, "discards 70 records of idle-0, tail-0 and tail-1") &&
                         mentions(answer, "a replay can duplicate"),
                     answer.c_str());

            const Json steps = bench.run(command + " --json").json().at("steps");
            const std::size_t start = stepWith(steps, "Start the stopped brokers");
            for (const std::string partition : {"idle-0", "tail-0", "tail-1"}) {
                QVERIFY2(stepWith(steps, partition + " --from 110 ") < start, steps.dump(1).c_str());
            }
            QVERIFY2(start < steps.size() && !mentions(steps.dump(), "safe-0") && !mentions(stepKinds(steps), "hold"),
                     steps.dump(1).c_str());
        }
    }

    void aTailIsExportedBeforeTheRepairOfAnotherReplica()
    {
        const StepBench bench;
        copyTree(fixture("partitions/replicas-diverged"), "case");
        std::filesystem::remove("case/broker1/orders-0/00000000000000000402.log");
        const Json steps = bench.run("check case --json").json().at("steps");
        const std::size_t repair = stepWith(steps, "seglens repair");
        QVERIFY2(stepWith(steps, "broker3/orders-0 --from 726 ") < repair && repair < steps.size(),
                 steps.dump(1).c_str());
    }
};

QTEST_GUILESS_MAIN(TestOwnTail)
#include "tst_own_tail.moc"
