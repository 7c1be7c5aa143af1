#include "core/remedy/repair/planner/offered_repairs.h"

#include <algorithm>

#include "core/diagnosis/incidents/incident.h"
#include "core/io/path.h"
#include "core/remedy/repair/planner/vanished_partitions.h"
#include "core/remedy/repair/repair_findings.h"

namespace core {

namespace {

bool losesNothing(const Finding& finding)
{
    return canPlan(finding) && finding.repair.automatic && finding.repair.loses.empty();
}

/// The request is about this finding, and it is one of partition.metadata.
bool asksForId(const RepairRequest& request, const Finding& finding)
{
    const bool named = request.ids.contains(finding.id);
    const bool everything = request.ids.empty() && !finding.has(Trait::ForeignTopicId); // that is asked first
    return request.verb == RepairRequest::Verb::Findings && (named || !request.lossless) && canPlan(finding) &&
           finding.repair.verb == RepairVerb::PartitionMetadata && (named || everything);
}

} // namespace

bool canPlan(const Finding& finding)
{
    return asksForRepair(finding) && finding.repair.verb != RepairVerb::Propose;
}

bool needsTopicId(const RepairRequest& request, std::span<const Finding> findings)
{
    return std::ranges::any_of(findings, [&](const Finding& finding) { return asksForId(request, finding); });
}

std::string proposedTopicId(const RepairRequest& request, std::span<const Finding> findings)
{
    for (const Finding& finding : findings) {
        const std::optional<TextArg> proposed = finding.evidence.find("proposedTopicId");
        if (asksForId(request, finding) && proposed) {
            return english(*proposed);
        }
    }
    return {};
}

bool hasLossless(std::span<const Finding> findings)
{
    return std::ranges::any_of(findings, losesNothing);
}

std::set<std::string> idsWith(std::span<const Finding> findings, RepairVerb verb)
{
    std::set<std::string> ids;
    for (const Finding& finding : findings) {
        if (finding.repair.verb == verb && canPlan(finding)) {
            ids.insert(finding.id);
        }
    }
    return ids;
}

bool anyLacksRecords(std::span<const Finding> findings)
{
    return std::ranges::any_of(findings, [](const Finding& each) {
        return provesMissingRecords(each) || (isProblem(each) && each.repair.verb == RepairVerb::Restore);
    });
}

bool needsReplica(const AccountRange& range)
{
    return isDamage(range.state) && range.unless == AccountRange::Unless::Nothing && !range.correctable &&
           !range.uploaded && !range.onOtherReplica;
}

bool needsReplica(const Finding& finding)
{
    return provesMissingRecords(finding) ||
           (isProblem(finding) && !finding.repair.automatic &&
            finding.has(Trait::CorruptLog | Trait::WrongCrc | Trait::MissingRecords | Trait::Replicas));
}

std::set<std::string> partitionsNeedingReplica(const Assessment& assessment)
{
    std::set<std::string> lacking;
    for (const ReplicaAccount& replica : assessment.accounts) {
        if (std::ranges::any_of(replica.account.ranges, [](const auto& range) { return needsReplica(range); }) &&
            replica.account.count(OffsetState::NotSent) == 0) {
            lacking.insert(lastName(replica.name));
        }
    }
    std::set<std::size_t> failingLogDirs; // no plan writes to them
    for (const Finding& finding : assessment.findings) {
        if (finding.has(Trait::ReadError)) {
            failingLogDirs.insert(finding.logDir);
        }
    }
    std::set<std::string> names;
    for (auto each = assessment.findings.begin(); each != assessment.findings.end() && !lacking.empty(); ++each) {
        if (needsReplica(*each) && !failingLogDirs.contains(each->logDir)) {
            names.insert(lacking.extract(lastName(each->partition())));
        }
    }
    for (const ReplicaAccount& replica : accountsOfVanished(assessment)) {
        names.insert(lastName(replica.name));
    }
    return names;
}

bool mayNeedCopy(const Finding& finding)
{
    return needsReplica(finding) || anyLacksRecords({&finding, 1});
}

std::vector<const Step*> repairSteps(const Assessment& assessment, const std::function<bool(const Finding&)>& concerns)
{
    const auto isConcerned = [&](std::size_t incident) {
        return std::ranges::any_of(assessment.incidents.at(incident).findings,
                                   [&](std::size_t i) { return concerns(assessment.findings[i]); });
    };
    std::vector<const Step*> steps;
    for (const Step& step : assessment.steps) {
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

} // namespace core
