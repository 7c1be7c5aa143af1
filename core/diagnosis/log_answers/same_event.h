#pragma once
// One event leaves several lines in a server log, and traces in the files. The column `findings` of a message has the
// damage that causes the line. This joins a line to what its event has left behind, so that they make one incident.

#include "core/diagnosis/log_answers/line_outcome.h"

namespace core {

/// The name to which the steps move an outdated partition.metadata. The broker ignores such a file.
inline constexpr const char* kOldTopicIdFile = "old-topic-id";

/// Whether the problem and the line are about one failed start, truncation, topic ID, change of log.dirs or failed
/// disk.
bool areOfSameEvent(const LoggedLine& line, const Finding& problem, const Case& subject);

/// A broker appends a batch to the log before it indexes it. If that fails, the log end offset stays, and the next
/// batch gets the same offsets. Returns whether the problem is such a repeat, and the line that failure.
bool isLeftByFailedIndexWrite(const Finding& problem, const LoggedLine& line, const Case& subject);

/// Whether the place in a line is the very file of the finding.
bool namesFileOf(const LogPlace& place, const Finding& finding);
/// Kafka has the same words for all checkpoint files, and a power failure often hits several.
bool namesOtherCheckpoint(const LogPlace& place, const Finding& finding);

/// Whether the user has stated a Kafka version that no longer fails in this way.
bool isCuredByUpgrade(const LoggedLine& line);

/// Returns the author's log dir in view that the line is about, by its path or else by its partition.
std::optional<std::size_t> logDirOfLine(const LoggedLine& line, const Case& subject);

/// Whether a start failed on a path that the settings have since replaced by the log dirs at hand.
bool isAboutFormerLogDirs(const LoggedLine& line, const Case& subject);

/// Whether the line is a topic ID mismatch that a later start has not repeated, or whose replicas now have no ID and so
/// take the cluster's.
bool isTopicIdSettled(const LoggedLine& line, const Case& subject);

} // namespace core
