#pragma once
// An account says what became of each offset of a replica, from 0 to the highest that any of its files names. Users see
// it as the offset summary. It consists of ranges and counts, so it does not grow with the log. make_account.h computes
// it; findings, the verdict and the answers read it.

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/diagnosis/offsets/affected_records.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

/// What became of an offset.
enum class OffsetState : std::uint8_t {
    Deleted,    // below the log start offset
    Readable,   // in valid batches, also behind a place where consumers stop
    Present,    // in a file that was not read
    Tiered,     // only in tiered storage
    Compacted,  // removed by the log cleaner
    Skipped,    // never used: the offsets of the batches jump over them
    GivenUp,    // a repair announced their loss
    NotSent,    // in a .log file that the broker has, and that this copy of its files leaves out
    Corrupt,    // the bytes in their place hold no valid batch
    Unreadable, // the disk fails to read the bytes in their place
    Missing     // nothing explains why they are gone
};

/// All states, from the least to the most serious. Summaries list them in this order.
inline constexpr std::array kOffsetStates{OffsetState::Deleted,    OffsetState::Readable,  OffsetState::Present,
                                          OffsetState::Tiered,     OffsetState::Compacted, OffsetState::Skipped,
                                          OffsetState::GivenUp,    OffsetState::NotSent,   OffsetState::Corrupt,
                                          OffsetState::Unreadable, OffsetState::Missing};

/// Whether `a` comes before `b` in kOffsetStates.
bool isLessSerious(OffsetState a, OffsetState b);

/// Whether offsets in this state are a problem, because nothing explains why they have no valid batch.
constexpr bool isDamage(OffsetState state)
{
    return state == OffsetState::Corrupt || state == OffsetState::Unreadable || state == OffsetState::Missing;
}

/// Whether the records are absent although Kafka has neither removed nor uploaded them.
constexpr bool isLostOrNotSent(OffsetState state)
{
    return isDamage(state) || state == OffsetState::GivenUp || state == OffsetState::NotSent;
}

/// Whether this is one of the states of a plain log, which has no gap to explain.
constexpr bool isDeletedOrOnDisk(OffsetState state)
{
    return state == OffsetState::Deleted || state == OffsetState::Readable || state == OffsetState::Present;
}

/// A file or a fact that shows that offsets existed, or what became of them.
struct Witness {
    enum class Kind : std::uint8_t {
        // The log goes on after the gap:
        NextBatch,
        SegmentName,
        // A file of a segment whose .log file is gone:
        OffsetIndex,
        TimeIndex,
        TxnIndex,
        Snapshot,
        // A .log file that has lost batches:
        EmptiedSegment, // it is empty, and its indexes are not
        CutSegment,     // its time index reaches beyond it
        // Facts from outside the segments:
        HighWatermark,
        RecoveryPoint,
        LeaderEpochs,
        LastUpload,
        OtherReplica,
        Journal, // of a repair that accepted the loss
        OpenGap, // in the journal of a repair that replaced the files which showed the loss
        // Facts that speak against compaction as the cause of a gap:
        CleanupPolicy,
        NoOverride,  // the cluster metadata has no cleanup.policy for the topic
        SequenceGap, // in a producer's sequence numbers
        NullKey,     // an earlier record has no key, so the cleaner would have removed it
        RepeatedKey, // an earlier key occurs twice, so the cleaner would have removed the older record
        NotCleaned   // the cleaner's checkpoint is lower
    };
    Kind kind = Kind::NextBatch;
    Offset offset = {}; // the one that the witness names; of a file, the base offset in its name

    /// Whether this is an index or a producer snapshot without a .log file.
    bool isOrphan() const;
    /// The name of the file. Empty if the witness is no file of a segment.
    std::string fileName() const;
    friend bool operator==(const Witness&, const Witness&) = default;
};

/// Consecutive offsets in one state, with the evidence for it. This is the one description of which offsets a replica
/// lacks, and why.
struct AccountRange {
    /// Where the range lies in the log.
    enum class Location : std::uint8_t { Beginning, InSegment, BetweenSegments, End };
    /// The one unknown fact that would explain a missing range, as in "missing unless compaction removed them".
    /// NotCopied is the suspicion that only the newest segments were copied. OffsetState::NotSent is no suspicion.
    enum class Unless : std::uint8_t { Nothing, Compacted, NotCopied };

    OffsetSpan offsets = {};
    OffsetState state = OffsetState::Missing;
    Location location = Location::InSegment;
    Unless unless = Unless::Nothing;
    bool inferred = false;       // the state is likely, but not proven. In a readable range this refers to `holeState`
    bool uploaded = false;       // tiered storage has these offsets
    bool onOtherReplica = false; // another replica has them intact
    bool correctable = false;    // a header field or one bit is wrong, and the right value is known
    /// A readable range can have offsets without a record that are too many to list, mostly after compaction. This is
    /// their number, and `holeState` their state.
    std::int64_t holes = 0;
    OffsetState holeState = OffsetState::Compacted;
    /// The times of the intact neighbours; nothing if there is none, or if they are out of order.
    std::optional<TimestampMs> writtenAfter = {};
    std::optional<TimestampMs> writtenBefore = {};
    std::vector<Witness> witnesses = {};
    bool inConfluentTier = false; // tiered in Confluent's own format, so no upload can be verified
    /// Its records, as the list of affected records counts them. Only listed_account.h sets this.
    std::optional<RecordCount> listed = {};

    /// The first witness of this kind, or null.
    const Witness* witness(Witness::Kind kind) const;
    bool hasCopy() const { return onOtherReplica || uploaded; }
    /// Whether the range is corrupt or missing, in whole or in part.
    bool isUnexplained() const { return isDamage(state) || isDamage(holeState); }
    friend bool operator==(const AccountRange&, const AccountRange&) = default;
};

struct Account {
    std::vector<AccountRange> ranges = {}; // in order and without a gap, from offset 0
    bool byRetention = false;              // retention has deleted the beginning; otherwise DeleteRecords may have
    bool onlyRecords = false;              // each offset was a record, as there are no markers and no compaction
    /// DeleteRecords may have deleted these too (core/storage/segment/possibly_deleted.h). They keep their state in
    /// `ranges`.
    OffsetSpan possiblyDeleted = {};

    Offset logStart() const;
    /// The offset after the last range.
    Offset end() const { return ranges.empty() ? Offset{} : ranges.back().offsets.to; }
    /// The range that has this offset. Null beyond the end.
    const AccountRange* at(Offset offset) const;
    /// The number of offsets in this state, including the holes of readable ranges.
    std::int64_t count(OffsetState state) const;
    /// Splits ranges at both ends of `span`, and returns those inside. Nothing is removed. Beyond the end, offsets are
    /// added as missing. The next call invalidates the pointers.
    std::vector<AccountRange*> cutOut(OffsetSpan span);
    friend bool operator==(const Account&, const Account&) = default;
};

/// The offsets of the ranges for which `holds` is true.
OffsetSet offsetsWhere(const Account& account, const std::function<bool(const AccountRange&)>& holds);
/// The offsets of the ranges in this state. Holes count with the readable range around them.
OffsetSet offsetsIn(const Account& account, OffsetState state);

struct GroupTable;

/// The account of a replica in a case.
struct ReplicaAccount {
    std::size_t logDir = 0;
    std::size_t input = 0;
    std::string name = {}; // as in the input: "broker-1/orders-0"
    Account account = {};
    std::shared_ptr<const GroupTable> groups = {}; // of its cluster, if the check has read them
};

} // namespace core
