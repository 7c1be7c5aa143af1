#pragma once
// Records of magic 2 that follow one another, recognised by their own framing, without a count or a checksum.

#include <cstdint>
#include <functional>
#include <optional>

#include "core/format/record.h"

namespace core {

/// Bytes that may hold records. Those from `intactEnd` on are damaged or gone.
struct RecordBytes {
    Bytes bytes = {};
    std::uint64_t intactEnd = 0;
};

/// The fields with which a record begins, up to its offset delta.
struct RecordOpening {
    enum class State : std::uint8_t { Valid, Invalid, Cut };
    State state = State::Invalid;
    std::int32_t offsetDelta = 0;
    std::uint64_t keyPos = 0; // of the key's length
    std::uint64_t end = 0;    // of the record, as its length declares
};
RecordOpening recordOpeningAt(const RecordBytes& stream, std::uint64_t pos);

/// Records that lie end to end, with ascending offset deltas.
struct RecordRun {
    std::uint64_t from = 0;
    std::uint64_t to = 0;
    std::int64_t count = 0;
    std::int32_t firstDelta = 0;
    std::int32_t lastDelta = 0;
    std::uint64_t firstLength = 0;
    std::uint64_t lastLength = 0;
    bool beginsWithoutGap = false; // there is a second record, and it has the next offset

    bool hasGaps() const { return std::int64_t{lastDelta} - firstDelta + 1 != count; }
    /// For RecordRunReader::forEach(). The deltas and lengths still describe the whole run.
    RecordRun withoutLast() const
    {
        RecordRun shorter = *this;
        shorter.to -= lastLength;
        --shorter.count;
        return shorter;
    }
};

/// The offset deltas that the records of a run may have.
struct DeltaRule {
    std::int64_t lowest = 0;
    std::int64_t highest = INT32_MAX;
    bool allowsGaps = true;

    /// Whether a record with `delta` can be the next one of `run`.
    bool admits(const RecordRun& run, std::int32_t delta) const;
};

class RecordRunReader {
public:
    /// The longest run that begins at `from`. It can be empty.
    RecordRun measure(const RecordBytes& stream, std::uint64_t from, const DeltaRule& rule);

    /// Reads a measured run again, with the offsets and times that `header` gives. The `pos` of a record is its place
    /// in `stream`. Returns false if `sink` did.
    bool forEach(const RecordBytes& stream, const RecordRun& run, BatchHeader header,
                 const std::function<bool(const Record&)>& sink);

    /// How many keys and values, also of headers, measure() has passed over.
    std::uint64_t effort() const { return effort_; }

private:
    /// The length of the record at `pos`, if its fields fill it exactly and none of them is damaged.
    std::optional<std::uint64_t> wholeLength(const RecordBytes& stream, std::uint64_t pos,
                                             const RecordOpening& opening);

    RecordReader reader_;
    Record record_;
    std::uint64_t effort_ = 0;
};

} // namespace core
