#pragma once
// A repair plan in words, as three stages in their order: correct, copy, give up.

#include "core/report/plan/plan_summary.h"

namespace core {

/// "1,566 missing", "offsets 7812 to 9377", "written 2026-12-28 between 12:13 and 13:35 UTC"
struct RangeWords {
    OffsetState state = OffsetState::Missing;
    Text count = {};
    Text offsets = {};
    Text written = {}; // may be empty
};

struct PlanStage {
    enum class Standing : std::uint8_t {
        Included,
        Open, // it could help, and is not in this plan
        Needless
    };
    Standing standing = Standing::Needless;
    Text title = {};
    Text remark = {}; // may be empty
    Text result = {}; // "Recovers 17 records"
    std::vector<Text> lines = {};
    std::vector<RangeWords> ranges = {};
    Text unlisted = {};       // how many ranges are left out
    std::string command = {}; // the last line introduces it
};

struct PlanStages {
    PlanStage correct;
    PlanStage copy;
    PlanStage giveUp;
    Text outlook = {}; // what stays wrong; empty if no records do
    Text remedy = {};  // which stages would fix that
};

struct StageOptions {
    bool hasCopies = false; // the request names replicas
    Text otherLoss = {};    // what the last stage would lose although no record is corrupt or missing
    std::size_t mostRows = 20;
    bool hasUnusedCopy = false; // among the given paths
};
PlanStages stagesOf(const PlanSummary& summary, const StageOptions& options);

/// "1 file changes."
Text fileChangesSentence(std::size_t files);
Text backupSentence(std::size_t files);

} // namespace core
