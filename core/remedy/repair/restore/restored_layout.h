#pragma once
// Decides which segments a restored replica (the target) has, and which pieces go into each. A piece is a run of whole
// batches in one segment of one replica, which is the target or a source. Nothing is written here.

#include "core/remedy/repair/restore/restore_pieces.h"
#include "core/remedy/repair/restore/restore_target.h"

namespace core {

/// The pieces of each segment in offset order, by the segment's base offset. A segment without pieces is an empty file.
using RestoredLayout = std::map<Offset, std::vector<RestorePiece>>;

/// `before` has the target's files as they are before the restore. `settings` are those of the topic.
RestoredLayout layOutRestoredLog(const RestoreTarget& target, const RestoredLog& log, const PartitionDir& before,
                                 const Settings& settings);

} // namespace core
