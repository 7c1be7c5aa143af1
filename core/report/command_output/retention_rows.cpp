#include "core/report/command_output/retention_rows.h"

#include <algorithm>

#include "core/report/command_output/setting_rows.h"

namespace core {

const SegmentRoll* rollOf(const std::vector<SegmentRoll>& rolls, Offset segment)
{
    const auto found = std::ranges::lower_bound(rolls, segment, {}, &SegmentRoll::segment);
    return found != rolls.end() && found->segment == segment ? &*found : nullptr;
}

std::string_view policyOf(const RetentionForecast& forecast)
{
    if (forecast.policy.compacts) {
        return forecast.policy.deletes ? "compact,delete" : "compact";
    }
    return forecast.policy.deletes ? "delete" : "none";
}

void writeRetention(JsonWriter& json, const RetentionForecast& forecast, const std::vector<SegmentRoll>& rolls,
                    const Settings& settings)
{
    json.member("now", forecast.now.value);
    json.key("settings").beginObject();
    json.member("retention.ms", forecast.policy.retentionMs);
    json.member("retention.bytes", forecast.retentionBytes);
    json.member("cleanup.policy", policyOf(forecast));
    json.member("segment.bytes", settings.segmentBytes);
    json.member("segment.ms", segmentMsOf(settings));
    json.endObject();
    if (forecast.tiered) {
        json.key("tiered").beginObject();
        json.member("local.retention.ms", forecast.tiered->localRetentionMs);
        json.member("local.retention.bytes", forecast.tiered->localRetentionBytes);
        json.member("uploadedOffset", valueOf(forecast.tiered->uploadedOffset));
        json.endObject();
    }
    json.key("told");
    writeSettings(json, toldSettings(settings));
    json.member("logStart", valueOf(forecast.logStart));
    json.member("highWatermark", valueOf(forecast.highWatermark));
    json.member("sentence", english(forecast.sentence));
    json.member("going", forecast.going);
    json.member("goingBytes", forecast.goingBytes);
    json.member("bytes", forecast.bytes);
    json.member("logStartAfter", valueOf(forecast.logStartAfter));
    json.key("segments").beginArray();
    for (const SegmentFate& fate : forecast.segments) {
        const SegmentRoll* const roll = rollOf(rolls, fate.segment);
        json.beginObject();
        json.member("segment", fate.segment.value);
        json.member("nextBase", valueOf(fate.nextBase));
        json.member("bytes", fate.bytes);
        json.member("newest", valueOf(fate.age));
        json.member("byFileTime", fate.byFileTime);
        json.member("goes", fate.goes);
        json.member("rule", retentionRuleName(fate.rule));
        json.member("goesAt", valueOf(fate.goesAt));
        json.member("sentence", english(fate.sentence));
        json.member("rolled", roll == nullptr ? std::nullopt : std::optional(rollReasonName(roll->reason)));
        json.member("rollSentence", roll == nullptr ? std::nullopt : std::optional(english(rollText(*roll, settings))));
        json.endObject();
    }
    json.endArray();
}

void writeRolls(JsonWriter& json, const std::vector<SegmentRoll>& rolls, const Settings& settings)
{
    json.beginArray();
    for (const SegmentRoll& roll : rolls) {
        json.beginObject();
        json.member("segment", roll.segment.value);
        json.member("reason", rollReasonName(roll.reason));
        json.member("bytes", roll.bytes);
        json.member("nextBytes", roll.nextBytes);
        json.member("waitedMs", roll.waitedMs);
        json.member("sentence", english(rollText(roll, settings)));
        json.endObject();
    }
    json.endArray();
}

} // namespace core
