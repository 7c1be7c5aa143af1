#include "core/report/listings/batch_rows.h"

#include <algorithm>

#include "core/base/text.h"
#include "core/report/text/append.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/segment/txn_outcomes.h"

namespace core {

namespace {

constexpr Column kBatchColumns[] = {
    {"path", ""},
    {"dir", ""},
    {"segment", TR("SEGMENT")},
    {"pos", TR("POSITION")},
    {"size", TR("BYTES")},
    {"damaged", ""},
    {"expectedOffset", ""},
    {"nextOffset", ""},
    {"baseOffset", TR("FIRST")},
    {"lastOffset", TR("LAST")},
    {"magic", "MAGIC"},
    {"crc", ""},
    {"crcValid", "CRC", Align::Left},
    {"codec", TR("CODEC"), Align::Left},
    {"timestampType", ""},
    {"baseTimestamp", ""},
    {"maxTimestamp", TR("MAX TIMESTAMP"), Align::Left},
    {"producerId", TR("PRODUCER")},
    {"producerEpoch", ""},
    {"baseSequence", TR("SEQUENCE")},
    {"lastSequence", ""},
    {"partitionLeaderEpoch", "EPOCH"},
    {"isTransactional", ""},
    {"transaction", ""},
    {"isControl", ""},
    {"deleteHorizonMs", ""},
    {"count", TR("RECORDS")},
    {"", TR("NOTES"), Align::Left},
};

/// A field that the entry's format has, or null.
Row& known(Row& row, bool has, std::int64_t value)
{
    return has ? row.number(value) : row.null();
}

std::string notesOf(const Row& row, const BatchHeader& header, TxnOutcome outcome)
{
    std::string notes;
    const auto add = [&](std::string_view words) {
        if (!notes.empty()) {
            notes += row.say(TR(", "));
        }
        notes += words;
    };
    if (header.isControl()) {
        add(row.say(TR("control")));
    }
    if (header.isTransactional()) {
        add(row.say(TR("transactional")));
    }
    if (outcome != TxnOutcome::None) {
        add(outcome == TxnOutcome::Unknown ? row.say(TR("outcome unknown")) : row.say(outcomeText(outcome)));
    }
    if (header.magic != 0 && header.timestampType() == TimestampType::LogAppendTime) {
        add(row.say(TR("append time")));
    }
    if (header.hasDeleteHorizon()) {
        add(row.say(sentence(TR("delete horizon %1"), {header.baseTimestamp})));
    }
    return notes;
}

void fillHeader(Row& row, const BatchHeader& header, std::optional<bool> crcValid, std::optional<TxnOutcome> outcome)
{
    const bool modern = !header.isLegacy();
    // A compressed entry of magic 0 or 1 tells its last offset only; the rest needs the records.
    const bool wrapper = !modern && header.codec() != CodecId::None;
    row.number(header.pos.value).number(static_cast<std::int64_t>(header.size));
    row.absent().absent().absent();
    known(row, !wrapper, header.baseOffset.value);
    row.number(header.lastOffset.value).number(header.magic).number(std::int64_t{header.crc});
    if (crcValid) {
        row.boolean(*crcValid).tone(*crcValid ? Tone::Good : Tone::Bad);
        if (row.forPeople()) {
            row.shown(row.say(*crcValid ? TR("ok") : TR("bad")));
        }
    } else {
        row.absent();
    }
    row.text(codecName(header.codec()));
    if (header.magic == 0) {
        row.null();
    } else {
        row.text(timestampTypeName(header.timestampType()));
    }
    known(row, modern, header.baseTimestamp.value);
    if (header.magic == 0) {
        row.null();
    } else {
        row.time(header.maxTimestamp.value);
    }
    known(row, modern, header.producerId);
    if (header.producerId < 0) {
        row.shown("-");
    }
    known(row, modern, header.producerEpoch);
    known(row, modern, header.baseSequence);
    if (header.baseSequence < 0) {
        row.shown("-");
    }
    known(row, modern, header.lastSequence());
    known(row, modern, header.partitionLeaderEpoch);
    row.boolean(header.isTransactional());
    if (outcome) {
        fillOutcomeCell(row, *outcome);
    } else {
        row.absent();
    }
    row.boolean(header.isControl());
    known(row, header.hasDeleteHorizon(), header.baseTimestamp.value);
    known(row, header.count >= 0 || modern, header.count);
    row.text(row.forPeople() ? notesOf(row, header, outcome.value_or(TxnOutcome::None)) : std::string());
}

std::size_t digits(std::uint64_t value)
{
    return std::to_string(value).size();
}

} // namespace

std::span<const Column> batchColumns()
{
    return kBatchColumns;
}

void fillOriginCells(Row& row, const RowOrigin& origin)
{
    const auto nameOrNothing = [&row](const std::string& name) { name.empty() ? row.absent() : row.text(name); };
    row.clear();
    nameOrNothing(origin.path);
    nameOrNothing(origin.dir);
    row.number(origin.segment);
}

void fillOutcomeCell(Row& row, TxnOutcome outcome)
{
    if (outcome == TxnOutcome::None) {
        row.null();
    } else {
        row.text(outcomeName(outcome)).tone(outcome == TxnOutcome::Committed ? Tone::Plain : Tone::Warning);
        if (row.forPeople()) {
            row.shown(row.say(outcomeText(outcome)));
        }
    }
}

void fillBatchRow(Row& row, const RowOrigin& origin, const WalkedBatch& batch, std::optional<TxnOutcome> outcome)
{
    fillOriginCells(row, origin);
    fillHeader(row, batch.header, batch.crcValid(), outcome);
}

void fillBatchHeaderRow(Row& row, const BatchHeader& header)
{
    row.clear();
    row.absent().absent().absent();
    fillHeader(row, header, std::nullopt, std::nullopt);
}

void fillDamageRow(Row& row, const RowOrigin& origin, const DamagedRange& range)
{
    const auto offset = [&row](const std::optional<Offset>& value) { value ? row.number(value->value) : row.null(); };
    fillOriginCells(row, origin);
    row.number(range.from.value).number(static_cast<std::int64_t>(range.bytes));
    row.text(damageName(range.kind));
    offset(range.expected);
    offset(range.nextGood);
    while (row.cells().size() > row.filled() + 1) {
        row.absent();
    }
    row.text(row.say(sentence(TR("no batch: %1"), {damageWords(range)}))).tone(Tone::Bad);
}

void fitBatchRows(RowFormat& format, std::uint64_t logBytes, std::int64_t logEnd)
{
    const std::size_t offset = digits(static_cast<std::uint64_t>(std::max<std::int64_t>(logEnd, 0)));
    format.fit("SEGMENT", offset);
    format.fit("POSITION", digits(logBytes));
    format.fit("FIRST", offset);
    format.fit("LAST", offset);
    format.fit("BYTES", 7);
    format.fit("CODEC", 6);
    format.fit("MAX TIMESTAMP", kTimeWidth);
}

std::string_view damageName(DamageKind kind)
{
    switch (kind) {
    case DamageKind::TornTail:
        return "torn-tail";
    case DamageKind::ZeroTail:
        return "zero-tail";
    case DamageKind::ZeroHole:
        return "zero-hole";
    case DamageKind::LengthInvalid:
        return "length-invalid";
    case DamageKind::LengthHuge:
        return "length-huge";
    case DamageKind::Unreadable:
        return "unreadable";
    case DamageKind::Garbage:
        break;
    }
    return "garbage";
}

Text damageWords(const DamagedRange& range)
{
    if (range.isText) {
        return sentence(TR("plain text"));
    }
    switch (range.kind) {
    case DamageKind::TornTail:
        return sentence(TR("the last batch is incomplete"));
    case DamageKind::ZeroTail:
        return sentence(TR("trailing zeros"));
    case DamageKind::ZeroHole:
        return sentence(TR("zeros"));
    case DamageKind::LengthInvalid:
        return sentence(TR("batch length too small"));
    case DamageKind::LengthHuge:
        return sentence(TR("batch length extends past the end of the file"));
    case DamageKind::Unreadable:
        return sentence(TR("read error"));
    case DamageKind::Garbage:
        break;
    }
    return sentence(TR("garbage"));
}

bool OffsetRange::holds(const BatchHeader& batch, Offset record) const
{
    const bool isOneOffset = from && from == to;
    return lacksOffset(batch) ? !isOneOffset && meets(batch.baseOffset.value, batch.lastOffset.value)
                              : holds(record.value);
}

bool OffsetRange::meets(const Segment& segment) const
{
    return (!to || segment.base.value <= *to) && (!from || !segment.nextBase || segment.nextBase->value > *from);
}

bool OffsetRange::meets(const DamagedRange& range) const
{
    return (!to || !range.expected || range.expected->value <= *to) &&
           (!from || !range.nextGood || range.nextGood->value > *from);
}

} // namespace core
