#pragma once
// Keeps a broker's stop short if its logs take long to read. A full check of 2 TB takes hours, so between the stop and
// the start, commands read only the partitions with a problem and what the startup needs. This is for the files at
// hand; the steps for a host have that shape at every size (host_procedure.h).

#include "core/steps/step_facts.h"
#include "core/steps/step_order.h"

namespace core {

/// The starts of the procedure must not have their proofs yet.
void shortenStop(std::vector<Step>& procedure, std::span<StepBroker> brokers, const CaseFacts& ofCase,
                 const AssessOptions& options);

} // namespace core
