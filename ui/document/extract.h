#pragma once
// Writes all of an archive to disk, where it can be repaired. Its settings and server logs say whose files these are.

#include <QString>

#include <string>

#include "core/base/run_context.h"
#include "core/storage/open/open.h"

namespace ui {

/// `to` must be absent or empty, and gets all files or none. They keep their times, which retention depends on.
/// Blocks: for a job.
core::Status extractArchive(const core::Opened& opened, const std::string& to, const core::RunContext& context);

/// Says why the files in an archive cannot be repaired, and what to do instead.
QString archiveRefusalText(const core::Opened& opened);

} // namespace ui
