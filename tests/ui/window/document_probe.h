#pragma once
// In a header, because each suite is compiled inside a namespace of its own.

#include "ui/document/case_check.h"
#include "ui/document/document.h"
#include "ui/document/replica_check.h"

namespace ui {

struct DocumentProbe {
    static void setCaseAssessment(Document& document, SharedAssessment assessment)
    {
        document.caseCheck_->assessment_ = std::move(assessment);
        document.refreshVerdict();
    }

    static void setFindings(Document& document, std::vector<core::Finding> findings)
    {
        document.replicaCheck_->findings_ = std::move(findings);
        document.verdict_.incidents = core::incidentsOf(document.findings());
        emit document.findingsChanged();
    }
};

} // namespace ui
