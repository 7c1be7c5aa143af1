#include "core/records/query/search.h"

#include <cerrno>

#include "core/io/syscalls.h"
#include "core/storage/segment/record_scan.h"
#include "core/storage/segment/tail_of_zeros.h"

namespace core {

namespace {

/// Passes on the entries that are hits, and counts those that could hide one.
class HitSorter {
public:
    HitSorter(const BatchFilter& filter, const HitSink& sink)
        : filter_(filter)
        , sink_(sink)
    {
    }

    bool take(const ListEntry& entry)
    {
        using Kind = ListEntry::Kind;
        if (entry.damage != nullptr && entry.damage->kind == DamageKind::Unreadable && !gaps.unreadable) {
            const PartitionDir& files = entry.partition->dir;
            const std::string file = joinPath(files.dir, entry.segment->log.name);
            gaps.unreadable = ioError("read", files.directory->displayPath(file), EIO);
        }

        switch (entry.kind) {
        case Kind::Record:
            return sink_(hitOfRecord(entry));
        case Kind::Batch:
            return entry.record != nullptr || filter_.needsRecords() || giveBatch(entry);
        case Kind::Damage:
            return takeDamage(*entry.segment, *entry.damage);
        case Kind::Undecodable:
            ++gaps.undecodable;
            break;
        case Kind::Unreadable:
            gaps.unreadable = gaps.unreadable.value_or(*entry.error);
            break;
        case Kind::ConsumerStop:
            break;
        }
        return true;
    }

    SearchGaps gaps;

private:
    /// For a batch without readable records.
    bool giveBatch(const ListEntry& entry) const
    {
        const BatchHeader& header = entry.batch.header;
        const RecordPlace place{.segment = entry.place.segment,
                                .batch = header,
                                .offset = header.baseOffset,
                                .timestamp = header.maxTimestamp,
                                .isRecord = false,
                                .transaction = entry.batch.transaction};
        return sink_({.place = place, .crcValid = entry.batch.crcValid});
    }

    bool takeDamage(const Segment& segment, const DamagedRange& range)
    {
        gaps.undecodable += isTailOfZeros(range) || range.kind == DamageKind::Unreadable ? 0 : 1;

        // The range itself is a hit only of a filter that needs no records.
        if (filter_.needsRecords() || !filter_.matches(range)) {
            return true;
        }
        const RecordPlace place{.segment = segment.base,
                                .batch = {.pos = range.from, .size = range.bytes},
                                .offset = range.expected.value_or(segment.base),
                                .isRecord = false};
        return sink_({.place = place, .crcValid = false, .damage = &range});
    }

    const BatchFilter& filter_;
    const HitSink& sink_;
};

OnePass passThrough(const SearchScope& scope)
{
    OnePass pass{.onlyDamage = scope.onlyDamage};
    if (scope.segment) {
        pass.from = {.segment = *scope.segment};
        pass.to = {.segment = *scope.segment, .pos = UINT64_MAX};
    }
    if (scope.upTo) {
        pass.to = std::max(scope.segment ? pass.to : ListPlace(), ListPlace{.segment = *scope.upTo});
    }
    pass.from = std::max(pass.from, scope.from.value_or(ListPlace()));
    return pass;
}

} // namespace

SearchHit hitOfRecord(const ListEntry& entry)
{
    SearchHit hit{.place = placeOf(*entry.segment, entry.log, entry.batch.header, *entry.record),
                  .record = entry.record,
                  .index = entry.place.index,
                  .crcValid = entry.batch.crcValid && !entry.failsOwnCrc,
                  .listedAt = entry.place.pos};
    hit.place.transaction = entry.batch.transaction;
    return hit;
}

Result<SearchGaps> searchRecords(const ListedPartition& partition, const BatchFilter& filter, const RunContext& context,
                                 const HitSink& sink, const SearchScope& scope)
{
    const ListQuery query{.filter = filter,
                          .rows = scope.readCommitted ? ListQuery::Rows::ReadCommitted : ListQuery::Rows::Records,
                          .listsAllDamage = true,
                          .hidesDeleted = scope.hidesDeleted};
    HitSorter sorter(filter, sink);
    const Result<OnePassEnd> end = readInOnePass(partition, query, passThrough(scope), context,
                                                 [&sorter](const ListEntry& entry) { return sorter.take(entry); });
    RETURN_IF_ERROR(end);
    sorter.gaps.notes = end.value().consumerNotes;
    sorter.gaps.unsearched = end.value().unsearched;
    return std::move(sorter.gaps);
}

Result<SearchGaps> searchRecords(const PartitionDir& partition, const BatchFilter& filter, const RunContext& context,
                                 const HitSink& sink, const SearchScope& scope)
{
    const ListedPartition listed(partition.dir, partition, InternalDecoder(std::string_view()));
    return searchRecords(listed, filter, context, sink, scope);
}

} // namespace core
