#pragma once
// The one list of the records that a fault concerns. core/diagnosis/affected makes it. Headlines, `preview`, plans,
// reports, the window, JSON and the journal only show it.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/diagnosis/offsets/offset_set.h"
#include "core/diagnosis/offsets/record_count.h"

namespace core {

/// Worst first. An offset has only the first state that applies to it. affected_names.h has the names and colours.
enum class RecordState : std::uint8_t {
    Gone,        // no replica has them, and their bytes are absent or overwritten
    Unreadable,  // no other replica has them, and the disk fails to read their bytes
    Corrupt,     // no replica has them, and it was not examined whether their bytes can be decoded
    Unverified,  // their bytes can be decoded, but no checksum covers them
    Unproven,    // the files only suggest that they are missing
    GivenUp,     // a repair has accepted their loss
    Discardable, // a start can discard them
    Lacked,      // missing or corrupt on a replica, but not lost
    Correctable, // the right value of the wrong field, bit or file name is known
    Diverged,
    Blocked,    // by an open transaction
    Skipped,    // intact, but a fault of the log makes consumers pass over them
    Misindexed, // intact, but a wrong index keeps them from consumers, or shows them although they were aborted
    // These are only listed if the steps remove them:
    Undecodable, // although their checksum is valid
    Repeating,   // in batches that repeat earlier offsets, so the entry has none
    Intact
};

/// Whether consumers will never get these records from the given files.
constexpr bool isLost(RecordState state)
{
    return state <= RecordState::GivenUp;
}

/// The state of records after the steps or a plan.
enum class StateAfter : std::uint8_t {
    Unknown, // no simulated step decides it
    Unchanged,
    Saved,
    Refetched,
    Removed,
    Exportable,
    RemovedButExportable,
    Discarded, // the end of a diverged log, which its broker truncates when it follows
    NeedsBackup,
    NeedsReplicaOrBackup,
    NeedsRescue,
    SavedAfterSkip,
    MayNeedRereading, // a wrong index may have kept them from consumers
    MayHaveBeenRead,  // although they were aborted
    ReplacedValues    // likewise, and the log cleaner has removed the older values of their keys
};

/// Whether the records are intact and out of danger afterwards, whatever consumers have missed until then.
constexpr bool endsIntact(StateAfter after)
{
    return after == StateAfter::Saved || after == StateAfter::Refetched || after >= StateAfter::SavedAfterSkip;
}

/// When the records at some offsets were written.
struct DatedSpan {
    OffsetSpan offsets = {};
    std::optional<TimestampMs> first = {};
    std::optional<TimestampMs> last = {};
    bool isOwn = false; // the times are those of its first and last record, and not of the intact neighbours
    friend bool operator==(const DatedSpan&, const DatedSpan&) = default;
};

struct ReplicaOffsets {
    std::size_t logDir = 0; // of the case
    OffsetSet offsets = {};
    friend bool operator==(const ReplicaOffsets&, const ReplicaOffsets&) = default;
};

/// The records of one partition that share a state now and afterwards, counted once for all replicas.
struct AffectedEntry {
    RecordState state = RecordState::Gone;
    OffsetSet offsets = {};
    /// Mostly the size of `offsets`. It is more if not all offsets are known, and less after compaction.
    std::int64_t count = 0;
    CountBound bound = CountBound::Exact;
    StateAfter after = StateAfter::Unknown;
    /// A crash has destroyed them above the checkpointed high watermark. That is seconds old, so they may have been
    /// acknowledged, and more may have followed. New records get these offsets once the broker runs.
    bool isAboveWatermark = false;

    // These take further reads, so only the worst partitions have them.
    std::vector<DatedSpan> written = {};        // one for each range of `offsets`, or one for all if there are many
    std::vector<std::string> groupsBefore = {}; // they have not read past these records; escaped
    std::vector<std::string> groupsPast = {};   // they have, and nothing shows whether they got them; escaped
    OffsetSet committed = {};                   // the offsets of all those groups

