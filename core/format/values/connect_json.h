#pragma once
// JSON with its schema, as Kafka Connect's JsonConverter writes it: {"schema":...,"payload":...}. It stores a decimal
// in base64 and a date as a number of days, which only the schema tells from other strings and numbers.

#include "core/format/values/value_writer.h"

namespace core {

bool beginsWithEnvelopeMember(std::string_view json);

/// False only if `json` is no such envelope. Filters ask this of every key and value, and nearly all of them are ruled
/// out without a call.
inline bool mayBeConnectJson(std::string_view json)
{
    if (json.size() < 4 || json[0] != '{') {
        return false;
    }
    const bool mayHaveSpace = json[1] != '"';
    return (mayHaveSpace || json.starts_with(R"({"sc)") || json.starts_with(R"({"pa)")) &&
           beginsWithEnvelopeMember(json);
}

/// False only if readConnectJson() converts no field, or with `name` none of that name. It does not read the payload.
bool mayHaveConnectConversions(std::string_view json, std::string_view name = {});

/// Writes the payload, with its logical types converted. Plain if `json` is no envelope, or is not valid.
Decoding readConnectJson(ValueWriter& writer, std::string_view json);

/// For a change event of Debezium, whose payload begins with the row as it was before: "op", followed by the columns
/// of the row that `key` does not show. Both are JSON. Nothing for another payload.
std::optional<std::string> summaryOfChangeEvent(std::string_view payload, std::string_view key);

} // namespace core
