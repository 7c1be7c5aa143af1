#include "core/report/ticket/group_marks.h"

#include <algorithm>

#include "core/base/escape.h"

namespace core {

std::vector<GroupMark> committedOffsetsOf(const GroupPositions& positions, const std::string& partition)
{
    const std::optional<PartitionKey> key = liveKeyOf(parsePartitionDirName(partition));
    const auto found = key ? positions.find(*key) : positions.end();
    if (found == positions.end()) {
        return {};
    }

    std::multimap<std::int64_t, std::string> byOffset;
    for (const auto& [group, at] : found->second) {
        if (!group->removed && at->offset.value >= 0) {
            byOffset.emplace(at->offset.value, escapeName(group->id));
        }
    }
    std::vector<GroupMark> marks;
    marks.reserve(byOffset.size());
    for (const auto& [offset, group] : byOffset) {
        marks.push_back({.offset = offset, .group = group});
    }
    return marks;
}

std::vector<GroupMark> groupMarksOf(const GroupPositions& positions, const std::string& partition)
{
    constexpr std::size_t kMostOffsets = 4;
    std::vector<GroupMark> marks;
    for (const GroupMark& committed : committedOffsetsOf(positions, partition)) {
        if (!marks.empty() && marks.back().offset == committed.offset) {
            ++marks.back().others;
        } else if (marks.size() < kMostOffsets) {
            marks.push_back(committed);
        }
    }
    return marks;
}

} // namespace core
