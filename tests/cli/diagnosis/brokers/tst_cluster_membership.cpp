// Nodes that do not fit their cluster, on the files of real clusters with dedicated controllers.

#include <QTest>

#include <fmt/format.h>

#include "tests/cli/ticket_cluster.h"

using namespace test;
namespace fs = std::filesystem;

class TestClusterMembership : public QObject, TicketCluster {
    Q_OBJECT

    static constexpr const char* kRightId = "c2VnbGVucy1kcmlsbHMtMQ";
    static constexpr const char* kWrongId = "AAAAbGVucy1kcmlsbHMtMQ";

    static void replaceInFile(const std::string& file, const std::string& from, const std::string& to)
    {
        QString text = QString::fromStdString(asText(readFile(file)));
        text.replace(QString::fromStdString(from), QString::fromStdString(to));
        writeFile(file, ofText(text.toStdString()));
    }

    /// Writes meta.properties as kafka-storage.sh format does. Like that tool, it does not replace one.
    static void format(const std::string& logDir, int node, const std::string& clusterId, char directoryLetter)
    {
        QVERIFY(!fs::exists(logDir + "/meta.properties"));
        fs::create_directories(logDir);
        writeFile(logDir + "/meta.properties",
                  ofText("version=1\nnode.id=" + std::to_string(node) + "\ncluster.id=" + clusterId +
                         "\ndirectory.id=" + std::string(21, directoryLetter) + "Q\n"));
    }

    /// Returns the paths of the archives.
    static std::string packEachHost()
    {
        std::string archives;
        for (const fs::directory_entry& host : fs::directory_iterator("case")) {
            const std::string name = host.path().filename();
            if (host.is_directory() && std::system(fmt::format("tar -cf {0}.tar -C case {0}", name).c_str()) == 0) {
                archives += ' ' + name + ".tar";
            }
        }
        return archives;
    }

    /// Replaces placeholders with paths, as the user is told to.
    static Json filledIn(const Json& steps, const std::map<std::string, std::string>& paths)
    {
        QString text = QString::fromStdString(steps.dump());
        for (const auto& [placeholder, path] : paths) {
            text.replace(QString::fromStdString(placeholder), QString::fromStdString(path));
        }
        return Json::parse(text.toStdString());
    }

    /// Checks each host by itself, and returns the merged report.
    static Json mergedReport(const std::string& options = {})
    {
        std::string results;
        for (const fs::directory_entry& host : fs::directory_iterator("case")) {
            const std::string name = host.path().filename();
            if (host.is_directory()) {
                writeFile(name + ".jsonl", ofText(run(fmt::format("check --jsonl case/{} {}", name, options)).out));
                results += ' ' + name + ".jsonl";
            }
        }
        return run("report --json --from" + results).json();
    }

