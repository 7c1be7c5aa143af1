#pragma once
// Log dirs on disk that are known not to be the broker's own: an unpacked archive of the collector, and what the window
// has extracted. They can be repaired like any other, but that changes nothing on the broker.

#include <string_view>

#include "core/case/case.h"

namespace core {

/// Ends the name of the folder into which the window extracts an archive. Unlike a mark on the files, it stays behind
/// when they are moved to the broker.
inline constexpr std::string_view kExtractedSuffix = ".extracted";

inline constexpr const char* kOnlyCopyWasRepaired =
    TR("Only a copy was repaired. The broker's own files are unchanged.");

bool isKnownCopy(const CaseLogDir& logDir);
/// Whether it is such a copy, and Seglens has changed it. A change that is only planned does not count.
bool isRepairedCopy(const CaseLogDir& logDir);

} // namespace core
