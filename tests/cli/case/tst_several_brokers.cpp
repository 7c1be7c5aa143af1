// A folder with several log dirs, where the facts of one incident are on different disks or brokers.

#include <QRegularExpression>
#include <QTest>

#include <filesystem>

#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"

using namespace test;

namespace {

/// Two copies of a log dir, as the nodes "a" and "b" of one cluster.
struct TwoNodes {
    explicit TwoNodes(const std::string& logDir)
    {
        copyTree(logDir, path + "/a");
        copyTree(logDir, path + "/b");
        identify("a", "1");
        identify("b", "2");
        remove("a/__cluster_metadata-0");
        remove("b/__cluster_metadata-0");
    }

    void identify(const std::string& dir, const std::string& node, const std::string& cluster = "one") const
    {
        writeFile(path + '/' + dir + "/meta.properties",
                  ofText("version=1\nnode.id=" + node + "\ncluster.id=" + cluster));
    }

    void remove(const std::string& name) const { std::filesystem::remove_all(path + '/' + name); }

    /// Leaves the internal topics to "b", and the others to "a".
    void separate() const
    {
        for (const auto& entry : std::filesystem::directory_iterator(path + "/a")) {
            if (const std::string name = entry.path().filename().string(); entry.is_directory()) {
                remove((name.starts_with("__") ? "a/" : "b/") + name);
            }
        }
    }

    std::string run(const char* command) const { return runCli({command, path, "--now", "2026-12-24T19:00Z"}).out; }

    CliRun runJson(const char* command) const
    {
        return runCli({command, path, "--now", "2026-12-24T19:00Z", "--json"});
    }
    CheckAnswer check() const { return CheckAnswer(runJson("check")); }

    QTemporaryDir temporary;
    std::string path = temporary.path().toStdString();
};

} // namespace

class TestSeveralBrokers : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void groupCoordinatorOnAnotherBroker()
    {
        const TwoNodes nodes(fixture("situations/06-committed-beyond-the-end") + "/kafka-logs");
        nodes.separate();
        const Json evidence = nodes.check().evidence("group-offset-beyond-end");
        QCOMPARE(evidence.at("committedOffset"), 1284);
        QCOMPARE(evidence.at("logEnd"), 42);

        nodes.identify("b", "2", "another");
        QVERIFY(!nodes.check().has("group-offset-beyond-end"));
    }

    void blockedGroupOnAnotherBroker()
    {
        const TwoNodes nodes(fixture("situations/18-json-record-in-an-avro-topic") + "/kafka-logs");
        nodes.separate();
        QCOMPARE(nodes.check().evidence("record-poison").at("group"), "payments-sink");

        nodes.identify("b", "2", "another");
        for (const Json& finding : nodes.check().findings("record-poison")) {
            QVERIFY(!finding.at("evidence").contains("group"));
        }
    }

    void transactionCoordinatorOnAnotherBroker()
    {
        const TwoNodes nodes(sourceDir() + "/resources/demo");
        nodes.separate();
        const QRegularExpression note(QStringLiteral("coordinator.*abort.* 1 partition"));
        QVERIFY(QString::fromStdString(nodes.run("check")).contains(note));
        QVERIFY(QString::fromStdString(runCli({"preview", nodes.path, "--verbose", "--now", "2026-12-24T19:00Z"}).out)
                    .contains(note));
    }

    void laggingCoordinatorReplicaIsIgnored()
    {
        for (const std::string lagging : {"a", "b"}) {
            const TwoNodes nodes(sourceDir() + "/resources/demo");
            const std::string log = nodes.path + '/' + lagging + "/__transaction_state-0/00000000000000000000.log";
            const Json batches = runCli({"batches", log, "--json"}).json()["rows"];
            std::filesystem::resize_file(log, batches.at(batches.size() / 2).at("pos").get<std::uintmax_t>());
            nodes.remove(lagging + "/replication-offset-checkpoint");
            QVERIFY2(nodes.runJson("txns").json().at("rows").at(0).at("outcome") == "times-out", lagging.c_str());
        }
    }

    void laggingReplicaHasNoOffsetsOutOfRange()
    {
        const TwoNodes nodes(fixture("situations/18-json-record-in-an-avro-topic") + "/kafka-logs");
        nodes.separate();
        copyTree(nodes.path + "/a/payments-0", nodes.path + "/b/payments-0");
        nodes.remove("a/payments-0");
        nodes.remove("a/replication-offset-checkpoint");
        std::filesystem::create_directory(nodes.path + "/a/payments-0");
        writeFile(nodes.path + "/a/payments-0/00000000000000000000.log", {});
        QVERIFY(!mentions(runCli({"check", nodes.path, "--json"}).out, "group-offset-beyond-end"));
    }

    void previewLeadsWithTheWorstBroker()
    {
        const ScratchCopy copy(fixture("situations/30-partitions-of-a-whole-cluster") + "/case-4711");
        const Json healthy = runCli({"preview", copy.path, "--json", "--config", "node.id=1"}).json();
        QCOMPARE(healthy.at("outcome"), "started");
        QCOMPARE(healthy.at("logDirs").size(), 3U);
        QCOMPARE(healthy.at("partitions").at(1).at("dir"), "broker-2/orders-0");
        QCOMPARE(healthy.at("partitions").at(1).at("result").at("logEndOffset"), 26);
        QCOMPARE(runCli({"preview", copy.path, "--log-dir", copy.path + "/broker-1"}).exitCode, 2);
        copy.write("broker-3/orders-0/leader-epoch-checkpoint", "x");
        const CliRun run = runCli({"preview", copy.path});
        QCOMPARE(run.exitCode, 1);
        QVERIFY(run.out.starts_with("broker-3: ") && mentions(run.out, "KRaft metadata"));
    }

    void oneDiskStopsTheBroker()
    {
        const std::string mixed = fixture("situations/03-volume-of-another-cluster");
        QCOMPARE(runCli({"preview", mixed, "--json"}).json().at("outcome"), "start-aborted");
        const TwoNodes disks(sourceDir() + "/resources/demo");
        disks.separate();
        disks.identify("b", "1");
        QCOMPARE(disks.runJson("preview").json().at("outcome"), "started");
        std::filesystem::create_directory(disks.path + "/b/backup");
        QCOMPARE(disks.runJson("preview").json().at("outcome"), "start-aborted");
        // The text must not say of the intact disk that the broker will start.
        const std::string verbose = runCli({"preview", disks.path, "--verbose"}).out;
        QVERIFY(mentions(verbose, "The cause is in b.") && !mentions(verbose, "startup completes"));
        QVERIFY(disks.run("preview").starts_with("b: ") && !mentions(disks.run("preview"), "startup completes"));
    }

    void historyOfAVolume()
    {
        const ScratchCopy copy(sourceDir() + "/resources/demo");
        QCOMPARE(copy.change("repair").exitCode, 0);
        const std::string volume = copy.temporary.path().toStdString();
        QCOMPARE(runCli({"history", volume, "--backup", volume + "/backup", "--json"}).json().at("rows").size(), 1U);
    }
};

QTEST_GUILESS_MAIN(TestSeveralBrokers)
#include "tst_several_brokers.moc"
