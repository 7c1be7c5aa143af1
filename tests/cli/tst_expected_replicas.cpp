// Replicas, disks and metadata that must exist and don't. The expected partitions and counts are those of the real
// clusters' assignments and of what their producers had acknowledged.

#include <QTest>

#include "core/format/batch.h"
#include "tests/cli/case_steps.h"
#include "tests/support/batch_builder.h"

using namespace test;
namespace fs = std::filesystem;

#define VERIFY_SAYS(text, part) QVERIFY2(mentions(text, part), std::string(text).c_str())

class TestExpectedReplicas : public QObject, StepBench {
    Q_OBJECT

    static void take(const std::string& name, const std::string& to)
    {
        copyTree(fixture("account/" + name) + "/" + name, to);
    }

    static std::string titles(const std::string& paths)
    {
        std::string all;
        for (const Json& incident : problems(paths)) {
            all += incident.at("title").get<std::string>() + '\n';
        }
        return all;
    }

    static std::vector<Json> findings(const std::string& paths, const std::string& id)
    {
        std::vector<Json> all = run("check --json " + paths).json().at("findings");
        std::erase_if(all, [&id](const Json& each) { return each.at("id") != id; });
        return all;
    }

    /// The text of a check that keeps exit code 0 and gives no all-clear; otherwise empty.
    static std::string unsettled(const std::string& paths)
    {
        const CliRun checked = run("check " + paths);
        const bool open = mentions(checked.out, "Not fully checked") && !mentions(checked.out, "No problems found");
        return checked.exitCode == 0 && open ? checked.out : std::string();
    }

    static std::string metadataLogOf(const std::string& logDir)
    {
        return logDir + "/__cluster_metadata-0/00000000000000000000.log";
    }

    /// Changes the first letter of a topic's name in its TopicRecord.
    static void damageTopicRecord(const std::string& logDir, const std::string& topic, std::byte mask)
    {
        std::vector<std::byte> bytes = readFile(metadataLogOf(logDir));
        bytes.at(asText(bytes).find(topic)) ^= mask;
        writeFile(metadataLogOf(logDir), bytes);
    }

    /// Replaces the last batch of `unknown-metadata-record`, which has offset 120 and leader epoch 1.
    static void writeRecordOfType30(const std::string& logDir)
    {
        std::vector<std::byte> bytes = readFile(metadataLogOf(logDir));
        bytes.resize(8565);
        const ByteVector batch =
            encodeBatch({.baseOffset = 120,
                         .leaderEpoch = 1,
                         .records = {{.value = std::string("\x01\x1e\x00\x00", 4), .timestamp = 0x1a2c12ee20c}}});
        bytes.insert(bytes.end(), batch.begin(), batch.end());
        writeFile(metadataLogOf(logDir), bytes);
    }

private Q_SLOTS:
    void theReplicaOfAReplacedDiskIsRestoredOntoTheNewOne()
    {
        take("jbod-disk-replaced", "second");
        QCOMPARE(titles("second"), "Starting the cluster now can discard 200 acknowledged records of pair-1.\n");
        QCOMPARE(follow(problems("second").at(0)), "");
        const std::string log = "/d2/pair-1/00000000000000000000.log";
        QVERIFY(readFile("second/kafka-1" + log) == readFile("second/kafka-2" + log));
    }

    void anUnformattedDiskStopsItsBroker()
    {
        take("jbod-disk-replaced", "bare");
        fs::remove("bare/kafka-1/d2/meta.properties");
        for (const char* const paths : {"bare", "bare/kafka-1", "bare/kafka-1/d1 bare/kafka-1/d2"}) {
            QCOMPARE(titles(paths), "A disk of broker 1 is empty, so the broker will not start. First restore the "
                                    "partitions that the disk held: pair-1.\n");
            const CliRun checked = run(std::string("check ") + paths);
            QCOMPARE(checked.exitCode, 1);
            VERIFY_SAYS(checked.out, "--ignore-formatted");
        }
        for (const char* const path : {"bare", "bare/kafka-1"}) {
            const CliRun previewed = run(std::string("preview ") + path);
            QCOMPARE(previewed.exitCode, 1);
            VERIFY_SAYS(previewed.out, "will not start (Kafka 4.4.0, unclean shutdown): Another log directory of this "
                                       "broker is not formatted.");
        }
    }

    void anEmptyMetadataLogIsNoWitness()
    {
        take("jbod-first-disk-replaced", "first");
        QVERIFY(findings("first", "pmeta-id-mismatch").empty());
        const CliRun checked = run("check first");
        VERIFY_SAYS(checked.out, "DATA LOSS  All records of solo-0 are lost");
        VERIFY_SAYS(checked.out, "7,400 records of solo-0 and solo-1");
        fs::remove_all("first/logs");
        VERIFY_SAYS(titles("first"), "All records of solo-0 are lost. 1 more partition is affected.");
    }

    void aDiskThatWasNotGivenIsAskedFor()
    {
        take("two-disks-healthy", "part");
        VERIFY_SAYS(run("check part").out, "No problems found");
        VERIFY_SAYS(unsettled("part/kafka-1/d1"), "idle-0, pair-0 and solo-1. If their disk is lost");
        fs::remove_all("part/kafka-1/d2");
        VERIFY_SAYS(unsettled("part"), "idle-0, pair-0 and solo-1");
        // A second copy of a replica on another disk would stop the broker.
        run("repair part --lossless --yes");
        QVERIFY(!fs::exists("part/kafka-1/d1/pair-0"));

        writeFile("part/server.properties", ofText("node.id=1\nprocess.roles=broker,controller\nlog.dirs=/var/d1\n"));
        VERIFY_SAYS(titles("part"), "200 acknowledged records of pair-0");
    }

