// Which lines of a log are problems and which are history, and what the files say about them.

#include <QTest>

#include <filesystem>
#include <fmt/format.h>
#include <set>

#include "core/base/pieces.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"
#include "tests/support/tools.h"

using namespace test;

namespace {

std::string recordedCase(const std::string& name)
{
    return fixture("account/" + name) + '/' + name;
}

std::string loggedAt(int second, const std::string& text, const char* logger = "kafka.server.X")
{
    return fmt::format("[2025-03-04 {:02}:{:02}:{:02},000] {} ({})\n", second / 3600, second / 60 % 60, second % 60,
                       text, logger);
}

std::string loggedEvery(int step, int from, int to, const std::string& text)
{
    std::string lines;
    for (int second = from; second < to; second += step) {
        lines += loggedAt(second, text);
    }
    return lines;
}

/// The node is ready 10 seconds later. `meanwhile` is logged while it loads its logs.
std::string startOfNode(int node, int second, const std::string& meanwhile = {})
{
    return loggedAt(second, "INFO Registered signal handlers for TERM, INT, HUP") +
           loggedAt(second + 1, "INFO Loading logs.") + meanwhile +
           loggedAt(second + 9, "INFO Logs loading complete in 8000 ms.") +
           loggedAt(second + 10, fmt::format("INFO [KafkaServer id={}] started", node));
}

std::string stopOfNode(int second)
{
    return loggedAt(second, "INFO Terminating process due to signal SIGTERM") +
           loggedAt(second + 1, "INFO shut down completed");
}

struct LogAnswer {
    explicit LogAnswer(std::vector<std::string> args)
    {
        args.insert(args.begin(), "check");
        args.emplace_back("--json");
        const CliRun run = runCli(args);
        const Json json = run.json();
        exitCode = run.exitCode;
        std::set<std::string> found;
        for (const Json& finding : json["findings"]) {
            const std::string message = finding["evidence"].value("message", "");
            messages.insert(message);
            if (!message.empty() && finding["severity"] != "info") {
                found.insert(finding["severity"].get<std::string>() + ' ' + message);
            }
        }
        for (const std::string& each : found) {
            problems += (problems.empty() ? "" : ", ") + each;
        }
    }

    int exitCode = 0;
    std::string problems;           // those from the logs
    std::set<std::string> messages; // also those that are only notes
};

} // namespace

class TestLogHistory : public QObject {
    Q_OBJECT

    std::string write(const std::string& name, const std::string& text) const
    {
        std::string path = dir_->path().toStdString() + '/' + name;
        writeFile(path, ofText(text));
        return path;
    }

    std::optional<QTemporaryDir> dir_;

private Q_SLOTS:
    void init() { dir_.emplace(); }

    void clustersThatLostNothing()
    {
        for (const char* const name : {"healthy-stopped-together", "kill9-after-good-restart"}) {
            const LogAnswer answer({recordedCase(name)});
            QCOMPARE(answer.problems.c_str(), "");
            QVERIFY2(answer.exitCode == 0, name);
        }
    }

    /// The logs cover a kill, reassignments, a rolling restart and a stop of all nodes.
    void noMomentOfAHealthyLifeRaisesAnAlarm()
    {
        constexpr std::size_t kUpToSeconds = 20;
        std::vector<std::string> logs;
        std::set<std::string> seconds;
        for (int node = 1; node <= 3; ++node) {
            const std::string path = fmt::format("{}/server-{}.log", recordedCase("rolling-restart-logs"), node);
            std::string& log = logs.emplace_back();
            const std::string text = asText(readFile(path));
            for (const std::string_view line : core::piecesOf(text, "\n")) {
                if (line.starts_with("[20")) {
                    seconds.emplace(line.substr(0, kUpToSeconds));
                }
                log += mentions(std::string(line), " = ") && line.starts_with('\t') ? "" : std::string(line) + '\n';
            }
        }
        int skipped = 0;
        for (const std::string& second : seconds) {
            if (++skipped % 8 != 0) {
                continue;
            }
            std::vector<std::string> paths;
            bool starting = false; // a log that ends there rightly says what the node is waiting for
            for (const std::string& log : logs) {
                std::size_t end = 0;
                while ((end = log.find("\n[20", end + 1)) != std::string::npos &&
                       log.compare(end + 1, kUpToSeconds, second) <= 0) {
                }
                starting = starting || log.rfind("Kafka Server started", end) + 1 <= log.rfind("signal handlers", end);
                paths.push_back(write(fmt::format("server-{}.log", paths.size() + 1), log.substr(0, end)));
            }
            const LogAnswer answer(paths);
            QVERIFY2(starting || answer.problems.empty(), (second + ' ' + answer.problems).c_str());
        }
    }

