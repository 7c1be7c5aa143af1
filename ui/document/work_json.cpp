// A reader ignores the members that it does not know, and takes a missing one as empty. So kWorkVersion grows only when
// an older reader would misunderstand a file, and the files of all earlier versions must still be read then.

#include "ui/document/work_json.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

#include "core/base/text.h"
#include "ui/document/names.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView kWorkFormat("seglens-case");
constexpr int kWorkVersion = 1;

using StartKind = core::StartOptions::Kind;
using StatedSource = core::StartOptions::Source;

const QMap<StartKind, QString>& startKindNames()
{
    static const QMap<StartKind, QString> names{{StartKind::Clean, u"clean"_s}, {StartKind::Unclean, u"unclean"_s}};
    return names;
}

const QMap<StatedSource, QString>& statedSourceNames()
{
    static const QMap<StatedSource, QString> names{{StatedSource::LiveCopy, u"live-copy"_s},
                                                   {StatedSource::Crashed, u"crashed"_s}};
    return names;
}

QStringList stringsOfArray(const QJsonValue& array)
{
    QStringList strings;
    for (const auto each : array.toArray()) {
        strings.push_back(each.toString());
    }
    strings.removeAll(QString());
    return strings;
}

QJsonObject jsonOfSettings(const core::Settings& settings)
{
    QJsonObject entered;
    QJsonObject ofBroker;
    for (const auto& [name, value] : settings.given) {
        const bool isOfBroker = settings.sourceOf(name) == core::SettingSource::BrokerFile;
        (isOfBroker ? ofBroker : entered).insert(QString::fromStdString(name), QString::fromStdString(value));
    }

    QJsonObject topics;
    for (const auto& [topic, values] : settings.topics != nullptr ? *settings.topics : core::TopicSettings()) {
        QJsonObject ofTopic;
        for (const auto& [name, value] : values) {
            ofTopic.insert(QString::fromStdString(name), QString::fromStdString(value));
        }
        topics.insert(QString::fromStdString(topic), ofTopic);
    }

    QJsonArray files;
    std::ranges::transform(settings.files, std::back_inserter(files), decodedName);
    return {{u"entered"_s, entered}, {u"broker"_s, ofBroker}, {u"topics"_s, topics}, {u"files"_s, files}};
}

core::Status applyJsonSettings(core::Settings& settings, const QJsonObject& values, core::SettingSource source)
{
    for (auto each = values.begin(); each != values.end(); ++each) {
        RETURN_IF_ERROR(core::setSetting(settings, each.key().toStdString(), each->toString().toStdString(), source));
    }
    return core::Done{};
}

/// The values of the settings that Seglens computes with are checked for their ranges.
core::Result<core::Settings> settingsOfJson(const QJsonObject& json)
{
    core::Settings settings;
    RETURN_IF_ERROR(applyJsonSettings(settings, json[u"broker"].toObject(), core::SettingSource::BrokerFile));
    RETURN_IF_ERROR(applyJsonSettings(settings, json[u"entered"].toObject(), core::SettingSource::Given));

    const QJsonObject described = json[u"topics"].toObject();
    core::TopicSettings topics;
    for (auto topic = described.begin(); topic != described.end(); ++topic) {
        const QJsonObject values = topic->toObject();
        core::Settings checked;
        RETURN_IF_ERROR(applyJsonSettings(checked, values, core::SettingSource::Given));
        auto& ofTopic = topics[topic.key().toStdString()];
        for (auto each = values.begin(); each != values.end(); ++each) {
            ofTopic[each.key().toStdString()] = each->toString().toStdString();
        }
    }
    if (!topics.empty()) {
        settings.topics = std::make_shared<const core::TopicSettings>(std::move(topics));
    }

    std::ranges::transform(stringsOfArray(json[u"files"]), std::back_inserter(settings.files), encodedName);
    return settings;
}

QJsonObject jsonOfChoices(const CaseChoices& choices)
{
    QJsonObject json{{u"settings"_s, jsonOfSettings(choices.settings)},
                     {u"start"_s, startKindNames().value(choices.startKind)},
                     {u"pastedLog"_s, QString::fromStdString(choices.pastedLog)}};
    if (choices.now) {
        json[u"now"] = qint64{choices.now->value};
    }
    if (choices.releaseLine) {
        json[u"release"] = QString::fromStdString(core::releaseLines()[*choices.releaseLine]);
    }
    return json;
}

core::Result<CaseChoices> choicesOfJson(const QJsonObject& json)
{
    CaseChoices choices{.startKind = startKindNames().key(json[u"start"].toString(), StartKind::Auto),
                        .pastedLog = json[u"pastedLog"].toString().toStdString()};
    ASSIGN_OR_RETURN(choices.settings, settingsOfJson(json[u"settings"].toObject()));
    if (const qint64 now = json[u"now"].toInteger(-1); now >= 0 && now < core::kYear10000) {
        choices.now = core::TimestampMs{now};
    }

    const auto& lines = core::releaseLines();
    if (const auto line = std::ranges::find(lines, json[u"release"].toString().toStdString()); line != lines.end()) {
        choices.releaseLine = static_cast<std::size_t>(line - lines.begin());
    }
    return choices;
}

