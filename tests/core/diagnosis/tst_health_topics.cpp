// Groups, topic owners, poison records, compaction and moved keys: each kind, and the healthy state next to it.

#include <QTest>

#include <filesystem>

#include "core/broker/cleanup/partitioner.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/records/statistics/group_table.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/cleanup_policy.h"
#include "tests/support/bytes.h"
#include "tests/support/checked.h"
#include "tests/support/fixtures.h"
#include "tests/support/log_dirs.h"
#include "tests/support/recommended.h"

using namespace test;
using core::Severity;

namespace {

constexpr std::int64_t kStart = 1'700'000'000'000;
constexpr std::int64_t kDay = 86'400'000;

/// Group g on orders-0; without an offset a tombstone.
BuiltRecord commit(std::optional<std::int64_t> offset, std::int64_t time = kStart + kDay)
{
    ByteVector value = fromHex("0002");
    putBe64(value, offset.value_or(0));
    putBe16(value, 0);
    putBe64(value, time);
    return {asText(fromHex("0001 000167 00066f7264657273 00000000")),
            offset ? std::optional(asText(value)) : std::nullopt, time};
}

PartitionBuilder logOf(const std::string& topic, const std::vector<BuiltRecord>& records, std::int32_t partition = 0)
{
    PartitionBuilder builder(topic, partition);
    SegmentBuilder& segment = builder.segment();
    for (const BuiltRecord& record : records) {
        segment.batch({.records = {record}});
    }
    return builder;
}

FileMap withCommits(const PartitionBuilder& orders, const std::vector<BuiltRecord>& commits)
{
    FileMap files = orders.files();
    addPartition(files, logOf("__consumer_offsets", commits, 3).topicId(kOtherTopicId));
    return files;
}

bool says(const Checked& result, const std::string& id, const char* phrase)
{
    return result.has(id) && core::english(result.only(id).sentence).find(phrase) != std::string::npos;
}

/// The name of the catalogue's variant that gave the finding its message, or "" for the message of the row itself.
std::string variantOf(const core::Finding& finding)
{
    const int number = finding.sentenceVariant;
    return number == 0 ? "" : core::checkRow(finding.id).variants.begin()[number - 1].variant;
}

/// Four segments two days apart, each with 20 records of one key.
FileMap duplicates(bool transactional = false)
{
    PartitionBuilder builder;
    for (int day = 0; day < 4; ++day) {
        BuiltBatch batch{.records = std::vector<BuiltRecord>(20, {"k", "v", kStart + 2 * kDay * day})};
        if (transactional && day == 0) {
            batch = {.producerId = 7,
                     .producerEpoch = 0,
                     .baseSequence = 0,
                     .transactional = true,
                     .records = batch.records};
        }
        builder.segment().batch(batch);
    }
    return builder.files();
}

} // namespace

