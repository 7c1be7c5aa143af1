#pragma once
// Asks a third replica whether it has a batch. Offsets should not decrease, because it reads on from the last one.

#include "core/io/pages_behind.h"
#include "core/storage/segment/partition.h"

namespace core {

class DiffVoter {
public:
    /// `replica` must outlive it.
    explicit DiffVoter(const PartitionDir& replica)
        : replica_(&replica)
    {
    }

    bool has(const BatchHeader& header, Bytes batch);

private:
    const PartitionDir* replica_;
    const Segment* segment_ = nullptr;
    FileContent log_;
    OffsetIndexView index_;
    PagesBehind behind_{FileContent()};
    Offset asked_ = {};
    std::uint64_t pos_ = 0; // where the search for `asked_` has ended
};

} // namespace core
