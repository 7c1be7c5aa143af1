#pragma once
// `seglens rebuild --segment` in place of a repair that only rebuilds offset and time indexes. A repair checks its
// whole partition first, which can be terabytes, and a rebuild reads only the segments that it names.

#include "core/case/case.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/remedy/repair/planner/case_dir.h"

namespace core {

/// Up to this size, `seglens repair` rebuilds the indexes and is rehearsed. A rehearsal adds little, because a rebuild
/// writes no log.
inline constexpr std::uint64_t kMostRehearsedRebuildBytes = std::uint64_t{16} << 20;

/// Returns the size of a replica, with the segments that were not sent.
std::uint64_t logBytesOnBroker(const CaseDir& replica, const Case& subject);

/// Returns a copy of `repair` for each replica of its `problems`, with the rebuild as its command. Empty if the
/// partitions are small, if a problem needs more than that, or if there are too many to name.
Actions segmentRebuildsFor(const Action& repair, std::span<const Finding* const> problems, const Case& subject,
                           const std::function<std::string(std::size_t logDir)>& pathOfLogDir);

/// Whether a printed repair gets --partition. It then leaves alone what nobody has seen, and spares a stopped broker
/// the reading of large logs.
bool mustNamePartitions(const Case& subject, const Assessment& assessment);

} // namespace core
