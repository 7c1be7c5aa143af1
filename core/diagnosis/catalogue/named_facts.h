#pragma once
// The facts of a finding that decide its steps and repairs, by name. The rows declare a fact under a string key, and a
// misspelt key only finds nothing, so each key is written once, here. A trait holds for all findings of a row or
// variant, whereas a fact can differ from one finding to the next.

#include "core/case/commands/command.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// For a finding with Trait::MissingRecords: whether the records are still on the disk, in files such as .log.gz that
/// the broker does not read.
bool areRecordsInCompressedFiles(const Finding& finding);

/// For a finding with Trait::LostMarker: whether other files prove that the transaction was committed or aborted.
bool isTransactionOutcomeProven(const Finding& finding);

/// For a finding with Trait::WrongCrc: whether one flipped bit explains the first of its batches.
bool isFirstCrcMismatchOneBit(const Finding& finding);

/// For a finding about partition.metadata: whether the case shows which topic ID the file should have.
bool hasProposedTopicId(const Finding& finding);

/// For the finding about an empty log directory: whether it is of a KRaft node, because only that gets a cluster ID.
bool isAboutKraftNode(const Finding& emptyLogDir);

/// Whether the finding is about a file with the batches of a missing segment, which its repair renames to that segment.
bool holdsMissingSegment(const Finding& finding);

/// Whether the finding is about a segment that reaches into the next one.
bool isAboutOverlappingSegments(const Finding& finding);

/// Returns where the gap begins, if the finding is about one.
std::optional<Offset> firstMissingOffsetOf(const Finding& finding);

/// For a finding about batches that repeat earlier offsets, and that only a salvage removes: returns the offset that
/// the first of them should have begun at.
std::optional<Offset> endBeforeRepeatedOffsets(const Finding& finding);

/// For a finding whose steps export the end of a replica: returns the offset at which that end begins.
std::optional<Offset> firstOffsetToExport(const Finding& finding);

/// Returns the group's committed offset, if the finding says that the log starts above it.
std::optional<Offset> firstOffsetMissedByGroup(const Finding& finding);

/// For a finding about an absent replica: returns how far it had come, by the server log or else by the checkpoint.
std::optional<Offset> formerEndOfAbsentReplica(const Finding& finding);

/// For a finding about a replica that lags: returns where the leader's log is corrupt, if its fetches stop there.
std::optional<Offset> corruptOffsetAheadOf(const Finding& finding);

/// Returns the command of Kafka's tools that carries out the finding's fix, or an empty one if there is none.
Command kafkaCommandOf(const Finding& finding);

/// For a finding whose steps move Kafka's data into a new subdirectory of the log directory: returns the command that
/// checks this subdirectory. Returns nothing for all other findings.
std::optional<Command> checkOfNewLogDir(const Finding& finding);

/// Whether the finding quotes the known log message with this id.
bool quotesMessage(const Finding& finding, std::string_view messageId);

/// Whether the finding says that a disk is full, by its free space or by a write that the broker logged as failed.
bool saysDiskIsFull(const Finding& finding);

/// Whether the finding is a full disk that stops the broker or a repair. It then leads the answer.
bool isFullDiskProblem(const Finding& finding);

// For fs-disk-full.

/// Whether the finding is fs-disk-full, and not even the startup fits.
bool lacksRoomToStart(const Finding& finding);
/// Whether the broker could start, but a repair that copies records to the disk does not fit.
bool lacksRoomToRestore(const Finding& finding);
/// Whether the startup and all repairs fit, but not the absent replicas that the broker would fetch.
bool lacksRoomOnlyToFetch(const Finding& finding);
/// Returns how much more free space the disk needs.
std::uint64_t missingBytesOf(const Finding& finding);

/// The node ID of the settings, if the finding says that the log dir has another.
std::optional<std::int32_t> configuredNodeOf(const Finding& finding);

} // namespace core
