// Real clusters in ZooKeeper mode, whose files have neither the assignment of the replicas nor the ISR.

#include <QFile>
#include <QTest>

#include <fcntl.h>

#include "tests/cli/ticket_cluster.h"

using namespace test;
namespace fs = std::filesystem;

class TestZooKeeperCluster : public QObject, TicketCluster {
    Q_OBJECT

    /// Holds the lock of a log dir, as its broker does.
    class RunningBroker {
    public:
        explicit RunningBroker(const std::string& host)
            : file_(QString::fromStdString("case/" + host + "/data/.lock"))
        {
            struct flock whole = {};
            whole.l_type = F_WRLCK;
            // Unlike a process's lock, this one also shuts out its owner.
            QVERIFY(file_.open(QIODevice::ReadWrite) && ::fcntl(file_.handle(), F_OFD_SETLK, &whole) == 0);
        }

    private:
        QFile file_;
    };

    static void appendToLogOfBroker2(const std::string& line)
    {
        const std::string file = "case/kafka-2/logs/server.log";
        writeFile(file, ofText(asText(readFile(file)) + "[2026-12-31 05:36:30,000] INFO " + line + '\n'));
    }

private Q_SLOTS:
    void serverLogNamesTheTopicThatASnapshotLacks()
    {
        take("zk-snapshot-new-topic");
        const CheckAnswer answer = check();
        QVERIFY(answer.finding("replica-absent").at("severity") == "loss");
        QCOMPARE(followRepairs(answer.steps()), "");
        QCOMPARE(logBytes("kafka-2", "late-0"), logBytes("kafka-3", "late-0"));
        QVERIFY(check().isAllClear());
    }

    void replicaThatTheBrokerRemovedIsNotExpected()
    {
        take("zk-snapshot-new-topic");
        appendToLogOfBroker2("Deleted log for partition late-0 in /srv/kafka/z03/kafka-2/data/late-0.1f-delete. "
                             "(kafka.log.LogManager)");
        QVERIFY(check().isAllClear());
    }

    void onlyReplicaThatASnapshotLacksIsAskedAbout()
    {
        take("zk-snapshot-new-topic");
        appendToLogOfBroker2("[ProducerStateManager partition=alone-0] Writing producer snapshot at offset 70 "
                             "(kafka.log.ProducerStateManager)");
        QVERIFY(mentions(check().finding("replica-assignment-unknown").dump(), "alone-0"));
    }

    void withoutServerLogsTheAssignmentIsAskedFor()
    {
        take("zk-snapshot-new-topic");
        removeFromHosts("logs");
        QCOMPARE(check().findings("replica-assignment-unknown").size(), 1U);
        QVERIFY(!check().isAllClear());

        const std::string topic = "Topic: late\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: \n";
        const std::string partition = "\tTopic: late\tPartition: 0\tLeader: none\tReplicas: 2,1,3\tIsr: 2\n";
        writeFile("topics.txt", ofText(topic + partition));
        const CheckAnswer described = check("case topics.txt");
        QVERIFY(described.has("replica-absent") && !described.has("replica-assignment-unknown"));
    }

    /// A real broker that was started at this point erased late-0 on all replicas.
    void holdStaysUntilTheBrokersDisksAreKnown()
    {
        take("zk-snapshot-new-topic");
        writeFile("topics.txt", ofText("Topic: late\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: \n"
                                       "\tTopic: late\tPartition: 0\tLeader: none\tReplicas: 2,1,3\tIsr: 2\n"));
        const std::string paths = "case/kafka-1/data case/kafka-2/data case/kafka-3/data topics.txt";
        const CheckAnswer answer = check(paths);
        QVERIFY(answer.has("replica-assignment-unknown"));
        QVERIFY(answer.steps().at(0).at("kind") == "hold");

        const CheckAnswer withSettings = check(paths + " case/kafka-2/server.properties");
        QVERIFY(withSettings.has("replica-absent") && !withSettings.has("replica-assignment-unknown"));
    }

    void newDiskIsNeverCalledHealthy()
    {
        take("zk-snapshot-new-topic");
        fs::rename("case/kafka-2/data", "old-disk");
        fs::create_directory("case/kafka-2/data");
        fs::copy("old-disk/meta.properties", "case/kafka-2/data");
        // Of the ten partitions in its server log, single-0 has no other replica.
        QCOMPARE(check().findings("replica-absent").size(), 9U);

        removeFromHosts("logs");
        QVERIFY(check().has("replica-assignment-unknown"));
    }

    void leftoverFileDoesNotHideAnEmptyDisk()
    {
        take("zk-empty-last-isr");
        for (const std::string name : {"notes.txt", ".lock", ".kafka_cleanshutdown"}) {
            writeFile("case/kafka-2/data/" + name, {});
            const CheckAnswer answer = check();
            QVERIFY2(answer.has("replica-log-dir-empty"), name.c_str());
            QVERIFY2(stepKinds(answer.steps()).starts_with("hold"), name.c_str());
        }
        QVERIFY(check("case/kafka-1/data case/kafka-2/data case/kafka-3/data case/topics.txt")
                    .has("replica-log-dir-empty"));

        QCOMPARE(followShellCommands(check().steps()), "");
        QCOMPARE(followRepairs(check().steps()), "");
        QCOMPARE(logBytes("kafka-2", "orders-0"), logBytes("kafka-3", "orders-0"));
    }

