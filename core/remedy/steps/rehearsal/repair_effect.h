#pragma once
// What the step of a `seglens repair` command says: what the command does, and how sure it is that nothing else is
// lost.

#include <set>

#include "core/diagnosis/answer_types/step.h"
#include "core/remedy/repair/planner/loss_bound.h"

namespace core {

/// One occurrence of a problem that the command ends, or brings nearer to its end.
struct HelpedProblem {
    const Finding* fix = nullptr;
    std::vector<const Finding*> openBefore = {}; // the occurrence's repairable problems before the command
    bool hasNothingToRestore = false;            // its fix is a restore, but no replica has what another lacks
};

/// What the trial of a command has shown. A trial is a rehearsal if one is possible, and otherwise assumes success.
struct RepairEffect {
    std::vector<HelpedProblem> helped = {}; // at least one
    std::vector<const Finding*> ended = {}; // the fixes of all that it has ended, even if it was not chosen for them
    bool onlyCorrectedLogs = false;         // the command corrected logs from their own files, and copied no batch
    Text whyNotRehearsed = {};              // empty if it was rehearsed, or only rebuilds indexes
    OffsetsByPartition removals = {};       // of the outdated logs that the command removes (outdated_log.h)
    /// The names of all partitions that have a problem, whether the command helps them or not. An empty name stands for
    /// the root files of a log directory.
    std::set<std::string> partitionsWithProblems = {};
    bool leavesDestroyedEnd = false; // in one of its partitions (crashed_end.h)
    bool hasLossBeside = false;      // the case has records that are lost, or that a start discards despite all repairs
};

/// Sets `what`, the caveats and the partition of a repair whose other members are set, and completes what it loses.
void describeRepairStep(Action& step, const RepairEffect& effect);

} // namespace core
