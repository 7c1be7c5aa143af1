#pragma once
// Which record of each key is the latest: the last one in its partition that a read_committed consumer receives. This
// only finds their places. A RecordList reads them, once ListQuery::latest is set.

#include "core/records/query/key_table.h"
#include "core/records/query/record_list.h"

namespace core {

struct LatestOptions {
    std::optional<TimestampMs> until = {}; // later records are ignored, which gives the state at that time
    std::optional<Offset> upTo = {};       // likewise
    bool stopsAtCorruption = false;        // as a consumer does; otherwise the records behind corrupt data count too
    std::size_t mostKeys = KeyTable::kMostKeys;
    /// The list's filter, or a part that all its matches pass. If that seeks keys, the others are left out.
    BatchFilter search = {};
};

/// Whether the filter tests the content of keys, and no other content. That is cheap enough to try on each record.
bool seeksKeys(const BatchFilter& filter);

struct LatestOfPartition {
    /// A place is the position of the batch, counted through all segments, and in these low bits the record's index.
    static constexpr unsigned kIndexBits = 22;

    /// A segment as it was read.
    struct Part {
        Offset segment = {};
        std::uint64_t start = 0; // the size of all before it
        std::uint64_t bytes = 0;

        std::uint64_t placeOf(std::uint64_t pos, std::uint64_t index) const
        {
            return ((start + pos) << kIndexBits) + index;
        }
        std::uint64_t posOf(const LatestRecord& record) const { return (record.place >> kIndexBits) - start; }
    };

    /// Null if that segment was not read.
    const Part* partOf(Offset segment) const;
    /// Those in the batches of this part that start at or after `pos`.
    std::span<const LatestRecord> recordsFrom(const Part& part, std::uint64_t pos) const;

    std::vector<Part> parts = {};
    std::vector<LatestRecord> records = {}; // in log order
    std::int64_t keys = 0;
    std::int64_t deleted = 0;             // keys whose latest record is a tombstone
    std::int64_t keyless = 0;             // records
    std::vector<Text> notes = {};         // why a key may have another value, or may be missing
    std::optional<Error> unreadable = {}; // of the first such segment; it has a note too
};

struct LatestRecords {
    std::vector<LatestOfPartition> partitions = {}; // as in the list

    std::int64_t keys() const;
    std::int64_t deleted() const;
    std::int64_t keyless() const;
    /// "24,553 keys, 2,635 of them deleted."
    Text summary() const;
    /// How many records of the same key precede this one. Nothing unless it is the latest of its key.
    std::optional<std::uint32_t> earlierRecordsOf(const ListPlace& place) const;
};

/// These read the logs once. The errors are Cancelled, and Refused beyond a limit.
Result<LatestOfPartition> findLatestRecords(const ListedPartition& partition, const LatestOptions& options,
                                            const RunContext& context);
/// The limit on keys holds for all partitions together.
Result<std::shared_ptr<const LatestRecords>> findLatestRecords(const RecordList& list, const LatestOptions& options,
                                                               const RunContext& context);

} // namespace core
