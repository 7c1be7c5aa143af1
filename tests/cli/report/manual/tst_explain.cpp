// seglens explain: names from the manual, and log lines of real brokers checked against the files that caused them.

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include "core/base/pieces.h"
#include "core/case/log_messages/match_entry.h"
#include "core/case/log_messages/patterns.h"
#include "core/case/server_log/log_story.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/support/paths.h"

namespace {

std::string corruptIndexLine(const std::string& path, const std::string& base)
{
    return "Corrupt index found, index file (" + path + ") has non-zero size but the last offset is " + base +
           " which is no larger than the base offset " + base;
}

std::string hardWrapped(std::string_view line, std::size_t width, bool insideWords)
{
    std::string text;
    while (!line.empty()) {
        std::size_t end = std::min(width, line.size());
        if (!insideWords && end < line.size()) {
            end = std::min({line.rfind(' ', width), line.find(' ', width), line.size()});
        }
        text.append(insideWords ? "" : "> ").append(line.substr(0, end)).append("\r\n");
        line.remove_prefix(std::min(end + (insideWords ? 0 : 1), line.size()));
    }
    return text;
}

/// "dir/file state" of the first place, checked against the demo.
std::string inDemo(const std::string& what)
{
    const test::Json place =
        test::runCli({"explain", what, test::sourceDir() + "/resources/demo", "--json"}).json().at("places").at(0);
    const auto text = [&](const char* key) { return place[key].is_null() ? "" : place[key].get<std::string>(); };
    return text("dir") + "/" + text("file") + " " + text("state");
}

} // namespace

