#pragma once
// In a header, because each suite is compiled inside a namespace of its own.

#include "ui/document/document.h"

namespace ui {

struct DocumentProbe {
    static void setCaseAssessment(Document& document, SharedAssessment assessment)
    {
        document.whole_.assessment = std::move(assessment);
        document.refreshVerdict();
    }

    static void setFindings(Document& document, std::vector<core::Finding> findings)
    {
        document.findings_ = std::move(findings);
        document.verdict_.incidents = core::incidentsOf(document.findings_);
        emit document.findingsChanged();
    }
};

} // namespace ui
