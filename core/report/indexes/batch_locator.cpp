#include "core/report/indexes/batch_locator.h"

#include <algorithm>

#include "core/segment/lookup.h"
#include "core/segment/walk.h"

namespace core {

namespace {

constexpr std::uint64_t kNearBytes = 4096;
constexpr std::uint64_t kFarthestBytes = std::uint64_t{64} << 20; // bounds each search through corrupt data

} // namespace

BatchLocator::BatchLocator(FileContent log, const RunContext& context)
    : log_(std::move(log))
    , context_(context.withoutProgress())
{
}

std::optional<BatchHeader> BatchLocator::firstValidFrom(std::uint64_t from) const
{
    if (from >= log_.size() || (from >= barren_.first && from < barren_.second) || context_.stopRequested()) {
        return std::nullopt;
    }
    const FileContent near(log_.bytes(0, from + kFarthestBytes), nullptr);
    const std::uint64_t found = findNextBatch(near, from, context_);
    if (found >= near.size()) {
        barren_ = {from, from + kFarthestBytes / 2};
        return std::nullopt;
    }
    return batchAt(log_.bytes(), found);
}

std::optional<BatchHeader> BatchLocator::startingAtBoundary(std::uint64_t position) const
{
    const std::optional<BatchHeader> batch = position < log_.size() ? batchAt(log_.bytes(), position) : std::nullopt;
    return batch ? batch : firstValidFrom(position);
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
    // Not from the position itself: a record's value can hold bytes that look like a batch.
    for (std::uint64_t back = kNearBytes; back <= kFarthestBytes; back *= 4) {
        std::optional<BatchHeader> batch = wanted > back ? firstValidFrom(wanted - back) : startingAtBoundary(0);
        if ((!batch || batch->pos.value > position) && wanted > back) {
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
