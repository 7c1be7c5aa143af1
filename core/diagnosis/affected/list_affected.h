#pragma once
// Makes the list of affected records (core/diagnosis/offsets/affected_records.h) for an assessment.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Sets Verdict::affectedList from the findings, accounts, compared replicas and outlook. Of the
/// logs, it reads only the ends that a crash has damaged. affected_details.h and state_after.h complete the list.
void listAffected(Assessment& assessment, const Case& subject, const RunContext& context);

} // namespace core
