#include "core/broker/startup/recovery_summary.h"

#include <algorithm>

#include "core/base/checksum.h"
#include "core/base/release_rules.h"
#include "core/broker/startup/start_model.h"
#include "core/storage/segment/segment_summaries.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

std::uint64_t bothChecksumsOf(Bytes bytes)
{
    return std::uint64_t{crc32c(bytes)} << 32 | crc32(bytes);
}

/// A rebuilt index, of which the beginning is in the segment's own index file.
class IndexDifference {
public:
    IndexDifference(Bytes rebuilt, const FileContent& file)
    {
        constexpr std::size_t kStep = 512;
        while (sharedBytes_ + kStep <= rebuilt.size() &&
               textOf(rebuilt.subspan(sharedBytes_, kStep)) == textOf(file.bytes(sharedBytes_, kStep))) {
            sharedBytes_ += kStep;
        }
        sharedHash_ = bothChecksumsOf(rebuilt.first(sharedBytes_));
        const Bytes rest = rebuilt.subspan(sharedBytes_);
        rest_.assign(rest.begin(), rest.end());
    }

    /// Returns false if the file no longer has that beginning.
    bool restore(const FileContent& file, std::vector<std::byte>& rebuilt) const
    {
        const Bytes shared = file.bytes(0, sharedBytes_);
        rebuilt.reserve(sharedBytes_ + rest_.size());
        rebuilt.assign(shared.begin(), shared.end());
        const bool isSame = rebuilt.size() == sharedBytes_ && bothChecksumsOf(rebuilt) == sharedHash_;
        rebuilt.insert(rebuilt.end(), rest_.begin(), rest_.end());
        return isSame;
    }

    std::size_t bytes() const { return rest_.size(); }

private:
    std::size_t sharedBytes_ = 0;
    std::uint64_t sharedHash_ = 0;
    std::vector<std::byte> rest_;
};

struct KeptRecovery {
    RecoveredBatches batches; // without the entries of any index
    IndexDifference offsetIndex;
    IndexDifference timeIndex;
};

std::uint64_t inputsOfRecovery(Offset base, const Settings& settings)
{
    const ReleaseRules rules = rulesOf(settings.release);
    const std::array<std::int64_t, 5> inputs{base.value, settings.indexIntervalBytes, settings.segmentIndexBytes,
                                             std::int64_t{rules.entriesHoldLastOffsets},
                                             std::int64_t{rules.producerStates}};
    return hashOf(std::as_bytes(std::span(inputs)));
}

/// Returns false, with `producers` as before, if recovery would fail at one of the batches.
bool replayOutlinedProducers(const SegmentOutline& outline, const FileContent& log, ProducerState& producers,
                             std::vector<std::byte>& txnEntries)
{
    const ProducerState::Saved before = producers.save();
    const auto apply = [&](const WalkBlock& block) {
        for (const WalkedBatch& each : block.batches) {
            const BatchInBytes batch = locateBatch(block, each.header);
            if (const std::optional<TxnEntry> aborted = producers.take(batch.bytes, batch.header)) {
                appendEntry(txnEntries, *aborted);
            }
        }
        return true;
    };
    try {
        return static_cast<bool>(outline.replay(log, 0, {}, apply));
    } catch (const InvalidControlRecord&) {
        producers.restore(before);
    } catch (const BrokerFailure&) {
        producers.restore(before);
    }
    return false;
}

} // namespace

RecoverySummary::RecoverySummary(FileContent log, Offset base, const Settings& settings, const RunContext& run,
                                 OpenIndex openIndex)
    : log_(std::move(log))
    , run_(run)
    , openIndex_(std::move(openIndex))
    , inputs_(inputsOfRecovery(base, settings))
{
}

RecoverySummary::RecoverySummary(FileContent log, const PartitionDir& partition, const Segment& segment,
                                 const Settings& settings, const RunContext& run)
    : RecoverySummary(std::move(log), segment.base, settings, run, [&partition, &segment](std::string_view suffix) {
        const std::optional<DirEntry>& entry = suffix == ".index" ? segment.index : segment.timeIndex;
        return openFileOrEmpty(partition, entry);
    })
{
}

bool RecoverySummary::isWanted() const
{
    return run_.summaries != nullptr && run_.summaries->wants(log_);
}

std::optional<RecoveredBatches> RecoverySummary::find() const
{
    const auto kept = run_.summaries != nullptr ? run_.summaries->find<KeptRecovery>(log_, inputs_) : nullptr;
    if (kept == nullptr) {
        return std::nullopt;
    }
    RecoveredBatches found = kept->batches;
    if (!kept->offsetIndex.restore(openIndex_(".index"), found.indexes.offsetIndex) ||
        !kept->timeIndex.restore(openIndex_(".timeindex"), found.indexes.timeIndex)) {
        return std::nullopt;
    }

    const bool isDamageCutOff =
        found.indexes.stop == RebuiltIndexes::Stop::Damage && found.indexes.validBytes == log_.size();
    if (isDamageCutOff) {
        found.indexes.stop = RebuiltIndexes::Stop::End;
    }
    return found;
}

