#include "core/steps/rehearsal/joint_repair.h"

#include <algorithm>

#include "core/change/kind_of_loss.h"
#include "core/repair/planner/loss_bound.h"

namespace core {

namespace {

/// Bytes without a batch are left out, since a lossless command removes them without listing them.
OffsetsByPartition recordsLostBy(const ChosenRepairs& repairs)
{
    RepairPlan losses;
    for (const Action& step : repairs.steps) {
        std::ranges::copy_if(step.lost, std::back_inserter(losses.lost),
                             [](const LostRange& range) { return kindOfLoss(range) != KindOfLoss::BytesWithoutBatch; });
    }
    return offsetsLostBy({&losses, 1});
}

std::ptrdiff_t countRepairCommands(const ChosenRepairs& repairs)
{
    return std::ranges::count(repairs.steps, StepSpec::Repair, &Action::kind);
}

} // namespace

std::optional<RepairRequest> jointRequestFor(const ChosenRepairs& separate, RepairRequest ofCase)
{
    std::size_t commands = 0;
    for (const Action& step : separate.steps) {
        if (!step.hostOfBroker || step.hostOfBroker != separate.steps.front().hostOfBroker) {
            return std::nullopt;
        }
        if (step.repair != nullptr && !step.repair->partitions.empty()) {
            ++commands;
            ofCase.partitions.insert(step.repair->partitions.begin(), step.repair->partitions.end());
            ofCase.acceptLoss = ofCase.acceptLoss || step.repair->acceptLoss;
            ofCase.restoreBits = ofCase.restoreBits || step.repair->restoreBits;
        }
    }
    return commands > 1 && ofCase.acceptLoss ? std::optional(std::move(ofCase)) : std::nullopt;
}

bool isJointRepairAsGood(const ChosenRepairs& joint, const ChosenRepairs& separate)
{
    const auto endsAlike = [](const RepairCandidate& a, const RepairCandidate& b) { return a.resolved == b.resolved; };
    const bool losesNoMore =
        static_cast<bool>(checkLossBounds(recordsLostBy(joint), boundsAllowing(recordsLostBy(separate))));
    const bool startsAlike =
        joint.permission && separate.permission && joint.permission->state() == separate.permission->state();
    return countRepairCommands(joint) < countRepairCommands(separate) && startsAlike && losesNoMore &&
           std::ranges::equal(joint.candidates, separate.candidates, endsAlike);
}

} // namespace core
