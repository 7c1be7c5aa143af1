#include "core/cluster/stored_follow_ups.h"

#include "core/diagnosis/offsets/affected_json.h"
#include "core/report/command_output/follow_up_json.h"

namespace core {

void readStoredFollowUps(const JsonNode& line, FollowUps& followUps)
{
    constexpr std::size_t kMostOfResult = 100'000;

    for (const JsonNode& json : untrusted::elementsOf(line["followUps"])) {
        const std::optional<FollowUp::Source> source = parseFollowUpSource(untrusted::textOf(json["source"]));
        simdjson::dom::element affected;
        if (!source || json["affected"].get(affected) != simdjson::SUCCESS || followUps.open.size() == kMostOfResult) {
            continue;
        }
        AffectedRecords list = affectedFromJson(simdjson::minify(affected));
        if (!list.partitions.empty()) {
            followUps.open.push_back({.source = *source,
                                      .time = untrusted::timestampOf(json["time"]),
                                      .records = std::move(list.partitions.front())});
        }
    }

    for (const JsonNode& json : untrusted::elementsOf(line["pastRepairs"])) {
        const std::optional<std::int64_t> time = untrusted::naturalOf(json["time"]);
        if (!time || followUps.repairs.size() == kMostOfResult) {
            continue;
        }
        PastRepair repair{.time = {*time},
                          .done = untrusted::storedTextOf(json["message"]),
                          .outage = untrusted::storedTextOf(json["outage"]),
                          .savedRecords = untrusted::naturalOf(json["savedRecords"]).value_or(0)};
        for (const JsonNode& id : untrusted::elementsOf(json["problems"])) {
            repair.problems.push_back(untrusted::textOf(id));
        }
        followUps.repairs.push_back(std::move(repair));
    }
}

} // namespace core
