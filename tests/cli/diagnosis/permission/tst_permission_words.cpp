// Every command says the same sentence about a start, and no other. The wording is the point here.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/support/paths.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

/// The working directory has the demo, named `data`: a single broker with a corrupt index.
struct DemoBroker : StepBench {
    DemoBroker() { copyTree(sourceDir() + "/resources/demo", "data"); }
};

/// Returns the first answer about `data` that lacks the sentence or has `unwanted`, or nothing. A step quotes the
/// sentence to wait for without its full stop.
std::string answerAgainst(const std::string& sentence, const std::string& unwanted)
{
    writeFile("host.jsonl", ofText(StepBench::run("check data --jsonl").out));
    for (const char* const command : {"check data", "preview data", "report data -o -", "report --from host.jsonl"}) {
        const std::string out = StepBench::run(command).out;
        if (!mentions(out, sentence) || mentions(out, unwanted) || mentions(out, "broker will start")) {
            return command + ('\n' + out);
        }
    }
    return {};
}

} // namespace

class TestPermissionWords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSafeStartMentionsTheProblemThatStays()
    {
        const DemoBroker demo;
        const std::string wrong =
            answerAgainst("roker 1 can be started", "before you start") + answerAgainst(" stays", "Do not start");
        QVERIFY2(wrong.empty(), wrong.c_str());
        QVERIFY(mentions(StepBench::run("preview data").out, "Any problem that is left stays after the start."));
        for (const char* const command : {"check data", "report data -o -", "report --from host.jsonl"}) {
            QVERIFY2(mentions(StepBench::run(command).out, "but the problem stays"), command);
        }

        const std::string repaired = StepBench::run("repair data --yes").out;
        QVERIFY2(mentions(repaired, "Broker 1 can be started.") && !mentions(repaired, "stays"), repaired.c_str());
    }

    void aHoldHasItsReasonAndNoPartitionContradictsIt()
    {
        const DemoBroker demo;
        writeFile("data/orders-0/leader-epoch-checkpoint", ofText("garbage\n"));
        const std::string wrong = answerAgainst("Do not start broker 1 yet.", "Broker 1 can be started.");
        QVERIFY2(wrong.empty(), wrong.c_str());
        QVERIFY(mentions(StepBench::run("check data").out, "broker 1 yet. A log directory would go offline"));

        for (const std::string command : {"check --json", "preview", "report -o -"}) {
            const std::string out = StepBench::run(command + " data/prices-0").out;
            QVERIFY2(!mentions(out, "will start") && !mentions(out, "can be started"), out.c_str());
        }
    }

    /// A copy that was cut short lacks the checkpoints too, so nothing shows that the partition had records.
    void aMissingPartitionAllowsNoStart()
    {
        const DemoBroker demo;
        fs::remove_all("data/orders-0");
        fs::remove("data/replication-offset-checkpoint");
        fs::remove("data/recovery-point-offset-checkpoint");
        const std::string wrong = answerAgainst("orders-0", "Broker 1 can be started");
        QVERIFY2(wrong.empty(), wrong.c_str());
        QVERIFY(StepBench::run("preview data --json").json().at("startPermission").at("state") == "unknown");
    }

    void aLoggedFailureIsOfThePast()
    {
        const CliRun check = runCli({"check", fixture("ticket/started-twice-live"), "--json"});
        QVERIFY(check.json().at("startPermission").at("state") == "unknown");
        QVERIFY2(mentions(check.out, "did not start") && !mentions(check.out, "will not start"), check.out.c_str());
    }
};

QTEST_GUILESS_MAIN(TestPermissionWords)
#include "tst_permission_words.moc"
