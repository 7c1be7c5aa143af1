#pragma once
// The one `repair`, rehearsed on overlays. Each round takes the first of these ways that changes anything, and then
// assesses the result. The request only says where that order ends, so a stronger option never repairs less.
//   1. Logs and names are corrected from the partition's own files.
//   2. Replicas are restored from each other or from the copies of the case, where that loses nothing. Other findings
//      can result from that damage.
//   3. A flipped bit is restored although nobody asked for that, if the alternative is to lose its batch. Segments
//      that are still corrupt are left to tiered storage, if that has them. If the request allows no bit to be
//      restored, its batch stays.
//   4. Each other finding gets its own repair.
//   5. Only then, and only if the request allows it, corrupt bytes and diverged records are given up,
//   6. files that cost no record are replaced although some of their content is lost,
//   7. and the journal records the offsets that are still missing as given up.
// A round whose result is worse than it announces fails the whole request. `check` rehearses its steps with this class,
// so a printed command plans what was rehearsed.

#include "core/health/assessment.h"
#include "core/health/replicas/earlier_reading.h"
#include "core/repair/planner/log_dir_work.h"
#include "core/repair/planner/plan_guard.h"
#include "core/repair/planner/plan_repair.h"
#include "core/repair/repair_findings.h"
#include "core/repair/restore/restore.h"

namespace core {

class CaseRepair {
public:
    enum class Scope : std::uint8_t {
        Case,        // a request that names no finding repairs the restorable and the lossless ones
        Rehearsal,   // the same, but of a large log only the segments that change are checked again
        OneDirectory // it repairs all that have a repair, and the plan says why the others stay
    };

    /// `subject`, `context` and `events` must outlive this object. `found` is its assessment.
    CaseRepair(const Case& subject, Assessment found, Scope scope, const RunContext& context,
               const RepairEvents& events);

    /// Adds to the earlier requests. After an error, this object must not be used any more.
    Status apply(const RepairRequest& request);

    /// The findings after the requests so far, with the names that they have in their log dirs.
    const std::vector<Finding>& findings() const { return findings_; }
    /// The first reason why a restore was left out, in this partition or in any.
    std::optional<Error> refusal(const std::string& dir = {}) const;
    /// The same for any partition, but without the restores that only wait for --restore-bits.
    std::optional<Error> refusalApartFromBits() const;
    /// The last request restored or gave up batches. With --accept-loss, correcting them counts too.
    bool mendedLogs() const { return changedLogs_ || (correctedLogs_ && request_.acceptLoss); }
    /// The last request changed logs only by correcting them from their own files.
    bool onlyCorrectedLogs() const { return correctedLogs_ && !changedLogs_; }
    /// Why the last request has had no use for the copies of the case; nothing if it has, or there are none.
    std::optional<Error> unusedCopies() const;
    /// By log dir.
    const std::map<std::size_t, LogDirWork>& work() const { return work_; }

private:
    using Replica = ReplicaKey; // an empty partition dir is the root
    using Changed = std::set<Replica>;
    enum class Way : std::uint8_t { Corrections, Lossless, Bits, Remote, Findings, Lossy, Salvage, Rest, Gaps };

    /// What the request in hand allows, with its scope and the copies of the case.
    struct Rules {
        bool withCopies = false;
        bool aimed = false;       // it names findings or copies, so it is not told about all that stays
        bool restores = false;    // from other replicas
        bool takesManual = false; // repairs that are not automatic, as long as no batch was restored or given up
        bool takesNotes = false;  // findings that are no problems, likewise
        bool inPlace = false;     // not for --output, whose copy has neither tiered storage nor a journal
        bool mayLose = false;     // at once, or after a question
    };

    static bool corrects(Way way) { return way == Way::Corrections || way == Way::Bits || way == Way::Remote; }
    static bool changesLogs(Way way) { return way != Way::Findings && way != Way::Rest; }
    static bool repairsFindings(Way way) { return corrects(way) || !changesLogs(way); }
    static bool needsAcceptedLoss(Way way) { return way >= Way::Rest; }

    Status takeRequest(const RepairRequest& request);
    bool isNamed(const Finding& finding) const;
    bool isInReach(const std::string& dir) const;
    bool isAsked(std::size_t logDir, const std::string& dir) const;
    bool mayChangeLog(const Replica& replica) const;
    bool isFirstTry(const Replica& replica, Way way);
    LogDirWork& workOf(std::size_t logDir);
    Settings settingsOf(const Replica& replica) const;
    bool awaitsRestore(const Replica& replica) const;

