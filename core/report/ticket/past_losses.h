#pragma once
// The table of a closing report. No problem is left, so its rows are what the faults and their repairs have cost.

#include "core/report/ticket/report_answer.h"

namespace core {

/// Where no journal at hand names the finding.
Text plainCauseOfLoss();

/// Has the lost entries of `answer.records`, which the headline adds up too.
LossTable tableOfPastLosses(const ReportAnswer& answer, std::span<const FollowUp> followUps);

} // namespace core
