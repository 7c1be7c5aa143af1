#pragma once
// The repairs of one log dir, collected on one overlay, so that they become one plan with one undo.

#include <map>

#include "core/repair/repair.h"

namespace core {

class Case;

class LogDirWork {
public:
    /// `namesPartitions`: omissions name their file with its partition dir.
    LogDirWork(const Case& subject, const std::shared_ptr<const Directory>& logDir, bool namesPartitions);
    /// The copy has an overlay of its own.
    LogDirWork(const LogDirWork& other);
    LogDirWork& operator=(const LogDirWork&) = delete;
    ~LogDirWork() = default;

    const RepairStage& stage() const { return stage_; }
    const RepairOutcome& made() const { return made_; }
    bool isEmpty() const { return made_.notes.empty() && made_.lost.empty(); }
    /// It has removed the clean shutdown file or changed a recovery point.
    bool mayForceRecovery() const;
    std::vector<LostRange>& lost() { return made_.lost; }

    /// A repair of the partition dir `dir`, or of the root if that is empty. If it is `tentative`, the next repair of
    /// `dir` replaces its omissions. Returns whether it changed anything.
    bool add(const std::string& dir, RepairOutcome outcome, bool tentative = false);
    /// Until a later repair of `dir` succeeds.
    void leaveOut(const std::string& dir, const Error& why);
    void omit(const std::string& dir, PlanOmission omission);
    bool hasOmissions(const std::string& dir) const;

    Result<RepairPlan> plan(const std::string& verb, const std::string& command, const RunContext& context) const;

private:
    struct Omissions {
        std::vector<PlanOmission> settled;
        std::vector<PlanOmission> tentative;
    };

    RepairStage stage_;
    bool namesPartitions_;
    RepairOutcome made_; // without omissions
    std::map<std::string, Omissions> omissions_;
};

} // namespace core
