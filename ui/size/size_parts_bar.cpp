#include "ui/size/size_parts_bar.h"

#include <QPainter>

#include <algorithm>

#include "ui/size/size_words.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kPartsTopMargin = 12;
constexpr int kPartsBarHeight = 28;
constexpr int kPartsLegendGap = 8;
constexpr int kPartsLineHeight = 19;

void paintPartBox(QPainter& painter, const QRectF& box, core::FieldKind kind)
{
    const Tints tints = Tints::current();
    const QColor fill = tints.field(kind);
    drawRounded(&painter, box.adjusted(0.5, 0.5, -0.5, -0.5), tints.isDark() ? fill.lighter(170) : fill.darker(125),
                fill, 3);
}

} // namespace

SizePartsBar::SizePartsBar(QWidget* parent)
    : QWidget(parent)
{
    const auto describe = [this] {
        QStringList figures;
        for (const Part& part : parts_) {
            figures << localizedSource(part.name) + u' ' + formatBytes(part.bytes);
        }
        return figures.join(QStringLiteral("; "));
    };
    setSpokenValue(this, QAccessible::Chart, describe);
    onToolTip(this, [describe](const QPoint&) { return describe(); });
    setObjectName(QStringLiteral("size.parts"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Minimum);
}

void SizePartsBar::setProfile(const core::SizeProfile& profile)
{
    using core::FieldKind;
    const core::SizeParts& parts = profile.parts;
    parts_ = {{TR("Values"), parts.values, FieldKind::Value},
              {TR("Headers"), parts.headers, FieldKind::Headers},
              {TR("Keys"), parts.keys, FieldKind::Key},
              {TR("Overhead"), parts.overhead, FieldKind::Count}};
    if (parts.unreadable > 0) {
        parts_.push_back({TR("Unreadable"), parts.unreadable, FieldKind::Crc});
    }

    total_ = parts.total() - parts.indexes;
    setAccessibleName(tr("Bytes by part"));
    updateGeometry();
    update();
}

QSize SizePartsBar::minimumSizeHint() const
{
    return {scaled(300), scaled(kPartsTopMargin + kPartsBarHeight + kPartsLegendGap + 2 * kPartsLineHeight)};
}

void SizePartsBar::paintBar(QPainter& painter, const QRectF& bar) const
{
    constexpr double kGap = 2;
    constexpr double kLeastWidth = 3;
    const auto shown = std::ranges::count_if(parts_, [](const Part& part) { return part.bytes > 0; });
    const double room = bar.width() + kGap - static_cast<double>(shown) * (kGap + kLeastWidth);

    double left = bar.left();
    for (const Part& part : parts_) {
        if (part.bytes > 0) {
            const double right = left + kLeastWidth + room * shareOf(part.bytes, total_);
            paintPartBox(painter, QRectF(QPointF(qRound(left), bar.top()), QPointF(qRound(right), bar.bottom())),
                         part.colour);
            left = right + kGap;
        }
    }
}

void SizePartsBar::paintLegend(QPainter& painter, const QRectF& legend) const
{
    const Tints tints = Tints::current();
    QRectF name(legend.topLeft(), QSizeF(legend.width() / static_cast<double>(parts_.size()), legend.height() / 2));

    // The bar shows the shares too, so all percentages are left out if one would touch the next figure.
    const auto widthOfBytes = [](const Part& part) {
        return QFontMetricsF(bold(secondaryFont())).horizontalAdvance(formatBytes(part.bytes)) + scaled(6);
    };
    const auto percentOf = [this](const Part& part) { return percentText(shareOf(part.bytes, total_), 1); };
    const bool showsPercent = std::ranges::all_of(parts_, [&](const Part& part) {
        const double width = widthOfBytes(part) + QFontMetricsF(secondaryFont()).horizontalAdvance(percentOf(part));
        return width + scaled(8) <= name.width();
    });

    for (const Part& part : parts_) {
        const QRectF swatch(qRound(name.left()), qRound(name.center().y()) - scaled(6), scaled(18), scaled(13));
        paintPartBox(painter, swatch, part.colour);
        drawElided(&painter, name.adjusted(scaled(24), 0, 0, 0), localizedSource(part.name), bodyFont(),
                   tints.color(Tint::Text));

        const QRectF figures = name.translated(0, name.height());
        drawElided(&painter, figures, formatBytes(part.bytes), bold(secondaryFont()), tints.color(Tint::Text));
        if (showsPercent) {
            drawElided(&painter, figures.adjusted(widthOfBytes(part), 0, 0, 0), percentOf(part), secondaryFont(),
                       tints.color(Tint::Text2));
        }
        name.moveLeft(name.right());
    }
}

void SizePartsBar::paintEvent(QPaintEvent*)
{
    if (parts_.empty()) {
        return;
    }
    QPainter painter(this);
    const int margin = scaled(kSectionMargin);
    const QRectF bar(margin, scaled(kPartsTopMargin), width() - 2 * margin, scaled(kPartsBarHeight));
    paintBar(painter, bar);
    paintLegend(painter,
                QRectF(margin, bar.bottom() + scaled(kPartsLegendGap), bar.width(), 2 * scaled(kPartsLineHeight)));
}

} // namespace ui
