#include "ui/log/list_row.h"

#include <QFile>

#include <algorithm>

#include "core/payload/record_sentence.h"
#include "core/segment/record_scan.h"

namespace ui {

namespace {

constexpr std::size_t kValuePreviewBytes = 400;
constexpr std::size_t kKeyPreviewBytes = 100;
constexpr qsizetype kHeadersPreviewLength = 200;

QString preview(core::Bytes bytes, PayloadForm form, std::size_t most)
{
    return payloadText(bytes.first(std::min(bytes.size(), most)), form, bytes.size() > most);
}

QString headersPreview(const core::Record& record, PayloadForm form)
{
    QString text;
    for (const core::RecordHeader& header : record.headers) {
        if (text.size() > kHeadersPreviewLength) {
            return text + QStringLiteral(", …");
        }
        text += (text.isEmpty() ? QStringLiteral("%1 = %2") : QStringLiteral(", %1 = %2"))
                    .arg(preview(header.key, PayloadForm::Text, kKeyPreviewBytes),
                         header.value ? preview(*header.value, form, kKeyPreviewBytes) : QStringLiteral("null"));
    }
    return text;
}

void addContent(ListRow& row, const core::Record& record, const core::InternalDecoder& decoder, PayloadForm form)
{
    row.hasRecord = true;
    row.valueBytes = record.value ? std::ssize(*record.value) : -1;
    row.headers = headersPreview(record, form);
    const bool decodes = form == PayloadForm::Json;
    if (decodes && row.batch.header.isControl()) {
        return;
    }
    if (const auto internal = decodes ? decoder.read(record.key, record.value) : std::nullopt) {
        row.key = QString::fromLatin1(internal->kind != nullptr ? internal->kind->name : "");
        row.value.emplace();
        row.meaning = core::recordSentence(*internal);
        return;
    }
    const auto textOf = [&](core::RecordPart part, core::Bytes bytes, std::size_t most) {
        std::string json;
        const core::Decoding decoding = decodes ? decoder.schemas().appendJson(json, record, part) : core::Decoding();
        if (!decoding.why.empty()) {
            row.meaning = decoding.why;
            row.mismatch = decoding.state == core::Decoding::State::Mismatch;
        }
        return preview(decoding.hasValue() ? std::as_bytes(std::span(json)) : bytes, form, most);
    };
    if (record.key) {
        row.key = textOf(core::RecordPart::Key, *record.key, kKeyPreviewBytes);
    }
    if (record.value) {
        const QString text = textOf(core::RecordPart::Value, *record.value, kValuePreviewBytes);
        row.value = decodes ? summaryOfJson(text) : MarkedText{text};
    }
}

/// The mark is where the row would read differently with the bit restored, however the bytes are decoded.
void markFlip(ListRow& row, const core::ListEntry& entry, PayloadForm form, const core::BitFlip& flip)
{
    row.hasFlip = !row.selection.decompressed && flip.byte - row.selection.pos < row.selection.length;
    if (!row.hasFlip) {
        return;
    }
    core::Record record = *entry.record;
    std::vector<std::byte> copy;
    for (std::optional<core::Bytes>* const part : {&record.key, &record.value}) {
        const core::Bytes bytes = part->value_or(core::Bytes());
        if (const std::uint64_t at =
                bytes.empty() ? 0 : flip.byte - static_cast<std::uint64_t>(bytes.data() - entry.log.data());
            at < bytes.size()) {
            copy.assign(bytes.begin(), bytes.end());
            copy[at] ^= std::byte{1} << flip.bit;
            *part = copy;
        }
    }
    ListRow restored{.batch = row.batch};
    addContent(restored, record, entry.partition->decoder, form);
    MarkedText key{row.key.value_or(QString())};
    key.markAgainst(restored.key.value_or(QString()));
    row.keyFlip = key.flipped;
    if (row.value && restored.value) {
        row.value->markAgainst(restored.value->text);
    }
}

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
    } else if (entry.damage != nullptr) {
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
        place.offset = record.offset;
        place.time = record.timestamp;
    }
    if (place.time && place.time->value < 0) {
        place.time.reset();
    }
    return place;
}

} // namespace

MarkedText summaryOfJson(const QString& json)
{
    if (!json.startsWith(u"{\"")) {
        return {json};
    }
    MarkedText summary;
    QString& text = summary.text;
    int depth = 0; // below the members
    bool inString = false;
    bool escaped = false;
    qsizetype member = 0;
    for (const QChar c : QStringView(json).mid(1)) {
        const bool quote = c == u'"' && !escaped;
        escaped = inString && !escaped && c == u'\\';
        inString = inString != quote;
        if (!inString) {
            depth += c == u'{' || c == u'[' ? 1 : c == u'}' || c == u']' ? -1 : 0;
        }
        const bool structure = depth == 0 && !inString;
        if (structure && c == u':') {
            text += u": ";
            summary.names.emplace_back(member, text.size());
        } else if (structure && c == u',') {
            text += u"  ";
            member = text.size();
        } else if (structure && quote && !summary.names.empty() && summary.names.back().second == text.size()) {
            text += u"\"\""; // an empty string
        } else if (!(quote && depth == 0) && !(depth == -1 && c == u'}')) {
            text += c;
        }
    }
    return summary;
}

ListRow listRow(const core::RecordList& list, const core::ListEntry& entry, PayloadForm form,
                const std::optional<core::BitFlip>& flip)
{
    ListRow row{entry.kind, entry.place, list.shareOf(entry), entry.batch};
    row.partition = QString::fromStdString(list.names().at(entry.place.partition));
    row.problem = entry.problem;
    if (entry.segment == nullptr) {
        return row;
    }
    row.selection = selectionOfEntry(entry);
    if (entry.kind == ListRow::Kind::Batch) {
        row.lastOffset = entry.batch.header.lastOffset;
    } else if (entry.damage != nullptr) {
        const std::optional<core::Offset> next = entry.damage->atEnd ? entry.segment->nextBase : entry.damage->nextGood;
        row.lastOffset = next ? std::optional(*next + -1) : std::nullopt;
    }
    if (entry.record != nullptr && entry.problem.empty()) {
        addContent(row, *entry.record, entry.partition->decoder, form);
        if (flip && entry.kind == ListRow::Kind::Record) {
            markFlip(row, entry, form, *flip);
        }
    }
    return row;
}

} // namespace ui
