#pragma once
// The records that can still be read in a corrupt part of a .log. No checksum covers them, so they are unverified, and
// consumers never get them.

#include <functional>
#include <optional>

#include "core/base/tri.h"
#include "core/format/record.h"
#include "core/storage/damage/known_damage.h"

namespace core {

/// A batch with a wrong checksum, or a range without a batch, with what is known around it.
struct CorruptRange {
    ByteSpan bytes = {};
    Offset firstOffset = {};              // the end of the batch before it, or the segment's base offset
    std::optional<Offset> endOffset = {}; // the base offset of the next segment
    Tri isCompacted = Tri::No;            // going by the cleaner's checkpoint
    /// The only damage, if the checksum has located it. The span is empty if only the checksum itself is wrong.
    std::optional<ByteSpan> located = {};
};

/// The references are valid until the sink returns.
struct ReadableRecord {
    /// Its `pos` is in the file, or in the decompressed records of a compressed batch.
    const Record& record;
    /// Null if the batch header is gone. The record then has no timestamp, and its transaction is unknown.
    const BatchHeader* batch = nullptr;
    /// False if nothing proves the offset. `record.offset` is then an offset of the range that keeps the order.
    bool hasOffset = true;
    /// No record of its batch is missing between this one and the previous one, or the batch header.
    bool followsPrevious = false;
    bool endsBatch = false;
    Bytes stream = {}; // in which `record.pos` counts
};

/// Whether offsets may be missing in the range for another reason than its damage.
bool mayBeCompacted(const FileContent& log, const CorruptRange& range);

/// A misplaced page can bring valid batches, whose offsets do not fit. The corrupt ranges on both sides of them then
/// have the rest of that page, whose records belong as little here.
enum class ForeignEnd : std::uint8_t { None, Beginning, End };
ForeignEnd foreignEndOf(const FileContent& log, const CorruptRange& range);

/// Gives the records of magic 2 in file order, until `sink` returns false or a stop is requested. The time is linear in
/// the size of the range. A record is left out if any of its bytes is known to be damaged.
void readCorruptRange(const FileContent& log, const CorruptRange& range, const RunContext& context,
                      const std::function<bool(const ReadableRecord&)>& sink);

} // namespace core
