// The question whether the brokers were running during the copy: in check, in merged results and in reports.

#include <QTest>

#include <filesystem>

#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"

using test::CliRun;
using test::Json;
using test::mentions;
using test::runCli;

namespace {

/// Brokers 1 and 2 have lost the end of orders-0, and payments-0 has a hanging transaction.
std::string crashedCluster()
{
    return test::sourceDir() + "/resources/demo-cluster";
}

std::string copyOfRunningBroker()
{
    return test::fixture("copies/running-3.9.2") + "/rsync-of-running-broker";
}

/// The steps for a crash that wait for the answer. Their commands, or else their words.
std::vector<std::string> stepsThatMustWait(const Json& answer)
{
    std::vector<std::string> waiting;
    for (const Json& step : answer.at("steps")) {
        const bool losesRecords = step.contains("loses") && step.at("loses").is_string() && step.at("loses") != "";
        if (step.at("startsBroker") == true || losesRecords) {
            const std::string text = step.at("text");
            waiting.push_back(text.substr(0, text.size() - 1)); // it can end in a colon on the screen
        }
    }
    return waiting;
}

void removeFilesEndingIn(const std::string& folder, std::string_view suffix)
{
    namespace fs = std::filesystem;
    for (const fs::path& file : std::vector<fs::path>(fs::recursive_directory_iterator(folder), {})) {
        if (file.string().ends_with(suffix)) {
            fs::remove(file);
        }
    }
}

} // namespace

class SourceQuestionTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theQuestionNamesTheBrokersAndBothConsequences()
    {
        const CliRun run = runCli({"check", crashedCluster()});
        QCOMPARE(run.exitCode, 1);
        const std::string question =
            "\nQUESTION  Were brokers 1 and 2 both running throughout the copy?\n"
            "  Some files are incomplete or disagree, as after a crash or in a copy of a running broker. "
            "Ask whoever made the copy.\n"
            "  Yes: nothing is lost. Add --source live-copy.\n"
            "  No, or not sure: starting the cluster now can discard 200 acknowledged records of orders-0.\n"
            "  Do not start brokers 1 and 2 yet. Add --source crashed to get the steps.\n";
        QVERIFY2(mentions(run.out, question) && !mentions(run.out, "DATA LOSS"), run.out.c_str());

        // The transaction hangs with either answer, but its steps need running brokers.
        QVERIFY2(mentions(run.out, "\nBLOCKED  ") && !mentions(run.out, "find-hanging"), run.out.c_str());

        const std::string answered = runCli({"check", crashedCluster(), "--source", "crashed"}).out;
        QVERIFY2(mentions(answered, "\nDATA LOSS  ") && !mentions(answered, "QUESTION"), answered.c_str());
    }

    void noPrintedStepStartsABrokerOrAcceptsALoss()
    {
        for (const std::string& path :
             {crashedCluster(), copyOfRunningBroker(), test::fixture("clusters/lossless-step-loses") + "/kafka-1",
              test::fixture("ticket/accept-loss-reaches-replicated") + "/accept-loss-reaches-replicated"}) {
            const Json open = runCli({"check", path, "--json"}).json();
            const Json crashed = runCli({"check", path, "--json", "--source", "crashed"}).json();

            QCOMPARE(test::stepKinds(open.at("steps")), test::stepKinds(crashed.at("steps")));

            const std::string asked = runCli({"check", path}).out;
            const std::string answered = runCli({"check", path, "--source", "crashed", "--limit", "9"}).out;
            QVERIFY(!stepsThatMustWait(crashed).empty());
            for (const std::string& step : stepsThatMustWait(crashed)) {
                QVERIFY2(mentions(answered, step) && !mentions(asked, step), step.c_str());
            }
            QVERIFY2(!mentions(asked, "If that says"), asked.c_str());
        }
    }

    void adviceToAcceptALossWaitsToo()
    {
        namespace fs = std::filesystem;
        const test::ScratchCopy copy(test::fixture("ticket/purged-topic") + "/purged-topic");
        // All replicas of sizecut-0 lose their middle segment, and one of bysize-0 raises the question.
        test::copyTree(copy.path + "/kafka-1/sizecut-0", copy.path + "/whole");
        fs::remove_all(copy.path + "/kafka-2/sizecut-0");
        fs::rename(copy.path + "/whole", copy.path + "/kafka-2/sizecut-0");
        for (const char* const dir : {"1/sizecut-0", "2/sizecut-0", "3/sizecut-0", "2/bysize-0"}) {
            for (const char* const suffix : {".log", ".index", ".timeindex", ".snapshot"}) {
                fs::remove(copy.path + "/kafka-" + dir + "/00000000000000002020" + suffix);
            }
        }

        const std::string asked = runCli({"check", copy.path}).out;
        QVERIFY2(mentions(asked, "QUESTION") && !mentions(asked, "--accept-loss"), asked.c_str());
        QVERIFY(mentions(runCli({"check", copy.path, "--source", "crashed", "--limit", "9"}).out, "--accept-loss"));
    }

    /// The export of back-0 holds with either answer, but a start would cost records of other partitions.
    void workAfterTheStartWaitsWithIt()
    {
        const std::string out = runCli({"check", test::fixture("clusters/elected-idle")}).out;
        QVERIFY2(mentions(out, "Export the records") && mentions(out, "2. Answer the question"), out.c_str());
        QVERIFY2(!mentions(out, "Once you have started the brokers"), out.c_str());
    }

    void theLossOfAnotherProblemIsNotDenied()
    {
        const std::string out = runCli({"check", test::fixture("clusters/lossless-step-loses") + "/kafka-1"}).out;
        QVERIFY2(mentions(out, "\nQUESTION  ") && mentions(out, "\nBLOCKED  "), out.c_str());
        QVERIFY2(mentions(out, "Yes: these differences only result from the copying."), out.c_str());
    }

    /// The idle leader's epoch begins at offset 100, and the stopped broker 1 has acknowledged up to 160.
    void aLossThatOnlyYesRevealsIsNamed()
    {
        const test::ScratchCopy copy(test::fixture("ticket/zk-idle-unclean-leader") + "/zk-idle-unclean-leader");
        const std::string loss = " broker 1 discards the only copy of 60 acknowledged records of unc-0.";
        QVERIFY(mentions(runCli({"check", copy.path, "--source", "live-copy"}).out, loss));

        const std::string asked = runCli({"check", copy.path}).out;
        QVERIFY2(mentions(asked, "Yes: starting" + loss) && mentions(asked, "Do not start any broker"), asked.c_str());

        std::vector<std::string> merge = {"report", "--from"};
        for (const std::string host : {"kafka-1", "kafka-2", "kafka-3"}) {
            merge.push_back(
                copy.write("../" + host + ".jsonl", runCli({"check", copy.path + '/' + host, "--jsonl"}).out));
        }
        const std::string merged = runCli(merge).out;
        QVERIFY2(mentions(merged, "Yes: starting" + loss), merged.c_str());
    }

    void aReportHasTheStepsUnderIfNo()
    {
        const std::string page = runCli({"report", crashedCluster(), "--length", "short", "-o", "-"}).out;
        const std::size_t question = page.find("Were brokers 1 and 2 both running throughout the copy?");
        const std::size_t heading = page.find("# If no: ");
        const std::size_t repair = page.find("seglens repair");
        QVERIFY2(question < heading && heading < repair && repair != std::string::npos, page.c_str());
    }

    void mergedResultsNameTheHost()
    {
        const test::ScratchCopy copy(copyOfRunningBroker());
        const std::string result =
            copy.write("../kafka-7.jsonl", runCli({"check", copyOfRunningBroker(), "--jsonl"}).out);
        const CliRun merged = runCli({"report", "--from", result});
        QCOMPARE(merged.exitCode, 1);
        QVERIFY2(mentions(merged.out, "QUESTION  Was the broker on kafka-7 running"), merged.out.c_str());
        runCli({"report", "--from", result, "-o", copy.path + ".md"});
        QVERIFY(mentions(std::string(test::asText(test::readFile(copy.path + ".md"))), "# If no: "));
    }

    void noCopyExplainsDeletedIndexes()
    {
        for (const char* const suffix : {"index", ".index", ".timeindex"}) {
            const test::ScratchCopy copy(test::fixture("drills/healthy") + "/kafka-1");
            removeFilesEndingIn(copy.path, ".kafka_cleanshutdown");
            removeFilesEndingIn(copy.path, suffix);

            const test::CheckAnswer answer(runCli({"check", copy.path, "--json"}));
            const std::vector<Json> missing =
                answer.findings(std::string_view(suffix) == ".timeindex" ? "tidx-missing" : "idx-missing");
            QVERIFY(!missing.empty());
            for (const Json& finding : missing) {
                QVERIFY2(!finding.contains("copyExplains"), finding.dump().c_str());
            }
            QVERIFY(!mentions(runCli({"check", copy.path}).out, "QUESTION"));
            QCOMPARE(runCli({"check", copy.path, "--source", "live-copy"}).exitCode, 1);
        }
    }
};

QTEST_GUILESS_MAIN(SourceQuestionTest)
#include "tst_source_question.moc"
