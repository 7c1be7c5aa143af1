#pragma once
// A change commits the planned bytes, or nothing. Stamps cannot ensure that: rot changes no time, and what a plan
// copies is a mapping of the replica, whose lost pages read as zeros. So each step has a fingerprint of what it writes
// and one of what it discards. The staged file must match the first, and the backup the second.

#include "core/change/plan.h"

namespace core {

/// Takes the fingerprints now, for a plan that is going to wait for its confirmation. Planning leaves that out, since
/// most plans are only shown. Those that fail here are left to the executor, which reports why.
void recordContents(RepairPlan& plan, const RunContext& context);

// These two return the recorded fingerprint, or else take it.

/// Of what a Write step writes. Refused if its source has lost pages, or if copied batches are no longer intact.
Result<Fingerprint> fingerprintOfWritten(const PlanStep& step, const RunContext& context);
/// Of the bytes that a step overwrites, truncates or deletes. Nothing if there are none.
Result<std::optional<Fingerprint>> fingerprintOfDiscarded(const PlanStep& step, const std::string& root,
                                                          const RunContext& context);

/// Writes the bytes of a Write step to `temporary`, and reads them back. Refused unless they are the `planned` ones.
Status stageContent(const PlanStep& step, const Fingerprint& planned, const std::string& root,
                    const std::string& temporary, const RunContext& context);

} // namespace core
