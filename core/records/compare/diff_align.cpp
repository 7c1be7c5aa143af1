// Valid batches are aligned by their offsets. Corrupt bytes have no offset that can be believed, so they are cut to
// the sizes of the other side's batches, unless their header shows that they belong to a later one. Entries and lines
// are aligned by looking a few of them ahead.

#include "core/records/compare/diff_align.h"

#include <algorithm>

#include "core/format/valid_batch.h"

namespace core {

namespace {

constexpr int kUnitsLookedAhead = 16;

AlignedUnits onlyOnSide(std::size_t side, const DiffUnit& unit)
{
    AlignedUnits units;
    units[side] = unit;
    return units;
}

/// In every format, these bytes of a header have the CRC.
Bytes checksumBytesAt(const FileContent& log, std::uint64_t pos, const BatchHeader& format)
{
    return log.bytes(pos + (format.isLegacy() ? kLogOverhead : v2::kCrc.at), sizeof format.crc);
}

/// Headers of different batches differ at least in their offset, and nearly always in most bytes of their CRC.
bool resemblesHeader(const DiffReader& doubted, const FileContent& log, const BatchHeader& header)
{
    constexpr std::size_t kMostOtherBytes = 2;
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    const Bytes known = log.bytes(pos, std::min(header.size, kMinBatchBytesV2));
    const Bytes own = doubted.file().bytes(doubted.spot().pos, known.size());
    std::size_t other = known.size() - own.size();
    for (std::size_t i = 0; i < own.size(); ++i) {
        other += own[i] != known[i] ? 1U : 0U;
    }
    return other <= kMostOtherBytes ||
           isEqualBytes(checksumBytesAt(log, pos, header), checksumBytesAt(doubted.file(), doubted.spot().pos, header));
}

/// How many batches of `intact` come before the one that the next bytes of `doubted` resemble.
std::optional<int> batchesBeforeLikeness(const DiffReader& intact, const DiffReader& doubted)
{
    FileContent log = intact.file();
    std::size_t files = 0;
    std::uint64_t pos = intact.spot().pos;
    for (int passed = 0; passed < kUnitsLookedAhead; ++passed) {
        if (pos == log.size()) {
            log = intact.laterFile(++files);
            pos = 0;
        }
        const std::optional<BatchHeader> header = readBatchHeader(log.bytes(), pos);
        if (!header) {
            break;
        }
        if (resemblesHeader(doubted, log, *header)) {
            return passed;
        }
        pos = header->end();
    }
    return std::nullopt;
}

/// Only the batch of the side `sure` is valid and in order.
AlignedUnits alignWithDoubted(std::array<DiffReader, 2>& readers, std::size_t sure)
{
    DiffReader& reader = readers[oppositeOf(sure)];
    const LogFront doubted = reader.logFront();
    const DiffUnit intact = readers[sure].logFront().unit;
    const BatchHeader& batch = *intact.batch;

    const std::optional<int> before = batchesBeforeLikeness(readers[sure], reader);
    if (!before && batch.baseOffset >= doubted.nextBase) {
        return onlyOnSide(oppositeOf(sure), doubted.unit);
    }
    const std::optional<BatchHeader> claimed = readBatchHeader(reader.file().bytes(), doubted.unit.span.from);
    const bool claimsLater =
        claimed && claimed->baseOffset > batch.lastOffset && claimed->baseOffset < doubted.nextBase;
    if (before ? *before > 0 : claimsLater || batch.lastOffset < reader.fileBase()) {
        return onlyOnSide(sure, intact);
    }

    AlignedUnits units = onlyOnSide(sure, intact);
    const bool isOneBatch = doubted.unit.isValidBatch() || (doubted.unit.batch && !before);
    units[oppositeOf(sure)] =
        isOneBatch ? doubted.unit : reader.corruptUnit(std::min(doubted.unit.span.size(), batch.size));
    return units;
}

AlignedUnits alignBothDoubted(std::array<DiffReader, 2>& readers)
{
    std::optional<std::uint64_t> size;
    for (const std::size_t side : kBothSides) {
        DiffReader& other = readers[oppositeOf(side)];
        const LogFront own = readers[side].logFront();
        if (own.nextBase <= other.fileBase()) {
            return onlyOnSide(side, own.unit);
        }
        const Frame frame = frameAt(readers[side].file().bytes(), own.unit.span.from);
        if (frame.state == Frame::State::Whole && frame.size <= own.unit.span.size()) {
            size = std::max(size.value_or(0), frame.size);
        }
    }

    AlignedUnits units = {readers[kLeftSide].logFront().unit, readers[kRightSide].logFront().unit};
    const std::uint64_t wanted = size.value_or(std::min(units[kLeftSide]->span.size(), units[kRightSide]->span.size()));
    for (const std::size_t side : kBothSides) {
        if (!units[side]->isValidBatch()) {
            units[side] = readers[side].corruptUnit(std::min(wanted, units[side]->span.size()));
        }
    }
    return units;
}

AlignedUnits alignByOffsets(std::array<DiffReader, 2>& readers)
{
    for (const std::size_t side : kBothSides) {
        const LogFront lower = readers[side].logFront();
        const LogFront higher = readers[oppositeOf(side)].logFront();
        if (lower.unit.batch->lastOffset >= higher.unit.batch->baseOffset) {
            continue;
        }
        // It is one batch with a wrong base offset, unless a producer has sent the same bytes again.
        const bool isFollowedOn = higher.nextBase == higher.unit.batch->nextOffset();
        const std::optional<BatchHeader> next = readBatchHeader(readers[side].file().bytes(), lower.unit.span.to);
        const bool isRepeated = next && next->crc == lower.unit.batch->crc;
        if (!haveSameCheckedBytes(lower.unit, higher.unit) || isRepeated ||
            (isFollowedOn && lower.nextBase != higher.nextBase)) {
            return onlyOnSide(side, lower.unit);
        }
    }

    // A wrong base offset can also fall into a gap, where the other side has another batch.
    const AlignedUnits units = {readers[kLeftSide].logFront().unit, readers[kRightSide].logFront().unit};
    if (!haveSameCheckedBytes(*units[kLeftSide], *units[kRightSide])) {
        for (const std::size_t side : kBothSides) {
            const DiffUnit& other = *units[oppositeOf(side)];
            const bool precedesGap = readers[oppositeOf(side)].logFront().nextBase != other.batch->nextOffset();
            if (precedesGap && batchesBeforeLikeness(readers[side], readers[oppositeOf(side)]) > 0) {
                return onlyOnSide(side, *units[side]);
            }
        }
    }
    return units;
}

} // namespace

bool haveSameCheckedBytes(const DiffUnit& a, const DiffUnit& b)
{
    return a.isValidBatch() && b.isValidBatch() && a.batch->crc == b.batch->crc && a.batch->size == b.batch->size;
}

AlignedUnits alignBatches(std::array<DiffReader, 2>& readers)
{
    const bool hasLeft = readers[kLeftSide].hasMore();
    const bool hasRight = readers[kRightSide].hasMore();
    if (!hasLeft && !hasRight) {
        return {};
    }
    if (hasLeft != hasRight) {
        const std::size_t side = hasLeft ? kLeftSide : kRightSide;
        return onlyOnSide(side, readers[side].logFront().unit);
    }

    const bool isLeftSure = readers[kLeftSide].logFront().isInOrder;
    if (isLeftSure != readers[kRightSide].logFront().isInOrder) {
        return alignWithDoubted(readers, isLeftSure ? kLeftSide : kRightSide);
    }
    return isLeftSure ? alignByOffsets(readers) : alignBothDoubted(readers);
}

AlignedUnits alignEntries(std::array<DiffReader, 2>& readers, FileKind kind)
{
    AlignedUnits units;
    for (const std::size_t side : kBothSides) {
        if (readers[side].hasMore()) {
            units[side] = readers[side].entryAt(kind, readers[side].spot().pos);
        }
    }
    const auto areEqual = [&readers](const DiffUnit& left, const DiffUnit& right) {
        return isEqualBytes(readers[kLeftSide].bytesOf(left), readers[kRightSide].bytesOf(right));
    };
    if (!units[kLeftSide] || !units[kRightSide] || areEqual(*units[kLeftSide], *units[kRightSide])) {
        return units;
    }

    // Whichever brings the sides together first: changed entries, or more of them on one side.
    DiffUnit left = *units[kLeftSide];
    DiffUnit right = *units[kRightSide];
    for (int passed = 0; passed < kUnitsLookedAhead; ++passed) {
        left = readers[kLeftSide].entryAt(kind, left.span.to);
        right = readers[kRightSide].entryAt(kind, right.span.to);
        if (areEqual(left, right)) {
            break;
        }
        if (areEqual(left, *units[kRightSide])) {
            return onlyOnSide(kLeftSide, *units[kLeftSide]);
        }
        if (areEqual(*units[kLeftSide], right)) {
            return onlyOnSide(kRightSide, *units[kRightSide]);
        }
    }
    return units;
}

} // namespace core
