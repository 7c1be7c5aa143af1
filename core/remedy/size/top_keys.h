#pragma once
// The keys whose records take the most bytes, in bounded memory.

#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/base/byte_cursor.h"
#include "core/base/id.h"

namespace core {

/// A key, or the start of a very long one.
struct KeptKey {
    static constexpr std::size_t kMostBytes = 256;

    std::string bytes = {};
    bool isCut = false;

    static KeptKey of(Bytes key);
};

struct KeyBytes {
    KeptKey key = {};
    std::uint64_t records = 0;
    std::uint64_t bytes = 0;
    Offset last = {};
};

class TopKeys {
public:
    static constexpr std::size_t kMostCountedKeys = 32'768;

    /// `hash` is hashOf(key).
    void add(Bytes key, std::uint64_t hash, std::uint64_t recordBytes, Offset offset);

    /// The largest first.
    std::vector<KeyBytes> largest(std::size_t count) const;
    /// If false, a key can have more records and bytes than were counted.
    bool isExact() const { return !hasForgotten_; }

private:
    struct Counter {
        KeyBytes counted = {};
        std::uint64_t missedAtMost = 0; // bytes of this key that may have been forgotten before

        std::uint64_t upperBound() const { return counted.bytes + missedAtMost; }
    };

    void forgetSmallerHalf();

    std::unordered_map<std::uint64_t, Counter> counters_; // by the hash of the key
    std::uint64_t largestForgotten_ = 0;
    bool hasForgotten_ = false;
};

} // namespace core
