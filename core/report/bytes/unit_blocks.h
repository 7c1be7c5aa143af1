#pragma once
// The blocks of one unit of a log: a batch, or a range of bytes that holds none.

#include "core/report/bytes/block_maker.h"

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

/// A list of parts, and what makes a block for each.
struct UnitOutline {
    PartsNearAnchor parts;
    BlockMaker maker;
};

/// What it is given must outlive it, and it must outlive its outlines.
class UnitBlocks {
public:
    UnitBlocks(const ListedPartition& partition, const ByteRowsRequest& request, CorruptPartsCache& cache,
               const RunContext& context);

    UnitOutline outline(const LogUnit& unit);

private:
    // Each also notes in `shown` what is wrong with the unit.
    PartsNearAnchor listParts(const LogUnit& unit, ShownUnit& shown);
    PartsNearAnchor listReadError(const LogUnit& unit, ShownUnit& shown) const;
    PartsNearAnchor listValidBatch(const LogUnit& unit, ShownUnit& shown) const;
    PartsNearAnchor listCorruptUnit(const LogUnit& unit, ShownUnit& shown) const;

    const ListedPartition& partition_;
    const ByteRowsRequest& request_;
    CorruptPartsCache& cache_;
    const RunContext& context_;
    BatchFilter filter_;
    const Segment* segment_ = nullptr; // of `log_`
    FileContent log_;
};

} // namespace core
