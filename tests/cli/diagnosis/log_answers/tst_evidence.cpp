// Logs and settings beside the files: check, report and explain read them as one story.

#include <QProcess>
#include <QRegularExpression>
#include <QTest>

#include <filesystem>
#include <fmt/format.h>
#include <stdexcept>

#include "core/base/pieces.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/archives.h"
#include "tests/support/paths.h"

using namespace test;

namespace {

std::string reported(const std::string& name)
{
    return fixture("incidents/" + name) + '/' + name;
}

std::string logOfReport(const std::string& name)
{
    return asText(readFile(reported(name) + "/server.log"));
}

std::string logLine(int second, const std::string& text)
{
    return fmt::format("[2025-03-04 {:02}:{:02}:{:02},000] {} (kafka.server.X)\n", second / 3600, second / 60 % 60,
                       second % 60, text);
}

std::string bootLines(int second)
{
    return logLine(second, "INFO Registered signal handlers for TERM, INT, HUP") +
           logLine(second + 1, "INFO Loading logs from log dirs ArraySeq(/data)");
}

std::string readyLines(int second)
{
    return bootLines(second) + logLine(second + 2, "INFO Loaded 3 logs in 5ms.") +
           logLine(second + 3, "INFO [KafkaServer id=1] started");
}

std::string failedStart(int second, const std::string& cause)
{
    return bootLines(second) + logLine(second + 2, "ERROR Exiting Kafka due to fatal exception during startup.") +
           "java.lang.RuntimeException: outer\n\tat kafka.Kafka.main(Kafka.scala:1)\nCaused by: " + cause + '\n';
}

/// The answer of `check`, with its problems as "SEVERITY CAUSE" each.
struct Told {
    explicit Told(std::vector<std::string> args)
    {
        args.insert(args.begin(), "check");
        screen = runCli(args).out;
        args.emplace_back("--json");
        const CliRun run = runCli(args);
        exitCode = run.exitCode;
        json = run.json();
        for (const Json& incident : json["incidents"]) {
            const Json& cause = json["findings"][incident["findings"][0].get<std::size_t>()];
            if (incident["severity"] != "info") {
                problems += (problems.empty() ? "" : ", ") + incident["severity"].get<std::string>() + ' ' +
                            cause["evidence"].value("message", cause["id"].get<std::string>());
            }
        }
    }

    /// The findings with this id, or about the log message with this id.
    std::vector<Json> findings(const std::string& id) const
    {
        std::vector<Json> found = json.at("findings");
        std::erase_if(found, [&](const Json& each) {
            return each.at("id") != id && each.at("evidence").value("message", "") != id;
        });
        return found;
    }

    bool has(const std::string& id) const { return !findings(id).empty(); }

    /// Without such a finding it throws, which fails the test.
    Json finding(const std::string& id) const { return findings(id).at(0); }
    std::string sentenceOf(const std::string& id) const { return finding(id).at("sentence"); }

    /// "FILE:LINE" of the log line that a finding quotes.
    std::string lineOf(const std::string& id) const
    {
        const Json evidence = finding(id).at("evidence");
        return evidence.at("source").get<std::string>() + ':' + evidence.at("line").dump();
    }

    /// The title of the incident that this finding causes. Only the title names the author of the log.
    std::string titleOf(const std::string& id) const
    {
        for (const Json& incident : json.at("incidents")) {
            if (json.at("findings").at(incident.at("findings").at(0).get<std::size_t>()) == finding(id)) {
                return incident.at("title");
            }
        }
        throw std::out_of_range(id);
    }

    bool preventsStart(const std::string& id) const { return finding(id).at("effect") == "will-not-start"; }

    /// Whether the finding is on the screen. JSON also has those that only --verbose shows.
    bool shows(const std::string& id) const { return has(id) && mentions(screen, sentenceOf(id)); }

    bool showsAll(const QByteArrayList& facts) const
    {
        return std::ranges::all_of(facts,
                                   [this](const QByteArray& fact) { return mentions(screen, fact.toStdString()); });
    }

    Json json;
    int exitCode = 0;
    std::string screen;
    std::string problems;
};

} // namespace

class TestEvidence : public QObject {
    Q_OBJECT

    std::string write(const std::string& name, const std::string& text) const
    {
        const std::filesystem::path path = dir_->path().toStdString() + '/' + name;
        std::filesystem::create_directories(path.parent_path());
        writeFile(path, ofText(text));
        return path;
    }

    std::string folder() const { return dir_->path().toStdString(); }

    static std::string gzipped(const std::string& text)
    {
        QProcess gzip;
        gzip.start(QStringLiteral("gzip"), QStringList());
        gzip.write(text.data(), std::ssize(text));
        gzip.closeWriteChannel();
        gzip.waitForFinished();
        return gzip.readAll().toStdString();
    }

    Told toldWithPaste(const std::string& files, const std::string& line) const
    {
        return Told({files, write("pasted.txt", line + '\n')});
    }

    std::optional<QTemporaryDir> dir_;

private Q_SLOTS:
    void init() { dir_.emplace(); }

    void publicReports_data()
    {
        QTest::addColumn<QByteArray>("problems");
        QTest::addColumn<QByteArrayList>("facts"); // what the user must find on the first screen
        const auto row = [](const char* name, const char* problems, const QByteArrayList& facts) {
            QTest::newRow(name) << QByteArray(problems) << facts;
        };
        row("probe-kills-the-recovery", "fatal killed-in-recovery", {"2 consecutive", "SIGTERM"});
        row("tmp-cleaner-took-a-segment", "fatal removed-below-tmp", {"out of /tmp"});
        row("static-quorum-without-voters", "fatal quorum-voters-missing", {"controller.quorum.voters=1@HOST:PORT"});
        row("follower-ahead-of-its-leader", "fatal truncation-refused", {"2051 to 2390", "340 records"});
        row("cleaner-died-offsets-topic-huge", "degraded cleaner-buffer-too-small", {"18,012 records", "120 keys"});
        row("min-isr-above-replicas", "degraded topic-min-isr-unreachable", {"No group can join or commit"});
        row("corrupt-index-found", "", {"segment 254473", "preallocated zeros"});
    }

    void publicReports()
    {
        QFETCH(QByteArray, problems);
        QFETCH(QByteArrayList, facts);
        const Told told({reported(QTest::currentDataTag())});
        QCOMPARE(told.problems.c_str(), problems.constData());
        QVERIFY2(told.showsAll(facts), told.screen.c_str());
        QVERIFY2(std::ranges::count(told.screen.substr(0, told.screen.find("\n  1. ")), '\n') <= 20,
                 told.screen.c_str());
        QCOMPARE(told.exitCode, problems.isEmpty() ? 0 : 1);
    }

    void pathsFolderArchiveAndReportAgree()
    {
        const std::string top = reported("tmp-cleaner-took-a-segment");
        const std::string archive = dataDir() + "/incidents/tmp-cleaner-took-a-segment.tar.zst";
        for (const std::vector<std::string>& paths :
             {std::vector{top + "/dir", top + "/server.log"}, {top + "/server.log", top + "/dir"}, {top}, {archive}}) {
            const Told told(paths);
            QCOMPARE(told.problems.c_str(), "fatal removed-below-tmp");
            // The orphaned index confirms the log line.
            QVERIFY2(told.has("idx-orphan") && told.showsAll({"Kafka 3.9.2", "files confirm"}), told.screen.c_str());
            std::vector<std::string> report = {"report", "-o", "-"};
            report.insert(report.end(), paths.begin(), paths.end());
            QVERIFY(mentions(runCli(report).out, told.titleOf("removed-below-tmp")));
        }
        QCOMPARE(Told({top + "/dir"}).problems.c_str(), "");
    }

