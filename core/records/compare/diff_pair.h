#pragma once
// What a difference consists of. A unit is a batch, a run of corrupt bytes, an index entry or a line. A pair is a unit
// with its counterpart on the other side, if it has one.

#include "core/records/compare/diff_input.h"

namespace core {

struct DiffUnit {
    std::size_t file = 0; // in DiffSide::files
    ByteSpan span = {};
    std::uint64_t number = 0;              // among the units of its side
    std::optional<BatchHeader> batch = {}; // if the header's length fits `span`
    bool isCorrupt = false;
    bool isUnreadable = false; // the disk fails, so it is not known to be corrupt

    bool isValidBatch() const { return batch && !isCorrupt && !isUnreadable; }
};

enum class PairState : std::uint8_t {
    Equal,
    EqualButCorrupt,

    // Both sides have a unit:
    OtherBytes, // of the same batch or entry, so they are compared by position
    OtherBatch, // two valid batches, whose records are compared by offset
    Diverged,   // likewise, and different leaders wrote them
    Thinned,    // likewise, and compaction has rewritten at least one
    ReadError,

    // Why one side has none:
    Missing,
    Compacted,
    Lag,
    BeforeStart,
    InOtherBatch,
    UnreadableFile,
    NoBatch, // the unit is corrupt bytes
    Padding, // the unit is an index entry of zeros
    Unexplained
};

constexpr bool isDifference(PairState state)
{
    return state != PairState::Equal && state != PairState::EqualButCorrupt;
}

/// Healthy replicas differ in these ways.
constexpr bool isHarmlessDifference(PairState state)
{
    return state == PairState::Thinned || state == PairState::Compacted || state == PairState::Lag ||
           state == PairState::BeforeStart || state == PairState::Padding;
}

struct DiffOffsets {
    Offset first = {};
    Offset last = {};
};

struct DiffPair {
    std::uint64_t number = 0;
    PairState state = PairState::Equal;
    std::array<std::optional<DiffUnit>, 2> units = {};
    std::optional<DiffOffsets> offsets = {}; // of a valid batch
    std::int64_t records = 0;
    std::optional<std::size_t> provenSide = {};  // a CRC or a majority shows that this side is right
    std::optional<std::size_t> confirmedBy = {}; // the first of DiffInput::voters with the bytes of that side

    bool hasBoth() const { return units[kLeftSide] && units[kRightSide]; }
    /// The side whose unit describes the pair best.
    std::size_t leadingSide() const
    {
        if (!hasBoth()) {
            return units[kLeftSide] ? kLeftSide : kRightSide;
        }
        const DiffUnit& left = *units[kLeftSide];
        const DiffUnit& right = *units[kRightSide];
        const bool isRightBetter = (right.isValidBatch() && !left.isValidBatch()) || (right.batch && !left.batch);
        return provenSide.value_or(isRightBetter ? kRightSide : kLeftSide);
    }
    const DiffUnit& leadingUnit() const { return *units[leadingSide()]; }
};

/// How far one side has been read.
struct DiffSpot {
    std::size_t file = 0;
    std::uint64_t pos = 0;
    std::uint64_t units = 0;
    Offset expected = {}; // follows the last batch
    bool followsDamage = false;
    bool followsUnreadableFile = false;
};

/// All that is needed to continue a walk.
struct DiffCursor {
    std::array<DiffSpot, 2> spots = {};
    std::uint64_t pairs = 0;
    std::uint64_t bytes = 0; // of both sides
};

} // namespace core
