#include "ui/document/pin.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include "core/format/file_name.h"
#include "ui/document/names.h"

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

QJsonObject jsonOfFigures(const core::PinDrawing& drawing)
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
    return all;
}

std::map<std::string, core::PinFigure> figuresOfJson(const QJsonObject& all)
{
    const auto text = [](const QJsonValue& value) { return value.toString().toStdString(); };
    std::map<std::string, core::PinFigure> figures;
    for (const QString& language : all.keys()) {
        const QJsonValue stored = all[language];
        core::PinFigure figure{text(stored[u"kind"]), text(stored[u"subject"]), text(stored[u"svg"])};
        for (const auto row : stored[u"table"].toArray()) {
            std::vector<std::string>& cells = figure.table.emplace_back();
            for (const auto each : row.toArray()) {
                cells.push_back(text(each));
            }
        }
        figures.emplace(language.toStdString(), std::move(figure));
    }
    return figures;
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

QString locationOfPins(const QStringList& paths, const core::Directory& directory, const std::string& dir)
{
    if (dir.empty()) {
        return {};
    }
    QString shown = QDir::cleanPath(decodedName(directory.displayPath(dir)));
    if (shown.startsWith(u'/')) {
        return shown;
    }

    // A path in an archive begins with the archive's name. That is one of the paths, or lies in the first.
    const QString name = shown.section(u'/', 0, 0);
    const auto archive = std::ranges::find(paths, name, [](const QString& path) { return QFileInfo(path).fileName(); });
    return QDir::cleanPath(archive != paths.end() ? QString(*archive + shown.sliced(name.size()))
                                                  : QString(paths.value(0) + u'/' + shown));
}

QJsonObject jsonOfPin(const Pin& pin)
{
    const Selection& place = pin.place;
    QJsonObject json{{u"kind"_s, storedPinKinds().value(pin.kind)},
                     {u"location"_s, pin.location},
                     {u"page"_s, pin.page},
                     {u"dir"_s, place.dir},
                     {u"file"_s, place.file},
                     {u"pos"_s, static_cast<qint64>(place.pos)},
                     {u"length"_s, static_cast<qint64>(place.length)},
                     {u"decompressed"_s, place.decompressed},
                     {u"other"_s, pin.comparedWith},
                     {u"otherPath"_s, pin.comparedPath},
                     {u"contents"_s, pin.showsContents()},
                     {u"note"_s, pin.caption},
                     {u"order"_s, pin.order},
                     {u"zone"_s, pin.zone},
                     {u"figures"_s, jsonOfFigures(pin.drawing)}};
    if (place.batch) {
        json[u"batch"] = static_cast<qint64>(*place.batch);
    }
    if (place.offset) {
        json[u"offset"] = qint64{place.offset->value};
    }
    if (pin.end) {
        json[u"end"] = qint64{pin.end->value};
    }
    if (pin.pinnedMs) {
        json[u"pinned"] = qint64{*pin.pinnedMs};
    }
    return json;
}

Pin pinOfJson(const QJsonObject& json)
{
    const auto number = [&json](QStringView name) -> std::optional<std::int64_t> {
        const qint64 value = json[name].toInteger(-1);
        return value >= 0 && value < INT64_MAX ? std::optional<std::int64_t>(value) : std::nullopt;
    };
    const auto position = [&number](QStringView name) { return static_cast<std::uint64_t>(number(name).value_or(0)); };

    Pin pin{.kind = storedPinKinds().key(json[u"kind"].toString(), Pin::Kind::Bytes),
            .page = json[u"page"].toString(),
            .place = {.dir = json[u"dir"].toString(),
                      .file = json[u"file"].toString(),
                      .pos = position(u"pos"),
                      .length = position(u"length"),
                      .decompressed = json[u"decompressed"].toBool()},
            .comparedWith = json[u"other"].toString(),
            .comparedPath = json[u"otherPath"].toString(),
            .caption = json[u"note"].toString(),
            .location = json[u"location"].toString(),
            .order = number(u"order").value_or(0),
            .drawing = {figuresOfJson(json[u"figures"].toObject()), json[u"contents"].toBool(true)},
            .pinnedMs = number(u"pinned"),
            .zone = json[u"zone"].toString()};

    pin.place.segment = core::parseFileName(pin.place.file.toStdString()).base;
    if (number(u"batch")) {
        pin.place.batch = position(u"batch");
    }
    if (const auto offset = number(u"offset")) {
        pin.place.offset = core::Offset{*offset};
        if (const auto end = number(u"end")) {
            pin.end = core::Offset{std::max(*offset, *end)};
        }
    }
    return pin;
}

Pin pinOfSetting(const QVariantMap& stored)
{
    // The settings have numbers and truth values in several types, and the figures as compressed JSON.
    QJsonObject json = QJsonObject::fromVariantMap(stored);
    for (const QString& name : {u"pos"_s, u"length"_s, u"batch"_s, u"offset"_s, u"end"_s, u"order"_s, u"pinned"_s}) {
        json[name] = stored.value(name, -1).toLongLong();
    }
    if (stored.contains(u"drawing"_s)) {
        json[u"figures"] = QJsonDocument::fromJson(qUncompress(stored[u"drawing"_s].toByteArray())).object();
    }

    Pin pin = pinOfJson(json);
    if (pin.comparedWith.startsWith(u'/')) {
        pin.comparedPath = std::exchange(pin.comparedWith, {});
    }
    if (!stored.contains(u"kind"_s)) {
        adoptBookmarkedRange(pin);
    }

    // Only a picture without record contents was stored. The caption of any other can quote them.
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
                             .pinnedMs = pin.pinnedMs,
                             .zone = pin.zone.toStdString()};
    if (!place.file.isEmpty()) {
        // Decompressed bytes have no position in the file, so the report names that of their batch.
        reported.pos =
            core::FilePos{static_cast<std::int64_t>(place.decompressed ? place.batch.value_or(0) : place.pos)};
    }
    return reported;
}

} // namespace ui