    void everyFormOfALogTellsTheSame_data()
    {
        QTest::addColumn<QByteArray>("text");
        const std::string log = logOfReport("tmp-cleaner-took-a-segment");
        const auto framed = [&](const char* name, auto frame) {
            std::string text;
            for (const std::string_view line : core::piecesOf(log, "\n")) {
                text += frame(std::string(line)) + '\n';
            }
            QTest::newRow(name) << QByteArray::fromStdString(text);
        };
        framed("Windows", [](const std::string& line) { return line + '\r'; });
        framed("compose", [](const std::string& line) { return "\x1b[36mkafka-1  |\x1b[0m " + line; });
        framed("CRI", [](const std::string& line) { return "2026-01-01T00:00:00.123456789Z stdout F " + line; });
        framed("kubectl",
               [](const std::string& line) { return "[pod/k-0/kafka] 2026-01-01T00:00:00.123456789Z " + line; });
        framed("Desktop", [](const std::string& line) { return "2026-01-01 00:00:00 " + line; });
        framed("journal", [](const std::string& line) { return "Jan 01 00:00:00 host kafka-start.sh[812]: " + line; });
        framed("Docker", [](const std::string& line) {
            return Json{{"log", line + '\n'}, {"stream", "stdout"}}.dump();
        });
        QTest::newRow("gzip") << QByteArray::fromStdString(gzipped(log));
        QTest::newRow("zip") << QByteArray::fromStdString(
            asText(packed({{.path = "logs/server.log", .bytes = ofText(log)}}, "zip")));

        std::string json;
        std::vector<std::string> entries;
        for (const std::string_view line : core::piecesOf(log, "\n")) {
            (line.starts_with('[') ? entries.emplace_back() : entries.back()).append(line).append("\n");
        }
        for (const std::string& entry : entries) {
            const std::size_t level = entry.find("] ") + 2;
            const std::size_t text = entry.find(' ', level) + 1;
            const std::size_t trace = std::min(entry.find("\njava."), entry.size() - 1);
            json += Json{{"@timestamp", entry.substr(1, 23)},
                         {"level", entry.substr(level, text - level - 1)},
                         {"message", entry.substr(text, trace - text)},
                         {"stack_trace", entry.substr(trace + 1)}}
                        .dump() +
                    '\n';
        }
        QTest::newRow("JSON") << QByteArray::fromStdString(json);
    }

    void everyFormOfALogTellsTheSame()
    {
        QFETCH(QByteArray, text);
        const std::string path = write("saved", text.toStdString());
        const Told told({path});
        QCOMPARE(told.problems.c_str(), "fatal removed-below-tmp");
        QVERIFY2(mentions(told.screen, "Kafka 3.9.2") && mentions(told.screen, "(2026-12-26 05:51:16)") &&
                     mentions(told.screen, "seglens check /tmp/kafka-logs --jsonl"),
                 told.screen.c_str());
        const Json first = runCli({"explain", path, "--json"}).json()["messages"][0];
        QVERIFY(first["id"] == "removed-below-tmp" && first["endedRun"] == true);
    }

