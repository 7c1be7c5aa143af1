#pragma once
// The assessment behind `preview`. A predicted startup shows only what one broker truncates. What is missing already,
// what an election discards, and the problems that no startup meets take a check of the logs.

#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"

namespace core {

/// What the caller's predictions of the startup have shown.
struct PredictedReplicas {
    std::vector<StartupDiscard> discards = {};
    std::set<ReplicaKey> unharmed = {};  // the startup loads them, and discards nothing
    std::set<std::string> repaired = {}; // partitions that are read at any size, as a repair can have left damage
    bool isAsOnDisk = true;              // false if the predictions assumed other files than those of the case
    std::size_t count = 0;
    std::uint64_t logBytes = 0; // not counted on beyond what could be read

    /// `logDir` has the files on which the prediction was made.
    void add(const Directory& logDir, const PartitionStart& partition, const RunContext& context);
};

/// Reads the logs if they are small. Otherwise its depth is Depth::Glance, and its affected records are only those that
/// the predictions discard. It has no permission to start for files that are not on disk.
Assessment assessForPreview(const Case& subject, const PredictedReplicas& predicted, const RunContext& context);

/// Whether the figures only hold after a crash, because copying a running broker can leave the same files.
bool copyExplainsLoss(const Assessment& assessment);

/// The replicas that lack lost records, and those that take part in an election which discards records.
std::set<ReplicaKey> replicasInLoss(const Assessment& assessment);

} // namespace core