    bool mayLoseAny(const Finding& finding) const;
    AllowedLoss allowedLoss(const SurveyedPartition& surveyed) const;
    void surveyLoneReplicas();
    void addSurveys(std::set<Replica> wanted);
    Status surveyWithCopies(const Case& files, const std::set<std::string>& dirs,
                            std::vector<SurveyedPartition>& surveys) const;
    Result<Changed> restoreReplicas(Way way);
    std::optional<Error> obstacleToRestore(const SurveyedPartition& surveyed, const std::vector<std::size_t>& toChange,
                                           AllowedLoss allowed) const;
    Result<bool> restore(RestoreRequest request, Changed& changed);
    FindingRepairRequest findingRequest() const;
    bool isTaken(const Finding& finding) const;
    Result<Changed> repairFindings();
    Status repairFindingsOf(std::size_t logDir, std::map<std::string, std::vector<Finding>>& byDir, Changed& changed);
    Result<Changed> salvage();
    Changed giveUpGaps();
    Status keep(const Replica& replica, Result<RepairOutcome> outcome, Changed& changed);
    Result<Changed> nextRound();

    static AccountIndex indexOf(std::vector<ReplicaAccount> accounts);
    Status assessAgain(const Changed& changed);
    void takeChangedSegments(EarlierReading& earlier);
    void chooseCheckedSegments(EarlierReading& earlier, const Changed& changed) const;
    void forgetTries(const std::set<std::string>& dirs);
    void forgetLossesThatOthersHave(const Changed& changed, const SurveyIndex& after);
    Status guardRound(const Changed& changed, const Case& after, Assessment& result, const AccountIndex& accounts,
                      const EarlierReading& earlier);
    Status guardRecoveries();
    void explainWhatStays();

    const Case& subject_;
    Scope scope_;
    const RunContext& context_;
    const RepairEvents& events_;
    Case now_; // with the overlays
    std::vector<Finding> findings_;
    AccountIndex accounts_;
    std::vector<SurveyedPartition> surveys_;
    SurveyIndex surveyed_;                             // of surveys_, while a request is applied
    std::map<std::size_t, std::size_t> assessedNotes_; // by log dir, how many of its changes findings_ reflects
    std::map<std::size_t, LogDirWork> work_;
    std::map<Replica, Error> refusals_;
    std::set<Replica> keptForBits_; // their last restore was left out because it would drop a batch with a flipped bit

    // Of the request in hand.
    RepairRequest request_;
    Rules rules_;
    std::set<std::pair<Replica, Way>> tried_; // since the partition's logs last changed
    Way way_ = Way::Lossless;                 // of the last round
    bool changedLogs_ = false;
    bool correctedLogs_ = false;
    std::set<std::size_t> mayForceRecovery_; // log dirs
};

/// Assesses the case for a repair. Errors: Cancelled; Io if nothing could be read; Refused if a part of several brokers
/// was not, because the repair of the others depends on it.
Result<Assessment> assessForRepair(const Case& subject, const RepairRequest& request, const RunContext& context,
                                   const RepairEvents& events);
/// Why the replicas of the case must not be repaired; nothing if they may.
std::optional<Error> unreadReplicas(const Case& subject, const Assessment& assessment);

/// One plan for each log dir in view that needs a change; together they are one change, with one undo. A running broker
/// only serves as a donor. `found`: an assessment of the case with the request's options, if the caller has one.
/// Errors: Refused if the brokers are not on disk, or if what needs restoring cannot be; Io, Cancelled.
Result<std::vector<RepairPlan>> planCaseRepair(const Case& subject, const RepairRequest& request,
                                               const RunContext& context, const RepairEvents& events = {},
                                               const Assessment* found = nullptr);

/// An assessment names a finding as in its input, "broker-1/orders-0". This makes it "orders-0".
void useNamesOfLogDirs(std::vector<Finding>& findings, const Case& subject);

/// What the finding's replica needs from the others. Null unless it was surveyed with at least one.
const ReplicaNeeds* needsAmongPeers(const Finding& finding, std::span<const SurveyedPartition> surveys);
/// It names a finding that only other replicas can repair.
bool restoresFromReplicas(const RepairRequest& request);

} // namespace core
