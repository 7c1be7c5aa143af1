#include "core/report/indexes/batch_locator.h"

#include <algorithm>

#include "core/storage/segment/lookup.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

constexpr std::uint64_t kNearBytes = 4096; // within this distance, headers are followed one by one
constexpr std::uint64_t kFarthestBytes = std::uint64_t{64} << 20; // bounds each search through corrupt data

} // namespace

BatchLocator::BatchLocator(FileContent log, const RunContext& context)
    : log_(std::move(log))
    , context_(context.withoutProgress())
{
}

std::optional<BatchHeader> BatchLocator::firstValidFrom(std::uint64_t from) const
{
    const bool wasSearchedInVain = from >= noBatchFrom_ && from < noBatchTo_;
    if (from >= log_.size() || wasSearchedInVain || context_.stopRequested()) {
        return std::nullopt;
    }

    const FileContent near(log_.bytes(0, from + kFarthestBytes), nullptr);
    const std::uint64_t found = findNextBatch(near, from, context_);
    if (found >= near.size()) {
        // Only the first half is remembered. A search from the second half covers mostly bytes that this one did not.
        noBatchFrom_ = from;
        noBatchTo_ = from + kFarthestBytes / 2;
        return std::nullopt;
    }
    return batchAt(log_.bytes(), found);
}

std::optional<BatchHeader> BatchLocator::startingAtBoundary(std::uint64_t position) const
{
    const std::optional<BatchHeader> batch = position < log_.size() ? batchAt(log_.bytes(), position) : std::nullopt;
    if (!batch) {
        return firstValidFrom(position);
    }
    return isValid(*batch) ? batch : withoutSwallowedBatches(*batch);
}

bool BatchLocator::isValid(const BatchHeader& batch) const
{
    const Bytes entry = log_.bytes(static_cast<std::uint64_t>(batch.pos.value), batch.size);
    return entry.size() == batch.size && computeBatchCrc(entry, batch.magic) == batch.crc;
}

/// The length of a corrupt batch can be what is wrong with it. It then ends where the next valid batch starts.
std::optional<BatchHeader> BatchLocator::withoutSwallowedBatches(BatchHeader corrupt) const
{
    const auto start = static_cast<std::uint64_t>(corrupt.pos.value);
    const std::optional<BatchHeader> next = firstValidFrom(start + 1);
    if (!next || static_cast<std::uint64_t>(next->pos.value) >= corrupt.end()) {
        return corrupt;
    }

    // A record's value can hold a whole batch, but its offsets are unlikely to continue those of the log.
    const std::optional<BatchHeader> atEnd = firstValidFrom(corrupt.end());
    const bool endsAtBatch =
        atEnd ? static_cast<std::uint64_t>(atEnd->pos.value) == corrupt.end() : corrupt.end() == log_.size();
    if (endsAtBatch && next->baseOffset <= corrupt.baseOffset) {
        return corrupt;
    }

    // What is left of the corrupt batch is skipped if it is shorter than a batch header.
    corrupt.size = static_cast<std::uint64_t>(next->pos.value) - start;
    return corrupt.size >= kMinBatchBytesV2 ? corrupt : next;
}

std::optional<BatchHeader> BatchLocator::after(const BatchHeader& batch) const
{
    return startingAtBoundary(batch.end());
}

std::optional<BatchHeader> BatchLocator::containing(std::int64_t position) const
{
    const auto wanted = static_cast<std::uint64_t>(position);
    if (position < 0 || wanted >= log_.size()) {
        return std::nullopt;
    }

    // Find a batch that starts before the position, going back ever further, and walk forward from it. The search does
    // not start at the position itself, because a record's value can hold bytes that look like a batch.
    for (std::uint64_t back = kNearBytes; back <= kFarthestBytes; back *= 4) {
        const bool isFromFileStart = wanted <= back;
        std::optional<BatchHeader> batch = isFromFileStart ? startingAtBoundary(0) : firstValidFrom(wanted - back);
        const bool startsEarlyEnough = batch && batch->pos.value <= position;
        if (!startsEarlyEnough && !isFromFileStart) {
            continue;
        }
        while (batch && batch->end() <= wanted) {
            batch = after(*batch);
        }
        return batch && batch->pos.value <= position ? batch : std::nullopt;
    }
    return std::nullopt;
}

std::optional<BatchHeader> BatchLocator::reaching(Offset offset) const
{
    // A binary search over the bytes of the file comes near the batch, and a walk over the headers does the rest.
    std::uint64_t low = 0; // the start of a batch; those before it end below the offset
    for (std::uint64_t high = log_.size(); low + kNearBytes < high;) {
        const std::uint64_t middle = low + (high - low) / 2;
        if (const std::optional<BatchHeader> batch = firstValidFrom(middle); batch && batch->lastOffset < offset) {
            low = batch->end();
        } else {
            high = middle;
        }
    }

    std::optional<BatchHeader> batch = startingAtBoundary(low);
    while (batch && batch->lastOffset < offset && !context_.stopRequested()) {
        batch = after(*batch);
    }
    return batch;
}

} // namespace core
