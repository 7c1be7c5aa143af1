#include "core/cluster/stored_effects.h"

#include <algorithm>

namespace core {

namespace {

constexpr std::size_t kMostStoredGroups = 100;
constexpr std::int64_t kMostStoredRecords = INT32_MAX; // a segment has no more, and their sums cannot overflow

std::int64_t storedRecordCount(const JsonNode& json)
{
    return std::min(untrusted::naturalOf(json).value_or(0), kMostStoredRecords);
}

std::optional<FetchEffect> storedEffect(const JsonNode& json)
{
    const std::string name = untrusted::textOf(json["kind"]);
    const auto* const kind = std::ranges::find(kEffectsWorstFirst, name, fetchEffectName);
    const std::optional<Offset> first = untrusted::offsetOf(json["firstOffset"]);
    const std::optional<Offset> last = untrusted::offsetOf(json["lastOffset"]);
    if (kind == kEffectsWorstFirst.end() || !first || last < first ||
        last->value > INT64_MAX - 2 * kMostStoredRecords) {
        return std::nullopt;
    }
    return FetchEffect{.kind = *kind,
                       .from = *first,
                       .to = *last + 1,
                       .resumesAt = untrusted::offsetOf(json["resumesAt"]).value_or(Offset{}),
                       .records = storedRecordCount(json["records"]) + storedRecordCount(json["emptyOffsets"]),
                       .emptyOffsets = storedRecordCount(json["emptyOffsets"]),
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
                            .dependsOnFetchStart = untrusted::isTrue(json["dependsOnFetchStart"]),
                            .emptyOffsets = storedRecordCount(json["emptyOffsets"])};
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
