// Each kind has its own proof:
//
//   - A flipped bit makes the CRC match again (bit_flip.h). Nothing else is wrong then.
//   - Zeros stand where the format has none, or fill whole sectors (proven_zeros.h).
//   - Text and repeated bytes fill whole sectors, and do not fit the records around them (foreign_sectors.h).
//   - A copy equals sectors in another place, where a CRC vouches for them (copied_sectors.h).

#include "core/storage/damage/wrong_bytes.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "core/io/path.h"
#include "core/storage/damage/bit_flip.h"
#include "core/storage/damage/foreign_sectors.h"
#include "core/storage/damage/proven_zeros.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/damage_parts.h"

namespace core {

namespace {

void sortByPosition(std::vector<WrongBytes>& wrong)
{
    std::ranges::sort(wrong, {}, [](const WrongBytes& each) { return each.bytes.from; });
}

std::optional<BitFlip> flipOfWholeBatch(const FileContent& log, ByteSpan corrupt)
{
    const std::optional<BatchHeader> batch = wholeEntryAt(log.bytes(), corrupt.from);
    if (!batch || batch->end() != corrupt.to || batch->size > kLargestBitFlipSearch) {
        return std::nullopt;
    }
    return findBitFlip(WalkedBatch{*batch, computeBatchCrc(log.bytes(corrupt.from, batch->size), batch->magic)});
}

} // namespace

Text CopySource::phrase() const
{
    const TextArg position = arg::byte(static_cast<std::int64_t>(pos));
    return isSameFile ? sentence(TR("position %1 of the same file"), {position})
                      : sentence(TR("position %1 of %2"), {position, arg::path(joinPath(dir, file))});
}

Text WrongBytes::contentPhrase() const
{
    switch (kind) {
    case Kind::FlippedBit:
        return sentence(TR("a flipped bit"));
    case Kind::Zeros:
        return sentence(TR("zeros"));
    case Kind::RepeatedByte:
        return sentence(TR("repeated 0x%1"), {arg::words(fmt::format("{:02X}", std::to_integer<unsigned>(repeated)))});
    case Kind::Text:
        return sentence(TR("foreign text"));
    case Kind::Copy:
        break;
    }
    return sentence(TR("misplaced data"));
}

std::vector<WrongBytes> findWrongBytes(const FileContent& log, ByteSpan corrupt, const RunContext& context)
{
    if (const std::optional<BitFlip> flip =
            log.hasUnreadable(corrupt) ? std::nullopt : flipOfWholeBatch(log, corrupt)) {
        return {{.kind = WrongBytes::Kind::FlippedBit, .bytes = {flip->byte, flip->byte + 1}}};
    }
    return findOverwrittenBytes(log, corrupt, context);
}

std::vector<WrongBytes> findOverwrittenBytes(const FileContent& log, ByteSpan corrupt, const RunContext& context)
{
    if (corrupt.to > log.size()) { // the file has shrunk since it was walked
        return {};
    }

    std::vector<WrongBytes> wrong;
    for (const ByteSpan& zeros : provenZerosIn(log, corrupt, kMostZeroRuns, context)) {
        wrong.push_back({.kind = WrongBytes::Kind::Zeros, .bytes = zeros});
    }

    // Text that a program has appended begins and ends anywhere, and not at the borders of sectors.
    const Bytes all = log.bytes(corrupt.from, corrupt.size());
    if (isPlainText(all) && textOf(all).find('\0') == std::string_view::npos) {
        return {{.kind = WrongBytes::Kind::Text, .bytes = corrupt}};
    }

    std::ranges::move(foreignSectorsIn(log, corrupt, context), std::back_inserter(wrong));
    sortByPosition(wrong);
    return wrong;
}

std::vector<WrongBytes> withCopies(std::vector<WrongBytes> wrong, std::span<const WrongBytes> copies, ByteSpan corrupt)
{
    for (const WrongBytes& copy : copies) {
        if (!copy.bytes.overlaps(corrupt)) {
            continue;
        }
        for (const WrongBytes& run : std::exchange(wrong, {copy})) {
            for (const ByteSpan beside : {ByteSpan{run.bytes.from, std::min(run.bytes.to, copy.bytes.from)},
                                          ByteSpan{std::max(run.bytes.from, copy.bytes.to), run.bytes.to}}) {
                if (beside.from < beside.to) {
                    wrong.push_back(run);
                    wrong.back().bytes = beside;
                }
            }
        }
    }
    sortByPosition(wrong);
    return wrong;
}

} // namespace core
