// What a report adds for a ticket: its claims are compared with check, real brokers, coreutils and a real repair.

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

#include "tests/cli/cli_run.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/bytes.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/partition_builder.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"

namespace {

/// A private copy of a log dir, with its own backups.
struct TicketCase {
    explicit TicketCase(const std::string& source = test::sourceDir() + "/resources/demo")
    {
        test::copyTree(source, logs);
    }

    std::string report(const std::string& name, std::vector<std::string> options = {}) const
    {
        options.insert(options.begin(), {"report", logs, "-o", root + "/" + name, "--backup", root + "/backup"});
        const test::CliRun run = test::runCli(options);
        return run.exitCode == 0 ? test::asText(test::readFile(root + "/" + name)) : run.err;
    }
    test::Json json(const std::string& length = "standard") const
    {
        return test::Json::parse(report("r.json", {"--length", length})).at("report");
    }

    test::CliRun execute(const std::string& command) const
    {
        std::vector<std::string> args;
        for (const QString& word : QProcess::splitCommand(QString::fromStdString(command)).mid(1)) {
            args.push_back((word.startsWith(u"salvaged-") ? root + "/" : "") + word.toStdString());
        }
        if (args.front() == "records") {
            args.erase(std::ranges::find(args, ">"), args.end());
        } else {
            args.insert(args.end(), {"--yes", "--backup", root + "/backup"});
        }
        return test::runCli(args);
    }

    /// For a step that is not one of Seglens, such as moving the files out of a mount point.
    bool succeedsInShell(const std::string& command) const
    {
        QProcess shell;
        shell.setWorkingDirectory(folder.path());
        shell.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        shell.start(QStringLiteral("sh"), {QStringLiteral("-c"), QString::fromStdString(command)});
        return shell.waitForFinished() && shell.exitStatus() == QProcess::NormalExit && shell.exitCode() == 0;
    }

    QTemporaryDir folder;
    std::string root = folder.path().toStdString();
    std::string logs = root + "/logs";
};

} // namespace

