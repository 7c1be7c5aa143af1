#pragma once
// What became of each offset of a replica, from 0 to the highest that a witness names. It consists of ranges and
// counts, so it does not grow with the log. make_account.h computes it; findings, the verdict and the answers read it.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/offsets/offset_set.h"

namespace core {

enum class OffsetState : std::uint8_t {
    Deleted,  // below the log start offset
    Readable, // in valid batches, also behind a place where consumers stop
    Present,  // in a file that was not read
    Tiered,
    Compacted,
    GivenUp, // a repair announced their loss
    NotSent,
    Corrupt,
    Missing
};

/// A file or a fact that shows that offsets existed, or what became of them.
struct Witness {
    enum class Kind : std::uint8_t {
        NextBatch,
        SegmentName,
        OffsetIndex, // these four have no .log file
        TimeIndex,
        TxnIndex,
        Snapshot,
        EmptiedSegment, // its .log file is empty, and its indexes are not
        CutSegment,     // its time index reaches beyond its .log file
        HighWatermark,
        RecoveryPoint,
        LeaderEpochs,
        LastUpload,
        OtherReplica,
        Journal,
        // Against compaction:
        CleanupPolicy,
        NoOverride, // the cluster metadata has no cleanup.policy for the topic
        SequenceGap,
        NullKey,
        RepeatedKey,
        NotCleaned // the cleaner's checkpoint is lower
    };
    Kind kind = Kind::NextBatch;
    Offset offset = {};

    bool isOrphan() const { return kind >= Kind::OffsetIndex && kind <= Kind::Snapshot; }
    /// Empty if it is no file of a segment.
    std::string fileName() const;
    friend bool operator==(const Witness&, const Witness&) = default;
};

struct AccountRange {
    enum class Site : std::uint8_t { Beginning, InSegment, BetweenSegments, End };
    /// The one unknown fact that would explain a missing range.
    enum class Unless : std::uint8_t { Nothing, Compacted, NotCopied };

    OffsetSpan offsets = {};
    OffsetState state = OffsetState::Missing;
    Site site = Site::InSegment;
    Unless unless = Unless::Nothing;
    bool inferred = false;       // of a readable range: the state of its holes is
    bool uploaded = false;       // tiered storage has it
    bool onOtherReplica = false; // intact
    bool correctable = false;    // a header field or one bit is wrong, and the right value is known
    /// Of a readable range, the offsets without a record that are not listed one by one.
    std::int64_t holes = 0;
    OffsetState holeState = OffsetState::Compacted;
    /// The times of the intact neighbours; nothing if there is none, or if they are out of order.
    std::optional<TimestampMs> writtenAfter = {};
    std::optional<TimestampMs> writtenBefore = {};
    std::vector<Witness> witnesses = {};

    const Witness* witness(Witness::Kind kind) const;
    bool hasCopy() const { return onOtherReplica || uploaded; }
    /// Corrupt or missing, in whole or in part.
    bool isUnexplained() const { return state >= OffsetState::Corrupt || holeState >= OffsetState::Corrupt; }
};

struct Account {
    std::vector<AccountRange> ranges = {}; // in order and without a gap, from offset 0
    bool byRetention = false;              // otherwise a request may have deleted the beginning
    bool onlyRecords = false;              // without markers and compaction, each offset was a record

    Offset logStart() const;
    Offset end() const { return ranges.empty() ? Offset{} : ranges.back().offsets.to; }
    /// Null beyond the end.
    const AccountRange* at(Offset offset) const;
    std::int64_t count(OffsetState state) const;
    /// Splits ranges at both ends of `span`, and returns those inside. Beyond the end, offsets are added as missing.
    std::vector<AccountRange*> cutOut(OffsetSpan span);
};

OffsetSet offsetsWhere(const Account& account, const std::function<bool(const AccountRange&)>& holds);
OffsetSet offsetsIn(const Account& account, OffsetState state);

/// The account of a replica in a case.
struct ReplicaAccount {
    std::size_t logDir = 0;
    std::size_t input = 0;
    std::string name = {}; // as in the input: "broker-1/orders-0"
    Account account = {};
};

} // namespace core
