#include "ui/timeline/shrink_lanes.h"

#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

struct SpanColours {
    QColor ink;
    QColor ground;
};

SpanColours coloursOfSpan(core::SheetTone tone)
{
    const Tints tints = Tints::current();
    switch (tone) {
    case core::SheetTone::Ok:
        return {tints.foreground(Look::Ok), tints.background(Look::Ok)};
    case core::SheetTone::Degraded:
        return {tints.foreground(Look::Slow), tints.background(Look::Slow)};
    case core::SheetTone::Info:
        return {tints.color(Tint::Text), tints.color(Tint::AccentBackground)};
    default:
        return {tints.color(Tint::Text2), tints.color(Tint::Window)};
    }
}

} // namespace

ShrinkFeed& ShrinkFeed::of(QObject& document)
{
    auto* const known = document.findChild<ShrinkFeed*>({}, Qt::FindDirectChildrenOnly);
    return known != nullptr ? *known : *new ShrinkFeed(&document);
}

void ShrinkFeed::setMarks(std::optional<ShrinkMarks> marks)
{
    marks_ = std::move(marks);
    emit changed();
}

ShrinkLane::ShrinkLane(Kind kind, const TimelineCanvas& canvas, QWidget* parent)
    : QWidget(parent)
    , kind_(kind)
    , canvas_(canvas)
{
    setObjectName(kind == Kind::Trial ? QStringLiteral("timeline.trial") : QStringLiteral("timeline.compaction"));
    connect(&canvas, &TimelineCanvas::rangeChanged, this, qOverload<>(&QWidget::update));
    hide();
}

void ShrinkLane::setSpans(std::vector<core::SheetSpan> spans)
{
    spans_ = std::move(spans);
    QStringList labels;
    for (const core::SheetSpan& span : spans_) {
        labels << localized(span.label);
    }
    setAccessibleName(kind_ == Kind::Trial ? tr("Trial") : tr("Compaction"));
    setAccessibleDescription(labels.join(u'\n'));
    setToolTip(literalToolTip(accessibleDescription()));
    setFixedHeight(scaled(kHeight));
    setVisible(!spans_.empty());
    update();
}

QRectF ShrinkLane::boxOf(const core::SheetSpan& span) const
{
    const TimelineScale scale = canvas_.scale();
    const double left = std::max(canvas_.axis().pixelOf(scale, span.from.value), scale.left());
    const double right = std::min(canvas_.axis().pixelOf(scale, span.to.value, true), scale.right());
    return {QPointF(std::round(left) + 0.5, 0.5), QPointF(std::round(right) - 1.5, height() - scaled(6) - 0.5)};
}

void ShrinkLane::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    TimelinePainter::paintLaneName(painter, accessibleName(), height() - scaled(6));

    const bool isTrial = kind_ == Kind::Trial;
    const int inset = scaled(7);
    for (const core::SheetSpan& span : spans_) {
        const QRectF box = boxOf(span);
        if (box.width() < -1) {
            continue; // out of sight
        }
        const SpanColours colours = coloursOfSpan(isTrial ? core::SheetTone::Degraded : span.tone);
        const bool hasBox = !isTrial || span.tone != core::SheetTone::Plain; // what a trial leaves has only its label
        if (hasBox) {
            const QPen outline =
                isTrial ? QPen(colours.ink, 1, Qt::DashLine) : QPen(Tints::current().color(Tint::Line));
            drawRounded(&painter, box, outline, colours.ground, 3);
        }

        // The label of a trial that deletes little takes the place of the one after it.
        const QString label = localized(span.label);
        const QFont font = isTrial && hasBox ? bold(smallFont()) : smallFont();
        const QRectF inside = box.adjusted(inset, 0, -2, 0);
        const QRectF after(QPointF(box.right() + inset, box.top()), QPointF(canvas_.scale().right(), box.bottom()));
        const bool isTooNarrow = QFontMetricsF(font).horizontalAdvance(label) > inside.width();
        if (isTrial && hasBox && isTooNarrow && after.width() > inside.width()) {
            drawElided(&painter, after, label, font, colours.ink);
            return;
        }
        if (inside.width() > scaled(36)) {
            drawElided(&painter, inside, label, font, colours.ink);
        }
    }
}

} // namespace ui
