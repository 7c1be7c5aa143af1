#pragma once
// Counts the rows of a record list on all threads, and notes where they are. Memory does not grow with their number.

#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "core/records/query/list_pieces.h"
#include "core/records/query/time_cells.h"

namespace core {

/// How matches are spread over the offsets. Each has a cell of its own until they are too many; then neighbours share
/// one, so that no match is left out.
class MatchSpread {
public:
    static constexpr std::size_t kMostCells = 50'000;

    struct Cell {
        std::int64_t offset = 0; // of its first match
        std::int64_t matches = 0;
        friend bool operator==(const Cell&, const Cell&) = default;
    };

    void add(const Cell& cell);
    /// Only a corrupt log has offsets out of order, and adds cells out of order.
    void sort();
    const std::vector<Cell>& cells() const { return cells_; }

private:
    void append(const Cell& cell);

    std::vector<Cell> cells_;
    int widthBits_ = 0; // offsets that differ only in so many low bits share a cell
};

/// The records among some that a read_committed consumer does not get because of their transaction.
struct UncommittedRecords {
    std::int64_t aborted = 0;
    std::int64_t open = 0;

    void add(const BatchHeader& batch, TxnOutcome outcome)
    {
        aborted += outcome == TxnOutcome::Aborted && !batch.isControl() ? 1 : 0;
        open += outcome == TxnOutcome::Open && !batch.isControl() ? 1 : 0;
    }
    /// For a count of those records. Empty if all are committed.
    Text note() const;
};

struct MatchCount {
    static constexpr std::size_t kMostPositions = 50'000;

    std::int64_t rows = 0;       // records, or batches in a list of batches
    bool hasGaps = false;        // corrupt or unreadable parts may hide matches
    std::int64_t unsearched = 0; // records whose fields the filter could not read
    UncommittedRecords uncommitted = {};
    MatchSpread spread = {};
    /// File positions of the first matches, by the base offset of their segment.
    std::map<std::int64_t, std::vector<std::uint64_t>> positions = {};
    /// Only a search of bytes has matches in other files. They count among the first ones.
    std::map<std::string, std::vector<std::uint64_t>> positionsOutsideLogs = {};
    TimeCells times = {};
    ListPlace unread = {};                   // where a count that is under way goes on
    std::optional<Offset> unreadOffset = {}; // the first one there; only with CountOptions::withPlaces
};

/// The time, the offset and the share of its batch's stored bytes of the record of this entry.
TimeCell timeCellOf(const ListEntry& entry);

struct CountOptions {
    bool withPlaces = false; // fills in `spread` and `positions`, which only make sense for one partition
    bool withTimes = false;  // fills in `times`
    /// Called with the count so far after each piece of the list, from one thread at a time.
    std::function<void(const MatchCount&)> advanced = {};
    std::uint64_t leastPieceBytes = kLeastPieceBytes;
};

/// The only error is Cancelled.
Result<MatchCount> countMatches(const RecordList& list, const ListQuery& query, const CountOptions& options,
                                const RunContext& context);

} // namespace core