    void theCourseOfTheLogDecides_data()
    {
        QTest::addColumn<QByteArray>("log");
        QTest::addColumn<QByteArray>("problems");
        const auto row = [](const char* name, const std::string& log, const char* problems) {
            QTest::newRow(name) << QByteArray::fromStdString(log) << QByteArray(problems);
        };
        const std::string full = "java.io.IOException: No space left on device";
        const std::string halt = "ERROR Shutdown broker because all log dirs in /data have failed";
        const auto ioError = [&](int second) {
            return logLine(second, "ERROR Error while appending records to t-0 in dir /data") + full + '\n' +
                   logLine(second, "WARN Stopping serving logs in dir /data");
        };
        const std::string signal = "INFO Terminating process due to signal SIGTERM";
        const std::string tooLarge = "ERROR Append failed: RecordTooLargeException on partition t-0";
        std::string waiting;
        for (int second = 5; second < 15; ++second) {
            waiting +=
                logLine(second, "WARN [RaftManager id=1] Connection to node 2 (b:9093) could not be established.");
        }
        const std::string starting = logLine(0, "INFO Registered signal handlers for TERM, INT, HUP");
        row("healthy", readyLines(0), "");
        row("failed start", failedStart(0, full), "fatal disk-full");
        row("failed, and starting again", failedStart(0, full) + bootLines(10), "fatal disk-full");
        row("failed, then fixed", failedStart(0, full) + readyLines(10), "");
        row("the last failure counts", failedStart(0, full) + failedStart(10, "java.net.BindException: in use"),
            "fatal port-in-use");
        row("unknown cause", failedStart(0, "a.b.NovelException: x"), "fatal unknown-error");
        const std::string usual = "INFO Cluster ID = MkU3OEVBNTcwNTJENDM2Qg";
        const std::string wrongZooKeeper =
            logLine(20, "INFO Cluster ID = 5L6g3nShT-eMCtK--X86sw") + failedStart(20, full);
        row("a corrected address", wrongZooKeeper + logLine(40, usual) + readyLines(40), "");
        row("a wrong address in between",
            logLine(0, usual) + readyLines(0) + wrongZooKeeper + logLine(40, usual) + readyLines(40), "");
        row("thrown by a plug-in",
            failedStart(0, "java.lang.NullPointerException\n\tat com.acme.Reporter.configure(Reporter.java:1)\n"
                           "\tat org.apache.kafka.common.config.AbstractConfig.getConfiguredInstance(A.java:2)"),
            "fatal unknown-error");
        row("outdated voters",
            readyLines(0) + logLine(20, "ERROR Encountered fatal fault: Unexpected error in raft IO thread") +
                "java.lang.IllegalStateException: Cannot transition to Follower with leaderId=7 and epoch=3 since it "
                "is not one of the voters [1, 2, 3]\n",
            "fatal leader-not-a-voter");
        row("one disk of several", readyLines(0) + ioError(10), "offline disk-full");
        row("last disk", readyLines(0) + ioError(10) + logLine(11, halt), "fatal disk-full");
        const auto halted = [&](int second) {
            return readyLines(second) + ioError(second + 10) + logLine(second + 11, halt);
        };
        row("halted and restarted", halted(0) + readyLines(20), "");
        row("halted again and again", halted(0) + halted(20) + readyLines(40), "degraded disk-full");
        row("stopped while starting",
            logLine(0, "ERROR Fatal error during KafkaServer shutdown.") +
                "java.lang.IllegalStateException: Kafka server is still starting up, cannot shut down!\n",
            "fatal killed-in-startup");
        row("heap",
            bootLines(0) + "java.lang.OutOfMemoryError: Java heap space\n" +
                logLine(2, "ERROR Error starting LogManager"),
            "fatal out-of-memory");
        row("leader change",
            readyLines(0) + logLine(9, "ERROR Error for partition t-0") + "a.NotLeaderOrFollowerException: x\n", "");
        row("warning", readyLines(0) + logLine(9, "WARN Failed atomic move") + "java.nio.file.NoSuchFileException: x\n",
            "");
        row("still recovering", bootLines(0), "");
        row("killed in each recovery", bootLines(0) + bootLines(10) + bootLines(20), "fatal killed-in-recovery");
        row("stopped on purpose", readyLines(0) + logLine(9, signal) + logLine(9, "ERROR Interrupted while closing"),
            "");
        row("killed once", readyLines(0) + readyLines(10), "");
        row("killed again and again", readyLines(0) + readyLines(10) + readyLines(20), "degraded killed-while-running");
        row("waits for the quorum", starting + waiting, "fatal quorum-unreachable");
        row("has waited for the quorum", starting + waiting + logLine(20, "INFO Kafka Server started"), "");
        row("current error", readyLines(0) + logLine(10, tooLarge), "degraded record-too-large");
        row("old error", readyLines(0) + logLine(10, tooLarge) + logLine(7200, "INFO Rolled"), "");
        row("unknown error", readyLines(0) + logLine(10, "ERROR Something new"), "degraded unknown-error");
        std::string flood = failedStart(0, "a.b.NovelException: x");
        for (char c = 'a'; c <= 'z'; ++c) {
            flood += logLine(3, std::string("ERROR Closing ") + c + " failed");
        }
        row("errors after the failure", flood, "fatal unknown-error");

        const auto everyMinute = [](int minutes, const std::string& text) {
            std::string lines;
            for (int minute = 1; minute <= minutes; ++minute) {
                lines += logLine(60 * minute, text);
            }
            return lines;
        };
        const std::string shrinks = "INFO [Partition t-0 broker=1] Shrinking ISR from 1,2 to 1.";
        const std::string noTopic =
            "INFO Sent auto-creation request for Set(__consumer_offsets) to the active controller.";
        row("a follower dropped out once", readyLines(0) + everyMinute(1, shrinks), "");
        row("followers keep dropping out", readyLines(0) + everyMinute(9, shrinks), "degraded follower-left-isr");
        row("followers have recovered", readyLines(0) + everyMinute(9, shrinks) + logLine(1200, "INFO Rolled"), "");
        const auto reassigned = [](const char* leader) {
            return readyLines(0) + logLine(9, fmt::format("INFO UNCLEAN partition change for a-0 with topic ID x: "
                                                          "addingReplicas: [4, 5] -> [], leader: {}",
                                                          leader));
        };
        row("reassignment completed", reassigned("1 -> 5"), "");
        row("reassignment cancelled uncleanly", reassigned("5 -> 1"), "loss unclean-election");
        const auto changed = [](const char* change) {
            return readyLines(0) +
                   logLine(9, fmt::format("INFO UNCLEAN partition change for a-0 with topic ID x: {}", change));
        };
        row("reassignment to four replicas", changed("addingReplicas: [5, 6, 7, 8] -> [], leader: 1 -> 8"), "");
        row("the last of five eligible replicas", changed("leader: -1 -> 5, elr: [1, 2, 3, 4, 5] -> [1, 2, 3, 4]"), "");
        row("none of four eligible replicas", changed("leader: -1 -> 5, elr: [1, 2, 3, 4] -> []"),
            "loss unclean-election");
        const auto recovered = [](int partitions) {
            std::string log = readyLines(0);
            for (int i = 0; i < 60; ++i) {
                log += logLine(
                    9, fmt::format("ERROR Failed to elect leader for partition a-{} under strategy Offline", i));
            }
            for (int i = 0; i < partitions; ++i) {
                log +=
                    logLine(20, fmt::format("INFO Changed partition a-{} from OfflinePartition to OnlinePartition", i));
            }
            return log;
        };
        row("all have a leader again", recovered(60), "");
        row("one stays offline", recovered(59), "degraded no-leader");
        row("no offsets topic", readyLines(0) + everyMinute(9, noTopic), "degraded no-coordinator");
        const std::string catchingUp =
            "INFO the loader is still catching up because we still don't know the high water mark yet.";
        row("never elects", starting + everyMinute(9, catchingUp), "fatal quorum-without-leader");
        std::string moment;
        for (int second = 1; second < 9; ++second) {
            moment += logLine(second, catchingUp);
        }
        row("is just electing", starting + moment, "");
        row("unknown name of a controller",
            starting + waiting +
                everyMinute(
                    9, "WARN [RaftManager id=1] Error connecting to node b:9093: java.net.UnknownHostException: b"),
            "fatal host-unknown");
        const std::string created = logLine(5, "INFO Created log for partition t-0 in /data/t-0") + logLine(8, signal) +
                                    logLine(9, "INFO [KafkaServer id=1] shut down completed");
        const std::string empty =
            bootLines(20) + logLine(22, "INFO Loaded 0 logs in 5ms.") + logLine(23, "INFO [KafkaServer id=1] started");
        row("first start", empty, "");
        const auto printing = [](const std::string& settings) {
            return "[2025-03-04 00:00:00,000] INFO KafkaConfig values: \n" + settings;
        };
        const std::string noLeader = logLine(30, "ERROR Failed to elect leader for partition t-0 under strategy X");
        row("generated ID",
            printing("\tbroker.id = -1\n") + bootLines(20) + logLine(22, "INFO Loaded 0 logs in 5ms.") +
                logLine(23, "INFO [KafkaServer id=1002] started") + noLeader,
            "degraded broker-id-generated");
        row("configured ID", printing("\tbroker.id = 1002\n") + empty + noLeader, "degraded no-leader");
        row("log.dir is ignored", printing("\tlog.dir = /data\n\tlog.dirs = /tmp/kafka-logs\n") + readyLines(0),
            "degraded setting-log-dir");
        row("log.dirs alone", printing("\tlog.dir = /tmp/kafka-logs\n\tlog.dirs = /data\n") + readyLines(0), "");
        std::string refused = readyLines(0);
        for (int second = 5; second < 20; ++second) {
            refused +=
                logLine(second, "INFO CreateTopics result(s): CreatableTopic(name='t'): INVALID_REPLICATION_FACTOR");
        }
        row("creation is refused", refused, "degraded replication-factor-too-high");
        const std::string rebalance = "INFO Preparing to rebalance group {} in state Stable with old generation 7";
        std::string manyGroups;
        std::string oneAmongThem;
        for (int second = 10; second < 600; second += 10) {
            manyGroups += logLine(second, fmt::format(fmt::runtime(rebalance), second));
            oneAmongThem += logLine(second, fmt::format(fmt::runtime(rebalance), second % 50 == 0 ? 0 : second));
        }
        row("many groups rebalance once", readyLines(0) + manyGroups, "");
        row("one group keeps rebalancing", readyLines(0) + oneAmongThem, "degraded group-rebalances");
        const auto runsOf = [&](std::initializer_list<int> seconds) {
            std::string lines;
            int start = 0;
            for (const int each : seconds) {
                lines += readyLines(start) + logLine(start + each, signal) +
                         logLine(start + each, "INFO [KafkaServer id=1] shut down completed");
                start += each + 10;
            }
            return lines + readyLines(start);
        };
        row("stopped by a probe", runsOf({100, 110, 100, 105}), "degraded stopped-repeatedly");
        row("restarted by a person", runsOf({100, 900, 40, 300}), "");
        const auto expired = [](const char* timestamp) {
            return readyLines(0) +
                   logLine(9, fmt::format("INFO [UnifiedLog partition=t-0, dir=/data] Deleting segment "
                                          "LogSegment(baseOffset=0, size=9, lastModifiedTime=1741000000000, "
                                          "largestRecordTimestamp={}) due to log retention time 86400000ms breach",
                                          timestamp));
        };
        row("timestamps in seconds", expired("Some(1741000000)"), "loss deleted-on-arrival");
        row("old timestamps", expired("1700000000000"), "loss deleted-on-arrival");
        row("a new replica got old records", expired("1740910000000"), "");
        row("migration is refused",
            starting +
                logLine(
                    5,
                    "INFO Unable to register broker 1 because the controller returned error BROKER_ID_NOT_REGISTERED") +
                logLine(60, "ERROR Shutting down because we were unable to register with the controller quorum."),
            "fatal migration-waits");
        row("pinned message format",
            readyLines(0) + logLine(9, "ERROR Error processing append operation on partition t-0") +
                "a.UnsupportedForMessageFormatException: Idempotent records cannot be used with magic version 1\n",
            "degraded old-message-format");
        row("volume was not persistent", readyLines(0) + created + empty, "loss restarted-empty");
        row("old Java",
            "Error: LinkageError occurred while loading main class "
            "kafka.Kafka\n\tjava.lang.UnsupportedClassVersionError: kafka/Kafka has been compiled by a more recent "
            "version\n",
            "fatal wrong-java");
        row("start script",
            "===> Configuring ...\nKAFKA_ZOOKEEPER_CONNECT is required.\nCommand [/usr/local/bin/dub ensure "
            "KAFKA_ZOOKEEPER_CONNECT] FAILED !\n",
            "fatal container-setting");
        const std::string formatted = "Log directory /data is already formatted. Use --ignore-formatted to ignore it\n";
        row("formats at every start", formatted, "fatal already-formatted");
        row("formats and carries on", formatted + failedStart(0, "a.b.NovelException: x"), "fatal unknown-error");
        row("the exception is cut off", logLine(2, "ERROR Exiting Kafka due to fatal exception"),
            "fatal cause-missing");
        row("known by its frames", failedStart(0, "a.NovelException: x\n\tat kafka.server.KafkaConfig.f(K.scala:1)"),
            "fatal invalid-setting");
        row("unknown error beside the cause", readyLines(0) + logLine(9, "ERROR Something new") + ioError(10),
            "offline disk-full");
        row("not authorized to register",
            starting +
                logLine(5, "INFO Unable to register broker 1 because the controller returned error "
                           "CLUSTER_AUTHORIZATION_FAILED") +
                logLine(60, "ERROR Shutting down because we were unable to register with the controller quorum."),
            "fatal node-not-authorized");
        const std::string noAnswer = logLine(9, "WARN Connection to node 2 (b:9092) could not be established.");
        row("an excerpt ends without a connection", noAnswer, "degraded broker-unreachable");
        row("one failed connection", readyLines(0) + noAnswer, "");
        const std::string loaded = logLine(1, "INFO Completed load of log t-0 with 1 log segments");
        const std::string ready = logLine(2, "INFO Logs loading complete.") + logLine(3, "INFO Kafka Server started");
        const std::string firstEpoch = logLine(4, "INFO Controller 1 incremented epoch to 1");
        row("ZooKeeper is empty", bootLines(0) + loaded + ready + firstEpoch, "loss metadata-lost");
        row("a new cluster", bootLines(0) + ready + firstEpoch + created, "");
        row("a later controller",
            bootLines(0) + loaded + ready + logLine(4, "INFO Controller 1 incremented epoch to 12"), "");
        const auto reset = [](const std::string& offset) {
            return logLine(9, "ERROR [ReplicaFetcherThread-0-1], Current offset 50 for partition [t,0] out of range; "
                              "reset offset to " +
                                  offset);
        };
        row("a follower is ahead", reset("20"), "loss follower-reset");
        row("a follower is behind", reset("70"), "");
        row("heap too large for the host",
            readyLines(0) + "# There is insufficient memory for the Java Runtime Environment to continue.\n",
            "fatal host-out-of-memory");
    }

