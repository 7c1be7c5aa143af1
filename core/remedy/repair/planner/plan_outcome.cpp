// Both forms of planOutcome() build the log dirs as the plans leave them, put them into a copy of the case, and run
// assess() on that, as `seglens check` does. remainingAfter() words the result.
//
// The case (`subject`) is everything that the user gave. What the user asked about is "in view", and the rest only
// informs the answer. A finding is one result of a check, and a problem if it is more than informational. An incident
// groups the findings that have one cause. The verdict sums up the worst problem and the next startup.

#include "core/remedy/repair/planner/plan_outcome.h"

#include <algorithm>
#include <set>

#include "core/change/plan_after.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/io/path.h"

namespace core {

namespace {

/// Returns the offset of the finding's first position, if the finding is about a .log file.
std::optional<Offset> offsetInLogFileOf(const Finding& finding)
{
    if (finding.places.empty() || !finding.file.ends_with(".log")) {
        return std::nullopt;
    }
    return finding.places.front().offset;
}

/// `after` is the case `before` with the files that `plans` leave.
Result<PlanOutcome> checkFilesAfterPlans(const Case& before, Case after, std::span<const RepairPlan> plans,
                                         const AssessOptions& options, const RunContext& context)
{
    // A later check will read the journals of these plans. Without them, the gaps that the plans give up and the errors
    // in the old server log would count against the plans.
    after.assumeChanges(before, plans);
    Assessment assessment = assess(after, options, context);
    if (assessment.error) {
        return *assessment.error;
    }

    PlanOutcome outcome{.verdict = std::move(assessment.verdict), .accounts = std::move(assessment.accounts)};
    for (const Finding& finding : assessment.findings) {
        if (isProblem(finding)) {
            ++outcome.problems[finding.partition()];
            outcome.remaining.push_back(finding);
        }
    }

    if (!outcome.problems.empty()) {
        // Incidents are sorted worst first, and `cause` is an index into the findings.
        const std::size_t causeOfWorstIncident = outcome.verdict.incidents.front().cause;
        outcome.offset = offsetInLogFileOf(assessment.findings[causeOfWorstIncident]);
    }
    return outcome;
}

/// A plan can rename partition dirs, and `dirs` may have one under both names.
std::vector<std::string> dirsAfterRenames(const RepairPlan& plan, const std::vector<std::string>& dirs)
{
    std::vector<std::string> after;
    std::set<std::string> seen;
    for (const std::string& dir : dirs) {
        if (std::string name = dirAfter(plan, dir); seen.insert(name).second) {
            after.push_back(std::move(name));
        }
    }
    return after;
}

} // namespace

Result<PlanOutcome> planOutcome(const RepairPlan& plan, const Case& subject, const std::vector<std::string>& dirs,
                                const AssessOptions& options, const RunContext& context)
{
    // Without an argument, indexOf() gives the first log dir in view.
    const CaseLogDir& logDirInView = subject.logDirs().at(subject.indexOf());
    ASSIGN_OR_RETURN(const auto logDirAfter, directoryAfter(plan, logDirInView.directory));

    // afterChange() replaces the one log dir in view, and always reads the metadata log again.
    Case after = subject.afterChange(logDirAfter, dirsAfterRenames(plan, dirs), context);
    return checkFilesAfterPlans(subject, std::move(after), {&plan, 1}, options, context);
}

Result<PlanOutcome> planOutcome(std::span<const RepairPlan> plans, const Case& subject, const AssessOptions& options,
                                const RunContext& context)
{
    std::map<std::size_t, std::shared_ptr<const Directory>> logDirsAfter;
    std::map<std::size_t, std::optional<std::vector<std::string>>> views; // nothing: the view stays
    for (std::size_t logDir = 0; logDir < subject.logDirs().size(); ++logDir) {
        views.try_emplace(logDir);
    }
    for (const RepairPlan& plan : plans) {
        // A plan knows its log dir only by path, and indexOf() compares the paths of directories. The plans were made
        // from this case, so one matches.
        const std::size_t logDir = subject.indexOf(diskDirectory(plan.rootPath, /*hasRootFiles=*/false).get());
        ASSIGN_OR_RETURN(const auto logDirAfter, directoryAfter(plan, subject.logDirs()[logDir].directory));
        logDirsAfter[logDir] = logDirAfter;

        const std::optional<std::vector<std::string>> dirs = subject.logDirs()[logDir].onlyDirs();
        if (dirs && std::ranges::count(plan.steps, StepKind::RenameDir, &PlanStep::kind) > 0) {
            views[logDir] = dirsAfterRenames(plan, *dirs);
        }
    }

    // A plan may have repaired the metadata log, so that is read again.
    Case after = subject.afterChanges(logDirsAfter, /*metadataChanged=*/true, context).viewing(views);
    return checkFilesAfterPlans(subject, std::move(after), plans, options, context);
}

std::vector<Text> remainingAfter(const PlanOutcome& outcome, const Translate& translate, bool countsDiscard)
{
    std::vector<Text> lines;

    const bool hasProblem = outcome.verdict.problem.severity.has_value();
    if (hasProblem) {
        const TextArg problem = arg::words(translate(headlineOf(outcome.verdict.problem, translate)));
        if (outcome.offset) {
            lines.push_back(sentence(TR("Remaining problem at offset %2: %1"), {problem, *outcome.offset}));
        } else {
            lines.push_back(sentence(TR("Remaining problem: %1"), {problem}));
        }
    }

    const NextStartup& startup = outcome.verdict.startup;
    // Blocked means that the startup fails or can fail, or that the log dir goes offline.
    if (startup.rating == Rating::Blocked || (startup.lostRecords > 0 && countsDiscard)) {
        lines.push_back(sentence(TR("%1."), {startup.headline}));
    } else if (startup.lostRecords > 0) {
        lines.push_back(sentence(TR("A start can lose records.")));
    }
    return lines;
}

} // namespace core
