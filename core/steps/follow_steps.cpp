#include "core/steps/follow_steps.h"

#include <algorithm>

#include "core/health/brokers/held_segments.h"
#include "core/health/catalogue/finding_sets.h"
#include "core/health/model/log_answer.h"
#include "core/health/recommendation.h"
#include "core/io/path.h"
#include "core/offsets/loss_figures.h"
#include "core/server_log/messages/log_messages.h"
#include "core/server_log/quote_text.h"
#include "core/steps/command_lines/fix_advice.h"
#include "core/steps/disks/rescue_steps.h"
#include "core/steps/slots/start_gate.h"

namespace core {

namespace {

bool canStartCostRecords(const Assessment& assessment)
{
    const auto harmsPeers = [](const BrokerPermission& each) { return each.peers.state == StartState::Unsafe; };
    return std::ranges::any_of(assessment.startPermission.brokers, harmsPeers) ||
           std::ranges::count(assessment.findings, Severity::Loss, &Finding::severity) > 0 ||
           sumOfFigure(assessment.verdict.affected(), LossFigure::Discarded).count > 0;
}

bool advisesCopyOfReplica(const Finding& finding)
{
    const bool lacksRecords =
        provesMissingRecords(finding) || (isProblem(finding) && kLostLastSegment.contains(finding.id));
    return finding.repair.verb == RepairVerb::Propose && lacksRecords;
}

/// The catalogue says to copy missing records from another replica. If there is none, the steps accept their loss.
void withdrawAdviceToCopy(Assessment& assessment)
{
    for (Finding& finding : assessment.findings) {
        if (!advisesCopyOfReplica(finding)) {
            continue;
        }
        const AffectedPartition* const loss = assessment.verdict.affected().find(lastName(finding.partition()));
        if (loss != nullptr && loss->isLossFinal && assessment.sources.size() == 1) {
            finding.repair.how = sentence(CORE_TEXT(
                "core",
                "This is the only replica, so only a backup can have these records. Follow the steps of the check."));
        }
    }
}

bool advisesRestore(const Finding& finding)
{
    return advisesCopyOfReplica(finding) || canShowDeletedSegment(finding);
}

/// The catalogue's fixes turn to a backup, and need a stopped broker. That stop would destroy the deleted files.
void adviseRescueInstead(Assessment& assessment)
{
    std::set<std::string> partitions;
    for (const Finding& finding : assessment.findings) {
        if (finding.has(Trait::MayBeHeldOpen)) {
            partitions.insert(lastName(finding.partition()));
        }
    }
    for (Finding& finding : assessment.findings) {
        if (partitions.contains(lastName(finding.partition())) && advisesRestore(finding)) {
            finding.repair.how = fixByRescue();
            finding.repair.loses = {};
        }
    }
}

} // namespace

AdviceGate gateOf(const Assessment& assessment)
{
    const StartPermission& permission = assessment.startPermission;
    const bool isUnsafe = permission.state() == StartState::Unsafe;
    if (std::ranges::any_of(assessment.steps, forbidsStart) || (isUnsafe && canStartCostRecords(assessment))) {
        return AdviceGate::Closed;
    }
    const bool needsNoProof = permission.brokers.empty() || permission.state() == StartState::Safe;
    return needsNoProof ? AdviceGate::Open : AdviceGate::Conditional;
}

Text adviceBehind(AdviceGate gate, const Action& advice)
{
    if (gate == AdviceGate::Closed && isGated(advice)) {
        return sentence(CORE_TEXT("core", "The usual fix is not safe in this case. Follow the steps of the check."));
    }
    if (gate == AdviceGate::Conditional && advice.startsBroker) {
        return sentence(
            CORE_TEXT("core", "A stopped broker must stay down until Seglens says that it can be started. %1"),
            {arg::text(advice.advice)});
    }
    return advice.advice;
}

void applyGate(AdviceGate gate, LogAnswer& answer)
{
    if (!answer.advice.empty()) {
        Action advice = adviceOfFix(logMessage(answer.message));
        advice.advice = answer.advice;
        answer.explanation = sentencesAsOneText({answer.beforeAdvice, adviceBehind(gate, advice)});
    }
}

bool mayStepsChangeFix(const Finding& finding)
{
    return isGated(adviceOfFix(finding)) || advisesRestore(finding);
}

void followSteps(Assessment& assessment)
{
    const AdviceGate gate = gateOf(assessment);
    if (gate != AdviceGate::Open) {
        for (Finding& finding : assessment.findings) {
            // The verdict quotes the fix of a note that leads the answer.
            const Text allowed = adviceBehind(gate, adviceOfFix(finding));
            std::ranges::replace(assessment.verdict.problem.details, finding.repair.how, allowed);
            finding.repair.how = allowed;
        }
        for (LogAnswer& answer : assessment.answers) {
            applyGate(gate, answer);
        }
    }
    withdrawAdviceToCopy(assessment);
    adviseRescueInstead(assessment);
    assessment.verdict.action = recommendationOf(assessment);
}

} // namespace core
