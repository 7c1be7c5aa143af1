#include "core/broker/fetch/fetch_effect.h"

#include <algorithm>

namespace core {

namespace {

bool continuesEffect(const FetchEffect& earlier, const FetchEffect& next)
{
    return earlier.to == next.from && earlier.resumesAt == next.resumesAt;
}

void widenEffect(FetchEffect& effect, const FetchEffect& next)
{
    const Offset endOfRecords = std::max(effect.endOfRecords(), next.endOfRecords());
    effect.isExact = effect.isExact && next.isExact && continuesEffect(effect, next);
    effect.from = std::min(effect.from, next.from);
    effect.to = std::max(effect.to, next.to);
    effect.resumesAt = std::max(effect.resumesAt, next.resumesAt);
    effect.scanBytes = std::max(effect.scanBytes, next.scanBytes);
    effect.records =
        effect.kind == FetchEffect::Kind::Skips ? endOfRecords - effect.from : effect.records + next.records;
}

} // namespace

std::string_view fetchEffectName(FetchEffect::Kind kind)
{
    switch (kind) {
    case FetchEffect::Kind::Skips:
        return "skips";
    case FetchEffect::Kind::Fails:
        return "fails";
    case FetchEffect::Kind::Stalls:
        return "stalls";
    case FetchEffect::Kind::Slow:
        return "slow";
    case FetchEffect::Kind::MissedByTime:
        return "missed-by-time";
    case FetchEffect::Kind::Stops:
        return "stops";
    case FetchEffect::Kind::Drops:
        return "drops";
    case FetchEffect::Kind::Derails:
        return "derails";
    case FetchEffect::Kind::ShowsAborted:
        return "shows-aborted";
    case FetchEffect::Kind::HidesCommitted:
        break;
    }
    return "hides-committed";
}

void ConsumerEffects::add(const FetchEffect& effect)
{
    const auto last = std::ranges::find(ranges.rbegin(), ranges.rend(), effect.kind, &FetchEffect::kind);
    if (last != ranges.rend() && (continuesEffect(*last, effect) || ranges.size() >= kMostRanges)) {
        widenEffect(*last, effect);
    } else {
        ranges.push_back(effect);
    }
}

const FetchEffect* ConsumerEffects::first(FetchEffect::Kind kind) const
{
    const FetchEffect* lowest = nullptr;
    for (const FetchEffect& each : ranges) {
        if (each.kind == kind && (lowest == nullptr || each.from < lowest->from)) {
            lowest = &each;
        }
    }
    return lowest;
}

const FetchEffect* ConsumerEffects::at(Offset offset, FetchEffect::Kind kind) const
{
    const auto found = std::ranges::find_if(
        ranges, [=](const FetchEffect& each) { return each.kind == kind && each.isExact && each.contains(offset); });
    return found == ranges.end() ? nullptr : &*found;
}

std::optional<FetchEffect> ConsumerEffects::total(FetchEffect::Kind kind) const
{
    std::optional<FetchEffect> all;
    std::int64_t betweenSkips = 0; // skips come in the order of their offsets
    for (const FetchEffect& each : ranges) {
        if (each.kind == kind && all) {
            betweenSkips += std::max<std::int64_t>(each.from - all->endOfRecords(), 0);
            widenEffect(*all, each);
        } else if (each.kind == kind) {
            all = each;
        }
    }
    if (all && kind == FetchEffect::Kind::Skips) {
        all->records = std::max<std::int64_t>(all->records - betweenSkips - emptyOffsets, 0);
    }
    return all;
}

bool ConsumerEffects::isHarmful() const
{
    return std::ranges::any_of(ranges, [](const FetchEffect& each) { return each.kind != FetchEffect::Kind::Slow; });
}

} // namespace core
