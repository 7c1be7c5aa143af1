#pragma once
// The checks and the startup model list a partition and open its small files many times each. With thousands of
// segments, those system calls would take most of the time.

#include "core/storage/segment/partition.h"

namespace core {

/// While it lives, `partition.directory` answers from the partition's own listing and keeps up to 8 MiB of small
/// files. No copy of that directory may outlive it.
class CachedReads {
public:
    /// If there are many small indexes, it reads them at once, on several threads.
    CachedReads(PartitionDir& partition, const RunContext& context);
    ~CachedReads() { partition_.directory = original_; }
    CachedReads(const CachedReads&) = delete;
    CachedReads& operator=(const CachedReads&) = delete;

private:
    PartitionDir& partition_;
    std::shared_ptr<const Directory> original_;
};

} // namespace core
