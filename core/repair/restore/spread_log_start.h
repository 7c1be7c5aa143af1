#pragma once
// If the oldest segments of a leader are deleted by hand, its log starts at its first remaining segment, and the
// followers adopt that log start offset. They keep their segments until retention runs. Copying these back helps only
// if every replica also lowers its log start offset again.

#include "core/health/replicas/replica_survey.h"
#include "core/repair/repair.h"

namespace core {

struct SpreadLogStart {
    Offset adopted;                         // the first offset of the replica that lost its segments
    Offset former;                          // as far down as any replica still has the records
    std::vector<EpochEntry> epochs = {};    // below `adopted`
    std::vector<std::size_t> adopters = {}; // replicas
};

/// Nothing unless the other replicas start exactly where this one's remaining segments do. Retention and DeleteRecords
/// would also have cut its leader epochs, unless it has missed them, and then it would be behind.
std::optional<SpreadLogStart> spreadLogStart(const SurveyedPartition& surveyed, std::size_t replica);

/// Lowers the log start offset of an adopter, and gives it back the leader epochs that it dropped.
Result<RepairOutcome> lowerLogStart(const RepairStage& logDir, const std::string& dir, const SpreadLogStart& spread,
                                    const Settings& settings, const RunContext& context);

/// For the replicas that a plan cannot change.
Text howToLower(const SpreadLogStart& spread, const std::string& dir);

} // namespace core
