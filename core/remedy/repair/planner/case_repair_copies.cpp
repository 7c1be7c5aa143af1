// A case with copies has only the partitions of those copies in view, and only one log dir. The rehearsal of the steps
// needs the whole case, so here the copies are attached for one request only.
//
// case_repair.h explains the rounds, the phases and the members.

#include <utility>

#include "core/change/preflight.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/replica_copies.h"

namespace core {

Status CaseRepair::restoreFromCopies(const RepairRequest& request, std::size_t logDir)
{
    const RepairTarget target = targetOfRestore(original_.logDirs()[logDir].directory, request.partitions);
    Result<Case> withCopies = caseWithCopies(original_, target, request, context_);
    if (!withCopies) { // a copy that cannot be read must not end the rehearsal of the other repairs
        return refusalOf(withCopies.error().message());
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
