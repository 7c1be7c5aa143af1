#pragma once
// Whole records as CSV or JSON lines. The JSON is that of `seglens records --jsonl --payload decoded`, plus "crcValid".
// It has every byte of a record, as text where that is text, so seglens-replay can produce the record again.

#include <cstdint>
#include <span>
#include <string>

#include "core/records/query/record_field.h"
#include "core/records/query/search.h"
#include "core/storage/internal_topics/internal_record.h"

namespace core {

enum class ExportFormat : std::uint8_t { Csv, JsonLines };

/// CSV ends with a column for each of `fields`. JSON has the whole record anyway. With `marksDeleted`, CSV has a column
/// for what JSON always tells: that a record lies below the log start offset.
std::string exportHeading(ExportFormat format, bool withDir = false, std::span<const RecordField> fields = {},
                          bool marksDeleted = false);

} // namespace core
