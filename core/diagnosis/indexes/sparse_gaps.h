#pragma once
// Tells whether a broker itself has left the large gaps of an offset index. It does so in two situations:
//   - Before Kafka 3.9.1 and 4.0.1, a follower writes one entry for a whole fetch, and the cleaner one for its buffer.
//   - index.interval.bytes was larger at the time.
// A file that was cut off has instead one gap that is unlike all its others.

#include <algorithm>
#include <cstdint>

namespace core {

class SparseGaps {
public:
    /// The default of replica.fetch.max.bytes.
    static constexpr std::uint64_t kUsualFetchBytes = std::uint64_t{1} << 20;

    void addGapBeforeEntry(std::uint64_t bytes)
    {
        secondLargestGap_ = std::max(secondLargestGap_, std::min(largestGap_, bytes));
        largestGap_ = std::max(largestGap_, bytes);
    }
    void setGapAtEnd(std::uint64_t bytes) { gapAtEnd_ = bytes; }
    /// An entry has the position of the first of these bytes, and the last offset in them.
    void addAppend(std::uint64_t bytes) { largestAppend_ = std::max(largestAppend_, bytes); }

    bool areLeftByBroker(bool versionIndexesEachBatch) const
    {
        // The interval can pass once before an append, and once more if the broker was restarted.
        const auto isAbout = [](std::uint64_t gap, std::uint64_t usual) { return gap <= usual + usual / 4; };
        const std::uint64_t largest = std::max(largestGap_, gapAtEnd_);
        const bool fitsAppends = largestAppend_ > 0 && isAbout(largest, std::max(largestAppend_, kUsualFetchBytes));
        const bool fitsVersion = !versionIndexesEachBatch && gapAtEnd_ == 0 && isAbout(largest, kUsualFetchBytes);
        const bool isRegular = isAbout(largest, secondLargestGap_);
        return fitsAppends || fitsVersion || isRegular;
    }

private:
    std::uint64_t largestGap_ = 0;
    std::uint64_t secondLargestGap_ = 0;
    std::uint64_t gapAtEnd_ = 0;
    std::uint64_t largestAppend_ = 0;
};

} // namespace core
