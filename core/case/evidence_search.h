#pragma once
// Searches a folder or an archive for evidence.

#include "core/case/case_evidence.h"

namespace core {

/// Adds the logs of brokers, the settings and the file lists at any depth below `top`. What the search could not read
/// or had to leave out is added to CaseEvidence::unread.
void addEvidenceIn(CaseEvidence& evidence, const Directory& top, const RunContext& context);

} // namespace core
