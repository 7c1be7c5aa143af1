#pragma once

#include <cstdint>

#include "core/storage/segment/partition.h"

namespace ui {

/// How far a check or a search has come in the open partition. All from here to the end of the log is unread.
struct ScanReach {
    bool isStopped = false; // it will not go on
    core::Offset segment = {};
    std::uint64_t position = 0;
    core::Offset offset = {};
};

inline std::uint64_t unreadBytes(const core::PartitionDir& partition, const ScanReach& reach)
{
    std::uint64_t bytes = 0;
    for (const core::Segment& segment : partition.segments) {
        if (segment.base >= reach.segment) {
            bytes += segment.log.size;
        }
    }
    return bytes > reach.position ? bytes - reach.position : 0;
}

} // namespace ui
