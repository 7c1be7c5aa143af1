#pragma once
// Page 1 of every report: what happened, the picture, what is at risk, the steps, and what was and was not checked.

#include "core/health/step.h"
#include "core/report/ticket/report_blocks.h"
#include "core/report/ticket/report_timeline.h"

namespace core {

struct FrontPage {
    static constexpr std::size_t kMaxIncidents = 4;
    static constexpr std::size_t kMaxRisks = 5;

    struct Incident {
        Severity severity = Severity::Info;
        Text title = {};
        std::vector<Text> why = {};
        bool inferred = false;
    };
    struct Risk {
        Harm harm = Harm::Corrupt;
        std::string partition = {};
        Text records = {};
        Text outlook = {}; // if nothing is done
        Text result = {};  // after the steps
        bool saved = false;
    };

    std::string subject = {};
    Text scope = {};
    std::int64_t madeMs = 0;
    std::string ticket = {};
    std::string note = {};
    bool hasPayloads = false;

    Text headline = {};
    std::string style = {}; // as in ReportBlock
    std::vector<Text> outlook = {};
    std::vector<Incident> incidents = {}; // worst first; the first one has given the headline
    std::string pictured = {};
    std::vector<TimelineRow> replicas = {};
    std::vector<GroupMark> groups = {};
    std::vector<Risk> risks = {};
    std::vector<Step> steps = {};
    std::optional<Step> further = {}; // what else could be checked
    Text whereToRun = {};
    std::vector<Text> checked = {};
    std::vector<Text> notChecked = {};
};

/// Each incident links to a heading with the id incidentAnchor().
std::vector<ReportBlock> frontBlocks(const FrontPage& page, const ReportLanguage& language);
std::string incidentAnchor(std::size_t index);

} // namespace core
