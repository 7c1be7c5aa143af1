#pragma once
// A change can fail halfway on a disk with read errors, and its undo too. So none is begun there.

#include <algorithm>

#include "core/io/read_failures.h"

namespace core {

inline constexpr const char* kNoRepairOnFailingDisk =
    TR("files on a failing disk are not repaired. Run seglens check for the steps that copy them to "
       "another disk");

inline bool hasDiskFailed(const ReadFailures& failures, const std::string& logDirPath)
{
    return std::ranges::any_of(failures.affecting(logDirPath), &ReadFailure::isOfDisk);
}

} // namespace core
