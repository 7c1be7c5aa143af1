#pragma once
// What a repair does to the records: which it recovers by a correction or a copy, which it gives up, and which stay
// unreadable. A repair has one plan for each log dir, and one summary for all of them. summarize_plans.h makes the
// summary, plan_balance.h and plan_actions.h put it into words, and the journal keeps a part of it for the report
// (journaled_account.h).

#include <map>

#include "core/change/kind_of_loss.h"
#include "core/diagnosis/offsets/affected_records.h"
#include "core/report/plan/damaged_records.h"
#include "core/report/plan/plan_notes.h"

namespace core {

struct PlanSummary {
    /// A replica whose records are damaged or change.
    struct Replica {
        ReplicaAccount before = {};
        Account after = {};
        OffsetSet recovered = {};        // corrupt or missing before, and readable afterwards
        std::string path = {};           // of the partition dir on disk
        FormerLog former = {};           // `before`, as the journal keeps it
        std::string partitionAfter = {}; // differs from partition() if the plan renames the directory

        /// Returns the name of the partition dir before the plan, such as "orders-0".
        const std::string& partition() const { return former.dir; }
        /// Returns the offsets that the plan leaves to tiered storage, as a way around corrupt or missing ones.
        OffsetSet leftToTieredStorage() const;
        /// Counts the recovered offsets within `offsets` that are in this state before the plan.
        std::int64_t countRecovered(OffsetState state, OffsetSpan offsets) const;
        /// Whether some of these offsets are readable before the plan.
        bool hadRecordsIn(OffsetSpan offsets) const;
    };

    /// Records that become readable through a correction from the partition's own files.
    struct Correction {
        DamagedRecords range = {};
        Text how = {}; // empty if no finding says it
    };

    /// Corrupt records of one replica that the plan discards, and that `records` can still list as unverified.
    struct ReadableLoss {
        std::string path = {};    // of the partition dir on disk
        OffsetSpan offsets = {};  // from the first of them to the last
        std::int64_t records = 0; // 0 if their bytes were not examined
    };

    std::vector<Replica> replicas = {}; // those that recover records come first
    AffectedRecords affected = {};      // see affected_by_plans.h

    // What the plans correct.
    std::vector<Correction> corrections = {};
    /// The changes to files that are not a mere consequence of a changed log, in one sentence: "Repair the indexes of
    /// orders-0." An example is an index that is rebuilt because it is corrupt itself. May be empty.
    Text otherFixesAction = {};

    // What the plans copy from other replicas.
    std::vector<CopiedBatches> copies = {};  // the batches that are taken over, by partition and log dir
    std::vector<DamagedRecords> copied = {}; // the damaged records that those batches make readable

    // What the plans give up.
    std::vector<DamagedRecords> lost = {};   // each in its state before the plan
    std::vector<LostRange> otherLosses = {}; // bytes and records that have no offsets of their own; `dir` is set
    std::vector<Text> transactions = {};     // a line for each transaction whose outcome changes
    std::vector<ReadableLoss> readableLosses = {};
    /// The records in discarded batches that repeat earlier offsets, by partition. They are among `otherLosses`.
    std::map<std::string, std::int64_t> repeatedRecords = {};
    std::int64_t replacedRecords = 0; // likewise: those that only the replica had which a restore replaces

    AffectedRecords lossWithoutRepair = {}; // the list before the plans, for PlanNotes::endangered
    /// The list of the same partitions after the plans. It is nothing if a startup's discard is then unknown.
    std::optional<AffectedRecords> lossAfterRepair = {};
    /// A warning for each partition that loses intact records because a plan forces log recovery or replaces an
    /// outdated log. That can be any partition of the log dir, so `lossAfterRepair` need not include it.
    std::vector<Text> forcedRecoveryWarnings = {};

    // What stays wrong.
    std::set<std::string> stillRepeating = {};  // the partitions that keep batches which repeat earlier offsets
    bool hasFlippedBit = false;                 // --restore-bits would correct some of `remaining`
    std::vector<DamagedRecords> remaining = {}; // still corrupt or missing afterwards
    std::vector<DamagedRecords> suspected = {}; // they only seem to be missing afterwards
    /// The "dir/file" of each finding behind `remaining`, or behind `lost` if nothing remains. The summary already
    /// tells of these files, so a brief plan leaves out its omissions about them.
    std::set<std::string> explainedFiles = {};
    /// The brokers outside the case that have a partition of `replicas`. A partition has no entry if that is unknown.
    std::map<std::string, std::vector<std::int32_t>> unseenBrokers = {};
    /// By partition, what must be compared before its loss can be accepted (UncomparedSources::whyLossIsUnproven()).
    std::map<std::string, Text> unprovenLosses = {};

    bool hasSeveralBrokers = false; // in the case

    /// Whether the plans lose anything. A transaction whose outcome changes counts, even if no record is removed.
    bool hasLoss() const { return !lost.empty() || !otherLosses.empty() || !transactions.empty(); }
    /// Returns the replica that gets these batches, or null if it is not among `replicas`.
    const Replica* targetOf(const CopiedBatches& copy) const;
    /// Returns the records that become readable, first the copied and then the corrected ones.
    std::vector<DamagedRecords> recovered() const;
    /// Returns the accounts that the journal of this plan keeps: those of the replicas whose records it changes.
    std::vector<FormerLog> formerLogsOf(const RepairPlan& plan) const;
};

/// Returns the partition dirs whose records the plan changes or gives up. A renamed dir is there under both names.
std::set<std::string> dirsWithChangedRecords(const RepairPlan& plan);

/// Whether any plan has such a partition dir. Otherwise the accounts stay as they are, and need no second check.
bool changesRecords(std::span<const RepairPlan> plans);

} // namespace core
