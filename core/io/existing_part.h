#pragma once
// Where a folder that does not exist yet would be created.

#include <optional>
#include <string>

#include "core/io/path.h"

namespace core {

/// The real path of `path`, or of the nearest folder above it that exists.
inline std::string existingPart(std::string path)
{
    for (;;) {
        if (const std::optional<std::string> real = realPath(path)) {
            return *real;
        }
        const std::string parent = parentPath(path);
        if (parent == path) {
            return path;
        }
        path = parent;
    }
}

} // namespace core
