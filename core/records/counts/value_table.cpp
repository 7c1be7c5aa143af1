// A shard that is full drops the rarer half of its values, as in Lossy Counting (Manku and Motwani, 2002). A value that
// comes after that may have been dropped before, so it starts with the largest dropped count as its uncertainty. A
// frequent value is never dropped, and so nearly always stays exact.

#include "core/records/counts/value_table.h"

#include <algorithm>
#include <numeric>
#include <random>
#include <tuple>
#include <utility>

#include "core/base/hash.h"

namespace core {

namespace {

// With kMostExactValues in all, a shard has 7,813 on average. This lies 24 standard deviations above that.
constexpr std::size_t kMostValuesInShard = 10'000;
constexpr std::size_t kSlotsInShard = 32'768;

std::int64_t mostRecordsOf(const ValueList::Entry& entry)
{
    return entry.records + entry.uncounted;
}

/// Does not cut a character of UTF-8 in two.
std::string_view keptStartOf(std::string_view value)
{
    constexpr std::size_t kLongestCharacter = 4;
    std::size_t size = std::min(value.size(), kLongestCountedValue);
    while (size < value.size() && size > kLongestCountedValue - kLongestCharacter && (value[size] & 0xc0) == 0x80) {
        --size;
    }
    return value.substr(0, size);
}

} // namespace

ValueList::Entry& ValueList::add(std::uint64_t hash, std::string_view text, bool isCut)
{
    if (textBytes_ + text.size() > texts_.size()) {
        texts_.resize(2 * textBytes_ + kLongestCountedValue);
    }
    text.copy(texts_.data() + textBytes_, text.size());

    Entry& entry = entries.emplace_back();
    entry.hash = hash;
    entry.textAt = static_cast<std::uint32_t>(std::exchange(textBytes_, textBytes_ + text.size()));
    entry.textSize = static_cast<std::uint16_t>(text.size());
    entry.isCut = isCut;
    return entry;
}

void ValueList::clear()
{
    entries.clear();
    textBytes_ = 0;
}

ValueTable::ValueTable()
    : seed_(std::uint64_t{std::random_device()()} << 32U | std::random_device()() | 1U)
{
}

std::size_t ValueTable::firstSlotOf(std::uint64_t hash) const
{
    return (hash * seed_ >> 40U) % kSlotsInShard;
}

ValueTable::Slot& ValueTable::slotOf(Shard& shard, std::uint64_t hash) const
{
    const auto tag = static_cast<std::uint16_t>(hash);
    for (std::size_t at = firstSlotOf(hash);; at = (at + 1) % kSlotsInShard) {
        Slot& slot = shard.slots[at];
        if (slot.entry == 0 || (slot.tag == tag && shard.values.entries[slot.entry - 1U].hash == hash)) {
            slot.tag = tag;
            return slot;
        }
    }
}

void ValueTable::add(const ValueList& values)
{
    // A counting sort, so that each shard is locked once.
    const auto shardOf = [](const ValueList::Entry& entry) { return entry.hash >> (64 - kShardBits); };
    std::array<std::size_t, kShards + 1> starts = {};
    for (const ValueList::Entry& entry : values.entries) {
        ++starts[shardOf(entry) + 1];
    }
    std::partial_sum(starts.begin(), starts.end(), starts.begin());
    std::vector<const ValueList::Entry*> sorted(values.entries.size());
    auto next = starts;
    for (const ValueList::Entry& entry : values.entries) {
        sorted[next[shardOf(entry)]++] = &entry;
    }

    for (std::size_t number = 0; number < kShards; ++number) {
        if (const std::size_t count = starts[number + 1] - starts[number]; count > 0) {
            addToShard(shards_[number], values, std::span(sorted).subspan(starts[number], count));
        }
    }
}

void ValueTable::addToShard(Shard& shard, const ValueList& values, std::span<const ValueList::Entry* const> own) const
{
    const std::lock_guard lock(shard.mutex);
    shard.slots.resize(kSlotsInShard);

    // Neither the slots nor the entries are in the cache by now. Asked for together, they arrive together.
    for (const ValueList::Entry* const entry : own) {
        __builtin_prefetch(&shard.slots[firstSlotOf(entry->hash)]);
    }
    for (const ValueList::Entry* const entry : own) {
        const Slot slot = shard.slots[firstSlotOf(entry->hash)];
        const bool isLikely = slot.entry != 0 && slot.tag == static_cast<std::uint16_t>(entry->hash);
        __builtin_prefetch(shard.values.entries.data() + (isLikely ? slot.entry - 1U : 0U));
    }

    for (const ValueList::Entry* const entry : own) {
        Slot& slot = slotOf(shard, entry->hash);
        if (slot.entry != 0) {
            shard.values.entries[slot.entry - 1U].records += entry->records;
            continue;
        }
        shard.values.add(entry->hash, values.textOf(*entry), entry->isCut).records = entry->records;
        shard.values.entries.back().uncounted = shard.mostOfDropped;
        slot.entry = static_cast<std::uint16_t>(shard.values.entries.size());
        if (slot.entry == kMostValuesInShard) {
            dropRareValues(shard);
        }
    }
}

void ValueTable::dropRareValues(Shard& shard) const
{
    // Where nearly every value is unique, as keys often are, this spares the search for the median.
    std::vector<ValueList::Entry>& entries = shard.values.entries;
    const auto cameOnce = [&](const ValueList::Entry& each) { return mostRecordsOf(each) <= shard.mostOfDropped + 1; };
    if (2 * std::ranges::count_if(entries, cameOnce) >= std::ssize(entries)) {
        ++shard.mostOfDropped;
    } else {
        const auto median = entries.begin() + std::ssize(entries) / 2;
        std::ranges::nth_element(entries, median, {}, mostRecordsOf);
        shard.mostOfDropped = mostRecordsOf(*median);
    }

    std::swap(shard.values, shard.spare);
    shard.values.clear();
    std::ranges::fill(shard.slots, Slot());
    for (const ValueList::Entry& entry : shard.spare.entries) {
        if (mostRecordsOf(entry) > shard.mostOfDropped) {
            Slot& slot = slotOf(shard, entry.hash);
            ValueList::Entry& kept = shard.values.add(entry.hash, shard.spare.textOf(entry), entry.isCut);
            kept.records = entry.records;
            kept.uncounted = entry.uncounted;
            slot.entry = static_cast<std::uint16_t>(shard.values.entries.size());
        }
    }
}

ValueCounts ValueTable::counts() const
{
    ValueCounts counts;
    for (const Shard& shard : shards_) {
        counts.mostOfLeftOut = std::max(counts.mostOfLeftOut, shard.mostOfDropped);
    }

    // A value that is not surely more frequent than every dropped one has only stayed by chance.
    const std::int64_t mostOfDropped = counts.mostOfLeftOut;
    for (const Shard& shard : shards_) {
        for (const ValueList::Entry& entry : shard.values.entries) {
            if (entry.records <= mostOfDropped) {
                counts.mostOfLeftOut = std::max(counts.mostOfLeftOut, mostRecordsOf(entry));
                continue;
            }
            counts.values.push_back({.text = std::string(shard.values.textOf(entry)),
                                     .isCut = entry.isCut,
                                     .hash = entry.hash,
                                     .records = entry.records,
                                     .uncounted = entry.uncounted});
        }
    }
    std::ranges::sort(counts.values, [](const ValueCount& a, const ValueCount& b) {
        return std::tie(b.records, a.text, a.hash) < std::tie(a.records, b.text, b.hash);
    });
    return counts;
}

void ValueBuffer::add(std::string_view value)
{
    const std::uint64_t hash = hashOf(std::as_bytes(std::span(value)));
    const auto tag = static_cast<std::uint16_t>(hash);
    ValueList::Slot& recent = recent_[(hash >> 16U) % kRecentValues];
    const std::size_t number = recent.entry - std::size_t{1};
    if (recent.tag == tag && number < values_.entries.size() && values_.entries[number].hash == hash) {
        ++values_.entries[number].records;
        return;
    }

    recent = {.entry = static_cast<std::uint16_t>(values_.entries.size() + 1), .tag = tag};
    values_.add(hash, keptStartOf(value), /*isCut=*/value.size() > kLongestCountedValue).records = 1;
    if (values_.entries.size() == kMostValues) {
        flush();
    }
}

void ValueBuffer::flush()
{
    table_.add(values_);
    values_.clear();
}

} // namespace core
