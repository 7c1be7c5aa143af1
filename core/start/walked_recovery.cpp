// Recovery does two things with each batch: it indexes it, and it applies it to the producer state. The indexes depend
// only on the segment, so RecoveryFollower builds them during the walk. The producer state also depends on the segments
// before, so the follower only notes the few batches that matter for it, and the prediction replays those later.
//
// The follower gives up where the walk and recovery part, such as at a corrupt batch. finish() then returns a result
// only if recovery would end there too.

#include "core/start/walked_recovery.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/release_rules.h"
#include "core/codec/batch_writer.h"

namespace core {

namespace {

constexpr std::size_t kMostWalkedBytes = std::size_t{32} << 20;
constexpr std::size_t kMostProducerBatches = 200'000;

} // namespace

std::string recoveryKey(const DirEntry& log, const Settings& settings)
{
    const ReleaseRules rules = rulesOf(settings.release);
    return fmt::format("{}/{}/{}/{}/{}/{}/{}/", log.name, log.size, log.mtimeMs, settings.indexIntervalBytes,
                       settings.segmentIndexBytes, rules.entriesHoldLastOffsets, rules.producerStates);
}

const WalkedRecovery* WalkedRecoveries::find(const DirEntry& log, const Settings& settings) const
{
    const auto found = byKey_.find(recoveryKey(log, settings));
    return found == byKey_.end() ? nullptr : &found->second;
}

void WalkedRecoveries::keep(const DirEntry& log, const Settings& settings, WalkedRecovery recovery)
{
    if (!isFull()) {
        bytes_ += sizeof(WalkedRecovery) + recovery.batches.indexes.offsetIndex.size() +
                  recovery.batches.indexes.timeIndex.size() + recovery.batches.epochs.size() * sizeof(EpochEntry) +
                  recovery.producerBatches.size() * sizeof(std::uint64_t);
        byKey_[recoveryKey(log, settings)] = std::move(recovery);
    }
}

bool WalkedRecoveries::isFull() const
{
    return bytes_ >= kMostWalkedBytes;
}

RecoveryFollower::RecoveryFollower(FileContent log, Offset base, const Settings& settings)
    : log_(std::move(log))
    , rebuild_(log_, base, settings)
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
            found_.batches.note(header);
            if (header.producerId >= 0) {
                takeProducer(header);
            }
        }
    }
}

/// Notes the first and last batch of each run of one kind, and every marker. finish() adds the end of each last run.
void RecoveryFollower::takeProducer(const BatchHeader& header)
{
    if (header.producerId != latestId_) {
        latestId_ = header.producerId;
        latest_ = &producers_[latestId_];
    }

    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    const auto kind = static_cast<std::int16_t>(header.attributes & (kTransactionalAttribute | kControlAttribute));
    if (kind != latest_->kind || header.isControl()) {
        const bool hasEarlierBatch = latest_->kind >= 0;
        if (hasEarlierBatch) {
            found_.producerBatches.push_back(latest_->last);
        }
        found_.producerBatches.push_back(pos);
        following_ = found_.producerBatches.size() < kMostProducerBatches;
    }
    *latest_ = {pos, kind};
}

std::optional<WalkedRecovery> RecoveryFollower::finish()
{
    // stop() is still End unless take() has refused a batch, such as for an offset overflow. If step() can take one
    // more batch, the follower gave up too early. Otherwise step() sets stop() to the reason why recovery ends here.
    if (rebuild_.stop() != RebuiltIndexes::Stop::End || rebuild_.step() || log_.changedWhileReading()) {
        return std::nullopt;
    }

    std::vector<std::uint64_t>& positions = found_.producerBatches;
    for (const auto& [id, producer] : producers_) {
        positions.push_back(producer.last);
    }
    std::ranges::sort(positions);
    positions.erase(std::unique(positions.begin(), positions.end()), positions.end());

    found_.batches.lastFrame = frameAt(log_.bytes(), rebuild_.pos()).state;
    found_.batches.end = rebuild_.end();
    found_.batches.indexes = rebuild_.finish(rebuild_.stop());
    return std::move(found_);
}

} // namespace core
