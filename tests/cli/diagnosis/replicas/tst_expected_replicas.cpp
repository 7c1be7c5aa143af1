// Replicas, disks and metadata that must exist and don't. The expected partitions and counts are those of the real
// clusters' assignments and of what their producers had acknowledged.

#include <QTest>

#include <map>

#include "core/format/batch.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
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

    static CheckAnswer checked(const std::string& paths) { return CheckAnswer(run("check --json " + paths)); }

    /// Returns "severity id" for each problem, followed by the partition directory if its cause has one.
    static std::string causes(const std::string& paths)
    {
        const Json answer = checked(paths).json();
        std::string all;
        for (const Json& incident : answer.at("incidents")) {
            if (incident.at("severity") == "info") {
                continue;
            }
            const Json& cause = causeOf(incident, answer);
            all.append(all.empty() ? "" : ", ").append(incident.value("severity", ""));
            all.append(" ").append(cause.value("id", ""));
            all.append(cause.contains("dir") ? " " : "").append(cause.value("dir", ""));
        }
        return all;
    }

    static std::string firstTitle(const std::string& paths) { return problems(paths).at(0).at("title"); }

    /// The number of records that a startup can discard, or 0 if it is not proven that they were acknowledged.
    static int acknowledgedRecordsAtRisk(const std::string& paths)
    {
        return problems(paths).at(0).at("certainty") == "proven" ? checked(paths).loss().value("discarded", 0) : 0;
    }

    /// The lost offsets of each partition whose absent replica is a loss. 0 stands for an unknown number.
    static std::map<std::string, int> lostPartitions(const std::string& paths)
    {
        std::map<std::string, int> lost;
        for (const Json& absent : checked(paths).findings("replica-absent")) {
            if (absent.at("severity") == "loss") {
                lost[fs::path(absent.value("dir", "")).filename()] = absent.at("evidence").value("lostOffsets", 0);
            }
        }
        return lost;
    }

    static bool isAllClear(const std::string& paths) { return checked(paths).isAllClear(); }

    /// Whether the check keeps exit code 0, but gives no all-clear.
    static bool isUnsettled(const std::string& paths)
    {
        const CliRun done = run("check --json " + paths);
        return done.exitCode == 0 && done.json().at("unsettled") == true;
    }

    /// Whether the check leaves open what became of `count` partitions, in a sentence that has each of `names`.
    static bool asksForPartitions(const std::string& paths, int count, std::initializer_list<const char*> names)
    {
        const Json question = checked(paths).finding("replica-not-here");
        const auto isNamed = [&](const char* name) { return mentions(question.value("sentence", ""), name); };
        return isUnsettled(paths) && question.at("evidence").at("absentPartitions") == count &&
               std::ranges::all_of(names, isNamed);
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
        QCOMPARE(causes("second"), "loss replica-absent kafka-1/d2/pair-1");
        QCOMPARE(acknowledgedRecordsAtRisk("second"), 200);
        QCOMPARE(follow(problems("second").at(0)), "");
        const std::string log = "/d2/pair-1/00000000000000000000.log";
        QVERIFY(readFile("second/kafka-1" + log) == readFile("second/kafka-2" + log));
    }

    void anUnformattedDiskStopsItsBroker()
    {
        take("jbod-disk-replaced", "bare");
        fs::remove("bare/kafka-1/d2/meta.properties");
        for (const char* const paths : {"bare", "bare/kafka-1", "bare/kafka-1/d1 bare/kafka-1/d2"}) {
            QCOMPARE(causes(paths), "fatal replica-log-dir-empty");
            QVERIFY(checked(paths).evidence("replica-log-dir-empty").value("folder", "").ends_with("kafka-1/d2"));
            QCOMPARE(checked(paths).startOutcome(), "will-not-start");
            VERIFY_SAYS(firstTitle(paths), ": pair-1."); // the only partition to restore
            const CliRun screen = run(std::string("check ") + paths);
            QCOMPARE(screen.exitCode, 1);
            VERIFY_SAYS(screen.out, "--ignore-formatted");
        }
        for (const char* const path : {"bare", "bare/kafka-1"}) {
            const CliRun previewed = run(std::string("preview --json ") + path);
            QCOMPARE(previewed.exitCode, 1);
            const Json start = previewed.json();
            QCOMPARE(start.value("outcome", ""), "start-aborted");
            QVERIFY(start.at("release") == "4.4.0" && start.at("start") == "unclean");
            VERIFY_SAYS(start.value("reason", ""), "not formatted");
        }
    }

    void anEmptyMetadataLogIsNoWitness()
    {
        take("jbod-first-disk-replaced", "first");
        QVERIFY(!checked("first").has("pmeta-id-mismatch"));
        QVERIFY(causes("first").starts_with("loss replica-absent kafka-1/solo-0"));
        QVERIFY(lostPartitions("first") == (std::map<std::string, int>{{"solo-0", 3700}, {"solo-1", 3700}}));
        VERIFY_SAYS(run("check first").out, "7,400 records");

        // Only the server log knows how many records there were.
        fs::remove_all("first/logs");
        QVERIFY(lostPartitions("first") == (std::map<std::string, int>{{"solo-0", 0}, {"solo-1", 0}}));
        QCOMPARE(problems("first").at(0).value("certainty", ""), "proven");
    }

    void aDiskThatWasNotGivenIsAskedFor()
    {
        take("two-disks-healthy", "part");
        QVERIFY(isAllClear("part"));
        QVERIFY(asksForPartitions("part/kafka-1/d1", 3, {"idle-0", "pair-0", "solo-1", "disk"}));
        fs::remove_all("part/kafka-1/d2");
        QVERIFY(asksForPartitions("part", 3, {"idle-0", "pair-0", "solo-1"}));
        // A second copy of a replica on another disk would stop the broker.
        run("repair part --lossless --yes");
        QVERIFY(!fs::exists("part/kafka-1/d1/pair-0"));

        writeFile("part/server.properties", ofText("node.id=1\nprocess.roles=broker,controller\nlog.dirs=/var/d1\n"));
        QCOMPARE(causes("part"), "loss replica-absent kafka-1/d1/pair-0");
        QCOMPARE(acknowledgedRecordsAtRisk("part"), 200);
    }

    void anEmptyLogDirIsFoundAlsoIfItIsNamed()
    {
        take("disk-replaced-named-dirs", "named");
        for (const char* const paths : {"named", "named/kafka-1 named/kafka-2 named/kafka-3"}) {
            QCOMPARE(causes(paths), "degraded replica-log-dir-empty");
            VERIFY_SAYS(firstTitle(paths), "broker 2 is empty, and lacks all its 11 replicas");
        }
        QCOMPARE(run("check named/kafka-1 named/kafka-2/ named/kafka-3").exitCode, 1);
    }

    void manyAbsentPartitionsAreLostOrNotCopied()
    {
        copyNodes(fixture("drills/healthy"), "few", {"orders-0", "prices-0"});
        QVERIFY(asksForPartitions("few", 9, {"brokers 1, 2 and 3", "orders-1, orders-2"}));
        QVERIFY(asksForPartitions("few/kafka-2", 9, {"broker 2"}));
        QVERIFY(isAllClear("few/kafka-2/orders-0"));
    }

    void withoutMetadataTheCheckpointsNameThePartitions()
    {
        copyTree(fixture("drills/healthy") + "/kafka-1", "plain");
        fs::remove_all("plain/__cluster_metadata-0");
        QVERIFY(isAllClear("plain"));
        fs::rename("plain/orders-1", "plain/orders-1.0123456789abcdef0123456789abcdef-delete");
        QVERIFY(isAllClear("plain"));
        fs::remove_all("plain/orders-2");
        QVERIFY(asksForPartitions("plain", 1, {"checkpoints", "orders-2"}));
    }

    void anUnknownRecordSwitchesNoCheckOff()
    {
        take("unknown-metadata-record", "vendor");
        QCOMPARE(causes("vendor"), "loss replica-absent data/p1-0");
        const std::string note = checked("vendor").finding("kraft-metadata-unknown").at("sentence");
        VERIFY_SAYS(note, "type 10000");
        VERIFY_SAYS(QString::fromStdString(run("check vendor").out).simplified().toStdString(), note);
        QVERIFY(run("preview vendor --json").json().at("uncertain") == true);
        QVERIFY(!mentions(run("preview vendor").out, "startup completes"));

        writeFile("vendor/data1/p2-0/partition.metadata", ofText("version: 0\ntopic_id: QuojuufISjqoX91Y_WGGEw"));
        QCOMPARE(causes("vendor"), "loss pmeta-id-mismatch data1/p2-0, loss replica-absent data/p1-0");
        QCOMPARE(problems("vendor").at(0).value("certainty", ""), "inferred");
    }

    void kafkaExitsOnARecordOfALaterVersion()
    {
        take("unknown-metadata-record", "later");
        writeRecordOfType30("later/data");
        QVERIFY2(causes("later").starts_with("fatal kraft-record-unknown"), causes("later").c_str());
        QCOMPARE(checked("later").startOutcome(), "will-not-start");

        const Json start = run("preview later --json").json();
        QCOMPARE(start.value("outcome", ""), "start-aborted");
        QVERIFY(start.at("release") == "4.4.0" && start.at("start") == "clean");
        VERIFY_SAYS(start.value("reason", ""), "type 30");
    }

    void aNewerMetadataVersionIsNoFault()
    {
        take("metadata-level-34", "newer");
        QVERIFY(isUnsettled("newer"));
        VERIFY_SAYS(checked("newer").finding("kraft-metadata-unknown").value("sentence", ""), "metadata.version 34");
        QVERIFY(!mentions(run("check newer --json").out, "The broker will start"));
        QVERIFY(!mentions(run("check newer --json").out, "Follow the steps of the check"));
        const CliRun previewed = run("preview newer");
        QVERIFY2(previewed.exitCode == 0 && !mentions(previewed.out, "startup completes"), previewed.out.c_str());
        QCOMPARE(run("preview newer --json").json().value("uncertain", false), true);
        QCOMPARE(causes("newer --release 4.4.0"), "fatal kraft-metadata-version __cluster_metadata-0");
    }

    void metadataThatIsCorruptOnAllVotersNamesTheTopics()
    {
        take("two-disks-healthy", "voters");
        damageTopicRecord("voters/kafka-1/d1", "solo", std::byte{0x5a});
        damageTopicRecord("voters/kafka-2/d1", "solo", std::byte{0x5a});
        QVERIFY(!checked("voters").has("kraft-topics-lost"));
        QVERIFY(!checked("voters/kafka-1 voters/kafka-2").has("kraft-topics-lost"));
        damageTopicRecord("voters/kafka-3/d1", "solo", std::byte{0x5a});
        QCOMPARE(causes("voters"), "loss kraft-topics-lost kafka-1/d1/__cluster_metadata-0");
        QCOMPARE(checked("voters").evidence("kraft-topics-lost").value("topicCount", 0), 1); // idle has no records
        VERIFY_SAYS(firstTitle("voters"), "solo");
        QCOMPARE(checked("voters").steps().at(0).value("kind", ""), "hold");
        const std::string text = run("check voters").out;
        VERIFY_SAYS(text, "Do not start any node"); // the other voters must stay down too
        VERIFY_SAYS(text, "seglens explain adoption");
        QVERIFY(!mentions(text, "--accept-loss"));
    }

    void aFlippedBitInTheOnlyMetadataLogIsFlippedBack()
    {
        take("unknown-metadata-record", "bit");
        const std::vector<std::byte> before = readFile(metadataLogOf("bit/data"));
        damageTopicRecord("bit/data", "txla", std::byte{0x04});
        QVERIFY2(causes("bit").starts_with("loss kraft-topics-lost"), causes("bit").c_str());
        VERIFY_SAYS(run("check bit").out, "seglens repair bit/data/__cluster_metadata-0 --restore-bits");
        run("repair bit/data/__cluster_metadata-0 --restore-bits --yes");
        QVERIFY(readFile(metadataLogOf("bit/data")) == before);
    }

    void twoClustersAreOneBrokerOnlyByItsSettings()
    {
        take("two-clusters", "both");
        QCOMPARE(causes("both"), "");
        QCOMPARE(causes("both/new1 both/new2 both/old-1 both/old-2"), "");
        writeFile("both/server.properties",
                  ofText("broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs=/data/old-1,/data/new1\n"));
        QCOMPARE(checked("both").findings("meta-mismatch").size(), std::size_t{1});
    }
};

QTEST_APPLESS_MAIN(TestExpectedReplicas)
#include "tst_expected_replicas.moc"
