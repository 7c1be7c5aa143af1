#pragma once
// Decides what `seglens repair` does. Nothing is written here: each change is made on an overlay, an in-memory layer
// over a log dir, from which the plan is derived afterwards. A request is worked off in rounds. Each round
//   1. tries the phases of repair_phase.h in order, from corrections to giving up records, and stops at the first one
//      that changes anything,
//   2. checks the changed partitions again, since one repair can resolve other findings or make other repairs possible,
//   3. has the guard (plan_guard.h) compare before and after. A result that is worse than the round announces fails the
//      whole request. A loss that the round would hide goes into the plan's journal (hidden_losses.h).
// `check` rehearses its steps with this class, so a command that it prints plans exactly what was rehearsed.
//
// A survey is the result of reading and comparing the replicas of one partition. An account says of each offset of one
// replica whether it is readable, and if not, why. The copies are what the user named with --replica.
//
// The phases, in their order:
//
//   Correct             corrects batch headers and file names from the partition's own files
//   RestoreWithoutLoss  copies batches from other replicas, where that loses nothing
//   RestoreBit          restores a flipped bit whose batch would otherwise be given up
//   UseTieredCopy       removes corrupt segments that tiered storage has
//   RepairFindings      runs the repair of every other finding, such as an index rebuild
//   RestoreWithLoss     restores replicas although corrupt or diverged batches are given up
//   Salvage             rewrites a log without its corrupt batches
//   ReplaceFiles        replaces checkpoints and similar files, losing some of their content (--accept-loss only)
//   GiveUpGaps          lists the offsets that are still missing as lost (--accept-loss only)
//
// Three members of RepairRequest say what may be lost:
//
//   lossless    --lossless: nothing
//   acceptLoss  --accept-loss: whatever the replicas at hand lack, because the user vouches that no other one has it
//   asksFirst   the command runs at a terminal without --yes or --dry-run, so a person will confirm the plan. That
//               allows losing what no known replica has.
//
// With none of them, a restore gives up records only where several replicas were compared and none has them intact.
//
// A manual repair is one that Seglens makes only when asked, because it is not marked as automatic or loses something.
// Moving a directory out of the log dir is an example.

#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/repair/planner/assess_for_repair.h"
#include "core/remedy/repair/planner/case_dir.h"
#include "core/remedy/repair/planner/log_dir_work.h"
#include "core/remedy/repair/planner/plan_guard.h"
#include "core/remedy/repair/planner/plan_repair.h"
#include "core/remedy/repair/planner/repair_phase.h"
#include "core/remedy/repair/repair_findings.h"
#include "core/remedy/repair/restore/restore.h"

namespace core {

struct SpreadLogStart;

class CaseRepair {
public:
    /// What the caller repairs. That decides how far a request goes that names no finding.
    enum class Scope : std::uint8_t {
        Case,        // all log dirs in view; it restores replicas, and makes the repairs that lose nothing
        Rehearsal,   // the same, but of a large log only the segments that change are checked again
        OneDirectory // one log dir or partition dir; it repairs every finding that has a repair
    };

    /// `context` and `events` must outlive this object. `assessment` is that of `original`.
    CaseRepair(const Case& original, Assessment assessment, Scope scope, const RunContext& context,
               const RepairEvents& events);

    /// Works off a request on top of the earlier ones. After an error, this object must not be used any more.
    Status apply(const RepairRequest& request);
    /// The same for a request with --replica and --partition, in one log dir of a case that has no copies attached.
    /// Later requests see what was restored, but not the copies.
    Status restoreFromCopies(const RepairRequest& request, std::size_t logDir);

    /// The findings after the requests so far, with the names that they have in their log dirs.
    const std::vector<Finding>& findings() const { return findings_; }
    /// The partitions whose replicas differ after the requests so far, or were repaired.
    const std::vector<SurveyedPartition>& surveys() const { return surveys_; }
    const AccountIndex& accounts() const { return accounts_; }
    /// The case with the changes so far.
    const Case& current() const { return current_; }
    /// The changes so far, by log dir.
    const std::map<std::size_t, LogDirWork>& work() const { return work_; }

    /// Tells whether the last request has dealt with damaged batches, so that planCaseRepair() can return its plans
    /// despite a refusal elsewhere. A correction counts with --accept-loss, because it has saved batches that the user
    /// was ready to give up.
    bool repairedBatches() const { return restoredOrRemovedBatches_ || (changedLogFile_ && request_.acceptLoss); }
    /// The last request changed logs only by correcting them from their own files.
    bool onlyCorrectedLogs() const { return changedLogFile_ && !restoredOrRemovedBatches_; }

    /// Whether the last request has copied batches into this replica.
    bool hasCopiedInto(const CaseDir& replica) const { return copiedInto_.contains(replica); }

