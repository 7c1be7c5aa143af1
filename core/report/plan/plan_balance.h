#pragma once
// What a repair loses, restores, keeps and leaves wrong, as the window states it. The terminal prints plan_actions.h
// and plan_advice.h instead.

#include "core/report/plan/plan_summary.h"

namespace core {

/// One side of the balance. Without a count and a text, there is nothing to say.
struct BalanceItem {
    RecordCount records = {};
    Text text = {};
    std::vector<Text> details = {}; // a line for each of the first ranges
};

struct PlanBalance {
    /// Its text is a phrase: "offsets 5 to 9 of orders-0". It includes an end that a crash has destroyed, since the
    /// repair makes that loss final.
    BalanceItem lost = {};
    std::vector<Text> otherLosses = {}; // sentences about bytes, repeating batches and transactions
    bool discardsRecords = false;       // some lost records are still in a log; the others are missing already
    std::vector<PlanSummary::ReadableLoss> readableLosses = {};
    std::int64_t readableRecords = 0; // among those; 0 if they were not counted
    /// All lost offsets, if they are of one replica and include intact records, as in a truncation.
    std::optional<PlanSummary::ReadableLoss> intactLoss = {};

    BalanceItem restored = {};
    /// The records of the changed partitions afterwards; 0 unless all of them were read. For several partitions, the
    /// text is a phrase: "9,000 records in orders-0 and all 11,140 records in orders-2".
    BalanceItem kept = {};
    BalanceItem remaining = {};
    Text doubt = {}; // says that some of what remains only seems to be missing; mostly empty

    /// The offsets by partition that are lost, and those that stay corrupt or missing.
    std::map<std::string, OffsetSet> lostOffsets = {};
    std::map<std::string, OffsetSet> remainingOffsets = {};
    std::map<std::string, OffsetSet> consumerStops = {}; // where consumers stop before the plan

    Text copyAdvice = {};          // where else the records may be; empty if no copy would help
    std::string fetchCommand = {}; // a shell command that gets such a copy; may be empty
    bool canAcceptLoss = false;    // a repair that accepts a loss would end some of what remains
};

/// `hasCopies`: the request names other replicas.
PlanBalance balanceOf(const PlanSummary& summary, std::span<const RepairPlan> plans, const PlanNotes& notes,
                      bool hasCopies);

/// Names the partitions that lose records, of which none can be exported. Empty if there are none.
Text partitionsWithoutExport(const PlanBalance& balance);

} // namespace core
