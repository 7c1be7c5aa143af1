#include "core/report/bytes/flipped_bit.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/storage/damage/bit_flip.h"

namespace core {

namespace {

constexpr std::uint64_t kReadingReach = 12; // bytes on each side of the flipped one

bool canBeInReading(char character)
{
    return character >= ' ' && character <= '~';
}

bool isInWord(char character)
{
    return canBeInReading(character) && std::string_view(" \",:;=<>{}[]").find(character) == std::string_view::npos;
}

/// The word is delimited in the corrected bytes, because the flipped one may have become a separator.
void readAsWord(FlippedBit& flip, const Field& field, Bytes log)
{
    const std::uint64_t from = flip.pos - std::min(flip.pos - field.pos, kReadingReach);
    const std::uint64_t to = std::min(flip.pos + kReadingReach + 1, field.end());
    const std::string_view stored = textOf(log.subspan(from, to - from));
    const std::size_t flipped = flip.pos - from;
    std::string right(stored);
    right[flipped] = static_cast<char>(flip.right());
    if (!std::ranges::all_of(right, [](char each) { return canBeInReading(each) || each == '\n'; })) {
        return;
    }

    std::size_t first = flipped;
    std::size_t end = flipped + 1;
    while (first > 0 && isInWord(right[first - 1])) {
        --first;
    }
    while (end < right.size() && isInWord(right[end])) {
        ++end;
    }
    flip.reading = stored.substr(first, end - first);
    flip.rightReading = right.substr(first, end - first);
}

/// Nothing if the bit changes the length of a varint, or the sign of a narrow integer.
std::optional<std::int64_t> rightNumberOf(const FlippedBit& flip, const Field& field, std::int64_t stored)
{
    constexpr int kTopBit = 7;
    const auto bit = static_cast<std::uint64_t>(flip.bit);
    const std::uint64_t index = flip.pos - field.pos;
    if (fixedSize(field.spec->type) > 0) {
        const bool isSignBit = index == 0 && flip.bit == kTopBit;
        const std::uint64_t place = 8 * (field.length - 1 - index) + bit;
        return isSignBit ? std::nullopt : std::optional(stored ^ (std::int64_t{1} << place));
    }

    // A varint has 7 bits in each byte. Its lowest bit is the sign, which inverts all others.
    const std::uint64_t place = 7 * index + bit;
    const bool isSignedVarint = field.spec->type == FieldType::Varint || field.spec->type == FieldType::Varlong;
    if (!isSignedVarint || flip.bit == kTopBit || place >= 64) {
        return std::nullopt;
    }
    return place == 0 ? ~stored : stored ^ (std::int64_t{1} << (place - 1));
}

} // namespace

std::optional<FlippedBit> flippedBitOf(const FileContent& log, const BatchHeader& header)
{
    const Bytes entry = log.bytes(static_cast<std::uint64_t>(header.pos.value), header.size);
    const std::uint32_t computed = computeBatchCrc(entry, header.magic);
    const std::optional<BitFlip> flip = findBitFlip(WalkedBatch{header, computed});
    if (!flip) {
        return std::nullopt;
    }
    return FlippedBit{.pos = flip->byte,
                      .bit = flip->bit,
                      .stored = log.bytes()[flip->byte],
                      .isInCrc = flip->inChecksum,
                      .storedCrc = header.crc,
                      .computedCrc = computed};
}

FlippedBit withReadings(FlippedBit flip, const Field& field, Bytes log)
{
    const auto* const number = std::get_if<std::int64_t>(&field.value);
    if (number == nullptr) {
        readAsWord(flip, field, log);
    } else if (const auto right = flip.isInCrc ? std::nullopt : rightNumberOf(flip, field, *number)) {
        flip.reading = std::to_string(*number);
        flip.rightReading = std::to_string(*right);
    }
    return flip;
}

} // namespace core
