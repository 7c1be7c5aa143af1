#include "ui/bytes/byte_chips.h"

#include <QCoreApplication>

#include <algorithm>

#include "core/format/layout.h"
#include "ui/widgets/field_text.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kChipPadding = 4;
constexpr int kChipGap = 3;
constexpr int kLeastValueCharacters = 8; // of a value that is shortened
constexpr int kTimeOfDayCharacters = 12;
constexpr qsizetype kMostPreparedNames = 1000; // the names of JSON members can all differ

class ChipWords {
    Q_DECLARE_TR_FUNCTIONS(ui::ByteChips)
};

struct ChipText {
    QString name = {};
    QString value = {};
    bool canBeCut = false; // content rather than a number
    bool isUnknown = false;
};

/// "09:00:00.000" of "2025-11-28 09:00:00.000".
QString withoutDate(const QString& time)
{
    constexpr qsizetype kDateLength = 10;
    return time.indexOf(u' ') == kDateLength ? time.mid(kDateLength + 1) : time;
}

/// Invisible format characters, such as a right-to-left override, must not change how a chip reads.
QString withoutReordering(const QString& text)
{
    const auto isInvisible = [](QChar c) {
        return c.category() == QChar::Other_Format || c.category() == QChar::Other_Control;
    };
    return std::ranges::any_of(text, isInvisible) ? shownName(text) : text;
}

/// A folded record shows only its time, key and value, which need no names.
bool isRecordSummary(const core::ByteBlock& block)
{
    return !block.isOpen && block.id.kind != core::BlockKind::Batch;
}

ChipText textOfChip(const core::ByteBlock& block, const core::ByteField& field)
{
    const bool isNumber = std::holds_alternative<std::int64_t>(field.field.value);
    if (!isRecordSummary(block)) {
        return {chipName(field), chipValue(block, field), !isNumber};
    }
    if (field.field.spec->kind != core::FieldKind::Time) {
        return {{}, chipValue(block, field), !isNumber};
    }
    if (!block.time) {
        //: the time of a record
        return {.value = ChipWords::tr("unknown"), .isUnknown = true};
    }
    return {.value = withoutDate(formatTime(block.time->value))};
}

/// Drops what is the least news: the date of a timestamp, and the usual timestamp type.
QString shortChipValue(const core::Field& field, QString value)
{
    if (field.spec->kind == core::FieldKind::Time) {
        return withoutDate(value);
    }
    return field.spec->kind == core::FieldKind::MagicAttributes ? value.remove(QStringLiteral(", CreateTime")) : value;
}

QStaticText preparedText(const QString& text, const QFont& font)
{
    QStaticText prepared(text);
    prepared.setTextFormat(Qt::PlainText);

    // Binary data can begin with a letter of a right-to-left script by chance.
    QTextOption option = prepared.textOption();
    option.setTextDirection(Qt::LeftToRight);
    prepared.setTextOption(option);
    prepared.prepare(QTransform(), font);
    return prepared;
}

} // namespace

QString chipName(const core::ByteField& field)
{
    if (!field.isDecoded || field.field.label.empty()) {
        return fieldNameText(field.field);
    }
    return shownName(QString::fromStdString(field.field.label));
}

QString chipValue(const core::ByteBlock& block, const core::ByteField& field)
{
    if (!field.summary.empty()) {
        return withoutReordering(localized(field.summary).trimmed());
    }
    if (const auto* const text = std::get_if<std::string>(&field.field.value)) {
        const bool isCut = !field.isDecoded && text->size() < field.field.length;
        return withoutReordering(payloadText(std::as_bytes(std::span(*text)), PayloadForm::Text, isCut));
    }

    // The chip of a damaged field is outlined, and the reason is too long for it.
    core::Field plain = field.field;
    const bool isDelta = std::string_view(plain.spec->unit) == core::unit::kTimeDelta;
    const bool hasOwnNote =
        plain.spec->kind == core::FieldKind::Time || plain.spec->kind == core::FieldKind::MagicAttributes;
    if (isDelta || !hasOwnNote || (plain.damaged && block.id.kind == core::BlockKind::Record)) {
        plain.note = {};
    }
    plain.damaged = false;
    return fieldValueText(plain);
}

