#pragma once
// A file system without free inodes fails with "No space left on device", however many bytes it has free.

#include <string>

namespace core {

/// Whether the file system of `path` has inodes for the files that a broker creates. False if it cannot be asked.
bool hasFreeInodesAt(const std::string& path);

} // namespace core