    void theCourseOfTheLogDecides()
    {
        QFETCH(QByteArray, log);
        QFETCH(QByteArray, problems);
        QCOMPARE(Told({write("server.log", log.toStdString())}).problems.c_str(), problems.constData());
    }

    void aFailureBeforeTheFirstLogLineIsFoundInAFolder()
    {
        const std::string path =
            write("console.txt", "Exception in thread \"main\" java.lang.RuntimeException: Invalid "
                                 "cluster.id in: /data/meta.properties. Expected a, but read b\n");
        QVERIFY(Told({path}).problems.starts_with("fatal "));
        QCOMPARE(Told({folder()}).problems, Told({path}).problems);
    }

    void rotatedLogsAreOrderedByTimeAndBrokersKeptApart()
    {
        const std::string full = "java.io.IOException: No space left on device";
        write("a/server.log", readyLines(100));
        write("a/server.log.1.gz", gzipped(failedStart(0, full)));
        write("a/kafkaServer.out", readyLines(100));
        write("a/zookeeper.log", "[2025-03-04 00:02:00,000] ERROR Unexpected (org.apache.zookeeper.server.X)\n");
        QCOMPARE(Told({folder()}).problems.c_str(), "");

        write("b/server.log", logLine(0, "INFO [KafkaServer id=2] starting") + failedStart(1, full));
        const Told told({folder()});
        QCOMPARE(told.problems.c_str(), "fatal disk-full");
        QVERIFY2(told.preventsStart("disk-full") && mentions(told.titleOf("disk-full"), "Broker 2"),
                 told.screen.c_str());
        QVERIFY(told.lineOf("disk-full").ends_with("b/server.log:4") && told.shows("disk-full"));
        const CliRun both = runCli({"explain", folder() + "/a/server.log", folder() + "/b/server.log"});
        QVERIFY2(both.exitCode == 0 && mentions(both.out, "No space left"), both.err.c_str());
    }

    void logsInOneFileAreKeptApart()
    {
        const std::string second = logLine(0, "INFO [KafkaServer id=2] starting");
        const std::string failed = failedStart(1, "java.io.IOException: No space left on device");
        const std::string healthy = readyLines(0) + logLine(600, "INFO Rolled");
        const std::array files{healthy + second + failed, second + failed + logLine(9, "INFO Closed") + healthy};
        for (const std::string& joined : files) {
            const Told told({write("all.log", joined)});
            QCOMPARE(told.problems.c_str(), "fatal disk-full");
            QVERIFY2(told.preventsStart("disk-full") && mentions(told.titleOf("disk-full"), "Broker 2"),
                     told.screen.c_str());
        }
        // The rotated file was appended to the newer one.
        QCOMPARE(Told({write("all.log", readyLines(100) + failed)}).problems.c_str(), "");
        // Mixed lines: the starts of three brokers are no restarts, and the failure has no known author.
        std::string mixed = bootLines(0) + bootLines(1) + bootLines(2);
        for (int id = 1; id <= 3; ++id) {
            mixed += logLine(4, fmt::format("INFO [ReplicaManager broker={}] Started", id));
        }
        QCOMPARE(Told({write("all.log", mixed)}).problems.c_str(), "");
        const Told anonymous({write("all.log", mixed + failedStart(5, "java.net.BindException: x"))});
        QVERIFY(anonymous.preventsStart("port-in-use"));
        const QRegularExpression namedBroker(QStringLiteral("[Bb]roker \\d"));
        QVERIFY2(!QString::fromStdString(anonymous.titleOf("port-in-use")).contains(namedBroker),
                 anonymous.screen.c_str());
    }

    void settingsExplainWhatLeavesNoError_data()
    {
        QTest::addColumn<QByteArray>("id");        // empty: there is nothing to say
        QTest::addColumn<QByteArrayList>("facts"); // only the text has the names and values
        QTest::addColumn<QByteArray>("unsaid");
        const auto row = [](const char* settings, const char* id = "", const QByteArrayList& facts = {},
                            const char* unsaid = "") {
            QTest::newRow(settings) << QByteArray(id) << facts << QByteArray(unsaid);
        };
        row("log.retention.hours=168 log.retention.ms=86400000 log.segment.bytes=1024 num.io.threads=8");
        row("log.retention.hours=24 log.retention.minutes=1440");
        row("log.retention.hours=720 log.retention.ms=86400000", "setting-ignored",
            {"log.retention.hours=720", "log.retention.ms=86400000"});
        row("log.retention.hour=1", "setting-ignored", {"log.retention.hours"});
        row("delete.topics.enabled=true", "setting-ignored", {"delete.topic.enable"});
        row("max.message.bytes=9000000", "setting-ignored", {"message.max.bytes"});
        row("log.retention.hours=2 log.retention.hours=168", "setting-ignored", {"more than once"});
        row("log.retention.minutes=10", "setting-deletes-early", {"10 min"}, "5 min");
        row("log.retention.ms=3000", "setting-deletes-early", {"5 min"});
        row("log.retention.hours=-1", "setting-keeps-data", {"log.retention.hours=-1"});
        row("log.retention.bytes=1048576", "setting-keeps-data", {"1.0 MiB per partition", "1.0 GiB"});
        row("log.cleaner.enable=false", "setting-cleaner-off", {"log.cleaner.enable=false"});
        row("log.cleanup.policy=compact", "setting-deletes-early", {"log.cleanup.policy=compact", "each key"});
        row("offsets.retention.minutes=1440", "setting-deletes-early", {"1 d", "committed offsets"});
        row("delete.topic.enable=false", "setting-keeps-data", {"delete.topic.enable=false"});
        row("min.insync.replicas=2 default.replication.factor=3");
        row("min.insync.replicas=2");
        row("min.insync.replicas=2 offsets.topic.replication.factor=1", "setting-min-isr",
            {"offsets.topic.replication.factor=1"});
        row("transaction.state.log.replication.factor=1", "setting-min-isr", {"transaction.state.log.min.isr=2"});
        row("message.max.bytes=9000000 log.segment.bytes=2097152", "setting-segment-too-small", {"2.0 MiB"});
        row("listeners=A://:9092 advertised.listeners=A://localhost:9092", "setting-unreachable", {"localhost"});
        row("listeners=A://localhost:9092 advertised.listeners=A://localhost:9092");
        row("advertised.listeners=A://localhost:9092,B://kafka:29092");
        row("controller.quorum.voters=1@a:9093,2@a:9094");
        row("controller.quorum.voters=1@a:9093,2@b:9093,3@a:9093", "setting-voters-share-address", {"1 and 3"});
        row("log.dirs=/kafka/kafka-logs-0123456789ab", "setting-log-dir", {"named after the container"});
    }

