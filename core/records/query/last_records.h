#pragma once
// Where the last N records of a log begin, found by reading backwards from its end.

#include <optional>
#include <span>

#include "core/records/query/record_list.h"
#include "core/storage/internal_topics/internal_record.h"

namespace core {

/// Only the records that meet all conditions count.
struct LastRecordsQuery {
    std::uint64_t count = 1; // at least 1
    std::optional<std::int64_t> upToOffset = {};
    std::optional<std::int64_t> producerId = {};
    BatchFilter filter = {};
    bool readCommitted = false; // needs the whole log, since any open transaction holds back all that follows
    bool hidesDeleted = false;  // as in ListQuery
};

/// The first of those records. Its offset alone would not do, because the offsets of a corrupt log can go back.
struct TailStart {
    ListPlace place = {}; // in a list of its partition alone
    Offset offset = {};
};

/// `segments` are consecutive ones of the partition. Returns nothing if they have fewer such records.
Result<std::optional<TailStart>> findLastRecords(PartitionDir partition, std::span<const Segment> segments,
                                                 const LastRecordsQuery& query, const InternalDecoder& decoder,
                                                 const RunContext& context);

} // namespace core
