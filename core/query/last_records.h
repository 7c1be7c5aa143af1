#pragma once
// Where the last N records of a log begin, found by reading backwards from its end.

#include <optional>
#include <span>

#include "core/payload/internal_record.h"
#include "core/query/search.h"

namespace core {

/// Only the records that meet all conditions count.
struct LastRecordsQuery {
    std::uint64_t count = 1; // at least 1
    std::optional<std::int64_t> upToOffset = {};
    std::optional<std::int64_t> producerId = {};
    std::optional<SearchTarget> search = {};
    bool readCommitted = false; // needs the whole log, since any open transaction holds back all that follows
};

/// The first of those records. Its offset alone would not do, because the offsets of a corrupt log can go back.
struct TailStart {
    Offset segment = {};
    FilePos pos = {};           // of its batch or corrupt range
    std::uint64_t walkFrom = 0; // a batch starts here, at or before `pos`
    Offset offset = {};

    bool liesBehind(const SearchHit& hit) const;
};

/// `segments` are consecutive ones of the partition. Returns nothing if they have fewer such records.
Result<std::optional<TailStart>> findLastRecords(PartitionDir partition, std::span<const Segment> segments,
                                                 LastRecordsQuery query, const InternalDecoder& decoder,
                                                 const RunContext& context);

} // namespace core
