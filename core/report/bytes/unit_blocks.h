#pragma once
// The blocks of one unit of a log: a batch, or a range of bytes that holds none.

#include <deque>
#include <functional>

#include "core/report/bytes/byte_rows.h"

namespace core {

/// A ListEntry that outlives its sink.
struct LogUnit {
    const Segment* segment = nullptr; // null if the partition cannot be read
    ListPlace place = {};
    BatchRow batch = {};
    std::optional<DamagedRange> damage = {};
    Text problem = {};
    bool isReadable = true;
};
LogUnit unitOf(const ListEntry& entry);

/// The blocks of a unit that are nearest to the anchor, in order. A block is decoded only when its maker is called.
struct UnitOutline {
    using Maker = std::function<ByteBlock()>;
    std::deque<Maker> before;
    std::deque<Maker> after; // from the anchor on
};

/// What it is given must outlive it, and it must outlive its outlines.
class UnitBlocks {
public:
    UnitBlocks(const ListedPartition& partition, const ByteRowsRequest& request, CorruptPartsCache& cache,
               const RunContext& context);

    UnitOutline outline(const LogUnit& unit);

private:
    const ListedPartition& partition_;
    const ByteRowsRequest& request_;
    CorruptPartsCache& cache_;
    const RunContext& context_;
    BatchFilter filter_;
    const Segment* segment_ = nullptr; // of `log_`
    FileContent log_;
};

} // namespace core
