#pragma once
// Writes a repair of the whole case as commands for the brokers' hosts. Repaired files are never sent back, because the
// broker may have run since they were copied. The program plans again on each host, within the simulated loss.

#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/steps/command_lines/case_commands.h"

namespace core {

/// A repair command that was tried on the files at hand.
struct TriedRepair {
    const Action& step;
    std::vector<const Finding*> problems = {}; // that it ends
    // The states around its rehearsal. Both are null if it was not rehearsed, and Action::lost is then its bound.
    const CaseRepair* before = nullptr;
    const CaseRepair* after = nullptr;
};

/// Returns, for each broker that the repair changes, the steps that bring records from other hosts, and the repair.
/// Their commands are final, which Action::hostOfBroker marks.
Actions repairOnHosts(const TriedRepair& tried, const CaseCommands& commands, const Assessment& assessment);

} // namespace core