class TestExplain : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void linesOfRealBrokers_data()
    {
        QTest::addColumn<QByteArray>("row");
        const std::string table = test::asText(test::readFile(test::dataDir() + "/log-lines.tsv"));
        int number = 0;
        for (const std::string_view row : core::piecesOf(table, "\n")) {
            QTest::addRow("line %d", ++number) << QByteArray::fromStdString(std::string(row));
        }
    }

    void linesOfRealBrokers()
    {
        QFETCH(QByteArray, row);
        const auto cell = [cells = row.split('\t')](int column) { return cells.at(column).toStdString(); };
        const auto matches = core::scanPastedText(cell(4));
        QCOMPARE(matches.empty() ? "-" : matches[0].message->id, cell(0).c_str());
        if (cell(1) != "-") {
            const std::string dir =
                test::fixture("recovery/cases-" + cell(2)) + "/" + cell(2) + "/" + cell(3) + "/before";
            const test::CliRun run = test::runCli({"explain", cell(4), dir, "--release", cell(2), "--json"});
            QVERIFY2(run.json().at("places").at(0).at("state") == cell(1), (run.out + run.err).c_str());
        }
    }

    void wrappedLinesGiveTheSameAnswer_data() { linesOfRealBrokers_data(); }
    void wrappedLinesGiveTheSameAnswer()
    {
        QFETCH(QByteArray, row);
        const std::string line = row.split('\t').at(4).toStdString();
        const auto whole = core::scanPastedText(line);
        if (!whole.empty() && whole[0].message == &core::logMessage("cause-missing")) {
            return; // it is concluded from the run, and lines are joined only to match a pattern
        }
        for (const std::size_t width : {40U, 72U, 80U, 132U}) {
            for (const bool insideWords : {false, true}) {
                const std::string text = hardWrapped(line, width, insideWords);
                const auto matches = core::scanPastedText(text);
                const auto same = [&](const core::LogMatch& match) {
                    return match.message == whole[0].message && match.places == whole[0].places;
                };
                QVERIFY2(whole.empty() ? matches.empty() : std::ranges::any_of(matches, same), text.c_str());
            }
        }
    }

    void separateLinesAreNotJoined()
    {
        QVERIFY(
            core::scanPastedText("[2025-03-04 10:00:00,123] INFO Found 3 logs in the directory /var/lib/kafka/data\n"
                                 "[2025-03-04 10:00:00,124] DEBUG Truncated 0 invalid bytes at the end of segment\n")
                .empty());
    }

    void aSettingIsShownWithItsValue()
    {
        const auto valueOf = [](const std::string& name, const std::string& given) {
            const test::Json row = test::runCli({"explain", name, test::sourceDir() + "/resources/demo/orders-0",
                                                 "--config", given, "--json"})
                                       .json()
                                       .at("settings")
                                       .at(0);
            return row["name"].get<std::string>() + " " + row["value"].dump();
        };
        QCOMPARE(valueOf("log.retention.minutes", "log.retention.hours=2"), "retention.ms \"7200000\"");
        QCOMPARE(valueOf("segment.jitter.ms", "log.roll.jitter.hours=3"), "log.roll.jitter.hours \"3\"");
        QCOMPARE(valueOf("flush.ms", "log.roll.hours=3"), "flush.ms null");
    }

    void saysWhetherTheFileIsCorrupt()
    {
        const std::string corrupt = "orders-0/00000000000000001700.index";
        const std::string intact = "orders-0/00000000000000000554.index";
        const std::string elsewhere = "other-0/00000000000000001700.index";
        // Kafka's sanity check reads only the last entry, so it passes the demo's flipped bit.
        QCOMPARE(inDemo(corruptIndexLine("/var/kafka/" + corrupt, "1700")), corrupt + " not-found");
        QCOMPARE(inDemo(corruptIndexLine("…", "1700")), corrupt + " not-found");
        QCOMPARE(inDemo(corruptIndexLine("C:\\logs\\other-0\\00000000000000001700.index", "1700")),
                 elsewhere + " absent");
        QCOMPARE(inDemo(corruptIndexLine(intact, "554")), intact + " not-found");
        QCOMPARE(inDemo(corruptIndexLine("…", "254473")), std::string("/00000000000000254473.index absent"));
        QCOMPARE(inDemo("00000000000000001700.index"), corrupt + " confirmed");
        QCOMPARE(inDemo("idx-positions-not-increasing"), std::string("/ confirmed"));
        QCOMPARE(inDemo("Record batch for partition orders-0 at offset 600 is invalid, cause: Record is corrupt "
                        "(stored crc = 1, computed crc = 2)"),
                 std::string("orders-0/00000000000000000554.log not-found"));
    }

    void aLogFileIsSummarisedByRootCause()
    {
        std::string log = std::string(100'000, 'x') + "\n";
        for (int partition = 0; partition < 60; ++partition) {
            log += "[2025-03-04 10:00:00,123] ERROR Error while loading log dir /data/kafka-1\r\n"
                   "org.apache.kafka.common.KafkaException: failed\r\n\tat kafka.log.Log.load(Log.scala:1)\r\n"
                   "Caused by: java.nio.file.AccessDeniedException: /data/kafka-1/t-" +
                   std::to_string(partition) + "/00000000000000000007.log\r\n\t... 3 more\r\n";
        }
        const QTemporaryDir dir;
        const std::string path = dir.path().toStdString() + "/server.log";
        test::writeFile(path, test::ofText(log));
        const test::Json json = test::runCli({"explain", path, "--json"}).json();
        QCOMPARE(json["messages"].size(), 1U);
        QVERIFY(json["messages"][0]["id"] == "permission-denied");
        QVERIFY(json["messages"][0]["count"] == 60);
        QVERIFY(json["messages"][0]["firstLine"] == 2);
        QVERIFY(json["messages"][0]["morePlaces"] == true);
        QCOMPARE(json["places"].size(), 50U);
        QVERIFY(json["places"][49]["dir"] == "t-49");

        core::MessageScanner scanner;
        for (const char byte : log) {
            scanner.feed({&byte, 1});
        }
        QCOMPARE(scanner.finish().matches.at(0).count, 60);
    }

    void unknownTextIsNotRecognised()
    {
        for (const char* text : {"Scheduler thread woke up early", "the index is corrupt",
                                 "INFO Deleted offset index /data/t-0/00000000000000000000.index", " "}) {
            QCOMPARE(test::runCli({"explain", text}).exitCode, 1);
            QVERIFY2(test::runCli({"explain", text, "--json"}).json().at("recognised") == false, text);
        }
    }

    void pastedMessagesOfPublicThreads()
    {
        const std::string table = test::asText(test::readFile(test::dataDir() + "/pasted-messages.jsonl"));
        for (const std::string_view line : core::piecesOf(table, "\n")) {
            const test::Json row = test::Json::parse(line);
            const test::CliRun run = test::runCli({"explain", row["line"].get<std::string>()});
            const QRegularExpression cause(QString::fromStdString(row["answerMentions"].get<std::string>()),
                                           QRegularExpression::CaseInsensitiveOption);
            QVERIFY2(run.exitCode == 0 && QString::fromStdString(run.out).contains(cause), std::string(line).c_str());
        }
    }

    void theMostSpecificMessageWins_data()
    {
        QTest::addColumn<QByteArray>("text");
        const auto row = [](const char* id, const char* text) { QTest::newRow(id) << QByteArray(text); };
        row("dump-first-batch", "Non-consecutive offsets in /d/t-0/00000000000000000005.log\n  -1 is followed by 5\n");
        row("dump-offset-gap", "Non-consecutive offsets in /d/t-0/00000000000000000005.log\n  -1 is followed by 5\n"
                               "  7 is followed by 9\n");
        row("file-in-use", "ERROR Error while deleting segments (kafka.server.LogDirFailureChannel)\n"
                           "java.nio.file.FileSystemException: D:\\k\\t-0\\0.log: Der Prozess kann nicht zugreifen");
        row("io-error", "ERROR A wording of the future\njava.lang.RuntimeException: x\n"
                        "Caused by: java.nio.file.FileSystemException: /d/t-0: Ein-/Ausgabefehler");
        row("own-host-unknown", "java.net.UnknownHostException: alder: alder: Name or service not known");
        row("host-unknown", "java.net.UnknownHostException: alder: Name or service not known");
        row("leader-cannot-move",
            "Failed to elect leader for partition t-0 under strategy PreferredReplicaPartitionLeaderElectionStrategy");
        row("unsupported-file-system", "java.nio.file.AccessDeniedException: /d/t-0 -> /d/t-0.5f-delete");
        row("file-missing", "ERROR Cannot open\njava.nio.file.NoSuchFileException: /tmp/server.jks");
        row("zookeeper-cluster-changed",
            "kafka.common.InconsistentClusterIdException: The Cluster ID a doesn't match stored clusterId Some(b) in "
            "meta.properties. The broker is trying to join the wrong cluster. Configured zookeeper.connect may be "
            "wrong.");
        row("broker-id-changed", "kafka.common.InconsistentBrokerIdException: Configured broker.id 2 doesn't match "
                                 "stored broker.id Some(1) in meta.properties.");
        row("codec-library", "ERROR Error processing append operation on partition t-3\n"
                             "java.lang.UnsatisfiedLinkError: /tmp/libsnappyjava.so: Error loading shared library");
        row("cleaner-offset-overflow",
            "ERROR [kafka-log-cleaner-thread-0], Error due to\njava.lang.IllegalArgumentException: requirement "
            "failed: largest offset in message set can not be safely converted to relative offset.");
        row("append-undecodable", "ERROR Error processing append operation on partition t-3\n"
                                  "org.apache.kafka.common.KafkaException: Failed to decompress record stream");
        row("offsets-expired", "INFO [GroupMetadataManager brokerId=1] Removed 12 expired offsets in 3 milliseconds.");
        row("-", "INFO [GroupMetadataManager brokerId=1] Removed 0 expired offsets in 3 milliseconds.");
    }

    void theMostSpecificMessageWins()
    {
        QFETCH(QByteArray, text);
        const auto matches = core::scanPastedText(text.toStdString());
        QVERIFY(matches.size() <= 1);
        QCOMPARE(matches.empty() ? "-" : matches[0].message->id, QTest::currentDataTag());
    }

    void namesHaveEntries()
    {
        for (const auto& [name, words] : {std::pair{"idx-missing", ".index"},
                                          {"lastOffsetDelta", "int32 @23"},
                                          {"log.retention.hours", "retention.ms"},
                                          {"High Watermark", "in-sync"},
                                          {"t-0/00000000000000000005.timeindex", "Time index"},
                                          {"00000000000000000005.log.swap", "compaction"},
                                          {"start-up 3.4", "recovery point"}}) {
            const test::CliRun run = test::runCli({"explain", name});
            QCOMPARE(run.exitCode, 0);
            QVERIFY2(run.out.find(words) != std::string::npos, name);
        }
    }

    void everyMessageIsReachableAndNamesExistingFindings()
    {
        for (const core::LogMessage* message : core::logMessages()) {
            for (const std::string_view pattern : message->patterns) {
                if (message->onlyIf != nullptr) { // cli.evidence has lines with its values
                    continue;
                }
                QByteArray line = QByteArray::fromStdString(core::withoutLabels(pattern));
                line.replace("*", " x ").replace("{dir}", "t-0").replace("{segment}", "7").replace("{offset}", "9");
                line.replace("{n}", "3").replace("{count}", "3").replace("{name}", "g").replace("{same}", "g");
                line.replace("{end}", "");
                const auto matches = core::scanPastedText(line.toStdString());
                QVERIFY2(matches.size() == 1 && matches[0].message == message, line.constData());
                for (int indent = 1; indent <= 4; ++indent) { // only every fourth position is looked at
                    const std::string indented = (QByteArray(indent, '#') + line).toStdString();
                    QVERIFY2(core::matchEntry(indented, core::Fallbacks::Try).message ==
                                 core::matchEntry(line.toStdString(), core::Fallbacks::Try).message,
                             indented.c_str());
                }
            }
            for (const std::string_view id : core::piecesOf(message->findings.ids, " ")) {
                QVERIFY2(id.empty() || core::findCheck(id) != nullptr, std::string(id).c_str());
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestExplain)
#include "tst_explain.moc"
