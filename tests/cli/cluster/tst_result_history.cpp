// The results of one ticket: those that prove a start get no second list of steps, and the closing ones are merged
// with all earlier ones.
//
// In close-forgets-replaced-disk, broker 2 has lost its disk with the only replica of single-0, which had 3,100
// records. 20 records of pair-0 were corrupt on its other replica. In snapshot-results, broker 1 came back with 100 of
// the 200 records of single-0, and in empty-disk-results with none of 100. In power-cut-closed, three brokers in
// ZooKeeper mode run again. Broker 2 has lost the last 50 records of single-0, and got those of invoices-0 back.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/support/paths.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

struct TicketFolder : StepBench {
    explicit TicketFolder(const std::string& name)
    {
        for (const fs::path& file : fs::recursive_directory_iterator(fixture("known/" + name))) {
            if (file.extension() == ".jsonl") {
                writeFile(file.filename(), readFile(file));
            }
        }
    }

    /// The results of all three hosts with each of these extensions.
    static std::string results(std::initializer_list<const char*> extensions)
    {
        std::string files;
        for (const char* const extension : extensions) {
            files += fmt::format(" kafka-1{0} kafka-2{0} kafka-3{0}", extension);
        }
        return files;
    }

    static Json merged(const std::string& files) { return run("report --json --from" + files).json(); }

    /// Writes the result `from` to `to`, after `edit` has seen each of its lines.
    static void rewrite(const std::string& from, const std::string& to, const std::function<void(Json&)>& edit)
    {
        std::istringstream lines{std::string(asText(readFile(from)))};
        std::string text;
        for (std::string line; std::getline(lines, line);) {
            Json json = Json::parse(line);
            edit(json);
            text += json.dump() + '\n';
        }
        writeFile(to, ofText(text));
    }

    /// Makes closing results from those of the running cluster, with a change to each replica of one partition.
    static void closeWith(const std::string& partition, const Json& change)
    {
        for (const std::string host : {"kafka-1", "kafka-2", "kafka-3"}) {
            rewrite(host + ".jsonl", host + ".end.jsonl", [&](Json& line) {
                if (!line.contains("logDirs")) {
                    return;
                }
                for (Json& replica : line["logDirs"][0]["replicas"]) {
                    replica.update(replica["dir"] == partition ? change : Json::object());
                }
            });
        }
    }
};

/// Returns "pair-0 900-920" for each range, with the offset after its last.
std::set<std::string> lostRangesOf(const Json& merged)
{
    std::set<std::string> ranges;
    for (const Json& followUp : merged.value("followUps", Json::array())) {
        const Json& partition = followUp.at("affected").at(0);
        std::int64_t from = INT64_MAX;
        std::int64_t to = 0;
        for (const Json& entry : partition.at("entries")) {
            from = std::min(from, entry.at("ranges").front().at("from").get<std::int64_t>());
            to = std::max(to, entry.at("ranges").back().at("to").get<std::int64_t>());
        }
        ranges.insert(fmt::format("{} {}-{}", partition.at("partition").get<std::string>(), from, to));
    }
    return ranges;
}

const std::set<std::string> kLostInTicket{"pair-0 900-920", "single-0 0-3100"};

} // namespace

