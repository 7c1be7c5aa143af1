#pragma once
// What became of the offsets of a partition, for the commands that do not check it.

#include "app/cli/frame/cli_start_options.h"
#include "core/offsets/account.h"

namespace app {

/// It opens the case only if the partition's own files leave a question.
core::Account glanceAccount(Session& session, LazyCase& subject, const core::PartitionDir& partition);

/// For an offset at which no record was found. Empty if the target is no whole partition, or the offset is not absent.
core::Text fateOfOffset(Session& session, LazyCase& subject, const Target& target, core::Offset offset);

} // namespace app
