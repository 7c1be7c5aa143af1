#pragma once
// The records of several partitions as one list that is read from any place, in both directions. Rows have no numbers
// and nothing is indexed, so neither the time to the first row nor the memory depends on the size of the logs.

#include <atomic>
#include <deque>
#include <functional>
#include <limits>
#include <memory>
#include <mutex>
#include <set>
#include <tuple>

#include "core/records/query/batch_filter.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/txn_outcomes.h"

namespace core {

class CommittedReader;
struct LatestRecords;

/// Where a row is in the list, which is ordered by partition, segment, position and record. The default is its start.
struct ListPlace {
    static constexpr std::int64_t kWholeBatch = -1;

    std::size_t partition = 0;
    Offset segment = {std::numeric_limits<std::int64_t>::min()};
    std::uint64_t pos = 0;            // of a batch or a corrupt range
    std::int64_t index = kWholeBatch; // of a record in the batch
    std::uint64_t walkFrom = 0;       // a batch starts here, at or before `pos`

    bool isInBatchOf(const ListPlace& other) const
    {
        return partition == other.partition && segment == other.segment && pos == other.pos;
    }
    friend auto operator<=>(const ListPlace& a, const ListPlace& b)
    {
        return std::tie(a.partition, a.segment, a.pos, a.index) <=> std::tie(b.partition, b.segment, b.pos, b.index);
    }
    friend bool operator==(const ListPlace& a, const ListPlace& b) { return a.isInBatchOf(b) && a.index == b.index; }
};

/// The records below this offset were deleted by DeleteRecords, although they stay on disk until their whole segment is
/// removed. Nothing unless the log dir's checkpoint proves it.
std::optional<Offset> provenLogStart(const PartitionDir& partition);

/// Tells whether offsets are skipped inside a segment, which its name and its end do not show.
class InnerGapFinder {
public:
    /// Takes the batches in file order. True at most once in a segment.
    bool isFirstGapBefore(const Segment& segment, const WalkedBatch& batch);

private:
    std::optional<Offset> segment_;
    std::uint64_t nextPos_ = 0; // behind the last valid batch
    Offset nextOffset_ = {};
    bool hasFoundGap_ = false;
};

/// Thread-safe.
class ListedPartition {
public:
    ListedPartition(std::string inputPath, const PartitionDir& partition, InternalDecoder itsDecoder)
        : path(std::move(inputPath))
        , dir(partition)
        , outcomes(partition)
        , decoder(std::move(itsDecoder))
        , logStart(provenLogStart(partition))
    {
    }
    /// Lists only `segments`. The others still decide the outcome of transactions, of which it remembers so many.
    ListedPartition(const PartitionDir& partition, std::vector<Segment> segments, InternalDecoder itsDecoder,
                    std::size_t transactions, std::optional<Offset> itsStart);

    /// `filter`, ready for the records of this partition.
    BatchFilter adapted(BatchFilter filter) const;

    /// The batch or corrupt range at which a read_committed consumer stops.
    struct Stop {
        Offset segment = {std::numeric_limits<std::int64_t>::max()};
        std::uint64_t pos = 0;
        Text why = {};
        std::shared_ptr<const CommittedReader> reader = {}; // as it has ended; valid as long as the partition
    };
    /// The first call reads the log up to there.
    Stop consumerStop(const RunContext& context) const;

    /// The segments in which a read has passed a gap between two batches, by their base offsets.
    std::set<Offset> segmentsWithGap() const;
    void noteGapIn(const Segment& segment) const;
    bool hasMetCorruptData() const { return hasMetCorruptData_; }
    void noteCorruptData() const { hasMetCorruptData_ = true; }

