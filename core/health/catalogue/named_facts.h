#pragma once
// The facts of a finding that decide its steps and repairs, by name. The rows declare a fact under a string key, and a
// misspelt key only finds nothing, so each key is written once, here. A trait holds for all findings of a row or
// variant, whereas a fact can differ from one finding to the next.

#include "core/health/catalogue/finding.h"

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

/// Returns where the gap begins, if the finding is about one.
std::optional<Offset> firstMissingOffsetOf(const Finding& finding);

/// For a finding about an absent replica: returns how far it had come, by the server log or else by the checkpoint.
std::optional<Offset> formerEndOfAbsentReplica(const Finding& finding);

/// Returns the command of Kafka's tools that carries out the finding's fix, or an empty string if there is none.
std::string kafkaCommandOf(const Finding& finding);

/// For a finding whose steps move Kafka's data into a new subdirectory of the log directory: returns the command that
/// checks this subdirectory. Returns nothing for all other findings.
std::optional<std::string> checkOfNewLogDir(const Finding& finding);

} // namespace core
