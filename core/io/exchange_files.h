#pragma once
// Gives two files each other's names in one step. That takes the right to write to their directory, and none on them.

#include <string>

#include "core/base/result.h"

namespace core {

/// Both are in one directory, which is synced. Not every file system can do it.
Status exchangeFiles(const std::string& one, const std::string& other);

} // namespace core