    /// The first reason why a repair was left out in the partition `dir`, or in any if that is empty.
    std::optional<Error> refusal(const std::string& dir = {}) const;
    /// The same for any partition, but without the restores that only wait for --restore-bits.
    std::optional<Error> refusalApartFromBits() const;
    /// Why the last request has had no use for the copies. Nothing if it has, or if there are none.
    std::optional<Error> refusalOfUnusedCopies() const;

private:
    using DirSet = std::set<CaseDir>;
    using FindingsByDir = std::map<std::string, std::vector<Finding>>; // of one log dir; "" is its root

    /// What the current request allows. This follows from its options, the scope and whether there are copies.
    struct Rules {
        bool withCopies = false;            // only the copies may give batches, and no other broker of the case
        bool namesFindingsOrCopies = false; // the user has asked for something specific
        bool restoresFromOthers = false;    // batches may be copied from other replicas
        bool inPlace = false;               // false for --output, whose copy has neither tiered storage nor a journal
        bool mayLose = false;               // records may be given up, at once or after a question

        // These two widen the phase RepairFindings. They are never reset, but are ignored once the request has restored
        // or removed batches: such a plan promises to lose only the offsets that it lists, and the guard cannot check
        // that promise for a manual repair.
        bool takesManualRepairs = false; // also the manual repairs
        bool takesNonProblems = false;   // also the findings that are only information
    };

    /// A phase that has had its turn on a directory. Without this record, a repair that does not resolve its finding
    /// would be made again in every round.
    struct Attempt {
        CaseDir dir;
        RepairPhase phase = RepairPhase::Correct;
        // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
        friend auto operator<=>(const Attempt&, const Attempt&) = default;
    };

    /// What is checked again after a round.
    struct Recheck {
        /// The partition dirs to read, by log dir. Nothing: all that are in view.
        std::map<std::size_t, std::optional<std::vector<std::string>>> dirsByLogDir = {};
        /// The partitions whose replicas are compared again on all brokers.
        std::set<std::string> partitions = {};
    };

    /// The files after a round, and what their check has found.
    struct CheckedRound {
        Case files;
        Recheck recheck = {};
        Assessment assessment = {}; // of the rechecked directories; its accounts are in `accounts`
        AccountIndex accounts = {};
    };

    // case_repair.cpp runs the rounds. A phase returns the directories that it has changed.
    Status beginRequest(const RepairRequest& request);
    Rules rulesOfRequest(bool withCopies) const;
    Status runRounds();
    Result<DirSet> runFirstPhaseThatChangesAnything();
    Result<DirSet> runCurrentPhase();
    /// The request names this finding's id, or no id at all.
    bool isRequested(const Finding& finding) const;
    /// The directory is in view, and --partition does not exclude it.
    bool isRequested(const CaseDir& dir) const;
    /// The directory is a requested replica on a stopped broker.
    bool mayChangeLog(const CaseDir& dir) const;
    /// The request allows giving up the records that this finding is about: by --accept-loss, or after a question at
    /// the terminal. The latter is not enough if a broker outside the case is known to have a replica.
    bool mayGiveUp(const Finding& finding) const;
    /// The replica still needs batches from others, or --replica has named a wrong copy. The repairs from its own files
    /// must then wait.
    bool awaitsRestore(const CaseDir& replica) const;
    /// Notes that the current phase tries this directory. Returns false if it has done so before, and the partition has
    /// not changed since.
    bool beginAttempt(const CaseDir& dir);
    /// Adds a repair to the plan and its directory to `changed`, or notes why the repair was refused. All phases that
    /// change files use this, except the two restores.
    Status recordOutcome(const CaseDir& dir, Result<RepairOutcome> outcome, DirSet& changed);
    /// Notes a refusal, both for the plan's text and for refusal().
    void recordRefusal(const CaseDir& dir, const Error& why);
    /// Returns the changes of this log dir, and creates its overlay at the first call.
    LogDirWork& workOf(std::size_t logDir);
    Settings settingsOf(const CaseDir& dir) const;

    // case_repair_surveys.cpp reads the replicas that the assessment has not surveyed.
    void surveyLoneReplicas();
    bool needsSurvey(const Finding& finding) const;
    void addSurveys(const Case& subject, const DirSet& replicas, const EarlierReading* earlier,
                    std::vector<SurveyedPartition>& surveys) const;
    Status replaceWithSurveysOfCopies(const Case& subject, const std::set<std::string>& partitions,
                                      std::vector<SurveyedPartition>& surveys) const;

    // case_repair_restore.cpp has the phases RestoreWithoutLoss and RestoreWithLoss.
    /// By replica, the segments whose derived files have a problem. Nothing stands for the active segment.
    using SuspectSegments = std::map<CaseDir, std::set<std::optional<Offset>>>;
    Result<DirSet> restoreReplicas();
    AllowedLoss allowedLoss(const SurveyedPartition& surveyed) const;
    Status restorePartition(const SurveyedPartition& surveyed, AllowedLoss allowed, SuspectSegments& suspect,
                            DirSet& changed);
    Result<bool> restoreOneReplica(RestoreRequest request, DirSet& changed);
    Result<std::optional<Error>> whyNotRestore(const RestoreRequest& request, const SpreadLogStart& spread);
    std::optional<Error> obstacleAmongReplicas(const RestoreRequest& request, const SpreadLogStart& spread) const;
    std::vector<CaseDir> requestedAdopters(const SurveyedPartition& surveyed, const SpreadLogStart& spread) const;
    Status lowerLogStarts(const std::vector<CaseDir>& adopters, const SpreadLogStart& spread, DirSet& changed);

