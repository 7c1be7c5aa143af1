#include "ui/document/go_parse.h"

#include <QRegularExpression>

#include "core/base/typed_value.h"
#include "core/records/query/time_condition.h"

namespace ui {

namespace {

std::optional<std::int64_t> readNumber(const QString& text)
{
    const auto number = core::parseTypedNumber(text.toStdString());
    return number >= 0 ? number : std::nullopt;
}

std::optional<std::int64_t> readDuration(const QString& text)
{
    static const QRegularExpression part(QStringLiteral("(\\d{1,9})\\s*(ms|s|min|m|h|d|w)"));
    static const QRegularExpression whole(QStringLiteral("^(\\d{1,9}\\s*(ms|s|min|m|h|d|w)\\s*)+$"));
    if (!whole.match(text).hasMatch()) {
        return std::nullopt;
    }
    constexpr std::int64_t kMost = 1'000'000'000'000'000; // 31,000 years, and far from the end of the type
    std::int64_t ms = 0;
    for (auto match = part.globalMatch(text); match.hasNext();) {
        const QRegularExpressionMatch found = match.next();
        const QString unit = found.captured(2);
        const std::int64_t factor = unit == QLatin1String("ms")  ? 1
                                    : unit == QLatin1String("s") ? 1'000
                                    : unit == QLatin1String("h") ? 3'600'000
                                    : unit == QLatin1String("d") ? 86'400'000
                                    : unit == QLatin1String("w") ? 604'800'000
                                                                 : 60'000;
        ms += found.captured(1).toLongLong() * factor;
        if (ms > kMost) {
            return std::nullopt;
        }
    }
    return ms;
}

std::optional<std::int64_t> readTime(const QString& text, const core::ShownZone& zone)
{
    using Form = core::TypedTime::Form;
    const auto [form, time] = core::parseTypedTime(text.toStdString());
    if (form == Form::NoZone && !zone.isUtc()) {
        return core::TimeCondition{.from = time->value, .zoneOffsetMs = {}, .zone = zone}.startOnDayOf({}).value;
    }
    return form == Form::Milliseconds ? std::nullopt : core::valueOf(time); // a bare number is an offset
}

GoTarget ofNumber(GoTarget::Kind kind, std::optional<std::int64_t> number)
{
    return number ? GoTarget{kind, *number} : GoTarget{};
}

} // namespace

GoTarget parseGo(const QString& typed, const core::ShownZone& zone)
{
    const QString text = typed.trimmed();
    if (text.startsWith(QLatin1Char('>'))) {
        return {GoTarget::Kind::Command, 0, text.mid(1).trimmed()};
    }
    if (text.startsWith(QLatin1Char('@'))) {
        return ofNumber(GoTarget::Kind::Byte, readNumber(text.mid(1).trimmed()));
    }
    if (text.startsWith(QLatin1Char('+'))) {
        return ofNumber(GoTarget::Kind::ByteForward, readNumber(text.mid(1).trimmed()));
    }
    if (text.startsWith(QLatin1Char('-'))) {
        const QString rest = text.mid(1).trimmed();
        if (const auto ms = readDuration(rest)) {
            return {GoTarget::Kind::TimeBack, *ms};
        }
        return ofNumber(GoTarget::Kind::ByteBackward, readNumber(rest));
    }
    if (const auto ms = readTime(text, zone)) {
        return {GoTarget::Kind::Time, *ms};
    }
    static const QRegularExpression range(QStringLiteral(R"(^(\d[\d,]*)\s*(?:-|–|\.\.)\s*(\d[\d,]*)$)"));
    const QRegularExpressionMatch ends = range.match(text);
    if (const auto first = readNumber(ends.captured(1)), last = readNumber(ends.captured(2)); first && first <= last) {
        return {GoTarget::Kind::Range, *first, QStringLiteral("offset = %1..%2").arg(*first).arg(*last)};
    }
    return ofNumber(GoTarget::Kind::Offset, readNumber(text));
}

} // namespace ui
