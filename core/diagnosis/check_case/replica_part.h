#pragma once
// Cuts the answer about one replica out of the assessment of a case, so that it need not be checked again.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// The share of one replica in the totals of an assessment.
struct ReplicaShare {
    std::size_t logDir = 0;
    StartOutlook outlook;
    CheckScanned scanned;
};

/// The findings, incidents and steps that concern the replica `dir`, with the names that they have in its log dir.
Assessment partOfReplica(const Case& subject, const Assessment& whole, const std::string& dir,
                         const ReplicaShare& share);

/// Makes the paths in each finding relative to its log dir: "broker-1/orders-0" becomes "orders-0".
void useNamesOfLogDirs(std::vector<Finding>& findings, const Case& assessed);

} // namespace core
