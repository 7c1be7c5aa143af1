#include "core/diagnosis/incidents/recommendation.h"

#include <algorithm>
#include <array>

namespace core {

namespace {

/// Problems that only the running cluster or its clients can fix.
constexpr Traits kOfRunningCluster = Trait::Topic | Trait::OpenTransaction;

struct AdviceRow {
    Advice advice;
    const char* name;
    Sentence headline;
    const char* explanation = "";
};

constexpr auto kAdviceRows = std::to_array<AdviceRow>({
    {Advice::FetchFirst,
     "fetch-from-replica",
     {TR("Copy from another replica first")},
     TR("Acknowledged records are missing or corrupt here. Before this broker starts, restore them with "
        "seglens repair. Pass the log directories of all brokers, or use --replica.")},
    {Advice::LookOnly, "do-not-modify", {TR("Broker is running: do not modify files")}},
    {Advice::RepairFirst, "repair", {TR("Repair before the broker starts")}},
    {Advice::Rebuild, "rebuild", {TR_N("Rebuild %n index files, no loss"), "Rebuild %n index file, no loss"}},
    {Advice::LetTheBroker, "start-broker", {TR("Let startup repair it")}},
    {Advice::Review, "review", {TR("No file repair applies")}},
    {Advice::NothingUrgent, "not-urgent", {TR("Nothing urgent")}},
    {Advice::NothingToDo, "none", {TR("Nothing to do")}},
    {Advice::CheckAgain, "check-again", {TR("Run a complete check")}},
    {Advice::OpenAnother, "open-another", {TR("Open a log directory or a partition")}},
    {Advice::Wait, "wait", {TR("Wait for the check to finish")}},
});

Recommendation recommending(Advice advice, const Text& explanation = {})
{
    const AdviceRow& row = *std::ranges::find(kAdviceRows, advice, &AdviceRow::advice);
    return {.advice = advice,
            .name = row.name,
            .headline = {row.headline},
            .explanation = explanation.empty() ? sentence(row.explanation) : explanation};
}

Recommendation underHeadline(const char* headline, Recommendation action)
{
    action.headline = sentence(headline);
    return action;
}

bool hasCheckBrokenOff(const Coverage& coverage)
{
    return coverage.progress == Coverage::Progress::Stopped || !coverage.unreadable.empty();
}

bool isFixedByIndexRebuild(const Finding& finding)
{
    return finding.repair.verb == RepairVerb::RebuildIndexes && finding.repair.automatic;
}

/// Sums up the steps of a case that has a problem.
class StepSummary {
public:
    StepSummary(const Assessment& assessment, const FixWords& fixOf)
        : assessment_(assessment)
        , coverage_(assessment.coverage)
        , fixOf_(fixOf)
    {
    }

    Recommendation inOneWord() const
    {
        if (coverage_.live && hasProblem([](const Finding& each) { return each.has(Trait::MayBeHeldOpen); })) {
            return underHeadline(TR("Do not stop the broker"), recommending(Advice::LookOnly));
        }
        // No local repair brings acknowledged records back, and some would make their loss final.
        if (turnsToOtherReplica()) {
            return recommending(Advice::FetchFirst);
        }
        if (coverage_.live) {
            return recommending(Advice::LookOnly);
        }
        if (hasStep(StepSpec::Repair)) {
            return ofRepairs();
        }
        if (isStartHeld()) {
            return underHeadline(TR("Fix it manually before the broker starts"),
                                 recommending(Advice::RepairFirst, firstFix()));
        }
        if (hasCheckBrokenOff(coverage_)) {
            return recommending(Advice::CheckAgain);
        }
        return ofMereAdvice();
    }

private:
    bool hasStep(StepSpec::Kind kind) const { return std::ranges::count(assessment_.steps, kind, &Step::kind) > 0; }

    bool hasProblem(const std::function<bool(const Finding&)>& matches) const
    {
        return std::ranges::any_of(assessment_.findings,
                                   [&matches](const Finding& each) { return isProblem(each) && matches(each); });
    }

    static bool isSerious(const Finding& problem) { return isAtLeast(problem.severity, Severity::Wrong); }

    /// A partition without its log directory, or a server log alone, has no permission, so its findings count too.
    bool isStartHeld() const
    {
        const auto spoilsStartup = [](const Finding& each) { return each.cost.avoidable || stopsStartup(each.effect); };
        return hasStep(StepSpec::Hold) || assessment_.startPermission.state() == StartState::Unsafe ||
               hasProblem(spoilsStartup);
    }

    bool turnsToOtherReplica() const
    {
        const bool mayBeOnUnreadReplica =
            coverage_.otherReplicas && std::ranges::any_of(assessment_.findings, provesMissingRecords);
        const auto fetchesCopy = [](const Step& step) { return step.takesCopy && step.kind == StepSpec::Fetch; };
        return mayBeOnUnreadReplica || std::ranges::any_of(assessment_.steps, fetchesCopy) || restoresFromPeer();
    }

