#include "core/report/command_output/follow_up_json.h"

#include <algorithm>
#include <array>

#include "core/base/escape.h"
#include "core/base/paragraph.h"
#include "core/diagnosis/follow_up/follow_up_words.h"
#include "core/diagnosis/offsets/affected_json.h"

namespace core {

namespace {

struct FollowUpSourceName {
    FollowUp::Source source;
    std::string_view name;
};

constexpr auto kFollowUpSourceNames = std::to_array<FollowUpSourceName>({
    {FollowUp::Source::Repair, "repair"},
    {FollowUp::Source::EarlierArchive, "earlier-archive"},
    {FollowUp::Source::ServerLog, "server-log"},
    {FollowUp::Source::OlderFiles, "older-files"},
});

void writeFollowUp(JsonWriter& json, const FollowUp& followUp)
{
    constexpr std::size_t kMostRangesInMessage = 2;
    json.beginObject();
    json.member("source", std::ranges::find(kFollowUpSourceNames, followUp.source, &FollowUpSourceName::source)->name);
    json.member("time", valueOf(followUp.time));
    json.member("message",
                english(followedBy(followUpEvent(followUp), followUpRecords(followUp, kMostRangesInMessage))));
    json.key("affected").raw(affectedToJson({{followUp.records}}));
    json.endObject();
}

void writeFinishedRepair(JsonWriter& json, const PastRepair& repair)
{
    json.beginObject();
    json.member("time", repair.time.value);
    if (!repair.host.empty()) {
        json.member("host", repair.host);
    }
    json.key("problems").beginArray();
    for (const std::string& id : repair.problems) {
        json.value(escapeName(id));
    }
    json.endArray();
    json.member("message", english(repair.done));
    if (!repair.outage.empty()) {
        json.member("outage", english(repair.outage));
    }
    json.member("savedRecords", repair.savedRecords);
    json.endObject();
}

} // namespace

void writeFollowUps(JsonWriter& json, const FollowUps* followUps)
{
    if (followUps == nullptr) {
        return;
    }
    json.key("followUps").beginArray();
    for (const FollowUp& followUp : countedOnce(followUps->open)) {
        writeFollowUp(json, followUp);
    }
    json.endArray();

    json.key("pastRepairs").beginArray();
    for (const PastRepair& repair : followUps->repairs) {
        writeFinishedRepair(json, repair);
    }
    json.endArray();
}

std::optional<FollowUp::Source> parseFollowUpSource(std::string_view name)
{
    const auto* const found = std::ranges::find(kFollowUpSourceNames, name, &FollowUpSourceName::name);
    return found != kFollowUpSourceNames.end() ? std::optional(found->source) : std::nullopt;
}

} // namespace core
