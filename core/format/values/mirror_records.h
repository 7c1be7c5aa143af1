#pragma once
// The checkpoints, offset syncs and heartbeats that MirrorMaker 2 writes into topics of its own.

#include "core/format/values/value_writer.h"

namespace core {

/// The layout of the records in a topic of this name. Null if it is none of MirrorMaker's.
const MirrorLayout* mirrorLayoutOf(std::string_view topic);

/// Plain unless the record's key fits the layout, because an application may have a topic "heartbeats" too.
Decoding readMirrorRecord(ValueWriter& writer, const MirrorLayout& layout, const Record& record, RecordPart part);

} // namespace core
