#pragma once
// Searches a log as it is stored, with its batch headers, the framing of records and compressed data. A match belongs
// to the place of its first byte, and may reach into the next record or batch.

#include "core/format/batch.h"
#include "core/format/record.h"
#include "core/records/query/pattern.h"

namespace core {

bool beginsInBatch(const Pattern& pattern, Bytes log, const BatchHeader& batch);
/// The first record of a batch also stands for what belongs to no single one: the header, and compressed data.
bool beginsInRecord(const Pattern& pattern, Bytes log, const BatchHeader& batch, const Record& record);

} // namespace core
