#pragma once
// Classes of findings that several phases of CaseRepair ask about.

#include "core/remedy/repair/repair_findings.h"

namespace core {

/// The finding is about a file that Kafka derives from the batches of the log, and that can be rebuilt from them.
inline constexpr Traits kOfDerivedFiles =
    Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex | Trait::Snapshot | Trait::LeaderEpochs;

/// The finding is a problem whose own repair rewrites the log without its corrupt parts, or removes local segments that
/// tiered storage has.
inline bool needsBatchesRemoved(const Finding& finding)
{
    return isProblem(finding) && (finding.repair.verb == RepairVerb::Salvage || isCorruptButUploaded(finding));
}

} // namespace core
