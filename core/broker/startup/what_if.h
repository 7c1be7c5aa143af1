#pragma once
// Hypothetical changes to a log dir, to predict the startup that would follow them.

#include "core/io/directory.h"

namespace core {

/// The log dir without the .index and .timeindex files of `onlyDir`, or of all partitions. Nothing is written.
Result<std::shared_ptr<const Directory>> withoutIndexFiles(const std::shared_ptr<const Directory>& logDir,
                                                           const std::optional<std::string>& onlyDir);

} // namespace core
