#pragma once
// What the timeline needs when it is zoomed in: the batches of a range of offsets, each of which it draws as a "brick",
// and the inside of one batch. The cost depends on the range, not on the size of the log.

#include <map>
#include <string>
#include <vector>

#include "core/storage/fields/batch_parts.h"
#include "core/storage/segment/txn_outcomes.h"

namespace core {

class InternalDecoder;

/// A batch, or bytes that hold none, with its place among the offsets. Whatever the headers claim, bricks are in order
/// and inside their segment.
struct Brick {
    Offset segment = {};
    std::int64_t from = 0; // an offset
    std::int64_t to = 0;   // exclusive; `from` if no offset is left for it
    BatchRow batch = {};   // of damage only the position and the size
    bool indexed = false;  // an entry of the offset index points to it
    std::optional<DamagedRange> damage = {};

    std::uint64_t pos() const { return static_cast<std::uint64_t>(batch.header.pos.value); }
    bool is(const Brick& other) const { return segment == other.segment && pos() == other.pos(); }
};

struct CloseUp {
    static constexpr std::size_t kMostBricks = 1500;

    std::int64_t from = 0;
    std::int64_t to = 0;
    bool hasBricks = true; // false: the range has too many batches or bytes
    std::vector<Brick> bricks = {};
};

/// A transaction whose marker lies beyond the range has the outcome Unknown. The only error is Cancelled.
Result<CloseUp> readCloseUp(const PartitionDir& partition, std::int64_t from, std::int64_t to,
                            const RunContext& context);
/// Finds those outcomes, which can mean reading to the end of the log.
void completeOutcomes(CloseUp& closeUp, const TxnOutcomes& outcomes, const RunContext& context);

/// The bytes [from, to) of a batch. Fields and bytes are left out where they are too many to be seen.
struct BatchInside {
    Brick brick = {};
    std::uint64_t from = 0;
    std::uint64_t to = 0;
    std::uint32_t computedCrc = 0;
    std::vector<BatchPart> parts = {};
    std::vector<FieldLeaf> fields = {};
    std::vector<std::byte> bytes = {};
    std::map<std::uint64_t, std::string> guesses = {}; // of serde_guess.h, by the position of the key or value

    /// As far as they are here.
    Bytes bytesAt(std::uint64_t pos, std::uint64_t length) const;
};

/// Empty if the batch is no longer in the file. Only the partition's `decoder` tells which bytes may be guessed.
BatchInside readInside(const PartitionDir& partition, const Brick& brick, std::uint64_t from, std::uint64_t to,
                       const RunContext& context, const InternalDecoder* decoder = nullptr);

} // namespace core
