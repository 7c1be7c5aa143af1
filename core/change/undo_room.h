#pragma once
// An undo writes the backups into the log dir again. If the disk fills up halfway, the files are neither old nor new.

#include <span>

#include "core/change/change_group.h"

namespace core {

/// Returns why the disks cannot take the undo of these journals, or nothing if they can or do not tell.
std::optional<Text> whyNoRoomForUndo(std::span<const GroupMember> members);

} // namespace core
