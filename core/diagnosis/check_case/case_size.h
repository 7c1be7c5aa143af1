#pragma once
// How much there is to read in a case, by the directory listings alone.

#include <set>

#include "core/case/case.h"

namespace core {

struct PartitionSize {
    std::size_t logDir = 0;
    std::string dir = {};
    std::uint64_t logBytes = 0;
};

struct CaseSize {
    /// More than this takes a second or longer on a broker's disk.
    static constexpr std::uint64_t kMostQuickBytes = std::uint64_t{256} << 20;

    std::vector<PartitionSize> partitions = {}; // those in view
    std::uint64_t logBytes = 0;

    bool isQuickToRead() const { return logBytes <= kMostQuickBytes; }
};

/// What cannot be listed counts as empty. The check reports it. `named` are the partitions of --partition.
CaseSize sizeOfCase(const Case& subject, const RunContext& context, const std::set<std::string>& named = {});

} // namespace core
