#include "core/diagnosis/offsets/affected_json.h"

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>

#include "core/base/escape.h"
#include "core/diagnosis/offsets/affected_names.h"

namespace core {

namespace affected_json {
namespace {

using Json = nlohmann::json;

constexpr std::array<std::string_view, 3> kBoundIds{"exact", "up-to", "at-least"};
constexpr std::size_t kMostRanges = 1000;
constexpr std::size_t kMostEntries = 64; // of a partition that is read

template <class Tag>
Json numberOrNull(const std::optional<Id<Tag>>& id)
{
    return id ? Json(id->value) : Json();
}

Json toJson(OffsetSpan span)
{
    return {{"from", span.from.value}, {"to", span.to.value}};
}

Json toJson(const AffectedEntry& entry)
{
    const std::span<const OffsetSpan> spans = entry.offsets.spans();
    Json ranges = Json::array();
    for (const OffsetSpan& span : spans.first(std::min(spans.size(), kMostRanges))) {
        ranges.push_back(toJson(span));
    }
    if (spans.size() > kMostRanges) {
        ranges.back()["to"] = spans.back().to.value;
    }

    Json written = Json::array();
    for (const DatedSpan& dated : entry.written) {
        Json& object = written.emplace_back(toJson(dated.offsets));
        object["firstTimestamp"] = numberOrNull(dated.first);
        object["lastTimestamp"] = numberOrNull(dated.last);
        object["own"] = dated.isOwn;
    }

    Json committed = Json::array();
    for (const OffsetSpan& span : entry.committed.spans()) {
        committed.push_back(toJson(span));
    }
    return {{"state", namesOf(entry.state).id},
            {"after", namesOf(entry.after).id},
            {"count", entry.count},
            {"bound", kBoundIds.at(static_cast<std::size_t>(entry.bound))},
            {"aboveHighWatermark", entry.isAboveWatermark},
            {"ranges", std::move(ranges)},
            {"written", std::move(written)},
            {"groupsBefore", entry.groupsBefore},
            {"groupsPast", entry.groupsPast},
            {"committed", std::move(committed)}};
}

/// Null if there is no such member.
const Json& member(const Json& object, const char* name)
{
    static const Json none;
    const auto found = object.find(name);
    return found != object.end() ? *found : none;
}

std::span<const Json> elements(const Json& array)
{
    return array.is_array() ? array.get_ref<const Json::array_t&>() : std::span<const Json>();
}

std::string_view stringOf(const Json& value)
{
    return value.is_string() ? value.get_ref<const std::string&>() : std::string_view();
}

template <class Number>
std::optional<Number> natural(const Json& value)
{
    const std::int64_t number = value.is_number_integer() ? value.get<std::int64_t>() : -1;
    return number >= 0 ? std::optional(Number{number}) : std::nullopt;
}

OffsetSpan readSpan(const Json& object)
{
    const auto from = natural<Offset>(member(object, "from"));
    const auto to = natural<Offset>(member(object, "to"));
    return from && to ? OffsetSpan{*from, *to} : OffsetSpan();
}

OffsetSet readOffsets(const Json& array)
{
    std::vector<OffsetSpan> spans;
    std::ranges::transform(elements(array), std::back_inserter(spans), readSpan);
    return OffsetSet(std::move(spans));
}

/// The names were escaped when they were written. One that is unprintable all the same is escaped again.
std::vector<std::string> readGroupNames(const Json& array)
{
    std::vector<std::string> names;
    for (const Json& each : elements(array)) {
        const std::string name(stringOf(each));
        std::string plain = name;
        std::erase(plain, '\\');
        names.push_back(escapeName(plain) == plain ? name : escapeName(name));
    }
    return names;
}

/// `rows` are in the order of the enumeration.
template <class Enum, class Rows, class IdOf = std::identity>
std::optional<Enum> readEnum(const Json& value, const Rows& rows, IdOf idOf = {})
{
    const auto found = std::ranges::find(rows, stringOf(value), idOf);
    return found != rows.end() ? std::optional(static_cast<Enum>(found - rows.begin())) : std::nullopt;
}

std::optional<AffectedEntry> readEntry(const Json& object)
{
    const auto state = readEnum<RecordState>(member(object, "state"), recordStateRows(), &RecordStateRow::id);
    const auto after = readEnum<StateAfter>(member(object, "after"), stateAfterRows(), &StateAfterRow::id);
    const std::int64_t count = natural<std::int64_t>(member(object, "count")).value_or(0);
    if (!state || count == 0) {
        return std::nullopt;
    }

    AffectedEntry entry{.state = *state,
                        .offsets = readOffsets(member(object, "ranges")),
                        .count = count,
                        .bound = readEnum<CountBound>(member(object, "bound"), kBoundIds).value_or(CountBound::UpTo),
                        .after = after.value_or(StateAfter::Unknown),
                        .isAboveWatermark = member(object, "aboveHighWatermark") == Json(true),
                        .groupsBefore = readGroupNames(member(object, "groupsBefore")),
                        .groupsPast = readGroupNames(member(object, "groupsPast")),
                        .committed = readOffsets(member(object, "committed"))};
    for (const Json& dated : elements(member(object, "written"))) {
        entry.written.push_back({readSpan(dated), natural<TimestampMs>(member(dated, "firstTimestamp")),
                                 natural<TimestampMs>(member(dated, "lastTimestamp")),
                                 member(dated, "own") == Json(true)});
    }
    return entry;
}

AffectedPartition readPartition(const Json& object)
{
    AffectedPartition partition{.name = std::string(stringOf(member(object, "partition"))),
                                .intact = natural<std::int64_t>(member(object, "intact")),
                                .openEnd = natural<Offset>(member(object, "openEnd"))};
    for (const Json& each : elements(member(object, "entries"))) {
        if (auto entry = readEntry(each); entry && partition.entries.size() < kMostEntries) {
            partition.entries.push_back(std::move(*entry));
        }
    }
    std::ranges::stable_sort(partition.entries, {}, &AffectedEntry::state);
    return partition;
}

} // namespace
} // namespace affected_json

std::string affectedToJson(const AffectedRecords& list)
{
    using affected_json::Json;
    std::string text = "[";
    for (const AffectedPartition& partition : list.partitions) {
        Json object{{"partition", escapeName(partition.name)},
                    {"intact", partition.intact ? Json(*partition.intact) : Json()},
                    {"openEnd", affected_json::numberOrNull(partition.openEnd)},
                    {"entries", Json::array()}};
        for (const AffectedEntry& entry : partition.entries) {
            object["entries"].push_back(affected_json::toJson(entry));
        }
        text += text.size() > 1 ? "," : "";
        text += object.dump(-1, ' ', /*ensure_ascii=*/false, Json::error_handler_t::replace);
    }
    return text + "]";
}

AffectedRecords affectedFromJson(std::string_view text)
{
    const auto array = affected_json::Json::parse(text, nullptr, /*allow_exceptions=*/false);
    std::map<std::string, AffectedPartition> byName;
    for (const auto& object : affected_json::elements(array)) {
        const AffectedPartition partition = affected_json::readPartition(object);
        if (!partition.name.empty() && (!partition.entries.empty() || partition.openEnd)) {
            byName.try_emplace(partition.name, partition);
        }
    }

    AffectedRecords list;
    for (auto& [name, partition] : byName) {
        list.partitions.push_back(std::move(partition));
    }
    return list;
}

} // namespace core