    void thePhaseOfTheRunDecides_data()
    {
        QTest::addColumn<QByteArray>("log");
        QTest::addColumn<QByteArray>("peer");
        QTest::addColumn<QByteArray>("problems");
        const auto row = [](const char* name, const std::string& log, const char* problems,
                            const std::string& peer = {}) {
            QTest::newRow(name) << QByteArray::fromStdString(log) << QByteArray::fromStdString(peer)
                                << QByteArray(problems);
        };
        const std::string up = startOfNode(1, 0);
        const auto idle = [](int second) { return loggedAt(second, "INFO Nothing of interest"); };
        const std::string novel = "ERROR Something new";
        const std::string denied = "ERROR Request failed: TopicAuthorizationException";
        const std::string tooFew = "ERROR Append to partition t-0 failed: NotEnoughReplicasException";
        const std::string away = "WARN Connection to node 2 (b:9092) could not be established.";
        const std::string signal = "INFO Terminating process due to signal SIGTERM";

        row("in a startup that succeeded", startOfNode(1, 0, loggedEvery(1, 2, 8, denied)), "");
        row("in a shutdown", up + loggedAt(20, signal) + loggedEvery(10, 21, 400, denied), "");
        row("in a shutdown without a signal",
            up + loggedAt(20, "INFO [Kafka Server 1], shutting down") + loggedEvery(10, 21, 400, novel), "");
        row("a shutdown waits for the others", up + loggedAt(20, signal) + loggedEvery(2, 21, 320, away), "");
        row("up to the shutdown", up + loggedEvery(10, 20, 400, away) + stopOfNode(400), "degraded broker-unreachable");
        row("an unknown error once", up + loggedAt(20, novel) + idle(21), "");
        row("an unknown error recurs", up + loggedEvery(10, 20, 60, novel) + idle(61), "degraded unknown-error");
        row("an unknown error has stopped", up + loggedEvery(10, 20, 60, novel) + idle(300), "");
        row("a known error just now", up + loggedAt(20, denied) + idle(60), "degraded acl-denied");
        row("a known error has stopped", up + loggedEvery(10, 20, 60, denied) + idle(1000), "");
        const std::string fenced = loggedAt(20, "INFO Fencing broker 2 because its session has timed out.");
        row("in a failover", up + fenced + loggedEvery(1, 21, 24, tooFew) + idle(30), "");
        row("beyond a failover", up + fenced + loggedEvery(1, 21, 60, tooFew), "degraded not-enough-replicas");
        const std::string gaveUp = loggedAt(21, "ERROR Unexpected error occurred during truncation for t-0");
        row("a follower gives up", up + gaveUp + idle(900), "degraded fetcher-gave-up");
        row("a follower is moved", up + fenced + gaveUp + idle(900), "");
        row("what stays counts from a startup",
            startOfNode(1, 0, loggedAt(3, "WARN Corruption found in segment 0 of log t-0, truncating to offset 5")),
            "degraded recovery-truncated");

        const std::string peerLeaves = startOfNode(2, 0) + stopOfNode(20);
        const std::string outage = up + loggedEvery(2, 22, 100, tooFew);
        row("while a peer restarts", outage + idle(110), "", peerLeaves + startOfNode(2, 90));
        row("while a peer stays away", outage, "degraded not-enough-replicas", peerLeaves);
        row("while the cluster stops", outage + stopOfNode(100), "", peerLeaves);
        row("after a peer has returned", up + loggedEvery(2, 22, 200, tooFew), "degraded not-enough-replicas",
            peerLeaves + startOfNode(2, 90));
        row("a peer does not excuse a disk", up + loggedAt(50, "ERROR IOException: Input/output error") + idle(110),
            "degraded disk-error", peerLeaves + startOfNode(2, 90));
        const std::string noLeader = loggedAt(25, "ERROR Failed to elect leader for partition t-0 under strategy X");
        row("no leader until a peer returns", up + noLeader + idle(110), "", peerLeaves + startOfNode(2, 90));
        row("no leader while it stays away", up + noLeader + idle(110), "degraded no-leader", peerLeaves);

        const auto elected = [&](const char* change) {
            return up + loggedAt(20, std::string("INFO UNCLEAN partition change for t-0 with topic ID x: ") + change);
        };
        row("the last known leader", elected("isr: [] -> [1], leader: -1 -> 1, lastKnownElr: [1] -> []"), "");
        row("an eligible replica", elected("isr: [] -> [3], leader: -1 -> 3, elr: [2, 3] -> [2]"), "");
        row("another replica", elected("isr: [] -> [2], leader: -1 -> 2, lastKnownElr: [1] -> []"),
            "loss unclean-election");
        row("a loss outlasts a restart",
            up + loggedAt(20, "WARN Truncating t-0 to offset 5 below high watermark 9") + stopOfNode(30) +
                startOfNode(1, 9000),
            "loss truncated-below-high-watermark");

        const auto ends = [](int second, const char* dir, int offset) {
            return loggedAt(second, fmt::format("INFO [ProducerStateManager partition={}] Wrote producer snapshot at "
                                                "offset {} with 1 producer ids",
                                                dir, offset));
        };
        const auto loads = [](int second, const char* dir, int offset) {
            return loggedAt(second, fmt::format("INFO Completed load of Log(dir=/d/{}, logStartOffset=0, "
                                                "logEndOffset={}) with 1 segments",
                                                dir, offset));
        };
        const std::string before = up + ends(20, "t-0", 500) + ends(20, "u-0", 7);
        const std::string again = stopOfNode(30) + startOfNode(1, 40, loads(42, "u-0", 7));
        const std::string created = loggedAt(51, "INFO Created log for partition t-0 in /d/t-0 with properties {}");
        const std::string follows =
            loggedAt(52, "INFO [UnifiedLog partition=t-0, dir=/d] Truncating to 0 has no effect");
        row("created anew", before + again + created, "loss created-anew");
        row("and written to", before + again + created + ends(60, "t-0", 900), "loss created-anew");
        row("and fetched again", before + again + created + follows + ends(60, "t-0", 900), "");
        row("and not yet fetched", before + again + created + follows + ends(60, "t-0", 100), "loss created-anew");
        row("and restored", before + again + created + stopOfNode(60) + startOfNode(1, 70, loads(72, "t-0", 500)), "");
        const std::string recovers = ends(71, "t-0", 500) + loads(72, "t-0", 500);
        row("and restored, with log recovery", before + again + created + stopOfNode(60) + startOfNode(1, 70, recovers),
            "");
        row("and written to the same end before a crash", before + again + created + startOfNode(1, 70, recovers),
            "loss created-anew");
        row("deleted before",
            before +
                loggedAt(25,
                         "INFO Log for partition t-0 is renamed to /d/t-0.5f-delete and is scheduled for deletion") +
                again + created,
            "");
        row("moved to another disk",
            before + again + loggedAt(51, "INFO Created log for partition t-0 in /e/t-0.5f-future with properties {}"),
            "");
        row("a producer sends the time 0",
            up + created +
                loggedAt(60, "INFO [Log partition=t-0, dir=/d] Scheduling segments for deletion List(LogSegment("
                             "baseOffset=0, size=9, lastModifiedTime=1741000000000, largestTime=0))"),
            "loss deleted-on-arrival");
    }

