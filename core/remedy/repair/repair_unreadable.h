#pragma once
// Takes what a failing disk cannot read out of a copy, so that the rest can be copied.

#include <set>
#include <span>

#include "core/remedy/repair/repair_work.h"

namespace core {

/// Reads the root files and all files of `dirs`. Returns those with a read error, named as by Directory::displayPath().
std::set<std::string> findUnreadableFiles(const Directory& logDir, std::span<const std::string> dirs,
                                          const RunContext& context);

/// What becomes of the readable rest of the batches that touch an unreadable page.
enum class BrokenBatches : std::uint8_t {
    Drop,
    Keep // where a clean gap would pass for the cleaner's work, so that nobody would restore it from a replica
};

/// What becomes of the signs of how far a log had reached beyond its checkpoints.
enum class EndWitnesses : std::uint8_t {
    Replace,
    Keep // the active segment keeps its indexes, and is cut at its first unreadable byte, as by a power failure
};

/// Works on the `unreadable` files of the work's directory. A segment loses the batches that touch an unreadable page,
/// an offset or time index is rebuilt, and any other file is left out. Checkpoints and corrupt batches stay as they
/// are, so that a check of the copy finds what is lost. Returns the first segment that has lost bytes.
std::optional<Offset> leaveOutUnreadableStep(RepairWork& work, const std::set<std::string>& unreadable,
                                             BrokenBatches broken = BrokenBatches::Drop,
                                             EndWitnesses witnesses = EndWitnesses::Replace);

/// That step alone, with EndWitnesses::Keep. An empty `dir` is the root.
Result<RepairOutcome> leaveOutUnreadable(const RepairStage& logDir, const std::string& dir,
                                         const std::set<std::string>& unreadable, BrokenBatches broken,
                                         const Settings& settings, const RunContext& context);

} // namespace core
