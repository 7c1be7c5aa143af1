// Each round steps back by some rows of the record list, and counts the wanted records among them. The first round
// takes as many rows as records are wanted, which is enough unless there are conditions or corrupt data. Each further
// round takes twice as many, up to a limit that bounds the memory.

#include "core/records/query/last_records.h"

#include <algorithm>

namespace core {

namespace {

constexpr std::uint64_t kMostRowsPerRound = 262'144;

bool countsAsLastRecord(const ListEntry& entry, const LastRecordsQuery& query)
{
    if (entry.kind != ListEntry::Kind::Record) {
        return false;
    }
    const BatchHeader& batch = entry.batch.header;
    const bool isInRange = entry.record->offset.value <= query.upToOffset.value_or(INT64_MAX);
    const bool isOfProducer = !query.producerId || (!batch.isLegacy() && batch.producerId == *query.producerId);
    return isInRange && isOfProducer;
}

} // namespace

Result<std::optional<TailStart>> findLastRecords(PartitionDir partition, std::span<const Segment> segments,
                                                 const LastRecordsQuery& query, const InternalDecoder& decoder,
                                                 const RunContext& context)
{
    if (segments.empty()) {
        return std::optional<TailStart>();
    }

    // Later segments stay, because their markers decide the outcome of transactions.
    std::erase_if(partition.segments, [&](const Segment& each) { return each.base < segments.front().base; });
    const auto listed = std::make_shared<const ListedPartition>(partition.dir, partition, decoder);
    const RecordList list({partition.dir},
                          [&](std::size_t, const RunContext&) { return Result<RecordList::Shared>(listed); });

    const ListQuery rows{.filter = query.filter,
                         .rows = query.readCommitted ? ListQuery::Rows::ReadCommitted : ListQuery::Rows::Records,
                         .hidesDeleted = query.hidesDeleted};

    const Offset lastBase = std::min(segments.back().base, Offset{query.upToOffset.value_or(INT64_MAX)});
    ListEdge edge{.place = {.segment = lastBase, .pos = UINT64_MAX}};
    std::uint64_t missing = query.count;
    for (std::uint64_t rowsOfRound = missing; !edge.last; rowsOfRound *= 2) {
        rowsOfRound = std::min(rowsOfRound, kMostRowsPerRound);
        ASSIGN_OR_RETURN(const ListEdge earlier, list.findBack(rows, edge.place, rowsOfRound, context));

        std::vector<TailStart> found;
        const auto take = [&](const ListEntry& entry) {
            if (countsAsLastRecord(entry, query)) {
                found.push_back({entry.place, entry.record->offset});
            }
            return true;
        };
        RETURN_IF_ERROR(list.read(rows, earlier.place, edge.place, context, take));
        if (found.size() >= missing) {
            return std::optional(found[found.size() - missing]);
        }
        missing -= found.size();
        edge = earlier;
    }
    return std::optional<TailStart>();
}

} // namespace core
