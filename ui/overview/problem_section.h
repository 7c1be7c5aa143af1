#pragma once
// An incident on the Overview: its row in the list, and the section that explains it. An incident is the findings that
// have one cause. It is a problem if it is worse than informational, and otherwise a note.

#include "ui/overview/case_answer.h"
#include "ui/widgets/problem_list.h"
#include "ui/widgets/section.h"

namespace ui {

/// The offsets of one replica that an incident harms.
struct HarmedOffsets {
    const core::ReplicaAccount* replica = nullptr; // null if the incident harms none that are known
    core::OffsetSpan offsets = {};
    bool hasOpenEnd = false; // further offsets may have followed
};
HarmedOffsets harmedOffsetsOf(const CaseAnswer& answer, const core::CaseIncident& incident);

ProblemList::Row rowOfIncident(const CaseAnswer& answer, const core::CaseIncident& incident);

struct IncidentParts {
    bool hasTitle = true; // false where the bar has it
    bool listsFindings = false;
};
/// Has no picture yet.
Section incidentSection(const CaseAnswer& answer, const core::CaseIncident& incident, IncidentParts parts);

/// Null unless the check has found that the replicas of the problem's partition lack offsets or have diverged.
const core::SurveyedPartition* comparedReplicasOf(const CaseAnswer& answer, const core::CaseIncident& incident);

} // namespace ui
