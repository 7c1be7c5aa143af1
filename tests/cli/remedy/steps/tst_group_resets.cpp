// Groups that stand beyond the end of a log. The real jobs-0 has lost the offsets from 450 on. The consumer group
// `readers` and the share group `workers` had read them. The latter has the start offset 514, and has acknowledged all
// up to 999.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"

using namespace test;

namespace {

constexpr const char* kCheckOfCrash = "check case/data case/data1 --source crashed";

struct LostEndOfJobs : StepBench {
    LostEndOfJobs() { copyTree(fixture("known/share-beyond-end"), "case"); }

    static void closeCleanly()
    {
        for (const std::string logDir : {"case/data", "case/data1"}) {
            writeFile(logDir + "/recovery-point-offset-checkpoint",
                      readFile(logDir + "/replication-offset-checkpoint"));
            writeFile(logDir + "/.kafka_cleanshutdown", ofText(R"({"version":0,"brokerEpoch":-1})"));
        }
        QCOMPARE(std::system("find case -name '*index' -size +63k -exec truncate -s 0 {} +"),
                 0); // the preallocated ones
    }

    /// Whether a step has this tool reset the group to the new end.
    static bool resets(const Json& steps, const std::string& tool, const std::string& group)
    {
        return std::ranges::any_of(steps, [&](const Json& step) {
            const std::string command = step.at("command").dump();
            return mentions(command, tool) &&
                   mentions(command, "--group " + group + " --topic jobs:0 --reset-offsets --to-offset 450 --execute");
        });
    }
};

} // namespace

class TestGroupResets : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachKindOfGroupGetsItsOwnTool()
    {
        const LostEndOfJobs bench;
        writeFile("host.jsonl", ofText(bench.run(kCheckOfCrash + std::string(" --jsonl")).out));
        for (const std::string command : {kCheckOfCrash, "report --from host.jsonl"}) {
            const Json steps = bench.run(command + " --json").json().at("steps");
            QVERIFY2(bench.resets(steps, "kafka-consumer-groups", "readers"), steps.dump(1).c_str());
            QVERIFY2(bench.resets(steps, "kafka-share-groups", "workers"), steps.dump(1).c_str());
        }
    }

    /// As after a start and a clean shutdown, when only the groups still show the loss.
    void aShareGroupIsReportedWithoutTheCheckpoint()
    {
        const LostEndOfJobs bench;
        QVERIFY(bench.run("repair case/data case/data1 --partition jobs-0 --accept-loss --yes").exitCode <= 1);
        LostEndOfJobs::closeCleanly();
        const std::string findings = bench.run("check case/data case/data1 --json").json().at("findings").dump();
        QVERIFY(mentions(findings, "Share group workers has reached offset 1000, but jobs-0 ends at 450."));
        const Json steps = bench.run("check case/data case/data1 --json").json().at("steps");
        QVERIFY2(bench.resets(steps, "kafka-share-groups", "workers"), steps.dump(1).c_str());
    }

    void noGroupIsResetWhileADeletedDirectoryHasItsRecords()
    {
        const LostEndOfJobs bench;
        const std::string deleted = "case/data1/jobs-0.0123456789abcdef0123456789abcdef-delete";
        copyTree("case/data/jobs-0", "whole");
        bench.run("truncate case/data/jobs-0 --to-offset 200 --source crashed --yes --backup forgotten");
        copyTree("whole", deleted);
        LostEndOfJobs::closeCleanly();
        const std::string steps = bench.run("check case/data case/data1 --json").json().at("steps").dump();
        QVERIFY2(mentions(steps, deleted) && !mentions(steps, "--reset-offsets"), steps.c_str());
    }
};

QTEST_GUILESS_MAIN(TestGroupResets)
#include "tst_group_resets.moc"
