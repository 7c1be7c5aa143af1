#pragma once
// Leaders, in-sync replicas, reassignments and brokers, as kafka-topics.sh has printed them or the metadata log ends.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// One finding for each state, with the first partition that is in it.
std::vector<Finding> checkCluster(const Case& subject);

} // namespace core