ChipLayout::ChipLayout(const QFont& nameFont, const QFont& valueFont)
    : nameFont_(nameFont)
    , valueFont_(valueFont)
    , names_(nameFont)
    , values_(valueFont)
    , padding_(scaled(kChipPadding))
    , character_(values_.horizontalAdvance(u'0'))
    , isFixedPitch_(qFuzzyCompare(values_.horizontalAdvance(QStringLiteral("iii.…")), 5 * character_))
{
}

bool ChipLayout::hasEvenWidths(const QString& value) const
{
    return isFixedPitch_ && std::ranges::all_of(value, [](QChar c) { return (c >= u' ' && c <= u'~') || c == u'…'; });
}

double ChipLayout::widthOfValue(const QString& value) const
{
    return hasEvenWidths(value) ? static_cast<double>(value.size()) * character_ : values_.horizontalAdvance(value);
}

QString ChipLayout::elidedValue(const QString& value, double room) const
{
    const auto fitting = static_cast<qsizetype>(room / character_);
    if (!hasEvenWidths(value) || fitting == 0) {
        return values_.elidedText(value, Qt::ElideRight, room);
    }
    return value.size() <= fitting ? value : value.left(fitting - 1) + u'…';
}

QStaticText ChipLayout::preparedName(const QString& name) const
{
    if (preparedNames_.size() > kMostPreparedNames) {
        preparedNames_.clear();
    }
    if (!preparedNames_.contains(name)) {
        preparedNames_.insert(name, preparedText(name, nameFont_));
    }
    return preparedNames_[name];
}

std::vector<RowChip> ChipLayout::chipsOf(const core::ByteBlock& block, const core::ByteRow& row, double width) const
{
    const double gap = scaled(kChipGap);
    const auto mostCharacters = static_cast<qsizetype>(std::max(width, 0.0) / character_) + 1;

    std::vector<ChipText> texts;
    for (const std::size_t number : row.fields) {
        texts.push_back(textOfChip(block, block.fields[number]));
        texts.back().value.truncate(mostCharacters + 1);
    }

    const auto nameWidth = [&](const ChipText& text) {
        return text.name.isEmpty() ? 0 : preparedName(text.name).size().width() + padding_;
    };
    const auto valueWidth = [&](const ChipText& text) {
        return text.isUnknown ? kTimeOfDayCharacters * character_ : widthOfValue(text.value);
    };
    // What the chips from `first` on need, with content cut as far as it may be.
    const auto leastWidth = [&](std::size_t first) {
        double sum = 0;
        for (std::size_t i = first; i < texts.size(); ++i) {
            const double value = valueWidth(texts[i]);
            sum += nameWidth(texts[i]) + 2 * padding_ + gap +
                   (texts[i].canBeCut ? std::min(value, kLeastValueCharacters * character_) : value);
        }
        return sum;
    };

    if (leastWidth(0) > width) {
        for (std::size_t i = 0; i < texts.size(); ++i) {
            texts[i].value = shortChipValue(block.fields[row.fields[i]].field, texts[i].value);
        }
    }
    // A name is whole, or left out. The longest go first, so that most of them stay.
    while (!texts.empty() && leastWidth(0) > width + gap) {
        ChipText& longest = *std::ranges::max_element(texts, {}, nameWidth);
        if (longest.name.isEmpty()) {
            break;
        }
        longest.name.clear();
    }

    std::vector<RowChip> chips;
    double left = 0;
    for (std::size_t i = 0; i < texts.size() && left < width; ++i) {
        ChipText& text = texts[i];
        // A long key must leave room for the value after it.
        const bool precedesContent = i + 1 < texts.size() && texts.back().canBeCut;
        const double after = precedesContent ? std::max(leastWidth(i + 1), (width - left) / 2) : leastWidth(i + 1);
        const double room = width - left - nameWidth(text) - 2 * padding_ - (text.canBeCut ? after : 0);
        if (const double least = text.canBeCut ? kLeastValueCharacters * character_ : 0; valueWidth(text) > room) {
            text.value = elidedValue(text.value, std::max(room, least) + 1);
        }

        const double chipWidth = std::round(nameWidth(text) + valueWidth(text) + 2 * padding_);
        chips.push_back({.field = row.fields[i],
                         .left = left,
                         .width = chipWidth,
                         .name = preparedName(text.name),
                         .nameWidth = nameWidth(text),
                         .value = preparedText(text.value, valueFont_),
                         .isUnknown = text.isUnknown});
        left += chipWidth + gap;
    }
    return chips;
}

} // namespace ui
