#pragma once
// What a file of a partition dir is to its log, by its name.

#include "core/format/file_name.h"

namespace core {

constexpr bool isIndexKind(FileKind kind)
{
    return kind == FileKind::OffsetIndex || kind == FileKind::TimeIndex || kind == FileKind::TxnIndex;
}

/// A broker deletes these with their segment. A producer snapshot can stand alone.
constexpr bool isSegmentKind(FileKind kind)
{
    return kind == FileKind::Log || isIndexKind(kind);
}

/// The offset in the name of a file of this kind; nothing for any other, and for a leftover.
inline std::optional<Offset> liveBase(const FileName& name, FileKind kind)
{
    return name.kind == kind && name.state == FileState::Live ? name.base : std::nullopt;
}

} // namespace core