    void thePhaseOfTheRunDecides()
    {
        QFETCH(QByteArray, log);
        QFETCH(QByteArray, peer);
        QFETCH(QByteArray, problems);
        std::vector paths{write("server-1.log", log.toStdString())};
        if (!peer.isEmpty()) {
            paths.push_back(write("server-2.log", peer.toStdString()));
        }
        QCOMPARE(LogAnswer(paths).problems.c_str(), problems.constData());
    }

    void theHeadlineAddsUpThePartitionsThatWereCreatedAnew()
    {
        std::string before = startOfNode(1, 0);
        std::string after = startOfNode(1, 40,
                                        loggedAt(42, "INFO Completed load of Log(dir=/d/kept-0, "
                                                     "logStartOffset=0, logEndOffset=7) with 1 segments"));
        for (const auto& [dir, end] : {std::pair("t-0", 500), std::pair("u-0", 1200)}) {
            before += loggedAt(20, fmt::format("INFO [ProducerStateManager partition={}] Wrote producer snapshot at "
                                               "offset {} with 1 producer ids",
                                               dir, end));
            after +=
                loggedAt(51, fmt::format("INFO Created log for partition {0} in /d/{0} with properties {{}}", dir));
        }

        const std::string log = write("server.log", before + stopOfNode(30) + after);
        for (const CliRun& run : {runCli({"check", log}), runCli({"report", log, "-o", "-"})}) {
            QVERIFY2(run.out.find("may be lost, about 1,700 by the server log") != std::string::npos, run.out.c_str());
        }
    }

