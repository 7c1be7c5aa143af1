#include <QTest>

#include <algorithm>

#include "core/report/bytes/diff_words.h"
#include "tests/support/checked.h"
#include "tests/support/fixtures.h"
#include "tests/support/partition_builder.h"
#include "tests/support/sample.h"
#include "tests/support/walked.h"

namespace {

using core::CodecId;
using core::kLeftSide;
using core::kRightSide;
using core::PairState;
using Batches = std::vector<test::ByteVector>;
using SharedDifference = std::shared_ptr<const core::Difference>;

constexpr std::int64_t kRecordsInBatch = 4;

test::BuiltBatch batchNumber(std::int64_t number, CodecId codec = CodecId::None)
{
    test::BuiltBatch batch{.baseOffset = number * kRecordsInBatch, .codec = codec};
    for (std::int64_t offset = batch.baseOffset; offset < batch.baseOffset + kRecordsInBatch; ++offset) {
        const std::string text = std::to_string(offset);
        batch.records.push_back(
            {.key = "k" + text,
             .value = offset % 2 == 0 ? text + std::string(60, '.') : "{\"id\":" + text + ",\"n\":\"abc\"}",
             .timestamp = 1'700'000'000'000 + offset,
             .headers = {{"h", text}}});
    }
    return batch;
}

Batches someBatches(std::int64_t count, CodecId codec = CodecId::None)
{
    Batches batches;
    for (std::int64_t number = 0; number < count; ++number) {
        batches.push_back(test::encodeBatch(batchNumber(number, codec)));
    }
    return batches;
}

core::PartitionDir replicaOf(const Batches& batches, std::size_t inSegment = SIZE_MAX)
{
    test::FileMap files;
    for (std::size_t i = 0; i < batches.size(); ++i) {
        const auto base = static_cast<std::int64_t>(i - i % inSegment) * kRecordsInBatch;
        std::ranges::copy(batches[i], std::back_inserter(files["orders-0/" + test::segmentName(base, ".log")]));
    }
    return test::glanced(files, "orders-0");
}

SharedDifference differenceOf(const core::PartitionDir& left, const core::PartitionDir& right,
                              std::vector<core::PartitionDir> voters = {})
{
    core::DiffInput input = core::diffOfReplicas(left, right).value();
    input.voters = std::move(voters);
    return core::Difference::find(input, {}).value();
}

std::vector<core::DiffItem> itemsOf(const SharedDifference& difference,
                                    const core::DiffRowsRequest& request = {.itemsAfter = 100'000})
{
    return core::readDiffRows(*difference, core::InternalDecoder(""), request, {}).value().items;
}

std::string headingsOf(const SharedDifference& difference)
{
    std::string all;
    for (const core::DiffItem& item : itemsOf(difference)) {
        all += core::english(item.headline) + core::english(item.absence);
    }
    return all;
}

struct Faults {
    std::set<std::uint64_t> positions = {}; // in the damaged log
    std::set<std::int64_t> removed = {};    // base offsets
    friend bool operator==(const Faults&, const Faults&) = default;
};

Faults damageAtRandom(Batches& batches, std::mt19937_64& random)
{
    Faults faults;
    std::uint64_t start = 0;
    for (std::size_t i = 0; i < batches.size(); start += batches[i++].size()) {
        const std::uint64_t choice = random() % 10;
        if (choice == 0) {
            batches[i].clear();
            faults.removed.insert(static_cast<std::int64_t>(i) * kRecordsInBatch);
        }
        for (std::uint64_t changed = 0; choice < 3 && changed < choice; ++changed) {
            if (const std::uint64_t pos = random() % batches[i].size(); faults.positions.insert(start + pos).second) {
                batches[i][pos] ^= static_cast<std::byte>(1 + random() % 255);
            }
        }
    }
    return faults;
}

Faults faultsShown(const SharedDifference& difference, std::size_t damaged)
{
    core::DiffRowsRequest request{.itemsAfter = 100'000};
    for (const core::DiffItem& item : itemsOf(difference)) {
        if (item.id.kind == core::DiffItemKind::Range && !item.isInBatch) {
            request.folding.isOpen[item.id] = true;
        }
    }
    Faults faults;
    for (const core::DiffItem& item : itemsOf(difference, request)) {
        if (const auto& block = item.blocks[damaged]; block && !block->isDecompressed()) {
            for (const core::ByteSpan& marked : block->wrong) {
                faults.positions.insert(marked.from);
            }
        }
        if (!item.isInBatch && !(item.files[kLeftSide] && item.files[kRightSide])) {
            faults.removed.insert(item.files[damaged] ? -1 : item.offset.value().value);
        }
    }
    return faults;
}

} // namespace

class TestDiffRows : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void marksExactlyTheChangedBytesAndRemovedBatches()
    {
        std::mt19937_64 random(test::sampleSeed());
        for (const CodecId codec : {CodecId::None, CodecId::Gzip, CodecId::Snappy, CodecId::Lz4, CodecId::Zstd}) {
            const Batches intact = someBatches(60, codec);
            const core::PartitionDir whole = replicaOf(intact, 7);
            for (std::size_t round = 0; round < (test::isFullRun() ? 600U : 20U); ++round) {
                Batches batches = intact;
                const Faults made = damageAtRandom(batches, random);
                const std::size_t side = round % 2;
                const SharedDifference difference = side == kLeftSide ? differenceOf(replicaOf(batches), whole)
                                                                      : differenceOf(whole, replicaOf(batches));
                const std::string where = std::string(core::codecName(codec)) + ", round " + std::to_string(round);
                QVERIFY2(faultsShown(difference, side) == made, where.c_str());
                QCOMPARE(difference->totals().bytes, made.positions.size());
                QCOMPARE(difference->totals().sides[core::oppositeOf(side)].restorable, 0);
            }
        }
    }

    void realLogsThatRollElsewhereAreEqual()
    {
        for (const std::string name :
             {"replicas/broker1", "codecs/data", "ten-years/data", "compacted/data", "killed/data"}) {
            const std::size_t slash = name.find('/');
            const std::string logDir = test::fixture("partitions/" + name.substr(0, slash)) + name.substr(slash);
            const std::vector<std::string> dirs =
                core::listLogDir(*core::diskDirectory(logDir, true)).value().partitionDirs;
            QVERIFY2(!dirs.empty(), name.c_str());
            for (const std::string& dir : dirs) {
                const core::PartitionDir real = test::glanced(logDir, dir);
                Batches segments;
                for (const core::Segment& segment : real.segments) {
                    const core::FileContent log = core::openFile(real, segment.log.name).value();
                    segments.emplace_back(log.bytes().begin(), log.bytes().end());
                }
                QCOMPARE(differenceOf(real, replicaOf(segments))->totals().differences, 0U);
            }
        }
    }

    void validBatchesAreComparedDecodedAndNeedAMajority()
    {
        const Batches usual = someBatches(3, CodecId::Zstd);
        test::BuiltBatch batch = batchNumber(1, CodecId::Zstd);
        batch.records[2].value->at(40) = '/';
        const core::PartitionDir odd = replicaOf({usual[0], test::encodeBatch(batch), usual[2]});

        const SharedDifference ofTwo = differenceOf(odd, replicaOf(usual));
        QVERIFY(headingsOf(ofTwo).ends_with("Record 6, value: one bit differs in byte 41."));
        QVERIFY(!core::diffDonorSide(*ofTwo));
        QVERIFY(core::diffDonorSide(*differenceOf(odd, replicaOf(usual), {replicaOf(usual, 1)})) == kRightSide);
        QVERIFY(!core::diffDonorSide(*differenceOf(odd, replicaOf(usual), {replicaOf(usual), odd})));
    }

    void aValidBatchOfAnotherLeaderProvesNothing()
    {
        test::BuiltBatch diverged = batchNumber(0);
        diverged.leaderEpoch = 1;
        diverged.records[1].key = "k9";
        test::ByteVector rotten = test::encodeBatch(diverged);
        rotten.back() ^= std::byte{1};
        QVERIFY(!core::diffDonorSide(*differenceOf(replicaOf({rotten}), replicaOf(someBatches(1)))));
    }

    void compactionDoesNotExplainAnotherValue()
    {
        test::BuiltBatch thinned = batchNumber(0);
        thinned.lastOffsetDelta = 9;
        const core::PartitionDir usual = replicaOf({test::encodeBatch(thinned)});
        thinned.records[1].value = "other";
        QVERIFY(differenceOf(usual, replicaOf({test::encodeBatch(thinned)}))->totals().firstHarmful.has_value());
    }

    void lagIsNoFault()
    {
        const SharedDifference lag = differenceOf(replicaOf(someBatches(3)), replicaOf(someBatches(5)));
        QVERIFY(headingsOf(lag).ends_with("Lags by 8 records"));
        QVERIFY(!lag->totals().firstHarmful && !core::diffDonorSide(*lag));
    }

    void compactionIsNoFault()
    {
        const std::string brokers = test::fixture("drills/m-compaction-timing");
        const auto listing = core::listLogDir(*core::diskDirectory(brokers + "/kafka-3", true));
        bool hasCompaction = false;
        for (const std::string& dir : listing.value().partitionDirs) {
            for (const char* const other : {"/kafka-2", "/kafka-3"}) {
                const SharedDifference found =
                    differenceOf(test::glanced(brokers + "/kafka-1", dir), test::glanced(brokers + other, dir));
                QVERIFY2(!found->totals().firstHarmful && !found->totals().commonGap, dir.c_str());
                hasCompaction = hasCompaction || found->totals().hasCompaction;
            }
        }
        QVERIFY(hasCompaction);
    }

    void anIndexIsAlignedAfterALostEntry()
    {
        test::ByteVector before;
        test::ByteVector after;
        for (std::int64_t i = 1; i < 10; ++i) {
            test::putOffsetEntry(after, i, i * 5000);
            if (i != 3) {
                test::putOffsetEntry(before, i, i * 5000 + (i == 7 ? 1 : 0));
            }
        }
        const core::DiffInput input = core::diffOfChange(
            test::segmentName(0, ".index"), core::FileContent::ofMemory(before), core::FileContent::ofMemory(after));
        const SharedDifference difference = core::Difference::find(input, {}).value();
        QCOMPARE(core::english(core::diffHeadline(*difference)), "1 entry and 1 range differ.");
        QVERIFY(headingsOf(difference).ends_with("Entry 5, position: one bit differs in byte 4."));
    }

    void theItemsAroundAnyPlaceAreAPartOfAll()
    {
        std::mt19937_64 random(test::sampleSeed());
        Batches batches = someBatches(150);
        damageAtRandom(batches, random);
        const SharedDifference difference = differenceOf(replicaOf(batches, 40), replicaOf(someBatches(150), 9));
        core::DiffFolding folding;
        for (const core::DiffItem& item : itemsOf(difference)) {
            folding.isOpen[item.id] = random() % 3 != 0;
        }

        const std::vector<core::DiffItem> all = itemsOf(difference, {.itemsAfter = 100'000, .folding = folding});
        for (std::size_t i = 5; i + 5 < all.size(); ++i) {
            const std::vector<core::DiffItem> some = itemsOf(difference, {all[i].id, 5, 5, folding});
            const auto first = std::ranges::find(all, some.at(0).id, &core::DiffItem::id);
            QVERIFY(some.front().id <= all[i - 5].id && some.back().id >= all[i + 4].id && some.size() <= 20);
            QVERIFY(
                std::ranges::equal(some, std::span(first, some.size()), {}, &core::DiffItem::id, &core::DiffItem::id));
        }
    }
};

QTEST_GUILESS_MAIN(TestDiffRows)
#include "tst_diff_rows.moc"
