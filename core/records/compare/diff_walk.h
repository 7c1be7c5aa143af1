#pragma once
// Walks two sides pair by pair, and judges each: how its units differ, and which one is right.

#include "core/records/compare/diff_reader.h"
#include "core/records/compare/diff_voter.h"

namespace core {

/// Whether compaction explains that this side has no record at `offset`. Nothing if its files do not tell.
std::optional<bool> isCompactedAt(const DiffSide& side, Offset offset);

class DiffWalk {
public:
    /// What is given must outlive it.
    DiffWalk(const DiffInput& input, const DiffCursor& from, const RunContext& context);

    DiffCursor cursor() const;
    const DiffReader& reader(std::size_t side) const { return readers_[side]; }

    /// Nothing at the end, or when stopped. The readers keep its files open until the next call.
    std::optional<DiffPair> next();
    /// A shortcut for next() over valid, equal batches without gaps. Passes about `most` bytes of each side at most,
    /// and returns how many.
    std::uint64_t passEqualBatches(std::uint64_t most);

private:
    PairState stateOfBoth(const DiffUnit& left, const DiffUnit& right) const;
    PairState reasonForAbsence(std::size_t lacking, const DiffUnit& unit) const;
    void prove(DiffPair& pair);
    void passPair(DiffPair& pair);

    const DiffInput& input_;
    const RunContext& context_;
    std::array<DiffReader, 2> readers_;
    std::vector<DiffVoter> voters_;
    std::uint64_t pairs_;
    std::uint64_t bytes_;
};

} // namespace core
