#pragma once
// What a plan does to the records: which it recovers by a correction or a copy, which it gives up, and which stay
// unreadable. It compares the accounts before and after the plan. The terminal and the window show it (plan_stages.h),
// and the journal keeps a part of it for the report.

#include "core/repair/planner/plan_outcome.h"
#include "core/repair/planner/plan_repair.h"
#include "core/report/plan/damaged_records.h"

namespace core {

/// Batches that one replica gets from another.
struct CopiedBatches {
    std::string partition = {};
    std::size_t logDir = 0; // of the target
    OffsetSpan offsets = {};
    std::uint64_t bytes = 0;
    Text source = {};
    Text target = {};
    Text proof = {}; // that they belong to the same log
};

/// What planning finds out on its way, and a plan does not hold.
struct PlanNotes {
    bool checked = false; // the next two are known
    std::vector<Finding> problems = {};
    std::vector<ReplicaAccount> accounts = {}; // of the partitions with findings
    std::vector<CopiedBatches> copies = {};

    /// `partitions` are names; empty: all.
    void take(const Assessment& assessment, const std::set<std::string>& partitions);
    /// This object and `request` must outlive `events`.
    void listenTo(RepairEvents& events, const RepairRequest& request, const RunContext& context);
};

struct PlanSummary {
    struct Replica {
        ReplicaAccount before = {};
        Account after = {};
        OffsetSet recovered = {};
        std::string path = {}; // on disk
        FormerLog former = {};
    };
    struct Correction {
        DamagedRecords range = {};
        Text how = {}; // may be empty
    };

    std::vector<Replica> replicas = {}; // whose records are damaged or change; those that change come first
    std::vector<Correction> corrections = {};
    std::vector<Text> otherFixes = {}; // of files that do not just follow a log, one for each kind
    std::size_t otherFiles = 0;
    std::vector<CopiedBatches> copies = {};
    std::vector<DamagedRecords> copied = {};    // what the copies make readable
    std::vector<DamagedRecords> lost = {};      // in their state before the plan
    std::vector<DamagedRecords> remaining = {}; // still corrupt or missing afterwards
    std::vector<Text> otherLosses = {};         // bytes and records that have no offsets of their own
    std::vector<Text> transactions = {};        // whose outcome changes
    std::set<std::string> explainedFiles = {};  // "dir/file" of the findings behind `remaining`
    /// The brokers outside the case that have a partition of `remaining`. Nothing: unknown.
    std::optional<std::vector<std::int32_t>> unseenBrokers = {};
    bool hasSeveralBrokers = false;

    std::vector<DamagedRecords> recovered() const;
    /// As a journal keeps them for this plan.
    std::vector<FormerLog> formerLogsOf(const RepairPlan& plan) const;
    /// As it would be if the plan also gave up what has no copy. That was not rehearsed.
    PlanSummary givingUpTheRest() const;
};

/// Otherwise the accounts stay as they are.
bool changesRecords(std::span<const RepairPlan> plans);

/// Only what the plans announce as lost.
PlanSummary summarize(std::span<const RepairPlan> plans);
/// `after` may be null unless changesRecords().
PlanSummary summarize(std::span<const RepairPlan> plans, const Case& subject, const PlanNotes& notes,
                      const PlanOutcome* after);
/// Checks the partitions whose records change after the plans, and also before them if the notes lack that.
Result<PlanSummary> checkAndSummarize(std::span<const RepairPlan> plans, const Case& subject, PlanNotes notes,
                                      const RunContext& context);

/// What a journal would keep of this replica if these offsets became readable.
FormerLog formerLogOf(const ReplicaAccount& replica, std::span<const Finding> findings, const OffsetSet& corrected,
                      const OffsetSet& copied);
/// Nothing if it is malformed, or has states that this version does not know.
std::optional<Account> accountOf(const FormerLog& log);

} // namespace core
