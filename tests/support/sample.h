#pragma once
// Exhaustive sweeps visit a sample of their cases, and all of them with SEGLENS_FULL=1.

#include <cstdint>
#include <cstdlib>
#include <random>

namespace test {

inline bool isFullRun()
{
    return std::getenv("SEGLENS_FULL") != nullptr;
}

/// SEGLENS_SEED selects another sample.
inline std::uint64_t sampleSeed()
{
    const char* const given = std::getenv("SEGLENS_SEED");
    return given != nullptr ? std::strtoull(given, nullptr, 10) : 1;
}

/// packaging/dev sets SEGLENS_SAMPLE by the commit. It only selects among the cases that a full run visits, and never
/// makes up a new one.
inline std::uint64_t sampleNumber()
{
    const char* const given = std::getenv("SEGLENS_SAMPLE");
    return given != nullptr ? std::strtoull(given, nullptr, 10) : 0;
}

/// Takes one case from every `stride` consecutive ones, so that no stretch of a sweep is left out. The next sample
/// number takes its neighbour.
class Sample {
public:
    explicit Sample(int stride)
        : stride_(isFullRun() ? 1 : static_cast<std::uint64_t>(stride))
    {
    }

    /// Call once for each case.
    bool skips()
    {
        const std::uint64_t place = seen_++ % stride_;
        if (place == 0) {
            taken_ = (random_() % stride_ + sampleNumber()) % stride_;
        }
        return place != taken_;
    }
    /// How many of so many cases are visited at least.
    int shareOf(int cases) const { return cases / static_cast<int>(stride_); }

private:
    std::mt19937_64 random_{sampleSeed()};
    std::uint64_t stride_;
    std::uint64_t seen_ = 0;
    std::uint64_t taken_ = 0;
};

} // namespace test
