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
        for (const std::string logDir : {"case/data", "case/data1"}) {
            writeFile(logDir + "/.kafka_cleanshutdown", ofText(R"({"version":0,"brokerEpoch":-1})"));
        }
        const std::string findings = bench.run("check case/data case/data1 --json").json().at("findings").dump();
        QVERIFY(mentions(findings, "Share group workers has reached offset 1000, but jobs-0 ends at 450."));
    }
};

QTEST_GUILESS_MAIN(TestGroupResets)
#include "tst_group_resets.moc"
