#pragma once
// What one replica's files and settings say about the deletion of its oldest records. Alone, these facts prove nothing.
// core/diagnosis/replica_states/early_deletion.h holds those of all replicas against each other.

#include "core/base/run_context.h"
#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

class Case;
struct ClusterState;

/// A time in which a replica had a tighter retention than before or since, as when a topic is purged.
struct Purge {
    TimestampMs dueBefore = {}; // the records with an earlier timestamp were due for deletion
    TimestampMs changedAt = {}; // when the setting was made, or else when it ended
};

struct RetentionFacts {
    /// The broker serves nothing below this offset. The leader epochs follow it sooner than the checkpoint does.
    Offset logStart = {};
    /// The broker seems to have last run without the segments below this offset, which were put back since.
    std::optional<Offset> putBackBelow = {};

    // The topic's settings on this broker:
    std::int64_t retentionMs = -1; // -1 if records never expire
    bool onlyCompacts = false;     // Kafka then also refuses DeleteRecords
    bool mayDeleteBySize = false;  // the log is as large as retention.bytes, or may have been before it was compacted
    bool knowsTimeLimit = false;   // otherwise Kafka's default is assumed, and the real limit may be lower
    bool knowsSizeLimit = false;

    /// The first record in the files that will not expire soon, even if it lies below `logStart`.
    std::optional<Offset> firstKept = {};
    TimestampMs firstKeptTime = {};

    /// Of the purges that the metadata log or the broker's server log shows, the one that reached furthest.
    std::optional<Purge> purge = {};
    /// The same as Purge::dueBefore for all brokers that the history names, since each can have its own defaults.
    std::optional<TimestampMs> dueOnAnyBroker = {};
    /// The first record in the files that is not older than that, or the log end.
    std::optional<Offset> firstUnpurged = {};

    // By the broker's own clock:
    std::optional<TimestampMs> lastRun = {};
    std::optional<TimestampMs> startUnchangedSince = {}; // `logStart` has not moved after this time
    /// By the controller's clock: the last record in the broker's copy of the cluster metadata.
    std::optional<TimestampMs> metadataTime = {};
};

/// Returns all facts but `firstKept` and `putBackBelow`, and reads no segment. Nothing for a log whose first offsets
/// can rightly be gone at any time: a tiered one, or the metadata log. Nothing either for a replica without segments.
///
/// `topicKnown` says that `settings` has all the topic's own settings.
std::optional<RetentionFacts> retentionFactsOf(const PartitionDir& partition, const Settings& settings, bool topicKnown,
                                               std::optional<TimestampMs> metadataTime);

/// Sets `purge` and `dueOnAnyBroker`. `cluster` is the newest metadata; null: that of the broker.
void findPurges(RetentionFacts& facts, const PartitionDir& partition, const Case& openedCase, std::size_t logDir,
                const ClusterState* cluster = nullptr);

/// Sets `firstKept` and its time, as of `now`, and `firstUnpurged`.
void findFirstKeptRecord(RetentionFacts& facts, const PartitionDir& partition, TimestampMs now,
                         const RunContext& context);

} // namespace core
