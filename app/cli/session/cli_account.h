#pragma once
// What became of the offsets of a partition, for the commands that do not check it.

#include "app/cli/session/cli_start_options.h"
#include "core/diagnosis/offsets/account.h"

namespace app {

/// The offset summary of a partition, without a check. The case is opened only if the partition's own files leave a
/// question.
core::Account glanceAccount(Session& session, LazyCase& subject, const core::PartitionDir& partition);

/// Says what became of an offset at which no record was found. Empty if the target is not a whole partition, or if the
/// offset is in the log after all.
core::Text fateOfOffset(Session& session, LazyCase& subject, const Target& target, core::Offset offset);

} // namespace app
