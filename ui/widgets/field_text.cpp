#include "ui/widgets/field_text.h"

#include <QCoreApplication>

#include <array>
#include <span>

#include "core/format/field_builder.h"
#include "core/format/layout.h"
#include "core/storage/fields/batch_parts.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::size_t kPreviewBytes = 200;
constexpr std::size_t kRawBytes = 64;

// Names that Seglens gives to parts of a file. All other names are Kafka's identifiers and are not translated.
[[maybe_unused]] constexpr std::array kPartNames = {
    QT_TRANSLATE_NOOP("ui::FieldName", "batch"),
    QT_TRANSLATE_NOOP("ui::FieldName", "broken batch"),
    QT_TRANSLATE_NOOP("ui::FieldName", "entry"),
    QT_TRANSLATE_NOOP("ui::FieldName", "file"),
    QT_TRANSLATE_NOOP("ui::FieldName", "header"),
    QT_TRANSLATE_NOOP("ui::FieldName", "line"),
    QT_TRANSLATE_NOOP("ui::FieldName", "message"),
    QT_TRANSLATE_NOOP("ui::FieldName", "no batch"),
    QT_TRANSLATE_NOOP("ui::FieldName", "offset index"),
    QT_TRANSLATE_NOOP("ui::FieldName", "padding"),
    QT_TRANSLATE_NOOP("ui::FieldName", "producer snapshot"),
    QT_TRANSLATE_NOOP("ui::FieldName", "read error"),
    QT_TRANSLATE_NOOP("ui::FieldName", "record"),
    QT_TRANSLATE_NOOP("ui::FieldName", "skipped"),
    QT_TRANSLATE_NOOP("ui::FieldName", "surplus"),
    QT_TRANSLATE_NOOP("ui::FieldName", "text file"),
    QT_TRANSLATE_NOOP("ui::FieldName", "time index"),
    QT_TRANSLATE_NOOP("ui::FieldName", "transaction index"),
    QT_TRANSLATE_NOOP("ui::FieldName", "unparsed"),
    QT_TRANSLATE_NOOP("ui::FieldName", "zeros"),
};

class Words { // the context of translations
    Q_DECLARE_TR_FUNCTIONS(ui::FieldText)
};

QString valueStart(const std::string& value, const core::Field& field, PayloadForm form, std::size_t most)
{
    const core::Bytes shown = std::as_bytes(std::span(value)).first(std::min(value.size(), most));
    return payloadText(shown, form, shown.size() < field.length);
}

/// "09:00:00.000" of "2025-11-28 09:00:00.000".
QString timeOfDay(const QString& time)
{
    const qsizetype space = time.indexOf(QLatin1Char(' '));
    return space == 10 ? time.mid(space + 1) : time;
}

QString numberText(const core::Field& field, std::int64_t value)
{
    const std::string_view unit = field.spec->unit;
    switch (field.spec->kind) {
    case core::FieldKind::Crc:
        if (const std::vector<core::TextArg> args = field.note.args.list(); field.damaged && args.size() == 2) {
            //: a stored checksum that differs from the one that was computed
            return Words::tr("%1 ≠ %2").arg(localized(args[0]), localized(args[1]));
        }
        return formatHex(static_cast<std::uint32_t>(value), 8);
    case core::FieldKind::Time:
        if (field.note.empty()) {
            break;
        }
        if (unit == core::unit::kTimeDelta) {
            const QString sign = value < 0 ? QStringLiteral("−") : QStringLiteral("+");
            //: a difference in milliseconds, and the time that it leads to
            return Words::tr("%1 ms = %2")
                .arg(sign + formatCount(value < 0 ? -value : value), timeOfDay(localized(field.note)));
        }
        return localized(field.note);
    case core::FieldKind::MagicAttributes:
        if (!field.note.empty() && unit == core::unit::kBits) {
            return localized(field.note);
        }
        break;
    default:
        break;
    }
    // Quantities are grouped; ids, epochs and versions are not.
    const QString number = !unit.empty() && unit != core::unit::kBits ? formatCount(value) : QString::number(value);
    if (!field.note.empty() && (field.damaged || value < 0)) {
        return Words::tr("%1 (%2)").arg(number, localized(field.note));
    }
    return number;
}

} // namespace

