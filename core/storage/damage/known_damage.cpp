// Zeros in a value cannot be told from zeros that replaced it. In a corrupt range the doubt goes against the record.
// The exception is a log whose valid batches have such zeros too, if something else explains why the range is corrupt.

#include "core/storage/damage/known_damage.h"

#include <algorithm>

#include "core/storage/damage/foreign_sectors.h"
#include "core/storage/damage/proven_zeros.h"
#include "core/storage/damage/valid_sample.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

constexpr std::uint64_t kShortestZeroDamage = kZerosInHeader + 1;
/// A large batch can match a flipped bit by chance, so a whole sector of zeros is damage in any case.
constexpr std::uint64_t kSectorOfZeros = kDiskSectorBytes;
/// A lost page can begin just before the end of a file. One zero there is the header count of the last record.
constexpr std::uint64_t kShortestZeroEnd = 2;

std::uint64_t shortestSuspectZeros(const FileContent& log, ByteSpan range, const RunContext& context)
{
    if (nextZeroRun(log, range.from, range, kShortestZeroDamage, context).size() == 0) {
        return kShortestZeroDamage;
    }
    const std::uint64_t padding = sampleAround(log, range).longestZeros;
    if (padding < kShortestZeroDamage) {
        return kShortestZeroDamage;
    }

    const bool isCutOff = range.to == log.size() && frameAt(log.bytes(), range.from).state == Frame::State::Torn;
    const std::vector<ByteSpan> proven = provenZerosIn(log, range, kMostZeroRuns, context);
    if (!isCutOff && proven.empty()) {
        return kShortestZeroDamage;
    }

    std::uint64_t shortest = std::min(padding + 1, kSectorOfZeros);
    for (const ByteSpan& run : proven) {
        shortest = std::clamp(run.size(), kShortestZeroDamage, shortest);
    }
    return shortest;
}

std::vector<ByteSpan> damageOtherThanZeros(const FileContent& log, ByteSpan range, std::optional<ByteSpan> located,
                                           const RunContext& context)
{
    if (located && located->size() > 0) {
        return {*located};
    }
    std::vector<ByteSpan> spans;
    for (const WrongBytes& foreign : foreignSectorsIn(log, range, context)) {
        spans.push_back(foreign.bytes);
    }
    return spans;
}

} // namespace

KnownDamage::KnownDamage(const FileContent& log, ByteSpan range, std::optional<ByteSpan> located,
                         const RunContext& context)
    : log_(log)
    , range_(range)
    , isLocated_(located.has_value())
    , placed_(damageOtherThanZeros(log, range, located, context))
    , context_(context)
    , shortestZeros_(located ? kSectorOfZeros : shortestSuspectZeros(log, range, context))
    , zeros_(findZeros(range.from, range))
{
}

ByteSpan KnownDamage::next(std::uint64_t pos)
{
    if (pos >= zeros_.to && zeros_.to < range_.to) {
        zeros_ = findZeros(pos, range_);
    }
    const ByteSpan placed = nextPlaced(pos);
    return placed.from < zeros_.from ? placed : zeros_;
}

bool KnownDamage::touches(ByteSpan bytes) const
{
    // The margin is wide enough to tell the length of any run that reaches into `bytes`.
    const ByteSpan window{bytes.from - std::min(bytes.from - range_.from, kSectorOfZeros),
                          std::min(bytes.to + kSectorOfZeros, range_.to)};
    return nextPlaced(bytes.from).overlaps(bytes) || findZeros(bytes.from, window).from < bytes.to;
}

ByteSpan KnownDamage::nextPlaced(std::uint64_t pos) const
{
    const auto next = std::ranges::upper_bound(placed_, pos, {}, &ByteSpan::to);
    return next != placed_.end() ? *next : ByteSpan{range_.to, range_.to};
}

ByteSpan KnownDamage::findZeros(std::uint64_t from, ByteSpan window) const
{
    if (const ByteSpan run = nextZeroRun(log_, from, window, shortestZeros_, context_); run.size() > 0) {
        return run;
    }

    // Before a valid batch, the last zeros are padding if the others of that length are.
    const bool mayEndInPadding = shortestZeros_ > kShortestZeroDamage && range_.to < log_.size();
    if (!isLocated_ && !mayEndInPadding && window.to == range_.to && from < window.to) {
        const ByteSpan last = zeroRunAround(log_, window.to - 1, window.from, window.to, context_);
        if (last.size() >= kShortestZeroEnd) {
            return last;
        }
    }
    return {window.to, window.to};
}

} // namespace core
