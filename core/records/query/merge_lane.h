#pragma once
// The next rows of one partition in a merge by time, as finished text, within its share of the memory.

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/records/query/packed_records.h"
#include "core/records/query/timed_partition.h"

namespace core {

/// What the lanes of one merge share.
struct LaneBudget {
    explicit LaneBudget(std::size_t lanes);

    const std::size_t text;   // for each lane
    const std::size_t packed; // likewise
    const std::size_t piece;  // of packed records, before packing
    std::atomic<std::size_t> textOfAll = 0;
};

class MergeLane {
public:
    /// All three must outlive it.
    MergeLane(TimedPartition& partition, const TimeOrder::Render& render, LaneBudget& budget)
        : partition_(&partition)
        , render_(&render)
        , budget_(&budget)
    {
    }

    void seek(const TimePlace& from, const RunContext& context) { cursor_ = partition_->seek(from, context); }
    std::uint64_t bytesRead() const { return partition_->bytesBefore(cursor_.next); }
    std::int64_t unsearched() const { return cursor_.unsearched; }

    bool hasRow() const { return taken_ < rows_.size(); }
    /// It needs a fill before nextTime() is known.
    bool isDry() const { return !hasRow() && canReadAhead(); }
    bool isLow() const { return 4 * taken_ >= 3 * rows_.size() && canReadAhead(); }
    /// Nothing at the end. With a time but no row, the lane needs a fill when that time has come.
    std::optional<std::int64_t> nextTime() const { return hasRow() ? rows_[taken_].time : timeOfDeferred_; }

    /// The text is valid until the next call of fill() or dropTakenRows().
    MergedRow take(std::size_t number)
    {
        const Row& row = rows_[taken_++];
        const std::string_view text(text_.data() + takenBytes_, row.bytes);
        takenBytes_ += row.bytes;

        // The processor cannot follow a hundred lanes by itself.
        constexpr std::size_t kCacheLine = 64;
        const std::size_t soon = std::min(takenBytes_ + std::min(row.bytes, 8 * kCacheLine) + kCacheLine, text_.size());
        for (std::size_t at = takenBytes_ + kCacheLine; at < soon; at += kCacheLine) {
            __builtin_prefetch(text_.data() + at);
        }
        __builtin_prefetch(&rows_[std::min(taken_ + 3, rows_.size() - 1)]);
        return {text, row.time, row.olderByMs, number};
    }

    /// Takes the next part of the log, in which there may be no row.
    void fill(const RunContext& context);
    void dropTakenRows();

private:
    using Wish = TimedPartition::Wish;
    struct Row {
        std::int64_t time = 0;
        std::int64_t olderByMs = 0;
        std::size_t bytes = 0;
    };
    /// The first row that a read has taken from a batch.
    struct BatchStart {
        ListPlace place = {.partition = SIZE_MAX};
        std::size_t heldBytes = 0; // before it
    };

    bool canReadAhead() const { return packed_ != nullptr || (!cursor_.hasEnded && !timeOfDeferred_); }
    std::size_t heldBytes() const { return text_.size() + rows_.size() * sizeof(Row); }

    void read(const RunContext& context);
    Wish takeEntry(const ListEntry& entry, std::int64_t time);
    Wish pack(const ListEntry& entry, std::int64_t time);
    void addRow(const ListEntry& entry, std::int64_t time);
    bool isLarge(const ListEntry& entry) const;
    bool hasManyRowsBehind(const ListEntry& entry) const;
    void countText();

    std::vector<Row> rows_;
    std::size_t taken_ = 0;
    std::string text_;
    std::size_t takenBytes_ = 0;

    std::unique_ptr<PackedRecords> packed_;      // they follow the rows
    std::optional<std::int64_t> timeOfDeferred_; // a large record at the cursor

    TimedPartition* partition_;
    const TimeOrder::Render* render_;
    LaneBudget* budget_;
    TimedPartition::Cursor cursor_;
    std::size_t countedText_ = 0; // in LaneBudget::textOfAll
    std::uint64_t bytesToRead_ = 0;
    bool isFirstRead_ = true;
    bool isTurnOfDeferred_ = false;
    bool hasMetLargeData_ = false; // in this read
    BatchStart batchStart_;
};

} // namespace core
