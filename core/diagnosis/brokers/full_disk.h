#pragma once
// What a full disk means for the rest of a case. The check of the root files finds a disk that is too full for a
// startup. This adds the disk that is too full for what must follow, and names a full disk as the cause of its damage.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

struct LogMatch;
struct SurveyedPartition;

/// A replica that is going to grow by records which the other replicas have.
struct GrowingReplica {
    std::string dir = {};
    std::uint64_t bytes = 0;
    bool isFetched = false; // it is absent and the broker fetches it by itself; otherwise a repair restores it
};
std::vector<GrowingReplica> growingReplicasOf(std::size_t logDir, std::span<const SurveyedPartition> partitions);

/// Returns the absent replicas that the broker would fetch by itself, if the growing replicas do not all fit.
std::vector<std::string> absentReplicasWithoutRoom(const Case& subject, std::size_t logDir,
                                                   std::span<const SurveyedPartition> partitions);

/// Returns fs-disk-full for each log dir that has room for a startup, but not for its growing replicas.
/// `findings` are those of the case so far.
std::vector<Finding> checkRoomForReplicas(const Case& subject, std::span<const SurveyedPartition> partitions,
                                          std::span<const Finding> findings, const RunContext& context);

/// Replaces the likely cause of an incomplete write if the broker has logged that its disk was full.
void blameFullDisk(Finding& finding, const Case& subject);

} // namespace core
