#include "ui/document/repair_request.h"

#include <algorithm>

#include "core/diagnosis/incidents/incident.h"
#include "core/io/path.h"
#include "core/remedy/repair/planner/vanished_partitions.h"
#include "core/remedy/repair/repair_findings.h"

namespace ui {

namespace {

using Verb = RepairRequest::Verb;

bool losesNothing(const core::Finding& finding)
{
    return canPlan(finding) && finding.repair.automatic && finding.repair.loses.empty();
}

/// The request is about this finding, and it is one of partition.metadata.
bool asksForId(const RepairRequest& request, const core::Finding& finding)
{
    const bool named = request.ids.contains(finding.id);
    const bool everything = request.ids.empty() && !finding.has(core::Trait::ForeignTopicId); // that is asked first
    return request.verb == Verb::Findings && (named || !request.lossless) && canPlan(finding) &&
           finding.repair.verb == core::RepairVerb::PartitionMetadata && (named || everything);
}

} // namespace

bool canPlan(const core::Finding& finding)
{
    return core::asksForRepair(finding) && finding.repair.verb != core::RepairVerb::Propose;
}

bool needsTopicId(const RepairRequest& request, std::span<const core::Finding> findings)
{
    return std::ranges::any_of(findings, [&](const core::Finding& finding) { return asksForId(request, finding); });
}

std::string proposedTopicId(const RepairRequest& request, std::span<const core::Finding> findings)
{
    for (const core::Finding& finding : findings) {
        const std::optional<core::TextArg> proposed = finding.evidence.find("proposedTopicId");
        if (asksForId(request, finding) && proposed) {
            return core::english(*proposed);
        }
    }
    return {};
}

bool hasLossless(std::span<const core::Finding> findings)
{
    return std::ranges::any_of(findings, losesNothing);
}

std::set<std::string> idsWith(std::span<const core::Finding> findings, core::RepairVerb verb)
{
    std::set<std::string> ids;
    for (const core::Finding& finding : findings) {
        if (finding.repair.verb == verb && canPlan(finding)) {
            ids.insert(finding.id);
        }
    }
    return ids;
}

bool lacksRecords(std::span<const core::Finding> findings)
{
    return std::ranges::any_of(findings, [](const core::Finding& each) {
        return core::provesMissingRecords(each) ||
               (core::isProblem(each) && each.repair.verb == core::RepairVerb::Restore);
    });
}

bool needsReplica(const core::AccountRange& range)
{
    return core::isDamage(range.state) && range.unless == core::AccountRange::Unless::Nothing && !range.correctable &&
           !range.uploaded && !range.onOtherReplica;
}

bool needsReplica(const core::Finding& finding)
{
    using core::Trait;
    return core::provesMissingRecords(finding) ||
           (core::isProblem(finding) && !finding.repair.automatic &&
            finding.has(Trait::CorruptLog | Trait::WrongCrc | Trait::MissingRecords | Trait::Replicas));
}

std::set<std::string> partitionsNeedingReplica(const core::Assessment& assessment)
{
    std::set<std::string> lacking;
    for (const core::ReplicaAccount& replica : assessment.accounts) {
        if (std::ranges::any_of(replica.account.ranges, [](const auto& range) { return needsReplica(range); }) &&
            replica.account.count(core::OffsetState::NotSent) == 0) {
            lacking.insert(core::lastName(replica.name));
        }
    }
    std::set<std::size_t> failingLogDirs; // no plan writes to them
    for (const core::Finding& finding : assessment.findings) {
        if (finding.has(core::Trait::ReadError)) {
            failingLogDirs.insert(finding.logDir);
        }
    }
    std::set<std::string> names;
    for (auto each = assessment.findings.begin(); each != assessment.findings.end() && !lacking.empty(); ++each) {
        if (needsReplica(*each) && !failingLogDirs.contains(each->logDir)) {
            names.insert(lacking.extract(core::lastName(each->partition())));
        }
    }
    for (const core::ReplicaAccount& replica : core::accountsOfVanished(assessment)) {
        names.insert(core::lastName(replica.name));
    }
    return names;
}

std::vector<const core::Step*> repairSteps(const core::Assessment& assessment,
                                           const std::function<bool(const core::Finding&)>& concerns)
{
    const auto isConcerned = [&](std::size_t incident) {
        return std::ranges::any_of(assessment.incidents.at(incident).findings,
                                   [&](std::size_t i) { return concerns(assessment.findings[i]); });
    };
    std::vector<const core::Step*> steps;
    for (const core::Step& step : assessment.steps) {
        if (step.repair != nullptr && std::ranges::any_of(step.incidents, isConcerned)) {
            steps.push_back(&step);
        }
    }
    return steps;
}

RepairRequest withChoices(RepairRequest request, std::vector<std::string> replicas, bool givesUp)
{
    if (givesUp || !replicas.empty()) { // on the command line, these exclude --finding too
        request.ids.clear();
    }
    if (givesUp || request.acceptLoss || !replicas.empty()) {
        request.lossless = !givesUp;
        request.restoreBits = (request.restoreBits || request.acceptLoss) && !givesUp; // --accept-loss includes that
    }
    // Copies choose their partitions themselves. Those of a step were chosen before anyone knew of these copies.
    if (!replicas.empty() && replicas != request.replicas) {
        request.partitions.clear();
    }
    request.acceptLoss = givesUp;
    request.replicas = std::move(replicas);
    return request;
}

} // namespace ui
