#pragma once
// The bytes that a finding blames, as narrowly as its facts tell: a bit, a field, an entry or a stretch. Every picture
// of a finding draws these, so that none judges the bytes again.

#include "core/diagnosis/catalogue/finding.h"
#include "core/format/field.h"

namespace core {

struct Mark {
    std::uint64_t pos = 0;    // in the finding's file
    std::uint64_t length = 0; // 0: the line that starts here, or something that is absent here
    const FieldSpec* field = nullptr;
    std::optional<std::int64_t> right = {};  // the value that the field should have
    std::optional<std::int64_t> stored = {}; // known only where a repair patches the field
    std::optional<int> flippedBit = {};      // of its one byte; 0 is the least significant

    std::uint64_t end() const { return pos + length; }
    /// It is at most one entry of an index or a snapshot, rather than batches or a stretch of damage.
    bool isExact() const;
    /// The stored value differs from the right one in a single bit.
    bool isOneBit() const;
    /// Narrowed to the bytes that differ from the right value, where that is known.
    Mark wrongBytes() const;
    friend bool operator==(const Mark&, const Mark&) = default;
};

/// `place` must be one of the finding's places.
Mark markOf(const Finding& finding, std::size_t place);
/// Whether its places are intact batches in which only one record is at fault: the one at the place's offset.
bool blamesRecord(const Finding& finding);
/// The place whose bytes hold this position; nothing if none does.
std::optional<std::size_t> placeAt(const Finding& finding, std::uint64_t pos);

} // namespace core