core::Result<QJsonObject> parseWorkJson(const QByteArray& text)
{
    QJsonParseError fault;
    const QJsonObject json = QJsonDocument::fromJson(text, &fault).object();
    if (fault.error != QJsonParseError::NoError && text.left(4096).contains(kWorkFormat.data())) {
        return core::makeError(core::Errc::Malformed, TR("it is corrupt or incomplete at position %1"),
                               {core::arg::byte(fault.offset)});
    }
    if (json[u"format"].toString() != kWorkFormat || json[u"version"].toInt() < 1) {
        return core::makeError(core::Errc::Malformed, TR("it is not a case that Seglens saved"));
    }
    if (json[u"version"].toInt() > kWorkVersion) {
        return core::makeError(core::Errc::Unsupported, TR("it has format version %1, which needs a newer Seglens"),
                               {core::arg::number(json[u"version"].toInt())});
    }
    return json;
}

core::Result<WorkFile> workOfJson(const QByteArray& text)
{
    ASSIGN_OR_RETURN(const QJsonObject whole, parseWorkJson(text));
    const QJsonObject json = whole[u"work"].toObject();

    CaseWork work{.paths = stringsOfArray(json[u"paths"]),
                  .source = statedSourceNames().key(json[u"source"].toString(), StatedSource::Auto),
                  .rootsOfSource = json[u"rootsOfSource"].toString().toULongLong(nullptr, 16),
                  .movedPinSettings = stringsOfArray(json[u"movedPinSettings"]),
                  .ticket = json[u"ticket"].toString(),
                  .note = json[u"note"].toString(),
                  .zone = json[u"zone"].toString(),
                  .allowsContentsInFigures = json[u"allowsContentsInFigures"].toBool()};
    ASSIGN_OR_RETURN(work.choices, choicesOfJson(json[u"choices"].toObject()));

    const QJsonObject copies = json[u"copies"].toObject();
    for (auto each = copies.begin(); each != copies.end(); ++each) {
        work.copies.insert(each.key(), stringsOfArray(*each));
    }
    const QJsonObject pins = json[u"pins"].toObject();
    for (auto each = pins.begin(); each != pins.end(); ++each) {
        work.pins.insert(each.key(), pinOfJson(each->toObject()))->id = each.key();
    }
    return WorkFile{std::move(work), stringsOfArray(json[u"clusterIds"])};
}

} // namespace

QByteArray jsonOfWork(const WorkFile& file)
{
    const CaseWork& work = file.work;
    QJsonObject copies;
    for (auto each = work.copies.begin(); each != work.copies.end(); ++each) {
        copies.insert(each.key(), QJsonArray::fromStringList(each.value()));
    }
    QJsonObject pins;
    for (const Pin& pin : work.pins) {
        pins.insert(pin.id, jsonOfPin(pin));
    }

    // Qt sorts the members by name. So the long ones lie below "work", and the format is named at the file's start.
    const QJsonObject content{{u"paths"_s, QJsonArray::fromStringList(work.paths)},
                              {u"clusterIds"_s, QJsonArray::fromStringList(file.clusterIds)},
                              {u"copies"_s, copies},
                              {u"choices"_s, jsonOfChoices(work.choices)},
                              {u"source"_s, statedSourceNames().value(work.source)},
                              {u"rootsOfSource"_s, QString::number(work.rootsOfSource, 16)},
                              {u"pins"_s, pins},
                              {u"movedPinSettings"_s, QJsonArray::fromStringList(work.movedPinSettings)},
                              {u"ticket"_s, work.ticket},
                              {u"note"_s, work.note},
                              {u"zone"_s, work.zone},
                              {u"allowsContentsInFigures"_s, work.allowsContentsInFigures}};
    return QJsonDocument({{u"format"_s, kWorkFormat}, {u"version"_s, kWorkVersion}, {u"work"_s, content}}).toJson();
}

core::Result<WorkFile> readWorkFile(const QString& path, const WorkLimits& limits)
{
    if (const QFileInfo found(path); found.exists() && !found.isFile()) { // reading a pipe could take for ever
        return core::makeError(core::Errc::Malformed, TR("it is not a case that Seglens saved"));
    }
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return core::makeError(core::Errc::Io, "%1", {core::arg::words(file.errorString().toStdString())});
    }
    if (file.size() > limits.bytes) {
        return core::makeError(core::Errc::Refused, TR("it is larger than %1"), {core::arg::size(limits.bytes)});
    }

    const QByteArray text = file.read(file.size());
    if (text.count(',') + text.count('[') + text.count('{') > limits.values) {
        return core::makeError(core::Errc::Refused, TR("it has more than %1 values"),
                               {core::arg::count(limits.values)});
    }
    return workOfJson(text);
}

} // namespace ui
