#pragma once
// The worst that a finding does now, by a table of rules.

#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// The finding must be a problem.
WeighedHarm harmOfProblem(const Finding& problem);

/// The number of records that a start of the cluster discards according to this finding about replicas, or 0.
std::int64_t discardedByElection(const Finding& finding);

/// Whether a start loses whole topics because of it, through the metadata log or an empty broker that must be elected.
bool endangersWholeTopics(const Finding& problem);

} // namespace core