class TestHealthTopics : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void hashesAreKafkas()
    {
        // From UtilsTest.testMurmur2.
        QCOMPARE(core::javaKeyHash(ofText("21")), std::uint32_t{-973932308 & 0x7fffffff});
        QCOMPARE(core::javaKeyHash(ofText("foobar")), std::uint32_t{-790332482 & 0x7fffffff});
        QCOMPARE(core::javaKeyHash(ofText("abc")), 479470107U);
        QCOMPARE(core::coordinatorHash("billing") % 50, 9U);
        QCOMPARE(core::coordinatorHash("polygenelubricants"), 0U); // Integer.MIN_VALUE
        QCOMPARE(core::coordinatorHash("\u00fc\U0001F600"), (0xfcU * 31 + 0xd83d) * 31 + 0xde00);
    }

    void rangesMerge()
    {
        core::OffsetRanges ranges;
        for (const std::int64_t first : {10, 1, 5, 3, 10}) {
            ranges.add({first}, {first + 1});
        }
        QCOMPARE(ranges.text(), "1-6, 10-11");
        QCOMPARE(ranges.text(1), "1-6, ...");
        ranges.eraseFrom({4});
        QCOMPARE(ranges.text(), "1-3");
        ranges.erase({2});
        QCOMPARE(ranges.text(), "1, 3");
    }

    void offsetsOutOfRange()
    {
        const std::string beyond = "group-offset-beyond-end";
        const auto at = [](const BuiltRecord& record) {
            return checkedBroker(withCommits(threeSegments().logStart(20), {record}));
        };
        QVERIFY(!at(commit(60)).has(beyond));
        QCOMPARE(at(commit(61)).only(beyond).severity, Severity::Info); // this may be a lagging follower
        QCOMPARE(at(commit(61, kStart - kDay)).only(beyond).severity, Severity::Degraded);
        QVERIFY(!at(commit(20)).has("group-offset-below-start"));

        const auto behind = at(commit(5));
        const core::Finding& missed = behind.only("group-offset-below-start");
        QCOMPARE(valueIn(missed.sentence, "committedOffset"), "5");
        QCOMPARE(valueIn(missed.sentence, "lastMissed"), "19");
        const core::Recommendation action = test::recommendedFor(behind.findings);
        QCOMPARE(action.advice, core::Advice::Review);
        QVERIFY(action.explanation == missed.repair.how);
    }

    void aCorruptLaterCommitProvesNothing()
    {
        FileMap files = withCommits(threeSegments().logStart(20), {commit(5), commit(30)});
        files.at("__consumer_offsets-3/" + segmentName(0, ".log")).back() ^= std::byte{1};
        QVERIFY(!checkedBroker(files).has("group-offset-below-start"));
    }

    void aLimitedReadHasTheLatestCommit()
    {
        const core::LocalReplicas replicas(
            {core::memoryDirectory(withCommits(threeSegments(), {commit(1), commit(2), commit(3)}))}, nullptr);
        const core::Group group = core::readGroups(replicas, {.maxBytes = 150}, {}).groups.at(0);
        QVERIFY(!group.read.complete && group.read.intact);
        QCOMPARE(group.offsets.at({"orders", 0}).offset.value, 3);
    }

    void expiredOffsets()
    {
        const std::string id = "group-offsets-expired";
        std::vector<BuiltRecord> records{commit(5, kStart), commit({}, kStart + 1000)};
        QVERIFY(!checkedBroker(withCommits(threeSegments(), records)).has(id));
        records.back() = commit({}, kStart + 7 * kDay);
        QCOMPARE(checkedBroker(withCommits(threeSegments(), records)).only(id).severity, Severity::Info);
        records.push_back(commit(60, kStart + 8 * kDay));
        const auto returned = checkedBroker(withCommits(threeSegments(), records));
        QCOMPARE(returned.only(id).severity, Severity::Degraded);
        QCOMPARE(valueIn(returned.only(id).sentence, "partition"), "orders-0");
        QCOMPARE(valueIn(returned.only(id).sentence, "committedOffset"), "5");
    }

    void aGroupStartsOverAfterItsOffsetsExpired()
    {
        const std::string id = "group-offsets-expired";
        const FileMap files =
            withCommits(threeSegments(), {commit(50, kStart + kDay), commit({}, kStart + kDay + 120'000),
                                          commit(10, kStart + 2 * kDay)});
        QVERIFY(!checkedBroker(files).has(id));
        const core::Assessment result =
            assessed({core::memoryDirectory(files)}, optionsWith({{"offsets.retention.minutes", "1"}}));
        QCOMPARE(valueIn(result.incidents.at(0).title, "committedOffset"), "50");
        QCOMPARE(valueIn(result.incidents.at(0).title, "resumed"), "10");
        QVERIFY(result.incidents.at(0).steps.at(1).command.ends_with("--to-offset 50 --execute"));
    }

    void aGroupIsStuckOnACorruptBatch()
    {
        const auto at = [](std::int64_t offset) {
            FileMap files = withCommits(threeSegments(), {commit(offset)});
            files.at("orders-0/" + segmentName(20, ".log")).at(100) ^= std::byte{1};
            return checkedBroker(files);
        };
        QCOMPARE(evidence(at(20).only("group-blocked"), "nextGoodOffset"), "30");
        QVERIFY(evidence(at(25).only("group-blocked"), "command").ends_with("--to-offset 30 --execute"));
        QVERIFY(!at(19).has("group-blocked") && !at(30).has("group-blocked"));
        QCOMPARE(at(20).verdict().incidents.size(), at(19).verdict().incidents.size());
    }

    void aGroupMayBeStuckWithinOneFetch()
    {
        // Batches of 400 kB: a fetch of 1 MiB has two whole ones. That of offsets 30 to 39 is corrupt.
        PartitionBuilder orders;
        SegmentBuilder& segment = orders.segment();
        for (int batch = 0; batch < 5; ++batch) {
            segment.records(10, 40'000);
        }
        const auto at = [&orders](std::int64_t offset) {
            FileMap files = withCommits(orders, {commit(offset)});
            files.at("orders-0/" + segmentName(0, ".log")).at(1'400'000) ^= std::byte{1};
            return checkedBroker(files);
        };
        const std::string id = "group-may-be-blocked";
        QCOMPARE(evidence(at(20).only(id), "corruptOffset"), "30");
        QVERIFY(at(29).has(id) && !at(19).has(id) && !at(30).has(id) && !at(40).has(id));
        QCOMPARE(at(20).verdict().incidents.size(), at(19).verdict().incidents.size());

        orders.cleanMarker(false).recoveryPoint(0); // so the startup truncates the log there
        QVERIFY(!at(20).has(id));
    }

    void filesWithoutRecordsToConsume()
    {
        const std::string id = "topic-seems-empty";
        const core::Finding deleted = checkedBroker(threeSegments().logStart(60).files()).only(id);
        QCOMPARE(variantOf(deleted), "");
        QCOMPARE(evidence(deleted, "logStart"), "60");
        QVERIFY(!checkedBroker(threeSegments().logStart(59).files()).has(id));
        PartitionBuilder markers;
        markers.segment(40).marker(1, 7, 0);
        QCOMPARE(variantOf(checkedBroker(markers.files()).only(id)), "markers");
    }

    void allPartitionsOfATopicHaveOnePolicy()
    {
        FileMap files = threeSegments().files();
        addPartition(files, threeSegments(1));
        files["cleaner-offset-checkpoint"] = checkpointOf("orders", 1, 20);
        const auto logDir = core::memoryDirectory(files);
        const core::PartitionDir first =
            core::glancePartition(logDir, "orders-0", core::readRoot(*logDir).value()).value();
        QVERIFY(core::cleanupPolicyOf(first, {}).compacts);
    }

    void orphanedOffsetsWithoutMetadata()
    {
        FileMap files = withCommits(threeSegments(), {commit(50, kStart)});
        addPartition(files, logOf("__consumer_offsets", {commit(2)}, 43).topicId(kOtherTopicId));
        QCOMPARE(checkedBroker(files).only("group-offsets-orphaned").dir, "__consumer_offsets-3");
    }

    void ownersByNameOrContent()
    {
        const std::string id = "topic-owner-settings";
        const auto with = [](const PartitionBuilder& log, const char* policy) {
            return checkedBroker(log.files(), optionsWith({{"cleanup.policy", policy}}));
        };
        const BuiltRecord schema{R"({"keytype":"SCHEMA","subject":"a"})", "{}", kStart};
        QVERIFY(says(with(logOf("x", {schema}), "compact,delete"), id, "Schema Registry"));
        QVERIFY(!with(logOf("x", {schema}), "compact").has(id));
        QVERIFY(!checkedBroker(logOf("x", {schema}).files()).has(id)); // the policy is unknown
        QCOMPARE(variantOf(with(logOf("x", {schema}, 2), "compact").only(id)), "partitions");
        QVERIFY(says(with(logOf("x", {{R"(["c",{"t":1}])", "{}", kStart}}), "delete"), id, "offset.storage.topic"));
        QVERIFY(says(with(threeSegments(0, "a.checkpoints.internal"), "delete"), id, "MirrorMaker"));
        QVERIFY(says(with(threeSegments(0, "app-store-changelog"), "delete"), id, "Streams"));
        QVERIFY(!with(threeSegments(0, "app-store-changelog"), "compact,delete").has(id));
        QVERIFY(!with(threeSegments(0, "app-KSTREAM-JOINTHIS-04-store-changelog"), "delete").has(id));
        QVERIFY(!with(threeSegments(0, "product-changelog"), "delete").has(id));
    }

    void aResetSkipsOnlyPoisonRecords()
    {
        std::vector<BuiltRecord> records(40, {"k", "{}", kStart});
        records[10].value.reset();
        records[20].value = records[21].value = "oops";
        const auto at = [&](std::int64_t offset) {
            return checkedBroker(withCommits(logOf("orders", records), {commit(offset)}));
        };
        QVERIFY(evidence(at(20).only("record-poison"), "command").ends_with("--to-offset 22 --execute"));
        QCOMPARE(evidence(at(10).only("record-poison"), "offset"), "20");
        QVERIFY_THROWS_EXCEPTION(std::exception, evidence(at(10).only("record-poison"), "command"));
        QVERIFY(!at(22).has("record-poison"));
    }

    void theRegistryProvesAPoisonRecord()
    {
        std::vector<BuiltRecord> records(40, {"k", asText(fromHex("0000000001 0261")), kStart});
        records[20].value = asText(fromHex("0000000001 0861"));
        FileMap files = withCommits(logOf("orders", records), {commit(20)});
        QVERIFY(!checkedBroker(files).has("record-poison"));

        const BuiltRecord schema{"{\"keytype\":\"SCHEMA\"}", "{\"id\":1,\"schema\":\"\\\"string\\\"\"}", kStart};
        addPartition(files, logOf("_schemas", {schema}).topicId("c2NoZW1hcy10b3BpYy1pZA"));
        const core::Finding poison = checkedBroker(files).only("record-poison");
        QCOMPARE(variantOf(poison), "mismatch-stuck");
        QCOMPARE(evidence(poison, "schemaId"), "1");
        QCOMPARE(evidence(poison, "valuePosition"), "5");
        QVERIFY(!poison.inferred);
        QCOMPARE(poison.severity, Severity::Degraded);
        QVERIFY(evidence(poison, "command").ends_with("--to-offset 21 --execute"));
    }

    void reasonsAgainstCompaction()
    {
        const auto pending = [](const FileMap& files, const char* name = "cleanup.policy",
                                const char* value = "compact") -> core::Finding {
            return checkedBroker(files, optionsWith({{"cleanup.policy", "compact"}, {name, value}}))
                .only("compaction-pending");
        };
        FileMap files = duplicates();
        QVERIFY(!checkedBroker(files).has("compaction-pending"));
        QCOMPARE(variantOf(pending(files)), "stalled");
        QCOMPARE(variantOf(pending(files, "log.cleaner.enable", "false")), "disabled");

        const core::Finding tooYoung = pending(files, "min.compaction.lag.ms", "864000000");
        QCOMPARE(variantOf(tooYoung), "lag");
        QVERIFY(evidence(tooYoung, "cleanableAt").starts_with("2023-11-24"));

        const core::Finding blocked = pending(duplicates(true));
        QCOMPARE(variantOf(blocked), "transaction");
        QCOMPARE(valueIn(blocked.sentence, "producerId"), "7");

        files.at("orders-0/" + segmentName(20, ".log")).back() ^= std::byte{1};
        const core::Finding corrupt = pending(files);
        QCOMPARE(variantOf(corrupt), "corrupt");
        QCOMPARE(valueIn(corrupt.sentence, "segment"), "20");

        files = duplicates();
        files["cleaner-offset-checkpoint"] = checkpointOf("orders", 0, 40);
        const core::Finding mostlyClean = pending(files);
        QCOMPARE(variantOf(mostlyClean), "ratio");
        QCOMPARE(valueIn(mostlyClean.sentence, "dirtyPercent"), "33");
    }

    void keysMoveWhenPartitionsAreAdded()
    {
        const auto writtenWith = [](std::initializer_list<std::uint32_t> counts) {
            std::vector<BuiltRecord> records;
            for (const std::uint32_t count : counts) {
                for (int key = 0; key < 60; ++key) {
                    if (core::javaKeyHash(ofText(std::to_string(key))) % count == 0) {
                        records.push_back({std::to_string(key), "v", kStart});
                    }
                }
            }
            FileMap files = logOf("orders", records).files();
            addPartition(files, threeSegments(4));
            return checkedBroker(files);
        };
        for (const std::uint32_t earlier : {3U, 1U}) {
            const core::Finding moved = writtenWith({earlier, 5}).only("keys-moved");
            QCOMPARE(evidence(moved, "earlierPartitions"), std::to_string(earlier));
            QCOMPARE(valueIn(moved.sentence, "partitions"), "5");
        }
        QVERIFY(!writtenWith({5, 5}).has("keys-moved"));
        QVERIFY(!writtenWith({1}).has("keys-moved")); // the producer chose the partition
    }

    void dataBeyondRetentionBytes()
    {
        const auto with = [](const char* policy, const char* limit, std::int64_t highWatermark) {
            PartitionBuilder log;
            for (int segment = 0; segment < 10; ++segment) {
                log.segment().batch({.records = std::vector<BuiltRecord>(2, {"k", std::string(500, 'v'), kStart})});
            }
            core::CheckOptions options;
            for (const auto& [name, value] :
                 {std::pair("cleanup.policy", policy), {"retention.bytes", limit}, {"segment.bytes", "1100"}}) {
                std::ignore = core::setSetting(options.settings, name, value);
            }
            return checkedBroker(log.highWatermark(highWatermark).files(), options);
        };
        const std::string id = "retention-size-exceeded";
        QCOMPARE(variantOf(with("compact", "3000", 20).only(id)), "compacted");
        QVERIFY(!with("compact", "9000", 20).has(id));
        QVERIFY(!with("delete", "3000", 20).has(id)); // the next retention check sees to it

        const core::Finding uncommitted = with("delete", "3000", 1).only(id);
        QCOMPARE(variantOf(uncommitted), "uncommitted");
        QCOMPARE(valueIn(uncommitted.sentence, "offset"), "1");
    }

    void realBrokersAreHealthy()
    {
        core::CheckOptions options;
        for (const core::CheckRow& row : core::topicRows()) {
            options.only.insert(row.info.id);
        }
        for (const std::string& name : fixtureNames("internal")) {
            const std::string data = fixture(name) + "/data";
            const auto logDir = core::openPath(std::filesystem::exists(data) ? data : fixture(name)).value().directory;
            const std::optional<core::ClusterState> cluster = core::readClusterState(*logDir, {}).value();
            options.cluster = cluster ? std::make_shared<const core::ClusterState>(*cluster) : nullptr;
            QCOMPARE(name + checkedLogDirs({logDir}, options).serious(), name);
        }
    }
};

QTEST_APPLESS_MAIN(TestHealthTopics)
#include "tst_health_topics.moc"
