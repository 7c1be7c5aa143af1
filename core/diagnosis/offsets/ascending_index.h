#pragma once
// An index as a witness of how far a log had reached.

#include "core/storage/segment/lookup.h"

namespace core {

/// Opens an index whose offsets ascend. No checksum covers the entries, so any other comes back empty.
template <class View>
View indexIfAscending(const PartitionDir& files, const std::optional<DirEntry>& file, Offset base)
{
    View index(openFileOrEmpty(files, file), base);
    const std::size_t entries = index.entries();
    for (std::size_t i = 1; i < entries; ++i) {
        if (index.at(i).offset < index.at(i - 1).offset) {
            return {};
        }
    }
    return index;
}

} // namespace core
