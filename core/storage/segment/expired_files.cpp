#include "core/storage/segment/expired_files.h"

#include <algorithm>

#include "core/storage/segment/file_roles.h"

namespace core {

bool isBelowKnownLogStart(const PartitionDir& partition, Offset offset)
{
    const bool hasEpochs = partition.leaderEpochs && !partition.leaderEpochs->entries.empty();
    return offset < partition.logStartCheckpoint ||
           (hasEpochs && offset < partition.leaderEpochs->entries.front().startOffset);
}

std::optional<Offset> baseAfterSegment(const PartitionDir& partition, Offset base)
{
    std::optional<Offset> next;
    for (const NamedFile& file : partition.files) {
        const bool showsSegment = file.name.kind == FileKind::Log || file.name.kind == FileKind::OffsetIndex;
        if (showsSegment && file.name.state == FileState::Live && file.name.base > base) {
            next = std::min(next.value_or(*file.name.base), *file.name.base);
        }
    }
    return next;
}

bool isOfExpiredSegment(const PartitionDir& partition, Offset base)
{
    const std::optional<Offset> next = baseAfterSegment(partition, base);
    if (!next) {
        return false;
    }
    const Offset last{next->value - 1};

    // The leader epochs also begin late if their file was lost once. Retention would have taken the index too.
    const bool hasIndex = std::ranges::any_of(
        partition.files, [base](const NamedFile& file) { return liveBase(file.name, FileKind::OffsetIndex) == base; });
    return hasIndex ? last < partition.logStartCheckpoint : isBelowKnownLogStart(partition, last);
}

} // namespace core
