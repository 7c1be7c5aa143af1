#pragma once
// Reads all replicas of a partition from the log dirs of one cluster, and compares them.

#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/diagnosis/replicas/replica_locations.h"

namespace core {

class RemoteUploads;

/// Surveys the partitions of one cluster, one at a time, and keeps what they have in common.
class ClusterSurvey {
public:
    /// The arguments must outlive this object. `sink` gets the two findings that only the reading shows: that a copy is
    /// scrubbed, and that two replicas have different records and nothing decides between them.
    ClusterSurvey(const Case& openedCase, const ListedCluster& cluster, const RunContext& context,
                  const RootSink& sink);

    /// Reads and compares the replicas of the partition `dir`, of which there is at least one. A replica that cannot be
    /// read is left out of the result. `earlier` may be null; otherwise it saves reading what has not changed.
    SurveyedPartition survey(const std::string& dir, const std::vector<ReplicaLocation>& locations,
                             const EarlierReading* earlier);

private:
    /// The replicas of a partition whose directories have been listed. Both vectors have the same order.
    struct OpenedReplicas {
        std::vector<ReplicaFiles> files = {};
        std::vector<ReplicaLocation> locations = {};
    };

    std::string shownPathOf(std::size_t logDir, const std::string& dir) const;
    OpenedReplicas openReplicas(const std::string& dir, const std::vector<ReplicaLocation>& locations) const;
    void leaveOutScrubbed(OpenedReplicas& opened);
    void readReplicas(SurveyedPartition& surveyed, OpenedReplicas opened, const SurveyOptions& options,
                      const EarlierReading* earlier);
    void judgeBeginnings(SurveyedPartition& surveyed, const std::string& topic) const;
    void compareAndReportConflicts(SurveyedPartition& surveyed, const SurveyOptions& options) const;
    std::optional<std::int64_t> cleanShutdownOf(std::size_t logDir);

    const Case& case_;
    const ListedCluster& cluster_;
    const RunContext& context_;
    const RootSink& sink_;
    std::shared_ptr<RemoteUploads> uploads_; // to tiered storage
    std::map<std::size_t, std::optional<std::int64_t>> cleanShutdownByLogDir_;
    std::set<std::size_t> logDirsReportedAsScrubbed_;
};

} // namespace core
