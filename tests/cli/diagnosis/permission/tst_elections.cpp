// Starts that cost records through an election, although no file is damaged. tests/data/README.md has the clusters.

#include <QTest>

#include <fstream>

#include "core/case/open_case.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/io/lock.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

constexpr const char* kWithoutServerLogs = "The server logs were not given, and could forbid a start.";
constexpr const char* kWithoutSomeSettingsAndLogs =
    "The settings of some nodes and the server logs were not given, and could forbid a start.";

/// The working directory has a copy of one cluster, named `case`.
struct ElectionBench : StepBench {
    explicit ElectionBench(const std::string& name) { copyTree(fixture("elections/stops") + '/' + name, "case"); }

    /// The nodes that are not safe, as in "2 unsafe;".
    static std::string held(const std::string& command)
    {
        std::string nodes;
        const Json answer = run(command + " --json").json();
        for (const Json& broker : answer.at("startPermission").at("brokers")) {
            if (broker.at("state") != "safe") {
                nodes += broker.at("nodeId").dump() + ' ' + broker.at("state").get<std::string>() + ';';
            }
        }
        return nodes;
    }

    /// Writes a result for each host, and returns the command that merges them.
    static std::string merge(const std::string& options = {})
    {
        std::string command = "report --from";
        for (const fs::path& host : std::set<fs::path>(fs::directory_iterator("case"), {})) {
            const std::string result = host.filename().string() + ".jsonl";
            std::ofstream(result) << run("check --jsonl " + host.string() + options).out;
            command += ' ' + result;
        }
        return command;
    }

    static void saveDescription(const std::string& name, std::chrono::minutes afterStop)
    {
        fs::remove("topics.txt");
        fs::copy(fixture("elections/stops") + '/' + name, "topics.txt");
        fs::last_write_time("topics.txt", fs::last_write_time("case/kafka-1/data/.kafka_cleanshutdown") + afterStop);
    }

    /// The file's time is an hour after the stop, as if it had been mailed.
    static void receiveDescription(const std::string& leader, const std::string& isr)
    {
        std::ofstream("topics.txt") << "Topic: clicks\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: \n"
                                    << "\tTopic: clicks\tPartition: 0\tLeader: " << leader
                                    << "\tReplicas: 1,2,3\tIsr: " << isr << '\n';
        fs::last_write_time("topics.txt",
                            fs::last_write_time("case/kafka-1/data/.kafka_cleanshutdown") + std::chrono::hours(1));
    }

    /// Moves a host's settings out of the case, and returns the option that names them.
    static std::string asConfigFile(const std::string& host)
    {
        fs::rename("case/" + host + "/server.properties", host + ".properties");
        return " --config-file " + host + ".properties";
    }

    static Json firstReason(const std::string& command)
    {
        return run(command + " --json").json().at("startPermission").at("brokers").at(0).at("reason");
    }
};

} // namespace

