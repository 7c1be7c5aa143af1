#pragma once
// Records grouped by size, in powers of two. The size of a record is that of its key, value and headers, uncompressed.

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>

#include "core/base/id.h"

namespace core {

/// Class `n` has the sizes from 2^(n-1) to 2^n - 1, and class 0 the empty records. A batch holds less than 2 GiB.
inline constexpr std::size_t kSizeClasses = 32;

inline std::size_t sizeClassOf(std::uint64_t bytes)
{
    return std::min(static_cast<std::size_t>(std::bit_width(bytes)), kSizeClasses - 1);
}

inline std::uint64_t smallestSizeIn(std::size_t sizeClass)
{
    return (std::uint64_t{1} << sizeClass) / 2;
}

/// Some records, their total size, and the offsets between which they lie.
struct RecordTally {
    std::uint64_t records = 0;
    std::uint64_t bytes = 0;
    Offset first = {INT64_MAX};
    Offset last = {INT64_MIN};

    void add(const RecordTally& more)
    {
        records += more.records;
        bytes += more.bytes;
        first = std::min(first, more.first);
        last = std::max(last, more.last);
    }
    std::uint64_t averageBytes() const { return records == 0 ? 0 : (bytes + records / 2) / records; }
};

struct SizeClasses {
    std::array<RecordTally, kSizeClasses> tallies = {};

    void add(std::uint64_t bytes, Offset offset) { tallies[sizeClassOf(bytes)].add({1, bytes, offset, offset}); }
    void add(const SizeClasses& more)
    {
        for (std::size_t sizeClass = 0; sizeClass < kSizeClasses; ++sizeClass) {
            tallies[sizeClass].add(more.tallies[sizeClass]);
        }
    }
    /// The sum of the classes from `from` up to, but without, `to`.
    RecordTally sum(std::size_t from = 0, std::size_t to = kSizeClasses) const
    {
        RecordTally total;
        for (std::size_t sizeClass = from; sizeClass < to; ++sizeClass) {
            total.add(tallies[sizeClass]);
        }
        return total;
    }
};

} // namespace core
