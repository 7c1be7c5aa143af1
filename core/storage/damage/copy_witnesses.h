#pragma once
// What the indexes and leader epochs remember of a segment whose batches are gone. A file's name does not prove that it
// is a copy of this segment: it can be another topic's, or from before a compaction or truncation.

#include "core/storage/segment/partition.h"

namespace core {

class CopyWitnesses {
public:
    /// `hasOwnBatches`: the segment's .log file still has some.
    CopyWitnesses(const PartitionDir& partition, const Segment& segment, bool hasOwnBatches);

    /// Whether the segment cannot have had this batch at this position.
    bool contradict(const BatchHeader& batch) const;
    /// Whether `log` has the batch of a time index entry, to the millisecond, and none that they contradict.
    bool confirm(const FileContent& log) const;

private:
    bool contradictByOffsetIndex(const BatchHeader& batch) const;
    bool contradictByTimeIndex(const BatchHeader& batch) const;
    bool contradictByEpochs(const BatchHeader& batch) const;

    std::vector<OffsetEntry> offsets_;
    std::vector<TimeEntry> times_;
    std::vector<EpochEntry> epochs_;
};

} // namespace core
