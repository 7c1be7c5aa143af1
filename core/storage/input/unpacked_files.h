#pragma once
// Files that were compressed one by one before they were sent, such as BASE.log.gz beside BASE.index.gz.

#include "core/base/run_context.h"
#include "core/io/directory.h"

namespace core {

/// A view of `folder` in which the compressed ones among `names` have their unpacked content, under the same name.
/// Fails if one of them cannot be unpacked to its end.
Result<std::shared_ptr<const Directory>> withFilesUnpacked(std::shared_ptr<const Directory> folder,
                                                           const std::vector<std::string>& names,
                                                           const RunContext& context);

} // namespace core
