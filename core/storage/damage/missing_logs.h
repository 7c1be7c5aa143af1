#pragma once
// Tells a partition whose .log files were removed from one that never had any.

#include <algorithm>

#include "core/storage/segment/partition.h"

namespace core {

/// It has no .log file, but files that a broker writes only after one.
inline bool lacksItsLogs(const PartitionDir& partition)
{
    const auto has = [&](FileKind kind) {
        return std::ranges::any_of(partition.files, [kind](const NamedFile& file) {
            return file.name.kind == kind && file.name.state != FileState::Deleted;
        });
    };
    return !has(FileKind::Log) &&
           (has(FileKind::OffsetIndex) || has(FileKind::TimeIndex) || has(FileKind::ProducerSnapshot));
}

} // namespace core
