#pragma once
// The exported line of a record that belongs to no particular partition.

#include <span>
#include <string>

#include "core/report/listings/listed_export.h"

namespace test {

inline std::string exportedRecord(core::ExportFormat format, const core::SearchHit& hit,
                                  const core::InternalDecoder& decoder, std::span<const core::RecordField> fields = {})
{
    const core::ListedPartition partition("", core::PartitionDir(), decoder);
    return core::exportListedRecord(format, hit, partition, /*dir=*/"", fields, /*marksDeleted=*/false);
}

} // namespace test
