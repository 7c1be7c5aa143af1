#pragma once
// A search through the record list of one partition, with its entries sorted into hits and what could not be searched.
// Hits stream in offset order.

#include <functional>
#include <vector>

#include "core/records/query/record_list.h"
#include "core/storage/segment/lookup.h"

namespace core {

/// A record, a batch without readable records, or a corrupt range. The pointers are valid until the sink returns.
struct SearchHit {
    RecordPlace place = {};
    const Record* record = nullptr;
    std::int64_t index = 0; // of the record in its batch
    bool crcValid = true;
    const DamagedRange* damage = nullptr;
    std::uint64_t listedAt = 0; // of a record: the position of its batch, or of the corrupt range in which `index` counts
};

/// Of an entry that is a record.
SearchHit hitOfRecord(const ListEntry& entry);

/// What could not be searched.
struct SearchGaps {
    std::int64_t undecodable = 0;         // batches and corrupt ranges
    std::optional<Error> unreadable = {}; // of the first such segment; the others are still searched
    std::vector<Text> notes = {};         // of CommittedReader
    std::int64_t unsearched = 0;          // records whose fields a filter could not read
};

struct SearchScope {
    std::optional<Offset> segment = {}; // only this one; the others still decide the outcome of transactions
    bool readCommitted = false;         // only what a read_committed consumer receives
    bool onlyDamage = false;            // the filter matches no batch with a valid CRC, so those need not be read
    std::optional<Offset> upTo = {};    // the segments that begin below this offset; with `segment`, from that one on
    bool hidesDeleted = false;          // as in ListQuery
    std::optional<ListPlace> from = {}; // nothing before this place
};

using HitSink = std::function<bool(const SearchHit&)>; // false: enough

/// The filter must have its decoder. The only error is Cancelled.
Result<SearchGaps> searchRecords(const ListedPartition& partition, const BatchFilter& filter, const RunContext& context,
                                 const HitSink& sink, const SearchScope& scope = {});
Result<SearchGaps> searchRecords(const PartitionDir& partition, const BatchFilter& filter, const RunContext& context,
                                 const HitSink& sink, const SearchScope& scope = {});

} // namespace core
