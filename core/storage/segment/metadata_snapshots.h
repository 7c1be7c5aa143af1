#pragma once
// A KRaft node loads the newest snapshot of its metadata log, and replays only the records after it.

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/storage/segment/partition.h"

namespace core {

/// The offset below which a snapshot makes the segments of the metadata log needless. 0 for any other partition, and
/// for a metadata log without a snapshot. Whether the snapshot is intact is checked with the node.
inline Offset coveredBySnapshot(const PartitionDir& partition)
{
    Offset covered{0};
    if (!partition.name || partition.name->topic != kMetadataTopic) {
        return covered;
    }
    for (const NamedFile& file : partition.files) {
        if (file.name.kind == FileKind::KraftSnapshot && file.name.state == FileState::Live && file.name.base) {
            covered = std::max(covered, *file.name.base);
        }
    }
    return covered;
}

} // namespace core
