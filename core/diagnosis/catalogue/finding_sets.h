#pragma once
// Names for the findings that a rule singles out, where no trait does.

#include "core/case/log_messages/traits.h"

namespace core {

/// They say that the cluster metadata does not give a partition directory to its broker.
inline constexpr FindingSet kNotAssignedHere{Trait::ForeignTopicId, "startup-stray"};
/// What the metadata says while brokers are down.
inline constexpr FindingSet kWaitsForBrokers{.ids = "described-unavailable cluster-reassignment-open"};

inline constexpr FindingSet kCorruptProducerSnapshot{.ids = "psnap-corrupt"};
inline constexpr FindingSet kFailedStartup{.ids = "startup-fails"};
inline constexpr FindingSet kDivergedReplica{.ids = "replica-diverged"};
inline constexpr FindingSet kPutBackSegments{.ids = "replica-starts-earlier"};
inline constexpr FindingSet kAbsentReplica{.ids = "replica-absent"};
inline constexpr FindingSet kEmptyLogDir{.ids = "replica-log-dir-empty"};
inline constexpr FindingSet kLogDirLeftBehind{.ids = "dir-left-behind"};
inline constexpr FindingSet kDuplicatePartition{.ids = "dir-duplicate-partition"};
inline constexpr FindingSet kNoHighWatermark{.ids = "ck-hw-zero"};
inline constexpr FindingSet kCleanerPointLeftBehind{.ids = "ck-cleaner-on-other-disk"};
inline constexpr FindingSet kDisksOfOtherBrokers{.ids = "meta-mismatch"};
inline constexpr FindingSet kLoggedFailure{.ids = "logged-failure"};
inline constexpr FindingSet kFutureTimestamps{.ids = "ts-far-future"};
inline constexpr FindingSet kMayRejectOldMarker{.ids = "pid-epoch-backwards startup-fails"};
inline constexpr FindingSet kOffsetWrittenAgain{.ids = "batch-offset-backwards"};
inline constexpr FindingSet kPreventsRepeat{.ids = "disk-topics-unlimited"};
inline constexpr FindingSet kLargestTopic{.ids = "disk-largest-topic"};
inline constexpr FindingSet kGroupBelowLogStart{.ids = "group-offset-below-start"};
inline constexpr FindingSet kShortLivedProducers{.ids = "producers-short-lived"};
inline constexpr FindingSet kUnpurgedRepartition{.ids = "repartition-not-purged"};
inline constexpr FindingSet kLongAbortedRun{.ids = "txn-long-aborted-run"};

// These bear on the permission to start.
inline constexpr FindingSet kWrongClusterMetadata{
    .ids = "cluster-id-wrong kraft-voters-behind kraft-metadata-reset kraft-topics-lost"};
inline constexpr FindingSet kReplacedVoter{.ids = "kraft-voter-replaced"};
inline constexpr FindingSet kForgottenElection{.ids = "kraft-quorum-state-missing"};
inline constexpr FindingSet kEmptiedPartition{.ids = "dir-empty"};
inline constexpr FindingSet kMissingBeginning{.ids = "seg-first-missing"};
inline constexpr FindingSet kIncompleteReplica{.ids = "replica-incomplete"};
inline constexpr FindingSet kLostLeaderEpochs{.ids = "lepoch-missing-or-empty"};
inline constexpr FindingSet kDeletedAtStartup{.ids = "tmp-deleted"};
inline constexpr FindingSet kJudgedByFacts{.ids = "replica-not-here"};
inline constexpr FindingSet kGroupBeyondEnd{.ids = "group-offset-beyond-end"};
inline constexpr FindingSet kLostLastSegment{.ids = "seg-active-missing"};

/// One fault, which is reported for each segment or, where there are many, for all of them together.
inline constexpr FindingSet kMissingOffsetIndexes{.ids = "idx-missing copy-without-indexes"};

/// The metadata log is corrupt on all voters. Its title names the topics that vanish, which a count of discarded
/// metadata records would only obscure.
inline constexpr FindingSet kTopicsVanish{.ids = "kraft-topics-lost"};

/// If the file that they are about stops the startup, their own sentence says why.
inline constexpr FindingSet kExplainsItsFailure{.ids = "pmeta-empty pmeta-malformed seg-name-not-canonical"};

/// A valid batch does not stand where its offset belongs.
inline constexpr FindingSet kOffsetsOutOfOrder{
    .ids = "batch-offset-backwards batch-offset-below-base batch-offset-overflow batch-overlaps-next-segment"};

/// Consumers fail on batches whose checksum is valid.
inline constexpr FindingSet kUndecodableBatches{.ids = "batch-undecodable batch-count-mismatch legacy-inner-crc"};
/// Of those, each place has the offset of one record, and consumers can read the rest of its batch.
inline constexpr FindingSet kCorruptInnerMessages{.ids = "legacy-inner-crc"};

/// A segment ends in bytes that are more than an unfinished write.
inline constexpr FindingSet kUnreadableLogEnd{.ids = "log-zero-tail log-garbage-after-good"};

/// A group has committed the offset of corrupt bytes.
inline constexpr FindingSet kStuckGroup{.ids = "group-blocked"};
inline constexpr FindingSet kPossiblyStuckGroup{.ids = "group-may-be-blocked"};

/// Findings that rest on owners and modes alone, and so hold although their files could not be read.
inline constexpr FindingSet kDeniedAccess{
    .ids = "fs-unreadable fs-log-not-writable fs-index-not-writable fs-dir-not-writable lock-not-writable"};

// These tell whether a .log file was deleted.
inline constexpr FindingSet kOrphanedIndex{.ids = "idx-orphan"};
inline constexpr FindingSet kHeldSegments{.ids = "seg-deleted-but-open"};
inline constexpr FindingSet kLogFileIsGone{.ids = "dir-empty seg-first-missing seg-compressed replica-absent"};
inline constexpr FindingSet kLogFileIsGoneOrShort{.ids = "seg-missing seg-gap seg-active-missing seg-not-listed"};
/// A file that was truncated is just as short for the broker.
inline constexpr FindingSet kLogFileIsShort{Trait::CorruptTail, "seg-empty-middle idx-position-beyond-log"};

// These are about records that the broker does not serve, although they are not lost.
inline constexpr FindingSet kRotatedSegment{.ids = "seg-rotated"};
inline constexpr FindingSet kRecordsInStray{.ids = "dir-stray-has-records"};
inline constexpr FindingSet kNfsLeftover{.ids = "fs-nfs-leftover"};

// For these the steps take values or commands from the broker's origin, or they say what it has not sent.
inline constexpr FindingSet kLacksSegmentsToDecide{.ids = "segments-needed"};
inline constexpr FindingSet kLeftOutPartitions{.ids = "replica-not-here"};
inline constexpr FindingSet kLeftOutSegments{.ids = "segments-not-sent"};
inline constexpr FindingSet kLostMetaProperties{.ids = "meta-missing meta-invalid"};

} // namespace core
