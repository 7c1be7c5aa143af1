#pragma once
// What an answer may claim, given the files that were read. "No damage" and "no such problem" need the files that they
// are about. "Lost for good" and "only a backup" need every replica. All who say such a thing ask here first. The
// offsets that "cannot be restored" come from the accounts, which have a state for what was not sent.

#include "core/case/log_messages/log_values.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/replicas/uncompared_sources.h"

namespace core {

/// Whether the finding says that files of its broker were not sent.
bool saysNotSent(const Finding& finding);

/// Whether the findings show that all files of the broker were sent and have no problem. The caller must know that
/// the check has read all files at hand.
bool showBrokerIntact(std::span<const Finding> findings, const Case& subject, const Broker& broker);

/// Returns what may have the records that the finding's replica lacks, and was not compared with it.
UncomparedSources uncomparedSourcesOf(const Case& subject, const Assessment& assessment, const Finding& finding);

/// Asks uncomparedSourcesOf() once for each replica. That lists its directory and goes through its account, and a
/// replica can have thousands of findings. The arguments must outlive this object, and their files and accounts stay.
class UncomparedSourcesCache {
public:
    UncomparedSourcesCache(const Case& subject, const Assessment& assessment)
        : case_(subject)
        , assessment_(assessment)
    {
    }

    UncomparedSources of(const Finding& finding);

private:
    const Case& case_;
    const Assessment& assessment_;
    std::map<ReplicaKey, UncomparedSources> byReplica_;
};

/// Whether every replica of the finding's partition is known and was read, so that no other can have what it lacks.
bool wereAllReplicasRead(const Case& subject, const Assessment& assessment, const Finding& finding);

/// A partition of a log dir in the case, or one of its segments, that was not sent.
struct UnsentPlace {
    std::size_t logDir = 0;
    std::string dir = {};
    std::optional<Offset> segment = {}; // nothing: the partition as a whole
};

/// Returns what was not sent of the place that a log line names. If that is not empty, the files cannot refute the
/// line. For a line that names no partition, the first one that was not sent stands for all.
std::vector<UnsentPlace> unsentAt(const Case& subject, const LogPlace& place);

} // namespace core
