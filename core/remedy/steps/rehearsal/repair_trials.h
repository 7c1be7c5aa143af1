#pragma once
// Tries one `seglens repair` command after another, and keeps those that achieve something as steps. Which commands are
// tried is decided in repair_attempts.cpp.

#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/rehearsal/open_problems.h"

namespace core {

/// The candidates that one command is meant for. One without a repair of its own is only in that of the added copies.
using CandidateGroup = std::vector<RepairCandidate*>;

class RepairTrials {
public:
    /// The first three must outlive this object. Call beginRehearsal() or skipRehearsal() next.
    RepairTrials(const Case& subject, const Assessment& assessment, const AssessOptions& options,
                 std::vector<RepairCandidate> candidates);
    RepairTrials(const RepairTrials&) = delete;
    RepairTrials& operator=(const RepairTrials&) = delete;

    /// Has each command planned on an overlay. Both arguments must outlive this object.
    void beginRehearsal(const RunContext& context, const RepairEvents& events);
    /// Has each command taken to repair what it is meant for. The steps give `whyNot` as the reason. It is empty if
    /// only indexes are rebuilt, which cannot lose records and so needs no excuse.
    void skipRehearsal(Text whyNot) { whyNotRehearsed_ = std::move(whyNot); }
    bool isRehearsed() const { return repaired_.has_value(); }

    const Case& subject() const { return case_; }
    const Assessment& assessment() const { return assessment_; }
    const AssessOptions& options() const { return options_; }
    const CaseCommands& commands() const { return commands_; }
    /// Returns the candidates that have a repair of their own.
    const CandidateGroup& repairable() const { return repairable_; }
    /// Returns all candidates in these partitions that the user's copies may help.
    CandidateGroup withCopiesOf(const std::set<std::string>& partitions);
    /// Returns what the steps so far have left.
    const OpenProblems& problems() const { return problems_; }
    std::size_t stepCount() const { return steps_.size(); }

    /// Tries the request after the steps so far, and adds its step if it helps a member of the group. Throws Error if
    /// the rehearsal fails for another reason than a refusal. A request with copies is for one log dir.
    void offer(const RepairRequest& request, const CandidateGroup& group, std::size_t logDirOfCopies = 0);

    /// Gives each problem whose repair the rehearsed steps have made automatic that new repair in problems(). New
    /// leader epochs can do that for a log in tiered storage. Returns whether there is such a problem.
    bool findEasedRepairs();

    /// Sets the results of the candidates, and returns them with the steps.
    ChosenRepairs finish() &&;

private:
    struct Member;

    std::optional<CaseRepair> rehearse(const RepairRequest& request, const CandidateGroup& group,
                                       std::size_t logDirOfCopies) const;
    Text assumedLoss(const RepairRequest& request, const CandidateGroup& group) const;
    void assumeRepaired(const CandidateGroup& group);
    bool wasHelped(const Member& member) const;
    std::vector<std::size_t> brokersOf(std::span<const Member> members) const;
    std::vector<const Finding*> creditEndedCandidates(const std::set<ProblemKey>& before,
                                                      std::set<std::size_t>& incidents);
    void addStep(Action step, const std::set<ProblemKey>& before, const std::optional<CaseRepair>& after,
                 std::size_t logDirOfCopies);

    const Case& case_;
    const Assessment& assessment_;
    const AssessOptions& options_;
    const CaseCommands commands_;
    std::vector<RepairCandidate> candidates_;
    CandidateGroup repairable_; // points into candidates_
    OpenProblems problems_;
    std::optional<CaseRepair> repaired_; // the case after the steps so far; nothing if they are not rehearsed
    RunContext context_;                 // of the rehearsal
    Text whyNotRehearsed_;
    Actions steps_;
};

} // namespace core