    void zooKeeperIsNotRebuiltFromSomeOfItsBrokers()
    {
        const auto isRebuilt = [](const std::string& paths) {
            return mentions(check(paths).steps().dump(), "zookeeper-commands.txt");
        };
        take("zk-data-lost");
        QVERIFY(isRebuilt("case"));
        QVERIFY(!isRebuilt("case/kafka-1 case/kafka-2"));
        QVERIFY(!isRebuilt("case/kafka-1"));
        QVERIFY(!isRebuilt("case/kafka-1/data case/kafka-1/logs"));

        // The settings of a single broker.
        QCOMPARE(std::system("sed -i -E 's/(replication.factor|min.insync.replicas)( ?= ?)[23]/\\1\\21/' "
                             "case/kafka-1/server.properties case/kafka-1/logs/server.log"),
                 0);
        QVERIFY(isRebuilt("case/kafka-1"));
        QVERIFY(!isRebuilt("case/kafka-1 case/kafka-2/logs"));
    }

    void copyWithoutHighWatermarksIsNoNewDisk()
    {
        take("zk-snapshot-new-topic");
        removeFromHosts("server.properties");
        fs::remove("case/kafka-2/data/replication-offset-checkpoint");
        fs::remove_all("case/kafka-2/data/single-0");
        writeFile("topics.txt", ofText("Topic: single\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n"
                                       "\tTopic: single\tPartition: 0\tLeader: 2\tReplicas: 2\tIsr: 2\n"));
        const CheckAnswer answer = check("case/kafka-2/data topics.txt");
        QVERIFY(answer.has("replica-not-here") && !answer.has("replica-absent"));
    }

    void repairAfterPowerFailureMakesNoNewDisk()
    {
        take("zk-snapshot-new-topic");
        QCOMPARE(followRepairs(check().steps()), "");
        writeFile("case/kafka-1/data/replication-offset-checkpoint", ofText(std::string(60, '\0')));
        run("repair case/kafka-1/data --finding ck-malformed --yes");
        QVERIFY(!check().has("ck-malformed"));

        for (const std::string host : {"kafka-1", "kafka-2", "kafka-3"}) {
            writeFile(host + ".jsonl", ofText(run("check --jsonl case/" + host + "/data").out));
        }
        const Json merged = Json::parse(run("report --json --from kafka-1.jsonl kafka-2.jsonl kafka-3.jsonl").out);
        QCOMPARE(merged.at("startPermission").at("brokers").at(0).at("state").dump(), "\"safe\"");
    }

    void rollingRestartIsANote()
    {
        take("zk-rolling-restart");
        const RunningBroker second("kafka-2");
        const RunningBroker third("kafka-3");
        const CheckAnswer answer = check();
        QVERIFY(answer.has("replica-behind") && answer.isAllClear());
        QVERIFY(answer.steps().empty());

        // So it is if the broker was killed.
        fs::remove("case/kafka-1/data/.kafka_cleanshutdown");
        QVERIFY(check().isAllClear());
    }

    void lagStaysAProblemIfNoOtherReplicaIsInService()
    {
        take("zk-rolling-restart");
        QVERIFY(!check().isAllClear());

        // The others were started later, and have got no record since. The partition may be waiting for broker 1.
        for (const std::string host : {"kafka-2", "kafka-3"}) {
            const std::string segment = "case/" + host + "/data/orders-0/00000000000000004040";
            fs::last_write_time(segment + ".index", fs::last_write_time(segment + ".log") + std::chrono::minutes(1));
        }
        const RunningBroker second("kafka-2");
        const RunningBroker third("kafka-3");
        QCOMPARE(problems("case").size(), 1U);
    }

    void uncleanElectionIsSeenBeforeTheNewLeaderHasWritten()
    {
        take("zk-idle-unclean-leader");
        const RunningBroker second("kafka-2");
        const RunningBroker third("kafka-3");
        const CheckAnswer answer = check();
        QVERIFY(answer.has("replica-diverged") && !answer.isAllClear());
    }

    void recordsThatOnlyTheStoppedBrokerHasKeepTheHold()
    {
        // Broker 1 had acknowledged offsets up to 5440 in epoch 3. These running replicas went on from 5400 instead.
        take("zk-rolling-restart");
        for (const std::string host : {"kafka-2", "kafka-3"}) {
            writeFile("case/" + host + "/data/orders-0/leader-epoch-checkpoint", ofText("0\n2\n0 0\n4 5400\n"));
        }
        const RunningBroker second("kafka-2");
        const RunningBroker third("kafka-3");
        QVERIFY(!check().isAllClear());
    }
};

QTEST_APPLESS_MAIN(TestZooKeeperCluster)
#include "tst_zookeeper_cluster.moc"
