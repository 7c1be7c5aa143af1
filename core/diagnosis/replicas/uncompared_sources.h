#pragma once
// What was not compared is unknown. Whoever is about to say that no broker has some records, or to accept their loss,
// asks here first what else may have them: the verdict, the steps, the planner and the text of a plan.

#include "core/case/case.h"
#include "core/diagnosis/offsets/account.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"

namespace core {

/// A file with valid batches at offsets that a replica lacks, which no comparison has used. Examples are a backup or a
/// rotated copy beside the segment, a .log.deleted or .nfs file, and a segment of a replica that could not be surveyed.
struct UncomparedFile {
    enum class Kind : std::uint8_t {
        Batches,     // it has such a batch
        SetAsideDir, // it is a -stray or -delete directory with a file that has one
        Unread       // it is named after a segment with lacking offsets, and cannot be read or unpacked
    };
    Kind kind = Kind::Batches;
    std::size_t logDir = 0;
    std::string entry = {};  // its path in that log dir
    std::string path = {};   // as it is on disk, or as messages show it if it is in an archive
    Offset firstOffset = {}; // the first lacking one that it has, or may have
};

/// All that may have records which one replica lacks, and was not compared with it.
struct UncomparedSources {
    /// The other brokers with this partition whose records are not in the case. Nothing if the assignment is unknown.
    std::optional<std::vector<std::int32_t>> brokers = {};
    /// The other brokers that are in the case without some segments of the partition.
    std::vector<std::int32_t> brokersWithUnsentSegments = {};
    bool hasOwnUnsentSegments = false;
    std::optional<UncomparedFile> file = {}; // the first that was found

    /// Whether every replica is known and was compared, so that no broker has the records.
    bool isNone() const;
    /// Says in whole sentences what to compare first, if the case itself shows such a source. --accept-loss does not
    /// overrule that: it only vouches for brokers that are not in the case. Empty if there is no such source.
    Text whyLossIsUnproven(const std::string& partition) const;
};

/// Returns the offsets that the replica in this log dir lacks, and that nothing at hand can bring back. `account` is
/// that of the replica, and `surveyed` the comparison that it was part of. Each is null if there is none.
OffsetSet offsetsWithoutSource(std::size_t logDir, const Account* account, const SurveyedPartition* surveyed);

/// Looks for sources of the `lacking` offsets. Only files that are no part of a compared log are read. `surveyed` tells
/// which replicas were compared; if it is null, all were.
UncomparedSources uncomparedSourcesOf(const Case& subject, const ReplicaKey& replica, const OffsetSet& lacking,
                                      const SurveyedPartition* surveyed);

} // namespace core
