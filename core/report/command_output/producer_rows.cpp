#include "core/report/command_output/producer_rows.h"

#include <fmt/format.h>

#include "core/base/clock.h"
#include "core/base/text.h"

namespace core {

std::string dayName(std::int64_t day)
{
    const std::string text = englishTime(day * kMsPerDay);
    return text.ends_with(" ms") ? text : text.substr(0, std::string_view("2023-11-14").size()); // years beyond 9999
}

void writeProducer(JsonWriter& json, const ProducerUse& use, TimestampMs now)
{
    const bool counted = use.recordsKnown && use.batches > 0;
    json.memberIf(use.producerId >= 0, "producerId", use.producerId);
    json.memberIf(use.producerId >= 0, "firstEpoch", use.firstEpoch);
    json.memberIf(use.producerId >= 0, "lastEpoch", use.lastEpoch);
    json.member("firstOffset", valueOf(use.firstOffset));
    json.member("lastOffset", valueOf(use.lastOffset));
    json.member("batches", use.batches);
    json.memberIf(counted, "records", use.records);
    json.key("recordsPerBatch")
        .raw(counted ? fmt::format("{:.1f}", static_cast<double>(use.records) / static_cast<double>(use.batches))
                     : "null");
    json.memberIf(counted, "mostRecords", use.mostRecords);
    json.member("bytes", use.bytes);
    json.member("markers", use.markers);
    json.member("firstTime", valueOf(use.firstTime));
    json.member("lastTime", valueOf(use.lastTime));
    json.memberIf(use.lastTime && *use.lastTime <= now, "ageMs", now - use.lastTime.value_or(now));
    json.member("transactional", use.transactional);
    json.member("idempotent", use.idempotent);
    json.member("headers", use.headers);
    json.key("styles").beginArray();
    for (const BatchStyle& style : use.styles) {
        json.beginObject();
        json.member("magic", std::int64_t{style.magic});
        json.member("codec", codecName(style.codec));
        json.member("timestampType", timestampTypeName(style.timestampType));
        json.endObject();
    }
    json.endArray();
}

void writeProducerSummary(JsonWriter& json, const ProducerTable& table)
{
    json.member("ids", table.ids);
    json.member("idsExact", !table.full);
    json.key("newByDay").beginArray();
    for (const auto& [day, ids] : table.newByDay) {
        json.beginObject();
        json.member("day", dayName(day));
        json.member("ids", ids);
        json.endObject();
    }
    json.endArray();
}

} // namespace core
