// A case with copies has only the partitions of those copies in view, and only one log dir. The rehearsal of the steps
// needs the whole case, so here the copies are attached for one request, to one log dir after another.
//
// case_repair.h explains the rounds, the phases and the members.

#include <algorithm>

#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/replica_copies.h"

namespace core {

Status CaseRepair::restoreFromCopies(const RepairRequest& request)
{
    std::set<std::size_t> logDirs;
    DirSet damaged;
    for (const Finding& finding : findings_) {
        if (isProblem(finding) && request.partitions.contains(lastName(finding.partition()))) {
            logDirs.insert(finding.logDir);
            damaged.insert({finding.logDir, lastName(finding.partition())});
        }
    }
    for (const std::size_t logDir : logDirs) {
        RETURN_IF_ERROR(applyWithCopiesAttached(request, logDir));
    }

    if (std::ranges::none_of(damaged, [this](const CaseDir& each) { return hasCopiedInto(each); })) {
        return refusal().value_or(Error{Errc::Refused, "the copies restore nothing"});
    }
    return Done{};
}

Status CaseRepair::applyWithCopiesAttached(const RepairRequest& request, std::size_t logDir)
{
    Result<Case> withCopies = caseWithCopies(original_, {original_.logDirs()[logDir].directory}, request, context_);
    if (!withCopies) { // they are gone, or are of other partitions than this log dir has
        return Done{};
    }
    Case whole = std::exchange(original_, std::move(withCopies).value());
    std::vector<SurveyedPartition> surveysAmongBrokers = std::exchange(surveys_, {});
    ASSIGN_OR_RETURN(current_, caseWithAllChanges());

    RETURN_IF_ERROR(apply(request));

    original_ = std::move(whole);
    surveys_ = std::move(surveysAmongBrokers);
    ASSIGN_OR_RETURN(current_, caseWithAllChanges());

    DirSet toCompareAgain;
    std::erase_if(surveys_, [&](const SurveyedPartition& surveyed) {
        const CaseDir replica{logDir, surveyed.partition.name};
        return hasCopiedInto(replica) && toCompareAgain.insert(replica).second;
    });
    addSurveys(current_, toCompareAgain, /*earlier=*/nullptr, surveys_);
    return Done{};
}

} // namespace core
