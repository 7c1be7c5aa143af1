// What a comparison of replicas says is at stake, where compaction, a divergence or stale metadata could blur it.

#include <QTest>

#include <fmt/format.h>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/damage.h"
#include "tests/support/log_dirs.h"

using namespace test;

namespace {

constexpr const char* kCompacted = "cleanup.policy=compact";
constexpr const char* kCleanerFile = "cleaner-offset-checkpoint";

/// Appends batches of ten records up to `end`. A record's key is `keyPrefix` and its offset modulo 100, or null.
void fillUpTo(SegmentBuilder& segment, std::int64_t end, const std::optional<std::string>& keyPrefix,
              std::int32_t leaderEpoch = 0)
{
    while (segment.nextOffset() < end) {
        BuiltBatch batch{.leaderEpoch = leaderEpoch};
        for (std::int64_t offset = segment.nextOffset(); batch.records.size() < 10; ++offset) {
            BuiltRecord& record = batch.records.emplace_back();
            record.timestamp = 1'700'000'000'000 + offset;
            record.value = std::string(500, 'v');
            if (keyPrefix) {
                record.key = *keyPrefix + std::to_string(offset % 100);
            }
        }
        segment.batch(batch);
    }
}

FileMap cleanedUpTo(std::int64_t offset, FileMap files)
{
    files[kCleanerFile] = checkpointOf("orders", 0, offset);
    return files;
}

/// The replicas of orders-0 on two brokers in ZooKeeper mode, of which broker 2 is the leader.
class TwoBrokers : public StepBench {
public:
    static constexpr const char* kPaths = "b1 b2 topics.txt";

    TwoBrokers(const FileMap& first, const FileMap& second, const std::string& config, const char* isr = "2")
    {
        writeBroker(1, first);
        writeBroker(2, second);
        writeFile("topics.txt",
                  ofText(fmt::format("Topic: orders\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: {}\n"
                                     "\tTopic: orders\tPartition: 0\tLeader: 2\tReplicas: 1,2\tIsr: {}\n",
                                     config, isr)));
    }

    static CheckAnswer check() { return CheckAnswer(run(fmt::format("check {} --json", kPaths))); }
    static CliRun repair() { return run(fmt::format("repair {} --lossless --yes", kPaths)); }

private:
    static void writeBroker(int id, FileMap files)
    {
        files["meta.properties"] = ofText(fmt::format("version=0\nbroker.id={}\ncluster.id={}\n", id, kOtherTopicId));
        writeFiles(fmt::format("b{}", id), files);
    }
};

CliRun checkHosts(const std::string& name, std::vector<std::string> hosts, const std::string& format)
{
    const std::string folder = fixture("ticket/" + name);
    for (std::string& host : hosts) {
        host = fmt::format("{}/{}/{}", folder, name, host);
    }
    hosts.insert(hosts.begin(), {"check", format});
    return runCli(hosts);
}

} // namespace

