// Checks skip most batches of a run that looks healthy. One odd batch must still be found wherever it is in such a run,
// and whichever thread decodes it.

#include <QtTest>

#include "core/diagnosis/check_partition/check.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"

namespace {

constexpr int kBatches = 400;
constexpr std::int64_t kTime = 1'700'000'000'000;

using Change = std::function<void(test::BuiltBatch&)>;

/// Batch N has offset N. Two segments, so that two threads have work.
test::FileMap logWith(int odd, const Change& change)
{
    test::PartitionBuilder partition;
    test::SegmentBuilder& segment = partition.segment();
    for (int i = 0; i < kBatches; ++i) {
        test::BuiltBatch batch{.records = {{"k", "v", kTime + i}}};
        if (i == odd) {
            change(batch);
        }
        segment.batch(batch);
    }
    partition.segment().timestamps(kTime + kBatches, 1).records(1);
    return partition.files();
}

test::Checked check(const test::FileMap& files, unsigned threads)
{
    const auto directory = core::memoryDirectory(files);
    const auto partition = core::glancePartition(directory, "orders-0", core::readRoot(*directory).value());
    core::CheckOptions options = test::optionsWith({{"cleanup.policy", "compact"}});
    options.depth = core::Depth::Decode;
    test::Checked result;
    result.scanned = core::checkPartition(partition.value(), options, {.threads = threads}, [&](core::Finding finding) {
                         result.findings.push_back(std::move(finding));
                     }).value();
    return result;
}

void expectAt(const test::FileMap& files, const std::string& id, int offset)
{
    for (const unsigned threads : {1U, 2U}) {
        const test::Checked result = check(files, threads);
        const std::string shown = id + " at " + std::to_string(offset) + ", found: " + result.ids();
        QVERIFY2(result.has(id), shown.c_str());
        QVERIFY2(result.only(id).count == 1 && result.only(id).places.at(0).offset == core::Offset{offset},
                 shown.c_str());
    }
}

} // namespace

class TestPlainRuns : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void oneOddBatch_data()
    {
        QTest::addColumn<int>("odd");
        for (const int odd : {5, 6, 70, 126, 127, 128, 129, 130, 255, 256, 257, 258, 398}) { // around the ends of runs
            QTest::addRow("%d", odd) << odd;
        }
    }

    void oneOddBatch()
    {
        QFETCH(int, odd);
        const auto expect = [odd](const std::string& id, const Change& change) {
            expectAt(logWith(odd, change), id, odd);
        };
        expect("batch-likely-retried", [](test::BuiltBatch& batch) { batch.records[0].timestamp -= 4; });
        expect("batch-attributes-unknown-bits", [](test::BuiltBatch& batch) { batch.extraAttributes = 0x100; });
        expect("batch-last-delta-invalid", [](test::BuiltBatch& batch) {
            batch.records.push_back(batch.records[0]);
            batch.lastOffsetDelta = 0;
        });
        expect("txn-flag-without-pid", [](test::BuiltBatch& batch) { batch.transactional = true; });
        expect("ts-max-mismatch", [](test::BuiltBatch& batch) { batch.maxTimestamp = kTime; });
        expect("batch-record-deltas-bad", [](test::BuiltBatch& batch) {
            batch.records[0].offsetDelta = 1;
            batch.lastOffsetDelta = 0;
        });
        expect("compacted-leftover-tombstones", [](test::BuiltBatch& batch) { batch.records[0].value.reset(); });

        test::FileMap files = logWith(-1, {});
        test::ByteVector& log = files.at("orders-0/" + test::segmentName(0, ".log"));
        test::flipBit(log, log.size() / kBatches * static_cast<std::size_t>(odd + 1) - 2);
        expectAt(files, "batch-crc-mismatch", odd);
    }

    void oneOddSequenceNumber_data() { oneOddBatch_data(); }

    void oneOddSequenceNumber()
    {
        QFETCH(int, odd);
        for (const auto& [id, jump] : {std::pair("pid-sequence-gap", 1), std::pair("pid-duplicate", -1)}) {
            test::PartitionBuilder partition;
            test::SegmentBuilder& segment = partition.segment();
            for (int i = 0; i < kBatches; ++i) { // two producers in turns
                segment.batch({.producerId = i % 2,
                               .producerEpoch = 0,
                               .baseSequence = i / 2 + (i >= odd && i % 2 == odd % 2 ? jump : 0),
                               .records = {{"k", "v", kTime + i}}});
            }
            expectAt(partition.files(), id, odd);
        }
    }

    void aLargerTimestampBetweenIndexEntries_data() { oneOddBatch_data(); }

    void aLargerTimestampBetweenIndexEntries()
    {
        QFETCH(int, odd);
        const std::string index = "orders-0/" + test::segmentName(0, ".timeindex");
        test::FileMap files = logWith(odd, [](test::BuiltBatch& batch) { batch.records[0].timestamp += 1000; });
        QVERIFY(!check(files, 1).has("tidx-last-too-low"));
        files[index] = logWith(-1, {}).at(index);
        QCOMPARE(test::evidence(check(files, 1).only("tidx-last-too-low"), "maxTimestamp"),
                 core::english(core::arg::time(kTime + odd + 1000)));
    }
};

QTEST_APPLESS_MAIN(TestPlainRuns)
#include "tst_plain_runs.moc"
