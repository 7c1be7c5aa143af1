#pragma once
// In a header, because each suite is compiled inside a namespace of its own.

#include "ui/document/case_check.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/replica_check.h"

namespace ui {

struct DocumentProbe {
    static void setCaseAssessment(Document& document, SharedAssessment assessment)
    {
        Checks::of(document).caseCheck_->assessment_ = std::move(assessment);
        Checks::of(document).refreshVerdict();
    }

    static void setFindings(Document& document, std::vector<core::Finding> findings)
    {
        Checks::of(document).replicaCheck_->findings_ = std::move(findings);
        Checks::of(document).verdict_.incidents = core::incidentsOf(Checks::of(document).findings());
        emit Checks::of(document).findingsChanged();
    }
};

} // namespace ui
