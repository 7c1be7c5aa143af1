#pragma once
// The calls of packaging/seglens-collect that bring the files which an answer needs and which were not sent.

#include "core/diagnosis/copies/files_read.h"

namespace core {

/// Each broker is in at most one step, which it shares with those that get the same call. `findings` are all of the
/// case, and `ofLines` what the lines of its logs need.
std::vector<Step> requestsFor(const Case& subject, std::span<const Finding> findings,
                              std::span<const UnsentPlace> ofLines);
/// The same for given places.
std::vector<Step> requestsFor(const Case& subject, std::span<const UnsentPlace> places);

/// Asks at once for all that the proof of a start lacks: the partitions that were not sent, and the metadata log, which
/// names their replicas. Empty if nothing is lacking, or if it is too much for a mail.
std::vector<Step> requestsForStartup(const Case& subject);

/// The key of the argument in a request's text that has the size of its segments, if a file list gives that.
inline constexpr const char* kRequestedSize = "size";

/// Whether the partition is small enough to go by mail, or its size is unknown.
bool mayAskForWholePartition(const Case& subject, std::size_t logDir, const std::string& dir);

} // namespace core
