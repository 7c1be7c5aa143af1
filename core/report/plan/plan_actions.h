#pragma once
// The numbered actions of a plan in the terminal: what it does to the records, with the loss last. They leave out what
// the plan could do, and the single files, which are listed below them.

#include "core/report/plan/plan_remainder.h"

namespace core {

struct PlanAction {
    Text text = {};               // one sentence: "Restore 20 records from another replica."
    RangeTable lost = {};         // the offsets that the action loses
    std::vector<Text> lines = {}; // its other details
    Text unlisted = {};           // a sentence about the lines that StageOptions::mostRows has left out
};

/// Returns nothing if the plan neither loses anything nor concerns the records of a replica.
std::vector<PlanAction> planActionsOf(const PlanSummary& summary, const StageOptions& options);

/// Returns what the plan loses, without a `text`. The details can be understood alone.
PlanAction lossDetailsOf(const PlanSummary& summary, const StageOptions& options);

} // namespace core
