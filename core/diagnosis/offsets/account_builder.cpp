#include "core/diagnosis/offsets/account_builder.h"

#include <algorithm>

namespace core {

namespace {

AccountRange asHolesInReadableRange(const AccountRange& compacted)
{
    return {.offsets = compacted.offsets,
            .state = OffsetState::Readable,
            .inferred = compacted.inferred,
            .holes = compacted.offsets.size(),
            .holeState = OffsetState::Compacted};
}

/// The holes of both ranges are from compaction, since canExtendLastRange() refuses others. So `holeState` stays.
void extendRange(AccountRange& range, const AccountRange& next)
{
    range.offsets.to = next.offsets.to;
    range.holes += next.holes;
    range.inferred = range.inferred || next.inferred;
    if (next.writtenBefore) {
        range.writtenBefore = next.writtenBefore;
    }
}

std::optional<TimestampMs> timeIfKnown(TimestampMs time)
{
    return time.value >= 0 ? std::optional(time) : std::nullopt;
}

} // namespace

void AccountBuilder::append(AccountRange range)
{
    range.offsets.from = end();
    // The range may just have lost its beginning, and a count from corrupt offsets can have wrapped around.
    range.holes = std::clamp<std::int64_t>(range.holes, 0, range.offsets.size());
    if (range.offsets.size() == 0) {
        return;
    }
    if (isDamage(range.state)) {
        range.uploaded = uploaded_.contains(range.offsets.from) && range.offsets.to <= uploaded_.to;
    }

    // A compacted log can have millions of gaps, and the account must not grow with them. So they are only counted in
    // the readable range around them, also those between two segments.
    if (endsWith(OffsetState::Readable) && range.state == OffsetState::Compacted) {
        range = asHolesInReadableRange(range);
    }

    if (canExtendLastRange(range)) {
        extendRange(account_.ranges.back(), range);
    } else {
        account_.ranges.push_back(std::move(range));
    }
}

void AccountBuilder::appendGap(AccountRange range, TimestampMs nextBatchTime)
{
    // Producers set the timestamps, so they need not ascend. Neighbours that are out of order date nothing.
    const std::optional<TimestampMs> next = timeIfKnown(nextBatchTime);
    if (!next || lastBatchTime_ <= *next) {
        range.writtenAfter = timeIfKnown(lastBatchTime_);
        range.writtenBefore = next;
    }
    append(std::move(range));
}

bool AccountBuilder::endsWith(OffsetState state) const
{
    return !account_.ranges.empty() && account_.ranges.back().state == state;
}

/// Only deleted, readable and present ranges are merged. All others stay apart, because each has its own witnesses and
/// times. So does a readable range whose holes are missing or corrupt, which makes it "unexplained".
bool AccountBuilder::canExtendLastRange(const AccountRange& range) const
{
    if (!endsWith(range.state) || !isDeletedOrOnDisk(range.state)) {
        return false;
    }
    return !account_.ranges.back().isUnexplained() && !range.isUnexplained();
}

} // namespace core
