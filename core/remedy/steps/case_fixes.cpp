#include "core/remedy/steps/case_fixes.h"

#include <algorithm>

#include "core/case/log_messages/log_messages.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/answer_types/log_answer.h"
#include "core/diagnosis/brokers/held_segments.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/offsets/loss_figures.h"
#include "core/io/path.h"
#include "core/remedy/steps/command_lines/fix_advice.h"
#include "core/remedy/steps/disks/rescue_steps.h"
#include "core/remedy/steps/slots/start_gate.h"

namespace core {

namespace {

bool canStartCostRecords(const Assessment& assessment)
{
    const auto harmsPeers = [](const BrokerPermission& each) { return each.peers.state == StartState::Unsafe; };
    return std::ranges::any_of(assessment.startPermission.brokers, harmsPeers) ||
           std::ranges::count(assessment.findings, Severity::Loss, &Finding::severity) > 0 ||
           sumOfFigure(assessment.verdict.affected(), LossFigure::Discarded).count() > 0;
}

bool advisesCopyOfReplica(const Finding& finding)
{
    const bool lacksRecords =
        provesMissingRecords(finding) || (isProblem(finding) && isAmong(finding.id, kLostLastSegment));
    return finding.repair.verb == RepairVerb::Propose && lacksRecords;
}

bool advisesRestore(const Finding& finding)
{
    return advisesCopyOfReplica(finding) || canShowDeletedSegment(finding);
}

Text adviceBehind(AdviceGate gate, const Action& advice)
{
    if (gate == AdviceGate::Closed && isGated(advice)) {
        return sentence(TR("The usual fix is not safe in this case. Follow the steps of the check."));
    }
    if (gate == AdviceGate::Conditional && advice.startsBroker) {
        return sentence(TR("A stopped broker must stay down until Seglens says that it can be started. %1"),
                        {advice.advice});
    }
    return advice.advice;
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

Repair CaseFixes::fixOf(const Finding& finding) const
{
    const std::string partition = lastName(finding.partition());
    Repair fix = finding.repair;
    if (toRescue.contains(partition) && advisesRestore(finding)) {
        // The general fix turns to a backup, and needs a stopped broker. That stop would destroy the deleted files.
        fix.how = fixByRescue();
        fix.loses = {};
    } else if (withOnlyReplica.contains(partition) && advisesCopyOfReplica(finding)) {
        fix.how = sentence(
            TR("This is the only replica, so only a backup can have these records. Follow the steps of the check."));
    } else if (gate != AdviceGate::Open) {
        fix.how = adviceBehind(gate, adviceOfFix(finding));
    }
    return fix;
}

Text CaseFixes::fixOf(const LogMessage& message) const
{
    return adviceBehind(gate, adviceOfFix(message));
}

Text CaseFixes::explanationOf(const LogAnswer& answer) const
{
    if (answer.advice.empty()) {
        return answer.explanation;
    }
    Action advice = adviceOfFix(logMessage(answer.message));
    advice.advice = answer.advice;
    return sentencesAsOneText({answer.explanation, adviceBehind(gate, advice)});
}

CaseFixes fixesBySteps(const Assessment& assessment)
{
    CaseFixes fixes{.gate = gateOf(assessment)};
    for (const AffectedPartition& partition : assessment.verdict.affected().partitions) {
        if (partition.isLossFinal && assessment.sources.size() == 1) {
            fixes.withOnlyReplica.insert(partition.name);
        }
    }
    for (const Finding& finding : assessment.findings) {
        if (finding.has(Trait::MayBeHeldOpen)) {
            fixes.toRescue.insert(lastName(finding.partition()));
        }
    }
    return fixes;
}

const CaseFixes& fixesOf(const Assessment* assessment)
{
    static const CaseFixes general;
    return assessment != nullptr && assessment->fixes != nullptr ? *assessment->fixes : general;
}

bool mayStepsChangeFix(const Finding& finding)
{
    return isGated(adviceOfFix(finding)) || advisesRestore(finding);
}

} // namespace core
