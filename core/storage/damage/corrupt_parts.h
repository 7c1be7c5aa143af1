#pragma once
// A corrupt range divided into parts that cover each of its bytes: the records that readCorruptRange() finds, the wrong
// bytes that findWrongBytes() finds, and what lies between them.

#include <deque>
#include <memory>
#include <mutex>
#include <vector>

#include "core/storage/damage/readable_records.h"
#include "core/storage/damage/record_run.h"
#include "core/storage/damage/wrong_bytes.h"

namespace core {

struct CorruptPart {
    enum class Kind : std::uint8_t {
        Header,     // of magic 2, or its beginning
        OldMessage, // of magic 0 or 1, or its beginning
        Compressed,
        Records,
        BrokenRecord, // the record in which the damage begins
        RecordEnd,    // what the damage has left of a record
        Overwritten,  // by what `content` says
        Invalid       // nothing can be read from these bytes, although they may be intact
    };
    Kind kind = Kind::Invalid;
    ByteSpan bytes = {};
    std::optional<BatchHeader> batch = {}; // nothing if the header is gone

    // The readable records of Records and Compressed.
    RecordRun run = {};
    std::optional<Offset> baseOffset = {}; // that their deltas count from, if it is proven
    std::uint64_t intactEnd = 0;           // Compressed: they were decompressed from the bytes before it

    std::optional<Offset> offset = {}; // of a BrokenRecord or a RecordEnd

    WrongBytes content = {}; // Overwritten: its bytes can be more than those of the part
    /// Overwritten and Invalid: the offsets between the readable records around, if known. The end is exclusive.
    Offset lostFrom = {};
    Offset lostEnd = {};
    bool losesAtMost = false; // not every one of those offsets had a record, or some records may be untouched
};

struct CorruptParts {
    std::vector<CorruptPart> parts = {};
    std::vector<WrongBytes> wrong = {}; // also those that are no part: a flipped bit, and a copy in a readable record
    std::int64_t readable = 0;
    std::int64_t withOffset = 0;
    bool hasForeignNeighbour = false; // a batch beside the range is misplaced, so its offsets say nothing
    bool offsetsCountRecords = false; // there is no sign of compaction or transaction markers
    bool mayHideRecords = false;      // some that were not read may be untouched
};

/// `nextOffset`: the first offset after the range, if it is known. `range.located` must not be set. `copies` are
/// those that were found in the file so far. They never change which records are readable.
CorruptParts divideCorruptRange(const FileContent& log, const CorruptRange& range, std::optional<Offset> nextOffset,
                                std::span<const WrongBytes> copies, const RunContext& context);

/// Keeps the parts of the last few large ranges, which take long to read. Thread-safe.
class CorruptPartsCache {
public:
    std::shared_ptr<const CorruptParts> partsOf(Offset segment, const FileContent& log, const CorruptRange& range,
                                                std::optional<Offset> nextOffset, std::span<const WrongBytes> copies,
                                                const RunContext& context);

private:
    struct Entry {
        Offset segment = {};
        CorruptRange range = {};
        std::size_t copies = 0; // more are found as a search goes on
        std::shared_ptr<const CorruptParts> parts = {};
    };

    std::mutex mutex_;
    std::deque<Entry> entries_;
};

} // namespace core
