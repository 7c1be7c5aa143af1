#include "core/report/plan/permission_after_plan.h"

#include <algorithm>

#include "core/case/known_copies.h"
#include "core/diagnosis/permission/permission_of_case.h"
#include "core/remedy/repair/planner/case_repair.h"

namespace core {

namespace {

/// Empty if the repaired files can prove a startup.
Text whyRepairProvesNoStartup(const Case& repaired, bool isPartial)
{
    const auto isChangedCopy = [](const CaseLogDir& each) { return each.wasChangedHere() && isKnownCopy(each); };
    if (std::ranges::any_of(repaired.logDirs(), isChangedCopy)) {
        return sentence(kOnlyCopyWasRepaired);
    }
    if (isPartial) {
        return sentence(TR("This repair was for a part of the files. Run seglens preview on the whole log directory."));
    }
    return {};
}

} // namespace

bool repairsOnlyPart(const RepairRequest& request)
{
    // The copies of --replica take the place of the other brokers, and may be older than those.
    return !request.partitions.empty() || !request.replicas.empty();
}

void listenForPermission(StartPermission& permission, RepairEvents& events, const RepairRequest& request,
                         const RunContext& context)
{
    // An assessment can be very large, and only these two members are needed later.
    const auto before = std::make_shared<Assessment>();
    events.assessed = [before, next = events.assessed](const Assessment& assessment) {
        before->startFacts = assessment.startFacts;
        before->coverage = assessment.coverage;
        if (next) {
            next(assessment);
        }
    };

    const bool isPartial = repairsOnlyPart(request);
    events.applied = [&permission, before, isPartial, quiet = context.withoutProgress()](const CaseRepair& repair) {
        // The first objection gives the reason. A failed startup shows by itself, but discarded records do not.
        FindingRefs findings = refsTo(repair.findings());
        std::stable_partition(findings.begin(), findings.end(),
                              [](const Finding& each) { return each.cost.records > 0; });
        const RepairedCase after{.files = repair.current(),
                                 .findings = findings,
                                 .replicas = repair.surveys(),
                                 .unproven = whyRepairProvesNoStartup(repair.current(), isPartial)};
        permission = permissionAfter(*before, after, quiet);
    };
}

} // namespace core
