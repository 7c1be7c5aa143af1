// Turns an entry of core::RecordList, whose pointers live only while it is read, into a row that the table can keep:
// first its place and offsets, then previews of key, value and headers, then the mark of a flipped bit.
//
// An entry is a record, a whole batch (with its first matching record, if any), the undecodable rest of a batch, bytes
// that hold no batch (`damage`), an unreadable segment or partition, or the place where a read_committed consumer
// stops. Its `problem` is a sentence, which is empty for a record or an intact batch. A MarkedText is text with ranges
// to style: `names` of members or headers, and `matches` of the user's filter, which the `finder` locates.

#include "ui/records/list_row.h"

#include <QFile>

#include <algorithm>
#include <array>

#include "core/format/values/connect_json.h"
#include "core/format/values/known_headers.h"
#include "core/records/query/serde_guess.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/internal_topics/record_sentence.h"
#include "core/storage/segment/record_scan.h"

namespace ui {

namespace {

using FieldPart = core::RecordField::Part;

constexpr std::size_t kKeyPreviewBytes = 100;
constexpr qsizetype kHeadersPreviewLength = 200;

QString shortPreview(core::Bytes bytes, PayloadForm form)
{
    return payloadText(bytes.first(std::min(bytes.size(), kKeyPreviewBytes)), form, bytes.size() > kKeyPreviewBytes);
}

/// A header matches by a condition on its value, or by searched text in its name, its value or "name=value".
bool matchesHeader(const core::MatchFinder& finder, const core::RecordHeader& header,
                   const std::optional<core::KnownHeader>& known)
{
    if (!finder.looksIn(FieldPart::Header)) {
        return false;
    }
    const std::string name(core::textOf(header.key));
    const std::string stored(header.value ? core::textOf(*header.value) : "null");
    const std::string content = known ? known->text() : stored;
    return finder.matchesField({.part = FieldPart::Header, .path = {name}}, content) ||
           std::ranges::any_of(std::array{name, content, name + '=' + content}, [&finder](const std::string& text) {
               return !finder.findText(FieldPart::Header, text).empty();
           });
}

MarkedText headersPreview(const core::Record& record, const RowContent& content)
{
    MarkedText shown;
    for (const core::RecordHeader& header : record.headers) {
        const auto known = content.form == PayloadForm::Json ? core::readKnownHeader(header) : std::nullopt;
        const bool isMatch = matchesHeader(content.finder, header, known);
        // A full preview takes only one more header: the first that matches the filter.
        if (shown.text.size() > kHeadersPreviewLength && (!isMatch || !shown.matches.empty())) {
            shown.text += shown.text.endsWith(u", …") ? u"" : u", …";
            continue;
        }

        shown.text += shown.text.isEmpty() ? u"" : u", ";
        const qsizetype start = shown.text.size();
        shown.text += shortPreview(header.key, PayloadForm::Text) + QStringLiteral(": ");
        shown.names.emplace_back(start, shown.text.size());
        if (known) {
            shown.text += QString::fromStdString(known->text());
        } else {
            shown.text += header.value ? shortPreview(*header.value, content.form) : QStringLiteral("null");
        }
        if (isMatch) {
            shown.matches.emplace_back(start, shown.text.size());
        }
    }
    return shown;
}

MarkedText fieldPreview(const core::RecordField& field, const core::Record& record, const core::SchemaDecoder& schemas,
                        const core::MatchFinder& finder)
{
    const std::optional<std::string> text = core::contentOfField(field, schemas, record, kKeyPreviewBytes + 1);
    if (!text) {
        return {};
    }
    MarkedText shown{.text = shortPreview(std::as_bytes(std::span(*text)), PayloadForm::Text)};
    if (finder.matchesField(field, *text)) {
        shown.matches.emplace_back(0, shown.text.size());
    } else {
        markSearchedText(shown, finder, field.part);
    }
    return shown;
}

/// A change event of Debezium is summed up, unless that would hide what the filter has matched.
MarkedText previewOfConnectValue(core::Bytes payload, core::Bytes key, const RowContent& content)
{
    MarkedText whole = previewOfValue(payload, content.form, content.finder);
    const std::optional<std::string> summary = core::summaryOfChangeEvent(core::textOf(payload), core::textOf(key));
    if (!summary) {
        return whole;
    }
    MarkedText brief = previewOfValue(core::textAsBytes(*summary), content.form, content.finder);
    return brief.matches.empty() && !whole.matches.empty() ? std::move(whole) : std::move(brief);
}

void addContent(ListRow& row, const core::Record& record, const core::InternalDecoder& decoder,
                const RowContent& content)
{
    row.hasRecord = true;
    row.valueBytes = record.value ? std::ssize(*record.value) : -1;
    row.headers = headersPreview(record, content);
    for (const core::RecordField& field : content.fields) {
        row.fields.push_back(fieldPreview(field, record, decoder.schemas(), content.finder));
    }

    // Json is the form "Decoded Values". Text and Hex show the stored bytes.
    const bool decodes = content.form == PayloadForm::Json;
    if (decodes && row.batch.header.isControl()) { // the Value cell names the marker instead
        return;
    }
    // A record of an internal topic shows its kind as the key, and a sentence as the value.
    if (const auto internal = decodes ? decoder.read(record.key, record.value) : std::nullopt) {
        row.key = MarkedText{.text = QString::fromLatin1(internal->kind != nullptr ? internal->kind->name : "")};
        markSearchedText(*row.key, content.finder, FieldPart::Key);
        row.value.emplace();
        row.meaning = core::recordSentence(*internal);
        return;
    }

    bool isConnect = false; // the part that was decoded last
    const auto shownBytes = [&](core::RecordPart part, core::Bytes stored, std::string& json) -> core::Bytes {
        const core::Decoding decoding = decodes ? decoder.schemas().appendJson(json, record, part) : core::Decoding();
        isConnect = decoding.hasValue() && decoding.format == core::SchemaFormat::Connect;
        // `why` tells what went wrong with the schema. Only a Mismatch means that a deserializer would fail.
        if (!decoding.why.empty()) {
            row.meaning = decoding.why;
            row.mismatch = decoding.state == core::Decoding::State::Mismatch;
        }
        const bool isPlain = decodes && decoding.state == core::Decoding::State::Plain;
        if (auto preview = isPlain ? core::markedGuess(stored, part) : std::nullopt) {
            json = std::move(*preview);
            return std::as_bytes(std::span(json));
        }
        return decoding.hasValue() ? std::as_bytes(std::span(json)) : stored;
    };

    std::string keyJson;
    const core::Bytes key = record.key ? shownBytes(core::RecordPart::Key, *record.key, keyJson) : core::Bytes();
    if (record.key) {
        row.key = MarkedText{.text = shortPreview(key, content.form)};
        markSearchedText(*row.key, content.finder, FieldPart::Key);
    }
    if (record.value) {
        std::string valueJson;
        const core::Bytes value = shownBytes(core::RecordPart::Value, *record.value, valueJson);
        row.value = isConnect ? previewOfConnectValue(value, key, content)
                              : previewOfValue(value, content.form, content.finder);
    }
}

/// The mark is where the row would read differently with the bit restored, however the bytes are decoded.
void markFlip(ListRow& row, const core::ListEntry& entry, const RowContent& content, const core::BitFlip& flip)
{
    // The differences here are unsigned, so a byte before a range is out of it as well. In a compressed batch, a
    // record's position is in the decompressed bytes and cannot be compared with that of the bit.
    row.hasFlip = !row.selection.decompressed && flip.byte - row.selection.pos < row.selection.length;
    if (!row.hasFlip) {
        return;
    }

    // Restore the bit in a copy of the key or the value, whichever has it.
    core::Record record = *entry.record;
    std::vector<std::byte> copy;
    for (std::optional<core::Bytes>* const part : {&record.key, &record.value}) {
        const core::Bytes bytes = part->value_or(core::Bytes());
        if (bytes.empty()) {
            continue;
        }
        const std::uint64_t at = flip.byte - static_cast<std::uint64_t>(bytes.data() - entry.log.data());
        if (at < bytes.size()) {
            copy.assign(bytes.begin(), bytes.end());
            copy[at] ^= std::byte{1} << flip.bit;
            *part = copy;
        }
    }

    ListRow restored{.batch = row.batch};
    addContent(restored, record, entry.partition->decoder, content);
    if (row.key && restored.key) {
        row.key->markAgainst(restored.key->text);
    }
    if (row.value && restored.value) {
        row.value->markAgainst(restored.value->text);
    }
}

/// What the window selects when the user chooses the row.
Selection selectionOfEntry(const core::ListEntry& entry)
{
    const core::BatchHeader& batch = entry.batch.header;
    Selection place{.dir = QFile::decodeName(entry.partition->path.c_str()),
                    .file = QFile::decodeName(entry.segment->log.name.c_str()),
                    .segment = entry.segment->base,
                    .pos = entry.place.pos,
                    .length = batch.size};
    if (entry.kind == ListRow::Kind::Unreadable) {
        place.length = 0;
    } else if (entry.damage != nullptr) { // corrupt bytes have no offset, so take the one that was expected there
        place.offset = entry.place.pos == 0 ? entry.segment->base : entry.damage->expected;
    } else {
        place.batch = entry.place.pos;
        place.offset = batch.baseOffset;
        place.time = batch.maxTimestamp;
    }

    if (entry.kind == ListRow::Kind::Record) {
        const core::RecordPlace record = core::placeOf(*entry.segment, entry.log, batch, *entry.record);
        place.decompressed = batch.codec() != core::CodecId::None;
        place.pos = record.recordPos;
        place.length = record.recordLength;
        place.record = entry.place.index;
        place.offset = core::lacksOffset(batch) ? std::nullopt : std::optional(record.offset);
        place.time = record.timestamp;
    }

    if (place.time && place.time->value < 0) { // Kafka's -1 for "no timestamp"
        place.time.reset();
    }
    return place;
}

} // namespace

ListRow listRow(const core::RecordList& list, const core::ListEntry& entry, const RowContent& content,
                const std::optional<core::BitFlip>& flip)
{
    ListRow row{entry.kind, entry.place, list.shareOf(entry), entry.batch};
    row.partition = QString::fromStdString(list.names().at(entry.place.partition));
    row.problem = entry.problem;
    // The partition could not be opened, so there is nothing to select.
    if (entry.segment == nullptr) {
        return row;
    }

    row.selection = selectionOfEntry(entry);
    if (entry.kind == ListRow::Kind::Batch) {
        row.lastOffset = entry.batch.header.lastOffset;
    } else if (entry.damage != nullptr) {
        // Corrupt bytes stand for the offsets up to the next intact batch, or up to the next segment if no such batch
        // follows in this file.
        const std::optional<core::Offset> next = entry.damage->atEnd ? entry.segment->nextBase : entry.damage->nextGood;
        row.hasReadError = entry.damage->kind == core::DamageKind::Unreadable;
        row.lastOffset = next ? std::optional(*next + -1) : std::nullopt;
    }

    if (const std::optional<core::Offset> last =
            row.kind == ListRow::Kind::Record ? row.selection.offset : row.lastOffset) {
        row.isBelowLogStart = *last < entry.partition->logStart;
    }

    if (entry.record != nullptr && entry.problem.empty()) {
        addContent(row, *entry.record, entry.partition->decoder, content);
        if (flip && entry.kind == ListRow::Kind::Record) {
            markFlip(row, entry, content, *flip);
        }
    }
    return row;
}

} // namespace ui
