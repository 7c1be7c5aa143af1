#pragma once
// The recommended action for findings and steps that a test has made without a case.

#include "core/health/recommendation.h"

namespace test {

inline core::Recommendation recommendedFor(std::vector<core::Finding> findings, std::vector<core::Step> steps = {})
{
    core::Assessment assessment;
    assessment.findings = std::move(findings);
    assessment.steps = std::move(steps);
    return core::recommendationOf(assessment);
}

} // namespace test
