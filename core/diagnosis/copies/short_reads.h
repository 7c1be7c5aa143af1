#pragma once
// A copy of a running broker can end anywhere in a segment. But if the broker itself has failed to read beyond that
// end, its own file was cut, and the copy is not to blame.

#include "core/case/server_log/log_story.h"
#include "core/storage/segment/partition.h"

namespace core {

/// Whether the line says that its broker has met the end of a .log file too early, and has not started since. It then
/// still expects the bytes that the file lacks.
bool isUnresolvedShortRead(const LogMatch& match, const LogStory& story);

/// Whether such a line can be about this segment. `story` may be null.
bool hasBrokerMetEndOf(const Segment& segment, const PartitionDir& partition, const LogStory* story);

} // namespace core
