#pragma once
// The sums of the affected records (core/offsets/affected_records.h) that a headline or a banner states: what is gone
// already, and what a start discards. list_affected.h adds them up, and loss_words.h has their sentences.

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
        UncleanRecovery, // it does so after a crash, and the broker runs or its last shutdown is unknown
        Election         // replicas truncate their logs to follow the one that is elected
    };

    std::string partition = {}; // "orders-0"

    // Gone already. No offset is in two of these.
    LostRecords missing = {};   // corrupt or missing, and nothing in the case brings them back
    LostRecords suspected = {}; // likewise, but the files only suggest it
    LostRecords givenUp = {};   // the journal of a repair records their loss
    LostRecords destroyed = {}; // by a crash, above the checkpointed high watermark; a lower bound

    /// In the logs now, and not after a start. Log recovery also removes the corrupt batch at which it truncates, so
    /// that batch counts here and in `missing`. The two figures are never added.
    LostRecords discarded = {};
    std::int64_t intactDiscarded = 0; // those of `discarded` that can be read now
    bool discardsAtMost = false;      // the count of `discarded` is an upper bound
    Cause cause = Cause::Recovery;
    bool isAcknowledged = false; // an election discards records that were certainly acknowledged

    bool onlyRecords = false; // no offset was a transaction marker or compacted, so a count of offsets is exact
    bool isFinal = false;     // every replica was read, so only a backup can have what is `missing`

    /// Whether all that a start discards is destroyed already, so that it is no figure of its own.
    bool discardsOnlyDestroyed() const;
};

/// Selects one of the figures, as in `&PartitionLoss::missing`.
using LossKind = LostRecords PartitionLoss::*;

struct Loss {
    std::vector<PartitionLoss> partitions = {}; // by name; only those with a figure

    /// The sum over all partitions. It stops at INT64_MAX.
    std::int64_t total(LossKind kind) const;
    /// Null if the partition has no figure.
    const PartitionLoss* find(const std::string& partition) const;
    /// The figures for a text, which must not count a record both as destroyed and as discarded.
    Loss withoutDiscardOfDestroyed() const;
    /// Takes these offsets out of what is missing, because a replica from outside the case has them.
    void restore(const std::string& partition, OffsetSpan offsets);
};

} // namespace core
