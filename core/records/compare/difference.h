#pragma once
// Where two sides differ. One pass counts the differences and keeps a fixed number of landmarks. Any part is later read
// again from the landmark before it, so memory grows neither with the files nor with the number of differences.

#include "core/records/compare/diff_pair.h"

namespace core {

/// A pair whose units differ, or consecutive pairs that are equal or that one side lacks for the same reason.
struct DiffStretch {
    std::uint64_t number = 0;
    std::uint64_t differencesBefore = 0;
    DiffPair first = {};
    DiffCursor end = {};
    std::optional<DiffOffsets> offsets = {};
    std::int64_t records = 0; // not counted for equal batches
    std::uint64_t bytes = 0;  // on the leading side
    std::size_t lastFile = 0; // likewise

    std::uint64_t pairs() const { return end.pairs - first.number; }
};

struct DiffTotals {
    std::uint64_t pairs = 0;
    std::uint64_t differences = 0;
    std::optional<std::uint64_t> firstHarmful = {}; // the number of that difference

    // What the harmful differences consist of:
    std::uint64_t bytes = 0;
    std::uint64_t units = 0; // that cannot be compared byte by byte
    std::uint64_t ranges = 0;

    bool hasCompaction = false;
    std::optional<std::size_t> laggingSide = {};
    std::optional<Offset> divergence = {};
    std::optional<DiffOffsets> commonGap = {}; // the first
    bool hasCommonDamage = false;
    std::optional<Error> failure = {}; // of the first file that cannot be read

    struct Side {
        Offset end = {};
        bool hasDamage = false;
        std::int64_t restorable = 0; // records that are proven right on the other side
    };
    std::array<Side, 2> sides = {};
    std::optional<std::size_t> confirmedBy = {}; // the voter that has the same bytes for all restorable records
};

/// Thread-safe. Whatever takes a RunContext reads files, and returns less when it is stopped.
class Difference {
public:
    /// The only error is Cancelled.
    static Result<std::shared_ptr<const Difference>> find(DiffInput input, const RunContext& context);

    const DiffInput& input() const { return input_; }
    const DiffTotals& totals() const { return totals_; }

    std::vector<DiffStretch> stretches(std::uint64_t first, std::size_t count, const RunContext& context) const;
    std::vector<DiffPair> pairs(std::uint64_t first, std::size_t count, const RunContext& context) const;

    std::optional<DiffStretch> stretchOfPair(std::uint64_t pair, const RunContext& context) const;
    /// Differences count from 0.
    std::optional<DiffStretch> stretchOfDifference(std::uint64_t number, const RunContext& context) const;
    /// The first that has this offset or a later one.
    std::optional<DiffStretch> stretchOfOffset(Offset offset, const RunContext& context) const;

private:
    using StretchTest = std::function<bool(const DiffStretch&)>;

    /// Up to `count` stretches, from the first that `isReached`.
    std::vector<DiffStretch> stretchesFrom(const StretchTest& isReached, std::size_t count,
                                           const RunContext& context) const;
    std::optional<DiffStretch> firstStretch(const StretchTest& isReached, const RunContext& context) const;

    DiffInput input_;
    DiffTotals totals_;
    std::vector<DiffCursor> landmarks_;
    std::vector<DiffStretch> kept_; // those with a landmark, which includes all long ones
};

} // namespace core
