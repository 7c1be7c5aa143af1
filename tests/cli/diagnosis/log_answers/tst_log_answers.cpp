// A line of a server log is a question, and the data files answer it.

#include <QTest>

#include <filesystem>
#include <fmt/format.h>

#include "core/base/pieces.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"
#include "tests/support/tools.h"

using namespace test;

namespace {

std::string ticketFile(const std::string& name, const std::string& file)
{
    return fixture("ticket/" + name) + '/' + name + '/' + file;
}

Json checkedJson(std::vector<std::string> paths)
{
    paths.insert(paths.begin(), {"check", "--json"});
    return runCli(paths).json();
}

/// "over missing-offset-index, not-sent crc-mismatch"
std::string answersIn(const Json& result)
{
    std::string all;
    for (const Json& answer : result.value("answers", Json::array())) {
        all.append(all.empty() ? "" : ", ").append(answer.at("answer").get<std::string>());
        all.append(" ").append(answer.at("message").get<std::string>());
    }
    return all;
}

std::string worstSeverityIn(const Json& result)
{
    return result.at("findings").empty() ? "info" : result.at("findings").at(0).at("severity").get<std::string>();
}

/// The incidents and steps, without the name of the excerpt, which commands repeat.
std::string incidentsAndSteps(const Json& result)
{
    std::string all;
    for (const Json& incident : result.at("incidents")) {
        all += fmt::format("{} {}\n", incident.at("severity").dump(), incident.at("title").dump());
    }
    for (const Json& step : result.at("steps")) {
        all += fmt::format("{} {}\n", step.at("kind").dump(), step.at("text").dump());
    }
    return QString::fromStdString(all).remove(QStringLiteral(" pasted.txt")).toStdString();
}

std::string lineOfMarch(int day, int minute, const std::string& text)
{
    return fmt::format("[2025-03-{:02} 10:{:02}:00,000] {} (kafka.server.X)\n", day, minute, text);
}

std::string goodStartInMarch(int day, int minute, const std::string& whileLoading = "")
{
    return lineOfMarch(day, minute, "INFO Registered signal handlers for TERM, INT, HUP") +
           lineOfMarch(day, minute, "INFO Loading logs.") + whileLoading +
           lineOfMarch(day, minute, "INFO Logs loading complete in 8 ms.") +
           lineOfMarch(day, minute + 1, "INFO [KafkaServer id=0] started");
}

/// Returns up to `most` entries of a log that are warnings or errors of different kinds, each with its stack trace.
std::vector<std::string> troubledEntriesOf(const std::string& log, std::size_t most)
{
    constexpr std::size_t kTimeChars = 26;
    std::vector<std::string> entries;
    std::set<std::string> kinds;
    bool isTaken = false;
    for (const std::string_view line : core::piecesOf(log, "\n")) {
        if (line.starts_with("[20") && line.size() > kTimeChars) {
            std::string kind(line.substr(kTimeChars, 60));
            std::erase_if(kind, [](char c) { return c >= '0' && c <= '9'; });
            const bool isTrouble = kind.starts_with("ERROR") || kind.starts_with("FATAL") || kind.starts_with("WARN");
            isTaken = isTrouble && kinds.insert(kind).second;
            entries.resize(entries.size() + (isTaken ? 1 : 0));
        }
        if (isTaken) {
            entries.back().append(line).append("\n");
        }
    }
    // The last ones are the likeliest to be pasted.
    entries.erase(entries.begin(), entries.end() - static_cast<std::ptrdiff_t>(std::min(entries.size(), most)));
    return entries;
}

std::vector<std::string> recordedIncidents()
{
    std::vector<std::string> names;
    for (const char* const group : {"account", "incidents", "reports"}) {
        std::ranges::copy(fixtureNames(group), std::back_inserter(names));
    }
    return names;
}

} // namespace

class TestLogAnswers : public QObject {
    Q_OBJECT

    static std::string written(const std::string& name, const std::string& text)
    {
        writeFile(name, ofText(text));
        return name;
    }

