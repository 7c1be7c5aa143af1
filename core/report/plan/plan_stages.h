#pragma once
// Puts the summary of a repair into words, for the terminal and the window. A repair is always shown as the same three
// stages, in the order in which the planner tries them: correct from the partition's own files, copy from another
// replica, and give up the rest. A stage that the plan does not use is still shown, with what it could add.

#include "core/report/plan/plan_summary.h"

namespace core {

/// One row in a table of damaged ranges.
struct RangeWords {
    OffsetState state = OffsetState::Missing;
    Text count = {};   // "1,566 missing"
    Text offsets = {}; // "offsets 7812 to 9377"
    Text written = {}; // "written 2026-12-28 between 12:13 and 13:35 UTC"; empty if the times are unknown
};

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
    Text result = {}; // "Recovers 17 records"
    std::vector<Text> lines = {};
    std::vector<RangeWords> ranges = {}; // only the last stage has these
    Text unlisted = {};                  // "and 5 more", if StageOptions::mostRows has left rows out
    std::string command = {};            // a shell command that fetches a replica; the last line introduces it
};

struct PlanStages {
    PlanStage correct;
    PlanStage copy;
    PlanStage giveUp;
    Text outlook = {}; // what stays wrong after the plan; empty if no records do
    Text remedy = {};  // which stages would fix that; may be empty
};

/// What the wording depends on besides the summary.
struct StageOptions {
    bool hasCopies = false;     // the request names other replicas, as with --replica
    Text otherLoss = {};        // what the last stage would lose although no record is corrupt or missing
    std::size_t mostRows = 20;  // in each stage
    bool hasUnusedCopy = false; // the opened paths include a replica that the request does not name
};

/// Words the three stages, and what stays wrong after them.
PlanStages stagesOf(const PlanSummary& summary, const StageOptions& options);

/// Returns "1 file changes." or its plural.
Text fileChangesSentence(std::size_t files);

/// Returns the sentence that follows fileChangesSentence(), and says that these files are backed up.
Text backupSentence(std::size_t files);

} // namespace core