class TestResultHistory : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aProvenStartGetsNoSteps()
    {
        const TicketFolder folder("one-broker-down");
        const std::string files = TicketFolder::results({".start.jsonl"});
        QCOMPARE(TicketFolder::merged(files).at("steps"), Json::array());
        QVERIFY(mentions(StepBench::run("report --from" + files).out, "\nBroker 2 can be started."));
    }

    void aFailedProofStopsNoOtherBroker()
    {
        const TicketFolder folder("one-broker-down");
        TicketFolder::rewrite("kafka-2.start.jsonl", "kafka-2.start.jsonl", [](Json& line) {
            if (line.contains("startPermission")) {
                line["startPermission"]["brokers"][0]["ownStartup"] = "unsafe";
            }
        });

        const Json steps = TicketFolder::merged(TicketFolder::results({".start.jsonl"})).at("steps");
        QVERIFY(mentions(steps.dump(), "> kafka-3.end.jsonl"));
        for (const Json& step : steps) {
            QVERIFY2(step.at("kind") != "stop" && step.at("startsBroker") == false, steps.dump(1).c_str());
        }
    }

    void closingResultsReplaceNoEarlierOnes()
    {
        const TicketFolder folder("close-forgets-replaced-disk");
        const Json first = TicketFolder::merged(TicketFolder::results({".start.jsonl"})).at("steps");
        QVERIFY(mentions(first.dump(), "> kafka-2.end.jsonl"));
        QCOMPARE(first.back().at("command"), "seglens report --from *.jsonl");

        fs::rename("kafka-3.start.jsonl", "kafka-3.end.jsonl");
        const Json second = TicketFolder::merged(" kafka-1.start.jsonl kafka-2.start.jsonl kafka-3.end.jsonl");
        QVERIFY(mentions(second.at("steps").dump(), "> kafka-3.end2.jsonl"));
    }

    void theCloseNamesNoEndThatIsBack()
    {
        const TicketFolder folder("power-cut-closed");
        const Json merged = TicketFolder::merged(TicketFolder::results({".jsonl", ".end.jsonl"}));
        QVERIFY2(lostRangesOf(merged) == std::set<std::string>{"single-0 150-200"}, merged.dump(1).c_str());

        // Only with the results of three brokers does the partition seem to have no other replica.
        const std::string total = "50 records are permanently lost";
        QVERIFY(mentions(StepBench::run("report -o - --from" + TicketFolder::results({".end.jsonl"})).out, total));
        QVERIFY(!mentions(StepBench::run("report -o - --from kafka-1.end.jsonl kafka-2.end.jsonl").out, total));
    }

    void anEndThatEveryReplicaHasLostIsNotBack()
    {
        const TicketFolder folder("power-cut-closed");
        Json lostEnds;
        TicketFolder::rewrite("kafka-2.end.jsonl", "kafka-2.end.jsonl",
                              [&](Json& line) { lostEnds = line.value("followUps", lostEnds); });
        for (const std::string file : {"kafka-1.end.jsonl", "kafka-3.end.jsonl"}) {
            TicketFolder::rewrite(file, file, [&](Json& line) {
                if (line.contains("startPermission")) {
                    line["followUps"] = Json::array({lostEnds.at(0)});
                }
            });
        }
        const Json merged = TicketFolder::merged(TicketFolder::results({".end.jsonl"}));
        QVERIFY2(lostRangesOf(merged).contains("invoices-0 250-300"), merged.dump(1).c_str());
    }

    void theCloseNamesEveryLoss()
    {
        const TicketFolder folder("close-forgets-replaced-disk");
        writeFile("unverified.jsonl", ofText(R"({"seglens":{"schema":1,"command":"records"}})"
                                             "\n"));
        for (const std::string& files : {TicketFolder::results({".start.jsonl", ".jsonl"}),
                                         TicketFolder::results({".jsonl", ".start.jsonl"}) + " unverified.jsonl"}) {
            const Json merged = TicketFolder::merged(files);
            QCOMPARE(merged.at("hosts").size(), 3U);
            QVERIFY(merged.at("cluster").at("severity").is_null() && merged.at("steps").empty());
            QVERIFY2(lostRangesOf(merged) == kLostInTicket, merged.at("followUps").dump(1).c_str());
            QVERIFY(mentions(StepBench::run("report -o - --from" + files).out, "3,120 records"));

            const std::string text = StepBench::run("report --from" + files).out;
            QVERIFY2(text.find("3,120 records") < text.find("No problems found"), text.c_str());
        }
    }

    // No result shows how far single-0 had come after offset 3100.
    void aTotalThatLeavesOutAnOpenEndSaysSo()
    {
        const TicketFolder folder("close-forgets-replaced-disk");
        for (const std::string command : {"report --from", "report -o - --from"}) {
            const std::string text = StepBench::run(command + TicketFolder::results({".start.jsonl", ".jsonl"})).out;
            QVERIFY2(mentions(text, "3,120 records are permanently lost. Later records may be lost too."),
                     text.c_str());
        }
    }

    void aPartitionFromABackupIsNotLost()
    {
        const TicketFolder folder("close-forgets-replaced-disk");
        TicketFolder::closeWith("single-0", {{"logEnd", 3100}, {"highWatermark", 3100}, {"epochs", {0, 0, 2, 3100}}});
        const Json merged = TicketFolder::merged(TicketFolder::results({".start.jsonl", ".end.jsonl"}));
        QVERIFY(lostRangesOf(merged) == std::set<std::string>{"pair-0 900-920"});
    }

    void aLeaderThatBeganBelowAnEarlierWatermarkHasCostRecords()
    {
        const TicketFolder folder("close-forgets-replaced-disk");
        const std::string files = TicketFolder::results({".jsonl", ".end.jsonl"});
        TicketFolder::closeWith("pair-0", {{"epochs", {0, 0, 9, 3000}}});
        QVERIFY(lostRangesOf(TicketFolder::merged(files)).contains("pair-0 3000-3100"));

        TicketFolder::closeWith("pair-0", {{"epochs", {0, 0, 9, 3000}}, {"topicId", "AAAAAAAAAAAAAAAAAAAABA"}});
        QVERIFY(!lostRangesOf(TicketFolder::merged(files)).contains("pair-0 3000-3100"));

        TicketFolder::closeWith("pair-0", {{"epochs", {0, 0, 9, 3100}}});
        QCOMPARE(lostRangesOf(TicketFolder::merged(files)).size(), 1U);
    }

    void noEarlierResultStandsInForAFailedCheck()
    {
        const TicketFolder folder("close-forgets-replaced-disk");
        writeFile("kafka-2.end.jsonl", ofText(""));
        const Json merged = TicketFolder::merged(" kafka-2.end.jsonl" + TicketFolder::results({".jsonl"}));
        QCOMPARE(merged.at("hosts").size(), 3U);
        QCOMPARE(merged.at("hosts").at(0).at("status"), "not-checked");
    }

    void aSnapshotsLossOutlastsTheStart()
    {
        const TicketFolder folder("snapshot-results");
        const std::string first = TicketFolder::merged(TicketFolder::results({".jsonl"})).at("steps").dump();
        QVERIFY2(mentions(first, "newer copy of single-0") && mentions(first, "--to-offset 100"), first.c_str());
        QVERIFY(!mentions(first, "HOST:PORT --"));

        const Json closing = TicketFolder::merged(TicketFolder::results({".jsonl", ".end.jsonl"}));
        QVERIFY(lostRangesOf(closing) == std::set<std::string>{"single-0 100-200"});
    }

    void anEmptyDiskLeadsWithWhatOnlyItHad()
    {
        const TicketFolder folder("empty-disk-results");
        const std::string first = StepBench::run("report --from" + TicketFolder::results({".jsonl"})).out;
        QVERIFY2(first.find("this includes single-0") < first.find("What to do"), first.c_str());

        const Json closing = TicketFolder::merged(TicketFolder::results({".jsonl", ".end.jsonl"}));
        QVERIFY(lostRangesOf(closing) == std::set<std::string>{"single-0 0-100"});
    }

    void aGroupOnAnotherHostIsResetAfterTheStart()
    {
        const TicketFolder folder("close-forgets-replaced-disk");
        TicketFolder::rewrite("kafka-3.start.jsonl", "kafka-3.start.jsonl", [](Json& line) {
            if (line.contains("logDirs")) {
                line["logDirs"][0]["groups"] = {{{"group", "live"}, {"dir", "single-0"}, {"reached", 3100}},
                                                {{"group", "fine"}, {"dir", "pair-0"}, {"reached", 3100}}};
            }
        });
        const std::string steps = TicketFolder::merged(TicketFolder::results({".start.jsonl"})).at("steps").dump();
        QVERIFY2(mentions(steps, "single-0") && mentions(steps, "--to-offset 0") && !mentions(steps, "fine"),
                 steps.c_str());
        QVERIFY(steps.find("--to-offset 0") > steps.find("can be started"));
    }
};

QTEST_GUILESS_MAIN(TestResultHistory)
#include "tst_result_history.moc"
