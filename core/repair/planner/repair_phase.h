#pragma once
// The kinds of change that `repair` can make, from the most certain to the most costly. CaseRepair tries them in this
// order. A request only says where the order ends, so a stronger option never repairs less.

#include <array>
#include <cstdint>

namespace core {

enum class RepairPhase : std::uint8_t {
    /// Batch headers and file names are corrected from the partition's own files.
    Correct,
    /// Replicas are restored from each other or from the copies of --replica, where that loses nothing. This precedes
    /// the repair of other findings, because those can result from the same damage.
    RestoreWithoutLoss,
    /// A flipped bit is restored even without --restore-bits, if the request would otherwise give up its batch.
    RestoreBit,
    /// Corrupt local segments that were uploaded are removed, so that tiered storage serves their records. The remote
    /// segment may have the same damage, so another replica comes first.
    UseTieredCopy,
    /// Each other finding gets its own repair, such as a rebuilt index.
    RepairFindings,
    /// Replicas are restored although corrupt bytes or diverged records are given up.
    RestoreWithLoss,
    /// A log is rewritten without the batches that a restore cannot remove.
    Salvage,
    /// Files such as checkpoints are replaced although some of their content is lost. That costs no record.
    ReplaceFiles,
    /// The journal records the offsets that are still missing as given up.
    GiveUpGaps
};

inline constexpr std::array kRepairPhasesInOrder = {
    RepairPhase::Correct,       RepairPhase::RestoreWithoutLoss, RepairPhase::RestoreBit,
    RepairPhase::UseTieredCopy, RepairPhase::RepairFindings,     RepairPhase::RestoreWithLoss,
    RepairPhase::Salvage,       RepairPhase::ReplaceFiles,       RepairPhase::GiveUpGaps};

/// The phase puts a log right without another replica and without a loss.
constexpr bool correctsLogs(RepairPhase phase)
{
    return phase == RepairPhase::Correct || phase == RepairPhase::RestoreBit || phase == RepairPhase::UseTieredCopy;
}

/// The phase copies batches from other replicas, or gives batches up.
constexpr bool restoresOrRemovesBatches(RepairPhase phase)
{
    return phase == RepairPhase::RestoreWithoutLoss || phase == RepairPhase::RestoreWithLoss ||
           phase == RepairPhase::Salvage;
}

/// The phase is there for the logs, and not for the files beside them.
constexpr bool concernsLogs(RepairPhase phase)
{
    return phase != RepairPhase::RepairFindings && phase != RepairPhase::ReplaceFiles;
}

/// The phase selects findings, and runs the repair that each of them names (repair_findings.h).
constexpr bool runsRepairsOfFindings(RepairPhase phase)
{
    return correctsLogs(phase) || !concernsLogs(phase);
}

/// Only --accept-loss reaches the phase. A plan that a person confirms at the terminal ends before it.
constexpr bool needsAcceptedLoss(RepairPhase phase)
{
    return phase == RepairPhase::ReplaceFiles || phase == RepairPhase::GiveUpGaps;
}

} // namespace core
