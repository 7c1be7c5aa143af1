#include "core/repair/planner/plan_outcome.h"

#include "core/change/plan_after.h"
#include "core/io/path.h"

namespace core {

namespace {

Result<PlanOutcome> outcomeOf(const Case& before, Case after, std::span<const RepairPlan> plans,
                              const AssessOptions& options, const RunContext& context)
{
    after.assumeChanges(before, plans);
    Assessment result = assess(after, options, context);
    if (result.error) {
        return *result.error;
    }
    PlanOutcome outcome{std::move(result.verdict)};
    outcome.accounts = std::move(result.accounts);
    for (const Finding& finding : result.findings) {
        if (isProblem(finding)) {
            ++outcome.problems[finding.partition()];
            outcome.remaining.push_back(finding);
        }
    }
    if (!outcome.problems.empty()) {
        const Finding& worst = result.findings[outcome.verdict.incidents.front().cause];
        outcome.offset =
            worst.places.empty() || !worst.file.ends_with(".log") ? std::nullopt : worst.places.front().offset;
    }
    return outcome;
}

} // namespace

Result<PlanOutcome> planOutcome(const RepairPlan& plan, const Case& subject, const std::vector<std::string>& dirs,
                                const AssessOptions& options, const RunContext& context)
{
    const auto after = directoryAfter(plan, subject.logDirs().at(subject.indexOf()).directory);
    if (!after) {
        return after.error();
    }
    std::vector<std::string> renamed;
    std::ranges::transform(dirs, std::back_inserter(renamed),
                           [&](const std::string& dir) { return dirAfter(plan, dir); });
    return outcomeOf(subject, subject.afterChange(after.value(), renamed, context), {&plan, 1}, options, context);
}

Result<PlanOutcome> planOutcome(std::span<const RepairPlan> plans, const Case& subject, const AssessOptions& options,
                                const RunContext& context)
{
    std::map<std::size_t, std::shared_ptr<const Directory>> changed;
    for (const RepairPlan& plan : plans) {
        const std::size_t logDir = subject.indexOf(diskDirectory(plan.rootPath, false).get());
        const auto after = directoryAfter(plan, subject.logDirs()[logDir].directory);
        if (!after) {
            return after.error();
        }
        changed[logDir] = after.value();
    }
    return outcomeOf(subject, subject.afterChanges(changed, true, context), plans, options, context);
}

std::vector<Text> remainingAfter(const PlanOutcome& outcome, const Translate& translate)
{
    std::vector<Text> remaining;
    if (outcome.verdict.problem.severity) {
        const TextArg problem = arg::words(translate(headlineOf(outcome.verdict.problem, translate)));
        remaining.push_back(outcome.offset ? sentence(CORE_TEXT("core", "Remains at offset %2: %1"),
                                                      {problem, arg::offset(outcome.offset->value)})
                                           : sentence(CORE_TEXT("core", "Remains: %1"), {problem}));
    }
    const NextStartup& startup = outcome.verdict.startup;
    if (startup.rating == Rating::Blocked || startup.lostRecords > 0) {
        remaining.push_back(sentence(CORE_TEXT("core", "Next startup: %1"), {arg::text(startup.headline)}));
    }
    return remaining;
}

} // namespace core
