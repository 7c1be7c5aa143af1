#pragma once
// Which records of a partition directory no broker of the case could serve from another directory. It reads only the
// ends of the logs, and a few records where they overlap.

#include "core/base/tri.h"
#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

struct UniqueRecords {
    /// No: it has no records, or a log dir that may be in use has them too. Unknown: a log could not be read to its
    /// end, or two logs could not be compared.
    Tri exist = Tri::No;
    OffsetSpan offsets = {}; // none of them lies below these; more can follow if the log end is unknown
    std::uint64_t logBytes = 0;
    bool hasNamesake = false;      // such a log dir has the partition
    bool isOfOtherTopic = false;   // that one has another topic ID
    bool areOffsetsReused = false; // that one has other records at these offsets
};

class UniqueRecordsFinder {
public:
    /// The case must outlive this object.
    explicit UniqueRecordsFinder(const Case& subject)
        : case_(subject)
    {
    }

    /// From now on, this directory does not count as a copy of any other.
    void leaveOut(std::size_t logDir, const std::string& dir) { leftOut_.emplace(logDir, dir); }

    UniqueRecords in(std::size_t logDir, const std::string& dir);

private:
    std::optional<PartitionDir> open(std::size_t logDir, const std::string& dir);
    bool mayServeInPlaceOf(std::size_t other, std::size_t logDir, const std::string& dir) const;

    const Case& case_;
    std::map<std::size_t, std::shared_ptr<const RootState>> roots_;
    std::set<std::pair<std::size_t, std::string>> leftOut_;
};

/// Compares the last record below `end` that both logs have. It tries a few offsets, to get past gaps and markers.
Tri areSameLogBelow(const PartitionDir& one, const PartitionDir& other, Offset end);

/// Whether the partition has a replica on another broker, or the metadata log another voter.
Tri hasOtherReplica(const Case& subject, std::size_t logDir, const std::string& dir);

/// Takes the advice about other replicas or voters out of a fix if there are none (FixSpec::ifAlone).
void dropAdviceAboutPeers(Finding& finding, const Case& subject);

/// Also true of a partition directory that cannot be read.
bool listsPartitionDir(const CaseLogDir& logDir, const std::string& dir);

/// The live partition directories of a log dir, without Kafka's internal topics.
std::vector<std::string> userPartitionsIn(const Directory& logDir);

} // namespace core
