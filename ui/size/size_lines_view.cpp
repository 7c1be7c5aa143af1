#include "ui/size/size_lines_view.h"

#include "ui/document/start_words.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using LineStyle = core::SizeLine::Style;

class SizeGaugeBar : public QWidget {
public:
    SizeGaugeBar(const core::SizeLine::Gauge& gauge, QWidget* parent)
        : QWidget(parent)
        , gauge_(gauge)
    {
        setFixedHeight(scaled(20));
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tints tints = Tints::current();
        QPainter painter(this);
        const QRectF whole = QRectF(rect()).adjusted(0.5, scaled(3) + 0.5, -0.5, -scaled(3) - 0.5);
        const QRectF share(whole.topLeft(), QSizeF(std::max(3.0, whole.width() * gauge_.share), whole.height()));
        const QColor filled = tints.color(Tint::SegmentOutline);

        if (gauge_.threshold) {
            drawRounded(&painter, whole, tints.color(Tint::Line), tints.color(Tint::Window), 3);
            drawRounded(&painter, share, filled, filled, 3);
            painter.fillRect(QRectF((width() - 2) * *gauge_.threshold, 0, 2, height()), tints.color(Tint::Text));
            return;
        }
        drawRounded(&painter, share, QPen(tints.foreground(Look::Ok), 1, Qt::DashLine), tints.background(Look::Ok), 3);
        if (gauge_.share < 1) {
            const double left = std::min(share.right() + 3, whole.right() - 2);
            drawRounded(&painter, QRectF(QPointF(left, whole.top()), whole.bottomRight()), filled, filled, 3);
        }
    }

private:
    core::SizeLine::Gauge gauge_;
};

QColor inkOfLine(LineStyle style)
{
    const Tints tints = Tints::current();
    switch (style) {
    case LineStyle::Remark:
        return tints.color(Tint::Text2);
    case LineStyle::Warning:
        return tints.foreground(Look::Slow);
    case LineStyle::Advice:
    case LineStyle::Saving:
        return tints.foreground(Look::Ok);
    case LineStyle::Loss:
        return tints.foreground(Look::Loss);
    default:
        return tints.color(Tint::Text);
    }
}

QFont fontOfLine(const core::SizeLine& line)
{
    if (line.style == LineStyle::Saving || line.style == LineStyle::Loss) {
        return sized(bold(bodyFont()), 18);
    }
    if (line.style == LineStyle::Title) {
        return bold(proseFont());
    }
    return line.gauge ? smallFont() : bodyFont();
}

} // namespace

SizeLinesView::SizeLinesView(const char* name, QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QLatin1String(name));
    layColumn(this, {});
}

void SizeLinesView::setLines(const core::SizeLines& lines)
{
    discardChildren(this);
    layout()->setContentsMargins(scaled(kSectionMargin), scaled(9), scaled(kSectionMargin), scaled(9));
    layout()->setSpacing(scaled(6));

    int labelWidth = 0;
    QStringList spoken;
    for (const core::SizeLine& line : lines) {
        labelWidth = std::max(labelWidth, QFontMetrics(bodyFont()).horizontalAdvance(localized(line.label)));
        spoken << QStringList{localized(line.label), localized(line.text), localized(line.aside)}.join(u' ').trimmed();
    }
    setAccessibleDescription(spoken.join(u'\n'));

    for (const core::SizeLine& line : lines) {
        if (line.gauge) {
            layout()->addWidget(new SizeGaugeBar(*line.gauge, this));
        }
        if (!line.text.empty()) {
            layout()->addWidget(newRow(line, labelWidth));
        }
    }
}

QWidget* SizeLinesView::newRow(const core::SizeLine& line, int labelWidth)
{
    auto* const row = new QWidget(this);
    QBoxLayout* const cells = layRow(row, {}, {}, scaled(10));
    const auto addCell = [&](const core::Text& text, const QFont& font, LineStyle style) {
        QLabel* const cell = plainLabel(localized(text), row);
        cell->setFont(font);
        setInk(cell, inkOfLine(style));
        cells->addWidget(cell, 1);
        return cell;
    };

    if (!line.label.empty()) {
        addCell(line.label, bodyFont(), LineStyle::Remark)->setFixedWidth(labelWidth + scaled(4));
    }
    QLabel* const text = addCell(line.text, fontOfLine(line), line.style);
    QStringList figures;
    for (const core::TextArg& figure : line.stressed) {
        figures << localized(figure);
    }
    stressWords(*text, figures);
    if (!line.aside.empty()) { // only the aside wraps, in the room that the text leaves
        text->setWordWrap(false);
        cells->setStretchFactor(text, 0);
        addCell(line.aside, line.gauge ? smallFont() : secondaryFont(), line.asideStyle)
            ->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    }
    if (!line.hint.empty()) {
        row->setToolTip(literalToolTip(localizedAll(line.hint).join(u' ')));
    }
    return row;
}

} // namespace ui
