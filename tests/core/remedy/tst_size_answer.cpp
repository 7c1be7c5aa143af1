#include <QtTest>
#undef slots // IndexView has a function of that name

#include <algorithm>

#include "core/base/hash.h"
#include "core/remedy/size/size_answer.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/large_records.h"
#include "tests/support/walked.h"

namespace {

using MeasureKind = core::SizeMeasure::Kind;

core::SizeAnswer sizeOf(const core::PartitionDir& partition, const core::Settings& settings = {})
{
    return core::answerSize(partition, settings, {}, {}).value();
}

const core::SizeMeasure* measureOf(const core::SizeAnswer& answer, MeasureKind kind)
{
    const auto found = std::ranges::find(answer.measures, kind, &core::SizeMeasure::kind);
    return found == answer.measures.end() ? nullptr : &*found;
}

core::Settings compacted()
{
    return {.cleanupPolicy = "compact", .given = {{"cleanup.policy", "compact"}}};
}

} // namespace

class TestSizeAnswer : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void thePartsAddUpToTheFiles()
    {
        const test::PartitionBuilder builder = test::partitionWithLargeRecords();
        const test::FileMap files = builder.files();
        const core::SizeProfile profile = sizeOf(test::glanced(builder)).profile;
        QCOMPARE(profile.parts.keys, 1000U * 5);
        QCOMPARE(profile.parts.headers, 1000U * 4);
        QCOMPARE(profile.parts.values, 1000U * 100 + 10 * 5010);
        QCOMPARE(profile.parts.total(), files.at(builder.path(0, ".log")).size() +
                                            files.at(builder.path(0, ".index")).size() +
                                            files.at(builder.path(0, ".timeindex")).size());
        QCOMPARE(profile.distinctKeys, 200U);
        QCOMPARE(profile.topKeys.front().bytes, 5U * 109 + 5010);
        QCOMPARE(profile.largestRecords.front().offset.value, 500);
    }

    void aCompressedPartitionHasTheSameParts()
    {
        const core::SizeProfile plain = sizeOf(test::glanced(test::partitionWithLargeRecords())).profile;
        const core::SizeAnswer packed = sizeOf(test::glanced(test::partitionWithLargeRecords(core::CodecId::Zstd)));
        QCOMPARE(packed.profile.parts.values, plain.parts.values);
        QCOMPARE(packed.profile.parts.overhead, plain.parts.overhead);
        QVERIFY(packed.profile.diskBytes() < plain.diskBytes() / 2);
        QVERIFY(measureOf(packed, MeasureKind::Field) == nullptr);
    }

    void aFewLargeRecordsAreNamedWithTheirField()
    {
        const core::SizeAnswer answer = sizeOf(test::glanced(test::partitionWithLargeRecords()));
        // The wording of the cause is part of this test, because it rounds the share into words.
        QCOMPARE(core::english(answer.cause), "10 records hold a third of the bytes");
        QCOMPARE(answer.sizeRanges.size(), 3U); // the small records, the empty classes between, the large records
        QCOMPARE(answer.measures.size(), 2U);
        QCOMPARE(answer.measures[0].kind, MeasureKind::Compression);
        QCOMPARE(answer.measures[1].kind, MeasureKind::Field);
        QCOMPARE(answer.measures[1].title.args.list().at(0).text, "dump");
        QCOMPARE(answer.measures[1].savedBytes(), 10U * 5010);
    }

    void compactionIsOfferedOnlyForACompactedTopic()
    {
        test::PartitionBuilder builder = test::partitionWithLargeRecords();
        builder.segment(1000).records(1); // the cleaner never touches the active segment
        const core::PartitionDir partition = test::glanced(builder);
        QVERIFY(measureOf(sizeOf(partition), MeasureKind::Compaction) == nullptr);

        const core::SizeAnswer answer = sizeOf(partition, compacted());
        const core::SizeMeasure* const compaction = measureOf(answer, MeasureKind::Compaction);
        QVERIFY(compaction != nullptr);
        // The last 20 batches have the latest record of all 200 keys, and the first 80 go whole.
        const test::FileMap files = builder.files();
        const auto& log = files.at(builder.path(0, ".log"));
        const std::uint64_t batchBytes = core::readBatchHeader(log, 0)->size;
        QCOMPARE(compaction->savedBytes(), log.size() - 20 * batchBytes);
    }

    /// Nine in ten records are superseded, but they are tiny. Kafka saved 3.5 % on these files.
    void compactionIsJudgedByBytes()
    {
        const std::string dir = test::fixture("ticket/compact-saving") + "/compact-saving";
        const core::PartitionDir partition = test::glanced(dir, "state-0");
        QVERIFY(measureOf(sizeOf(partition, compacted()), MeasureKind::Compaction) == nullptr);
    }

    void theSchemaOfKafkaConnectIsNamed()
    {
        const std::string schema = fmt::format(R"("schema":{{"name":"{}"}},)", std::string(479, 's')); // 500 bytes
        test::BuiltBatch batch;
        batch.records.assign(50, {.value = '{' + schema + R"("payload":{"id":1}})"});
        test::PartitionBuilder builder;
        builder.segment().batch(batch);

        const core::SizeAnswer answer = sizeOf(test::glanced(builder));
        QVERIFY(core::english(answer.cause).find("Kafka Connect") != std::string::npos);
        const core::SizeMeasure* const measure = measureOf(answer, MeasureKind::ConnectSchema);
        QVERIFY(measure != nullptr);
        QCOMPARE((measure->savedBytes() + 25) / 50, schema.size());
    }

    void corruptBytesAreNotCountedAsRecords()
    {
        const test::PartitionBuilder builder = test::partitionWithLargeRecords();
        test::FileMap files = builder.files();
        files.at(builder.path(0, ".log")).at(100) ^= std::byte{1};
        const core::SizeProfile profile = sizeOf(test::glanced(files, builder.dir())).profile;
        QCOMPARE(profile.records.sum().records, 990U);
        QVERIFY(profile.parts.unreadable > std::uint64_t{10} * 109);
        QCOMPARE(profile.parts.total(), profile.diskBytes());
    }

    void aLargeKeyIsFoundLateAmongTooManyToCount()
    {
        core::TopKeys keys;
        const auto add = [&keys](const std::string& key) {
            const core::Bytes bytes = std::as_bytes(std::span(key));
            keys.add(bytes, core::hashOf(bytes), 100, {});
        };
        for (std::size_t i = 0; i < 4 * core::TopKeys::kMostCountedKeys; ++i) {
            add(std::to_string(i));
            if (i > 2 * core::TopKeys::kMostCountedKeys && i % 1000 == 0) {
                add("late");
            }
        }
        QVERIFY(!keys.isExact());
        QVERIFY(keys.largest(SIZE_MAX).size() <= core::TopKeys::kMostCountedKeys);
        QCOMPARE(keys.largest(1).at(0).key.bytes, "late");
    }
};

QTEST_APPLESS_MAIN(TestSizeAnswer)
#include "tst_size_answer.moc"
