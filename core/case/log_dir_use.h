#pragma once
// Which of the log dirs at hand a broker opens. The case decides that once, and all else reads CaseLogDir::use.

#include "core/case/case.h"

namespace core {

struct LogMoment;
struct LogStory;

/// Returns the server log of the node. A broker that does not find its meta.properties can generate another ID, so the
/// only node of a case also gets the only log with such an ID.
const LogStory* storyOfNodeOrHost(const CaseEvidence& evidence, std::optional<std::int32_t> nodeId, bool isOnlyNode);

/// Sets the `use` of the log dirs, and the `successor` of each group that another setup of its broker has replaced.
void decideUseOfLogDirs(std::vector<CaseLogDir>& logDirs, std::vector<BrokerDirs>& groups,
                        const std::vector<CaseInput>& inputs, const CaseEvidence& evidence);

/// Takes the log dirs that are not in use out of their groups, if their node has one that is. They become groups with
/// that successor. Returns whether any group has changed.
bool separateUnusedLogDirs(std::vector<BrokerDirs>& groups, const std::vector<CaseLogDir>& logDirs);

/// Whether the broker only stands for log dirs that are not in use, beside those that have replaced them.
bool isUnusedLogDir(const Case& subject, const Broker& broker);

/// Whether the broker had left this log dir at that moment of its server log, and log.dirs names it again.
bool isBackInUseSince(const Case& subject, std::size_t logDir, const LogStory& story, const LogMoment& moment);

/// The log dir that has replaced this one, or else this one itself.
std::size_t currentLogDirFor(const Case& subject, std::size_t logDir);

/// Whether these are two brokers of the case with the same IDs, neither of which has replaced the other.
bool areCopiesOfOneNode(const Broker& one, const Broker& other);

/// Nothing if the log has no record with this offset.
std::optional<TimestampMs> timeOfRecordAt(const PartitionDir& partition, Offset offset);

/// Counts the names at the end of both paths that are equal, which is all that a copy keeps of its path.
std::ptrdiff_t equalLastNames(std::string_view one, std::string_view other);

} // namespace core
