// The caller plans repair commands in memory (a rehearsal), checks the result, and passes the new findings here to
// learn what is left. Findings of different checks are matched by their ProblemKey.

#include "core/remedy/steps/rehearsal/open_problems.h"

#include <algorithm>

#include "core/io/path.h"

namespace core {

ProblemKey ProblemKey::of(const Finding& finding)
{
    return {.location = {finding.logDir, lastName(finding.partition())}, .id = finding.id, .segment = finding.segment};
}

OpenProblems::OpenProblems(std::span<const Finding> findings)
    : assessed_(findings)
{
    takeFindings(findings);
}

const Finding& OpenProblems::findingAt(std::size_t index) const
{
    const auto eased = eased_.find(index);
    return eased != eased_.end() ? eased->second : assessed_[index];
}

const Finding& OpenProblems::fixOf(const RepairCandidate& candidate) const
{
    return findingAt(candidate.occurrence->fix);
}

std::vector<const Finding*> OpenProblems::of(const RepairCandidate& candidate) const
{
    std::vector<const Finding*> open;
    const auto addIfOpen = [&](std::size_t index) {
        const Finding& finding = findingAt(index);
        if (isProblem(finding) && hasRepair(finding) && remains(finding)) {
            open.push_back(&finding);
        }
    };

    // `related` has all findings of the occurrence except the cause. So each is seen once, and the fix is one of them.
    addIfOpen(candidate.occurrence->cause);
    for (const std::size_t index : candidate.occurrence->related) {
        addIfOpen(index);
    }
    return open;
}

std::size_t OpenProblems::countDecisive(const RepairCandidate& candidate) const
{
    std::size_t count = 0;
    for (const Finding* const problem : of(candidate)) {
        // Addresses can be compared, because of() and fixOf() both take their findings from findingAt().
        if (problem == &fixOf(candidate) || repairConcernsBatches(*problem)) {
            ++count;
        }
    }
    return count;
}

void OpenProblems::takeFindings(std::span<const Finding> findings)
{
    // A repair of partitions checks only those again, so a sum over the log dir goes with the last of its parts.
    const auto isOutdatedSum = [findings](const Finding& sum) {
        const auto isPart = [&sum](const Finding& each) {
            return each.logDir == sum.logDir && !each.dir.empty() && each.has(Trait::MissingIndex);
        };
        return sum.partition().empty() && sum.repair.verb == RepairVerb::RebuildIndexes &&
               std::ranges::none_of(findings, isPart);
    };

    remaining_.clear();
    for (const Finding& finding : findings) {
        if (isProblem(finding) && !isOutdatedSum(finding)) {
            remaining_.insert(ProblemKey::of(finding));
        }
    }
}

void OpenProblems::assumeRepaired(const Finding& problem)
{
    const ProblemKey repaired = ProblemKey::of(problem);
    remaining_.erase(repaired);

    // Only the next check can tell what remains of a restored replica, so nothing more is offered for it.
    if (problem.repair.verb == RepairVerb::Restore) {
        std::erase_if(remaining_, [&repaired](const ProblemKey& key) { return key.location == repaired.location; });
    }
}

bool OpenProblems::takeEasedRepairs(std::span<const Finding> findings)
{
    std::map<ProblemKey, const Repair*> automaticNow;
    for (const Finding& finding : findings) {
        if (isProblem(finding) && hasAutomaticRepair(finding)) {
            automaticNow.emplace(ProblemKey::of(finding), &finding.repair);
        }
    }

    for (std::size_t i = 0; i < assessed_.size(); ++i) {
        const auto newRepair = automaticNow.find(ProblemKey::of(assessed_[i]));
        if (newRepair != automaticNow.end() && !hasAutomaticRepair(assessed_[i])) {
            Finding& eased = eased_[i];
            eased = assessed_[i];
            eased.repair = *newRepair->second;
        }
    }
    return !eased_.empty();
}

} // namespace core
