// The check and the lookup agree: no index passes if a lookup through it is wrong, and neither blames a healthy one.

#include <QtTest>

#include "core/report/indexes/index_health.h"
#include "core/storage/segment/lookup.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/sample.h"
#include "tests/support/walked.h"

namespace {

constexpr std::int64_t kFirstTime = 1'700'000'000'000;
constexpr std::int64_t kBatchesInSegment = 24;
constexpr std::int64_t kBatchesWithOneTime = 4;
constexpr std::int64_t kRecordsInBatch = 4;
constexpr std::int64_t kActiveBase = kBatchesInSegment * kRecordsInBatch;
constexpr std::size_t kPreallocatedBytes = 2400;

enum class BrokerState : std::uint8_t { Stopped, Killed, Running, Unknown };

/// Two segments, with an offset index entry for every other batch.
struct IndexedLog {
    explicit IndexedLog(BrokerState brokerState, const std::string& topic = "orders")
        : state(brokerState)
        , builder(topic)
    {
        for (std::int64_t batch = 0; batch < 2 * kBatchesInSegment;) {
            test::SegmentBuilder& segment = builder.segment();
            for (const std::int64_t end = batch + kBatchesInSegment; batch < end; ++batch) {
                segment.timestamps(kFirstTime + batch / kBatchesWithOneTime, 0).records(kRecordsInBatch, 600);
            }
        }
        files = builder.cleanMarker(state == BrokerState::Stopped).rootFiles(state != BrokerState::Unknown).files();
    }

    test::ByteVector& active(const char* suffix) { return files.at(builder.path(kActiveBase, suffix)); }

    void preallocate()
    {
        active(".index").resize(kPreallocatedBytes);
        active(".timeindex").resize(kPreallocatedBytes);
    }

    core::PartitionDir partition() const
    {
        core::PartitionDir glanced = test::glanced(files, builder.dir());
        const auto root = std::make_shared<core::RootState>(*glanced.root);
        root->known = state != BrokerState::Unknown;
        root->lock = state == BrokerState::Running ? core::LockState::Held : root->lock;
        glanced.root = root;
        if (hadLeaderChange) {
            glanced.leaderEpochs.emplace().entries.resize(2);
            glanced.leaderEpochs->entries.back().epoch = 1;
            glanced.leaderEpochs->entries.back().startOffset = {2 * kActiveBase};
        }
        return glanced;
    }

    bool hasFaultyIndex() const
    {
        const core::PartitionDir glanced = partition();
        return core::indexHealth(glanced, {}, {}, test::checked(glanced).findings).faulty > 0;
    }

    /// By arithmetic, and not by what the lookup takes for the truth.
    bool hasWrongLookup() const
    {
        const core::PartitionDir glanced = partition();
        const core::LookupOptions options{.withTruth = false};
        const auto misses = [](const core::Result<core::LookupResult>& found, std::int64_t offset) {
            return !found.value().broker || found.value().broker->offset.value != offset;
        };
        for (std::int64_t batch = 0; batch < 2 * kBatchesInSegment; ++batch) {
            const std::int64_t last = (batch + 1) * kRecordsInBatch - 1;
            const core::TimestampMs time{kFirstTime + batch / kBatchesWithOneTime};
            if (misses(core::findOffset(glanced, {last}, {}, options), last) ||
                (batch % kBatchesWithOneTime == 0 &&
                 misses(core::findTimestamp(glanced, time, {}, options), batch * kRecordsInBatch))) {
                return true;
            }
        }
        return false;
    }

    BrokerState state;
    test::PartitionBuilder builder;
    test::FileMap files;
    bool hadLeaderChange = false;
};

std::vector<test::ByteVector> cutAndFlipped(const test::ByteVector& good)
{
    std::vector<test::ByteVector> damaged;
    for (std::size_t at = 0; at < good.size(); ++at) {
        damaged.emplace_back(good).resize(at);
        for (unsigned bit = 0; bit < 8; ++bit) {
            damaged.emplace_back(good)[at] ^= std::byte{1} << bit;
        }
    }
    return damaged;
}

} // namespace

