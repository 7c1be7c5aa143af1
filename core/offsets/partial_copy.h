#pragma once
// A copy of a partition without some or all of its .log files. The broker's file list shows which of them exist there.

#include "core/offsets/circumstances.h"

namespace core {

/// The segments that the broker has and the copy lacks, or has only in part.
std::vector<Segment> unsentSegments(const Case& subject, std::size_t logDir, const PartitionDir& partition);
/// Whether there are any.
bool lacksSegments(const Case& subject, std::size_t logDir, const std::string& dir);

/// The partition as the broker has it. The .log files of `unsent` cannot be opened.
PartitionDir withUnsent(PartitionDir partition, const std::vector<Segment>& unsent);

/// For a partition with `known.unsent`. `reads`: the segments that were sent are read in full.
Account accountOfPartialCopy(const PartitionDir& partition, Circumstances known, bool reads, const RunContext& context);

} // namespace core