class TestReportTicket : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyFormatSaysTheSame()
    {
        const TicketCase demo;
        const std::string sha256 = demo.json().at("checksums").at(0).at("sha256");
        for (const char* name : {"r.html", "r.md", "r.json"}) {
            const std::string page =
                demo.report(name, {"--length", "full", "--ticket", "CASE-4711", "--note", "since Monday"});
            for (const char* words : {"CASE-4711", "since Monday", "SglnsDemoCluster00001A", "g3dBLaLo9nzT90wSbReR8g",
                                      "--lossless", "Kafka 3.3 supports at most 7", sha256.c_str()}) {
                QVERIFY2(page.find(words) != std::string::npos, words);
            }
        }
    }

    /// The finding and its consequence are each printed once, so their sentences are counted.
    void evidenceShowsTheDamageAmongManySegments()
    {
        test::PartitionBuilder builder;
        for (int segment = 0; segment < 60; ++segment) {
            builder.segment().records(5, 1000).records(5, 1000);
        }
        test::FileMap files = builder.cleanMarker(false).recoveryPoint(0).files();
        files.erase(builder.path(300, ".index"));
        test::flipBit(files.at(builder.path(500, ".log")), 200);
        test::patch32(files.at(builder.path(400, ".index")), 4, 77);
        const QTemporaryDir source;
        test::writeFiles(source.path().toStdString(), files);
        const TicketCase damaged(source.path().toStdString());
        const QString text = QString::fromStdString(damaged.report("r.md", {"--length", "full"}));
        const QString segments = text.section(QStringLiteral("File sizes in bytes"), 1);
        const auto rowOf = [&segments](int base) { return segments.indexOf(QStringLiteral("\n| %1 |").arg(base)); };
        QVERIFY(rowOf(0) > 0 && rowOf(0) < rowOf(300) && rowOf(300) < rowOf(500));
        QVERIFY(text.contains(u"| Truncate | 00000000000000000500.log |"));
        QCOMPARE(QString::fromStdString(damaged.report("r.md"))
                     .count(QStringLiteral("CRC mismatch in the batch at position 0")),
                 1);
        QCOMPARE(text.count(QStringLiteral("so all later segments are deleted")), 1);
        QVERIFY(text.contains(u"| 0 | 00 00 00 00 00 00 01 F4 ")); // the header of the batch with offset 500
        QVERIFY(text.contains(u"| 0 | 00 00 00 09 00 00 00 4D | offset 409 is at position 77 | is |"));
        const QString chart = QString::fromStdString(damaged.report("r.html", {"--length", "full"}))
                                  .section(QStringLiteral("<title>Index density"), 1)
                                  .section(QStringLiteral("</svg>"), 0, 0);
        QVERIFY(chart.contains(u">1 wrong entry<") && chart.contains(u">Missing<"));
    }

    /// Each batch exceeds the interval of 4 KiB, so all but the first get an entry. A gap is one batch: a header of 61
    /// bytes, a value of 6,144, and 11 for the key and the other fields of the record.
    void fullReportHasTheHistogramOfGaps()
    {
        test::PartitionBuilder builder;
        builder.segment().records(1, 6144).records(1, 6144);
        test::SegmentBuilder& largest = builder.segment();
        for (int batch = 0; batch < 38; ++batch) {
            largest.records(1, 6144);
        }
        largest.records(1, 102'400).records(1, 6144);
        const QTemporaryDir source;
        test::writeFiles(source.path().toStdString(), builder.files());

        const TicketCase healthy(source.path().toStdString());
        const QString chart = QString::fromStdString(healthy.report("r.html", {"--length", "full"}))
                                  .section(QStringLiteral("<title>Gaps between the index entries of segment 2<"), 1)
                                  .section(QStringLiteral("</svg>"), 0, 0);
        QVERIFY2(chart.contains(u">Offset index: median 6,216 bytes<") && chart.contains(u">38<"), qPrintable(chart));
        QVERIFY2(chart.contains(u">Not drawn: 1 gap of 100"), qPrintable(chart));
    }

    void pageOneTellsTheIncidentsOfCheck()
    {
        const TicketCase corrupt(test::fixture("recovery/cases-4.4.0") + "/4.4.0/crc-s1-first-unclean/before");
        const std::string page = corrupt.report("r.html");
        const test::Json incident = test::runCli({"check", corrupt.logs, "--json"}).json().at("incidents").at(0);
        std::size_t at = 0;
        for (const std::string& part :
             {incident.value("title", "?"), std::string("The cause"), std::string("<svg class=\"timeline"),
              std::string(">49–"), std::string("–180<"), std::string("What to do"), std::string("seglens repair logs"),
              std::string("Not checked: "), std::string("<nav>"), std::string("batch-crc-mismatch")}) {
            at = page.find(part, at);
            QVERIFY2(at != std::string::npos, part.c_str());
        }
        for (const char* const noise : {"SHA-256", "Startup by Kafka version", ">Rule<", "more finding"}) {
            QVERIFY2(!test::mentions(page, noise), noise);
        }
    }

    /// The drill cut the logs of two real brokers at 8500 and 8700; the third one ends at 8800.
    void filesAndResultsGiveTheSamePicture()
    {
        const QTemporaryDir folder;
        const std::string root = folder.path().toStdString() + "/";
        const std::string drill = test::fixture("drills/d-torn-tails") + "/";
        std::vector<std::string> merge = {"report", "--from", "-o", root + "results.html"};
        for (const std::string broker : {"kafka-1", "kafka-2", "kafka-3"}) {
            merge.push_back(root + broker);
            test::writeFile(merge.back(),
                            test::ofText(test::runCli({"check", "--jsonl", "--depth", "walk", drill + broker}).out));
        }
        test::runCli(merge);
        test::runCli({"report", drill, "--depth", "walk", "--length", "short", "-o", root + "files.html"});
        for (const char* const name : {"files.html", "results.html"}) {
            const std::string page = test::asText(test::readFile(root + name));
            const bool merged = name == std::string_view("results.html");
            std::size_t at = 0;
            for (const char* const part :
                 {"\"lacked 8500 8799\"", merged ? ">≤300 missing<" : ">300 corrupt<", "\"lacked 8700 8799\"",
                  "\"discardable 8500 8699\"", ">300 at risk<", "8500–8799",
                  merged ? "tar -cSf" : "Saved by the repair", "seglens repair "}) {
                at = page.find(part, at);
                QVERIFY2(at != std::string::npos, (std::string(name) + part).c_str());
            }
        }
    }

    void pageOneNamesTheGroupsThatStillNeedTheRecords()
    {
        const std::string page = TicketCase(test::fixture("drills/d-torn-tails")).report("r.html");
        QVERIFY(page.find("Groups billing and ") < page.find(">If no: "));
        QVERIFY(test::mentions(page, ">If no: "));
    }

    void pageOneSaysHowToGetUnsentRecordsChecked()
    {
        const std::string page =
            test::runCli({"report", test::fixture("ticket/harmless") + "/harmless/first.tgz", "-o", "-"}).out;
        QVERIFY2(page.find("send it with the collector") < page.find("# Evidence"), page.c_str());
    }

    void emptyPartitionsAreFolded()
    {
        const TicketCase demo;
        const std::size_t before = demo.report("r.md").size();
        std::filesystem::remove_all(demo.logs + "/__cluster_metadata-0"); // which would make the new ones stray
        test::writeFile(demo.logs + "/meta.properties", test::ofText("version=0\nbroker.id=1\n"));
        for (int i = 0; i < 50; ++i) {
            const std::string dir = demo.logs + "/idle-" + std::to_string(i);
            std::filesystem::create_directory(dir);
            for (const char* const ending : {"log", "index", "timeindex"}) {
                test::writeFile(dir + "/00000000000000000000." + ending, {});
            }
        }
        const std::string page = demo.report("r.md", {"--length", "full"});
        QVERIFY2(test::mentions(page, "50 empty partitions") &&
                     !QString::fromStdString(page).contains(QRegularExpression(QStringLiteral("#+ idle-\\d"))),
                 page.c_str());
        QVERIFY(demo.report("r.md").size() < before * 5 / 4);
    }

    void aLossThatACopyExplainsIsConditional()
    {
        const std::string page = TicketCase(test::fixture("incidents/single-replica-loss")).report("r.md");
        QVERIFY2(test::mentions(page, "copy?** ") && test::mentions(page, "The records, if the answer is no"),
                 page.c_str());
        QVERIFY2(test::mentions(page, "No, or not sure: the last 3 records of orders-0 are missing"), page.c_str());
    }

    /// The headline is about orders-1, which lacks as many records on one broker.
    void aLossOfAnotherPartitionNamesIt()
    {
        const std::string page = TicketCase(test::fixture("account/old-segments-deleted-spread")).report("r.md");
        for (const char* const words : {"In addition, up to 2,040 records in users-0 are lost", "Offsets: users-0: "}) {
            QVERIFY2(test::mentions(page, words), page.c_str());
        }
    }

    void aPartitionSectionHasTheLogStartOffset()
    {
        QVERIFY(test::mentions(TicketCase().report("r.md", {"--length", "full"}), "- Log start offset: 0\n"));
    }

    void localPathsOnlyOnRequest_data()
    {
        QTest::addColumn<QString>("folder");
        QTest::addColumn<QString>("input");
        QTest::newRow("log dir") << "private"
                                 << "logs";
        QTest::newRow("partition") << "private"
                                   << "logs/orders-0/";
        QTest::newRow("dots") << "private"
                              << "logs/orders-0/..";
        QTest::newRow("quoted") << "private o'brien"
                                << "logs";
        QTest::newRow("escaped") << "private\t\\"
                                 << "logs";
    }

    void localPathsOnlyOnRequest()
    {
        QFETCH(QString, folder);
        QFETCH(QString, input);
        const QTemporaryDir root;
        const std::string place = root.filePath(folder).toStdString();
        std::filesystem::create_directory(place);
        test::copyTree(test::sourceDir() + "/resources/demo", root.path().toStdString() + "/logs");
        std::filesystem::rename(root.path().toStdString() + "/logs", place + "/logs");
        test::writeFile(place + "/s.properties", test::ofText("log.retention.hours=-1"));
        std::vector<std::string> args = {"report",
                                         place + "/" + input.toStdString(),
                                         "-o",
                                         "-",
                                         "--length",
                                         "full",
                                         "--config-file",
                                         place + "/s.properties"};
        const QString page = QString::fromStdString(test::runCli(args).out);
        QVERIFY2(page.contains(QRegularExpression(QStringLiteral("seglens repair \\$?'?logs\\b"))), qPrintable(page));
        QVERIFY2(!page.contains(u"private") && !page.contains(root.path()), qPrintable(page));
        args.emplace_back("--local-paths");
        QVERIFY(test::mentions(test::runCli(args).out, root.path().toStdString() + "/private"));
    }

    void theShortFormIsPrintedInChinese()
    {
        const TicketCase demo;
        const std::string out =
            test::runCli({"report", demo.logs, "-o", "-", "--length", "short", "--lang", "zh_CN"}).out;
        QVERIFY2(test::mentions(out, "处理步骤") && std::ranges::count(out, '\n') < 60, out.c_str());
        QCOMPARE(test::runCli({"report", demo.logs, "-o", "-", "--json"}).exitCode, 2);
    }

    void sha256sumAcceptsTheChecksums()
    {
        const TicketCase demo;
        const QStringList lines = QString::fromStdString(demo.report("r.md", {"--length", "full"}))
                                      .section(QStringLiteral("```\n"), -2, -2)
                                      .split(u'\n');
        QVERIFY(lines.filter(u"orders-0/00000000000000001700.index").size() == 1);
        QProcess tool;
        tool.setWorkingDirectory(QString::fromStdString(demo.logs));
        tool.start(QStringLiteral("sha256sum"), {QStringLiteral("--check"), QStringLiteral("--strict")});
        tool.write(lines.join(u'\n').toUtf8());
        tool.closeWriteChannel();
        QVERIFY(tool.waitForFinished());
        QCOMPARE(tool.exitCode(), 0);
    }

    void aRepairIsShownUntilItIsUndone()
    {
        const TicketCase demo;
        const test::Json before = demo.json("short");
        QCOMPARE(demo.execute(before.at("commands").at(0)).exitCode, 0);
        const test::Json after = demo.json("short");
        QVERIFY(after["commands"].empty() && after["verdict"]["severity"].is_null());
        QCOMPARE(after["beforeRepair"].dump(), before["verdict"]["sentence"].dump());
        QCOMPARE(after["repairs"].at(0)["steps"].at(0)["path"], "orders-0/00000000000000001700.index");
        QCOMPARE(demo.execute("seglens undo " + demo.logs).exitCode, 0);
        QVERIFY(demo.json("short")["repairs"].empty());
    }

    void theVerdictBeforeTheLastRepairIsKept()
    {
        const TicketCase demo;
        const std::string log = demo.logs + "/orders-0/00000000000000000554.log";
        std::vector<std::byte> bytes = test::readFile(log);
        bytes.at(100) ^= std::byte{0xFF};
        test::writeFile(log, bytes);
        const test::Json commands = demo.json("short")["commands"];
        test::Json before;
        QVERIFY(commands.at(0).get<std::string>().starts_with("seglens records "));
        for (const std::size_t i : {1U, 2U}) { // the demo's index, then the batch
            before = demo.json("short");
            const test::CliRun run = demo.execute(commands.at(i));
            QVERIFY2(run.exitCode == 0, run.err.c_str());
        }
        const test::Json after = demo.json("short");
        QVERIFY(after["incidents"].dump().find("batch-crc-mismatch") == std::string::npos);
        QCOMPARE(after["beforeRepair"].dump(), before["verdict"]["sentence"].dump());
    }

    /// The segment of offsets 7812 to 9377 is gone, and zeros cover 11710 to 11810. The replica has the timestamps.
    void pageOneLeadsWithTheLoss()
    {
        const TicketCase copy(test::fixture("account/pictured") + "/pictured/data");
        const std::vector<std::string> rows = {"7812–9377", "11810", "2026-12-28 between 12:13 and 13:35 UTC",
                                               " and between 15:25 and 15:31 UTC"};
        const auto verifySays = [&](const std::string& page, std::vector<std::string> parts) {
            parts.insert(parts.begin() + 1, rows.begin(), rows.end());
            std::size_t at = 0;
            for (const std::string& part : parts) {
                at = page.find(part, at);
                QVERIFY2(at != std::string::npos, (part + page).c_str());
            }
        };
        verifySays(copy.report("r.md"),
                   {"**1,667 records in orders-0 are lost unless you have a copy.", "batchLength", "5169", "1073"});
        QCOMPARE(copy.execute("seglens repair " + copy.logs + " --accept-loss").exitCode, 0);
        verifySays(copy.report("r.md", {"--length", "short"}),
                   {"**Partition orders-0 is repaired. 1,667 records are permanently lost.** The other 9,934 records",
                    "Missing segment.", "The repair restored 17 records by correcting the corrupt data."});
        // The copy lacks its metadata log, so nothing proves the start.
        QVERIFY(test::mentions(copy.report("r.md"), "The start of broker 1 is not proven safe."));
        QVERIFY(!test::mentions(copy.report("r.md"), "Start broker 1."));
        const std::string html = copy.report("r.html");
        QVERIFY(test::mentions(html, "verdict loss") && html.find(">17 corrupt<") < html.find(">17 restored<"));

        // Once retention has passed the gaps, only the journal knows of them.
        for (const auto& entry : std::filesystem::directory_iterator(copy.logs + "/orders-0")) {
            if (entry.path().filename() < "00000000000000012497") {
                std::filesystem::remove(entry.path());
            }
        }
        test::writeFile(copy.logs + "/orders-0/leader-epoch-checkpoint", test::ofText("0\n1\n0 12497\n"));
        verifySays(copy.report("r.md", {"--length", "short"}), {"1,667 records are permanently lost."});
    }

    void pageOneDoesNotCallARestoreALoss()
    {
        const std::string pictured = test::fixture("account/pictured") + "/pictured";
        const TicketCase copy(pictured + "/data");
        QCOMPARE(copy.execute("seglens repair " + copy.logs + " --replica " + pictured + "/replica/orders-0").exitCode,
                 0);
        const std::string page = copy.report("r.md", {"--length", "short"});
        QVERIFY2(test::mentions(page, "The repair discarded no records.") &&
                     test::mentions(page, "The repair restored 1,6") &&
                     test::mentions(page, " from another replica.") && !test::mentions(page, "lost"),
                 page.c_str());
    }

    void anIndexEntryHasItsRightValue()
    {
        const std::string page = TicketCase().report("r.md");
        const QRegularExpression wrongThenRight(
            QStringLiteral("position 31228 . is .\\n.* position 14844 . should be"));
        QVERIFY2(QString::fromStdString(page).contains(wrongThenRight), page.c_str());
        QVERIFY2(test::mentions(page, "A fetch of offsets ") && !test::mentions(page, "coordinator"), page.c_str());
    }

    void theCommandsWork_data()
    {
        QTest::addColumn<QString>("logDir");
        const QDir cases(QString::fromStdString(test::fixture("recovery/cases-4.4.0") + "/4.4.0"));
        test::Sample sample(32);
        for (const QString& name : cases.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            if (!sample.skips() || name == u"crc-s1-first-unclean") {
                QTest::newRow(qPrintable(name)) << cases.filePath(name) + QStringLiteral("/before");
            }
        }
    }

    void theCommandsWork()
    {
        QFETCH(QString, logDir);
        const TicketCase copy(logDir.toStdString());
        const test::Json report = copy.json("short");
        QCOMPARE(report["verdict"]["action"].dump(),
                 test::runCli({"check", copy.logs, "--json"}).json()["verdict"]["action"].dump());
        for (const std::string command : report["commands"]) {
            if (!command.starts_with("seglens ")) {
                QVERIFY2(copy.succeedsInShell(command), command.c_str());
                continue;
            }
            const test::CliRun run = copy.execute(command);
            QVERIFY2(run.exitCode <= 1, (command + run.err).c_str());
        }
        if (const test::Json after = copy.json("short");
            after["beforeRepair"].is_string() && after["repairs"].size() == 1) {
            // Whoever has repaired has answered the question about a copy, so that is not asked again.
            const QString asked = QString::fromStdString(report["verdict"]["sentence"].get<std::string>());
            const QString answered = asked.section(QStringLiteral("? If not, "), -1);
            QCOMPARE(QString::fromStdString(after["beforeRepair"].get<std::string>()).toLower(), answered.toLower());
        }
    }

    void versionsAreCompared()
    {
        // A broker of 4.4.0 kept 49 of the 181 records.
        const TicketCase corrupt(test::fixture("recovery/cases-4.4.0") + "/4.4.0/crc-s1-first-unclean/before");
        QCOMPARE(corrupt.json()["logDirs"][0]["versions"][0]["lostRecords"], 132);
        const TicketCase demo;
        const test::Json versions = demo.json()["logDirs"][0]["versions"];
        QCOMPARE(versions.size(), 5U);
        for (const test::Json& version : versions) {
            const int exitCode = test::runCli({"preview", demo.logs, "--release", version["release"]}).exitCode;
            QVERIFY2((exitCode == 0) == (version["outcome"] == "started"), version.dump().c_str());
        }
    }

    void eachBrokerHasItsOwnCheckpoints()
    {
        const QTemporaryDir cluster;
        for (const std::string id : {"1", "2"}) {
            const std::string dir = cluster.path().toStdString() + "/broker" + id;
            test::copyTree(test::sourceDir() + "/resources/demo", dir);
            test::writeFile(dir + "/meta.properties",
                            test::ofText("version=1\ncluster.id=SglnsDemoCluster00001A\nnode.id=" + id + "\n"));
            test::writeFile(dir + "/replication-offset-checkpoint", test::ofText("0\n1\norders 0 300" + id + "\n"));
        }
        const std::string page = TicketCase(cluster.path().toStdString()).report("r.md", {"--length", "full"});
        for (const char* words : {"Broker ID: 1, 2", "| broker1/orders-0 | 0 | 3369 | 3369 | 3001 |",
                                  "| broker2/orders-0 | 0 | 3369 | 3369 | 3002 |", "seglens repair logs --lossless"}) {
            QVERIFY2(page.find(words) != std::string::npos, words);
        }
    }
};

QTEST_GUILESS_MAIN(TestReportTicket)
#include "tst_report_ticket.moc"
