#pragma once
// No CRC covers the base offset of a batch, so a list of records can show wrong offsets for valid batches. This tells
// from the order of the batches when the reader must be warned. `check` finds the right offsets.

#include <optional>
#include <vector>

#include "core/base/text.h"
#include "core/format/batch.h"
#include "core/storage/segment/partition.h"

namespace core {

class OffsetDoubts {
public:
    /// Takes valid batches in file order. Some may be left out, or be given several times in a row.
    void take(const PartitionDir& partition, const Segment& segment, const BatchHeader& header);

    /// One sentence for each segment with such a batch. Call it before the next partition.
    std::vector<Text> takeWarnings();

private:
    Text doubtAbout(const PartitionDir& partition, const Segment& segment, const BatchHeader& header) const;

    std::optional<Offset> segment_;
    std::optional<BatchHeader> previous_; // in that segment
    bool hasWarned_ = false;              // of that segment
    std::vector<Text> warnings_;
};

} // namespace core