    const std::string path; // of the directory within the input
    const PartitionDir dir;
    const TxnOutcomes outcomes;
    const InternalDecoder decoder;
    const std::optional<Offset> logStart;   // as provenLogStart()
    const std::optional<Offset> start = {}; // no record below it is listed, and a consumer begins there

private:
    mutable std::mutex mutex_;
    mutable std::optional<Stop> stop_;
    mutable std::mutex gapsMutex_; // the other one is held during a whole read
    mutable std::set<Offset> segmentsWithGap_;
    mutable std::atomic<bool> hasMetCorruptData_ = false;
};

struct ListQuery {
    enum class Rows : std::uint8_t { Records, ReadCommitted, Batches };
    BatchFilter filter = {};
    Rows rows = Rows::Records;
    std::shared_ptr<const LatestRecords> latest = {}; // if set, the filter chooses among these records only
    bool listsAllDamage = false;                      // also where the filter's conditions on batches exclude it
    bool hidesDeleted = false;                        // what lies below ListedPartition::logStart
};

/// The pointers are valid until the sink returns.
struct ListEntry {
    enum class Kind : std::uint8_t {
        Record,
        Batch,       // a corrupt or empty one, or any in a list of batches; with its first matching record
        Undecodable, // the rest of a batch
        Damage,      // bytes that hold no batch
        Unreadable,  // a segment or a partition
        ConsumerStop
    };
    Kind kind = Kind::Record;
    ListPlace place = {};
    const ListedPartition* partition = nullptr; // null if it is unreadable
    const Segment* segment = nullptr;           // likewise
    Bytes log = {};
    BatchRow batch = {};
    const Record* record = nullptr;
    const DamagedRange* damage = nullptr;
    Text problem = {};                       // a sentence; empty for a record or an intact batch
    const DecodeOutcome* decoding = nullptr; // of Undecodable
    const Error* error = nullptr;            // of Unreadable
    bool failsOwnCrc = false;                // a message inside an intact wrapper of magic 0 or 1
};

/// How far a read has come. Reading on from `place` in the same direction skips and repeats nothing.
struct ListEdge {
    ListPlace place = {};
    bool last = false;           // the list ends here
    std::int64_t unsearched = 0; // records on the way whose fields the filter could not read; only of read()
    bool endsPartition = false;  // read() has passed the end of the last partition that it was asked for
};

/// Thread-safe. Whatever takes a RunContext reads files. The only error of a read is Cancelled.
class RecordList {
public:
    using Shared = std::shared_ptr<const ListedPartition>;
    using Opener = std::function<Result<Shared>(std::size_t, const RunContext&)>; // one call at a time
    using Sink = std::function<bool(const ListEntry&)>;                           // false: enough

    RecordList(std::vector<std::string> names, Opener opener)
        : names_(std::move(names))
        , opener_(std::move(opener))
    {
    }

    const std::vector<std::string>& names() const { return names_; }
    std::optional<std::size_t> indexOf(const std::string& name) const;
    ListPlace end() const { return {names_.size()}; }
    Result<Shared> open(std::size_t partition, const RunContext& context) const;

    /// The entries in [from, to). It gives up after about `maxBytes`, so that a rare match is shown before the next.
    /// What is corrupt and could hide a match of the filter is listed too.
    Result<ListEdge> read(const ListQuery& query, const ListPlace& from, const ListPlace& to, const RunContext& context,
                          const Sink& sink, std::uint64_t maxBytes = UINT64_MAX) const;
    /// Where to start so that at most `entries` lie before `to`. It goes no further back than `firstPartition`.
    Result<ListEdge> findBack(const ListQuery& query, const ListPlace& to, std::size_t entries,
                              const RunContext& context, std::uint64_t maxBytes = UINT64_MAX,
                              std::size_t firstPartition = 0) const;

    /// `place` with its `pos` moved to the start of the batch or corrupt range that holds it.
    ListPlace aligned(ListPlace place, const RunContext& context) const;
    /// Each partition has an equal share of [0, 1), which is divided by bytes.
    ListPlace placeAt(double share, const RunContext& context) const;
    double shareOf(const ListEntry& entry) const;

private:
    std::vector<std::string> names_;
    Opener opener_;
    mutable std::mutex mutex_;
    mutable std::deque<std::pair<std::size_t, Shared>> recent_; // the partitions that were opened last, by number
};

struct OnePass {
    ListPlace from = {};
    ListPlace to = {.partition = 1};
    bool onlyDamage = false; // the filter matches no batch with a valid CRC, so those need not be read
};

struct OnePassEnd {
    std::int64_t unsearched = 0;          // as in ListEdge
    std::vector<Text> consumerNotes = {}; // of CommittedReader; none if the sink had enough
};

/// The entries that RecordList::read() gives for a list of this partition alone. It cannot be continued, but it
/// searches on all threads, reports its progress, and needs no pass of its own to find where a consumer stops. The
/// filter must have its decoder, and the query no `latest`.
Result<OnePassEnd> readInOnePass(const ListedPartition& partition, const ListQuery& query, const OnePass& pass,
                                 const RunContext& context, const RecordList::Sink& sink);

} // namespace core
