// A sheet (core::Sheet) is the result of an analysis, such as that of the Retention page, as values that are not yet
// formatted. This file gives them text and colour. A tone says how good or bad something is, and a Look is the window's
// colour and sign for that. A cell is a plain value (TextArg), a translatable sentence (Text), a fraction (SheetShare)
// or empty. The sheet's `focus` is the offset at which its tables are aligned, and is drawn as a line across the
// strips.

#include "ui/sheets/sheet_parts.h"

#include <QLocale>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>

#include "ui/document/start_words.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr int kStripHeight = 26;

void setToneColours(QPainter& painter, core::SheetTone tone)
{
    const Tints tints = Tints::current();
    const std::optional<Look> look = lookOf(tone);
    if (tone == core::SheetTone::Info) {
        painter.setPen(tints.color(Tint::Accent));
        painter.setBrush(tints.color(Tint::AccentBackground));
    } else {
        painter.setPen(look ? tints.foreground(*look) : tints.color(Tint::Line));
        painter.setBrush(look ? tints.background(*look) : tints.color(Tint::Alternate));
    }
}

} // namespace

std::optional<Look> lookOf(core::SheetTone tone)
{
    switch (tone) {
    case core::SheetTone::Ok:
        return Look::Ok;
    case core::SheetTone::Info:
        return Look::Info;
    case core::SheetTone::Degraded:
        return Look::Slow;
    case core::SheetTone::Wrong:
        return Look::Wrong;
    case core::SheetTone::Loss:
        return Look::Loss;
    case core::SheetTone::Plain:
        break;
    }
    return std::nullopt;
}

QString cellText(const core::SheetCell& cell)
{
    if (const auto* value = std::get_if<core::TextArg>(&cell)) {
        return localized(*value);
    }
    if (const auto* share = std::get_if<core::SheetShare>(&cell)) {
        return QLocale().toString(share->shown(), 'f', 1) + QLatin1String(share->percent ? " %" : "");
    }
    const auto* text = std::get_if<core::Text>(&cell);
    return text != nullptr ? localized(*text) : QString();
}

QString joined(const std::vector<core::Text>& sentences)
{
    return paragraphOf(localizedAll(sentences));
}

SheetBox::SheetBox(core::SheetTone tone, QWidget* parent)
    : QWidget(parent)
    , tone_(tone)
{
}

void SheetBox::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    setToneColours(painter, tone_);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
}

SheetStrips::SheetStrips(const core::Sheet& sheet, QWidget* parent)
    : QWidget(parent)
    , strips_(sheet.strips)
{
    QStringList spoken;
    for (core::SheetStrip& strip : strips_) {
        std::erase_if(strip.spans, [](const core::SheetSpan& span) { return span.to <= span.from; });
        for (const core::SheetSpan& span : strip.spans) {
            range_ = {std::min(range_.from, span.from.value), std::max(range_.to, span.to.value)};
            spoken << QStringLiteral("%1 %2–%3: %4")
                          .arg(QString::fromStdString(strip.name), formatOffset(span.from.value),
                               formatOffset(span.to.value - 1), localized(span.label));
        }
        std::ranges::stable_sort(strip.spans, {}, &core::SheetSpan::tone); // the worst is painted last
    }
    // Without any span, the range still has its inverted initial value.
    range_ = range_.to > range_.from ? range_ : ValueRange{};
    setAccessibleName(tr("Offset ranges"));
    setAccessibleDescription(spoken.mid(0, 20).join(u'\n'));
    setToolTip(literalToolTip(accessibleDescription()));
    setFixedHeight(scaled(kStripHeight) * static_cast<int>(strips_.size()));
}

TimelineScale SheetStrips::scale() const
{
    // The axis begins after the longest name, which gets at most a third of the width.
    double left = 0;
    for (const core::SheetStrip& strip : strips_) {
        const int name = QFontMetrics(secondaryFont()).horizontalAdvance(QString::fromStdString(strip.name));
        left = std::clamp<double>(name > 0 ? name + scaled(12) : 0, left, std::max(left, width() / 3.0));
    }
    return {range_, left, width() - left - 3};
}

void SheetStrips::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setFont(secondaryFont());
    const TimelineScale axis = scale();
    const QColor ink = Tints::current().color(Tint::Text);

    QRectF lane(0, 2, width(), scaled(kStripHeight) - 5);
    for (const core::SheetStrip& strip : strips_) {
        painter.setPen(ink);
        painter.drawText(lane, Qt::AlignVCenter, QString::fromStdString(strip.name));
        for (const core::SheetSpan& span : strip.spans) {
            const double left = axis.pixelOf(span.from.value);
            const QRectF box(left, lane.top(), std::max(2.0, axis.pixelOf(span.to.value) - left), lane.height());
            setToneColours(painter, span.tone);
            painter.drawRect(box);
            if (const QString label = box.width() > 20 ? localized(span.label) : QString();
                painter.fontMetrics().horizontalAdvance(label) + 8 < box.width()) {
                painter.setPen(ink);
                painter.drawText(box, Qt::AlignCenter, label);
            }
        }
        lane.translate(0, scaled(kStripHeight));
    }
}

void SheetStrips::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton) {
        emit offsetChosen({scale().valueAt(event->position().x())});
    }
}

} // namespace ui
