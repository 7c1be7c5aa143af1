#include "ui/widgets/words.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>
#include <QTimeZone>
#include <QTranslator>

#include <algorithm>
#include <array>

#include "core/base/clock.h"
#include "core/base/escape.h"
#include "ui/widgets/language.h"

namespace ui {

namespace {

/// Only the GUI thread uses it. A Wording takes it along to a job.
std::shared_ptr<const core::ShownZone>& zoneOfWindows()
{
    static auto zone = std::make_shared<const core::ShownZone>();
    return zone;
}

QDateTime dateTime(std::int64_t ms, const core::ShownZone& zone)
{
    const auto aheadSeconds = static_cast<int>(zone.aheadMsAt(core::TimestampMs{ms}) / 1000);
    return QDateTime::fromMSecsSinceEpoch(ms, QTimeZone::utc()).toOffsetFromUtc(aheadSeconds);
}

/// Years that a calendar shows; what is outside is shown as its number.
bool hasDate(std::int64_t ms)
{
    constexpr std::int64_t kYear1 = -62'135'596'800'000;
    return ms >= kYear1 && ms < core::kYear10000;
}

//: a time that no calendar shows, as its number of milliseconds
constexpr const char* kPlainMs = QT_TRANSLATE_NOOP("ui::Words", "%1 ms");

} // namespace

Wording Wording::ofWindow()
{
    Wording wording;
    wording.translator_ = currentTranslator();
    wording.zone_ = zoneOfWindows();
    return wording;
}

QString Wording::word(const char* english) const
{
    const QString found = translator_ != nullptr ? translator_->translate("ui::Words", english) : QString();
    return found.isEmpty() ? QString::fromUtf8(english) : found;
}

/// The translation in the form that the count asks for, its placeholders as they are. QCoreApplication::translate()
/// would fill %n in by itself: ungrouped, and as an int.
QString Wording::sentence(const core::Text& text) const
{
    const std::int64_t count = text.count.value().value_or(-1);
    const int form = static_cast<int>(std::min<std::int64_t>(count, 1'000'000)); // only chooses the form
    if (translator_ != nullptr) {
        const QString found = translator_->translate("core", text.sentence.many, nullptr, form < 0 ? -1 : form);
        if (!found.isEmpty()) {
            return found;
        }
    }
    return QString::fromUtf8(count == 1 && *text.sentence.one != '\0' ? text.sentence.one : text.sentence.many);
}

QString Wording::text(const core::TextArg& arg) const
{
    switch (arg.kind) {
    case core::TextArg::Kind::Number:
        return QString::number(arg.number);
    case core::TextArg::Kind::Count:
    case core::TextArg::Kind::LogOffset:
    case core::TextArg::Kind::Byte:
        return count(arg.number);
    case core::TextArg::Kind::Size:
        return bytes(static_cast<std::uint64_t>(arg.number));
    case core::TextArg::Kind::Time:
        return arg.text.empty() ? time(arg.number) : QString::fromStdString(core::timeText(arg, *zone_));
    case core::TextArg::Kind::Duration:
        return duration(arg.number);
    case core::TextArg::Kind::Hex32:
        return formatHex(static_cast<std::uint32_t>(arg.number), 8);
    case core::TextArg::Kind::Name:
    case core::TextArg::Kind::Words:
        return arg.nested != nullptr ? text(*arg.nested) : QString::fromStdString(arg.text);
    }
    return {};
}

QString Wording::text(const core::Text& text) const
{
    if (text.empty()) {
        return {};
    }
    return QString::fromStdString(core::fillIn(sentence(text).toStdString(), text, [this](const core::TextArg& arg) {
        return this->text(arg).toStdString();
    }));
}

QString Wording::count(std::int64_t count) const
{
    return locale_.toString(static_cast<qlonglong>(count));
}

QString Wording::bytes(std::uint64_t bytes) const
{
    constexpr std::uint64_t kUnit = 1024;
    if (bytes < kUnit) {
        //: a size in bytes
        return word(QT_TRANSLATE_NOOP("ui::Words", "%1 B")).arg(count(static_cast<std::int64_t>(bytes)));
    }
    static constexpr std::array<const char*, 5> kUnits = {"KiB", "MiB", "GiB", "TiB", "PiB"};
    double value = static_cast<double>(bytes) / static_cast<double>(kUnit);
    std::size_t unit = 0;
    while (value >= 999.95 && unit + 1 < kUnits.size()) {
        value /= static_cast<double>(kUnit);
        ++unit;
    }
    const int decimals = value < 99.95 ? 1 : 0;
    return QStringLiteral("%1 %2").arg(locale_.toString(value, 'f', decimals), QString::fromLatin1(kUnits[unit]));
}

QString Wording::time(std::int64_t ms) const
{
    if (!hasDate(ms)) {
        return word(kPlainMs).arg(ms);
    }
    return dateTime(ms, *zone_).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz"));
}

QString Wording::duration(std::int64_t ms) const
{
    struct Unit {
        std::int64_t ms;
        const char* text;
    };
    static constexpr std::array<Unit, 5> kUnits = {{
        //: days
        {86'400'000, QT_TRANSLATE_NOOP("ui::Words", "%1 d")},
        //: hours
        {3'600'000, QT_TRANSLATE_NOOP("ui::Words", "%1 h")},
        //: minutes
        {60'000, QT_TRANSLATE_NOOP("ui::Words", "%1 min")},
        //: seconds
        {1'000, QT_TRANSLATE_NOOP("ui::Words", "%1 s")},
        {1, QT_TRANSLATE_NOOP("ui::Words", "%1 ms")},
    }};
    const auto part = [this](const Unit& unit, std::int64_t value) { return word(unit.text).arg(count(value)); };
    for (std::size_t i = 0; i < kUnits.size(); ++i) {
        const std::int64_t whole = ms / kUnits[i].ms;
        if (whole == 0) {
            continue;
        }
        const std::int64_t rest = i + 1 < kUnits.size() ? (ms - whole * kUnits[i].ms) / kUnits[i + 1].ms : 0;
        if (rest == 0 || kUnits[i].ms == 1'000) { // "4.2 s" is not said as "4 s 200 ms"
            return part(kUnits[i], whole);
        }
        //: two units of a duration, as in "2 d 3 h"
        return word(QT_TRANSLATE_NOOP("ui::Words", "%1 %2"))
            .arg(part(kUnits[i], whole), part(kUnits[i + 1], rest < 0 ? -rest : rest));
    }
    return part(kUnits.back(), 0);
}

QString localized(const core::Text& text)
{
    return Wording::ofWindow().text(text);
}

QString localized(const core::TextArg& arg)
{
    return Wording::ofWindow().text(arg);
}

QString shownName(const QString& name)
{
    return QString::fromStdString(core::escapeName(name.toStdString()));
}

QString shortenedName(QString text)
{
    static const QRegularExpression zeros(QStringLiteral(R"((?<![^/])(?=\d{20}\.[^/]*$)0{4,19})"));
    return text.replace(zeros, QStringLiteral("…"));
}

QString paragraphOf(const QStringList& sentences)
{
    QString all;
    for (const QString& next : sentences) {
        if (!all.isEmpty() && !next.isEmpty() && !QStringView(u"。：？！").contains(all.back())) {
            all += QStringView(u".:?!…").contains(all.back()) ? QStringView(u" ") : QStringView(u". ");
        }
        all += next;
    }
    return all;
}

int pluralCount(std::uint64_t count)
{
    return static_cast<int>(std::min<std::uint64_t>(count, INT32_MAX));
}

QString formatOffset(std::int64_t offset)
{
    return Wording::ofWindow().count(offset);
}

QString formatSegment(std::int64_t base)
{
    return QString::number(base);
}

QString formatHex(std::uint64_t value, int digits)
{
    return QString::number(value, 16).toUpper().rightJustified(digits, u'0');
}

QString formatBytes(std::uint64_t bytes)
{
    return Wording::ofWindow().bytes(bytes);
}

QString formatTime(std::int64_t ms)
{
    return Wording::ofWindow().time(ms);
}

QString formatTimeShort(std::int64_t ms)
{
    //: a short date in QDate::toString() form, as in "28 Nov 2025"
    const QString form = QCoreApplication::translate("ui::Words", "d MMM yyyy");
    return hasDate(ms) ? QLocale().toString(dateTime(ms, shownZone()).date(), form) : formatTime(ms);
}

QString localizedSource(const char* coreText)
{
    return QCoreApplication::translate("core", coreText);
}

QString formatDuration(std::int64_t ms)
{
    return Wording::ofWindow().duration(ms);
}

QDateTime shownDateTime(std::int64_t ms)
{
    return dateTime(ms, shownZone());
}

QString zoneName()
{
    return QString::fromStdString(shownZone().name);
}

const core::ShownZone& shownZone()
{
    return *zoneOfWindows();
}

void setShownZone(core::ShownZone zone)
{
    zoneOfWindows() = std::make_shared<const core::ShownZone>(std::move(zone));
}

} // namespace ui
