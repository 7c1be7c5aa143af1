#pragma once
// A copy of a partition without some or all of its .log files, as people send it when the segments are too large. A
// list of the broker's files (core/case/sent_files/file_list.h) shows which of them exist there. Such a segment is "not
// sent", which is no loss, whereas one that the list lacks too is missing. "Copy" here means those files at hand, and
// has nothing to do with --replica.

#include "core/diagnosis/offsets/gap_causes.h"

namespace core {

/// Stands in for the size of a .log file if no list gives it. It is the most that a segment can have, so the file is
/// neither taken for empty, nor for shorter than its indexes say.
inline constexpr std::uint64_t kUnknownLogSize = INT32_MAX;

/// The segments that the broker has and the copy lacks, or has only in part. Empty without a file list.
std::vector<Segment> unsentSegments(const Case& openedCase, std::size_t logDir, const PartitionDir& partition);
/// Whether the broker has or may have segments of `dir` that the copy lacks, for any of the reasons in
/// core/case/unsent_files.h. Such a replica is not compared with others, predicted or repaired.
bool lacksSegments(const Case& openedCase, std::size_t logDir, const std::string& dir);
/// Without a file list, the segments that the broker should have by the indexes that were sent.
std::vector<Segment> segmentsOfOrphanIndexes(const PartitionDir& partition);

/// The partition as the broker has it. The .log files of `unsent` cannot be opened.
PartitionDir withUnsent(PartitionDir partition, const std::vector<Segment>& unsent);

/// The account of a partition for which `causes.unsent` is not empty. Unless `readsSentSegments` is set, the segments
/// that were sent are only judged by their names.
Account accountOfPartialCopy(const PartitionDir& partition, GapCauses causes, bool readsSentSegments,
                             const RunContext& context);

} // namespace core
