#pragma once
// The export of a record whose partition is at hand.

#include "core/records/query/record_list.h"
#include "core/report/listings/record_export.h"

namespace core {

/// One line. `hit` must have a record. `dir` names its partition in an export of several. The line tells if the record
/// lies below the log start offset, but in CSV only with `marksDeleted`, as in exportHeading().
std::string exportListedRecord(ExportFormat format, const SearchHit& hit, const ListedPartition& partition,
                               const std::string& dir, std::span<const RecordField> fields, bool marksDeleted);

} // namespace core
