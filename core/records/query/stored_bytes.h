#pragma once
// Searches a log as it is stored, with its batch headers, the framing of records and compressed data. A match belongs
// to the place of its first byte, and may reach into the next record or batch.

#include "core/format/batch.h"
#include "core/format/record.h"
#include "core/records/query/pattern.h"

namespace core {

/// Where the first match of bytes or a text begins. It is as long as the pattern.
std::optional<std::size_t> findStored(const Pattern& pattern, Bytes bytes);

bool beginsInBatch(const Pattern& pattern, Bytes log, const BatchHeader& batch);
/// The first record of a batch also stands for what belongs to no single one: the header, and compressed data.
bool beginsInRecord(const Pattern& pattern, Bytes log, const BatchHeader& batch, const Record& record);

} // namespace core
