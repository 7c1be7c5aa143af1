#include "core/merge/stored_effects.h"

#include <algorithm>

namespace core {

namespace {

constexpr std::size_t kMostStoredGroups = 100;
constexpr std::int64_t kMostStoredRecords = INT32_MAX; // a segment has no more, and their sums cannot overflow

std::optional<FetchEffect> storedEffect(const JsonNode& json)
{
    const std::string name = untrusted::textOf(json["kind"]);
    const auto* const kind = std::ranges::find(kEffectsWorstFirst, name, fetchEffectName);
    const std::optional<Offset> first = untrusted::offsetOf(json["firstOffset"]);
    const std::optional<Offset> last = untrusted::offsetOf(json["lastOffset"]);
    if (kind == kEffectsWorstFirst.end() || !first || last < first || last->value > INT64_MAX - kMostStoredRecords) {
        return std::nullopt;
    }
    return FetchEffect{.kind = *kind,
                       .from = *first,
                       .to = *last + 1,
                       .resumesAt = untrusted::offsetOf(json["resumesAt"]).value_or(Offset{}),
                       .records = std::min(untrusted::naturalOf(json["records"]).value_or(0), kMostStoredRecords),
                       .scanBytes = static_cast<std::uint64_t>(untrusted::naturalOf(json["scanBytes"]).value_or(0)),
                       .isExact = untrusted::isTrue(json["exact"])};
}

} // namespace

std::shared_ptr<const ConsumerEffects> storedConsumerEffects(const JsonNode& json)
{
    if (!untrusted::isPresent(json["effects"])) {
        return nullptr;
    }
    ConsumerEffects effects{.stopsAtCrc = untrusted::isTrue(json["stopsAtCrc"]),
                            .failsWholePoll = untrusted::isTrue(json["failsWholePoll"]),
                            .delayedFrom = untrusted::offsetOf(json["delayedFrom"]),
                            .isPartial = untrusted::isTrue(json["partial"]),
                            .dependsOnFetchStart = untrusted::isTrue(json["dependsOnFetchStart"])};
    for (const JsonNode& each : untrusted::elementsOf(json["effects"])) {
        const std::optional<FetchEffect> effect = storedEffect(each);
        if (!effect) {
            return nullptr;
        }
        effects.add(*effect);
    }
    for (const JsonNode& group : untrusted::elementsOf(json["groups"])) {
        if (effects.groups.size() < kMostStoredGroups) {
            effects.groups.push_back(untrusted::textOf(group));
        }
    }
    return std::make_shared<const ConsumerEffects>(std::move(effects));
}

} // namespace core
