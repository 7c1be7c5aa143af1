#pragma once
// Puts the summary of a repair into words. A repair has three stages, in the order in which the planner tries them:
// correct from the partition's own files, copy from another replica, and accept the loss of the rest. The window shows
// all three, with what an unused stage could add. The terminal prints plan_actions.h and plan_advice.h instead.

#include "core/report/plan/plan_remainder.h"

namespace core {

/// One of the three stages.
struct PlanStage {
    enum class Use : std::uint8_t {
        Included, // the plan does this
        Possible, // this could help, but the plan does not do it
        NotNeeded
    };

    Use use = Use::NotNeeded;
    Text title = {};
    Text remark = {}; // a sentence that goes with the title; may be empty
    Text result = {}; // "Restores 17 records"
    /// The details of what the stage does, followed by those of what it could do.
    std::vector<Text> lines = {};
    std::vector<RangeWords> ranges = {}; // only the last stage has these
    Text unlisted = {};                  // a sentence about the rows that StageOptions::mostRows has left out
    std::string command = {};            // a shell command that fetches a replica; the last line introduces it
};

struct PlanStages {
    PlanStage correct;
    PlanStage copy;
    PlanStage giveUp;
    Text outlook = {}; // what stays wrong after the plan; empty if no records do
    Text remedy = {};  // what would fix that; may be empty
};

/// Words the three stages, and what stays wrong after them.
PlanStages stagesOf(const PlanSummary& summary, const StageOptions& options);

/// Returns "1 file changes." or its plural.
Text fileChangesSentence(std::size_t files);

/// Returns the sentence that follows fileChangesSentence(), and says that these files are backed up.
Text backupSentence(std::size_t files);

} // namespace core
