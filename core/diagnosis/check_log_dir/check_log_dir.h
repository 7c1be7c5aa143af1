#pragma once
// Checks the log dirs of one broker for assess(): their root files, what only shows across partitions and log dirs, and
// every partition in view (health checks 9 to 12). Partitions are looked at one after the other, and of each no more
// than a few names is kept, so that thousands take no more memory than one.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

struct BrokerChecked {
    CheckScanned scanned;
    StartOutlook outlook;
    Coverage coverage;
    std::optional<Error> error = {}; // Cancelled, or the first that could not be read
    bool hasSkippedStartup = false;  // of some partition, as a glance does
};

using ReplicaNames = std::set<std::pair<std::size_t, std::string>>; // log dir and partition dir

/// The findings that `events` get have their log dir, and the names that they have there. What startup takes from the
/// `refetched` replicas comes back from their leaders, so the outlook does not count it.
BrokerChecked checkBroker(const Case& subject, const Broker& broker, const AssessOptions& options,
                          const ReplicaNames& refetched, const RunContext& context, const AssessEvents& events);

} // namespace core
