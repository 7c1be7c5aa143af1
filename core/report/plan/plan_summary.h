#pragma once
// What a repair does to the records: which it recovers by a correction or a copy, which it gives up, and which stay
// unreadable. A repair has one plan for each log dir, and one summary for all of them. summarize_plans.h makes the
// summary, plan_stages.h puts it into words, and the journal keeps a part of it for the report (journaled_account.h).

#include <map>

#include "core/change/plan.h"
#include "core/report/plan/damaged_records.h"
#include "core/report/plan/plan_notes.h"

namespace core {

struct PlanSummary {
    /// A replica whose records are damaged or change.
    struct Replica {
        ReplicaAccount before = {};
        Account after = {};
        OffsetSet recovered = {}; // corrupt or missing before, and readable afterwards
        std::string path = {};    // of the partition dir on disk
        FormerLog former = {};    // `before`, as the journal keeps it

        /// Returns the name of the partition dir before the plan, such as "orders-0".
        const std::string& partition() const { return former.dir; }
    };

    /// Records that become readable through a correction from the partition's own files.
    struct Correction {
        DamagedRecords range = {};
        Text how = {}; // empty if no finding says it
    };

    std::vector<Replica> replicas = {}; // those that recover records come first

    // What the plans correct.
    std::vector<Correction> corrections = {};
    /// The changes to files that are not a mere consequence of a changed log, with one line for each kind of change. An
    /// example is an index that is rebuilt because it is corrupt itself.
    std::vector<Text> otherFixes = {};
    std::size_t otherFiles = 0; // how many files `otherFixes` stands for

    // What the plans copy from other replicas.
    std::vector<CopiedBatches> copies = {};  // the batches that are taken over, by partition and log dir
    std::vector<DamagedRecords> copied = {}; // the damaged records that those batches make readable

    // What the plans give up.
    std::vector<DamagedRecords> lost = {}; // each in its state before the plan
    std::vector<Text> otherLosses = {};    // bytes and records that have no offsets of their own
    std::vector<Text> transactions = {};   // a line for each transaction whose outcome changes
    /// The records in discarded batches that repeat earlier offsets, by partition. They are among `otherLosses`.
    std::map<std::string, std::int64_t> repeatedRecords = {};
    std::int64_t replacedRecords = 0; // likewise: those that only the replica had which a restore replaces

    Loss lossWithoutRepair = {}; // as the check before the plans has it, for the requested partitions

    // What stays wrong.
    std::set<std::string> stillRepeating = {};  // the partitions that keep batches which repeat earlier offsets
    bool hasFlippedBit = false;                 // --restore-bits would correct some of `remaining`
    std::vector<DamagedRecords> remaining = {}; // still corrupt or missing afterwards
    /// The "dir/file" of each finding behind `remaining`, or behind `lost` if nothing remains. The summary already
    /// tells of these files, so a brief plan leaves out its omissions about them.
    std::set<std::string> explainedFiles = {};
    /// The brokers outside the case that have the first partition of those ranges, or nothing if that is unknown.
    /// The text shows how to fetch a replica of only that partition.
    std::optional<std::vector<std::int32_t>> unseenBrokers = {};

    bool hasSeveralBrokers = false; // in the case

    /// Returns the records that become readable, first the copied and then the corrected ones.
    std::vector<DamagedRecords> recovered() const;
    /// Returns the accounts that the journal of this plan keeps: those of the replicas whose records it changes.
    std::vector<FormerLog> formerLogsOf(const RepairPlan& plan) const;
    /// Estimates the summary of a repair that also gives up the records that have no copy. The window shows this
    /// estimate until that repair has been planned.
    PlanSummary givingUpTheRest() const;
};

/// Returns the partition dirs whose records the plan changes or gives up. A renamed dir is there under both names.
std::set<std::string> dirsWithChangedRecords(const RepairPlan& plan);

/// Whether any plan has such a partition dir. Otherwise the accounts stay as they are, and need no second check.
bool changesRecords(std::span<const RepairPlan> plans);

} // namespace core
