#include "ui/plan/plan_outcome.h"

#include <algorithm>

#include "core/change/plan_after.h"
#include "ui/document/health_words.h"
#include "ui/look/words.h"
#include "ui/plan/plan_words.h"
#include "ui/plan/plan_work.h"

namespace ui {

core::Result<PlanOutcome> planOutcome(const PlanSource& source, const core::RepairPlan& plan,
                                      const core::RunContext& context)
{
    const auto after = core::directoryAfter(plan, source.directory);
    if (!after) {
        return after.error();
    }
    core::LogDirToCheck logDir{after.value()};
    if (!source.dirs.empty()) {
        logDir.onlyDirs.emplace();
    }
    for (const std::string& dir : source.dirs) {
        logDir.onlyDirs->push_back(core::dirAfter(plan, dir));
    }
    core::CheckOptions options;
    options.depth = source.decoded ? core::Depth::Decode : core::Depth::Walk;
    options.settings = source.settings;
    options.cluster = source.cluster;
    options.cleanStart = source.cleanOverride;
    std::vector<core::Finding> problems;
    core::LogDirEvents events;
    events.finding = [&problems](std::size_t, core::Finding finding) {
        if (needsSomeone(finding)) {
            problems.push_back(std::move(finding));
        }
    };
    const core::LogDirsChecked checked = core::checkLogDirs(std::span(&logDir, 1), options, context, events);
    if (checked.error) {
        return *checked.error;
    }
    return PlanOutcome{core::verdictOf(problems, checked.outlook, checked.coverage)};
}

StartWords wordOutcome(const PlanOutcome& outcome, const std::vector<core::LostRange>& lost, bool ahead)
{
    const core::Problem& problem = outcome.verdict.problem;
    const core::NextStartup& startup = outcome.verdict.startup;
    QStringList parts;
    if (startup.rating != core::Rating::Unknown) {
        parts.push_back(localized(startup.headline));
    }
    if (ahead) {
        parts.push_back(wordLoss(lost));
    }
    parts.push_back(wordProblem(problem));
    return {lookOf(std::min(problem.rating, startup.rating)), parts.join(QStringLiteral(" · ")),
            localizedAll(startup.rating == core::Rating::Blocked ? startup.details : problem.details)};
}

} // namespace ui