    /// The intact files of broker 0, with the partition t-0.
    static std::string soundFiles() { return ticketFile("old-lines", "zk-one/data/broker-0"); }

    /// Copies a rebuilt report into the working directory, and makes that the place where its broker ran.
    static void takeReport(const std::string& name)
    {
        std::filesystem::copy(ticketFile("public-reports", name), ".", std::filesystem::copy_options::recursive);
        for (const auto& entry : std::filesystem::recursive_directory_iterator(".")) {
            std::filesystem::permissions(entry, std::filesystem::perms::owner_write,
                                         std::filesystem::perm_options::add);
        }
        for (const char* const file : {"server.log", "server.properties", "pasted.txt"}) {
            replaceIn(file, "/srv/kafka", std::filesystem::current_path().string());
        }
    }

    static void replaceIn(const std::string& file, const std::string& from, const std::string& to)
    {
        QByteArray text = QByteArray::fromStdString(std::string(asText(readFile(file))));
        written(file, text.replace(from.c_str(), to.c_str()).toStdString());
    }

    static Json checkedReport() { return checkedJson({"data", "server.log", "server.properties", "pasted.txt"}); }

    static bool has(const Json& value, const char* words) { return value.dump().find(words) != std::string::npos; }

    std::optional<StepBench> bench_;

private Q_SLOTS:
    void init() { bench_.emplace(); }
    void cleanup() { bench_.reset(); }

    void aRebuiltIndexIsOver()
    {
        const std::string data = ticketFile("seed-incident", "data");
        const std::string log = ticketFile("seed-incident", "server.log");
        const Json result = checkedJson({data, log});
        QCOMPARE(answersIn(result), "over corrupt-offset-index");
        const Json& answer = result.at("answers").at(0);
        QCOMPARE(answer.at("count"), 6);
        QCOMPARE(answer.at("partitions").size(), 6U);
        QCOMPARE(answer.at("loggedAt"), "2026-12-31T05:28:18");

        const std::string verdict = answer.at("verdict");
        const CliRun text = runCli({"check", data, log});
        QCOMPARE(text.exitCode, 0);
        QVERIFY(text.out.find(verdict) != std::string::npos);
        QVERIFY(runCli({"report", data, log, "-o", "-"}).out.find(verdict) != std::string::npos);
        QCOMPARE(answersIn(runCli({"explain", "--json", log, data}).json()), "over corrupt-offset-index");
    }

    void aPastedLineIsTheLineOfTheServerLog_data()
    {
        QTest::addColumn<QString>("answer");
        QTest::newRow("harmless") << "over missing-offset-index";
        QTest::newRow("pasted-twice") << "still-a-problem disk-full";
        QTest::newRow("no-way-back") << "still-a-problem malformed-checkpoint";
        QTest::newRow("meta-empty") << "still-a-problem malformed-meta-properties";
    }

    void aPastedLineIsTheLineOfTheServerLog()
    {
        QFETCH(QString, answer);
        const std::string archive = ticketFile(QTest::currentDataTag(), "first.tgz");
        const std::string pasted = ticketFile(QTest::currentDataTag(), "pasted.txt");
        const Json result = checkedJson({archive, pasted});
        QCOMPARE(answersIn(result), answer.toStdString());
        QCOMPARE(result.at("answers").at(0).at("source"), "var/log/kafka/server.log");
        QCOMPARE(result.at("answers").at(0).at("nodeId"), 1);
        QCOMPARE(incidentsAndSteps(result), incidentsAndSteps(checkedJson({archive})));

        const std::string line(asText(readFile(pasted)));
        QCOMPARE(answersIn(runCli({"explain", "--json", line, archive}).json()), answer.toStdString());
    }

    void explainTakesThePathsOfCheck()
    {
        takeReport("node-id");
        const std::string line(asText(readFile("pasted.txt")));
        const Json result = runCli({"explain", "--json", line, "data", "server.log", "server.properties"}).json();
        QCOMPARE(answersIn(result), "still-a-problem broker-id-changed");
        QCOMPARE(result.at("answers").at(0).at("source"), "server.log");

        // Without the settings, meta.properties refutes nothing.
        QCOMPARE(runCli({"explain", "--json", line, "data"}).json().at("places").at(0).at("state"), "not-checked");
        QCOMPARE(runCli({"explain", "high", "water", "mark"}).exitCode, 2);
    }

