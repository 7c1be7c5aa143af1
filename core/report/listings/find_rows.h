#pragma once
// What a search found, and the steps of a look-up, in output (cli.md 2).

#include <string>
#include <vector>

#include "core/format/values/schema_decoder.h"
#include "core/report/listings/batch_rows.h"
#include "core/report/text/json_writer.h"
#include "core/report/text/payload_text.h"
#include "core/storage/segment/lookup.h"

namespace core {

/// A header as a JSON object.
std::string batchObject(const BatchHeader& header);
/// Members of an object: segment, pos, batch, offset, timestamp and where the record lies in the batch.
void writePlace(JsonWriter& json, const RecordPlace& place);
/// The same members where nothing was found.
void writeNoPlace(JsonWriter& json);
/// An array of the steps. `passed`: with the header of each batch that was passed.
void writeSteps(JsonWriter& json, const std::vector<LookupStep>& steps, bool passed);

std::span<const Column> placeColumns();
/// With the key and value of `record`, if there is one and `payload` shows them.
void fillPlaceRow(Row& row, const RowOrigin& origin, const RecordPlace& place, const Record* record,
                  PayloadForm payload, const SchemaDecoder& schemas);
/// Follows fillPlaceRow() for a record whose batch fails its CRC.
void markCrcMismatch(Row& row);

} // namespace core
