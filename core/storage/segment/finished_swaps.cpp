#include "core/storage/segment/finished_swaps.h"

#include <algorithm>

namespace core {

std::vector<Segment> finishedSwapsOf(const PartitionDir& partition)
{
    Offset firstCleaned{INT64_MAX};
    for (const NamedFile& file : partition.files) {
        if (file.name.state == FileState::Cleaned) {
            firstCleaned = std::min(firstCleaned, file.name.base.value_or(firstCleaned));
        }
    }

    std::map<Offset, DirEntry> logByBase;
    for (const NamedFile& file : partition.files) {
        if (file.name.state == FileState::Swap && file.name.kind == FileKind::Log && file.name.base &&
            *file.name.base < firstCleaned) {
            logByBase.emplace(*file.name.base, file.entry);
        }
    }

    std::vector<Segment> swaps;
    swaps.reserve(logByBase.size());
    for (const auto& [base, log] : logByBase) {
        swaps.push_back({.base = base, .log = log});
    }
    return swaps;
}

std::vector<Segment> leadingSwapsOf(const PartitionDir& partition)
{
    // The files are sorted by name, and so by base offset. This spares a long log the search.
    const auto isOfSegment = [](const NamedFile& file) {
        return file.name.kind == FileKind::Log &&
               (file.name.state == FileState::Live || file.name.state == FileState::Swap);
    };
    const auto first = std::ranges::find_if(partition.files, isOfSegment);
    if (partition.segments.empty() || first == partition.files.end() || first->name.state == FileState::Live) {
        return {};
    }

    std::vector<Segment> swaps = finishedSwapsOf(partition);
    std::erase_if(swaps, [&](const Segment& swap) { return swap.base >= partition.segments.front().base; });
    return swaps;
}

std::optional<Offset> logStartAfterSwaps(const PartitionDir& partition)
{
    const std::vector<Segment> swaps = leadingSwapsOf(partition);
    return swaps.empty() ? partition.logStart()
                         : std::max(std::optional(swaps.front().base), partition.logStartCheckpoint);
}

} // namespace core
