#pragma once
// A damaged range of a .log taken apart for people: a broken batch, zeros, what lies between them and the next good
// batch.

#include <cstdint>
#include <vector>

#include "core/base/text.h"
#include "core/format/field.h"
#include "core/storage/segment/walk.h"

namespace core {

struct DamagePart {
    enum class Kind : std::uint8_t { Broken, Zeros, Skipped, Unreadable };
    Kind kind = Kind::Broken;
    std::uint64_t from = 0;
    std::uint64_t length = 0;
    Text words = {}; // "8192 bytes of zeros, 2 whole pages of 4 KiB"
    std::uint64_t end() const { return from + length; }
    friend bool operator==(const DamagePart&, const DamagePart&) = default;
};

/// In order, covering the range. One of DamageKind::Unreadable is a single part, with the readable ends of its batches.
std::vector<DamagePart> damageParts(const DamagedRange& range);

/// What the range is, in a few words: "zeros inside the log".
Text damageTitle(const DamagedRange& range);

/// Whether bytes that are no batch are lines or words of text. A batch cannot be, since its base offset has zero bytes.
bool isPlainText(Bytes bytes);

/// Name, colour and explanation of a part and of a whole range.
const FieldSpec& partSpec(DamagePart::Kind kind);
const FieldSpec& damageSpec();

} // namespace core
