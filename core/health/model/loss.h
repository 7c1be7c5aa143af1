#pragma once
// The one figure for a loss: which offsets of each partition are gone already, and which a start discards. The
// headline, `preview`, the report, the JSON output and the window's banner all read it from here. loss_words.h has its
// sentences, and case_loss.h computes it from the accounts, the outcomes of the replicas and the predicted startup.

#include <string>
#include <vector>

#include "core/offsets/offset_set.h"

namespace core {

/// Some records of one partition, counted once however many replicas are concerned.
struct LostRecords {
    OffsetSet offsets = {};
    /// Mostly the size of `offsets`. It is more if a log has more corrupt places than its account lists, or batches
    /// that repeat offsets. It is less if compaction has left gaps, or a repair can write a lost marker again.
    std::int64_t count = 0;
};

struct PartitionLoss {
    /// What makes a start discard records.
    enum class Cause : std::uint8_t {
        Recovery,        // the broker truncates its log when it loads it
        UncleanRecovery, // it does so after an unclean shutdown, and the kind of the last shutdown is unknown
        Election         // replicas truncate their logs to follow the one that is elected
    };

    std::string partition = {}; // "orders-0"

    // Gone already. No offset is in two of these.
    LostRecords missing = {};   // corrupt or missing, and nothing in the case brings them back
    LostRecords suspected = {}; // likewise, but the files only suggest it
    LostRecords givenUp = {};   // the journal of a repair records their loss

    /// In the logs now, and not after a start. Log recovery also removes the corrupt batch at which it truncates, so
    /// that batch counts here and in `missing`. The two figures are never added.
    LostRecords discarded = {};
    std::int64_t intactDiscarded = 0; // those of `discarded` that can be read now
    bool discardsAtMost = false;      // the count of `discarded` is an upper bound
    Cause cause = Cause::Recovery;
    bool isAcknowledged = false; // an election discards records that were certainly acknowledged

    bool onlyRecords = false; // no offset was a transaction marker or compacted, so a count of offsets is exact
    bool isFinal = false;     // every replica was read, so only a backup can have what is `missing`

    bool mayBeHeldOpen = false; // a running broker may still have it in deleted files
};

/// Records at the end of a replica that a crash has destroyed, beyond all that its checkpoints vouch for. Those are
/// seconds old, so the records may have been acknowledged. No other replica in the case has them.
struct DestroyedEnd {
    std::size_t logDir = 0;
    std::string partition = {};
    /// Up to the furthest that any file shows. Empty if only unreadable bytes suggest that there were records.
    OffsetSpan offsets = {};
    std::int64_t readable = 0; // though unverified
    bool hasCorruptBytes = false;
    bool mayBeLiveCopy = false; // which would look the same
};

/// Selects one of the four figures, as in `&PartitionLoss::missing`.
using LossKind = LostRecords PartitionLoss::*;

struct Loss {
    std::vector<PartitionLoss> partitions = {};   // by name; only those with a figure
    std::vector<DestroyedEnd> destroyedEnds = {}; // they are in no account, and so not among the missing records

    /// The sum over all partitions. It stops at INT64_MAX.
    std::int64_t total(LossKind kind) const;
    /// Null if the partition has no figure.
    const PartitionLoss* find(const std::string& partition) const;
    /// Takes these offsets out of what is missing, because a replica from outside the case has them.
    void restore(const std::string& partition, OffsetSpan offsets);
};

} // namespace core