    // case_repair_findings.cpp has the phases that run the findings' own repairs.
    Result<DirSet> runRepairsOfFindings();
    /// Returns what repairFindings() may do in the current phase.
    FindingRepairRequest findingRequest() const;
    bool isWanted(const Finding& finding) const;
    bool belongsToCurrentPhase(const Finding& finding) const;
    bool mustKeepTopicIds() const;
    bool justifiesRepairOfLogDir(const Finding& finding) const;
    Status repairLogDir(std::size_t logDir, FindingsByDir& findingsByDir, DirSet& changed);
    Status shareRootFindingsWithPartitions(std::size_t logDir, FindingsByDir& findingsByDir) const;
    void holdBackHarmfulRepairs(const CaseDir& dir, std::vector<Finding>& findings) const;
    bool mustWaitForRestore(const Finding& finding) const;
    Status repairDir(const CaseDir& dir, std::vector<Finding>& findings, DirSet& changed);

    // case_repair_give_up.cpp has the phases Salvage and GiveUpGaps.
    Result<DirSet> salvageLogs();
    bool asksForSalvage(const Finding& finding) const;
    Result<DirSet> giveUpGaps();
    Status giveUpNamedPartitions(DirSet& changed);

    // case_repair_review.cpp checks the files again after a round.
    static AccountIndex accountsByReplica(std::vector<ReplicaAccount> accounts);
    Status reviewRound(const DirSet& changed);
    Result<CheckedRound> checkAfterRound(const DirSet& changed, const EarlierReading& earlier) const;
    AssessOptions optionsOfRecheck(const Case& after) const;
    void noteChangedSegments(EarlierReading& earlier);
    void limitCheckOfLargeLogs(EarlierReading& earlier, const DirSet& changed) const;
    Result<Case> caseWithAllChanges() const;
    Recheck chooseRecheck(const DirSet& changed, const Case& after) const;
    void replaceFindings(const std::vector<Finding>& fresh, const DirSet& changed, const Recheck& recheck,
                         const Case& after);
    void replaceSurveys(std::vector<SurveyedPartition> fresh, const Recheck& recheck);
    bool isWorthRetrying(const Attempt& attempt, const Recheck& recheck) const;

    // case_repair_guard.cpp tells the guard what was changed and which losses were announced.
    bool keepHiddenLossesOpen(const DirSet& changed, const CheckedRound& after);
    Status guardRound(const DirSet& changed, CheckedRound& after, const EarlierReading& earlier);
    std::map<std::size_t, GuardedPlan> plansForGuard(const DirSet& changed, const CheckedRound& after) const;
    std::vector<LostRange> announcedLosses() const;
    void forgetLossesThatOthersHave(const DirSet& replicas, const SurveyIndex& surveysAfter);
    Status guardForcedRecoveries();
    GuardedPlan::Recovery recoveryRuleFor(const LogDirWork& work) const;

    // case_repair_refusals.cpp says what was not repaired, and why.
    void reportUnmetIds() const;
    void explainWhatStays();
    void mentionWrongCopies();

    Case original_;
    Scope scope_;
    const RunContext& context_;
    const RepairEvents& events_;

    // The state after the last round.
    Case current_; // original_ with the overlays
    std::vector<Finding> findings_;
    AccountIndex accounts_;
    std::vector<SurveyedPartition> surveys_;
    SurveyIndex surveyIndex_; // points into surveys_, and is only valid while a request is applied

    // What all requests so far have done and left out.
    std::map<std::size_t, LogDirWork> work_;                  // by log dir
    std::map<std::size_t, std::size_t> reviewedChangeCounts_; // by log dir, how many of its file changes were reviewed
    std::set<std::pair<CaseDir, Offset>> changedLogs_;        // the segments whose .log file has changed
    std::map<CaseDir, Error> refusals_; // the last of each directory, unless a repair has settled it
    DirSet refusedForFlippedBit_;       // their last restore would have dropped a batch that --restore-bits can save
    /// By partition, the offsets at which only a diverged replica had records. A restore can erase the sign of that.
    std::map<std::string, OffsetSet> onlyInOtherHistory_;

    // The current request.
    RepairRequest request_;
    Rules rules_;
    RepairPhase phase_ = RepairPhase::RestoreWithoutLoss; // the one that runs, or whose round is reviewed
    std::set<Attempt> attempts_;
    DirSet copiedInto_;
    bool restoredOrRemovedBatches_ = false;             // by a restore or a salvage, in any partition
    bool changedLogFile_ = false;                       // in any phase, so also by a correction
    std::set<std::size_t> logDirsThatMayForceRecovery_; // changed by something other than a restore
};

/// Tells whether the request names a finding that only other replicas can repair.
bool restoresFromReplicas(const RepairRequest& request);

} // namespace core
