#include "ui/bytes/byte_heading.h"

#include <QCoreApplication>

#include <algorithm>

#include "ui/bytes/byte_rows_painter.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kHeadingMargin = 16;
constexpr int kHeadingGap = 12; // as drawWords() leaves it
constexpr int kHeadingChevronWidth = 18;
constexpr qsizetype kLongestKeyInHeading = 32;

class HeadingWords {
    Q_DECLARE_TR_FUNCTIONS(ui::ByteHeading)
};

ByteHeading::Step stepOfBatch(const core::BatchOfBlock& batch)
{
    return {.name = localized(batch.title),
            .detail = batch.failsCrc ? HeadingWords::tr("CRC mismatch") : ByteRowsPainter::stateText(batch.state),
            .look = batch.state == core::BlockState::CrcValid ? Look::Ok : lookOf(core::Harm::Corrupt)};
}

/// Empty for a key that is divided into fields.
QString keyInHeading(const core::ByteBlock& block)
{
    const auto key = std::ranges::find_if(block.fields, [](const core::ByteField& each) {
        return each.field.spec->kind == core::FieldKind::Key && each.field.name() == "key";
    });
    if (key == block.fields.end()) {
        return {};
    }
    const QString text = chipValue(block, *key);
    return HeadingWords::tr("key %1").arg(text.size() > kLongestKeyInHeading ? text.left(kLongestKeyInHeading) + u'…'
                                                                             : text);
}

QString sizeInHeading(const core::ByteField& field, std::size_t bytesPerRow)
{
    const std::uint64_t length = field.field.length;
    if (!field.isLong) {
        return HeadingWords::tr("%Ln byte(s)", nullptr, static_cast<int>(length));
    }
    const QString words =
        field.isJson ? HeadingWords::tr("JSON, %1 bytes in %2 rows") : HeadingWords::tr("%1 bytes in %2 rows");
    return words.arg(formatCount(length), formatCount((length + bytesPerRow - 1) / bytesPerRow));
}

int widthOfHeadingSteps(const std::vector<ByteHeading::Step>& steps)
{
    int width = 0;
    for (const ByteHeading::Step& step : steps) {
        width += QFontMetrics(bold(secondaryFont())).horizontalAdvance(step.name) +
                 QFontMetrics(smallFont()).horizontalAdvance(step.detail) +
                 scaled(kHeadingChevronWidth + (step.detail.isEmpty() ? 1 : 2) * kHeadingGap);
    }
    return width - scaled(kHeadingChevronWidth);
}

} // namespace

ByteHeading headingOfBlock(const core::ByteBlock& block, const core::ByteField* field, std::size_t bytesPerRow)
{
    ByteHeading heading;
    if (block.isInFault()) {
        heading.fault = lookOfFault(*block.fault);
    }
    if (!block.batch.title.empty()) {
        heading.steps.push_back(stepOfBatch(block.batch));
    }
    if (block.id.kind != core::BlockKind::Batch || heading.steps.empty()) {
        heading.steps.push_back({.name = localized(block.title), .detail = keyInHeading(block)});
    }
    if (field != nullptr) {
        heading.steps.push_back({.name = chipName(*field), .detail = sizeInHeading(*field, bytesPerRow)});
    }
    return heading;
}

QString selectedByteText(const core::ByteField& field, const core::ByteRow& row, std::uint64_t pos)
{
    const QString path = shownName(QString::fromStdString(row.pathAt(pos)));
    const QString byte = formatCount(pos - field.field.pos);
    if (path.isEmpty()) {
        //: %2 is the name of a field, such as "value"
        return HeadingWords::tr("Selected: byte %1 of the %2").arg(byte, chipName(field));
    }
    //: %1 is a JSON path, and %3 the name of a field, such as "value"
    return HeadingWords::tr("Selected: %1, byte %2 of the %3").arg(path, byte, chipName(field));
}

QString selectedBytesText(std::uint64_t count)
{
    return HeadingWords::tr("Selected: %Ln byte(s)", nullptr, static_cast<int>(count));
}

QString ByteHeading::text() const
{
    QStringList words;
    for (const Step& step : steps) {
        words << (step.name + u' ' + step.detail).trimmed();
    }
    return (words.join(QStringLiteral(" › ")) + QStringLiteral("  ") + selected).trimmed();
}

void ByteHeading::paint(QPainter& painter, const QRect& area) const
{
    const Tints tints = Tints::current();
    painter.fillRect(area, fault ? tints.background(*fault) : tints.color(Tint::Base));
    painter.fillRect(QRect(area.left(), area.bottom(), area.width(), 1), tints.color(Tint::Line));
    QRect rest = area.adjusted(scaled(kHeadingMargin), 0, -scaled(kHeadingGap), 0);
    if (fault) {
        const int size = scaled(16);
        painter.fillRect(QRect(area.left(), area.top(), scaled(4), area.height()), tints.foreground(*fault));
        painter.drawPixmap(rest.left(), area.center().y() - size / 2 + 1,
                           glyph(*fault, size, painter.device()->devicePixelRatioF()));
        rest.setLeft(rest.left() + size + scaled(8));
    }

    // Where the room is short, the details go first, and then the end of the selection.
    const int selectedWidth = QFontMetrics(smallFont()).horizontalAdvance(selected) + 2;
    std::vector<Step> shown = steps;
    for (auto step = shown.rbegin(); step != shown.rend(); ++step) {
        if (widthOfHeadingSteps(shown) + selectedWidth > rest.width()) {
            step->detail.clear();
        }
    }

    for (const Step& step : shown) {
        if (&step != &shown.front()) {
            drawChevron(&painter, QPointF(rest.left() + scaled(3), area.center().y() + 1), Qt::RightArrow,
                        tints.color(Tint::Text2), scaled(3));
            rest.setLeft(rest.left() + scaled(kHeadingChevronWidth));
        }
        rest = drawWords(painter, rest, step.name, bold(secondaryFont()), tints.color(Tint::Text));
        rest = drawWords(painter, rest, step.detail, smallFont(),
                         step.look ? tints.foreground(*step.look) : tints.color(Tint::Text2));
    }
    if (rest.width() > 0) {
        drawElided(&painter, rest, selected, smallFont(), tints.color(Tint::Text2), Qt::AlignRight);
    }
}

} // namespace ui