    /// Kafka 4.4.0 logs the mark, and then exits because it has no readable meta.properties.
    void aStartThatAnUnfinishedChangeStoppedIsOverAfterTheChange()
    {
        const std::string data = dir_->path().toStdString() + "/data";
        copyTree(sourceDir() + "/resources/demo", data);
        const std::string log = write(
            "server.log",
            loggedAt(0, "INFO Registered `kafka:type=kafka.Log4jController` MBean") +
                loggedAt(1, "ERROR Error while reading meta.properties file " + data + "/meta.properties") +
                "java.lang.RuntimeException: Invalid meta.properties version string 'Seglens repair unfinished. Run "
                "seglens resume /x/journal.json. Do not delete this file'\n" +
                loggedAt(1, "ERROR Exiting Kafka due to fatal exception") +
                "java.lang.RuntimeException: No readable meta.properties files found.\n");

        QCOMPARE(LogAnswer({log}).problems.c_str(), "fatal unfinished-repair");
        QCOMPARE(LogAnswer({data, log}).problems.c_str(), "");
    }

    /// Up to Kafka 1.0 the controller starts before its own broker registers.
    void anOrdinaryRestartOfAnOldBrokerIsNoProblem()
    {
        const std::string top = recordedCase("old-restart");
        const std::string changes = top + "/logs/state-change.log";
        QVERIFY(mentions(std::string(asText(readFile(changes))), "from OfflinePartition to OnlinePartition failed"));
        for (const std::string& path : {top, top + "/logs", changes}) {
            QCOMPARE(LogAnswer({path}).problems.c_str(), "");
        }
    }

