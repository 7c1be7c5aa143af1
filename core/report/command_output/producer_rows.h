#pragma once
// Who wrote into a log, in JSON (cli.md 5).

#include "core/records/statistics/producer_table.h"
#include "core/report/text/json_writer.h"

namespace core {

/// Members of an object. `now`: what ages count to.
void writeProducer(JsonWriter& json, const ProducerUse& use, TimestampMs now);
/// Members of an object: how many ids there are, and how many new ones each day.
void writeProducerSummary(JsonWriter& json, const ProducerTable& table);

/// "2023-11-14", from days since 1970.
std::string dayName(std::int64_t day);

} // namespace core
