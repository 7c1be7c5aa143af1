#pragma once
// Tells which corrupt records can still be decoded, and which are gone.

#include "core/diagnosis/affected/partition_evidence.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

class CorruptContentReader {
public:
    /// Both must outlive this object.
    CorruptContentReader(const Case& subject, const RunContext& context);

    /// Moves records from the state Corrupt to Unverified and Gone. Only the corrupt bytes are read again.
    void divideCorruptEntries(AffectedPartition& partition, const PartitionEvidence& evidence);

private:
    struct Content {
        std::vector<OffsetSpan> examined = {};
        std::vector<OffsetSpan> readable = {};
    };

    void examineReplica(Content& content, std::size_t logDir, const PartitionEvidence& evidence);
    bool examinePlaces(Content& content, const PartitionDir& files, const Segment& segment, const Finding& finding);

    const RunContext& context_;
    RootsOfCase roots_;
    // For all partitions together, so that a ruined disk costs no second pass.
    std::uint64_t bytesLeft_ = std::uint64_t{16} << 20U;
    std::size_t placesLeft_ = 500;
};

} // namespace core