class TestReplicaFigures : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// Broker 2 lacks offsets 0 to 2019 of prices-0. It has 1,956 records, and the others have 2,461.
    void aGapInACompactedLogCountsRecords()
    {
        const CliRun run = checkHosts("compacted-count", {"kafka-1", "kafka-2", "kafka-3"}, "--color=never");
        QVERIFY2(mentions(run.out, "505 records of prices-0"), run.out.c_str());
    }

    /// Nothing is left to count, and compaction had removed most of these 280 offsets.
    void aLossOnAllReplicasOfACompactedLogIsAnUpperBound()
    {
        const StepBench bench;
        copyTree(fixture("clusters/healthy-base"), "cluster");
        for (const char* const partition : {"comp-0", "comp-1"}) {
            for (int broker = 1; broker <= 3; ++broker) {
                const std::string log =
                    fmt::format("cluster/kafka-{}/{}/{}", broker, partition, segmentName(440, ".log"));
                writeFile(log, garbage(readFile(log).size()));
            }
        }
        const std::string answer = StepBench::run("check cluster").out;
        QVERIFY2(mentions(answer, "Up to 280 records of comp-0 are lost on all replicas"), answer.c_str());
        QVERIFY2(mentions(answer, "  up to 280  ") && mentions(answer, "  up to 560"), answer.c_str());
    }

    /// Broker 1 stopped first, so its own metadata has broker 2 as the last in-sync replica of only one partition.
    void anEmptyDiskEndangersWhatTheNewestMetadataSays()
    {
        const CheckAnswer answer(
            checkHosts("empty-disk-count",
                       {"kafka-1", "kafka-2", "kafka-3", "controller-7", "controller-8", "controller-9"}, "--json"));
        QCOMPARE(answer.loss().at("partitions").size(), 9U);
        QCOMPARE(answer.loss().at("discarded").get<int>(), 25'197);
    }

    void logsOfEqualLengthCanDivergeInTheirCleanedPart()
    {
        PartitionBuilder oldLeader;
        fillUpTo(oldLeader.segment(), 80, "a");
        oldLeader.segment();
        PartitionBuilder newLeader;
        SegmentBuilder& log = newLeader.segment();
        fillUpTo(log, 50, "a");
        fillUpTo(log, 80, "b", /*leaderEpoch=*/1);
        newLeader.segment();

        const TwoBrokers cluster(cleanedUpTo(80, oldLeader.files()), cleanedUpTo(80, newLeader.files()), kCompacted);
        const CheckAnswer answer = TwoBrokers::check();
        QCOMPARE(answer.evidence("replica-diverged").at("offset").get<int>(), 50);
        QCOMPARE(answer.loss().at("discarded").get<int>(), 30);
    }

    /// The old leader lost power. It has ten records that were never replicated, and a page of zeros at offset 30.
    void logRecoveryOfADivergedReplicaCanCutTheOthers()
    {
        PartitionBuilder oldLeader;
        SegmentBuilder& torn = oldLeader.cleanMarker(false).recoveryPoint(0).highWatermark(100).segment();
        fillUpTo(torn, 110, "a");
        FileMap files = oldLeader.files();
        zeroRange(files[oldLeader.path(0, ".log")], torn.batches().at(3).pos + 100, 4096);
        PartitionBuilder newLeader;
        SegmentBuilder& log = newLeader.cleanMarker(false).recoveryPoint(0).highWatermark(100).segment();
        fillUpTo(log, 100, "a");
        fillUpTo(log, 120, "b", /*leaderEpoch=*/1);

        {
            // It fetches 30 to 99 again. Only its own ten records go, which a producer with acks=1 was told are stored.
            const TwoBrokers onlyFollower(files, newLeader.files(), "unclean.leader.election.enable=false");
            QCOMPARE(TwoBrokers::check().loss().at("discarded").get<int>(), 10);
        }
        {
            // Alone in the ISR, the new leader has acknowledged 100 to 119. So the ten records must go before an
            // election.
            const TwoBrokers unclean(files, newLeader.files(), "unclean.leader.election.enable=true");
            const CheckAnswer held = TwoBrokers::check();
            QCOMPARE(held.loss().at("discarded").get<int>(), 120 - 30);
            QVERIFY2(mentions(stepKinds(held.steps()), "export"), held.steps().dump().c_str());
            QVERIFY2(mentions(held.steps().dump(), "--accept-loss"), held.steps().dump().c_str());
            QCOMPARE(TwoBrokers::repair().exitCode, 4);
            QCOMPARE(StepBench::run(fmt::format("repair {} --accept-loss --yes", TwoBrokers::kPaths)).exitCode, 0);
            QVERIFY(readFile("b1/" + oldLeader.path(0, ".log")) == log.log());
        }
        const TwoBrokers electable(files, newLeader.files(), "unclean.leader.election.enable=true", /*isr=*/"2,1");
        const CheckAnswer answer = TwoBrokers::check();
        QCOMPARE(answer.loss().at("discarded").get<int>(), 120 - 30);
        QVERIFY2(mentions(stepKinds(answer.steps()), "export"), "The ten records must be saved before they go.");
        QCOMPARE(TwoBrokers::repair().exitCode, 0);
        QCOMPARE(TwoBrokers::check().loss().at("discarded").get<int>(), 10);
    }

    /// The cleaner has removed 30 to 39 and 80 to 99. The active segment has newer values for all keys of the lost one.
    void aLostSegmentAfterAGapOfTheCleanerIsRestored_data()
    {
        QTest::addColumn<int>("ownCleanerPoint");
        QTest::newRow("a follower that copied the gaps") << 0;
        QTest::newRow("cleaned itself") << 200;
    }
    void aLostSegmentAfterAGapOfTheCleanerIsRestored()
    {
        QFETCH(int, ownCleanerPoint);
        PartitionBuilder builder;
        SegmentBuilder& first = builder.segment();
        fillUpTo(first, 30, "a");
        fillUpTo(first.gap(10), 80, "a");
        fillUpTo(builder.segment(100), 200, "b");
        fillUpTo(builder.segment(), 300, "b");
        const FileMap intact = builder.files();
        FileMap damaged = intact;
        damaged.erase(builder.path(100, ".log"));
        damaged.erase(builder.path(100, ".index"));

        const TwoBrokers cluster(cleanedUpTo(ownCleanerPoint, damaged), cleanedUpTo(200, intact), kCompacted);
        QCOMPARE(TwoBrokers::check().loss().at("missing").get<int>(), 0);
        QCOMPARE(TwoBrokers::repair().exitCode, 0);
        QCOMPARE(TwoBrokers::run("records b1/orders-0 --from 100 --to 199 --jsonl").jsonLines().size(),
                 TwoBrokers::run("records b2/orders-0 --from 100 --to 199 --jsonl").jsonLines().size());
        QVERIFY(TwoBrokers::check().isAllClear());
    }

    /// The topic had records without a key before it was compacted. Only broker 1 has cleaned them away so far.
    void recordsWithoutAKeyHideNoLostSegment()
    {
        const auto replica = [](bool isCleaned) {
            PartitionBuilder builder;
            SegmentBuilder& first = builder.segment();
            fillUpTo(first.gap(isCleaned ? 10 : 0), 10, std::nullopt);
            fillUpTo(first, 100, "a");
            fillUpTo(builder.segment(), 200, "b");
            fillUpTo(builder.segment(), 300, "c");
            return builder.files();
        };
        FileMap cleaned = cleanedUpTo(200, replica(true));
        {
            const TwoBrokers healthy(cleaned, replica(false), kCompacted);
            QVERIFY(TwoBrokers::check().isAllClear());
        }

        std::erase_if(cleaned, [](const auto& file) { return mentions(file.first, segmentName(100, ".")); });
        const TwoBrokers cluster(cleaned, replica(false), kCompacted);
        QCOMPARE(TwoBrokers::check().evidence("replica-incomplete").at("firstMissing").get<int>(), 100);
    }
};

QTEST_APPLESS_MAIN(TestReplicaFigures)
#include "tst_replica_figures.moc"