    std::vector<ReplicaOffsets> replicas = {}; // where the state applies; not in JSON
    bool isOfDivergedLog = false;              // other replicas can have other records at these offsets; not in JSON
    /// False if the list only names a possible loss, which no figure may state (loss_figures.h); not in JSON.
    bool isInFigures = true;

    RecordCount records() const { return RecordCount(count, bound); }
    bool hasUnknownOffsets() const { return count > offsets.size(); }
    /// The offsets that have this state on the replica in this log dir.
    OffsetSet offsetsOn(std::size_t logDir) const;
    /// The part with these offsets. Its count is 0 if there is none.
    AffectedEntry within(const OffsetSet& wanted) const;
    /// Returns that part, and keeps the rest.
    AffectedEntry take(const OffsetSet& wanted);
    friend bool operator==(const AffectedEntry&, const AffectedEntry&) = default;
};

enum class DiscardCause : std::uint8_t {
    Recovery,        // the broker truncates its log when it loads it
    UncleanRecovery, // it does so after a crash, and the broker runs or its last shutdown is unknown
    Election         // replicas truncate their logs to follow the one that is elected
};

/// What a start truncates. That is more than the Discardable entry, because log recovery also removes the corrupt batch
/// at which it stops, and those records have a worse state.
struct DiscardAtStart {
    OffsetSet offsets = {};
    std::int64_t count = 0;
    std::int64_t intact = 0; // those of them that can be read now
    DiscardCause cause = DiscardCause::Recovery;
    bool isUpperBound = false;
    bool isAcknowledged = false; // all of them, for certain
    bool isDiverged = false;     // they are the diverged end of a replica

    bool isByElection() const { return count > 0 && cause == DiscardCause::Election; }
    friend bool operator==(const DiscardAtStart&, const DiscardAtStart&) = default;
};

struct AffectedPartition {
    std::string name = {};                   // "orders-0", not escaped
    std::vector<AffectedEntry> entries = {}; // worst first; no offset is in two
    std::optional<std::int64_t> intact = {}; // the other records, if they can be counted
    /// Set if a crash may have destroyed any number of records from here on, even if no entry can count some.
    std::optional<Offset> openEnd = {};
    bool assumesCrash = false; // a copy of a running broker would show the same end; not in JSON
    /// Which replica can decode which of the Unverified records; not in JSON.
    std::vector<ReplicaOffsets> decodable = {};
    DiscardAtStart discard = {}; // from the files as they are now; not in JSON
    /// Every replica was read, so only a backup can have the records that are missing; not in JSON.
    bool isLossFinal = false;

    /// Joins the entry to one with the same states, or inserts it in order. Ignores one without records.
    void add(AffectedEntry entry);
    /// How many records it loses now or at a start, and then how many are affected at all.
    std::pair<std::int64_t, std::int64_t> weight() const;
    /// The offsets of all entries.
    OffsetSet offsets() const;
    OffsetSet offsetsIn(RecordState state) const;
    /// Null if the record is not affected.
    const AffectedEntry* at(Offset offset) const;
    friend bool operator==(const AffectedPartition&, const AffectedPartition&) = default;
};

struct AffectedRecords {
    std::vector<AffectedPartition> partitions = {}; // by name; each has an entry or an open end

    /// Null if no record of the partition is affected.
    const AffectedPartition* find(const std::string& partition) const;
    /// The list of only these partitions.
    AffectedRecords ofPartitions(const std::set<std::string>& names) const;
    /// What concerns one replica.
    AffectedRecords onReplica(const std::string& partition, std::size_t logDir) const;
    /// The same without the list around it. It has no entries if nothing does.
    AffectedPartition ofReplica(const std::string& partition, std::size_t logDir) const;
    /// Those first that lose most, now or at a start.
    std::vector<const AffectedPartition*> worstFirst() const;
    friend bool operator==(const AffectedRecords&, const AffectedRecords&) = default;
};

} // namespace core
