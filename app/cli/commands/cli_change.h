#pragma once
// What every command that changes files does the same way: the plan is shown, then asked for, then carried out, in
// place or in a copy (--output).

#include <span>
#include <string>
#include <vector>

#include "app/cli/commands/repeated_omissions.h"
#include "app/cli/session/cli_session.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/change/plan.h"
#include "core/diagnosis/answer_types/start_permission.h"
#include "core/report/command_output/omission_list.h"

namespace core {
class Case;
struct LeadingProblem;
struct PlanNotes;
struct PlanSummary;
struct RepairEvents;
struct RepairRequest;
} // namespace core

namespace app {

/// "1 file", "2 files"
core::TextArg fileCount(std::size_t files);

/// Whether the change that was shown may be made: --yes, or an answer at the terminal. --dry-run is a no. Neither a
/// terminal nor --yes is a usage failure.
bool mayChange(Session& session, const std::string& question);

/// After a failure on the way: that the last change of `path`, a directory or a journal, is not finished, and what ends
/// it. Nothing where nothing was begun, and for a refusal, which says itself what to do.
void tellUnfinished(Session& session, const core::Error& error, const std::string& path);

/// Tells the surroundings that files are being changed for as long as it lives.
class Changing {
public:
    explicit Changing(Session& session)
        : session_(session)
    {
        session_.setChanging(true);
    }
    Changing(const Changing&) = delete;
    Changing& operator=(const Changing&) = delete;
    ~Changing() { session_.setChanging(false); }

private:
    Session& session_;
};

/// The plans of one command, from the first that is shown to the last that is carried out:
///     PlanRun run(session, path);
///     if (run.begin()) { run.add(plan); run.end(); }
class PlanRun {
public:
    PlanRun(Session& session, const OpenedPath& path);

    /// False: the path is an archive, or --output cannot be used, which has been told.
    bool begin();
    /// Learns from the planner what it cannot read, and whether the brokers can be started after the repair, which
    /// end() then tells.
    void listenTo(core::RepairEvents& events, const core::RepairRequest& request);
    /// The plans leave out what cannot be read. They are carried out, and the command then fails.
    void noteUnread(const core::Error& error);
    /// Shows a plan. `dir`: the partition dir's name, escaped, where the path is a log dir and the plan is of one.
    void add(core::RepairPlan plan, const std::string& dir = {});
    /// Shows the plans of one request, after what they do to the records of `subject`.
    void add(std::vector<core::RepairPlan> plans, const core::Case& subject, const core::PlanNotes& notes);
    /// Finds the records that the rebuilt indexes have affected, for the journals. Call it after the last add().
    void rememberRebuilds(const core::Case& subject);
    /// Asks, and carries out. Without steps only a copy is written, and that only if nothing has failed.
    void end();

private:
    bool isJournaled() const;
    bool isRepair() const;
    /// Prints all that comes before the files of a repair.
    void introduceRepair(std::span<const core::RepairPlan> plans, const core::PlanSummary& summary,
                         const core::PlanNotes& notes);
    void keepReasonForEmptyPlan(const core::LeadingProblem& leading);
    void warnThatProblemRemains(const core::LeadingProblem& leading);
    /// Prints the files of the plan, and keeps its omissions for printNotes().
    void show(core::RepairPlan plan, const std::string& dir);
    void printFiles(const core::RepairPlan& plan);
    /// Prints what follows the files of all plans.
    void printNotes();
    /// Nothing if the plan itself is carried out.
    std::optional<core::RepairPlan> forCopy(const core::RepairPlan& plan) const;
    std::size_t steps() const;
    void tellWhyNothingChanges();
    std::string question(std::size_t steps) const;
    void carryOut();
    void failIfUnread();
    bool mayExecute();
    void executeAll();
    void writeCopy();
    void recordLossInCopy();
    void previewWholeLogDirs();
    void tellPermission();

    Session& session_;
    core::DocumentWriter& document_;
    const OpenedPath& path_;
    std::string backupRoot_;
    std::string outputDir_;
    std::vector<core::RepairPlan> plans_;
    std::vector<core::Error> unread_;
    std::optional<core::Error> refusal_; // by the first precondition that has failed
    core::StartPermission permission_; // after the plans
    bool isOfPart_ = false;            // the plans see too few files to give it
    bool foundNoProblem_ = false; // in the check before the plans
    bool onlyWalks_ = false;      // so that check cannot find a batch that does not decode
    bool hasAdvised_ = false;     // the text above the files says what stays wrong, and what helps

    /// The worst problem, if the plans change nothing and no advice is given.
    struct LeftProblem {
        core::Text title;
        core::Text reason; // introduces the title
    };
    std::optional<LeftProblem> left_;

    RepeatedOmissions repeated_;
    core::OmissionList omissions_;
    bool hasShortenedList_ = false; // some line stands for several files
};

/// Shows plans that need no case, asks, and carries them out. `logDir` is as the user has typed it.
void runPlans(Session& session, const std::string& logDir, std::vector<core::RepairPlan> plans);

} // namespace app
