#pragma once
// Keeps track of which problems of an assessment remain while one repair command after another is tried.

#include <map>
#include <set>

#include "core/remedy/repair/planner/case_dir.h"
#include "core/remedy/steps/rehearsal/repair_candidate.h"

namespace core {

/// Recognises a problem among the new findings that are made after a repair.
/// Positions and counts can change in a repair, so they are not part of the key. Two findings with one id in one
/// segment count as one problem, which remains until both are gone.
struct ProblemKey {
    CaseDir location;
    std::string id;
    std::optional<Offset> segment;

    static ProblemKey of(const Finding& finding);
    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const ProblemKey&, const ProblemKey&) = default;
};

class OpenProblems {
public:
    /// At first, all problems among the findings of the assessment remain. `findings` must outlive this object.
    explicit OpenProblems(std::span<const Finding> findings);

    /// Returns the finding whose fix comes first for the candidate, whether it remains or not.
    const Finding& fixOf(const RepairCandidate& candidate) const;
    /// Returns the candidate's problems that remain and that Seglens can repair, starting with the cause.
    std::vector<const Finding*> of(const RepairCandidate& candidate) const;
    /// Counts those of them that must go for the incident to be over: the fix, and each problem of the batches
    /// themselves. The others only follow from these. A corrupt log is decisive, for example, and the index that points
    /// into it is not, because rebuilding the index alone would end nothing.
    std::size_t countDecisive(const RepairCandidate& candidate) const;

    /// Returns all problems that remain, including any that a repair has brought to light.
    const std::set<ProblemKey>& remaining() const { return remaining_; }
    bool remains(const Finding& finding) const { return remaining_.contains(ProblemKey::of(finding)); }

    /// Replaces the remaining problems with those among the findings after a rehearsed repair.
    void takeFindings(std::span<const Finding> findings);
    /// Takes a problem as ended by a repair that was not rehearsed.
    void assumeRepaired(const Finding& problem);
    /// Returns to an earlier result of remaining(), because a command is not offered after all.
    void revertTo(std::set<ProblemKey> earlier) { remaining_ = std::move(earlier); }

    /// An earlier command can make a repair automatic that was not, such as one that needed intact leader epochs. Such
    /// a repair is called eased. This gives each problem the eased repair that it has in `findings`. Returns whether
    /// any problem has one, from this call or an earlier one. revertTo() does not undo it, so pass only the findings
    /// after commands that are kept.
    bool takeEasedRepairs(std::span<const Finding> findings);

private:
    const Finding& findingAt(std::size_t index) const;

    std::span<const Finding> assessed_;
    std::set<ProblemKey> remaining_;
    std::map<std::size_t, Finding> eased_; // by index of assessed_: copies that have the new repair
};

} // namespace core
