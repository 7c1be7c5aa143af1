// The entries, of 24 bytes each, lie in chunks that never move. An open-addressing index of 4 bytes a slot finds them,
// and is between a quarter and half full. To grow, the index is freed first and then rebuilt from the entries, so there
// are never two. In the end it makes room for the result, which takes 16 bytes a key.

#include "core/records/query/key_table.h"

#include <algorithm>
#include <bit>
#include <numeric>
#include <random>

namespace core {

namespace {

constexpr std::size_t kKeysInChunk = 4096;
constexpr std::size_t kFirstKeySlots = 1024;
constexpr std::size_t kKeysAhead = 16; // so many cache misses are under way at once
constexpr std::size_t kKeysInBucket = 8;
constexpr std::uint32_t kMostEarlier = (1U << 30U) - 1;

// A slot is 0 if free. Else it has the number of its entry, counted from 1, below a few bits of the hash. Those save
// most visits to the entries of other keys.
constexpr std::uint32_t kEntryNumberMask = (1U << 26U) - 1;
static_assert(KeyTable::kMostKeys <= kEntryNumberMask && sizeof(KeyedRecord) == 24);

std::uint32_t slotTagOf(std::uint32_t hashOrSlot)
{
    return hashOrSlot & ~kEntryNumberMask;
}

} // namespace

KeyTable::KeyTable()
    : slots_(kFirstKeySlots)
{
    static const std::array<std::uint64_t, 2> seeds = [] {
        std::random_device device;
        std::uniform_int_distribution<std::uint64_t> any;
        return std::array{any(device), any(device)};
    }();
    seeds_ = seeds;
}

inline KeyedRecord& KeyTable::entry(std::size_t number)
{
    return chunks_[number / kKeysInChunk][number % kKeysInChunk];
}

inline KeyedRecord& KeyTable::entryIn(std::uint32_t slot)
{
    return entry((slot & kEntryNumberMask) - 1);
}

inline std::uint32_t& KeyTable::slotOf(const KeyedRecord& record)
{
    const auto hasKey = [&](std::uint32_t slot) {
        return slotTagOf(slot) == slotTagOf(record.hashLow) && entryIn(slot).hashHigh == record.hashHigh &&
               entryIn(slot).hashLow == record.hashLow;
    };
    std::size_t at = firstSlotOf(record);
    while (slots_[at] != 0 && !hasKey(slots_[at])) {
        at = (at + 1) & (slots_.size() - 1);
    }
    return slots_[at];
}

bool KeyTable::add(std::span<const KeyedRecord> records, std::size_t mostKeys)
{
    for (std::size_t i = 0; i < records.size(); ++i) {
        if (i + 2 * kKeysAhead < records.size()) {
            __builtin_prefetch(&slots_[firstSlotOf(records[i + 2 * kKeysAhead])]);
            if (const std::uint32_t soon = slots_[firstSlotOf(records[i + kKeysAhead])]; soon != 0) {
                __builtin_prefetch(&entryIn(soon));
            }
        }

        const KeyedRecord& record = records[i];
        std::uint32_t& slot = slotOf(record);
        if (slot != 0) {
            KeyedRecord& known = entryIn(slot);
            const std::uint32_t earlier = std::min<std::uint32_t>(known.earlier + 1U, kMostEarlier);
            known = record;
            known.earlier = earlier & kMostEarlier;
            continue;
        }

        if (record.onlyReplaces != 0) {
            continue;
        }
        if (keys_ >= std::min(mostKeys, kMostKeys)) {
            return false;
        }
        if (keys_ % kKeysInChunk == 0) {
            chunks_.emplace_back().reserve(kKeysInChunk);
        }
        chunks_.back().push_back(record);
        slot = slotTagOf(record.hashLow) | static_cast<std::uint32_t>(++keys_);
        if (2 * keys_ > slots_.size()) {
            grow();
        }
    }
    return true;
}

void KeyTable::grow()
{
    const std::size_t slots = 2 * slots_.size();
    slots_ = std::vector<std::uint32_t>();
    slots_.resize(slots);

    for (std::size_t number = 0; number < keys_; ++number) {
        if (number + kKeysAhead < keys_) {
            __builtin_prefetch(&slots_[firstSlotOf(entry(number + kKeysAhead))]);
        }
        slotOf(entry(number)) = slotTagOf(entry(number).hashLow) | static_cast<std::uint32_t>(number + 1);
    }
}

/// A bucket sort, because comparing all keys would take longer than reading the log did.
std::vector<LatestRecord> KeyTable::takeLatest() &&
{
    slots_ = std::vector<std::uint32_t>();
    const auto forEachEntry = [this](const auto& visit) {
        for (const std::vector<KeyedRecord>& chunk : chunks_) {
            std::ranges::for_each(chunk, visit);
        }
    };

    std::uint64_t lastPlace = 0;
    forEachEntry([&](const KeyedRecord& each) { lastPlace = std::max(lastPlace, each.place); });
    const auto shift = static_cast<unsigned>(std::bit_width(lastPlace / (keys_ / kKeysInBucket + 2)));
    std::vector<std::uint32_t> next((lastPlace >> shift) + 1); // for each bucket, where its next record goes
    forEachEntry([&](const KeyedRecord& each) { ++next[each.place >> shift]; });
    std::exclusive_scan(next.begin(), next.end(), next.begin(), std::uint32_t{0});

    std::vector<LatestRecord> latest(keys_);
    forEachEntry([&](const KeyedRecord& each) {
        latest[next[each.place >> shift]++] = {each.place, each.earlier, each.isTombstone != 0};
    });
    chunks_.clear();

    std::uint32_t begin = 0;
    for (const std::uint32_t end : next) {
        std::sort(latest.begin() + begin, latest.begin() + end,
                  [](const LatestRecord& a, const LatestRecord& b) { return a.place < b.place; });
        begin = end;
    }
    return latest;
}

} // namespace core
