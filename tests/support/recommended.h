#pragma once
// The recommended action for findings that a test has made without a case.

#include "core/diagnosis/incidents/recommendation.h"

namespace test {

inline core::Recommendation recommendedFor(std::vector<core::Finding> findings)
{
    core::Assessment assessment;
    assessment.findings = std::move(findings);
    assessment.verdict = core::verdictOf(assessment.findings);
    return core::recommendationOf(assessment, [](const core::Finding& each) { return each.repair.how; });
}

} // namespace test
