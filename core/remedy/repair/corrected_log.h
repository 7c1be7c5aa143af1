#pragma once
// The records that correctable batches will have, without planning a repair.

#include "core/diagnosis/catalogue/finding.h"
#include "core/storage/segment/partition.h"
#include "core/storage/segment/walk.h"

namespace core {

/// For a whole batch with a wrong CRC. Nothing unless one bit makes the CRC match and the records decode.
std::optional<HeaderPatch> bitRestoration(Bytes log, const WalkedBatch& batch);

/// Whether the finding knows the right value of a header field or of a bit in a .log file.
bool knowsCorrection(const Finding& finding);

/// The partition with the corrections that these findings about it know. They are made in memory.
Result<PartitionDir> correctedPartition(PartitionDir partition, std::span<const Finding> findings,
                                        const RunContext& context);

} // namespace core
