#pragma once
// Gives the findings about corrupt logs and indexes their effects on consumers (core/broker/fetch). Only the segments
// with such a problem are read, so a healthy partition costs nothing.

#include "core/broker/startup/start.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/offsets/account.h"
#include "core/storage/segment/partition.h"

namespace core {

struct ServedReplica {
    const PartitionDir& files;
    const Account& account;
    Release release;
    /// Null if the files are served as they are: the broker runs, would not start, or its startup is not known.
    const PartitionStart* start = nullptr;
    std::vector<Segment> unsent = {}; // the broker has them, but this copy does not
    /// The groups whose committed offset is at least this one.
    std::function<std::vector<std::string>(Offset)> groupsFrom = {};
};

/// A finding gets none if the startup rewrites its segment, or if they cannot be told.
void addConsumerEffects(std::vector<Finding>& findings, const ServedReplica& replica, const RunContext& context);

/// All effects of the finding, and the groups that they may concern. Empty if they were not simulated.
Text consumersText(const Finding& finding);

/// `ofReplica` is a finding of the comparison of replicas. Returns the effects of the first corrupt bytes that the
/// incident has in that replica, or null.
std::shared_ptr<const ConsumerEffects> effectsOnReplica(const FindingAt& at, const Incident& incident,
                                                        const Finding& ofReplica);

/// Whether the finding is about an offset index that misleads fetches by itself, whatever is wrong with its log.
bool misleadsFetches(const Finding& finding);

} // namespace core