    static void catchUp(const std::string& voter)
    {
        fs::remove_all("case/" + voter + "/data/__cluster_metadata-0");
        copyTree("case/kafka-2/data/__cluster_metadata-0", "case/" + voter + "/data/__cluster_metadata-0");
    }

private Q_SLOTS:
    void newDiskWithRandomIdIsFormattedAgainAndRestored_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QStringList>("without");
        QTest::addColumn<bool>("inferred");
        const QString settings = QStringLiteral("server.properties");
        const QString logs = QStringLiteral("logs");
        for (const char* const name : {"new-cluster-id", "new-cluster-id-after-start"}) {
            const QString fixtureName = QString::fromUtf8(name);
            QTest::addRow("%s", name) << fixtureName << QStringList() << false;
            QTest::addRow("%s, server logs", name) << fixtureName << QStringList{settings} << false;
            QTest::addRow("%s, data only", name) << fixtureName << QStringList{settings, logs} << true;
        }
    }

    void newDiskWithRandomIdIsFormattedAgainAndRestored()
    {
        QFETCH(QString, name);
        QFETCH(QStringList, without);
        QFETCH(bool, inferred);
        take(name.toStdString());
        for (const QString& entry : without) {
            removeFromHosts(entry.toStdString());
        }

        const CheckAnswer wrong = check();
        const Json incident = wrong.json().at("incidents").at(0);
        QVERIFY(causeOf(incident, wrong.json()).at("id") == "cluster-id-wrong");
        QVERIFY(incident.at("severity") == "fatal" && (incident.at("certainty") == "inferred") == inferred);
        QVERIFY(wrong.evidence("cluster-id-wrong").at("clusterId") == kRightId);
        QVERIFY(mentions(wrong.steps().dump(), std::string("format --cluster-id=") + kRightId));
        QVERIFY(mentions(stepKinds(wrong.steps()), "hold") && !mentions(stepKinds(wrong.steps()), "start"));

        QCOMPARE(followShellCommands(wrong.steps()), "");
        format("case/kafka-2/data", 2, kRightId, 'a');
        format("case/kafka-2/data2", 2, kRightId, 'b');
        const CheckAnswer formatted = check();
        QVERIFY(!formatted.has("cluster-id-wrong") && !formatted.has("logged-failure"));

        QCOMPARE(followRepairs(formatted.steps()), "");
        for (const char* const partition : {"orders-0", "orders-1", "orders-2", "pay-0", "late-0"}) {
            QCOMPARE(logBytes("kafka-2", partition), logBytes("kafka-3", partition));
        }
    }

    void remainsOfAFormatDoNotHideTheEmptyDisks()
    {
        take("new-cluster-id");
        const Json steps = check().steps();
        QCOMPARE(followShellCommands(steps), "");
        QVERIFY(check().finding("replica-log-dir-empty").at("severity") == "loss");

        // Running the command again must not replace the backup.
        QVERIFY(!followShellCommands(steps).empty());
        QCOMPARE(std::system("grep -q node.id=2 case/kafka-2/data-old.seglens.*/meta.properties"), 0);

        for (const std::string disk : {"case/kafka-2/data", "case/kafka-2/data2"}) {
            fs::remove_all(disk);
            fs::create_directory(disk);
            fs::copy("case/kafka-1/data/.kafka_cleanshutdown", disk);
        }
        for (const std::string& paths : {std::string("case"), packEachHost()}) {
            const CheckAnswer answer = check(paths);
            QVERIFY(answer.has("replica-log-dir-empty") && stepKinds(answer.steps()).starts_with("hold"));
        }

        // Formatting keeps the hidden file.
        format("case/kafka-2/data", 2, kRightId, 'a');
        format("case/kafka-2/data2", 2, kRightId, 'b');
        QCOMPARE(followRepairs(check().steps()), "");
        QCOMPARE(logBytes("kafka-2", "orders-0"), logBytes("kafka-3", "orders-0"));
    }

    void eachDiskInAnArchiveHasItsPathOnTheHost()
    {
        take("new-cluster-id");
        const Json steps = check(packEachHost()).steps();
        QCOMPARE(steps.at(1).at("host"), "broker 2");
        QVERIFY(mentions(steps.at(2).dump(), "/srv/kafka/d08/kafka-2/data2"));
        const Json filled =
            filledIn(Json::array({steps.at(1), steps.at(2)}), {{"sudo ", ""}, {"/srv/kafka/d08/", "case/"}});
        QVERIFY(!mentions(filled.dump(), "/srv/"));
        QCOMPARE(followShellCommands(filled), "");
        QVERIFY(!fs::exists("case/kafka-2/data/meta.properties") && !fs::exists("case/kafka-2/data2/meta.properties"));
    }

    void controllerWithRandomIdIsNamed()
    {
        take("new-cluster-id");
        fs::remove_all("case/kafka-2");
        fs::remove_all("case/controller-8/data");
        format("case/controller-8/data", 8, kWrongId, 'a');

        const CheckAnswer answer = check();
        QCOMPARE(answer.findings("cluster-id-wrong").size(), 1U);
        QVERIFY(answer.evidence("cluster-id-wrong").at("node") == 8);
        QVERIFY(answer.evidence("cluster-id-wrong").at("clusterId") == kRightId);
    }

    /// The controllers are then the majority of the voters, and still the wrong side.
    void brokersKeepTheirIdBesideNewControllers()
    {
        take("new-cluster-id");
        fs::remove_all("case/kafka-2");
        for (const int node : {7, 8, 9}) {
            const std::string logDir = "case/controller-" + std::to_string(node) + "/data";
            fs::remove_all(logDir);
            format(logDir, node, kWrongId, static_cast<char>('a' + node));
        }
        QCOMPARE(check().findings("cluster-id-wrong").size(), 3U);
        QVERIFY(check().evidence("cluster-id-wrong").at("clusterId") == kRightId);

        // Without any copy of the metadata, the old ID would only let the brokers set their partitions aside.
        removeFromHosts("data/__cluster_metadata-0");
        QVERIFY(!check().has("cluster-id-wrong"));
    }

    void nodeWithTheClustersDataKeepsIt()
    {
        take("new-cluster-id");
        fs::remove_all("case/kafka-2");
        const std::vector<std::byte> original = readFile("case/kafka-3/data/meta.properties");
        replaceInFile("case/kafka-3/data/meta.properties", kRightId, kWrongId);
        replaceInFile("case/kafka-3/data2/meta.properties", kRightId, kWrongId);

        const CheckAnswer answer = check();
        QVERIFY(answer.evidence("cluster-id-wrong").at("node") == 3);
        QVERIFY(!mentions(answer.steps().dump(), "kafka-storage.sh"));
        QCOMPARE(followShellCommands(answer.steps()), "");
        QVERIFY(readFile("case/kafka-3/data/meta.properties") == original);
        QVERIFY(!check().has("cluster-id-wrong"));
    }

    void emptyingTheVolumeOfAnotherClusterHasAWarning()
    {
        take("new-cluster-id");
        copyTree(fixture("ticket/log-dirs-changed") + "/log-dirs-changed/data/orders-0", "case/kafka-2/data/other-0");
        QVERIFY(mentions(check().steps().dump(), "only copy of records of other-0, and consumers"));
    }

    void twoClustersStayApart()
    {
        take("new-cluster-id");
        replaceInFile("case/kafka-2/server.properties", "@127.0.0.1", "@127.0.0.2");
        QVERIFY(!check().has("cluster-id-wrong"));

        // The clusters were made from one template, so they have the same settings and node IDs.
        take("new-cluster-id");
        copyTree("case/controller-7", "case/other-7");
        replaceInFile("case/other-7/data/meta.properties", kRightId, kWrongId);
        QVERIFY(!check().has("cluster-id-wrong"));
    }

    void mergedResultsNameTheRightId()
    {
        take("new-cluster-id");
        std::string results;
        for (const std::string host : {"kafka-1", "kafka-2", "kafka-3"}) {
            writeFile(host + ".jsonl", ofText(run("check --jsonl case/" + host).out));
            results += ' ' + host + ".jsonl";
        }
        const CliRun merged = run("report --json --from" + results);
        QVERIFY2(mentions(merged.out, std::string("format --cluster-id=") + kRightId), merged.err.c_str());
    }

    void controllersFromSnapshotGetTheLongestCopy()
    {
        for (const bool hasServerLogs : {true, false}) {
            take("controllers-from-snapshot");
            if (!hasServerLogs) {
                removeFromHosts("logs");
            }
            const CheckAnswer answer = check();
            const Json incident = answer.json().at("incidents").at(0);
            QVERIFY(causeOf(incident, answer.json()).at("id") == "kraft-voters-behind");
            QVERIFY(incident.at("severity") == "loss" && (incident.at("certainty") == "proven") == hasServerLogs);
            QVERIFY(mentions(stepKinds(answer.steps()), "hold"));
            // Broker 2 stopped last, and named its last producer snapshot after offset 151.
            QVERIFY(answer.evidence("kraft-voters-behind").at("otherLogEnd") == 151);

            // Each of the three controllers has a step of its own, and nothing is removed.
            const Json& steps = answer.steps();
            QCOMPARE(std::count_if(steps.begin(), steps.end(),
                                   [](const Json& each) { return mentions(each.dump(), "cp -a"); }),
                     3);
            QVERIFY(!mentions(steps.dump(), "rm -r"));

            QCOMPARE(followShellCommands(answer.steps()), "");
            for (const char* const voter : {"controller-7", "controller-8", "controller-9"}) {
                QCOMPARE(logBytes(voter, "__cluster_metadata-0"), logBytes("kafka-2", "__cluster_metadata-0"));
            }
            QVERIFY(check().isAllClear());
        }
    }

    void controllersInArchivesGetTheCopyOfAnotherNode()
    {
        take("controllers-from-snapshot");
        const Json steps = check(packEachHost()).steps();
        QVERIFY(mentions(steps.dump(), "If those folders are copies"));

        // Without the source, nothing is removed.
        const Json withoutSource = filledIn(steps, {{"NODE_7_LOG_DIR", "case/controller-7/data"},
                                                    {"NODE_8_LOG_DIR", "case/controller-8/data"},
                                                    {"NODE_9_LOG_DIR", "case/controller-9/data"}});
        QVERIFY(!followShellCommands(withoutSource).empty());
        QVERIFY(fs::exists("case/controller-7/data/__cluster_metadata-0"));

        QCOMPARE(followShellCommands(filledIn(withoutSource, {{"NODE_2_LOG_DIR_1", "case/kafka-2/data"}})), "");
        QVERIFY(check().isAllClear());
    }

    void oneOutdatedVoterIsAReasonToAskForTheOthers()
    {
        take("controllers-from-snapshot");
        const std::string paths = "case/kafka-1 case/kafka-2 case/kafka-3 case/controller-7";
        const CheckAnswer answer = check(paths);
        QVERIFY(answer.finding("kraft-voters-behind").at("severity") == "info" && !answer.isAllClear());
        QVERIFY(!check(paths + " --source live-copy").has("kraft-voters-behind"));

        // Controller 7 was only down for a while.
        catchUp("controller-8");
        QVERIFY(!check(paths + " case/controller-8").has("kraft-voters-behind"));
        catchUp("controller-7");
        QVERIFY(!check(paths).has("kraft-voters-behind"));
    }

    void mergedResultsHoldOutdatedVoters()
    {
        take("controllers-from-snapshot");
        const Json report = mergedReport();
        QVERIFY(mentions(report.at("cluster").at("sentence").dump(), "Not fully checked"));
        const Json& causes = report.at("causes");
        const auto cause = std::find_if(causes.begin(), causes.end(),
                                        [](const Json& each) { return each.at("id") == "kraft-voters-behind"; });
        QVERIFY(cause != causes.end() && stepKinds(cause->at("steps")) == "hold");
        QVERIFY(mentions(report.at("hosts").dump(), "Do not start any node yet"));
        QVERIFY(!mentions(mergedReport("--source live-copy").dump(), "kraft-voters-behind"));

        catchUp("controller-8");
        catchUp("controller-9");
        QVERIFY(!mentions(mergedReport().dump(), "kraft-voters-behind"));
    }

    void onlyAMajorityOfVotersRollsBack()
    {
        take("controllers-from-snapshot");
        catchUp("controller-9");
        QCOMPARE(check().findings("kraft-voters-behind").size(), 2U);
        catchUp("controller-8");
        QVERIFY(check().isAllClear());
    }

    void votersAreOnlyJudgedOnAllTheirFilesAtRest()
    {
        take("controllers-from-snapshot");
        QVERIFY(!check("case --source live-copy").has("kraft-voters-behind"));

        fs::rename("case/controller-9", "unseen");
        QVERIFY(check().finding("kraft-voters-behind").at("severity") == "info" && !check().isAllClear());
        fs::rename("unseen", "case/controller-9");

        // These could be copies of a running cluster, in which the brokers were copied last.
        for (const char* const entry : {"logs", "data/.kafka_cleanshutdown", "data2/.kafka_cleanshutdown"}) {
            removeFromHosts(entry);
        }
        QVERIFY(check().finding("kraft-voters-behind").at("severity") == "info");
        QVERIFY(check("case --source crashed").finding("kraft-voters-behind").at("severity") == "loss");
    }
};

QTEST_APPLESS_MAIN(TestClusterMembership)
#include "tst_cluster_membership.moc"