    void anEmptyLogDirIsFoundAlsoIfItIsNamed()
    {
        take("disk-replaced-named-dirs", "named");
        const std::string expected = "All 11 replicas of broker 2 are missing, and the broker cannot start.\n";
        VERIFY_SAYS(titles("named"), expected);
        QCOMPARE(titles("named/kafka-1 named/kafka-2 named/kafka-3"), expected);
        QCOMPARE(run("check named/kafka-1 named/kafka-2/ named/kafka-3").exitCode, 1);
    }

    void manyAbsentPartitionsAreLostOrNotCopied()
    {
        copyNodes(fixture("drills/healthy"), "few", {"orders-0", "prices-0"});
        VERIFY_SAYS(unsettled("few"), "9 partitions of brokers 1, 2 and 3 were not found: orders-1, orders-2");
        VERIFY_SAYS(unsettled("few/kafka-2"), "9 partitions of broker 2 were not found");
        VERIFY_SAYS(run("check few/kafka-2/orders-0").out, "No problems found");
    }

    void withoutMetadataTheCheckpointsNameThePartitions()
    {
        copyTree(fixture("drills/healthy") + "/kafka-1", "plain");
        fs::remove_all("plain/__cluster_metadata-0");
        VERIFY_SAYS(run("check plain").out, "No problems found");
        fs::rename("plain/orders-1", "plain/orders-1.0123456789abcdef0123456789abcdef-delete");
        VERIFY_SAYS(run("check plain").out, "No problems found");
        fs::remove_all("plain/orders-2");
        VERIFY_SAYS(unsettled("plain"), "1 partition that was not found: orders-2.");
    }

    void anUnknownRecordSwitchesNoCheckOff()
    {
        take("unknown-metadata-record", "vendor");
        QCOMPARE(titles("vendor"), "All records of p1-0 are missing.\n");
        VERIFY_SAYS(run("check vendor").out, "records of type 10000");
        QVERIFY(!mentions(run("preview vendor").out, "will start"));

        writeFile("vendor/data1/p2-0/partition.metadata", ofText("version: 0\ntopic_id: QuojuufISjqoX91Y_WGGEw"));
        VERIFY_SAYS(run("check vendor").out, "(inferred)  The broker will stop serving the records of p2-0.");
    }

    void kafkaExitsOnARecordOfALaterVersion()
    {
        take("unknown-metadata-record", "later");
        writeRecordOfType30("later/data");
        VERIFY_SAYS(run("check later").out, "FATAL  Kafka 4.4.0 will not start with this cluster metadata.");
        VERIFY_SAYS(run("preview later").out,
                    "will not start (Kafka 4.4.0, clean shutdown): The metadata log has a record of type 30");
    }

    void aNewerMetadataVersionIsNoFault()
    {
        take("metadata-level-34", "newer");
        VERIFY_SAYS(unsettled("newer"), "metadata.version 34 is newer than any that Seglens knows");
        QVERIFY(!mentions(run("check newer --json").out, "The broker will start"));
        const CliRun previewed = run("preview newer");
        QVERIFY2(previewed.exitCode == 0 && !mentions(previewed.out, "will start"), previewed.out.c_str());
        QCOMPARE(run("preview newer --json").json().value("uncertain", false), true);
        QCOMPARE(titles("newer --release 4.4.0"), "Kafka 4.4.0 will not start with this cluster metadata.\n");
    }

    void metadataThatIsCorruptOnAllVotersNamesTheTopics()
    {
        take("two-disks-healthy", "voters");
        damageTopicRecord("voters/kafka-1/d1", "solo", std::byte{0x5a});
        damageTopicRecord("voters/kafka-2/d1", "solo", std::byte{0x5a});
        QVERIFY(findings("voters", "kraft-topics-lost").empty());
        QVERIFY(findings("voters/kafka-1 voters/kafka-2", "kraft-topics-lost").empty());
        damageTopicRecord("voters/kafka-3/d1", "solo", std::byte{0x5a});
        QCOMPARE(titles("voters"), "If the cluster starts now, 1 topic disappears: solo.\n"); // idle has no records
        const std::string text = run("check voters").out;
        VERIFY_SAYS(text, "Do not start any node");
        VERIFY_SAYS(text, "seglens explain adoption");
        QVERIFY(!mentions(text, "--accept-loss"));
    }

    void aFlippedBitInTheOnlyMetadataLogIsFlippedBack()
    {
        take("unknown-metadata-record", "bit");
        const std::vector<std::byte> before = readFile(metadataLogOf("bit/data"));
        damageTopicRecord("bit/data", "txla", std::byte{0x04});
        const std::string text = run("check bit").out;
        VERIFY_SAYS(text, "If the cluster starts now");
        VERIFY_SAYS(text, "seglens repair bit/data/__cluster_metadata-0 --restore-bits");
        run("repair bit/data/__cluster_metadata-0 --restore-bits --yes");
        QVERIFY(readFile(metadataLogOf("bit/data")) == before);
    }

    void twoClustersAreOneBrokerOnlyByItsSettings()
    {
        take("two-clusters", "both");
        QCOMPARE(titles("both"), "");
        QCOMPARE(titles("both/new1 both/new2 both/old-1 both/old-2"), "");
        writeFile("both/server.properties",
                  ofText("broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs=/data/old-1,/data/new1\n"));
        QCOMPARE(findings("both", "meta-mismatch").size(), std::size_t{1});
    }
};

QTEST_APPLESS_MAIN(TestExpectedReplicas)
#include "tst_expected_replicas.moc"