    void settingsExplainWhatLeavesNoError()
    {
        QFETCH(QByteArray, id);
        QFETCH(QByteArrayList, facts);
        QFETCH(QByteArray, unsaid);
        const std::string lines = QByteArray(QTest::currentDataTag()).replace(' ', '\n').toStdString();
        const Told told({write("server.properties", "process.roles=broker\n" + lines)});
        if (id.isEmpty()) {
            QVERIFY2(told.exitCode == 0 && told.json.at("findings").empty(), told.screen.c_str());
            return;
        }

        QVERIFY2(told.has(id.toStdString()) && told.showsAll(facts), told.screen.c_str());
        QVERIFY2(unsaid.isEmpty() || !told.showsAll({unsaid}), told.screen.c_str());
    }

    void settingsOfADeploymentAreRead()
    {
        for (const char* const text :
             {"KAFKA_LOG_RETENTION_MINUTES=10\n", "environment:\n  - KAFKA_CFG_LOG_RETENTION_MINUTES=10 # short\n",
              ("a:\n  KAFKA_BROKER_ID: 1\n  KAFKA_LOG_RETENTION_MINUTES: '10'\nb:\n  KAFKA_BROKER_ID: 2\n  "
               "KAFKA_LOG_RETENTION_BYTES: ${B}\n"),
              "env:\n- name: KAFKA_LOG_RETENTION_MINUTES\n  value: \"10\"\n",
              "config:\n  log.retention.minutes: 10\n---\nconfig:\n  retention.ms: 5\n"}) {
            const Told told({write("deployment", text)});
            QVERIFY2(told.json.at("findings").size() == 1 && told.shows("setting-deletes-early"), told.screen.c_str());
            QVERIFY2(told.showsAll({"10 min"}), told.screen.c_str());
        }
    }

    void aRenamedMetaPropertiesIsNoDeployment()
    {
        const std::string file = write("meta-1.txt", "cluster.id=sYmOPKTQTbeNdVFeqT_riQ\nnode.id=1\nversion=1\n");
        QVERIFY(mentions(runCli({"check", file}).out, "as meta.properties"));
    }

    void aSecretAfterASettingIsNotPartOfIt()
    {
        const std::string file = write("run", "-e KAFKA_LOG_DIRS=/tmp/kraft-logs -e KAFKA_SSL_KEY_PASSWORD=hunter2\n");
        const std::string out = runCli({"check", file, "--verbose"}).out;
        QVERIFY2(mentions(out, "/tmp/kraft-logs") && !mentions(out, "hunter2"), out.c_str());
    }

    void aVoterThatTruncatesLosesNothing()
    {
        for (const std::string dir : {"orders-0", "__cluster_metadata-0"}) {
            const std::string line = "[2025-03-04 00:00:00,000] INFO [UnifiedLog partition=" + dir +
                                     ", dir=/d] Truncating to offset 7 (kafka.log.UnifiedLog)\n";
            QCOMPARE(Told({write("server.log", line)}).has("follower-truncated"), dir == "orders-0");
        }
    }

    void settingsAreHeldAgainstTheLog()
    {
        const std::string printed = "[2025-03-04 00:00:00,000] INFO KafkaConfig values: \n\tlog.retention.hours = 24\n";
        const std::string full =
            write("server.log", printed + failedStart(0, "java.io.IOException: No space left on device"));
        const Told told({full, write("server.properties", "log.retention.hours=2\n")});
        QVERIFY2(told.shows("setting-keeps-data") && mentions(told.sentenceOf("setting-keeps-data"), " 1 d"),
                 told.screen.c_str());
        const std::string ignored = told.sentenceOf("setting-ignored");
        QVERIFY2(told.shows("setting-ignored") && mentions(ignored, "log.retention.hours=2") && mentions(ignored, "24"),
                 told.screen.c_str());
        // The broker ignores the name of a topic's setting, so the files are not judged by it.
        const Told misnamed(
            {reported("kraft-healthy") + "/dir", write("server.properties", "log.dirs=/data\nretention.ms=1234567\n")});
        QVERIFY2(misnamed.shows("setting-ignored") && misnamed.showsAll({"log.retention.ms"}) &&
                     !mentions(misnamed.json["settings"].dump(), "1234567"),
                 misnamed.screen.c_str());
    }

    void theLogHasTheSettingsOfTopics()
    {
        const std::string zooKeeper = logLine(0, "INFO Connecting to zookeeper on zk:2181") + readyLines(1);
        for (const char* const line :
             {"Created log for partition t-0 in /d/t-0 with properties {cleanup.policy=\"compact,delete\", "
              "retention.ms=5000}",
              "Updating topic t with new configuration : cleanup.policy -> compact,delete,retention.ms -> 5000",
              "Creating topic t with configuration {delete.retention.ms=1, retention.ms=5000} and initial assignment",
              "Processing override for entityPath: topics/t with config: HashMap(retention.ms -> 5000, a.b -> 1)"}) {
            const std::string log = zooKeeper + logLine(9, std::string("INFO ") + line);
            const Told shortRetention({write("server.log", log)});
            QVERIFY2(shortRetention.shows("setting-deletes-early") && shortRetention.showsAll({" of t ", " 5 s"}),
                     line);
            const std::string reset =
                logLine(10, "INFO Processing override for entityPath: topics/t with config: Map()");
            QVERIFY2(Told({write("server.log", log + reset)}).json.at("findings").empty(), line);
        }
        const std::string rarely =
            zooKeeper +
            "[2025-03-04 00:00:05,000] INFO KafkaConfig values: \n\tlog.retention.check.interval.ms = 300000\n" +
            logLine(9, "INFO Updating topic t with new configuration : retention.ms -> 1000");
        const Told rarelyChecked({write("server.log", rarely)});
        QVERIFY(rarelyChecked.shows("setting-deletes-early") && rarelyChecked.showsAll({"5 min"}));
        const std::string changed = logLine(9, "INFO Processing override for entityPath: topics/uws_topic with config: "
                                               "Map(retention.ms -> 123456789012, segment.ms -> 1000)");
        const Told told(
            {reported("corrupt-index-found") + "/dir",
             write("server.log", zooKeeper + changed + failedStart(20, "java.io.IOException: Map failed"))});
        QVERIFY2(mentions(told.json["settings"].dump(), "123456789012") && told.shows("setting-many-segments") &&
                     told.showsAll({"segment.ms=1000"}),
                 told.screen.c_str());
    }

