// This is lossy counting. Every key has a counter until the table is full; then the smaller half is forgotten. A key
// that arrives later may have been forgotten before, so it competes with the largest forgotten size added to its own.
// That keeps every key whose true size is above this size, even if it first appears at the end of the log.

#include "core/remedy/size/top_keys.h"

#include <algorithm>

namespace core {

KeptKey KeptKey::of(Bytes key)
{
    return {.bytes = std::string(textOf(key).substr(0, kMostBytes)), .isCut = key.size() > kMostBytes};
}

void TopKeys::add(Bytes key, std::uint64_t hash, std::uint64_t recordBytes, Offset offset)
{
    auto found = counters_.find(hash);
    if (found == counters_.end()) {
        if (counters_.size() == kMostCountedKeys) {
            forgetSmallerHalf();
        }
        found = counters_.emplace(hash, Counter{{.key = KeptKey::of(key)}, largestForgotten_}).first;
    }

    KeyBytes& counted = found->second.counted;
    ++counted.records;
    counted.bytes += recordBytes;
    counted.last = offset;
}

void TopKeys::forgetSmallerHalf()
{
    std::vector<std::uint64_t> bounds;
    bounds.reserve(counters_.size());
    for (const auto& [hash, counter] : counters_) {
        bounds.push_back(counter.upperBound());
    }
    const auto median = bounds.begin() + std::ssize(bounds) / 2;
    std::nth_element(bounds.begin(), median, bounds.end());

    largestForgotten_ = *median;
    hasForgotten_ = true;
    std::erase_if(counters_, [this](const auto& entry) { return entry.second.upperBound() <= largestForgotten_; });
}

std::vector<KeyBytes> TopKeys::largest(std::size_t count) const
{
    std::vector<const KeyBytes*> all;
    all.reserve(counters_.size());
    for (const auto& [hash, counter] : counters_) {
        all.push_back(&counter.counted);
    }
    const auto end = all.begin() + static_cast<std::ptrdiff_t>(std::min(count, all.size()));
    std::partial_sort(all.begin(), end, all.end(), [](const KeyBytes* a, const KeyBytes* b) {
        return a->bytes != b->bytes ? a->bytes > b->bytes : a->last < b->last;
    });

    std::vector<KeyBytes> keys;
    for (auto each = all.begin(); each != end; ++each) {
        keys.push_back(**each);
    }
    return keys;
}

} // namespace core
