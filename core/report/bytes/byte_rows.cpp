// The list of batches (RecordList) finds the units near the anchor: batches and corrupt ranges. unit_blocks.h turns
// each into blocks. They are collected from the anchor outwards, until there are enough rows on both sides.

#include "core/report/bytes/byte_rows.h"

#include <algorithm>
#include <deque>

#include "core/report/bytes/unit_blocks.h"

namespace core {

namespace {

constexpr std::size_t kFirstUnitsBack = 4; // few, because one batch can have all the rows that are wanted

class RowCollector {
public:
    RowCollector(const RecordList& list, const ListedPartition& partition, const ByteRowsRequest& request,
                 CorruptPartsCache& cache, const RunContext& context)
        : list_(list)
        , query_{.filter = request.hidesBatches() ? request.filter : BatchFilter(), .rows = ListQuery::Rows::Batches}
        , request_(request)
        , context_(context)
        , units_(partition, request, cache, context)
    {
    }

    Result<ByteRows> collect()
    {
        const ListPlace start = list_.aligned({0, request_.anchor.segment, request_.anchor.pos}, context_);
        const Result<ListEdge> end = list_.read(
            query_, start, list_.end(), context_,
            [this](const ListEntry& entry) {
                take(unitOf(entry));
                return rowsAfter_ < request_.rowsAfter;
            },
            request_.maxBytes);
        RETURN_IF_ERROR(end);
        ASSIGN_OR_RETURN(const bool hasStart, readBack(start));
        return ByteRows{withSegmentHeadings(), hasStart, end.value().last};
    }

private:
    /// Returns whether it has reached the start of the log.
    Result<bool> readBack(ListPlace to)
    {
        for (std::size_t count = kFirstUnitsBack; rowsBefore_ < request_.rowsBefore; count *= 2) {
            ASSIGN_OR_RETURN(const ListEdge from, list_.findBack(query_, to, count, context_, request_.maxBytes));
            std::vector<LogUnit> units;
            const auto read = list_.read(query_, from.place, to, context_, [&units](const ListEntry& entry) {
                units.push_back(unitOf(entry));
                return true;
            });
            RETURN_IF_ERROR(read);

            const bool hasGivenUp = units.size() < count;
            for (; !units.empty() && rowsBefore_ < request_.rowsBefore; units.pop_back()) {
                take(units.back());
            }
            if (from.last || hasGivenUp) {
                return from.last && rowsBefore_ < request_.rowsBefore;
            }
            to = from.place;
        }
        return false;
    }

    void take(const LogUnit& unit)
    {
        auto [parts, maker] = units_.outline(unit);
        for (; !parts.before.empty() && rowsBefore_ < request_.rowsBefore; parts.before.pop_back()) {
            blocks_.push_front(maker.blockOf(parts.before.back()));
            // The block that holds the anchor may have any number of rows, and none of them counts as being before it.
            rowsBefore_ += blocks_.front().holds(request_.anchor) ? 1 : blocks_.front().rows.size();
        }
        for (; !parts.after.empty() && rowsAfter_ < request_.rowsAfter; parts.after.pop_front()) {
            blocks_.push_back(maker.blockOf(parts.after.front()));
            rowsAfter_ += blocks_.back().id.place == request_.anchor ? 1 : blocks_.back().rows.size();
        }
    }

    std::vector<ByteBlock> withSegmentHeadings()
    {
        std::vector<ByteBlock> blocks;
        for (ByteBlock& block : blocks_) {
            const Offset segment = block.id.place.segment;
            if (!blocks.empty() && blocks.back().id.place.segment != segment) {
                blocks.push_back({.id = {block.id.place, BlockKind::Segment},
                                  .unit = block.unit,
                                  .pos = block.pos,
                                  .title = sentence(TR("Segment %1"), {arg::number(segment.value)}),
                                  .rows = {{.pos = block.pos}}});
            }
            blocks.push_back(std::move(block));
        }
        return blocks;
    }

    const RecordList& list_;
    const ListQuery query_;
    const ByteRowsRequest& request_;
    const RunContext& context_;
    UnitBlocks units_;
    std::deque<ByteBlock> blocks_;
    std::size_t rowsBefore_ = 0;
    std::size_t rowsAfter_ = 0;
};

} // namespace

std::string ByteRow::pathAt(std::uint64_t position) const
{
    const auto next = std::ranges::upper_bound(members, position, {}, &JsonMember::pos);
    return next == members.begin() ? std::string() : std::prev(next)->path;
}

BytePlace ByteBlock::placeOf(std::uint64_t position) const
{
    return isDecompressed() ? BytePlace{id.place.segment, id.place.pos, position}
                            : BytePlace{id.place.segment, position};
}

bool ByteBlock::holds(const BytePlace& place) const
{
    return length > 0 && place.inner.has_value() == isDecompressed() && place >= placeOf(pos) &&
           place < placeOf(pos + length);
}

std::optional<std::size_t> ByteBlock::fieldAt(std::uint64_t position) const
{
    const auto found =
        std::ranges::upper_bound(fields, position, {}, [](const ByteField& each) { return each.field.end(); });
    if (found == fields.end() || found->field.pos > position) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(found - fields.begin());
}

Text ByteBlock::lengthText() const
{
    return {{TR_N("%n bytes"), "%n byte"}, {}, static_cast<std::int64_t>(length)};
}

std::span<const WrongBytes> ByteRowsRequest::copiesIn(Offset segment) const
{
    const auto found = copies.find(segment);
    return found != copies.end() ? std::span(found->second) : std::span<const WrongBytes>();
}

ByteRowReader::ByteRowReader(std::shared_ptr<const RecordList> list)
    : list_(std::move(list))
    , cache_(std::make_shared<CorruptPartsCache>())
{
}

Result<ByteRows> ByteRowReader::read(const ByteRowsRequest& request, const RunContext& context) const
{
    if (list_->names().size() != 1) {
        return ByteRows{.hasStart = true, .hasEnd = true};
    }
    ASSIGN_OR_RETURN(const RecordList::Shared partition, list_->open(0, context));

    Result<ByteRows> rows = RowCollector(*list_, *partition, request, *cache_, context).collect();
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "reading bytes was cancelled"};
    }
    return rows;
}

} // namespace core
