#pragma once
// The export of a record whose partition is at hand, as in the window.

#include "core/query/record_list.h"
#include "core/report/tables/record_export.h"

namespace core {

/// As exportRecord(), but JSON also tells if the record lies below the log start offset.
std::string exportListedRecord(ExportFormat format, const SearchHit& hit, const ListedPartition& partition,
                               bool withDir, std::span<const RecordField> fields);

} // namespace core
