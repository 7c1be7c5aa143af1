// The surveys that CaseRepair makes itself. A restore works from a survey, and the assessment only has those of
// partitions with several replicas in the case. Two more kinds are needed:
//   - of a replica that is alone, because a restore is also what removes corrupt bytes and writes lost transaction
//     markers again,
//   - of a replica together with its copies from --replica.
// A survey reads every batch, so a lone replica is surveyed only if the request may act on the result.

#include "core/health/replicas/replica_check.h"
#include "core/repair/planner/case_repair.h"
#include "core/repair/planner/copy_survey.h"
#include "core/repair/planner/finding_classes.h"

namespace core {

void CaseRepair::surveyLoneReplicas()
{
    DirSet wanted;
    for (const Finding& finding : findings_) {
        const CaseDir replica = CaseDir::of(finding);
        if (needsSurvey(finding) && mayChangeLog(replica)) {
            wanted.insert(replica);
        }
    }

    // Alone, a replica could only be restored by leaving a gap, and a gap in the metadata log stops the node.
    std::erase_if(wanted, [this](const CaseDir& replica) {
        return replica.name == kClusterMetadataDir || surveyIndex_.find(replica.key()) != nullptr;
    });

    addSurveys(current_, wanted, /*earlier=*/nullptr, surveys_);
    surveyIndex_ = SurveyIndex(surveys_);
}

/// Tells whether the request lets a restore deal with this finding even without another replica.
bool CaseRepair::needsSurvey(const Finding& finding) const
{
    // With --accept-loss, a restore also settles damage that leaves nothing to remove, such as a lost end of the log.
    const bool showsLostRecords =
        isProblem(finding) && finding.has(Trait::CorruptLog | Trait::MissingRecords | Trait::BeyondLogEnd);
    if (request_.acceptLoss && showsLostRecords) {
        return isRequested(finding);
    }

    if (!needsRemoving(finding)) {
        return false;
    }
    // A marker that other files prove can be written again without a loss, so that needs no permission.
    return finding.has(Trait::LostMarker) ? isRequested(finding) : mayGiveUp(finding);
}

/// Surveys each of `replicas` with its peers in `files`, and appends the results to `surveys`.
void CaseRepair::addSurveys(const Case& files, const DirSet& replicas, const EarlierReading* earlier,
                            std::vector<SurveyedPartition>& surveys) const
{
    DirSet covered; // one survey serves all replicas of its partition
    for (const CaseDir& replica : replicas) {
        if (covered.contains(replica)) {
            continue;
        }
        const Case narrowed = files.viewing({{replica.logDir, std::vector{replica.name}}});
        surveys.push_back(surveyWithPeers(narrowed, replica.logDir, replica.name, context_.withoutProgress(), earlier));
        for (const ReplicaState& peer : surveys.back().partition.replicas) {
            covered.insert({peer.logDir, replica.name});
        }
    }
}

/// All other surveys are dropped, because only the copies that were named may give batches.
Status CaseRepair::replaceWithSurveysOfCopies(const Case& files, const std::set<std::string>& partitions,
                                              std::vector<SurveyedPartition>& surveys) const
{
    const std::size_t logDir = original_.indexOf();
    surveys.clear();
    for (const std::string& partition : partitions) {
        const bool hasCopies = request_.partitions.contains(partition); // beginRequest() has listed exactly those
        if (!hasCopies) {
            continue;
        }
        Result<SurveyedPartition> surveyed =
            surveyCopies(files, logDir, partition, request_, context_.withoutProgress());
        if (!surveyed) {
            return surveyed.error();
        }
        surveys.push_back(std::move(surveyed).value());
    }
    return Done{};
}

} // namespace core
