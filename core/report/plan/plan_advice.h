#pragma once
// What the terminal prints after the numbered actions of a plan: what stays wrong, and the option that helps. The ways
// that lose nothing come first.

#include "core/report/plan/plan_remainder.h"

namespace core {

/// One paragraph of advice.
struct PlanAdvice {
    Text text = {};
    bool isWarning = false;   // it says what stays wrong, and not what to do
    RangeTable ranges = {};   // the records that `text` is about
    std::string command = {}; // a shell command that `text` introduces
};

/// Returns nothing if the plan leaves no damage and accepts no loss.
std::vector<PlanAdvice> adviceAfter(const PlanSummary& summary, const StageOptions& options);

/// Says how many records the next startup discards from the files as they are now. Empty if it discards none.
Text startupLossSentence(const PlanSummary& summary);

} // namespace core
