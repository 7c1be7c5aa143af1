#include "core/format/last_indexed.h"

#include <algorithm>

#include "core/format/batch.h"

namespace core {

std::uint64_t lastIndexedPosition(const OffsetIndexView& index, Bytes log)
{
    constexpr std::size_t kMostEntriesTried = 64;
    const auto isInLog = [&](const OffsetEntry& entry) {
        return entry.position > 0 && entry.position < std::ssize(log);
    };
    // A binary search, because a preallocated index is large. It starts at the last slot, where a trimmed one ends.
    std::size_t used = 0;
    for (std::size_t high = index.slots(), slot = high - 1; used < high; slot = (used + high) / 2) {
        if (isInLog(index.at(slot))) {
            used = slot + 1;
        } else {
            high = slot;
        }
    }
    for (std::size_t tried = 0; tried < std::min(used, kMostEntriesTried); ++tried) {
        const OffsetEntry entry = index.at(used - 1 - tried);
        const auto pos = static_cast<std::uint64_t>(entry.position);
        if (!isInLog(entry) || entry.relative < 0 || frameAt(log, pos).state != Frame::State::Whole) {
            continue;
        }
        const std::optional<BatchHeader> header = readBatchHeader(log, pos);
        if (header && header->baseOffset >= index.base() && header->baseOffset <= entry.offset) {
            return pos;
        }
    }
    return 0;
}

} // namespace core