class TestElections : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void allViewsHoldTheSameBroker_data()
    {
        QTest::addColumn<int>("node");
        QTest::addColumn<bool>("isUnsafe");
        QTest::newRow("stopped") << 2 << true;
        QTest::newRow("combined") << 2 << true;
        QTest::newRow("diverged") << 1 << true;
        QTest::newRow("unclean-on-controller") << 3 << true;
        // Broker 2 discards offset 184 of all-1, which has no producer ID. No file shows that it had acks=all.
        QTest::newRow("under-load") << 2 << false;
    }

    void allViewsHoldTheSameBroker()
    {
        QFETCH(int, node);
        QFETCH(bool, isUnsafe);
        const ElectionBench bench(QTest::currentDataTag());
        const std::string expected = std::to_string(node) + (isUnsafe ? " unsafe;" : " unknown;");
        QCOMPARE(bench.held("check case"), expected);
        QCOMPARE(bench.held(bench.merge()), expected);

        // This is all that `preview` reads of a large cluster.
        const core::Assessment glanced = core::assessForStart(core::openCase({"case"}, {}, {}), {});
        for (const core::BrokerPermission& broker : glanced.startPermission.brokers) {
            QCOMPARE(broker.state() == core::StartState::Unsafe, isUnsafe && broker.node == node);
        }
    }

    void theRestoreEndsTheHold()
    {
        const ElectionBench bench("stopped");
        QCOMPARE(bench.followRepairs(CheckAnswer(bench.run("check case --json")).steps()), "");
        QCOMPARE(bench.held("preview case"), "");
        const std::string log = "/data/clicks-0/00000000000000000000.log";
        QVERIFY(readFile("case/kafka-2" + log) == readFile("case/kafka-1" + log));
    }

    void acceptingTheLossEndsTheHold()
    {
        const ElectionBench bench("stopped");
        QCOMPARE(bench.run("truncate case/kafka-1/data/clicks-0 --to-offset 150 --yes").exitCode, 0);
        QCOMPARE(bench.held("preview case"), "");
    }

    void recordsThatTheLeaderLacksAreExportedFirst()
    {
        const ElectionBench bench("shorter-leads");
        const auto lockOfLeader = core::HeldLock::take("case/kafka-2/data/.lock", true);
        QCOMPARE(bench.held("preview case"), "1 unsafe;");

        std::string exported;
        const CheckAnswer answer(bench.run("check case --json"));
        for (const Json& step : answer.steps()) {
            const std::string line = step.at("command").is_null() ? "" : step.at("command");
            const std::string words = line.substr(line.find(' ') + 1);
            if (words.starts_with("records")) {
                exported = bench.run(words.substr(0, words.find('>'))).out;
            } else if (words.starts_with("truncate")) {
                QCOMPARE(bench.run(words + " --yes").exitCode, 0);
            }
        }
        QCOMPARE(QByteArray::fromStdString(exported).count("\"timestamp\""), 300);
        QCOMPARE(bench.held("preview case"), "");
    }

    void onlyALaterDescriptionShowsWhoLeads()
    {
        const ElectionBench bench("stopped");
        bench.saveDescription("fuller-leads.txt", std::chrono::minutes(0));
        QCOMPARE(bench.held("preview case topics.txt"), "2 unsafe;");
        bench.saveDescription("fuller-leads.txt", std::chrono::minutes(10));
        QCOMPARE(bench.held("preview case topics.txt"), "2 unknown;");
        bench.saveDescription("shorter-leads.txt", std::chrono::minutes(10));
        QCOMPARE(bench.held("preview case topics.txt"), "1 unsafe;");
    }

    void anOldDescriptionInANewFileEndsNoHold()
    {
        const ElectionBench bench("stopped");
        for (const auto& [leader, isr] : {std::pair("1", "1,2,3"), {"1", "1,2"}, {"2", "1,2"}}) {
            bench.receiveDescription(leader, isr);
            QCOMPARE(bench.held("preview case topics.txt"), "2 unsafe;");
        }

        // Broker 3 is not held, so it may have caught up.
        for (const char* const isr : {"1", "1,3"}) {
            bench.receiveDescription("1", isr);
            QCOMPARE(bench.held("preview case topics.txt"), "2 unknown;");
        }
    }

    void anyConfigFileEnablesUncleanElections()
    {
        const ElectionBench bench("unclean-on-controller");
        std::ofstream("case/kafka-3/server.properties", std::ios::app) << "unclean.leader.election.enable=false\n";
        const std::string controller = bench.asConfigFile("controller-7");
        const std::string broker = bench.asConfigFile("kafka-3");
        QCOMPARE(bench.held("preview case" + controller + broker), "3 unsafe;");
        QCOMPARE(bench.held("preview case" + broker + controller), "3 unsafe;");
        QCOMPARE(bench.held("preview case --config unclean.leader.election.enable=false" + controller), "");
    }

    void aConfigFileIsOfOneNode()
    {
        const ElectionBench bench("under-load");
        const std::string controller = bench.asConfigFile("controller-7");
        const std::string broker = bench.asConfigFile("kafka-3");
        QCOMPARE(bench.firstReason("preview case" + broker), kWithoutSomeSettingsAndLogs);
        QCOMPARE(bench.firstReason("preview case" + controller + broker), kWithoutServerLogs);
    }

    void aReportStartsNothingAfterAFailedRestore()
    {
        for (const char* const name : {"stopped", "unclean-on-controller"}) {
            const ElectionBench bench(name);
            const std::string report = bench.run("report case -o -").out;
            const std::size_t gate = report.find("report --from *.start.jsonl");
            QVERIFY2(report.find("Restore the records") < gate && gate != std::string::npos, report.c_str());
            QVERIFY2(report.find("can be started\", start them.", gate) != std::string::npos, report.c_str());
        }
    }

    /// The archives have no records. The real start of broker 1, whose segment is short, erased 600 on all replicas.
    void noBrokerIsSuggestedWithoutProof()
    {
        const StepBench bench;
        copyTree(fixture("known/begin-with-short-broker"), "case");
        const Json steps = bench.run("check --json case/kafka-1.tgz case/kafka-2.tgz case/kafka-3.tgz").json()["steps"];
        const std::string last = steps.back().value("text", "") + steps.back().at("note").dump();
        QVERIFY2(mentions(last, "a start is your decision") && !mentions(last, "broker 1"), last.c_str());
    }

    void aLeaderWithoutAQuorumProtectsNothing()
    {
        const ElectionBench bench("combined");
        const auto lockOfLeader = core::HeldLock::take("case/kafka-1/.lock", true);
        QCOMPARE(bench.held("preview case"), "2 unsafe;");
        QCOMPARE(bench.held(bench.merge()), "2 unsafe;");
    }

    void anyNodeEnablesUncleanElections()
    {
        const ElectionBench bench("unclean-on-controller");
        const std::string preview = "preview case/kafka-1 case/kafka-2 case/kafka-3 case/controller-7";
        QCOMPARE(bench.held(preview), "3 unsafe;");
        QCOMPARE(bench.held(preview + "/server.properties"), "3 unsafe;");

        std::ofstream("case/kafka-1/server.properties", std::ios::app) << "unclean.leader.election.enable=false\n";
        QCOMPARE(bench.held(preview), "3 unsafe;");
        QCOMPARE(bench.held(bench.merge()), "3 unsafe;");

        const std::string ofTopic = " --config unclean.leader.election.enable=false";
        QCOMPARE(bench.held(preview + ofTopic), "");
        QCOMPARE(bench.held(bench.merge(ofTopic)), "");
    }

    void aSafeStartNamesWhatWasNotGiven()
    {
        const ElectionBench bench("under-load");
        QCOMPARE(bench.firstReason("preview case"), kWithoutServerLogs);
        fs::remove("case/controller-7/server.properties");
        QCOMPARE(bench.firstReason("preview case"), kWithoutSomeSettingsAndLogs);
        QCOMPARE(bench.firstReason(bench.merge()), kWithoutSomeSettingsAndLogs);
    }
};

QTEST_GUILESS_MAIN(TestElections)
#include "tst_elections.moc"
