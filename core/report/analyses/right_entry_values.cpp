#include "core/report/analyses/right_entry_values.h"

#include <bit>

#include "core/format/index_layout.h"
#include "core/format/record.h"
#include "core/storage/segment/batch_row.h"

namespace core {

namespace {

constexpr int kMostBatchesForProof = 100'000;

/// Nothing if the search meets corrupt bytes, which may have held the wanted batch.
std::optional<BatchRow> firstIntactBatchFrom(const BatchLocator& log, Offset from,
                                             const std::function<bool(const BatchHeader&)>& isWanted)
{
    std::optional<BatchHeader> batch = log.reaching(from);
    for (int left = kMostBatchesForProof; batch && left > 0; --left) {
        if (isWanted(*batch)) {
            const BatchRow row = checkedBatchRow(log.log().bytes(), *batch);
            return row.crcValid ? std::optional(row) : std::nullopt;
        }
        const std::optional<BatchHeader> next = log.after(*batch);
        batch = next && std::cmp_equal(next->pos.value, batch->end()) ? next : std::nullopt;
    }
    return std::nullopt;
}

std::optional<BatchRow> intactBatchWith(const BatchLocator& log, Offset offset)
{
    const std::optional<BatchRow> row = firstIntactBatchFrom(log, offset, [](const BatchHeader&) { return true; });
    return row && (row->header.baseOffset <= offset || row->header.isLegacy()) ? row : std::nullopt;
}

bool differInOneBit(std::int64_t a, std::int64_t b)
{
    return std::has_single_bit(static_cast<std::uint64_t>(a ^ b));
}

Mark markOfEntryField(std::span<const FieldSpec> entry, std::uint64_t pos, const FieldSpec& field, std::int64_t right)
{
    for (const FieldSpec& earlier : std::span(entry.data(), &field)) {
        pos += fixedSize(earlier.type);
    }
    return {.pos = pos, .length = fixedSize(field.type), .field = &field, .right = right};
}

/// As far as the marker's own segment tells.
std::optional<Offset> startOfTransaction(const BatchLocator& log, const BatchHeader& marker)
{
    std::optional<Offset> start;
    const auto follow = [&](const BatchHeader& each) {
        if (each.producerId == marker.producerId && each.pos != marker.pos) {
            start = each.isControl() ? std::nullopt : std::optional(start.value_or(each.baseOffset));
        }
        return each.pos == marker.pos;
    };
    return firstIntactBatchFrom(log, Offset{}, follow) ? start : std::nullopt;
}

std::optional<Mark> wrongTransactionField(const TxnIndexView& index, std::size_t slot, const BatchLocator& log)
{
    const TxnEntry entry = index.at(slot);
    const auto corrected = [slot](const FieldSpec& field, std::int64_t right) {
        return markOfEntryField(kTxnIndexEntry, slot * kTxnEntryBytes, field, right);
    };
    const auto isAbort = [](const std::optional<BatchRow>& batch) {
        return batch && batch->control == static_cast<std::int16_t>(ControlType::Abort);
    };

    const std::optional<BatchRow> named = intactBatchWith(log, entry.lastOffset);
    if (isAbort(named) && named->header.producerId == entry.producerId) {
        if (entry.version != 0) {
            return corrected(specOf(kTxnIndexEntry, "version"), 0);
        }
        // The check has the right value for a first offset that is possible at all.
        const bool isImpossible = entry.firstOffset > entry.lastOffset || entry.firstOffset < Offset{};
        const std::optional<Offset> first = isImpossible ? startOfTransaction(log, named->header) : std::nullopt;
        if (first && differInOneBit(first->value, entry.firstOffset.value)) {
            return corrected(specOf(kTxnIndexEntry, "firstOffset"), first->value);
        }
    }

    // The transaction's first batch tells its producer, and that producer's next marker ends it. If it began in an
    // earlier segment, only a single flipped bit is believed.
    const bool beginsHere = entry.firstOffset >= index.base();
    std::int64_t producer = isAbort(named) ? named->header.producerId : entry.producerId;
    if (beginsHere) {
        const std::optional<BatchRow> first = intactBatchWith(log, entry.firstOffset);
        if (!first || first->header.baseOffset != entry.firstOffset || !first->header.isTransactional()) {
            return std::nullopt;
        }
        producer = first->header.producerId;
    }
    const std::optional<BatchRow> marker = firstIntactBatchFrom(log, entry.firstOffset, [=](const BatchHeader& each) {
        return each.isControl() && each.producerId == producer;
    });
    if (!isAbort(marker) || (marker == named) == (producer == entry.producerId)) {
        return std::nullopt;
    }

    const bool isProducerWrong = producer != entry.producerId;
    const std::int64_t stored = isProducerWrong ? entry.producerId : entry.lastOffset.value;
    const std::int64_t right = isProducerWrong ? producer : marker->header.baseOffset.value;
    const FieldSpec& field =
        isProducerWrong ? specOf(kTxnIndexEntry, "producerId") : specOf(kTxnIndexEntry, "lastOffset");
    return beginsHere || differInOneBit(stored, right) ? std::optional(corrected(field, right)) : std::nullopt;
}

} // namespace

Mark withRightTimeValue(const Mark& mark, const TimeIndexView& index, const BatchLocator& log)
{
    const std::size_t slot = mark.pos / kTimeEntryBytes;
    if (mark.field == nullptr || slot >= index.slots()) {
        return mark;
    }
    const TimeEntry entry = index.at(slot);
    const TimeEntry before = slot > 0 ? index.at(slot - 1) : TimeEntry{.timestamp = {-1}, .offset = index.base()};
    const TimeEntry after =
        slot + 1 < index.entries() ? index.at(slot + 1) : TimeEntry{.timestamp = {INT64_MAX}, .offset = {INT64_MAX}};
    const auto fitsNeighbours = [&](const std::optional<BatchRow>& batch) {
        return batch && before.timestamp < batch->header.maxTimestamp && batch->header.maxTimestamp < after.timestamp &&
               before.offset <= batch->header.lastOffset && batch->header.lastOffset < after.offset;
    };

    // An entry names the first batch that reaches its timestamp. Either field can lead to that batch.
    const std::optional<BatchRow> byOffset = intactBatchWith(log, entry.offset);
    const std::optional<BatchRow> byTime = firstIntactBatchFrom(log, before.offset, [&](const BatchHeader& each) {
        return each.maxTimestamp >= entry.timestamp || each.lastOffset >= after.offset;
    });
    bool isTimeWrong = fitsNeighbours(byOffset) && byOffset->header.lastOffset == entry.offset &&
                       byOffset->header.maxTimestamp != entry.timestamp;
    bool isOffsetWrong = fitsNeighbours(byTime) && byTime->header.maxTimestamp == entry.timestamp && byTime != byOffset;
    if (isTimeWrong && isOffsetWrong) {
        isTimeWrong = differInOneBit(byOffset->header.maxTimestamp.value, entry.timestamp.value);
        isOffsetWrong = differInOneBit(byTime->header.lastOffset - index.base(), entry.offset - index.base());
    }
    if (isTimeWrong == isOffsetWrong) {
        return mark;
    }

    const std::uint64_t pos = slot * kTimeEntryBytes;
    return isTimeWrong ? markOfEntryField(kTimeIndexEntry, pos, specOf(kTimeIndexEntry, "timestamp"),
                                          byOffset->header.maxTimestamp.value)
                       : markOfEntryField(kTimeIndexEntry, pos, specOf(kTimeIndexEntry, "relativeOffset"),
                                          byTime->header.lastOffset - index.base());
}

Mark withRightTransactionValue(const Mark& mark, const TxnIndexView& index, const BatchLocator& log)
{
    const std::size_t slot = mark.pos / kTxnEntryBytes;
    if (mark.right || !mark.isExact() || slot >= index.slots()) {
        return mark;
    }
    if (const std::optional<Mark> own = wrongTransactionField(index, slot, log)) {
        return *own;
    }
    // Of two entries out of order, a finding names the later one.
    const bool isOutOfOrder = slot > 0 && index.at(slot - 1).lastOffset >= index.at(slot).lastOffset;
    return isOutOfOrder ? wrongTransactionField(index, slot - 1, log).value_or(mark) : mark;
}

} // namespace core
