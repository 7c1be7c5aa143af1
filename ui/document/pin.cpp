#include "ui/document/pin.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include "core/format/file_name.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

const QMap<Pin::Kind, QString>& storedPinKinds()
{
    static const QMap<Pin::Kind, QString> names{{Pin::Kind::Bytes, u"bytes"_s},
                                                {Pin::Kind::Range, u"range"_s},
                                                {Pin::Kind::Chart, u"chart"_s},
                                                {Pin::Kind::Difference, u"difference"_s}};
    return names;
}

/// Compressed JSON, because all settings are read whenever one of them is.
QByteArray packedDrawing(const core::PinDrawing& drawing)
{
    QJsonObject all;
    for (const auto& [language, figure] : drawing.figures) {
        QJsonArray table;
        for (const std::vector<std::string>& row : figure.table) {
            QJsonArray cells;
            for (const std::string& text : row) {
                cells.append(QString::fromStdString(text));
            }
            table.append(cells);
        }
        all[QString::fromStdString(language)] = QJsonObject{{u"kind"_s, QString::fromStdString(figure.kind)},
                                                            {u"subject"_s, QString::fromStdString(figure.subject)},
                                                            {u"svg"_s, QString::fromStdString(figure.svg)},
                                                            {u"table"_s, table}};
    }
    return qCompress(QJsonDocument(all).toJson(QJsonDocument::Compact));
}

core::PinDrawing unpackedDrawing(const QByteArray& packed)
{
    const auto text = [](const QJsonValue& value) { return value.toString().toStdString(); };
    const QJsonObject all = QJsonDocument::fromJson(qUncompress(packed)).object();
    core::PinDrawing drawing;
    for (const QString& language : all.keys()) {
        const QJsonValue stored = all[language];
        core::PinFigure figure{text(stored[u"kind"]), text(stored[u"subject"]), text(stored[u"svg"])};
        for (const auto row : stored[u"table"].toArray()) {
            std::vector<std::string>& cells = figure.table.emplace_back();
            for (const auto each : row.toArray()) {
                cells.push_back(text(each));
            }
        }
        drawing.figures.emplace(language.toStdString(), std::move(figure));
    }
    return drawing;
}

/// The bookmark of a range has its first offset and no bytes. Its last offset is only in the note, "Offsets 0 – 48".
/// Its file was looked up through an index that may be corrupt, so it is dropped.
void adoptBookmarkedRange(Pin& pin)
{
    const Selection place = pin.place;
    if (!place.offset || place.offset->value < 0 || place.offset->value == INT64_MAX || place.batch ||
        place.length > 0 || !place.file.endsWith(u".log")) {
        return;
    }
    static const QRegularExpression grouping(u"[,.'’\\h]"_s);
    static const QRegularExpression range(u"(\\d+)–(\\d{1,18})"_s);
    const QRegularExpressionMatch found = range.match(QString(pin.caption).remove(grouping));
    const bool namesIt = found.hasMatch() && found.captured(1).toLongLong() == place.offset->value;

    pin.kind = Pin::Kind::Range;
    pin.end = std::max(*place.offset, core::Offset{namesIt ? found.captured(2).toLongLong() : 0}) + 1;
    pin.place = {.dir = place.dir, .offset = place.offset};
}

} // namespace

QVariantMap storedPin(const Pin& pin)
{
    const Selection& place = pin.place;
    QVariantMap stored = {{u"kind"_s, storedPinKinds().value(pin.kind)},
                          {u"page"_s, pin.page},
                          {u"dir"_s, place.dir},
                          {u"file"_s, place.file},
                          {u"pos"_s, quint64{place.pos}},
                          {u"length"_s, quint64{place.length}},
                          {u"decompressed"_s, place.decompressed},
                          {u"other"_s, pin.comparedWith},
                          {u"contents"_s, pin.showsContents()},
                          {u"note"_s, pin.caption},
                          {u"order"_s, pin.order}};
    if (place.batch) {
        stored[u"batch"_s] = quint64{*place.batch};
    }
    if (place.offset) {
        stored[u"offset"_s] = qint64{place.offset->value};
    }
    if (pin.end) {
        stored[u"end"_s] = qint64{pin.end->value};
    }
    if (pin.pinnedMs) {
        stored[u"pinned"_s] = qint64{*pin.pinnedMs};
    }
    return stored;
}

QVariantMap storedDrawing(const core::PinDrawing& drawing)
{
    return drawing.showsContents ? QVariantMap() : QVariantMap{{u"drawing"_s, packedDrawing(drawing)}};
}

Pin pinFromStored(const QVariantMap& stored)
{
    Pin pin{.kind = storedPinKinds().key(stored[u"kind"_s].toString(), Pin::Kind::Bytes),
            .page = stored[u"page"_s].toString(),
            .place = {.dir = stored[u"dir"_s].toString(),
                      .file = stored[u"file"_s].toString(),
                      .pos = stored[u"pos"_s].toULongLong(),
                      .length = stored[u"length"_s].toULongLong(),
                      .decompressed = stored[u"decompressed"_s].toBool()},
            .comparedWith = stored[u"other"_s].toString(),
            .caption = stored[u"note"_s].toString(),
            .order = stored[u"order"_s].toLongLong()};
    pin.place.segment = core::parseFileName(pin.place.file.toStdString()).base;
    if (stored.contains(u"batch"_s)) {
        pin.place.batch = stored[u"batch"_s].toULongLong();
    }
    if (stored.contains(u"offset"_s)) {
        pin.place.offset = core::Offset{stored[u"offset"_s].toLongLong()};
    }
    if (stored.contains(u"end"_s) && pin.place.offset) {
        pin.end = std::max(*pin.place.offset, core::Offset{stored[u"end"_s].toLongLong()});
    }
    if (stored.contains(u"drawing"_s)) {
        pin.drawing = unpackedDrawing(stored[u"drawing"_s].toByteArray());
    }
    if (stored.contains(u"pinned"_s)) {
        pin.pinnedMs = stored[u"pinned"_s].toLongLong();
    }
    if (!stored.contains(u"kind"_s)) {
        adoptBookmarkedRange(pin);
    }

    // Only a picture without record contents is stored. The caption of any other can quote them.
    const bool isAboutBytes = pin.kind == Pin::Kind::Bytes || pin.kind == Pin::Kind::Difference;
    pin.drawing.showsContents = !pin.isDrawn() && stored.value(u"contents"_s, isAboutBytes).toBool();
    return pin;
}

core::ReportPin reportedPin(const Pin& pin)
{
    const Selection& place = pin.place;
    const bool isInRootFile = place.dir.isEmpty() && !place.file.isEmpty();
    core::ReportPin reported{.dir = isInRootFile ? std::string() : pin.home,
                             .file = place.file.toStdString(),
                             .offset = place.offset,
                             .caption = pin.caption.trimmed().toStdString(),
                             .drawing = pin.drawing,
                             .pinnedMs = pin.pinnedMs};
    if (!place.file.isEmpty()) {
        // Decompressed bytes have no position in the file, so the report names that of their batch.
        reported.pos =
            core::FilePos{static_cast<std::int64_t>(place.decompressed ? place.batch.value_or(0) : place.pos)};
    }
    return reported;
}

} // namespace ui
