#pragma once
// Keys and values that were decoded by their schema, in output.

#include <string>

#include "core/format/values/schema_decoder.h"
#include "core/report/text/row.h"

namespace core {

/// The member `decoded` of a record: {"key", "keySchema", "value", "valueSchema", "headers"}. Appends nothing, and
/// returns false, if there is nothing to decode.
bool appendSchemaJson(std::string& out, const Record& record, const SchemaDecoder& schemas);

/// Key and value for people: the JSON, or else the bytes as text, and what is wrong in brackets.
void fillDecodedCells(Row& row, const Record& record, const SchemaDecoder& schemas, bool showsGuesses = false);

} // namespace core