    /// Variations of the lines of that restart.
    void anOldControllerFindsNoBrokerAtFirst()
    {
        const auto failed = [](int second) {
            return loggedAt(second,
                            "ERROR Controller 0 epoch 2 initiated state change for partition [t,0] from "
                            "OfflinePartition to OnlinePartition failed",
                            "state.change.logger") +
                   "kafka.common.NoReplicaOnlineException: No replica for partition [t,0] is alive. Live brokers are: "
                   "[Set()], Assigned replicas are: [List(0)]\n";
        };
        const std::string elected = loggedAt(
            6,
            "TRACE Controller 0 epoch 2 changed partition [t,0] from OfflinePartition to OnlinePartition with leader 0",
            "state.change.logger");
        const std::string server =
            write("server.log", loggedAt(0, "INFO starting", "kafka.server.KafkaServer") +
                                    loggedAt(5, "INFO Registered broker 0 at path /brokers/ids/0 with addresses: x") +
                                    loggedAt(6, "INFO [Kafka Server 0], started"));
        const auto problems = [&](const std::string& changes, bool withServer) {
            const std::string path = write("state-change.log", changes);
            return LogAnswer(withServer ? std::vector{server, path} : std::vector{path}).problems;
        };
        QCOMPARE(problems(failed(3) + elected, true).c_str(), "");
        QCOMPARE(problems(failed(3) + elected, false).c_str(), "");
        QCOMPARE(problems(failed(3), true).c_str(), "");
        QCOMPARE(problems(failed(3) + failed(7), true).c_str(), "degraded no-leader");
    }

    void aRepairedErrorAsksForNoSecondRepair()
    {
        if (!isInstalled("zstd")) {
            QSKIP("zstd is not installed");
        }
        const QTemporaryDir dir;
        const std::string top = dir.path().toStdString();
        QCOMPARE(
            std::system(fmt::format("tar -C '{}' -xf '{}/resources/cases/no-start.tar.zst'", top, sourceDir()).c_str()),
            0);
        const std::string data = top + "/no-start/kafka-logs";
        const std::string log = top + "/no-start/server.log";
        QCOMPARE(runCli({"repair", data, log, "--finding", "ck-malformed", "--yes", "--backup", top + "/b"}).exitCode,
                 0);
        const CliRun run = runCli({"check", data, log, "--backup", top + "/b"});
        // Only the text has the advice of a note, which must take back that of the log message.
        QVERIFY2(run.exitCode == 0 && mentions(run.out, "No repair is needed") && !mentions(run.out, "seglens repair"),
                 run.out.c_str());
    }

    void aLogDirThatWasNotOnItsVolume()
    {
        const std::string top = recordedCase("dir-not-on-the-volume-all-runs");
        QCOMPARE(LogAnswer({top}).problems.c_str(), "loss restarted-empty");
        const std::string proof = CheckAnswer(runCli({"check", top, "--json"})).finding("logged-error").at("sentence");
        QVERIFY2(mentions(proof, "orders-0") && mentions(proof, "offset 298"), proof.c_str());
        const std::string out = runCli({"check", top}).out;
        QVERIFY2(mentions(out, proof) && mentions(out, "persistent volume"), out.c_str());

        const std::string log = asText(readFile(top + "/server.log"));
        const std::size_t lastRun = log.find('\n', log.rfind("shut down completed")) + 1;
        const ScratchCopy copy(top + "/data");
        const std::string onlyLastRun = write("server.log", log.substr(lastRun));
        QVERIFY(LogAnswer({copy.path, onlyLastRun}).messages.contains("created-at-start"));
        const CliRun hint = runCli({"check", copy.path, onlyLastRun});
        QVERIFY2(hint.exitCode == 0 && mentions(hint.out, "persistent volume"), hint.out.c_str());
        const std::string firstRun = write("server.log", log.substr(0, log.find("Terminating process")));
        QVERIFY(!mentions(runCli({"check", copy.path, firstRun}).out, "persistent volume"));
    }