    /// Offsets that all replicas lack are also given up by a restore, which then copies nothing.
    bool restoresFromPeer() const
    {
        const bool hasCopies = std::ranges::any_of(assessment_.accounts, [](const ReplicaAccount& replica) {
            return std::ranges::any_of(replica.account.ranges, &AccountRange::hasCopy);
        });
        return assessment_.sources.size() > 1 && hasProblem([hasCopies](const Finding& each) {
                   return each.repair.verb == RepairVerb::Restore && (hasCopies || !each.evidence.find("lostOffsets"));
               });
    }

    /// The words of a step depend on where it runs, and the verdict must not.
    Text firstFix() const
    {
        const std::vector<Incident>& incidents = assessment_.verdict.incidents;
        return incidents.empty() ? Text() : fixOf_(assessment_.findings[incidents.front().fix]);
    }

    Recommendation ofRepairs() const
    {
        const auto needsMoreThanRebuild = [](const Finding& each) {
            return isAtLeast(each.severity, Severity::Loss) ||
                   (isSerious(each) && each.repair.verb != RepairVerb::None && !isFixedByIndexRebuild(each));
        };
        if (isStartHeld() || hasProblem(needsMoreThanRebuild)) {
            return recommending(Advice::RepairFirst);
        }

        std::set<std::string> indexFiles;
        for (const Finding& each : assessment_.findings) {
            if (isProblem(each) && isFixedByIndexRebuild(each)) {
                indexFiles.insert(each.dir + '/' + each.file);
            }
        }
        if (indexFiles.empty()) {
            const bool canWait = coverage_.isComplete() && !hasProblem(isSerious);
            return recommending(canWait ? Advice::NothingUrgent : Advice::RepairFirst);
        }
        Recommendation rebuild = recommending(Advice::Rebuild);
        rebuild.headline.count = std::ssize(indexFiles);
        return rebuild;
    }

    /// No step has a repair, and none holds the start.
    Recommendation ofMereAdvice() const
    {
        if (hasProblem([](const Finding& each) { return each.has(kOfRunningCluster); })) {
            return underHeadline(TR("Act on the running cluster or its clients"),
                                 recommending(Advice::Review, firstFix()));
        }

        const auto isEndedByStartup = [](const Finding& each) { return each.effect == BrokerEffect::Repairs; };
        const auto staysSerious = [&](const Finding& each) { return isSerious(each) && !isEndedByStartup(each); };
        const bool startsSafely = hasStep(StepSpec::Start) && assessment_.startPermission.state() == StartState::Safe;
        if (startsSafely && hasProblem(isEndedByStartup) && !hasProblem(staysSerious)) {
            return recommending(Advice::LetTheBroker);
        }

        // The steps have no command for files that cannot be changed here, as in an archive.
        if (hasProblem([](const Finding& each) { return isSerious(each) && each.repair.verb != RepairVerb::None; })) {
            Recommendation repair = ofRepairs();
            repair.explanation = firstFix();
            return repair;
        }
        if (hasProblem(isSerious)) {
            return recommending(Advice::Review, firstFix());
        }
        return recommending(coverage_.isComplete() ? Advice::NothingUrgent : Advice::CheckAgain, firstFix());
    }

    const Assessment& assessment_;
    const Coverage& coverage_;
    const FixWords& fixOf_;
};

Recommendation recommendationWithoutSteps(std::span<const Finding> findings, const Coverage& coverage,
                                          const FixWords& fixOf)
{
    if (std::ranges::any_of(findings, isProblem)) {
        return recommending(coverage.live ? Advice::LookOnly : Advice::Wait);
    }
    const auto question =
        std::ranges::find_if(findings, [](const Finding& each) { return each.has(Trait::Unsettled); });
    if (question != findings.end()) {
        return recommending(coverage.live ? Advice::LookOnly : Advice::CheckAgain, fixOf(*question));
    }

    if (coverage.live) {
        return recommending(Advice::LookOnly);
    }
    if (coverage.progress == Coverage::Progress::Reading) {
        return recommending(Advice::Wait);
    }
    if (coverage.lacksPartitions() && !hasCheckBrokenOff(coverage)) {
        return recommending(Advice::OpenAnother);
    }
    if (coverage.coversItsFiles()) {
        const Text further = sentence(TR("To predict the next startup, check the whole log directory."));
        return underHeadline(TR("Nothing to do for these files"), recommending(Advice::OpenAnother, further));
    }
    return recommending(coverage.isComplete() ? Advice::NothingToDo : Advice::CheckAgain);
}

} // namespace

Recommendation recommendationBeforeSteps(std::span<const Finding> findings, const Coverage& coverage)
{
    return recommendationWithoutSteps(findings, coverage, [](const Finding& each) { return each.repair.how; });
}

Recommendation recommendationOf(const Assessment& assessment, const FixWords& fixOf)
{
    if (std::ranges::any_of(assessment.findings, isProblem)) {
        return StepSummary(assessment, fixOf).inOneWord();
    }

    // A note can hold a start too.
    Recommendation action = recommendationWithoutSteps(assessment.findings, assessment.coverage, fixOf);
    const bool isUnsafe = assessment.startPermission.state() == StartState::Unsafe;
    return isUnsafe && action.advice == Advice::NothingToDo ? StepSummary(assessment, fixOf).inOneWord() : action;
}

} // namespace core
