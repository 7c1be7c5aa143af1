#include "core/storage/segment/nfs_files.h"

#include <algorithm>

#include "core/storage/segment/expired_files.h"

namespace core {

namespace {

bool isInLiveSegment(const PartitionDir& partition, Offset offset)
{
    const Segment* const segment = partition.segmentOf(offset);
    return segment != nullptr && glanceSegmentEnd(partition, *segment) > offset;
}

} // namespace

bool isNfsName(std::string_view name)
{
    constexpr std::string_view kPrefix = ".nfs";
    constexpr std::size_t kShortestName = 8;
    return name.starts_with(kPrefix) && name.size() >= kShortestName &&
           name.find_first_not_of("0123456789abcdefABCDEF.", kPrefix.size()) == std::string_view::npos;
}

std::set<std::string> nfsFilesWithMissingRecords(const PartitionDir& partition)
{
    std::set<std::string> names;
    for (const NamedFile& file : partition.files) {
        if (!isNfsName(file.entry.name)) {
            continue;
        }
        const Result<FileContent> content = openFile(partition, file.entry.name);
        const std::optional<BatchHeader> first = content ? validBatchAt(content.value().bytes(), 0) : std::nullopt;
        if (!first || isInLiveSegment(partition, first->baseOffset)) {
            continue;
        }

        // The log start offset can lie inside a segment, so only the file's end tells whether all of it was deleted.
        const std::optional<Offset> end = glanceSegmentEnd(partition, {.base = first->baseOffset, .log = file.entry});
        if (!end || !isBelowKnownLogStart(partition, *end + -1)) {
            names.insert(file.entry.name);
        }
    }
    return names;
}

} // namespace core
