#pragma once
// What fills the disks of some log dirs: topics, internal topics, server logs and other files.

#include <span>

#include "core/diagnosis/inventory/inventory.h"

namespace core {

struct DiskUse {
    struct Space {
        std::uint64_t capacityBytes = 0;
        std::uint64_t usedBytes = 0;
        std::uint64_t freeBytes = 0;
        std::optional<std::uint64_t> serverLogBytes = {}; // nothing: they are among the other files
        std::uint64_t otherBytes = 0;                     // the remainder, which includes the indexes

        /// As df gives it: of the space that the broker can use, and rounded up.
        int percentUsed() const;
    };

    std::optional<std::int32_t> nodeId = {};
    std::optional<bool> running = {};
    std::size_t topics = 0;
    std::size_t partitions = 0;
    std::uint64_t topicBytes = 0;
    std::uint64_t internalBytes = 0;
    std::optional<Space> space = {}; // nothing unless the file systems of all the log dirs are known
};

/// `logDirs` belong to one broker. A file system that several of them share counts once.
DiskUse diskUseOf(const Inventory& inventory, std::span<const std::size_t> logDirs);

} // namespace core
