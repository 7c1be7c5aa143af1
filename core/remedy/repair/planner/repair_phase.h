#pragma once
// The kinds of change that `repair` can make, from the most certain to the most costly. CaseRepair tries them in this
// order. A request only says where the order ends, so a stronger option never repairs less.
//
//   phase               takes                            may lose                      the guard compares
//   Correct             wrong headers and file names     nothing                       the number of records
//   RestoreWithoutLoss  replicas that lack batches       nothing                       each offset
//   RestoreBit          batches with one flipped bit     nothing                       the number of records
//   UseTieredCopy       corrupt, uploaded segments       only the local segments       the number of records
//   RepairFindings      other findings, automatic only   nothing                       the number of records
//                       ... or with manual repairs       what each repair says         nothing
//   RestoreWithLoss     replicas that still lack some    corrupt or diverged batches   each offset
//   Salvage             logs that are still corrupt      the corrupt batches           each offset
//   ReplaceFiles        checkpoints and similar files    their content, but no record  the number of records
//   GiveUpGaps          offsets that are still missing   nothing that is still there   nothing
//
// The predicates below are true for these phases:
//
//                       isLossless-  restoresOr-     isAimedAt-  runsRepairs-  needsAccepted-
//                       Correction   RemovesBatches  LogFiles    OfFindings    Loss
//   Correct             x                            x           x
//   RestoreWithoutLoss               x               x
//   RestoreBit          x                            x           x
//   UseTieredCopy       x                            x           x
//   RepairFindings                                               x
//   RestoreWithLoss                  x               x
//   Salvage                          x               x
//   ReplaceFiles                                                 x             x
//   GiveUpGaps                                       x                         x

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
    /// The journal records the offsets that are still missing as given up. A vanished partition gets an empty log.
    GiveUpGaps
};

inline constexpr std::array kRepairPhasesInOrder = {
    RepairPhase::Correct,       RepairPhase::RestoreWithoutLoss, RepairPhase::RestoreBit,
    RepairPhase::UseTieredCopy, RepairPhase::RepairFindings,     RepairPhase::RestoreWithLoss,
    RepairPhase::Salvage,       RepairPhase::ReplaceFiles,       RepairPhase::GiveUpGaps};

/// The phase puts a log right without another replica and without a loss.
constexpr bool isLosslessCorrection(RepairPhase phase)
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
constexpr bool isAimedAtLogFiles(RepairPhase phase)
{
    return phase != RepairPhase::RepairFindings && phase != RepairPhase::ReplaceFiles;
}

/// The phase selects findings, and runs the repair that each of them names (repair_findings.h).
constexpr bool runsRepairsOfFindings(RepairPhase phase)
{
    return isLosslessCorrection(phase) || !isAimedAtLogFiles(phase);
}

/// Only --accept-loss reaches the phase. A plan that a person confirms at the terminal ends before it.
constexpr bool needsAcceptedLoss(RepairPhase phase)
{
    return phase == RepairPhase::ReplaceFiles || phase == RepairPhase::GiveUpGaps;
}

} // namespace core
