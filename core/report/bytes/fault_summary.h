#pragma once
// What stands above the rows of a corrupt batch or range: which bytes are wrong, what is left, and a strip of its
// sectors.

#include "core/storage/damage/corrupt_parts.h"

namespace core {

enum class SectorState : std::uint8_t { CrcValid, Unverified, Unknown, Zeros, RepeatedByte, Text, Copy };

/// The corrupt bytes and some around them. A long range has several sectors in each cell, which shows the worst.
struct SectorStrip {
    std::uint64_t from = 0;
    std::uint64_t cellBytes = kDiskSectorBytes;
    std::vector<SectorState> cells = {};
    std::vector<ByteSpan> wrong = {}; // exactly, in file order

    ByteSpan bytesOf(std::size_t cell) const { return {from + cell * cellBytes, from + (cell + 1) * cellBytes}; }
    /// The wrong bytes in the cells from `first` up to `end`, or all their bytes if none is known to be wrong.
    ByteSpan shownBy(std::size_t first, std::size_t end) const;
};

struct FaultSummary {
    Offset segment = {};
    std::uint64_t pos = 0;
    bool isReadError = false; // and no corruption
    Text headline = {};
    Text note = {};
    std::int64_t readable = 0;  // records, all of which an export has
    Text readableSentence = {}; // is the headline or the note; empty without such records
    SectorStrip sectors = {};   // without cells if single bytes are wrong

    Text exportText() const; // "Export 22 records…"
};

/// What is known about a corrupt batch or range beside its parts.
struct FaultFacts {
    Offset segment = {};
    CorruptRange range = {};
    std::optional<Offset> nextOffset = {}; // the first after it
    std::optional<Offset> batch = {};      // the base offset, if it is one batch
    Text problem = {};                     // as the list of batches words it
    Text wrongByte = {};                   // a sentence about a flipped bit or a wrong field
    bool hasMarkedBytes = false;           // a finding has proven some to be wrong
};

FaultSummary summarizeFault(const FileContent& log, const FaultFacts& facts, const CorruptParts& parts);

/// "4,096 bytes: exactly 1 page."
Text lengthInSectorsText(ByteSpan bytes);
/// "offsets 14,237 to 14,247"
Text offsetRangeText(Offset first, Offset last);

} // namespace core