QString partName(const core::BatchPart& part)
{
    switch (part.kind) {
    case core::BatchPart::Kind::Header:
        return Words::tr("Batch header");
    case core::BatchPart::Kind::Record:
        return Words::tr("Record %1").arg(formatOffset(part.offset.value));
    case core::BatchPart::Kind::Records:
        return Words::tr("Records");
    case core::BatchPart::Kind::Compressed:
        return Words::tr("Compressed");
    case core::BatchPart::Kind::Undecodable:
        break;
    }
    return Words::tr("Undecodable");
}

QString byteText(unsigned value)
{
    return value > 0x20 && value < 0x7F ? QStringLiteral("%1 (“%2”)").arg(formatHex(value, 2), QChar(value))
                                        : formatHex(value, 2);
}

QString fieldNameText(const std::string& name)
{
    if (name == core::kDamagedSpec.name) {
        return Words::tr("corrupt");
    }
    const std::size_t number = name.find_last_not_of(" 0123456789") + 1;
    return QCoreApplication::translate("ui::FieldName", name.substr(0, number).c_str()) +
           QString::fromStdString(name.substr(number));
}

QString fieldNameText(const core::Field& field)
{
    return fieldNameText(field.name());
}

QString fieldValueText(const core::Field& field)
{
    if (field.payload && !field.children.empty()) { // its fields say what it holds
        return field.children.back().note == field.note ? QString() : localized(field.note);
    }
    if (const auto* number = std::get_if<std::int64_t>(&field.value)) {
        return numberText(field, *number);
    }
    if (const auto* text = std::get_if<std::string>(&field.value)) {
        const QString words = valueStart(*text, field, PayloadForm::Json, kPreviewBytes);
        return field.damaged && !field.note.empty() ? Words::tr("%1 (%2)").arg(words, localized(field.note)) : words;
    }
    if (!field.note.empty()) {
        return localized(field.note);
    }
    return field.damaged ? Words::tr("corrupt") : QString();
}

QString fieldRawText(const core::Field& field)
{
    if (const auto* number = std::get_if<std::int64_t>(&field.value)) {
        const std::size_t size = core::fixedSize(field.spec->type);
        if (size == 0) {
            return QString::number(*number);
        }
        const auto raw = static_cast<quint64>(*number);
        const quint64 kept = size >= 8 ? raw : raw & ((quint64{1} << (8 * size)) - 1);
        return QStringLiteral("%1 = 0x%2").arg(*number).arg(formatHex(kept, static_cast<int>(2 * size)));
    }
    if (const auto* text = std::get_if<std::string>(&field.value)) {
        return valueStart(*text, field, PayloadForm::Hex, kRawBytes);
    }
    return fieldValueText(field);
}

QString fieldSpanText(const core::Field& field, std::uint64_t unitPos)
{
    return QStringLiteral("+%1, %2").arg(formatCount(field.pos - unitPos), formatCount(field.length));
}

QString fieldDocText(const core::Field& field, const QString& name)
{
    QStringList parts;
    parts.push_back(QStringLiteral("<b>%1</b>").arg(name.toHtmlEscaped()));
    if (*field.spec->doc != '\0') {
        parts.push_back(localizedSource(field.spec->doc).toHtmlEscaped());
    }
    const bool saysMore = !field.note.empty() && fieldValueText(field) != localized(field.note);
    if (saysMore) {
        parts.push_back(localized(field.note).toHtmlEscaped() + QLatin1Char('.'));
    }
    if (std::holds_alternative<std::string>(field.value)) {
        const int bytes = pluralCount(field.length);
        parts.push_back(Words::tr("%Ln byte(s)", nullptr, bytes) + QLatin1Char('.'));
    }
    if (*field.spec->unit != '\0') {
        parts.push_back(Words::tr("Unit: %1.").arg(localizedSource(field.spec->unit)).toHtmlEscaped());
    }
    if (*field.spec->section != '\0') {
        parts.push_back(QStringLiteral("<a href=\"%1\">%2</a>")
                            .arg(QString::fromUtf8(field.spec->section), Words::tr("More in the manual")));
    }
    return parts.join(QLatin1Char(' '));
}

} // namespace ui
