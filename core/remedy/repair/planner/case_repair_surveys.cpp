// The surveys that CaseRepair makes itself. A restore works from a survey, and the assessment only has those of
// partitions with several replicas in the case. Two more kinds are needed:
//   - of a replica that is alone, because a restore is also what removes corrupt bytes and writes lost transaction
//     markers again,
//   - of a replica together with its copies from --replica.
// A survey reads every batch, so a lone replica is surveyed only if the request may act on the result.
//
// A "restore" of a lone replica copies nothing. The same code lays the log out anew from its own intact batches, lists
// what is missing as lost, and makes the indexes and checkpoints match.
//
// case_repair.h explains the rounds, the phases and the members.

#include "core/diagnosis/replicas/replica_check.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/copy_survey.h"
#include "core/remedy/repair/planner/finding_classes.h"

namespace core {

namespace {

/// A producer snapshot can be all that shows a lost end, and its finding has none of the traits of other losses.
bool isLossInLogThatLacksItsEnd(const Finding& finding, const AccountIndex& accounts)
{
    const auto account = accounts.find(CaseDir::of(finding).key());
    if (finding.severity != Severity::Loss || account == accounts.end() || account->second.ranges.empty()) {
        return false;
    }
    const AccountRange& last = account->second.ranges.back();
    return isProblem(finding) && last.state == OffsetState::Missing && last.location == AccountRange::Location::End;
}

} // namespace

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
    // A replica that has a survey already needs no second one.
    std::erase_if(wanted, [this](const CaseDir& replica) {
        return replica.name == kClusterMetadataDir || surveyIndex_.find(replica.key()) != nullptr;
    });

    addSurveys(current_, wanted, /*earlier=*/nullptr, surveys_);
    surveyIndex_ = SurveyIndex(surveys_);
}

/// Tells whether the request lets a restore deal with this finding even without another replica.
bool CaseRepair::needsSurvey(const Finding& finding) const
{
    // With --accept-loss, a restore also settles damage that leaves nothing to remove. If a log ends at offset 80 and
    // its high watermark is 100, it lists 80 to 99 as lost and lowers the checkpoints. has() asks for any of the
    // traits.
    const bool showsLostRecords =
        isProblem(finding) && finding.has(Trait::CorruptLog | Trait::MissingRecords | Trait::BeyondLogEnd);
    if (request_.acceptLoss && (showsLostRecords || isLossInLogThatLacksItsEnd(finding, accounts_))) {
        return isRequested(finding);
    }

    if (!needsBatchesRemoved(finding)) {
        return false;
    }
    // Corrupt batches must go. If they were a COMMIT or ABORT marker whose outcome other files prove, the marker can be
    // written again without a loss, so that needs no permission to give up records.
    return finding.has(Trait::LostMarker) ? isRequested(finding) : mayGiveUp(finding);
}

/// Surveys each of `replicas` with its peers in `subject`, if it has any, and appends the results to `surveys`. The
/// guard uses this too, for the case after a round. `earlier` may be null. Otherwise it has the surveys from before the
/// changes, so that unchanged segments are not read again.
void CaseRepair::addSurveys(const Case& subject, const DirSet& replicas, const EarlierReading* earlier,
                            std::vector<SurveyedPartition>& surveys) const
{
    std::map<std::size_t, std::optional<std::vector<std::string>>> dirsInView;
    std::vector<ReplicaKey> keys;
    keys.reserve(replicas.size());
    for (const CaseDir& replica : replicas) {
        dirsInView.try_emplace(replica.logDir, std::in_place).first->second->push_back(replica.name);
        keys.push_back(replica.key());
    }
    const Case narrowed = subject.viewing(dirsInView);
    std::ranges::move(surveyWithPeers(narrowed, keys, context_.withoutProgress(), earlier),
                      std::back_inserter(surveys));
}

/// Surveys those of `partitions` that have copies. At the start the caller passes all requested partitions, and after a
/// round the changed ones. All other surveys are dropped, because only the copies that were named may give batches.
Status CaseRepair::replaceWithSurveysOfCopies(const Case& subject, const std::set<std::string>& partitions,
                                              std::vector<SurveyedPartition>& surveys) const
{
    const std::size_t logDir = original_.indexOf(); // the log dir in view; a case with copies has only one
    surveys.clear();
    for (const std::string& partition : partitions) {
        // With --replica, beginRequest() has replaced the list of --partition by the partitions that have copies.
        const bool hasCopies = request_.partitions.contains(partition);
        if (!hasCopies) {
            continue;
        }
        ASSIGN_OR_RETURN(SurveyedPartition surveyed,
                         surveyCopies(subject, logDir, partition, request_, context_.withoutProgress()));
        surveys.push_back(std::move(surveyed));
    }
    return Done{};
}

} // namespace core
