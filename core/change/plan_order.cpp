#include "core/change/plan_order.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/stable_order.h"
#include "core/format/file_name.h"

namespace core {

namespace {

constexpr const char* kRingSuffix = ".seglens-move"; // brokers ignore it

bool isHandOver(const PlanStep& step)
{
    const FileKind kind = parseFileName(step.file).kind;
    return step.dir.empty() && (kind == FileKind::CleanShutdown || kind == FileKind::RecoveryPointCheckpoint);
}

/// Logs before what is derived from them (start-up 12, rule 3).
int rankOf(const PlanStep& step)
{
    switch (parseFileName(step.file).kind) {
    case FileKind::Log:
        return 0;
    case FileKind::OffsetIndex:
        return 1;
    case FileKind::TimeIndex:
        return 2;
    case FileKind::TxnIndex:
        return 3;
    case FileKind::ProducerSnapshot:
        return 4;
    case FileKind::LeaderEpochCheckpoint:
        return 5;
    default:
        return 6;
    }
}

int phaseOf(const PlanStep& step)
{
    if (isHandOver(step)) {
        return 0;
    }
    switch (step.kind) {
    case StepKind::MakeDir:
        return 1;
    case StepKind::Unlink:
        return 2;
    case StepKind::Rename:
        return 3;
    case StepKind::Truncate:
    case StepKind::Extend:
    case StepKind::Write:
        return step.dir.empty() ? 5 : 4;
    case StepKind::Attributes:
        return 6;
    default:
        return 7;
    }
}

auto keyOf(const PlanStep& step)
{
    const bool write = step.kind == StepKind::Write;
    const Offset base = step.segment.value_or(Offset{});
    return std::make_tuple(phaseOf(step), std::string_view(step.dir), write ? 1 : 0, write ? base : Offset{},
                           write ? rankOf(step) : 0, std::string_view(step.file));
}

/// Indexes into `steps`. Steps are large, so they are moved only once.
using StepOrder = std::vector<std::size_t>;

StepOrder sortedOrder(const std::vector<PlanStep>& steps)
{
    std::vector<decltype(keyOf(steps.front()))> keys(steps.size());
    std::ranges::transform(steps, keys.begin(), keyOf);
    return stableOrder(keys, std::less());
}

/// Each rename waits until its new name is free. A ring is broken by a temporary name, which adds a step.
StepOrder orderRenames(std::vector<PlanStep>& steps, const StepOrder& renames)
{
    std::set<std::string> taken;
    for (const std::size_t step : renames) {
        taken.insert(steps[step].path());
    }
    std::set<std::size_t> ready; // indexes into `renames`
    std::set<std::size_t> blocked;
    std::map<std::string, std::size_t> waitingFor;
    for (std::size_t i = 0; i < renames.size(); ++i) {
        if (const std::string& to = steps[renames[i]].to; taken.contains(to)) {
            blocked.insert(i);
            waitingFor[to] = i;
        } else {
            ready.insert(i);
        }
    }
    StepOrder ordered;
    StepOrder lastOfRings;
    while (!ready.empty() || !blocked.empty()) {
        const bool ring = ready.empty();
        std::set<std::size_t>& from = ring ? blocked : ready;
        const std::size_t step = renames[from.extract(from.begin()).value()];
        ordered.push_back(step);
        if (const auto next = waitingFor.find(steps[step].path());
            next != waitingFor.end() && blocked.erase(next->second) > 0) {
            ready.insert(next->second);
        }
        if (ring) {
            lastOfRings.push_back(steps.size());
            steps.push_back(steps[step]);
            steps.back().file += kRingSuffix;
            steps[step].to = steps.back().path();
        }
    }
    ordered.insert(ordered.end(), lastOfRings.begin(), lastOfRings.end());
    return ordered;
}

} // namespace

void orderSteps(std::vector<PlanStep>& steps)
{
    StepOrder order = sortedOrder(steps);
    const auto isRename = [&](std::size_t step) { return steps[step].kind == StepKind::Rename; };
    const auto first = std::ranges::find_if(order, isRename);
    const auto last = std::find_if_not(first, order.end(), isRename);
    const StepOrder renames = orderRenames(steps, {first, last});
    order.insert(order.erase(first, last), renames.begin(), renames.end());
    rearrange(steps, std::move(order));
}

} // namespace core
