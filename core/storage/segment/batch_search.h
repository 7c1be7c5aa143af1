#pragma once
// How a broker finds the batch for an offset in one segment. The offset index gives a position, and from there the
// broker follows the batch lengths. It checks no CRC and no magic byte, so any bytes can pass for a batch. Startup,
// fetches (core/broker/fetch) and the explained lookup (lookup.h) all search this way.

#include <functional>
#include <optional>
#include <vector>

#include "core/base/release.h"
#include "core/format/batch.h"
#include "core/format/index.h"

namespace core {

/// What differs between Kafka versions when they read a log. The defaults get furthest in a corrupt one.
struct FetchRules {
    bool warmIndexSearch = true;
    bool searchByBaseOffset = false; // so the header behind the wanted batch is read too
    bool unwrapsOldMessages = false; // for that base offset, which their headers lack
    bool txnVersionIsTwoBytes = false;
    bool servesBeyondStableSegment = false; // to a read_committed fetch that has jumped there
    bool streamsTimeLookup = true;          // otherwise a batch is decompressed whole before its first record is read
};

FetchRules fetchRulesOf(const Release& release);

/// The slot that the broker's binary search takes for the last one at or below `target`, in a sorted index or not.
std::optional<std::size_t> floorSlot(std::size_t entries, std::size_t entryBytes, std::int64_t target,
                                     const std::function<std::int64_t(std::size_t)>& key, const FetchRules& rules = {},
                                     std::vector<std::size_t>* compared = nullptr);

struct SearchStart {
    std::uint64_t position = 0;
    Offset sameBelow = {INT64_MAX}; // the search for any higher offset below this one starts there too
};

SearchStart searchStartOf(const OffsetIndexView& index, Offset target, const FetchRules& rules);

/// Whether Kafka throws an InvalidRecordException for this compressed message of the old formats, before it
/// decompresses anything. Other faults in such a message end in exceptions that Kafka does not expect.
bool isRefusedWrapper(Bytes log, const BatchHeader& header);

struct SearchedBatch {
    enum class End : std::uint8_t {
        Found,
        EndOfData,  // also at a position or a length beyond the file
        Refused,    // with an error that consumers throw, as for a length below the minimum
        Unreadable, // with an error that consumers only log, as when the file ends inside a header
        Stopped
    };
    End end = End::EndOfData;
    std::uint64_t position = 0; // of the batch, or of the bytes that ended the search
    BatchHeader batch = {};
    Offset sameThrough = {INT64_MAX}; // the search for any higher offset up to this one ends alike
};

class BatchSearch {
public:
    /// Gets each header that is read. Returns false to stop the search.
    using Observer = std::function<bool(const BatchHeader&)>;

    BatchSearch(Bytes log, std::uint64_t position, const FetchRules& rules, Observer observer = {});

    /// A later call goes on from where this one ended, so targets must not decrease.
    SearchedBatch find(Offset target);

private:
    SearchedBatch::End readHeader();
    SearchedBatch::End unwrap();

    Bytes log_;
    std::uint64_t position_;
    FetchRules rules_;
    Observer observer_;
    std::optional<BatchHeader> current_; // at position_, once it is read
    Offset currentKey_;                  // what the target is compared with
    std::optional<BatchHeader> previous_;
    std::optional<SearchedBatch::End> read_; // how reading the header at position_ has ended
};

} // namespace core
