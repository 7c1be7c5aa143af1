#pragma once
// Search through every record of a partition: by key, by bytes, by producer, by filter. Hits stream in offset order.

#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "core/query/batch_filter.h"
#include "core/segment/decode.h"
#include "core/segment/lookup.h"

namespace core {

struct KeyEquals {
    std::vector<std::byte> key;
};
struct HoldsBytes {
    std::vector<std::byte> bytes;
}; // in key, value or a header
struct FromProducer {
    std::int64_t producerId = 0;
};
using SearchTarget = std::variant<KeyEquals, HoldsBytes, FromProducer, BatchFilter>;

/// Whether a search finds this record. A filter must have its decoder, and the row its transaction's outcome.
bool isSearchHit(const SearchTarget& target, const BatchRow& batch, const Record& record);

/// A record, a batch without readable records, or a corrupt range. The pointers are valid until the sink returns.
struct SearchHit {
    RecordPlace place = {};
    const Record* record = nullptr;
    std::int64_t index = 0; // of the record in its batch
    bool crcValid = true;
    const DamagedRange* damage = nullptr;
    std::optional<FilePos> inRangeAt = {}; // where the corrupt range begins that has the record; `index` counts in it
};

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
    bool onlyDamage = false;            // the target matches no batch with a valid CRC, so those need not be read
    std::optional<Offset> upTo = {};    // with `segment`: also the later ones that begin below this offset
};

Result<SearchGaps> searchRecords(const PartitionDir& partition, const SearchTarget& target, const RunContext& context,
                                 const std::function<bool(const SearchHit&)>& sink, const SearchScope& scope = {});

} // namespace core
