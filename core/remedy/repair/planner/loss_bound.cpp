#include "core/remedy/repair/planner/loss_bound.h"

#include <algorithm>
#include <charconv>
#include <limits>
#include <set>

namespace core {

namespace {

constexpr std::int64_t kHighestBoundEnd = std::numeric_limits<std::int64_t>::max();
constexpr std::size_t kMostExcessRangesNamed = 10;

/// Returns `count` offsets from `from` on. Corrupt files can claim any offset, so the end must not overflow.
OffsetSpan offsetsStartingAt(Offset from, std::uint64_t count)
{
    const std::int64_t first = std::clamp<std::int64_t>(from.value, 0, kHighestBoundEnd - 1);
    const auto room = static_cast<std::uint64_t>(kHighestBoundEnd - first);
    return {Offset{first}, Offset{first + static_cast<std::int64_t>(std::min(count, room))}};
}

OffsetSpan offsetsThrough(Offset first, Offset last)
{
    return {first, offsetsStartingAt(last, 1).to};
}

std::optional<Offset> parseEndOfBound(std::string_view text)
{
    std::int64_t value = 0;
    const char* const end = text.data() + text.size();
    const auto parsed = std::from_chars(text.data(), end, value);
    if (parsed.ec != std::errc{} || parsed.ptr != end || text.starts_with('-')) {
        return std::nullopt;
    }
    return Offset{value};
}

std::optional<LossBound> parseLossBound(std::string_view text)
{
    std::string partition;
    if (const std::size_t colon = text.rfind(':'); colon != std::string_view::npos && colon > 0) {
        partition = text.substr(0, colon);
        text.remove_prefix(colon + 1);
    }

    if (text.starts_with(LossBound::kRepeats)) {
        const std::int64_t count = parseEndOfBound(text.substr(LossBound::kRepeats.size())).value_or(Offset{}).value;
        const LossBound bound{.partition = partition, .repeats = static_cast<std::uint64_t>(count)};
        return count > 0 ? std::optional(bound) : std::nullopt;
    }

    const std::size_t dash = text.find('-');
    if (dash == std::string_view::npos) {
        return std::nullopt;
    }
    const std::optional<Offset> first = parseEndOfBound(text.substr(0, dash));
    const std::optional<Offset> last = parseEndOfBound(text.substr(dash + 1));
    if (!first || !last || *last < *first) {
        return std::nullopt;
    }
    return LossBound{.partition = partition, .first = *first, .last = *last};
}

OffsetSet offsetsAllowedIn(const std::string& partition, std::span<const LossBound> bounds)
{
    std::vector<OffsetSpan> allowed;
    for (const LossBound& bound : bounds) {
        if (bound.partition == partition && bound.repeats == 0) {
            allowed.push_back(offsetsThrough(bound.first, bound.last));
        }
    }
    return OffsetSet(std::move(allowed));
}

std::vector<LossBound> lossesBeyond(const OffsetsByPartition& lost, std::span<const LossBound> bounds)
{
    std::vector<LossBound> excess;
    OffsetSet withoutPartition = offsetsAllowedIn({}, bounds);
    for (const auto& [partition, offsets] : lost) {
        OffsetSet beyond = offsets - offsetsAllowedIn(partition, bounds);

        // Partitions often have similar offsets, so the ranges without a name must not cover a second partition.
        if (!commonOffsets(beyond, withoutPartition).empty()) {
            beyond = beyond - withoutPartition;
            withoutPartition = {};
        }

        for (const OffsetSpan& span : beyond.spans()) {
            excess.push_back({.partition = partition, .first = span.from, .last = Offset{span.to.value - 1}});
        }
    }
    return excess;
}

/// A plan for a single partition need not name it in each loss.
std::string partitionOfLoss(const std::string& dir, const RepairPlan& plan)
{
    return dir.empty() ? lastName(plan.partitionPath) : dir;
}

/// How many more records the discarded batches have than they leave offsets without one.
std::uint64_t repeatedRecordsIn(const LostRange& lost)
{
    const auto offsets = static_cast<std::uint64_t>(OffsetSpan{lost.from, lost.to}.size());
    return lost.bytes > 0 && lost.records > offsets ? lost.records - offsets : 0;
}

std::set<std::string> partitionsWithAllowedRepeats(std::span<const RepairPlan> plans, std::span<const LossBound> bounds)
{
    const std::vector<LossBound> needed = boundsAllowingRepeats(plans);
    std::set<std::string> partitions;
    for (const LossBound& need : needed) {
        const auto allows = [&](const LossBound& bound) {
            return bound.repeats >= need.repeats &&
                   (bound.partition.empty() ? needed.size() == 1 : bound.partition == need.partition);
        };
        if (std::ranges::any_of(bounds, allows)) {
            partitions.insert(need.partition);
        }
    }
    return partitions;
}

} // namespace

std::optional<std::vector<LossBound>> parseLossBounds(std::string_view text)
{
    std::vector<LossBound> bounds;
    for (std::size_t start = 0; start <= text.size();) {
        const std::size_t end = std::min(text.find(',', start), text.size());
        std::optional<LossBound> bound = parseLossBound(text.substr(start, end - start));
        if (!bound) {
            return std::nullopt;
        }
        bounds.push_back(std::move(*bound));
        start = end + 1;
    }
    return bounds;
}

std::vector<LossBound> boundsAllowingRepeats(std::span<const RepairPlan> plans)
{
    std::map<std::string, std::uint64_t> byPartition;
    for (const RepairPlan& plan : plans) {
        for (const LostRange& lost : plan.lost) {
            byPartition[partitionOfLoss(lost.dir, plan)] += repeatedRecordsIn(lost);
        }
    }
    std::vector<LossBound> bounds;
    for (const auto& [partition, records] : byPartition) {
        if (records > 0) {
            bounds.push_back({.partition = partition, .repeats = records});
        }
    }
    return bounds;
}

OffsetsByPartition offsetsLostBy(std::span<const RepairPlan> plans, std::span<const LossBound> allowed)
{
    const std::set<std::string> mayLoseRepeats = partitionsWithAllowedRepeats(plans, allowed);
    std::map<std::string, std::vector<OffsetSpan>> spans;
    for (const RepairPlan& plan : plans) {
        const auto add = [&](const std::string& dir, OffsetSpan offsets) {
            spans[partitionOfLoss(dir, plan)].push_back(offsets);
        };
        const auto addLoss = [&](const LostRange& lost) {
            add(lost.dir, {lost.from, lost.to});
            if (repeatedRecordsIn(lost) > 0 && mayLoseRepeats.contains(partitionOfLoss(lost.dir, plan))) {
                return;
            }
            // Diverged or repeated records, and bytes without a batch, leave no gap that the range would show.
            add(lost.dir, offsetsStartingAt(lost.from, std::max<std::uint64_t>(lost.records, 1)));
        };

        std::ranges::for_each(plan.lost, addLoss);
        std::ranges::for_each(plan.givenUp, addLoss);
        for (const ChangedTransaction& transaction : plan.transactions) {
            add(transaction.dir, offsetsThrough(transaction.firstOffset, transaction.lastOffset));
        }
    }

    OffsetsByPartition lost;
    for (auto& [partition, ofPartition] : spans) {
        lost[partition] = OffsetSet(std::move(ofPartition));
    }
    return lost;
}

std::vector<LossBound> boundsAllowing(const OffsetsByPartition& lost)
{
    std::vector<LossBound> bounds = lossesBeyond(lost, /*bounds=*/{});
    if (lost.size() == 1) {
        for (LossBound& bound : bounds) {
            bound.partition.clear();
        }
    }
    return bounds;
}

Status checkLossBounds(const OffsetsByPartition& lost, std::span<const LossBound> bounds)
{
    std::vector<LossBound> excess = lossesBeyond(lost, bounds);
    if (excess.empty()) {
        return Done{};
    }

    const bool isShortened = excess.size() > kMostExcessRangesNamed;
    excess.resize(std::min(excess.size(), kMostExcessRangesNamed));
    return makeError(Errc::Refused,
                     TR("nothing was changed, because the repair would also lose data at offsets that "
                        "--only-offsets does not allow: %1"),
                     {arg::path(lossBoundsText(excess) + (isShortened ? ",..." : ""))});
}

} // namespace core