class TestIndexLookups : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noIndexPassesWithAWrongLookup()
    {
        test::Sample sample(23);
        for (const BrokerState state :
             {BrokerState::Stopped, BrokerState::Killed, BrokerState::Running, BrokerState::Unknown}) {
            const IndexedLog healthy(state);
            QVERIFY(!healthy.hasFaultyIndex() && !healthy.hasWrongLookup());
            for (const auto& [name, good] : healthy.files) {
                for (const auto& damaged : cutAndFlipped(name.ends_with("index") ? good : test::ByteVector())) {
                    if (sample.skips()) {
                        continue;
                    }
                    IndexedLog log = healthy;
                    log.files.at(name) = damaged;
                    if (state == BrokerState::Killed || state == BrokerState::Running) {
                        log.preallocate();
                    }
                    const auto at = std::ranges::mismatch(good, damaged).in1 - good.begin();
                    QVERIFY2(log.hasFaultyIndex() || !log.hasWrongLookup(), (name + " " + std::to_string(at)).c_str());
                }
            }
        }
    }

    void aTruncatedActiveTimeIndexIsWrong()
    {
        for (const BrokerState state : {BrokerState::Stopped, BrokerState::Running, BrokerState::Unknown}) {
            IndexedLog log(state);
            log.active(".timeindex").resize(3 * core::kTimeEntryBytes);
            if (state == BrokerState::Running) {
                log.preallocate();
                log.hadLeaderChange = true;
            }
            QCOMPARE(test::checked(log.partition()).only("tidx-last-too-low").severity, core::Severity::Wrong);
            QVERIFY(log.hasWrongLookup());
        }
    }

    void aLiveCopyAndTheMetadataLogMayLag()
    {
        for (IndexedLog log :
             {IndexedLog(BrokerState::Killed), IndexedLog(BrokerState::Stopped, "__cluster_metadata")}) {
            log.active(".timeindex").resize(3 * core::kTimeEntryBytes);
            log.preallocate();
            QVERIFY(!log.hasFaultyIndex() && !log.hasWrongLookup());
        }
    }

    void aLaterBatchWithTheSameTimeIsWrongOnlyIfALookupSkips()
    {
        // Entry 1 belongs to batch 4. The next offset index entry is that of batch 6.
        IndexedLog log(BrokerState::Stopped);
        test::patch32(log.active(".timeindex"), core::kTimeEntryBytes + 8, 6 * kRecordsInBatch - 1);
        QVERIFY(!log.hasFaultyIndex() && !log.hasWrongLookup());

        test::patch32(log.active(".timeindex"), core::kTimeEntryBytes + 8, 7 * kRecordsInBatch - 1);
        QVERIFY(log.hasWrongLookup());
        QCOMPARE(test::valueIn(test::checked(log.partition()).only("tidx-timestamp-mismatch").sentence, "rightOffset"),
                 std::to_string(kActiveBase + 5 * kRecordsInBatch - 1));
    }

    void onlyTheLastEntriesOfAFollowerCanBeStale()
    {
        IndexedLog stale(BrokerState::Running);
        stale.hadLeaderChange = true;
        const std::size_t lastPositionAt = stale.active(".index").size() - 4;
        stale.preallocate();
        IndexedLog corrupt = stale;

        test::patch32(stale.active(".index"), lastPositionAt, 1'000'000);
        QVERIFY(!stale.hasFaultyIndex() && !stale.hasWrongLookup());
        test::patch32(corrupt.active(".index"), core::kOffsetEntryBytes + 4, 1'000'000);
        QVERIFY(corrupt.hasFaultyIndex() && corrupt.hasWrongLookup());
    }

    void noIndexIsBlamedForRecordsThatAreGone()
    {
        test::PartitionBuilder compacted;
        compacted.segment().timestamps(kFirstTime, 0).records(1).timestamps(kFirstTime + 10, 0).emptyBatch(3);
        compacted.segment().timestamps(kFirstTime + 20, 0).records(1);
        const core::LookupResult found = core::findTimestamp(test::glanced(compacted), {kFirstTime + 5}, {}).value();
        QVERIFY(found.truth && !found.broker && !found.indexWrong);
    }
};

QTEST_APPLESS_MAIN(TestIndexLookups)
#include "tst_index_lookups.moc"
