#include "ui/document/shown_assessment.h"

#include "core/remedy/repair/planner/offered_repairs.h"

namespace ui {

ShownAssessment::ShownAssessment(core::Assessment found)
    : core::Assessment(std::move(found))
    , lead(core::leadOf(*this))
    , offersPlan(!core::repairSteps(*this, core::isProblem).empty() || !core::partitionsNeedingReplica(*this).empty())
{
}

} // namespace ui