    void aSecondStartIsNoOutage()
    {
        takeReport("lock");
        QCOMPARE(answersIn(checkedReport()), "over directory-locked");
        QCOMPARE(worstSeverityIn(checkedReport()), "info");

        // If the log ends with the failure, the first process may have been killed before it.
        const std::string log(asText(readFile("server.log")));
        written("server.log", log.substr(0, log.find("[2026-12-31 10:47:03")));
        QCOMPARE(worstSeverityIn(checkedReport()), "fatal");
    }

    void theSurvivorOfTwoProcessesHasStarted()
    {
        const Json result = checkedJson({ticketFile("public-reports", "two-processes/server.log")});
        QVERIFY(!has(result.at("findings"), "logged-failure"));
    }

    void aPurgeAnswersTheConsumersReset()
    {
        takeReport("purge");
        QCOMPARE(answersIn(checkedReport()), "over offset-out-of-range");
        QVERIFY(has(checkedReport().at("answers").at(0).at("explanation"), "10:45:15"));

        // The purge ended at offset 3000.
        replaceIn("pasted.txt", "offset=1000", "offset=9000");
        QCOMPARE(answersIn(checkedReport()), "not-in-files offset-out-of-range");
    }

    void aChangedNodeIdIsOneProblem()
    {
        takeReport("node-id");
        QCOMPARE(StepBench::problems("data server.log server.properties pasted.txt").size(), 1U);
        QVERIFY2(has(checkedReport().at("steps").at(0), "node.id=1"), checkedReport().at("steps").dump().c_str());

        const std::string screen = StepBench::run("check data server.log server.properties pasted.txt").out;
        QVERIFY2(screen.find("What to do\n  1. ") != std::string::npos, screen.c_str());
    }