std::optional<RecoveredBatches> RecoverySummary::find(ProducerState& producers) const
{
    std::optional<RecoveredBatches> found = find();
    if (!found || !found->hasProducers) {
        return found;
    }

    const FileContent accepted = log_.prefix(found->indexes.validBytes);
    if (const auto outline = outlineOf(accepted, run_)) {
        return replayOutlinedProducers(*outline, accepted, producers, found->txnEntries) ? std::move(found)
                                                                                         : std::nullopt;
    }

    const auto earlier = run_.summaries->find<RecoveredProducers>(accepted, inputs_);
    if (earlier == nullptr || earlier->before != producers.save() ||
        (found->hasMarkers && earlier->markerRules != producers.markerRules())) {
        return std::nullopt;
    }
    producers.restore(earlier->after);
    found->txnEntries = earlier->txnEntries;
    return found;
}

void RecoverySummary::outline(const BatchHeader& header)
{
    if (header.pos.value == 0 && isWanted() && outlineOf(log_, run_) == nullptr) {
        builder_.emplace(log_);
    }
    if (builder_) {
        const WalkedBatch batch{header, header.crc};
        builder_->take(WalkBlock{.batches = {&batch, 1}, .damage = {}});
    }
}

void RecoverySummary::keep(const RecoveredBatches& batches, Need need, std::optional<RecoveredProducers> producers)
{
    // The other ends are exceptions in the broker, after which the indexes are only partly written.
    const RebuiltIndexes& indexes = batches.indexes;
    if (!isWanted() || (indexes.stop != RebuiltIndexes::Stop::End && indexes.stop != RebuiltIndexes::Stop::Damage)) {
        return;
    }
    SegmentSummaries& summaries = *run_.summaries;
    const FileContent accepted = log_.prefix(indexes.validBytes);

    KeptRecovery recovery{.batches = {.indexes = {indexes.stop, indexes.validBytes, {}, {}},
                                      .lastFrame = batches.lastFrame,
                                      .end = batches.end,
                                      .epochs = batches.epochs,
                                      .producersEnd = batches.producersEnd,
                                      .hasMarkers = batches.hasMarkers,
                                      .hasProducers = batches.hasProducers},
                          .offsetIndex = {indexes.offsetIndex, openIndex_(".index")},
                          .timeIndex = {indexes.timeIndex, openIndex_(".timeindex")}};
    const std::uint64_t bytes = sizeof(KeptRecovery) + recovery.offsetIndex.bytes() + recovery.timeIndex.bytes() +
                                batches.epochs.size() * sizeof(EpochEntry);
    if (need == Need::Unlikely && bytes > SegmentSummaries::kSmallPartBytes) {
        return;
    }
    const auto kept = std::make_shared<const KeptRecovery>(std::move(recovery));
    summaries.keepBulky(log_, kept, bytes, inputs_);
    if (accepted.size() < log_.size()) { // the same holds once the log is truncated
        summaries.keepBulky(accepted, kept, bytes, inputs_);
    }

    if (builder_) {
        builder_->finish(accepted.size(), accepted.size(), summaries);
    }
    if (producers && batches.hasProducers && outlineOf(accepted, run_) == nullptr) {
        // Both states have each producer, and may have an open transaction of it.
        const std::uint64_t stateBytes = producers->after.producers.size() * 4 * sizeof(ProducerState::Producer);
        summaries.keepBulky(accepted, std::make_shared<const RecoveredProducers>(std::move(*producers)),
                            stateBytes + batches.txnEntries.size(), inputs_);
    }
}

RecoveryFollower::RecoveryFollower(FileContent log, const PartitionDir& partition, const Segment& segment,
                                   const Settings& settings, const RunContext& run)
    : summary_(std::move(log), partition, segment, settings, run)
    , rebuild_(summary_.log(), segment.base, settings)
    , producerStates_(rulesOf(settings.release).producerStates)
{
}

void RecoveryFollower::take(std::span<const WalkedBatch> batches)
{
    for (const WalkedBatch& batch : batches) {
        const BatchHeader& header = batch.header;
        // The walk goes on after corrupt bytes, where recovery stops. So a batch must start where the previous one
        // ended.
        following_ = following_ && batch.crcValid() && static_cast<std::uint64_t>(header.pos.value) == rebuild_.pos() &&
                     rebuild_.take(header);
        if (!following_) {
            return;
        }
        if (!header.isLegacy() && producerStates_) {
            found_.note(header);
        }
    }
}

void RecoveryFollower::finish(RecoverySummary::Need need)
{
    // stop() is still End unless take() has refused a batch, such as for an offset overflow. If step() can take one
    // more batch, the follower gave up too early. Otherwise step() sets stop() to the reason why recovery ends here.
    if (rebuild_.stop() != RebuiltIndexes::Stop::End || rebuild_.step()) {
        return;
    }
    found_.finish(rebuild_, summary_.log());
    summary_.keep(found_, need);
}

} // namespace core
