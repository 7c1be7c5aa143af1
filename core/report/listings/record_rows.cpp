#include "core/report/listings/record_rows.h"

#include <algorithm>

#include "core/format/inner_message.h"
#include "core/format/values/known_headers.h"
#include "core/format/values/value_format.h"
#include "core/records/query/serde_guess.h"
#include "core/report/listings/batch_rows.h"
#include "core/report/text/append.h"
#include "core/report/text/control_text.h"
#include "core/report/text/schema_text.h"
#include "core/storage/internal_topics/record_sentence.h"

namespace core {

namespace {

constexpr Column kRecordColumns[] = {
    {"path", ""},
    {"dir", TR("PARTITION"), Align::Left, /*whenUsed=*/true},
    {"segment", ""},
    {"pos", TR("BATCH AT")},
    {"size", ""},
    {"damaged", ""},
    {"detail", ""},
    {"expectedOffset", ""},
    {"nextOffset", ""},
    // The JSON of a record is written by RecordJson.
    {"", TR("OFFSET")},
    {"", TR("TIMESTAMP"), Align::Left},
    {"", TR("KEY BYTES")},
    {"", TR("VALUE BYTES")},
    {"", TR("HEADERS"), Align::Left},
    {"", TR("SEQUENCE")},
    {"", TR("TRANSACTION"), Align::Left},
    {"", TR("KEY"), Align::Left},
    {"", TR("VALUE"), Align::Left},
};
constexpr std::size_t kHeadersColumn = 13;
constexpr std::size_t kTransactionColumn = 15;
constexpr std::size_t kBeforeKey = 16; // columns before KEY

constexpr std::size_t kHashWidth = 9;
constexpr std::size_t kKindWidth = 21; // of most kinds of records

std::int64_t sizeOf(const std::optional<Bytes>& bytes)
{
    return bytes ? static_cast<std::int64_t>(bytes->size()) : -1;
}

/// seglens-replay must know to which partition the records belong, also if the export has no other.
RowOrigin originInExport(RowOrigin origin, PayloadForm payload)
{
    if (payload != PayloadForm::Hidden && origin.path.empty() && origin.dir.empty()) {
        origin.dir = origin.partitionDir;
    }
    return origin;
}

void fillPlace(Row& row, const RowOrigin& origin, std::int64_t pos)
{
    fillOriginCells(row, origin);
    row.number(pos);
}

void fillRest(Row& row, std::size_t upTo)
{
    while (row.filled() < upTo) {
        row.absent();
    }
}

void appendHeadersText(std::string& out, const Record& record, PayloadForm payload)
{
    if (record.headers.empty()) {
        out += '-';
    } else if (payload == PayloadForm::Hidden) {
        appendNumber(out, record.headersCount);
    } else {
        for (const RecordHeader& header : record.headers) {
            if (&header != &record.headers.front()) {
                out += ' ';
            }
            appendPayloadText(out, header.key, payload);
            out += '=';
            if (const auto known = payload == PayloadForm::Decoded ? readKnownHeader(header) : std::nullopt) {
                out += known->text();
            } else {
                appendPayloadText(out, header.value, payload);
            }
        }
    }
}

/// What a control record says is never private.
void fillControl(Row& row, const Record& record)
{
    std::string words;
    appendControlText(words, record);
    row.text(controlName(record).value_or("control")).tone(Tone::Dim);
    row.text(words.empty() ? words : words.substr(1)).tone(Tone::Dim);
}

/// What kind of record it is, and what it says.
void fillSentence(Row& row, const InternalRecord& record)
{
    const Tone tone = record.why.empty() ? Tone::Plain : Tone::Warning;
    if (record.kind != nullptr) {
        row.text(record.kind->name);
    } else {
        row.text(record.type ? "type " + std::to_string(*record.type) : std::string("-"));
    }
    row.tone(tone);
    const Text sentence = recordSentence(record);
    std::string words = row.say(sentence);
    if (record.early != nullptr) {
        words += " [early-access layout of " + std::string(record.early) + "]";
    }
    if (!record.why.empty() && sentence != record.why) {
        words += " [" + row.say(record.why) + "]";
    }
    row.text(words).tone(tone);
}

void fillPayloadCell(Row& row, const std::optional<Bytes>& stored, RecordPart part, const RecordLook& look)
{
    const bool mayGuess = look.showsGuesses && look.payload == PayloadForm::Text && stored && schemaIdOf(*stored) == 0;
    const std::optional<std::string> guess = mayGuess ? markedGuess(*stored, part) : std::nullopt;
    appendPayloadText(row.value(), guess ? std::as_bytes(std::span(*guess)) : stored, look.payload);
}

/// Only those that fitRecordRows() gives a width are shown, and the value.
std::vector<Column> narrowRecordColumns()
{
    std::vector<Column> columns(std::begin(kRecordColumns), std::end(kRecordColumns));
    for (Column& column : std::span(columns).first(kBeforeKey)) {
        column.whenUsed = true;
    }
    return columns;
}

/// For people. Without payloads they see of a record of Kafka's own topics what it says.
void fillRecordRow(Row& row, const RowOrigin& origin, const BatchHeader& batch, TxnOutcome transaction,
                   const Record& record, const InternalDecoder& decoder, const RecordLook& look)
{
    const PayloadForm payload = look.payload;
    fillPlace(row, origin, batch.pos.value);
    row.absent().absent().absent().absent().absent();
    lacksOffset(batch) ? row.null() : row.number(record.offset.value);
    if (batch.magic == 0) {
        row.null();
    } else {
        row.time(record.timestamp.value);
    }
    row.number(sizeOf(record.key)).number(sizeOf(record.value));
    appendHeadersText(row.value(), record, payload);
    if (batch.isLegacy() || record.sequence < 0) {
        row.null();
    } else {
        row.number(record.sequence);
    }
    fillOutcomeCell(row, transaction);
    if (batch.isControl()) {
        fillControl(row, record);
        return;
    }
    const bool asBytes = payload != PayloadForm::Hidden && payload != PayloadForm::Decoded;
    if (const auto internal = asBytes ? std::nullopt : decoder.read(record.key, record.value)) {
        fillSentence(row, *internal);
        return;
    }

    if (payload == PayloadForm::Decoded) {
        fillDecodedCells(row, record, decoder.schemas(), look.showsGuesses);
    } else {
        fillPayloadCell(row, record.key, RecordPart::Key, look);
        fillPayloadCell(row, record.value, RecordPart::Value, look);
    }
    if (look.marksTombstones && !record.value) {
        row.shown(row.say(TR("deleted"))).tone(Tone::Dim);
    }
}

void countRow(TextOut& out, std::uint64_t& left)
{
    if (--left == 0) {
        out.stop();
    } else {
        out.lineEnd();
    }
}

} // namespace

std::span<const Column> recordColumns(const RecordLook& look)
{
    static const std::vector<Column> narrow = narrowRecordColumns();
    return look.isNarrow ? std::span<const Column>(narrow) : std::span<const Column>(kRecordColumns);
}

void fillUndecodableRow(Row& row, const RowOrigin& origin, const BatchHeader& batch, const DecodeOutcome& outcome)
{
    fillPlace(row, origin, batch.pos.value);
    row.number(static_cast<std::int64_t>(batch.size)).text("undecodable").text(outcome.detail);
    fillRest(row, kBeforeKey);
    if (row.forPeople()) {
        row.text(row.say(TR("the rest is unreadable"))).tone(Tone::Bad);
        row.text(outcome.detail).tone(Tone::Bad);
    }
    fillRest(row, row.cells().size());
}

void fillMissingRecordsRow(Row& row, const RowOrigin& origin, const DamagedRange& range)
{
    const auto offset = [&row](const std::optional<Offset>& value) { value ? row.number(value->value) : row.null(); };
    fillPlace(row, origin, range.from.value);
    row.number(static_cast<std::int64_t>(range.bytes)).text(damageName(range.kind)).absent();
    offset(range.expected);
    offset(range.nextGood);
    fillRest(row, kBeforeKey);
    if (row.forPeople()) {
        row.text(row.say(TR("no batch"))).tone(Tone::Bad);
        row.text(row.say(damageWords(range))).tone(Tone::Bad);
    }
    fillRest(row, row.cells().size());
}

void fillMissingOffsetsRow(Row& row, const RowOrigin& origin, Offset from, Offset to, const Text& why)
{
    fillOriginCells(row, origin);
    row.null().number(0).text("missing").absent().number(from.value).number(to.value);
    fillRest(row, kBeforeKey);
    if (row.forPeople()) {
        const Text words = sentence(TR("offsets %1 to %2: %3"), {from, arg::offset(to.value - 1), why});
        row.text(row.say(TR("no batch"))).tone(Tone::Bad);
        row.text(row.say(words)).tone(Tone::Bad);
    }
    fillRest(row, row.cells().size());
}

Text unverifiedRecordsWarning()
{
    return sentence(TR("The records marked as unverified are in corrupt data, so their contents may be "
                       "wrong. Run seglens check for details."));
}

void fitRecordRows(RowFormat& format, std::uint64_t logBytes, std::int64_t logEnd, const InternalDecoder& decoder,
                   const RecordLook& look)
{
    if (!look.isNarrow) {
        format.fit("BATCH AT", std::to_string(logBytes).size());
    } else if (look.payload == PayloadForm::Hidden && !decoder.isInternal()) { // two hashes leave room
        format.fit("KEY BYTES", 1);
        format.fit("VALUE BYTES", 1);
    }
    format.fit("OFFSET", std::to_string(std::max<std::int64_t>(logEnd, 0)).size());
    format.fit("TIMESTAMP", kTimeWidth);
    format.fit("KEY", decoder.isInternal() ? kKindWidth : kHashWidth);
}

RecordRowWriter::RecordRowWriter(Bytes log, RowOrigin origin, const RowFormat& format, OffsetRange range,
                                 const InternalDecoder& internal, RecordLook look)
    : log_(log)
    , origin_(std::move(origin))
    , format_(format)
    , range_(range)
    , internal_(internal)
    , look_(look)
    , row_(format.newRow())
    , json_(originInExport(origin_, look.payload), internal, look.payload)
{
}

bool RecordRowWriter::meetsRange(const BatchHeader& batch) const
{
    // Where the first offset needs the records, everything up to the last is taken.
    const std::int64_t first = batch.count >= 0 ? batch.baseOffset.value : std::numeric_limits<std::int64_t>::min();
    return range_.meets(first, batch.lastOffset.value);
}

bool RecordRowWriter::append(TextOut& out, const BatchHeader& batch, TxnOutcome transaction, std::uint64_t& left)
{
    if (!meetsRange(batch)) {
        return false;
    }
    if (isWrapper(batch)) {
        return appendInnerMessages(out, batch, left);
    }
    const auto appendOne = [&](const Record& record) {
        if (range_.holds(record.offset.value)) {
            append(out.text(), batch, /*crcValid=*/true, transaction, record);
            countRow(out, left);
        }
        return !out.stopped();
    };
    json_.beginBatch(batch, transaction);
    const DecodeOutcome outcome =
        format_.format() == OutputFormat::Text || isBelowLogStart(batch.baseOffset)
            ? decoder_.decode(log_, batch, appendOne)
            : json_.appendAll(out, decoder_, log_, range_, format_.format() == OutputFormat::Jsonl, left);
    appendUnreadRest(out, batch, outcome, left);
    return false;
}

bool RecordRowWriter::appendInnerMessages(TextOut& out, const BatchHeader& wrapper, std::uint64_t& left)
{
    bool hasUnverified = false;
    const DecodeOutcome outcome = decoder_.decode(log_, wrapper, [&](const Record& record) {
        if (range_.holds(record.offset.value)) {
            const bool crcValid = !failsInnerCrc(wrapper, decoder_.stream(), record);
            hasUnverified = hasUnverified || !crcValid;
            append(out.text(), wrapper, crcValid, TxnOutcome::None, record);
            countRow(out, left);
        }
        return !out.stopped();
    });
    appendUnreadRest(out, wrapper, outcome, left);
    return hasUnverified;
}

bool RecordRowWriter::appendUnverified(TextOut& out, const BatchHeader& batch, TxnOutcome transaction,
                                       const UnverifiedRecords& records, std::uint64_t& left)
{
    if (!meetsRange(batch)) {
        return false;
    }
    bool hasRecord = false;
    const DecodeOutcome outcome = records.read(batch, decoder_, [&](const UnverifiedRecord& found) {
        hasRecord = appendIfInRange(out, found, transaction, left) || hasRecord;
        return !out.stopped();
    });
    appendUnreadRest(out, batch, outcome, left);
    return hasRecord;
}

bool RecordRowWriter::appendUnverified(TextOut& out, const DamagedRange& range, const TxnOutcomes& outcomes,
                                       const UnverifiedRecords& records, std::optional<std::int64_t> producer,
                                       std::uint64_t& left)
{
    if (out.stopped() || !range_.meets(range)) {
        return false;
    }
    bool hasRecord = false;
    records.read(range, [&](const UnverifiedRecord& found) {
        if (!producer || (!isStandIn(found.batch) && found.batch.producerId == *producer)) {
            hasRecord = appendIfInRange(out, found, records.batchRowOf(found, outcomes).transaction, left) || hasRecord;
        }
        return !out.stopped();
    });
    return hasRecord;
}

bool RecordRowWriter::appendIfInRange(TextOut& out, const UnverifiedRecord& found, TxnOutcome transaction,
                                      std::uint64_t& left)
{
    if (!range_.holds(found.batch, found.record.offset)) {
        return false;
    }
    append(out.text(), found.batch, /*crcValid=*/false, transaction, found.record);
    countRow(out, left);
    return true;
}

void RecordRowWriter::appendUnreadRest(TextOut& out, const BatchHeader& batch, const DecodeOutcome& outcome,
                                       std::uint64_t& left)
{
    if (!out.stopped() && outcome.state != DecodeOutcome::State::Whole) {
        fillUndecodableRow(row_, origin_, batch, outcome);
        appendRow(out, left);
    }
}

void RecordRowWriter::append(TextOut& out, const DamagedRange& range, std::uint64_t& left)
{
    if (range_.meets(range)) {
        fillMissingRecordsRow(row_, origin_, range);
        appendRow(out, left);
    }
}

void RecordRowWriter::append(std::string& out, const BatchHeader& batch, bool crcValid, TxnOutcome transaction,
                             const Record& record)
{
    if (format_.format() == OutputFormat::Text) {
        appendLine(out, batch, crcValid, transaction, record);
    } else {
        const bool lines = format_.format() == OutputFormat::Jsonl;
        json_.beginBatch(batch, transaction, crcValid);
        std::string& to = lines ? out : out += ",\n";
        const char* const ending = lines ? "}\n" : "}";
        if (isBelowLogStart(record.offset)) {
            json_.append(to, record, std::string(kBelowLogStartMember) + ending);
        } else {
            json_.append(to, record, ending);
        }
    }
}

void RecordRowWriter::appendLine(std::string& out, const BatchHeader& batch, bool crcValid, TxnOutcome transaction,
                                 const Record& record)
{
    fillRecordRow(row_, origin_, batch, transaction, record, internal_, look_);
    format_.append(out, row_);

    // After the last column, so that the others keep their places.
    const auto note = [&out](const std::string& text) { out.insert(out.size() - 1, "  [" + text + ']'); };
    if (look_.isNarrow && look_.payload != PayloadForm::Hidden && !record.headers.empty()) {
        note(row_.cells()[kHeadersColumn].text);
    }
    const bool isUncommitted = transaction != TxnOutcome::None && transaction != TxnOutcome::Committed;
    if (look_.isNarrow && isUncommitted && !batch.isControl()) {
        note(row_.cells()[kTransactionColumn].text);
    }
    if (!crcValid) {
        note(row_.say(TR("unverified")));
    }
    if (isBelowLogStart(record.offset)) {
        note(row_.say(TR("deleted: below the log start offset")));
    }
}

void RecordRowWriter::appendRow(TextOut& out, std::uint64_t& left)
{
    format_.append(out.text(), row_);
    countRow(out, left);
}

} // namespace core
