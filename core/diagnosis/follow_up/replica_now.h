#pragma once
// Neither a journal nor a server log learns what becomes of a replica later. So each follow-up is held against the
// files as they are now, which can show that its records are back, have expired, or are still a problem.

#include <map>

#include "core/diagnosis/follow_up/follow_up.h"
#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// The place from which a log has lost its records. New ones get their offsets.
struct LogCut {
    Offset at = {};
    std::optional<std::int32_t> lastEpoch = {}; // the newest leader epoch before the loss
    bool mayHaveNewRecords = true;              // the broker has run since
};

struct ReplicaNow {
    PartitionDir files;
    const Account& account;
    const Broker& broker;
    const AffectedPartition* affected = nullptr; // by the present problems
    Tri isReplicated = Tri::Unknown;

    /// A topic that was deleted and created again has a directory of the same name. An empty ID fits any.
    bool isOfTopic(const std::string& topicId) const;
    /// The offset after the last batch that is at hand.
    Offset endOfBatches() const;
    /// Where the first leader after the loss began to write. Nothing if the files show none.
    std::optional<Offset> startOfNextLeader(const LogCut& cut) const;
    /// An entry for offsets that are gone from this replica.
    AffectedEntry goneEntry(OffsetSpan offsets) const;

    /// Leaves only what still needs a follow-up, and tells whether anything does.
    bool narrow(AffectedPartition& records, const std::optional<LogCut>& cut) const;
};

/// The offsets at which the replica has the records that it had before the loss.
OffsetSet returnedOffsets(const ReplicaNow& now, const std::optional<LogCut>& cut);

/// When the broker last wrote its high watermarks, which it does every five seconds.
std::optional<TimestampMs> timeOfCheckpointIn(const RootState& root);

/// The replicas that an assessment has checked.
class ReplicasNow {
public:
    ReplicasNow(const Case& subject, const Assessment& assessment);

    /// Lists the replica's directory. Nothing if it was not checked, or is the metadata log, which no client reads.
    std::optional<ReplicaNow> find(std::size_t logDir, const std::string& dir);
    /// Null if the root files cannot be read.
    std::shared_ptr<const RootState> rootOf(std::size_t logDir);

private:
    Tri isReplicated(const Broker& broker, const std::string& dir) const;

    const Case& case_;
    const Assessment& assessment_;
    // Both are filled on demand, since most cases have no follow-up.
    std::map<std::pair<std::size_t, std::string>, const Account*> accounts_;
    std::map<std::size_t, std::shared_ptr<const RootState>> roots_;
};

} // namespace core
