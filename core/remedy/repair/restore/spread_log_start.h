#pragma once
// If the oldest segments of a leader are deleted by hand, its log starts at its first remaining segment, and the
// followers adopt that log start offset. They keep their segments until retention runs. Copying these back helps only
// if every replica also lowers its log start offset again.

#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/remedy/repair/repair.h"

namespace core {

/// A log start offset that has spread from a replica without its oldest segments to the others.
struct SpreadLogStart {
    Offset adopted;                         // the base offset of that replica's first remaining segment
    Offset former;                          // as far down as any replica still has the records
    std::vector<EpochEntry> epochs = {};    // that replica's entries below `adopted`, which the others have dropped
    std::vector<std::size_t> adopters = {}; // the replicas that now start at `adopted`, as indexes in the survey
};

/// Finds out whether the log start offset has spread from `replica`. Nothing unless other replicas start exactly where
/// its remaining segments do, and still have records below that.
///
/// Retention or DeleteRecords can leave the same picture. But a replica that took part in such a deletion has cut its
/// leader epochs too, so they must still begin earlier, unless the deletion is proven wrong (early_deletion.h). A
/// replica that was down during the deletion has not cut them, so it must not have stopped long before the others.
std::optional<SpreadLogStart> spreadLogStart(const SurveyedPartition& surveyed, std::size_t replica);

/// Lowers the log start offset of an adopter, and gives it back the leader epochs that it dropped.
Result<RepairOutcome> lowerLogStart(const RepairStage& logDir, const std::string& dir, const SpreadLogStart& spread,
                                    const Settings& settings, const RunContext& context);

/// Tells the user how to lower the log start offset of the partition `dir` on replicas that a plan cannot change.
Text howToLower(const SpreadLogStart& spread, const std::string& dir);

} // namespace core