    void aRepairEndsTheConsumersError()
    {
        takeReport("node-id");
        const std::string segment = "data/orders-0/00000000000000000000.log";
        written(segment, std::string(asText(readFile(segment))).replace(500'000, 8, "XXXXXXXX"));
        written("pasted.txt",
                lineOfMarch(4, 0, "ERROR Received exception when fetching the next record from orders-0."));
        QVERIFY(answersIn(checkedJson({"data", "pasted.txt"})).starts_with("still-a-problem "));

        QCOMPARE(StepBench::run("repair data --accept-loss --yes").exitCode, 0);
        const Json answer = checkedJson({"data", "pasted.txt"}).at("answers").at(0);
        QCOMPARE(answer.at("answer"), "over");
        QVERIFY(has(answer.at("explanation"), "961 to 991")); // a real consumer then missed these 31 records
    }

    void aDeadCleanerNamesItsOwnBuffer()
    {
        const Json result = checkedJson({ticketFile("public-reports", "dead-cleaner/server.log")});
        QVERIFY(has(result.at("steps"), "log.cleaner.io.buffer.size"));
    }

    void aMovedLogDirectoryEndsTheAlarm()
    {
        takeReport("foreign-dir");
        const Json steps = checkedReport().at("steps");
        const auto move = std::ranges::find_if(steps, [](const Json& step) { return has(step, "mkdir"); });
        QVERIFY(move != steps.end());
        QCOMPARE(StepBench::follow({{"steps", Json::array({*move})}}), "");
        QVERIFY(std::filesystem::exists("data/kafka-logs/bootstrap.checkpoint"));
        QCOMPARE(worstSeverityIn(checkedReport()), "fatal"); // log.dirs still names the old directory

        const std::string logDir = (std::filesystem::current_path() / "data").string();
        replaceIn("server.properties", logDir, logDir + "/kafka-logs");
        QCOMPARE(worstSeverityIn(checkedReport()), "info");
    }

    void deletedFilesAreSavedFirst()
    {
        takeReport("old-timestamps");
        QVERIFY(has(checkedReport().at("steps").at(0), ".log.deleted"));

        std::filesystem::remove("data/alerts-0/00000000000000000000.log.deleted");
        std::filesystem::remove("data/alerts-0/00000000000000000217.log.deleted");
        QVERIFY(!has(checkedReport().at("steps"), ".log.deleted"));
    }

    void aComplaintInProseIsSkipped()
    {
        written("pasted.txt", "Topic orders is missing messages\n");
        QCOMPARE(runCli({"check", soundFiles(), "pasted.txt"}).exitCode, 0);
        QCOMPARE(runCli({"check", "pasted.txt"}).exitCode, 3);
    }

    void aClientsErrorAsksForItsSegment()
    {
        const Json result =
            checkedJson({ticketFile("no-request", "first.tgz"), ticketFile("no-request", "pasted.txt")});
        QCOMPARE(answersIn(result), "not-sent crc-mismatch");
        QCOMPARE(worstSeverityIn(result), "wrong");
        QVERIFY(result.at("answers").dump().find("Treat this as a current problem") != std::string::npos);
        const std::string call = result.at("requests").at(0).at("command");
        QVERIFY(call.find(" payments-0") != std::string::npos);
        QCOMPARE(result.at("answers").at(0).at("requests").at(0).at("command"), call);
    }

    void formattingIsNotSaidToChangeOnlyACopy()
    {
        const std::string out = test::runCli({"check", ticketFile("empty-disk-count", "")}).out;
        QVERIFY2(out.find("kafka-storage.sh format") != std::string::npos, out.c_str());
        QVERIFY2(out.find("only this copy") == std::string::npos, out.c_str());
    }

    void aFailureIsOverAfterALaterStartup_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("answer");
        QTest::newRow("before its first step") << "meta-empty"
                                               << "after.tgz"
                                               << "over malformed-meta-properties";
        QTest::newRow("of ZooKeeper") << "old-lines"
                                      << "zk-one"
                                      << "over port-in-use";
        QTest::newRow("in a shared file") << "old-lines"
                                          << "died-three"
                                          << "over file-missing";
    }

    void aFailureIsOverAfterALaterStartup()
    {
        QFETCH(QString, name);
        QFETCH(QString, path);
        QFETCH(QString, answer);
        const Json result = checkedJson({ticketFile(name.toStdString(), path.toStdString())});
        QCOMPARE(answersIn(result), answer.toStdString());
        QCOMPARE(worstSeverityIn(result), "info");
    }

    void soundFilesDoNotEndAFailure()
    {
        const std::string last = lineOfMarch(4, 9, "ERROR Shutdown broker because all log dirs in /data have failed");
        const std::string failure = lineOfMarch(4, 9, "ERROR Error while appending records to t-0 in dir /data") +
                                    "java.io.IOException: No space left on device\n" + last;
        const std::string log = written("server.log", goodStartInMarch(4, 0) + failure);
        const std::string pasted = written("pasted.txt", last);

        // The last line only follows from the full disk, and has its answer.
        const Json down = checkedJson({soundFiles(), log, pasted});
        QCOMPARE(worstSeverityIn(down), "fatal");
        QCOMPARE(down.at("answers").at(0).at("answer"), "not-in-files");
        QCOMPARE(down.at("answers").at(0).at("incident"), 0);
        QCOMPARE(answersIn(checkedJson({soundFiles(), written("alone.txt", failure)})), "not-in-files disk-full");
        QCOMPARE(answersIn(checkedJson({log, pasted})), ""); // without data files

        written("server.log", goodStartInMarch(4, 0) + failure + goodStartInMarch(4, 20));
        QCOMPARE(checkedJson({soundFiles(), log, pasted}).at("answers").at(0).at("answer"), "over");
    }

    void aLineThatTheLogOfItsTimeLacksIsOfAnotherBroker()
    {
        const std::string log = written("server.log", goodStartInMarch(4, 0) + goodStartInMarch(4, 20));
        const auto failureOn = [](int day) {
            return lineOfMarch(day, 9, "ERROR Exiting Kafka due to fatal exception") +
                   "java.net.BindException: Address already in use\n";
        };

        // On the day before, it may be this broker's or that of any other in the ZooKeeper cluster.
        const Json earlier = checkedJson({soundFiles(), log, written("a.txt", failureOn(3))});
        QCOMPARE(answersIn(earlier), "not-in-files port-in-use");
        QVERIFY(earlier.at("answers").at(0).at("verdict").get<std::string>().find("broker 0") != std::string::npos);
        for (const int day : {4, 5}) {
            const Json result = checkedJson({soundFiles(), log, written("a.txt", failureOn(day))});
            QCOMPARE(answersIn(result), "not-in-files port-in-use");
            QCOMPARE(result.at("answers").at(0).at("incident"), 0);
        }
    }

    void corruptBytesAreOverOnlyWhereTheyWereRead()
    {
        const std::string cause =
            "org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 smaller than "
            "minimum record overhead (14) in file /data/t-0/00000000000000000000.log.\n";
        const std::string ownRead =
            lineOfMarch(4, 9, "ERROR [ReplicaManager broker=0] Error processing fetch operation on partition t-0") +
            cause;
        const std::string log = written("server.log", goodStartInMarch(4, 0) + ownRead);
        // Neither a repair nor a startup has followed, so valid files leave the question open.
        QCOMPARE(answersIn(checkedJson({soundFiles(), log})), "not-in-files record-size-too-small");
        QVERIFY(checkedJson({soundFiles(), log}).value("unsettled", false));
        QCOMPARE(answersIn(checkedJson({soundFiles(), log, "--depth", "glance"})),
                 "not-in-files record-size-too-small");

        // Any replica may have served a consumer, and these files do not say which there are.
        QCOMPARE(answersIn(checkedJson({soundFiles(), written("a.txt", cause)})), "not-in-files record-size-too-small");
    }

    void validFilesDoNotAnswerForLaterOrAbsentBytes()
    {
        const std::string data = ticketFile("seed-incident", "data");
        const std::string log = ticketFile("seed-incident", "server.log"); // it ends at 05:28
        const auto answerTo = [&](const char* time, int offset, int segment) {
            const std::string error = fmt::format(
                "[2026-12-31 {}:00,000] ERROR [ReplicaManager broker=0] Error processing fetch operation on partition "
                "uws_topic-0, offset {} (kafka.server.ReplicaManager)\n"
                "org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 smaller than minimum "
                "record overhead (14) in file /data/uws_topic-0/{:020}.log.\n",
                time, offset, segment);
            return answersIn(checkedJson({data, log, written("a.txt", error)}));
        };
        QCOMPARE(answerTo("05:00", 10, 0), "over record-size-too-small");
        QCOMPARE(answerTo("15:10", 10, 0), "not-in-files record-size-too-small");
        QCOMPARE(answerTo("05:00", 900'000, 800'000), "not-in-files record-size-too-small");
    }

    void onlyALoggedRebuildIsClaimed()
    {
        const std::string data = ticketFile("seed-incident", "data");
        const std::string whole = ticketFile("seed-incident", "server.log");
        std::string log(asText(readFile(whole)));
        log.resize(log.find('\n', log.find("Corrupt index found")) + 1);
        const auto claimsRebuild = [&data](const std::string& path) {
            return runCli({"check", data, path}).out.find("rebuilt them") != std::string::npos;
        };
        QVERIFY(claimsRebuild(whole));
        QVERIFY(!claimsRebuild(written("server.log", log)));
    }

    void aPastedLineHidesNoLoggedLoss()
    {
        const std::string loss = lineOfMarch(4, 9,
                                             "WARN Found invalid offset during recovery. Deleting the corrupt "
                                             "segment and creating an empty one with starting offset 0");
        const std::string log = written("server.log", goodStartInMarch(4, 0) + loss + goodStartInMarch(20, 0));
        const std::string pasted =
            written("a.txt", lineOfMarch(21, 0,
                                         "WARN [Producer clientId=p] Connection to node -1 could not be "
                                         "established. Broker may not be available."));
        const std::string screen = runCli({"check", soundFiles(), log, pasted}).out;
        QVERIFY2(screen.find("Found invalid offset during recovery") != std::string::npos, screen.c_str());
    }

    void anErrorOfAShutdownNeedsNoAction()
    {
        const std::string error = lineOfMarch(4, 10, "ERROR [RaftManager id=0] Graceful shutdown of RaftClient failed");
        const auto answerAfter = [&error](const std::string& lines) {
            const std::string log = written("server.log", goodStartInMarch(4, 0) + lines + error);
            return checkedJson({soundFiles(), log, written("a.txt", error)}).at("answers").at(0);
        };
        const Json stopped = answerAfter(lineOfMarch(4, 9, "INFO Terminating process due to signal SIGTERM"));
        QVERIFY2(has(stopped, "while it was shutting down"), stopped.dump().c_str());
        QVERIFY(!has(answerAfter(""), "while it was shutting down"));
    }

    void aPassingErrorIsNotCalledOver()
    {
        const std::string error = lineOfMarch(4, 9, "ERROR controller event queue overloaded. Timed out heartbeat");
        const auto answerBefore = [&error](const std::string& lines) {
            const std::string log = written("server.log", goodStartInMarch(4, 0) + error + lines);
            return checkedJson({soundFiles(), log, written("a.txt", error)}).at("answers").at(0);
        };
        const Json passed = answerBefore(lineOfMarch(4, 10, "INFO Nothing to clean"));
        QCOMPARE(passed.at("answer"), "not-in-files");
        QVERIFY2(has(passed, "needs no action"), passed.dump().c_str());
        QVERIFY(!has(answerBefore(""), "needs no action"));
    }

    void aTruncationIsNotOverWhileItsLossIsAProblem()
    {
        const std::string truncated = lineOfMarch(
            4, 0, "WARN [LogLoader partition=t-0, dir=/data] Corruption found in segment 0, truncating to offset 0");
        const auto answerAfterLossIn = [&truncated](const std::string& partition) {
            const std::string emptied =
                lineOfMarch(4, 0,
                            "WARN [LogLoader partition=" + partition +
                                ", dir=/data] Found invalid offset during recovery. Deleting the corrupt segment and "
                                "creating an empty one with starting offset 0");
            const std::string log =
                written("server.log", goodStartInMarch(4, 0, emptied + truncated) + goodStartInMarch(5, 0));
            return checkedJson({soundFiles(), log, written("a.txt", truncated)}).at("answers").at(0);
        };
        const Json same = answerAfterLossIn("t-0");
        QVERIFY2(same.at("answer") != "over" && has(same, "emptied a segment"), same.dump().c_str());
        const std::string unasked = answersIn(checkedJson({soundFiles(), "server.log"}));
        QVERIFY2(!unasked.empty() && !mentions(unasked, "over "), unasked.c_str());

        const Json other = answerAfterLossIn("u-0");
        QVERIFY2(other.at("answer") == "over" && has(other, "may have cost records"), other.dump().c_str());
    }

    void anOutageWithoutALoggedEndSaysHowToFindOut()
    {
        const std::string pasted = written("a.txt", "kafka.common.NoReplicaOnlineException: No replica for partition "
                                                    "[uws_topic,1] is alive. Live brokers are: [Set()]\n");
        const Json result =
            checkedJson({ticketFile("seed-incident", "data"), ticketFile("seed-incident", "server.log"), pasted});
        const Json& answer = result.at("answers").at(0);
        QCOMPARE(answer.at("answer"), "not-in-files");
        QVERIFY2(has(answer, "--unavailable-partitions"), answer.dump().c_str());
    }

    /// The log ends after the elections for partitions 0, 2 and 4.
    void electionsBeforeTheRegistrationNeedNoAction()
    {
        const std::string whole(asText(readFile(ticketFile("seed-incident", "server.log"))));
        const auto checkedWith = [](const std::string& log, int partition) {
            const std::string line = fmt::format(
                "kafka.common.NoReplicaOnlineException: No replica for partition [uws_topic,{}] is alive.\n",
                partition);
            return checkedJson(
                {ticketFile("seed-incident", "data"), written("server.log", log), written("a.txt", line)});
        };
        for (const int partition : {1, 2}) {
            const Json result = checkedWith(whole, partition);
            QCOMPARE(worstSeverityIn(result), "info");
            QVERIFY2(has(result.at("answers"), "needs no action"), result.at("answers").dump().c_str());
        }

        const std::string failedAgain =
            whole +
            "[2026-12-31 05:28:30,000] ERROR No replica for partition [uws_topic,1] is alive (state.change.logger)\n";
        QVERIFY(has(checkedWith(failedAgain, 1).at("answers"), "still a problem"));

        std::string allElected = whole;
        for (const int partition : {1, 3, 5}) {
            allElected += fmt::format("[2026-12-31 05:28:30,000] INFO Selected new leader and ISR {{}} for offline "
                                      "partition [uws_topic,{}] (kafka.controller.X)\n",
                                      partition);
        }
        QCOMPARE(answersIn(checkedWith(allElected, 2)), "over no-leader");
    }

    void aBriefStallOfAKraftControllerNeedsNoAction()
    {
        const std::string pasted = written("a.txt", "controller event queue overloaded. Timed out heartbeat\n");
        const Json answer = checkedJson({ticketFile("topics-deleted-by-operator", ""), pasted}).at("answers").at(0);
        QVERIFY2(has(answer, "needs no action") && has(answer, "newer server log") && !has(answer, "ZooKeeper"),
                 answer.dump().c_str());
    }

    void theBareWordsOfAFailedStartAreItsLine()
    {
        const std::string log = ticketFile("voters-changed", "server.log");
        const std::string pasted = written("pasted.txt", "Exiting Kafka due to fatal exception during startup.\n");
        QCOMPARE(runCli({"check", log, pasted}).exitCode, 1);
        QCOMPARE(incidentsAndSteps(checkedJson({log, pasted})), incidentsAndSteps(checkedJson({log})));
        QCOMPARE(checkedJson({ticketFile("voters-changed", ""), pasted}).at("answers").at(0).at("pasted"), true);
    }

    void aLineThatIsOverIsAnsweredBesideAnotherProblem()
    {
        copyTree(ticketFile("seed-incident", "data"), "data");
        std::filesystem::create_directory("data/backup");
        const CliRun run = runCli({"check", "data", ticketFile("seed-incident", "server.log")});
        QCOMPARE(run.exitCode, 1);
        QVERIFY2(mentions(run.out, "In your log: \"Corrupt index found\"") && mentions(run.out, "This is over."),
                 run.out.c_str());
        QVERIFY(mentions(run.out, "The problem above remains."));

        // An incident is the answer to the line that it quotes.
        const std::string quoting = runCli({"check", ticketFile("voters-changed", "")}).out;
        QCOMPARE(QString::fromStdString(quoting).count(QStringLiteral("Configured voter set")), 1);
    }

    void deletedIndexesAreOneIncident()
    {
        namespace fs = std::filesystem;
        copyTree(ticketFile("seed-incident", "data"), "data");
        for (const fs::path& file : std::vector<fs::path>(fs::recursive_directory_iterator("data"), {})) {
            if (file.string().ends_with("index")) {
                fs::remove(file);
            }
        }
        const Json incidents = checkedJson({"data"}).at("incidents");
        const auto isProblem = [](const Json& each) { return each.at("severity") != "info"; };
        QCOMPARE(std::count_if(incidents.begin(), incidents.end(), isProblem), 1);
        QVERIFY(has(incidents.at(0).at("title"), "5 more partitions"));
    }

    void dedicatedControllersAreNotCountedAsBrokers()
    {
        std::vector<std::string> command = {"check", "--depth", "glance"};
        for (const std::string host : {"kafka-1", "kafka-3", "controller-7", "controller-8", "controller-9"}) {
            command.push_back(ticketFile("rf1-old-copy", host));
        }
        const std::string out = runCli(command).out;
        QVERIFY2(out.starts_with("2 stopped brokers and 3 controllers, "), out.c_str());
    }

    void remarksOnSeveralPathsAreAllShown()
    {
        std::vector<std::string> command = {"check"};
        for (const std::string name : {"first", "second", "third"}) {
            copyTree(soundFiles() + "/t-0", name);
            command.push_back(name);
        }
        written("first/00000000000000000000.log", std::string(100, 'x'));
        const QString out = QString::fromStdString(runCli(command).out);
        QVERIFY2(out.count(QStringLiteral("as a copy of a partition")) == 3, qPrintable(out));
    }

    void theHostsOfAClusterShareOneLineAboveTheHeadline()
    {
        std::vector<std::string> command = {"check"};
        for (const char* const host : {"kafka-1", "kafka-2", "kafka-3"}) {
            command.push_back(ticketFile("zk-rolling-restart", host));
        }
        QCOMPARE(QString::fromStdString(runCli(command).out).count(QStringLiteral("Reading ")), 1);

        command.emplace_back("--verbose");
        QCOMPARE(QString::fromStdString(runCli(command).out).count(QStringLiteral("Reading ")), 4);
    }

    void aSymptomBelongsToItsProblem_data()
    {
        QTest::addColumn<QString>("line");
        QTest::newRow("ticket/zk-empty-last-isr")
            << "[2026-12-31 05:56:40,108] ERROR [Broker id=1] Received LeaderAndIsrRequest for partition prices-0 but "
               "cannot become follower since the new leader -1 is unavailable. (state.change.logger)\n";
        QTest::newRow("account/dir-not-on-the-volume-all-runs")
            << "[2026-12-29 10:06:13,712] WARN No meta.properties file under dir /var/lib/kafka/data/meta.properties "
               "(kafka.server.BrokerMetadataCheckpoint)\n";
    }

    void aSymptomBelongsToItsProblem()
    {
        QFETCH(QString, line);
        const Json result = checkedJson({fixture(QTest::currentDataTag()), written("a.txt", line.toStdString())});
        const Json& answer = result.at("answers").at(0);
        QCOMPARE(answer.at("pasted"), true);
        QVERIFY2(answer.at("incident").is_number(), answer.dump().c_str());
    }

    void anOldLossBecomesANote()
    {
        const std::string loss =
            lineOfMarch(4, 9,
                        "WARN [ReplicaFetcher replicaId=0, leaderId=1, fetcherId=0] Truncating t-0 "
                        "to offset 0 below high watermark 50");
        const auto checkedOn = [&](int day) {
            const std::string log = goodStartInMarch(4, 0) + loss + lineOfMarch(day, 30, "INFO Nothing to clean");
            return checkedJson({soundFiles(), written("server.log", log)});
        };
        QCOMPARE(worstSeverityIn(checkedOn(10)), "loss");
        QCOMPARE(worstSeverityIn(checkedOn(12)), "info");
        QCOMPARE(answersIn(checkedOn(12)), "over truncated-below-high-watermark");
    }

    void anExcerptChangesNoIncidentAndNoStep()
    {
        namespace fs = std::filesystem;
        Sample sample(12);
        for (const std::string& name : recordedIncidents()) {
            if (sample.skips()) {
                continue;
            }
            const std::string folder = fixture(name);
            std::optional<std::string> alone;
            for (const fs::directory_entry& file : fs::recursive_directory_iterator(folder)) {
                if (!file.path().filename().string().ends_with("server.log")) {
                    continue;
                }
                for (const std::string& entry : troubledEntriesOf(std::string(asText(readFile(file.path()))), 3)) {
                    alone = alone ? alone : incidentsAndSteps(checkedJson({folder}));
                    const std::string pasted = incidentsAndSteps(checkedJson({folder, written("pasted.txt", entry)}));
                    QVERIFY2(pasted == alone, fmt::format("{}\n{}\n{}\n{}", name, entry, pasted, *alone).c_str());
                }
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestLogAnswers)
#include "tst_log_answers.moc"
