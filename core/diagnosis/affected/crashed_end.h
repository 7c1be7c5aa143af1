#pragma once
// Finds the records that a crash has destroyed above the checkpointed high watermark. No account has them.

#include "core/diagnosis/affected/partition_evidence.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

struct CrashedEnd {
    /// Up to the furthest offset that any file shows. Its count is 0 if none shows one.
    AffectedEntry destroyed = {};
    std::optional<Offset> openFrom = {}; // AffectedPartition::openEnd
    bool mayBeLiveCopy = false;          // which would look the same
};

class CrashedEndFinder {
public:
    /// All three must outlive this object.
    CrashedEndFinder(const Assessment& assessment, const Case& subject, const RunContext& context);

    /// `lost` are the partition's entries below the high watermark.
    CrashedEnd endOf(const PartitionEvidence& evidence, std::span<const AffectedEntry> lost);

private:
    void addEndOfReplica(CrashedEnd& end, const ReplicaAccount& replica, const PartitionEvidence& evidence);

    const Assessment& assessment_;
    const Case& case_;
    const RunContext& context_;
    RootsOfCase roots_;
};

bool canShowDestroyedEnd(const Finding& finding);

} // namespace core