    void theFilesShowThatAFollowerHasCaughtUp()
    {
        const std::string data = recordedCase("crc-error-but-disk-is-fine") + "/data";
        const ScratchCopy copy(data);
        const auto problems = [&](int lostEnd) {
            const std::string log =
                startOfNode(0, 0) +
                loggedAt(20, fmt::format("INFO [Log partition=traces-0, dir=/d] Rolled new log segment at offset {}",
                                         lostEnd)) +
                stopOfNode(30) + startOfNode(0, 40) + loggedAt(51, "INFO Created log for partition traces-0 in /d") +
                loggedAt(52, "INFO [Log partition=traces-0, dir=/d] Truncating to 0 has no effect");
            return LogAnswer({copy.path, write("server.log", log)}).problems;
        };
        QCOMPARE(problems(760).c_str(), "");
        QCOMPARE(problems(1'000'000).c_str(), "loss restarted-empty");
    }

    void theFilesOverruleTheLogAboutBytes()
    {
        const std::string top = recordedCase("crc-error-but-disk-is-fine");
        QCOMPARE(LogAnswer({top}).problems.c_str(), "wrong changed-on-the-way");
        const std::string out = runCli({"check", top}).out;
        QVERIFY2(mentions(out, "no repair") && !mentions(out, "salvage"), out.c_str());

        const ScratchCopy copy(top + "/data");
        std::string other = asText(readFile(top + "/consumer.log"));
        other.replace(other.find("1975195234"), 1, "2");
        QCOMPARE(LogAnswer({copy.path, write("consumer.log", other)}).problems.c_str(), "wrong crc-mismatch");

        const auto readBy = [&](const char* who) {
            const std::string line =
                fmt::format("ERROR [{}] Cannot read partition traces-0: CorruptRecordException", who);
            return LogAnswer({copy.path, write("server.log", startOfNode(0, 0) + loggedAt(20, line))}).problems;
        };
        QCOMPARE(readBy("ReplicaManager broker=0").c_str(), "");
        QCOMPARE(readBy("ReplicaFetcher replicaId=0").c_str(), "wrong corrupt-record");
    }

    void zerosInATimeIndexAreNotTheProducersFault()
    {
        const std::string top = recordedCase("deleted-at-every-restart-3seg");
        QCOMPARE(LogAnswer({top}).problems.c_str(), "loss deleted-for-zero-time");
        const std::string out = runCli({"check", top}).out;
        QVERIFY2(mentions(out, "each startup") && !mentions(out, "producer"), out.c_str());
    }

    void segmentsAreHeldAgainstTheLimitOfMappings()
    {
        const ScratchCopy copy(recordedCase("map-failed"));
        const std::string partition = copy.path + "/data/orders-0";
        const std::string log = copy.path + "/server.log";
        QCOMPARE(LogAnswer({partition, log}).problems.c_str(), "fatal host-out-of-memory");
        const std::string more = copy.path + "/data/metrics-1"; // only its names are read
        std::filesystem::create_directory(more);
        const std::string empty = write("empty", "");
        for (int base = 0; base < 32'000; ++base) {
            std::filesystem::create_hard_link(empty, fmt::format("{}/{:020}.log", more, base));
        }
        const std::string crash = "#\n# There is insufficient memory for the Java Runtime Environment to continue.\n"
                                  "---------------  P R O C E S S  ---------------\n"
                                  "OutOfMemoryError java_heap_errors=1\n";
        const std::string out = runCli({"check", partition, log, write("hs_err_pid1.log", crash)}).out;
        QVERIFY2(mentions(out, "vm.max_map_count") && mentions(out, "65,530") && !mentions(out, "-Xmx"), out.c_str());
    }

    void oldSpellingsNameTheSamePartition()
    {
        const std::string top = recordedCase("retention-bytes-ignored");
        QCOMPARE(CheckAnswer(runCli({"check", top, "--json"})).finding("retention-size-exceeded").at("dir"),
                 "frames-0");
        const std::string out = runCli({"check", top}).out;
        QVERIFY2(mentions(out, "frames-0") && !mentions(out, "compact,delete"), out.c_str());
    }
};

QTEST_GUILESS_MAIN(TestLogHistory)
#include "tst_log_history.moc"
