#pragma once
// Collects the repairs of one log dir, so that they become one plan with one undo. Each repair changes the overlay of
// stage(), where it sees the results of the earlier ones, and its caller passes its outcome to add(). In the end,
// plan() takes the difference between the overlay and the disk.
//
// A plan also lists its omissions: what was asked for and is left out. A partition can be repaired in several rounds,
// and a later round may do what an earlier one had to leave out. So an omission is either tentative, and is dropped
// when that happens, or settled.

#include <map>

#include "core/remedy/repair/repair.h"

namespace core {

class Case;

/// In this class, `dir` is the name of a partition dir. An empty `dir` stands for the files in the root of the log dir.
class LogDirWork {
public:
    /// `logDir` is one of `subject`. With `namesPartitions`, an omission names its file together with the partition
    /// dir, as a plan for several partitions needs.
    LogDirWork(const Case& subject, const std::shared_ptr<const Directory>& logDir, bool namesPartitions);
    /// The copy has an overlay of its own, so further repairs on it leave the original as it is.
    LogDirWork(const LogDirWork& other);
    LogDirWork& operator=(const LogDirWork&) = delete;
    ~LogDirWork() = default;

    /// Returns the log dir on which the next repair is to be made.
    const RepairStage& stage() const { return stage_; }
    /// Returns the outcomes so far as one, without their omissions. Its `notes` are no findings: each describes one
    /// change to a file. Its `after` is the log dir with all changes.
    const RepairOutcome& made() const { return made_; }
    /// Whether no repair has changed a file or given up offsets.
    bool isEmpty() const { return made_.notes.empty() && made_.lost.empty(); }
    /// Whether a repair has touched the clean shutdown file or the recovery points. These decide which segments the
    /// next startup puts through log recovery.
    bool mayForceRecovery() const;
    /// Returns the losses that the plan will announce, for the caller to add to or to withdraw from.
    std::vector<LostRange>& lost() { return made_.lost; }

    /// Adds the outcome of a repair of `dir`, and returns whether a check can now answer differently: a file has
    /// changed, or the journal accepts a further loss. `tentative` is for omissions that a later round may make up for,
    /// such as those of a finding's repair.
    bool add(const std::string& dir, RepairOutcome outcome, bool tentative = false);
    /// Notes that `dir` stays unchanged because its repair failed. This replaces the tentative omissions of `dir`, and
    /// is tentative itself.
    void leaveOut(const std::string& dir, const Error& why);
    /// Adds a settled omission. Unlike add(), this takes the name of its file as it is.
    void omit(const std::string& dir, PlanOmission omission);
    /// Sets what the plan's journal keeps open in one replica, in the place of an earlier round's entry.
    void keepOpen(OpenGapsOfReplica entry);
    /// Whether a tentative omission already says why `dir` is not repaired.
    bool hasTentativeOmissions(const std::string& dir) const;

    /// Makes the plan. `verb` is the name of the command, such as "repair", and `command` is its whole command line.
    Result<RepairPlan> plan(const std::string& verb, const std::string& command, const RunContext& context) const;

private:
    struct Omissions {
        std::vector<PlanOmission> settled;
        std::vector<PlanOmission> tentative;
    };

    void dropTentativeOmissions(const std::string& dir);
    void addOmissions(const std::string& dir, std::vector<PlanOmission> omissions, bool tentative);
    std::vector<PlanOmission> distinctOmissions() const;
    void addOpenGapsTo(RepairPlan& plan) const;

    RepairStage stage_;
    bool namesPartitions_;
    RepairOutcome made_;
    std::map<std::string, Omissions> omissions_;        // by `dir`
    std::map<std::string, OpenGapsOfReplica> openGaps_; // by `dir`
};

} // namespace core
