// How CaseRepair tells the user what it has not repaired. Nothing here changes a file. There are three channels:
//   - before the rounds, RepairEvents::unmet gets the findings that were named and are absent or cannot be repaired,
//   - after the rounds, the plan gets an omission, a line of text, for each directory in which a problem stays,
//   - the caller asks for the refusals, and decides whether one of them fails the command.

#include <algorithm>

#include "core/health/incident.h"
#include "core/health/replicas/replica_check.h"
#include "core/health/replicas/replica_findings.h"
#include "core/repair/planner/case_repair.h"
#include "core/repair/planner/copy_refusals.h"
#include "core/repair/planner/finding_classes.h"

namespace core {

namespace {

/// A restore or a salvage takes care of the finding, so it does not matter that repairFindings() cannot.
bool isLeftToRestoreOrSalvage(const Finding& finding, bool acceptsLoss)
{
    // A lost transaction marker may be written again without a loss.
    if (needsRemoving(finding) && (acceptsLoss || finding.has(Trait::LostMarker))) {
        return true;
    }
    return finding.repair.verb == RepairVerb::Restore || finding.has(Trait::Replicas);
}

/// Returns the first reason against repairing a finding with this id. Nothing if there is no such finding, or if at
/// least one of them can be repaired.
std::optional<Text> whyNoneIsRepaired(const std::string& id, std::span<const Finding> findings,
                                      const FindingRepairRequest& wanted, bool acceptsLoss)
{
    std::optional<Text> firstReason;
    for (const Finding& finding : findings) {
        if (finding.id != id) {
            continue;
        }
        if (isLeftToRestoreOrSalvage(finding, acceptsLoss)) {
            return std::nullopt;
        }
        std::optional<Text> reason = whyNotRepaired(finding, wanted);
        if (!reason) {
            return std::nullopt;
        }
        if (!firstReason) {
            firstReason = std::move(reason);
        }
    }
    return firstReason;
}

/// If the finding is about lost records, returns the brokers outside the case that are known to have a replica.
std::vector<std::int32_t> brokersThatMayHaveRecords(const Case& files, const Finding& finding)
{
    if (!needsRemoving(finding) && !provesMissingRecords(finding)) {
        return {};
    }
    return unseenReplicasOf(files, finding).value_or(std::vector<std::int32_t>());
}

} // namespace

void CaseRepair::reportUnmetIds() const
{
    if (request_.ids.empty()) {
        return;
    }

    const FindingRepairRequest wanted = findingRequest();
    for (const std::string& id : request_.ids) {
        if (const std::optional<Text> why = whyNoneIsRepaired(id, findings_, wanted, request_.acceptLoss)) {
            events_.unmet(makeError(Errc::Refused, CORE_TEXT("core", "%1: %2"), {arg::name(id), arg::text(*why)}));
        }
    }

    const auto isNamed = [this](const Finding& finding) { return request_.ids.contains(finding.id); };
    if (std::ranges::none_of(findings_, isNamed)) {
        events_.unmet(makeError(Errc::Refused, CORE_TEXT("core", "none of the requested findings is present")));
    }
}

/// Adds at most one omission for each directory, about the first of its problems that needs one.
void CaseRepair::explainWhatStays()
{
    DirSet explained;
    for (const Finding& finding : findings_) {
        const CaseDir dir = CaseDir::of(finding);
        const bool wasToBeRepaired = isProblem(finding) && asksForRepair(finding) && isRequested(dir);
        if (!wasToBeRepaired || explained.contains(dir)) {
            continue;
        }

        const std::vector<std::int32_t> otherBrokers = brokersThatMayHaveRecords(original_, finding);
        if (!otherBrokers.empty()) {
            const Text advice =
                sentence(CORE_TEXT("core", "The missing records may be intact on %1. Add that log dir to the "
                                           "paths, or a copy of the partition with --replica."),
                         {arg::text(nodesPhrase(otherBrokers))});
            workOf(dir.logDir).omit(dir.name, {.segment = {}, .file = dir.name, .why = advice});
            explained.insert(dir);
            continue;
        }

        // The repair of one directory has tried every finding, and has said itself what it leaves out. Among several
        // brokers, a refusal or an omission may have done so.
        if (scope_ == Scope::OneDirectory || workOf(dir.logDir).hasTentativeOmissions(dir.name)) {
            continue;
        }
        const bool isRunning = original_.brokerOf(dir.logDir).running;
        const Text reason = isRunning ? sentence(CORE_TEXT("core", "The broker is running.")) : whyLeft(finding);
        const Text idAndReason = sentence(CORE_TEXT("core", "%1: %2"), {arg::words(finding.id), arg::text(reason)});
        workOf(dir.logDir).omit(dir.name, {.segment = finding.segment, .file = dir.name, .why = idAndReason});
        explained.insert(dir);
    }
}

/// A plan that only corrects the replica's own files must not hide that the user has named the wrong copy.
void CaseRepair::mentionWrongCopies()
{
    for (const SurveyedPartition& surveyed : surveys_) {
        const std::string& partition = surveyed.partition.name;
        const std::optional<Error> wrongCopy = wrongCopyAmong(surveyed);
        if (!wrongCopy || refusal(partition)) { // a refusal is in the plan already
            continue;
        }
        const ReplicaState& ownReplica = surveyed.partition.replicas.front();
        const Text why = sentence(CORE_TEXT("core", "%1."), {arg::error(*wrongCopy)});
        workOf(ownReplica.logDir).omit(partition, {.segment = {}, .file = {}, .why = why});
    }
}

std::optional<Error> CaseRepair::refusal(const std::string& dir) const
{
    for (const auto& [refused, why] : refusals_) {
        if (dir.empty() || refused.name == dir) {
            return why;
        }
    }
    return std::nullopt;
}

std::optional<Error> CaseRepair::refusalApartFromBits() const
{
    for (const auto& [refused, why] : refusals_) {
        if (!keptForFlippedBit_.contains(refused)) {
            return why;
        }
    }
    return std::nullopt;
}

std::optional<Error> CaseRepair::unusedCopies() const
{
    if (!rules_.withCopies || restoredOrRemovedBatches_ || changedLogFile_) {
        return std::nullopt;
    }
    if (std::optional<Error> refused = refusal()) {
        return refused;
    }

    // No log has changed, and nothing was refused. The first partition stands for all in the answer.
    const SurveyedPartition& surveyed = surveys_.front();

    // The steps that `check` prints use --lossless, and an earlier one of them may have done the work.
    if (request_.lossless && surveys_.size() == 1 && isAsCompleteAsCopies(surveyed)) {
        return std::nullopt;
    }

    // A loss can be accepted without changing a log: at its end by changing other files, and in a gap by an entry in
    // the journal. The copies have then served to show that the records are gone, unless they are of another topic.
    const auto& [logDir, work] = *work_.begin(); // a repair with copies has one log dir
    const bool hasLoss = !work.isEmpty() || isLostInCopies(surveyed);
    if (request_.acceptLoss && hasLoss && std::ranges::none_of(surveyed.comparison.needs, &ReplicaNeeds::otherTopic)) {
        return std::nullopt;
    }
    return nothingToRestore(surveyed);
}

} // namespace core
