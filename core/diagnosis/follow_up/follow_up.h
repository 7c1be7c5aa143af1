#pragma once
// Records that an earlier fault has cost or may have cost, although the files no longer show it. A follow-up is no
// problem and changes no exit code: nothing is left to repair, but somebody may have to be told.

#include "core/base/result.h"
#include "core/base/text.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// What one event did to the records of one replica.
struct FollowUp {
    /// What shows it, from the best informed to the least.
    enum class Source : std::uint8_t {
        Repair,         // the journal of a repair
        EarlierArchive, // of the same broker
        ServerLog,      // a startup has truncated the log, or found it shorter
        OlderFiles      // other nodes have seen the broker at work after its files were last written
    };

    Source source = Source::Repair;
    std::optional<TimestampMs> time = {}; // of the repair, the archive, the startup or the files
    std::size_t logDir = 0;               // of the case
    AffectedPartition records = {};       // only those that still need the follow-up; it may have just an open end

    // Only of a repair:
    Text done = {};           // "Rebuilt 00000000000000001700.index."
    std::string journal = {}; // its path; empty if it is on another host
    Text correction = {};     // "The entry for offset 1981 now points to ..."; mostly empty

    bool canBeMarkedAsDone() const { return !journal.empty(); }
};

/// A finished change that was not undone. It is listed even if it needs no follow-up.
struct PastRepair {
    TimestampMs time = {};
    std::string host = {};                  // only in merged results; escaped
    std::vector<std::string> problems = {}; // the ids of the findings that it was made for, as far as they are known
    Text done = {};
    Text outage = {};              // where fetches could fail until then; that has cost no records
    std::int64_t savedRecords = 0; // that it corrected, or restored from another replica
};

struct FollowUps {
    std::vector<FollowUp> open = {};
    std::vector<PastRepair> repairs = {};
    /// What repairs have given up, and no replica has again, in one entry for each partition. Unlike a follow-up, this
    /// outlasts retention and "Mark as done".
    AffectedRecords accepted = {};

    /// Returns those of one replica, newest first. `partition` is the name of its directory.
    std::vector<FollowUp> of(std::size_t logDir, const std::string& partition) const;
};

/// What the records of an entry mean to their owners. Worst first.
enum class Aftermath : std::uint8_t {
    Lost,
    LostOnThisReplica,
    ProbablyLost,
    MaybeKeysWithoutValue,
    MaybeSkipped,
    MaybeReadThoughAborted,
    None
};
Aftermath aftermathOf(const AffectedEntry& entry);

/// Several replicas and several sources can show the same records. This keeps them only in the best informed follow-up.
std::vector<FollowUp> countedOnce(std::vector<FollowUp> followUps);

/// Ends a follow-up that canBeMarkedAsDone(). It writes beside the journal, and never in a log dir. A case learns of
/// it through Case::readChanges().
Status markAsDone(const FollowUp& followUp);

} // namespace core
