#pragma once
// What the terminal prints after the numbered actions of a plan: what stays wrong, and the option that helps. The ways
// that lose nothing come first.

#include "core/report/plan/plan_remainder.h"

namespace core {

/// One paragraph of advice.
struct PlanAdvice {
    Text text = {};
    bool isWarning = false;                 // it says what stays wrong, and not what to do
    RangeTable ranges = {};                 // the records that `text` is about
    std::vector<std::string> commands = {}; // the shell commands that `text` introduces
};

/// Returns nothing if the plan leaves no damage and accepts no loss.
std::vector<PlanAdvice> adviceAfter(const PlanSummary& summary, const StageOptions& options);

} // namespace core