    void theAnswerShowsWhatTheLogMeans_data()
    {
        QTest::addColumn<QByteArray>("log");
        const auto row = [](const char* message, const std::string& log) {
            QTest::newRow(message) << QByteArray::fromStdString(log);
        };
        const auto deletedAt = [](int second) {
            return logLine(5, "INFO Created log for partition t-0 in /data/t-0") +
                   logLine(second, "INFO [Log partition=t-0, dir=/data] Found deletable segments with base offsets [0] "
                                   "due to retention time 7200000ms breach");
        };
        row("deleted-when-new", deletedAt(30));
        row("deleted-by-time", deletedAt(8000));
        row("stopped-by-signal", readyLines(0) + logLine(9, "INFO Terminating process due to signal SIGTERM"));
    }

    void theAnswerShowsWhatTheLogMeans()
    {
        QFETCH(QByteArray, log);
        const Told told({write("server.log", log.toStdString())});
        QVERIFY2(told.shows(QTest::currentDataTag()), told.screen.c_str());
    }

    void aPartitionIsNamedWithoutItsTopicId()
    {
        const std::string log =
            logLine(9, "ERROR Error processing append operation on partition AAAAAAAAAAAAAAAAAAAAAQ:t-0") +
            "a.RecordTooLargeException: x\n";
        const std::string title = Told({write("server.log", log)}).titleOf("record-too-large");
        QVERIFY2(mentions(title, "Writes") && mentions(title, " t-0"), title.c_str());
    }

    void aLongQuoteKeepsTheDecisiveWords()
    {
        const std::string filler(200, 'x');
        const Told told(
            {write("server.log", failedStart(0, "a.IOException: " + filler + " Too many open files " + filler))});
        QVERIFY2(mentions(told.screen, "Too many open files"), told.screen.c_str());
    }

    void aMissingCoordinatorJoinsTheMissingBroker()
    {
        const Told told({write("client.log", logLine(9, "INFO Group coordinator not available")),
                         write("topics.txt", "\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1\n")});
        QCOMPARE(told.json["incidents"].size(), 1U);
        QCOMPARE(told.json["incidents"][0]["certainty"], "inferred");
        QCOMPARE(told.finding("no-coordinator")["evidence"]["confirmedBy"], "described-unavailable");
        const std::string title = told.titleOf("described-unavailable");
        QVERIFY2(mentions(title, "coordinator") && mentions(title, "broker 2"), title.c_str());
    }

    void aLongRecoveryIsANote()
    {
        const std::string recovering = bootLines(0) + logLine(600, "INFO Recovering unflushed segment 0");
        const Told unfinished({write("server.log", recovering)});
        QVERIFY(unfinished.shows("still-recovering") && unfinished.showsAll({"10 min"}));
        const std::string done =
            logLine(601, "INFO Loaded 3 logs in 600000ms.") + logLine(602, "INFO Kafka Server started");
        QVERIFY(Told({write("server.log", recovering + done)}).shows("slow-recovery"));
    }

    void describedTopicsHaveNotes()
    {
        const Told told(
            {write("topics.txt", "Topic: a\tPartitionCount: 1\tConfigs: cleanup.policy=compact,retention.ms=5000\n"
                                 "\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1\n"
                                 "\tTopic: __consumer_offsets\tPartition: 0\tLeader: 2\tReplicas: 2\tIsr: 2\n")});
        QVERIFY2(told.shows("setting-ignored") && told.showsAll({"retention.ms=5000", "cleanup.policy"}),
                 told.screen.c_str());

        // Broker 2 is missing from the ISR of the one, and has the only replica of the other.
        std::vector<std::string> partitions;
        for (const Json& note : told.findings("described-unavailable")) {
            const std::string sentence = note.at("sentence");
            partitions.push_back(note.at("evidence").at("partition"));
            QVERIFY2(mentions(told.screen, sentence) && mentions(sentence, "broker 2"), sentence.c_str());
            QCOMPARE(mentions(sentence, "ISR"), partitions.back() == "a-0");
        }
        QCOMPARE(partitions, (std::vector<std::string>{"a-0", "__consumer_offsets-0"}));
    }

    void containersInOneFileAreKeptApart_data()
    {
        QTest::addColumn<QByteArray>("prefix");
        QTest::newRow("compose") << QByteArray("{}  | ");
        QTest::newRow("kubectl") << QByteArray("[pod/{}/main] ");
    }

    void containersInOneFileAreKeptApart()
    {
        QFETCH(QByteArray, prefix);
        const std::vector<std::pair<std::string, std::string>> containers = {
            {"kafka-1", readyLines(0)},
            {"kafka-2", logLine(0, "INFO [KafkaServer id=2] starting") + bootLines(0) + bootLines(10) + bootLines(20)},
            {"kafka-3", failedStart(0, "java.io.IOException: No space left on device")},
            {"postgres", "2025-03-04 00:00:01.000 UTC [7] FATAL: role does not exist\n"}};
        std::string log;
        for (std::size_t line = 0; line < 7; ++line) { // interleaved, also within a stack trace
            for (const auto& [name, text] : containers) {
                if (const auto lines = core::piecesOf(text, "\n"); line < lines.size()) {
                    log += fmt::format(fmt::runtime(prefix.toStdString()), name) + std::string(lines[line]) + '\n';
                }
            }
        }
        const Told told({write("all.log", log)});
        QVERIFY2(told.problems == "fatal killed-in-recovery, fatal disk-full" ||
                     told.problems == "fatal disk-full, fatal killed-in-recovery",
                 told.screen.c_str());
        QVERIFY(told.preventsStart("killed-in-recovery"));
        QVERIFY2(mentions(told.titleOf("killed-in-recovery"), "Broker 2") &&
                     mentions(told.titleOf("disk-full"), "kafka-3"),
                 told.screen.c_str());
        QCOMPARE(told.lineOf("disk-full"), "all.log:10");
    }

    void aGarbageCollectionLogShowsLongPauses()
    {
        const auto answerTo = [this](const std::string& line) {
            return Told({write("kafkaServer-gc.log", "[0.003s][info][gc] Using G1\n" + line + '\n'),
                         write("kafka-request.log", "")});
        };
        const std::string pause = "[9.1s][info][gc] GC(7) Pause Full (G1 Compaction Pause) 1020M->1001M(1024M) ";
        QVERIFY(answerTo(pause + "7412.301ms").shows("gc-pause"));
        QVERIFY(answerTo("[Full GC (Allocation Failure) 7.4 secs] [Times: user=9.10 sys=0.02, real=7.41 secs]")
                    .shows("gc-pause"));
        const Told brief = answerTo(pause + "12.301ms");
        QVERIFY2(brief.exitCode == 0 && brief.json.at("findings").empty(), brief.screen.c_str());
    }

    void oneBrokerIsTooFewForTheOffsetsTopic()
    {
        const std::string dir = reported("kraft-healthy") + "/dir";
        const std::string start =
            readyLines(0) +
            "[2025-03-04 00:00:04,000] INFO KafkaConfig values: \n\toffsets.topic.replication.factor = 3\n";
        const Told idle({dir, write("server.log", start)});
        QVERIFY2(idle.problems.empty() && idle.shows("setting-offsets-replicas"), idle.screen.c_str());
        const std::string tried =
            logLine(9, "INFO Sent auto-creation request for Set(__consumer_offsets) to the active controller.");
        QCOMPARE(Told({dir, write("server.log", start + tried)}).problems.c_str(), "degraded setting-offsets-replicas");
    }

    void aPassingMessageIsANoteOnlyInAnExcerpt()
    {
        const std::string line = logLine(9, "INFO Member m in group g has failed, removing it from the group");
        QVERIFY(Told({write("server.log", line)}).shows("member-timed-out"));
        QVERIFY(Told({write("server.log", readyLines(0) + line)}).json.at("findings").empty());
    }

