#include "core/report/evidence/log_scene.h"

#include <algorithm>

#include "core/report/bytes/unit_blocks.h"

namespace core {

namespace {

constexpr std::size_t kSceneBlocks = 100;
constexpr ByteRowShape kSceneShape{.bytes = 72}; // a folded block has only one row, which must fill several lines

/// A unit is a batch or a corrupt range.
class LogSceneReader {
public:
    // The empty topic name keeps keys and values undecoded, so that each is one field under one mask.
    LogSceneReader(const PartitionDir& partition, const Segment& segment, const CopiesBySegment& copies,
                   const RunContext& context)
        : partition_(std::make_shared<const ListedPartition>(partition.dir, partition, InternalDecoder("")))
        , list_({partition.dir},
                [this](std::size_t, const RunContext&) { return Result<RecordList::Shared>(partition_); })
        , segment_(segment)
        , copies_(copies)
        , context_(context)
    {
    }

    std::optional<LogScene> read(const Finding& finding) const
    {
        const std::optional<LogUnit> unit = unitAround(finding.places.front().filePos);
        if (!unit) {
            return std::nullopt;
        }

        LogScene scene{.end = unit->batch.header.end(), .isValidBatch = isValidBatch(*unit), .damage = unit->damage};
        scene.blocks = firstBlocksOf(*unit, kSceneBlocks, markOf(finding, 0));
        if (scene.blocks.empty() || scene.blocks.front().id.kind == BlockKind::Notice) {
            return std::nullopt;
        }

        scene.endsFile = scene.end >= segment_.log.size;
        scene.previous = unit->place.pos > 0 ? validBatchAround(unit->place.pos - 1) : std::nullopt;
        scene.next = validBatchAround(scene.end);
        return scene;
    }

private:
    static bool isValidBatch(const LogUnit& unit) { return !unit.damage && unit.batch.crcValid; }

    std::optional<LogUnit> unitAround(std::uint64_t pos) const
    {
        if (pos >= segment_.log.size) {
            return std::nullopt;
        }

        std::optional<LogUnit> unit;
        const ListPlace start = list_.aligned({.segment = segment_.base, .pos = pos}, context_);
        const Result<ListEdge> done =
            list_.read({.rows = ListQuery::Rows::Batches}, start, list_.end(), context_, [&](const ListEntry& entry) {
                unit = unitOf(entry);
                return false;
            });
        return done && unit && unit->isReadable && unit->place.segment == segment_.base ? unit : std::nullopt;
    }

    std::vector<ByteBlock> firstBlocksOf(const LogUnit& unit, std::size_t count, const Mark& mark) const
    {
        ByteRowsRequest request{
            .anchor = {segment_.base, unit.place.pos}, .rowsAfter = count, .shape = kSceneShape, .copies = copies_};
        if (mark.isExact()) {
            request.marks.emplace(segment_.base, mark);
        }

        CorruptPartsCache cache;
        UnitBlocks units(*partition_, request, cache, context_);
        const UnitOutline outline = units.outline(unit);
        std::vector<ByteBlock> blocks(outline.parts.after.size());
        std::ranges::transform(outline.parts.after, blocks.begin(),
                               [&outline](const UnitPart& part) { return outline.maker.blockOf(part); });
        return blocks;
    }

    std::optional<ByteBlock> validBatchAround(std::uint64_t pos) const
    {
        const std::optional<LogUnit> unit = unitAround(pos);
        if (!unit || !isValidBatch(*unit)) {
            return std::nullopt;
        }
        std::vector<ByteBlock> blocks = firstBlocksOf(*unit, 1, {});
        return blocks.empty() ? std::nullopt : std::optional(std::move(blocks.front()));
    }

    RecordList::Shared partition_;
    RecordList list_;
    const Segment& segment_;
    const CopiesBySegment& copies_;
    const RunContext& context_;
};

} // namespace

std::optional<LogScene> readLogScene(const PartitionDir& partition, const Segment& segment, const Finding& finding,
                                     const CopiesBySegment& copies, const RunContext& context)
{
    return LogSceneReader(partition, segment, copies, context).read(finding);
}

std::vector<std::byte> bytesInRows(const ByteBlock& block, std::uint64_t pos, std::size_t count)
{
    std::vector<std::byte> bytes;
    for (const ByteRow& row : block.rows) {
        for (; pos >= row.pos && pos - row.pos < row.bytes.size() && bytes.size() < count; ++pos) {
            bytes.push_back(row.bytes[pos - row.pos]);
        }
    }
    return bytes;
}

} // namespace core
