// The worst present harm comes first, an assumption is a question, and people get a short list of steps.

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

namespace fs = std::filesystem;

std::string knownCase(const std::string& name)
{
    return test::fixture("known/" + name) + '/' + name;
}

std::string demoLogDir()
{
    return test::sourceDir() + "/resources/demo";
}

/// "blocked risk-of-loss"
std::string harmsOfProblems(const Json& answer)
{
    std::string harms;
    for (const Json& incident : answer.at("incidents")) {
        if (incident.contains("harm")) {
            harms.append(harms.empty() ? "" : " ").append(incident.at("harm").get<std::string>());
        }
    }
    return harms;
}

std::string titleAt(const Json& answer, std::size_t incident)
{
    return answer.at("incidents").at(incident).at("title");
}

std::string headlineOfReport(const std::vector<std::string>& paths)
{
    std::vector<std::string> args{"report", "--output", "-"};
    args.insert(args.end(), paths.begin(), paths.end());
    const std::string page = runCli(args).out;
    const std::size_t from = page.find("\n**") + 3;
    return page.substr(from, page.find("**", from) - from);
}

} // namespace

class ProblemOrderTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// The batch of offsets 13850 to 13899 is corrupt, and the log ends at 15000.
    void aBatchThatStopsConsumersComesBeforeARisk()
    {
        const std::string partition = knownCase("headline-blames-time-index") + "/clicks-0";
        const Json answer = runCli({"check", partition, "--json"}).json();
        QCOMPARE(harmsOfProblems(answer), "blocked risk-of-loss");
        QVERIFY(answer.at("verdict").at("severity") == "loss" && answer.at("verdict").at("harm") == "blocked");

        const Json& first = answer.at("incidents").at(0);
        QVERIFY(mentions(titleAt(answer, 0), "offset 13850") && mentions(titleAt(answer, 0), " 50 records"));
        QVERIFY2(mentions(first.at("why").dump(), "After a crash, log recovery can discard 1150"),
                 first.dump().c_str());
        QVERIFY(!mentions(answer.at("incidents").at(1).at("why").dump(), "1150"));

        const std::string text = runCli({"check", partition}).out;
        QVERIFY2(text.find("\nBLOCKED  ") < text.find("\nRISK OF LOSS  ") && !mentions(text, "DATA LOSS"),
                 text.c_str());
        QVERIFY(mentions(runCli({"check", partition, "--lang", "zh_CN"}).out, "\n读写受阻  "));
        QVERIFY(mentions(headlineOfReport({partition}), "offset 13850"));
    }

    /// Offsets 3226 to 3245 are torn, and the segment begins at 3166.
    void twoCountsAreRelated()
    {
        const std::string title = titleAt(runCli({"check", knownCase("torn-two-counts"), "--json"}).json(), 0);
        QVERIFY2(mentions(title, "20 records") && title.ends_with("discards 60 more."), title.c_str());
    }

    void aFollowerBeforeTheLeadersDamageIsNoCause()
    {
        const std::string cluster = knownCase("negative-size-isr-one");
        const Json answer = runCli({"check", cluster + "/b0", cluster + "/b1", "--json"}).json();
        QCOMPARE(harmsOfProblems(answer), "imminent-loss");
        QVERIFY(test::causeOf(answer.at("incidents").at(0), answer).at("id") == "batch-length-invalid");
        QVERIFY(mentions(titleAt(answer, 0), "offset 2400") && !mentions(answer.dump(), "power failure"));
        QVERIFY(answer.at("startPermission").at("state") == "unsafe");
    }

    /// Two partitions lack offsets 0 to 4039.
    void theHeadlineNamesTheMoveThatDestroysRecords()
    {
        const std::string archive = knownCase("rescue-not-in-headline") + "/kafka-1.tgz";
        QCOMPARE(titleAt(runCli({"check", archive, "--json"}).json(), 0),
                 "Do not stop the broker: 8080 deleted records can probably be rescued.");
    }

    /// A segment of 1,566 records is missing, and a zeroed page has destroyed 101 more.
    void eachLossStandsUnderItsCauseTheLargerFirst()
    {
        const Json answer = runCli({"check", test::fixture("account/pictured") + "/pictured/data", "--json"}).json();
        QCOMPARE(harmsOfProblems(answer), "lost lost blocked");
        QVERIFY(answer.at("incidents").at(0).at("harmedRecords") == 1566);
        QVERIFY2(titleAt(answer, 1).starts_with("101 records"), titleAt(answer, 1).c_str());
    }

    void whatAStartErasesComesBeforeAnOutage()
    {
        const Json answer =
            runCli({"check", test::fixture("ticket/zk-empty-last-isr") + "/zk-empty-last-isr", "--json"}).json();
        QVERIFY2(harmsOfProblems(answer).starts_with("imminent-loss outage"), harmsOfProblems(answer).c_str());
        QVERIFY(mentions(titleAt(answer, 0), "Starting broker 2 erases"));
    }

    void aRunningBrokerLosesRecordsOnlyAfterACrash()
    {
        const std::string data = test::fixture("account/corrupt-record-unmarked") + "/corrupt-record-unmarked/data";
        QCOMPARE(harmsOfProblems(runCli({"check", data, "--source", "crashed", "--json"}).json()), "imminent-loss");

        const Json running = runCli({"check", data, "--source", "live-copy", "--json"}).json();
        QCOMPARE(harmsOfProblems(running), "blocked");
        QVERIFY2(!mentions(running.at("incidents").at(0).dump(), "next startup"), titleAt(running, 0).c_str());
    }

    /// The old partitions are strays only if a broker opens them beside the new metadata log.
    void whatRestsOnThatQuestionStandsBelowIt()
    {
        const test::ScratchCopy copy(test::fixture("ticket/stranded-volume") + "/stranded-volume");
        for (const auto& entry : std::filesystem::directory_iterator(copy.path + "/data")) {
            const std::string name = entry.path().filename();
            if (name.starts_with("__") || name.starts_with("orders-")) {
                std::filesystem::remove_all(entry.path());
            }
        }
        copy.write("data/meta.properties", "version=1\nnode.id=1\ncluster.id=AAAAAAAAAAAAAAAAAAAAQQ\n");

        const std::string answer = runCli({"check", copy.path + "/data", copy.path + "/kafka-logs"}).out;
        QVERIFY2(mentions(answer, "DATA LOSS") && answer.find("QUESTION  Are ") < answer.find("DATA LOSS"),
                 answer.c_str());
    }

    void foldersSideBySideAreAQuestion()
    {
        const test::ScratchCopy copy(knownCase("other-cluster-beside"));
        const CliRun run = runCli({"check", copy.path});
        QCOMPARE(run.exitCode, 1);
        QVERIFY2(mentions(run.out, "\nQUESTION  Are kafka and kafka1 ") && !mentions(run.out, "FATAL"),
                 run.out.c_str());

        const Json asked = runCli({"check", copy.path, "--json"}).json();
        QVERIFY(asked.at("verdict").at("severity") == "fatal" && asked.at("startPermission").at("state") == "unknown");
        QVERIFY(asked.at("incidents").at(0).at("assumes") == Json::array({"one-broker"}));

        const std::string both = copy.write("../server.properties",
                                            "broker.id=0\nlog.dirs=" + copy.path + "/kafka," + copy.path + "/kafka1\n");
        const Json answered = runCli({"check", copy.path, both, "--json"}).json();
        QVERIFY(answered.at("incidents").at(0).at("question") == false);
        QVERIFY(answered.at("startPermission").at("state") == "unsafe");
    }

    /// A ZooKeeper broker up to 3.9 writes an empty meta.properties anew.
    void aFailureOfOnlyTheAssumedVersionIsAQuestion()
    {
        const std::string logDir = test::fixture("incidents/empty-meta-properties");
        const Json asked = runCli({"check", logDir, "--json"}).json();
        QVERIFY2(titleAt(asked, 0).starts_with("Is the broker's Kafka version newer than 3.9? If so, "),
                 titleAt(asked, 0).c_str());
        QVERIFY(asked.at("startPermission").at("state") == "unsafe");
        QVERIFY(runCli({"check", logDir, "--release", "4.4", "--json"}).json().at("incidents").at(0).at("question") ==
                false);
    }

    void aMergeSettlesItsQuestionFirst()
    {
        const test::ScratchCopy copy(test::fixture("incidents/empty-meta-properties"));
        const std::string result = copy.write("../host.jsonl", runCli({"check", copy.path, "--jsonl"}).out);
        const Json checked = runCli({"check", copy.path, "--json"}).json();
        const Json merged = runCli({"report", "--from", result, "--json"}).json();
        QVERIFY(checked.at("incidents").at(0).at("question") == true);
        QVERIFY(merged.at("steps").at(0).at("text") == checked.at("steps").at(0).at("text"));
    }

    /// Broker 10 has the only replicas of four partitions, and there is no result of it.
    void aMergeKeepsAnOutageOnABrokerThatItHasNotSeen()
    {
        const test::ScratchCopy copy(test::fixture("reports/offsets-on-removed-broker"));
        const std::string result = copy.write("../host.jsonl", runCli({"check", copy.path, "--jsonl"}).out);
        const CliRun merged = runCli({"report", "--from", result});
        QCOMPARE(merged.exitCode, 1);
        QVERIFY2(mentions(merged.out, "__consumer_offsets-0 has no leader"), merged.out.c_str());
    }

    void aFileThatWasNotSentGetsAQuestionAndOneRequest()
    {
        const std::string archive = knownCase("two-start-sentences") + "/no-meta.tgz";
        const std::string preview = runCli({"preview", archive}).out;
        QVERIFY2(preview.starts_with("meta.properties was not sent.") && !mentions(preview, "The broker will not"),
                 preview.c_str());

        const std::string page = runCli({"report", archive, "--output", "-"}).out;
        QVERIFY2(mentions(page, "\n1. Check all files") && !mentions(page, "\n3. "), page.c_str());
        QVERIFY(!mentions(page, "cannot change the files") &&
                !mentions(runCli({"check", archive}).out, "cannot change"));
    }

    void aCorruptIndexOfALonePartitionGetsNoQuestion()
    {
        const test::ScratchCopy copy(demoLogDir());
        fs::rename(copy.path + "/orders-0", copy.path + "/../orders-0");
        const std::string text = runCli({"check", copy.temporary.path().toStdString() + "/orders-0"}).out;
        QVERIFY2(mentions(text, "(assumed)") && mentions(text, "\nWRONG RESULTS  ") && !mentions(text, "?"),
                 text.c_str());
    }

    void theDemoHasTwoStepsAndItsRepairSaysWhatTheSecondWaitsFor()
    {
        const test::ScratchCopy copy(demoLogDir());
        const std::string text = runCli({"check", copy.path}).out;
        QVERIFY2(mentions(text, "\nWhat to do, while broker 1 is stopped\n  1. Rebuild "), text.c_str());
        QVERIFY2(mentions(text, "\n  2. If that says \"Broker 1 can be started\", start it.\n\nWithout the repair, "),
                 text.c_str());
        QCOMPARE(test::stepKinds(runCli({"check", copy.path, "--json"}).json().at("steps")), "stop repair start");

        QVERIFY(mentions(copy.change("repair", {"--lossless"}).out, "\nBroker 1 can be started."));
    }

    void aRepairOfSomePartitionsJudgesTheStartByAllFiles()
    {
        const test::ScratchCopy copy(demoLogDir());
        const std::vector<std::string> options{"--lossless", "--partition", "orders-0"};
        const test::ScratchCopy withForeignDir(demoLogDir());
        fs::create_directory(fs::path(withForeignDir.path) / "backups");

        QVERIFY(mentions(copy.change("repair", options).out, "\nBroker 1 can be started."));
        const std::string refused = withForeignDir.change("repair", options).out;
        QVERIFY2(mentions(refused, "backups") && !mentions(refused, "can be started"), refused.c_str());
    }

    void anEmptyLogDirectoryIsNotJustHealthy()
    {
        const std::string text = runCli({"check", test::fixture("account/two-clusters") + "/two-clusters/old-2"}).out;
        QVERIFY2(mentions(text, "There is no partition here."), text.c_str());
    }

    void eachForeignDirectoryIsNamed()
    {
        const test::ScratchCopy copy(demoLogDir());
        for (const char* const name : {"backups", "dump"}) {
            fs::create_directory(fs::path(copy.path) / name);
        }
        const std::string text = runCli({"check", copy.path}).out;
        QVERIFY2(mentions(text, "the directory backups") && mentions(text, "The same applies to dump."), text.c_str());
    }

    void theRepairOfACopyAllowsNoStart()
    {
        const std::string text = runCli({"check", test::fixture("account/old-segments-deleted-spread")}).out;
        const std::size_t warning = text.find("A repair of this copy does not count.");
        QVERIFY2(warning != std::string::npos && warning > text.rfind("start the"), text.c_str());
    }

    void aCopyAndALossAreAlternatives()
    {
        const std::string text = runCli({"check", knownCase("headline-blames-time-index") + "/clicks-0"}).out;
        QVERIFY2(mentions(text, "\n  3a. Look for a copy") && mentions(text, "\n  3b. Remove the corrupt data") &&
                     mentions(text, "\n  4. Preview") && mentions(text, "\n  1. Export the 43 records"),
                 text.c_str());
    }

    void theSameCommandOnSeveralHostsIsOneStep()
    {
        std::vector<std::string> args{"report", "--from"};
        for (const fs::path& file :
             fs::recursive_directory_iterator(test::fixture("known/close-forgets-replaced-disk"))) {
            if (file.string().ends_with(".start.jsonl")) {
                args.push_back(file.string());
            }
        }
        const QString text = QString::fromStdString(runCli(args).out);
        QCOMPARE(text.count(u"Write a new result"), 1);
        QCOMPARE(text.count(u".start.jsonl\n"), 4); // three hosts, and the merge

        args.emplace_back("--json");
        QCOMPARE(QString::fromStdString(runCli(args).json().at("steps").dump()).count(u"Write a new result"), 3);
    }
};

QTEST_GUILESS_MAIN(ProblemOrderTest)
#include "tst_problem_order.moc"