    void anEmptyLogDirBesideALogIsNoFailure()
    {
        write("data/meta.properties", "version=0\nbroker.id=1\n");
        QCOMPARE(runCli({"check", folder()}).exitCode, 3);
        write("server.log", failedStart(0, "java.net.BindException: in use"));
        QCOMPARE(runCli({"check", folder()}).exitCode, 1);
    }

    void onlyAFullDiskNamesTheLargestTopic()
    {
        const std::string dir = reported("tmp-cleaner-took-a-segment") + "/dir";
        for (const bool full : {true, false}) {
            const std::string cause =
                full ? "java.io.IOException: No space left on device" : "java.net.BindException: in use";
            const Told told({dir, write("server.log", failedStart(0, cause))});
            QCOMPARE(told.has("disk-largest-topic"), full);
            QCOMPARE(mentions(told.sentenceOf(full ? "disk-full" : "port-in-use"), "orders"), full);
        }
    }

    void reportsHideHostsAndUsers_data()
    {
        QTest::addColumn<QByteArray>("text");
        for (const char* const text :
             {"java.net.UnknownHostException: corp7.example.com: Name or service not known",
              "a.NovelException: node 2 (corp7/10.77.0.3:9092)", "a.NovelException: SSL://corp7:9093",
              "a.NovelException: connection 10.77.0.3:9092-10.77.0.4:5123-1", "a.NovelException: /[fd00::77]:9092",
              "a.NovelException: corp7.svc:9093 (id: 1)", "a.NovelException: User:corp7 is unknown"}) {
            QTest::newRow(text) << QByteArray(text);
        }
    }

    void reportsHideHostsAndUsers()
    {
        QFETCH(QByteArray, text);
        const std::string log = write("server.log", failedStart(0, text.toStdString()));
        const auto reveals = [](const std::string& out) {
            return mentions(out, "corp7") || mentions(out, "10.77") || mentions(out, "fd00");
        };
        for (const char* const language : {"en", "zh_CN"}) {
            const std::string out = runCli({"report", log, "-o", "-", "--lang", language}).out;
            QVERIFY2(mentions(out, "Exception") && !reveals(out), out.c_str());
        }
        QVERIFY(reveals(runCli({"report", log, "-o", "-", "--local-paths"}).out) &&
                reveals(runCli({"check", log}).out));
    }

    void theLogGivesVersionAndSettingsUnlessTheUserDoes()
    {
        const std::string log = write("server.log", bootLines(0) +
                                                        "[2025-03-04 00:00:01,000] INFO KafkaConfig values: \n"
                                                        "\tlog.cleanup.policy = [delete]\n"
                                                        "\tlog.retention.hours = 2\n" +
                                                        logLine(2, "INFO Kafka version: 7.4.1-ccs") +
                                                        logLine(3, "INFO Kafka Server started"));
        const auto judgedBy = [&](std::vector<std::string> args) {
            args.insert(args.begin(), {reported("corrupt-index-found") + "/dir", log});
            const Told told(args);
            return told.screen.substr(0, told.screen.find('\n')) + told.json["settings"].dump();
        };
        const std::string printed = judgedBy({});
        QVERIFY2(mentions(printed, "Kafka 3.4,") && mentions(printed, "7200000") && !mentions(printed, "delete\""),
                 printed.c_str());
        const std::string given = judgedBy({"--release", "1.0", "--config", "retention.ms=5000"});
        QVERIFY2(mentions(given, "Kafka 1.0") && mentions(given, "5000") && !mentions(given, "7200000"), given.c_str());
    }

    void settingsAloneShowTheMissingVotersAsAnInference()
    {
        const std::string top = reported("static-quorum-without-voters");
        const Told told({top + "/dir", top + "/server.properties"});
        QCOMPARE(told.problems.c_str(), "fatal quorum-voters-missing");
        QVERIFY(told.json["incidents"][0]["certainty"] == "inferred");
        const std::string fixed = asText(readFile(top + "/server.properties")) + "controller.quorum.voters=1@a:9093\n";
        QVERIFY(!mentions(Told({top + "/dir", write("server.properties", fixed)}).problems, "quorum"));
    }

    void aConfirmedMessageJoinsTheDamageAndEndsWithItsRepair()
    {
        const ScratchCopy copy(littleLog("clean"));
        const std::string file = copy.write("log-0/leader-epoch-checkpoint", "0\n1\nx\n");
        const std::string log = write(
            "server.log", failedStart(0, "java.io.IOException: Malformed line in checkpoint file (" + file + "): x"));
        const Told broken({copy.path, log});
        QVERIFY2(broken.problems.ends_with(" lepoch-malformed") && !mentions(broken.problems, ",") &&
                     broken.lineOf("logged-error") == "server.log:3" && broken.shows("logged-error"),
                 broken.screen.c_str());
        QCOMPARE(copy.change("repair").exitCode, 0);
        QCOMPARE(Told({copy.path, log}).problems.c_str(), "");
    }

    void theRuleThatDeletedRecordsIsNamed()
    {
        const auto deleted = [](const char* partition, const char* reason) {
            return logLine(9, fmt::format("INFO [UnifiedLog partition={}, dir=/data] Deleting segment "
                                          "LogSegment(baseOffset=0, size=19796) due to {}",
                                          partition, reason));
        };
        const std::string log =
            write("server.log", readyLines(0) + deleted("a-0", "log retention time 3600000ms breach based on") +
                                    deleted("b-0", "log retention size 2048 breach. Log size after deletion"));
        const Told told({log});
        const std::string byTime = told.sentenceOf("deleted-by-time");
        QVERIFY2(mentions(byTime, "a-0") && mentions(byTime, "retention.ms") && mentions(byTime, "1 h"),
                 byTime.c_str());
        const std::string bySize = told.sentenceOf("deleted-by-size");
        QVERIFY2(mentions(bySize, "b-0") && mentions(bySize, "retention.bytes") && mentions(bySize, "2048"),
                 bySize.c_str());

        const QRegularExpression inOneLine(QStringLiteral("b-0.*retention\\.bytes.*2048"));
        QVERIFY(QString::fromStdString(runCli({"explain", log}).out).contains(inOneLine));
    }

    void describedPartitions()
    {
        const Told told(
            {write("topics.txt", "Topic: a\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: min.insync.replicas=2\n"
                                 "\tTopic: a\tPartition: 0\tLeader: none\tReplicas: 1,2\tIsr: 2\n"
                                 "\tTopic: a\tPartition: 1\tLeader: 1\tReplicas: 1,3\tIsr: 1\tElr: \n"
                                 "\tTopic: b\tPartition: 0\tLeader: 1\tReplicas: 1,3\tIsr: 1\n")});
        QCOMPARE(told.problems.c_str(), "offline described-unavailable, degraded described-unavailable");
        QVERIFY2(mentions(told.screen, "Start broker 2") && mentions(told.screen, "Start broker 3") &&
                     !mentions(told.screen, "b-0"),
                 told.screen.c_str());
    }

