#pragma once
// How often each value occurs, in bounded memory. Any number of threads add to one table, each through a ValueBuffer.
//
// A value is known by a hash of 64 bits. The chance that two of kMostExactValues share one is below 1 in 10^8.

#include <array>
#include <cstdint>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace core {

/// Beyond so many different values, only the frequent ones are kept.
inline constexpr std::size_t kMostExactValues = 250'000;
/// Of a longer value, only the start is kept.
inline constexpr std::size_t kLongestCountedValue = 256;

struct ValueCount {
    std::string text = {};
    bool isCut = false;
    std::uint64_t hash = 0;     // of the whole value
    std::int64_t records = 0;   // at least
    std::int64_t uncounted = 0; // so many more records may have it
};

struct ValueCounts {
    std::vector<ValueCount> values = {}; // the most frequent first, and equal ones by their text
    /// 0 if the counts are exact. Otherwise values are left out, and none of those has more records than this.
    std::int64_t mostOfLeftOut = 0;
};

/// Values with their counts, and their texts in one block.
class ValueList {
public:
    struct Entry {
        std::uint64_t hash = 0;
        std::int64_t records = 0;
        std::int64_t uncounted = 0;
        std::uint32_t textAt = 0;
        std::uint16_t textSize = 0;
        bool isCut = false;
    };

    /// Refers to an entry from a table of hashes.
    struct Slot {
        std::uint16_t entry = 0; // one more than its number; 0: free
        std::uint16_t tag = 0;   // the low bits of its hash, which spare a look at nearly every other entry
    };

    /// The new entry has no records yet.
    Entry& add(std::uint64_t hash, std::string_view text, bool isCut);
    std::string_view textOf(const Entry& entry) const { return {texts_.data() + entry.textAt, entry.textSize}; }
    void clear();

    std::vector<Entry> entries;

private:
    std::string texts_;
    std::size_t textBytes_ = 0; // of those that are in use
};

class ValueTable {
public:
    ValueTable();

    /// Thread-safe.
    void add(const ValueList& values);
    ValueCounts counts() const;

private:
    using Slot = ValueList::Slot;
    /// The values with the same high bits of the hash. It has a lock of its own.
    struct Shard {
        std::mutex mutex;
        ValueList values;
        ValueList spare; // keeps its memory from one dropRareValues() to the next
        std::vector<Slot> slots;
        std::int64_t mostOfDropped = 0;
    };
    static constexpr std::size_t kShardBits = 5;
    static constexpr std::size_t kShards = std::size_t{1} << kShardBits;

    std::size_t firstSlotOf(std::uint64_t hash) const;
    /// The slot that has this value, or else the free one where it belongs.
    Slot& slotOf(Shard& shard, std::uint64_t hash) const;
    /// `own` are those of `values` that belong to the shard.
    void addToShard(Shard& shard, const ValueList& values, std::span<const ValueList::Entry* const> own) const;
    void dropRareValues(Shard& shard) const;

    std::uint64_t seed_; // so that no file can crowd its values into neighbouring slots
    std::array<Shard, kShards> shards_;
};

/// Sums up the values of one thread, so that the table is seldom locked.
class ValueBuffer {
public:
    explicit ValueBuffer(ValueTable& table)
        : table_(table)
    {
    }

    void add(std::string_view value);
    /// Must follow the last value.
    void flush();

private:
    static constexpr std::size_t kMostValues = 16'384;
    static constexpr std::size_t kRecentValues = 4096; // so few stay in the fastest cache

    ValueTable& table_;
    ValueList values_;
    /// A value that has lost its slot to another only gets a second entry.
    std::vector<ValueList::Slot> recent_ = std::vector<ValueList::Slot>(kRecentValues);
};

} // namespace core
