#pragma once
// Index entries beside what the log has where they point. Only the check decides whether one is wrong (index_health.h).

#include "core/base/run_context.h"
#include "core/report/indexes/index_health.h"

namespace core {

struct IndexRow {
    std::size_t slot = 0;
    std::vector<TextArg> values = {}; // by indexColumns()
    Offset offset = {};
    std::optional<std::int64_t> position = {}; // of an offset index
    std::optional<BatchHeader> batch = {};     // the batch to which the entry points
    std::optional<BatchHeader> right = {};     // the batch to which a wrong entry should point, if that is another
    Text has = {};                             // what the log has there: "byte 815 of batch 24597 to 24627"
    Text should = {};                          // the correction: "should be position 473451"
    Text effect = {};                          // a sentence: what the entry does to a fetch
};

/// The headings of IndexRow::values, not yet translated.
std::vector<const char*> indexColumns(IndexFile file);

/// `health` is of a segment of the partition. Fewer rows at the end of the file. Error: Io, Cancelled.
Result<std::vector<IndexRow>> readIndexRows(const PartitionDir& partition, const SegmentIndexHealth& health,
                                            IndexFile file, std::size_t first, std::size_t count,
                                            const RunContext& context);

struct IndexFocus {
    IndexFile file = IndexFile::OffsetIndex;
    std::optional<std::size_t> slot = {}; // nothing: the entry that a fetch of `offset` takes
    std::optional<Offset> offset = {};
    std::vector<BatchHeader> batches = {}; // others that must be shown
};

/// An entry with its neighbours, and the batches around them.
struct IndexScene {
    IndexFile file = IndexFile::OffsetIndex;
    std::optional<std::size_t> slot = {}; // nothing: no entry applies, so reading starts at position 0
    std::vector<IndexRow> rows = {};
    std::vector<BatchHeader> batches = {}; // the more important first
    std::uint64_t logBytes = 0;

    const IndexRow* focused() const;
};

Result<IndexScene> readIndexScene(const PartitionDir& partition, const SegmentIndexHealth& health,
                                  const IndexFocus& focus, const RunContext& context);

} // namespace core
