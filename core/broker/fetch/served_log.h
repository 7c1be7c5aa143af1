#pragma once
// The broker's side of a fetch:
//   1. It searches the segment that has the offset (core/storage/segment/batch_search.h).
//   2. If that search runs out of data, it goes on with the next segment, and tells nobody.
//   3. It sends bytes from the batch that it found, unchecked, and never from two segments.
//   4. For read_committed it stops at the last stable offset, and adds entries of the transaction indexes.

#include <map>

#include "core/storage/segment/batch_search.h"
#include "core/storage/segment/partition.h"

namespace core {

inline constexpr std::uint64_t kDefaultFetchBytes = std::uint64_t{1} << 20; // max.partition.fetch.bytes

/// What the broker holds in memory about a log.
struct LogBounds {
    Offset start = {};
    Offset end = {};
    std::optional<Offset> lastStable = {}; // set while a transaction is open
};

struct FetchRequest {
    Offset offset = {};
    bool readCommitted = false;
    std::uint64_t maxBytes = kDefaultFetchBytes;
};

/// Kafka's error codes.
enum class FetchError : std::int16_t { UnknownServerError = -1, None = 0, OffsetOutOfRange = 1, CorruptMessage = 2 };

struct FetchResponse {
    FetchError error = FetchError::None;
    const Segment* segment = nullptr; // null if no batch was found
    FileContent log = {};             // that segment, up to the last byte that is sent
    std::uint64_t position = 0;       // of the first byte that is sent
    std::vector<TxnEntry> aborted = {};

    std::uint64_t size() const { return log.size() - position; }
};

struct ServedSegment {
    FileContent log = {};
    OffsetIndexView index = {};
};

class ServedLog {
public:
    /// A .log file is served up to the size that `partition` lists for it.
    ServedLog(PartitionDir partition, const LogBounds& bounds, const FetchRules& rules, const RunContext& context);

    FetchResponse fetch(const FetchRequest& request);
    /// The rest of a fetch whose search has run out of data in `segment`.
    FetchResponse fetchBehind(const Segment& segment, Offset offset);

    ServedSegment open(const Segment& segment);
    const PartitionDir& partition() const { return partition_; }
    const LogBounds& bounds() const { return bounds_; }
    const FetchRules& rules() const { return rules_; }
    const RunContext& context() const { return context_; }

    /// False once a file could not be read, the work was stopped, or wrong indexes made the searches too long. Nothing
    /// may be concluded from the responses then.
    bool isReliable() const { return isReliable_ && !context_.stopRequested(); }
    /// A search that counts against the limit of all searches.
    BatchSearch search(const FileContent& log, std::uint64_t position);

private:
    /// The entries at the start of a transaction index that concern only offsets up to `highest`.
    struct PassedAborts {
        Offset segment = {};
        std::size_t entries = 0;
        Offset highest = {INT64_MIN};
    };

    FileContent contentOf(const std::optional<DirEntry>& file);
    FetchResponse fetchFrom(const Segment* first, const FetchRequest& request);
    Offset locateLastStable();
    void endAtLastStable(FetchResponse& response) const;
    Offset upperBoundOf(const FetchResponse& response);
    void addAborted(FetchResponse& response, Offset from);

    PartitionDir partition_;
    LogBounds bounds_;
    FetchRules rules_;
    RunContext context_;
    std::map<Offset, DirEntry> txnIndexes_;  // by segment
    std::map<Offset, ServedSegment> opened_; // a few recent ones
    std::optional<FetchResponse> atLastStable_;
    PassedAborts passed_;
    std::uint64_t readsLeft_;
    bool isReliable_ = true;
};

} // namespace core