    void quotesHideCredentialsAndStayText_data()
    {
        QTest::addColumn<QByteArray>("text");
        for (const char* const text : {"PlainLoginModule required username=\"a\" password=\"hunter2 x\";",
                                       "user_admin=\"hunter2\"",
                                       "ScramLoginModule required username=\"hunter2\" password=\"a\";",
                                       "PlainLoginModule required username=hunter2;",
                                       "user_hunter2=\"a\"",
                                       "ssl.key.password = hunter2",
                                       "{\"client_secret\": \"hunter2\"}",
                                       "https://bob:hunter2@registry/x",
                                       "Authorization: Bearer hunter2hunter2",
                                       "Invalid value hunter2 for configuration ssl.keystore.password",
                                       "sasl.jaas.config=M required password='hunter2';",
                                       "KAFKA_AWS_SECRET_ACCESS_KEY=hunter2",
                                       "-----BEGIN PRIVATE KEY----- hunter2",
                                       "Value not specified for key 'hunter2' in JAAS config",
                                       "ConfigRecord(name='ssl.key.password', value='hunter2')",
                                       "ssl.key.password -> hunter2",
                                       "--password hunter2",
                                       "password \"hunter2\"",
                                       "{\"basic.auth.user.info\":\"a:hunter2\"}",
                                       "password='a' pwd=\"a\\\"hunter2\"",
                                       "password=two hunter2",
                                       "stored_key=hunter2",
                                       "ConsumerRecord(topic = t, offset = 5, key = hunter2, value = {})",
                                       "sending a message with key='a' and payload='hunter2' to topic t",
                                       "Error sending record (key hunter2 value 1 timestamp 5)",
                                       "Unrecognized token 'hunter2': was expecting",
                                       "{\"key\":\"hunter2\"}"}) {
            QTest::newRow(text) << QByteArray(text);
        }
    }

    void quotesHideCredentialsAndStayText()
    {
        QFETCH(QByteArray, text);
        const std::string log =
            write("server.log", failedStart(0, "a.NovelException: <script>\x1b]0;x\x07 " + text.toStdString()));
        QCOMPARE(runCli({"report", log, "-o", folder() + "/r.html"}).exitCode, 0);
        const std::string page = asText(readFile(folder() + "/r.html"));
        QVERIFY(!mentions(page, "Exception: <script>"));
        for (const std::string& out : {runCli({"check", log}).out, runCli({"check", log, "--json"}).out,
                                       runCli({"explain", log}).out, runCli({"explain", log, "--json"}).out, page}) {
            QVERIFY2(mentions(out, "NovelException") && !mentions(out, "hunter2") && !mentions(out, "\x1b"),
                     out.c_str());
        }
    }

    void theValueOfAWrongSettingStaysVisible()
    {
        const std::string log =
            write("server.log", failedStart(0, "a.ConfigException: Missing required key: process.roles"));
        QVERIFY(mentions(runCli({"explain", log}).out, "key: process.roles"));
    }

    void badSettingsMatterOnlyIfNamed()
    {
        const std::string file = write("server.properties", "log.retention.hours=${HOURS} ssl.key.password=hunter2\n");
        const CliRun named = runCli({"check", file});
        QCOMPARE(named.exitCode, 3);
        QVERIFY(mentions(named.out + named.err, "log.retention.hours") && !mentions(named.out + named.err, "hunter2"));
        copyTree(fixture("adoption/stages") + "/old/kafka-1", folder() + "/kafka-1");
        QCOMPARE(runCli({"check", folder()}).exitCode, 0);
    }

    void termsAreNotTakenForFiles()
    {
        QCOMPARE(runCli({"explain", "unknown.log.setting"}).exitCode, 1);
        QCOMPARE(runCli({"explain", "nowhere/server.log.1"}).exitCode, 3);
    }

    void reportKeepsTheLogThatItReads()
    {
        const std::string text = failedStart(0, "a.NovelException: x");
        const std::string log = write("server.json", text);
        QCOMPARE(runCli({"report", log, "-o", log}).exitCode, 2);
        QCOMPARE(asText(readFile(log)), text);
    }

    void whatWasNotReadIsNoAllClear()
    {
        const std::string packedLog = gzipped(logOfReport("min-isr-above-replicas"));
        const std::string cut = write("server.log.gz", packedLog.substr(0, packedLog.size() / 2));
        for (const char* const command : {"check", "explain"}) {
            const CliRun run = runCli({command, cut});
            QVERIFY2(run.exitCode == 3 && mentions(run.err, "truncated"), run.err.c_str());
            const CliRun missing = runCli({command, folder() + "/sever.log"});
            QVERIFY2(missing.exitCode == 3 && mentions(missing.err, "No such file"), missing.err.c_str());
        }
        const CliRun unknown = runCli({"explain", write("app.log", logLine(0, "ERROR Something new"))});
        QVERIFY2(unknown.exitCode == 1 && mentions(unknown.out, "Something new"), unknown.out.c_str());
    }

    /// The wording is the point: users take this message for corruption, and delete their index files.
    void corruptIndexFoundIsExplainedByTheZeros()
    {
        const std::string out =
            runCli({"explain",
                    "Corrupt index found, index file (/k/uws_topic-2/00000000000000254473.index) has "
                    "non-zero size but the last offset is 254473 which is no larger than the base "
                    "offset 254473",
                    reported("corrupt-index-found")})
                .out;
        QVERIFY2(mentions(out, "This is over") && mentions(out, "preallocated index still ends in zeros") &&
                     mentions(out, "The records are intact"),
                 out.c_str());
    }

    void aValidTransactionIndexEndsItsAlarm()
    {
        const Told told = toldWithPaste(
            fixture("ticket/old-lines") + "/old-lines/zk-one/data/broker-0",
            "WARN Found a corrupted index file corresponding to log file /data/t-0/00000000000000000000.log "
            "due to Last offset of aborted transaction -1 is less than start offset 0 (kafka.log.Log)");
        QCOMPARE(told.problems, "");
        QCOMPARE(told.json.at("answers").at(0).at("answer"), "over");
    }

    void theFilesShowThatZooKeeperRejectedTheClusterId()
    {
        const std::string data = folder() + "/data";
        std::filesystem::create_directories(data + "/t-0");
        std::filesystem::copy(fixture("ticket/old-lines") + "/old-lines/zk-one/data/broker-0/t-0", data + "/t-0");
        write("data/meta.properties", "version=0\nbroker.id=0\ncluster.id=FAE6Tk0jQL2gn3RtLZ6Nbw\n");

        const std::string error = "java.lang.RuntimeException: Invalid cluster.id in: /data/meta.properties. "
                                  "Expected bco3vlSTSs2XAl5K2Qs0-A, but read FAE6Tk0jQL2gn3RtLZ6Nbw";
        QCOMPARE(toldWithPaste(data, error).findings("zookeeper-cluster-changed").size(), 1U);
        const std::string ofFormatTool = "Exception in thread \"main\" " + error;
        QCOMPARE(toldWithPaste(data, ofFormatTool).findings("identity-mismatch").size(), 1U);
    }

    void aPartOfAnEntryIsFoundInTheServerLog_data()
    {
        QTest::addColumn<QString>("part");
        QTest::newRow("incidents/static-quorum-without-voters") << "java.util.concurrent.CancellationException: null";
        QTest::newRow("incidents/tmp-cleaner-took-a-segment")
            << "org.apache.kafka.common.errors.KafkaStorageException: Error while deleting segments for alarms-0 in "
               "dir /tmp/kafka-logs";
        QTest::newRow("account/last-isr-disk-replaced-3.9")
            << "[ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Partition __transaction_state-0 marked as failed";
        QTest::newRow("account/disk-full")
            << "[2026-12-29 09:50:08,405] ERROR [ReplicaFetcher replicaId=1, leaderId=3, fetcherId=0] Error while "
               "processing data for partition __transaction_state-0 at offset 58 (kafka.server.ReplicaFetcherThread)";
    }

    void aPartOfAnEntryIsFoundInTheServerLog()
    {
        QFETCH(QString, part);
        const std::string files = fixture(QTest::currentDataTag());
        const Told alone({files});
        const Told pasted = toldWithPaste(files, part.toStdString());
        QCOMPARE(pasted.problems, alone.problems);
        QCOMPARE(pasted.json.at("incidents").size(), alone.json.at("incidents").size());
        QCOMPARE(pasted.json.at("steps").size(), alone.json.at("steps").size());
    }
};

QTEST_GUILESS_MAIN(TestEvidence)
#include "tst_evidence.moc"
