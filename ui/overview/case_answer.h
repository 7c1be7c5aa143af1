#pragma once
// What the left pane of the Overview knows of the document, and the few things that it asks the document to do.

#include "core/diagnosis/follow_up/follow_up.h"
#include "ui/document/case_reading.h"
#include "ui/document/view.h"

namespace ui {

class RecordActions;

struct CaseAnswer {
    ViewContext context;                            // for links and buttons
    RecordActions* records = nullptr;               // for exports
    SharedAssessment assessment = {};               // null until the check has ended
    std::shared_ptr<const CaseMap> map = {};        // never null
    std::shared_ptr<const core::Case> subject = {}; // null until the settings are read
    Scope scope = {};
    std::optional<core::Finding> worstSoFar = {}; // only without an assessment
    std::vector<core::FollowUp> followUps = {};
    std::vector<std::string> followUpDirs = {}; // their replicas, each once
    core::Text takenAs = {};                    // how the input was understood
    bool hasSteps = false;                      // the repairs have been simulated
    bool isOnFailingDisk = false;
    core::Text repairButton = {}; // its name in the bar; empty if the bar has none

    const core::Finding& finding(std::size_t index) const { return assessment->findings.at(index); }
    const core::Finding& causeOf(const core::CaseIncident& incident) const { return finding(incident.first.cause); }
};

/// `records` must outlive all that shows the answer.
CaseAnswer caseAnswerOf(const ViewContext& context, RecordActions& records);

/// Opens the records of a replica with this filter.
void showFilteredRecords(const ViewContext& context, const std::string& dir, const QString& filter);
/// Null if there is none.
const CaseReplica* metadataLogIn(const CaseMap& map);

} // namespace ui
