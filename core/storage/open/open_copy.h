#pragma once
// Damage that was done while the files were copied says nothing about the broker. It is recorded as a ReadFailure, so
// that no finding rests on it, the answer is "Not fully checked", and no repair is offered.

#include "core/io/read_failures.h"
#include "core/storage/open/open.h"

namespace core {

/// Looks for converted line ends and encodings, the ._NAME files of macOS, and two partitions in one folder. Such
/// damage concerns a whole copy, so a log dir is only searched if a sample of its partitions has some.
Opened withTransitDamage(Opened opened);

/// For a .log file that looks corrupt from the position `corruptAt` on. The sample may have missed it, and does not see
/// line ends that were removed.
void recordIfAlteredInTransit(const Directory& logDir, const std::string& segmentPath, std::uint64_t corruptAt);

/// The failures count for as long as the directory of the result lives, or until `path` is opened again.
Opened withFailures(Opened opened, const std::string& path, std::vector<ReadFailure> failures);

} // namespace core
