#pragma once
// The picture of page 1: a bar for each replica of a partition, and a close-up of a loss that is too small to see.

#include "core/report/ticket/partition_records.h"

namespace core {

/// An <svg> element, or nothing if the partition has no offsets. Each painted range names its offsets in the attribute
/// `data-offsets`. One of several pictures gets the partition's name, and has no room for a close-up.
std::string recordsSvg(const PartitionRecords& records, bool isOneOfSeveral, const ReportLanguage& language);

/// A sample of the state's colour and pattern, for the table.
std::string swatchSvg(RecordState state);

} // namespace core
