#pragma once
// The endings that gzip and the like give a file. Windows tools and some file systems write them in upper case.

#include <string_view>

namespace core {

/// Returns "a.log" for "a.log.gz" and "a.log.GZ", and any other name as it is.
std::string_view withoutCodecEnding(std::string_view name);

} // namespace core
