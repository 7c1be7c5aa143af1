#pragma once
// What an incident says under "What happened" on page 1. A report is forwarded to people who do not know Kafka's files,
// so the section opens with one sentence without offsets and positions. The proof follows, and then the cause.

#include "core/health/assessment.h"

namespace core {

/// `leadFinding` is the finding at Incident::cause. Only the first incident of a page has room for the opening sentence
/// and is sure to name its cause.
std::vector<Text> whatHappened(const CaseIncident& incident, const Finding& leadFinding, bool isFirst);

} // namespace core
