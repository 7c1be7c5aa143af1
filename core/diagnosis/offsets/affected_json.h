#pragma once
// The affected records as a JSON array of partitions. Answers, stored results and journals have the same form.

#include <string_view>

#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// Writes one line. Of an entry with very many ranges, the last one that is written covers all the rest.
std::string affectedToJson(const AffectedRecords& list);

/// Takes any text. What is malformed, or has a state that this version does not know, is left out.
AffectedRecords affectedFromJson(std::string_view text);

} // namespace core
