#pragma once
// The last record of each key of one partition, in at most 41 bytes a key, however long the keys are.
//
// A key is known only by a hash of 96 bits. The hash has a random seed, so no file can be made to collide, and the
// chance that any two of kMostKeys keys do is below 1 in 10^13.

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/hash.h"

namespace core {

struct KeyedRecord {
    std::uint64_t hashHigh = 0;
    std::uint32_t hashLow = 0;
    std::uint32_t earlier : 30 = 0; // records of the same key
    std::uint32_t isTombstone : 1 = 0;
    std::uint32_t onlyReplaces : 1 = 0; // it is dropped unless the table has its key already
    std::uint64_t place = 0;            // rises along the log
};

struct LatestRecord {
    std::uint64_t place = 0;
    std::uint32_t earlier = 0;
    bool isTombstone = false;
};

class KeyTable {
public:
    static constexpr std::size_t kMostKeys = 50'000'000;

    KeyTable();

    /// Thread-safe. Inline, since it runs for each record.
    [[gnu::always_inline]] KeyedRecord hashed(Bytes key, std::uint64_t place, bool isTombstone) const
    {
        std::uint64_t high = mixed(seeds_[0] + key.size());
        std::uint64_t low = high ^ seeds_[1];
        const auto absorb = [&](std::uint64_t word) {
            high = mixed(high ^ word);
            low = mixed(low + word);
        };

        std::uint64_t word = 0;
        if (key.size() < sizeof(word)) {
            for (const std::byte each : key) {
                word = word << 8U | std::to_integer<std::uint64_t>(each);
            }
        } else {
            // The last word may overlap the one before it.
            const std::size_t last = key.size() - sizeof(word);
            for (std::size_t at = 0; at < last; at += sizeof(word)) {
                std::memcpy(&word, key.data() + at, sizeof(word));
                absorb(word);
            }
            std::memcpy(&word, key.data() + last, sizeof(word));
        }
        absorb(word);
        return {high, static_cast<std::uint32_t>(low), 0, isTombstone ? 1U : 0U, 0, place};
    }

    /// The records must come in log order. Returns false at the first key beyond `mostKeys`, or beyond kMostKeys.
    bool add(std::span<const KeyedRecord> records, std::size_t mostKeys);

    /// In log order.
    std::vector<LatestRecord> takeLatest() &&;

private:
    KeyedRecord& entry(std::size_t number);
    KeyedRecord& entryIn(std::uint32_t slot);
    std::size_t firstSlotOf(const KeyedRecord& record) const { return record.hashHigh & (slots_.size() - 1); }
    /// The slot that has the key of this record, or else the free one where it belongs.
    std::uint32_t& slotOf(const KeyedRecord& record);
    void grow();

    std::array<std::uint64_t, 2> seeds_ = {};
    std::vector<std::vector<KeyedRecord>> chunks_;
    std::size_t keys_ = 0;
    std::vector<std::uint32_t> slots_;
};

} // namespace core
