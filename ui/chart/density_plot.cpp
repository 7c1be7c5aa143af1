// IndexChart gives this widget a picture whose x values are already pixels. Zooming and panning are only signalled, and
// come back as a new picture. setContent() turns the bars into area series, and drawForeground() notes in marks_ what
// can be clicked.
//
// A bar is Read from the index, Estimated from the file sizes until then, or Wrong. A pin's `room` is the width of the
// offsets that it stands for, and `exact` means that it stands at one entry. A `row` is the number of a segment. A Tint
// is a colour of the theme, a Look is the colour and glyph of a severity, and scaled() adapts a length to the UI's
// size.

#include "ui/chart/density_plot.h"

#include <QKeyEvent>
#include <QtCharts/QAreaSeries>
#include <QtCharts/QLineSeries>

#include <algorithm>
#include <cmath>

#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

namespace {

using core::IndexFile;
using Picture = core::IndexPicture;

constexpr int kTitleHeight = 28;
constexpr int kLaneHeight = 24;
constexpr int kPinSize = 16;
constexpr int kEdgeMargin = 12;

QColor faded(QColor color, float alpha)
{
    color.setAlphaF(alpha);
    return color;
}

/// "4 KiB" instead of "4.0 KiB".
QString gapText(std::int64_t bytes)
{
    return formatBytes(static_cast<std::uint64_t>(bytes))
        .replace(QLocale().decimalPoint() + QStringLiteral("0 "), QStringLiteral(" "));
}

QPen intervalPen()
{
    QPen pen(Tints::current().color(Tint::Series2), 1.5);
    pen.setDashPattern({3, 2.5});
    return pen;
}

} // namespace

DensityPlot::DensityPlot(QWidget* parent)
    : ChartCanvas(parent)
{
    setSpokenValue(this, QAccessible::Chart, [this] { return summary(); });
    for (QAreaSeries*& series : series_) {
        series = new QAreaSeries(new QLineSeries(this));
        addSeries(series);
        series->setPen(Qt::NoPen);
    }
    onToolTip(viewport(), [this](const QPoint& point) { return tipAt(point); });
    onRestyle(this, [this] { arrange(); });
}

void DensityPlot::setContent(Content content)
{
    content_ = std::move(content);
    hasTxnLane_ = std::ranges::count(picture().pins, IndexFile::TxnIndex, &Picture::Pin::file) > 0;

    std::array<QList<QPointF>, (kBarKinds * kStrips)> outlines;
    for (std::size_t drawn = 0; const Picture::Bar& bar : picture().bars) {
        const double height = picture().heightOf(bar.bytes);
        const double right = std::min(bar.right, content_.right);
        const std::size_t strip = drawn++ * kStrips / picture().bars.size();
        outlines.at(static_cast<std::size_t>(bar.kind) * kStrips + strip)
            << QPointF(bar.left, 0) << QPointF(bar.left, height) << QPointF(right, height) << QPointF(right, 0);
    }

    arrange();
    for (std::size_t i = 0; i < series_.size(); ++i) {
        series_.at(i)->setVisible(!outlines.at(i).isEmpty());
        series_.at(i)->upperSeries()->replace(outlines.at(i));
    }
}

void DensityPlot::arrange()
{
    const Tints tints = Tints::current();
    const QColor bar = tints.color(Tint::Series1);
    const std::array colors{faded(bar, 0.62F), faded(bar, 0.22F),
                            tints.foreground(Look::Wrong)}; // read, estimated, wrong
    for (std::size_t i = 0; i < series_.size(); ++i) {
        series_.at(i)->setBrush(colors.at(i / kStrips));
    }

    const double top = scaled(kTitleHeight);
    const QRectF plot(content_.left, top, content_.right - content_.left,
                      viewport()->height() - top - scaled(kLaneHeight) * (hasTxnLane_ ? 2 : 1) - 2);
    if (std::exchange(plot_, plot) != plot && plot.width() > 1 && plot.height() > 1) {
        chart()->setPlotArea(plot);
        // The bars' x values are pixels of this widget, and their heights are shares of the plot.
        setRanges({plot.left(), 0, plot.width(), 1});
    }
    setAccessibleName(tr("Bytes a fetch must scan"));
    viewport()->update();
}

void DensityPlot::resizeEvent(QResizeEvent* event)
{
    QChartView::resizeEvent(event);
    arrange();
}

double DensityPlot::yOf(std::int64_t bytes) const
{
    return std::round(plot_.bottom() - picture().heightOf(bytes) * plot_.height());
}

/// The y of the pins of this kind of index file.
double DensityPlot::middleOf(IndexFile file) const
{
    if (file == IndexFile::OffsetIndex) {
        return std::round(plot_.top() + plot_.height() * 0.48);
    }
    const double lanesBelowPlot = file == IndexFile::TimeIndex ? 0.5 : 1.5;
    return plot_.bottom() + scaled(kLaneHeight) * lanesBelowPlot + 1;
}

IndexFile DensityPlot::fileAt(double y) const
{
    if (hasTxnLane_ && y > plot_.bottom() + scaled(kLaneHeight)) {
        return IndexFile::TxnIndex;
    }
    return y > plot_.bottom() ? IndexFile::TimeIndex : IndexFile::OffsetIndex;
}

/// If the pin has room for a label, the glyph moves left so that both together are centred.
QRectF DensityPlot::placeOf(const Picture::Pin& pin) const
{
    const double size = scaled(kPinSize);
    const double label =
        pin.room > size ? QFontMetricsF(bold(smallFont())).horizontalAdvance(localized(pin.label)) + 10 : 0;
    return {std::round(pin.x - (size + std::clamp(pin.room - size, 0.0, label)) / 2), middleOf(pin.file) - size / 2,
            size, size};
}

QString DensityPlot::summary() const
{
    QStringList parts;
    std::int64_t largest = 0;
    for (const Picture::Bar& bar : picture().bars) {
        largest = std::max(largest, bar.bytes);
    }
    for (const Picture::Box& box : picture().boxes) {
        largest = std::max(largest, box.bytes);
        parts << localized(box.label);
    }
    for (const Picture::Hole& hole : picture().holes) {
        parts << localized(hole.label);
    }
    for (const Picture::Pin& pin : picture().pins) {
        parts << localized(pin.label);
    }
    parts.removeAll(QString());
    parts.prepend(tr("A fetch scans up to %1").arg(gapText(largest)));
    return parts.mid(0, 20).join(QStringLiteral("; "));
}

QString DensityPlot::tipAt(const QPointF& point) const
{
    for (const Picture::Pin& pin : picture().pins) {
        if (placeOf(pin).contains(point)) {
            return QLatin1String(core::suffixOf(pin.file)) + QStringLiteral(": ") + localized(pin.label);
        }
    }
    const auto bar = std::ranges::lower_bound(picture().bars, point.x() - 1, {}, &Picture::Bar::right);
    if (bar == picture().bars.end() || bar->left > point.x() || !plot_.contains(point)) {
        return {};
    }
    return (bar->kind == Picture::Bar::Kind::Estimated ? tr("From offset %1: %2 on average; not read yet")
                                                       : tr("From offset %1: up to %2"))
        .arg(formatOffset(bar->offset), gapText(bar->bytes));
}

void DensityPlot::drawBackground(QPainter* painter, const QRectF& rect)
{
    painter->fillRect(rect, Tints::current().color(Tint::Base));
    drawTitle(*painter);
    drawGrid(*painter);
    drawLanes(*painter);
}

/// The legend of the dashed line is at the right, and the title and the subtitle take what is left.
void DensityPlot::drawTitle(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const QString legend = QStringLiteral("index.interval.bytes ") + formatCount(content_.interval);
    const double legendWidth = QFontMetricsF(bold(smallFont())).horizontalAdvance(legend) + 1;
    QRectF line(kEdgeMargin, 0, viewport()->width() - kEdgeMargin - scaled(40), scaled(kTitleHeight) - 6);
    drawElided(&painter, line, legend, bold(smallFont()), tints.color(Tint::Series2), Qt::AlignRight);
    line.setRight(line.right() - legendWidth - 36);
    painter.setPen(intervalPen());
    painter.drawLine(QLineF(line.right() + 4, line.center().y(), line.right() + 30, line.center().y()));

    drawElided(&painter, line, accessibleName(), bold(bodyFont()), tints.color(Tint::Text));
    line.setLeft(line.left() + painter.fontMetrics().horizontalAdvance(accessibleName()) + 10);
    drawElided(&painter, line, tr("gap between index entries, logarithmic scale"), secondaryFont(),
               tints.color(Tint::Text2));
}

/// A line at each power of four, labelled where there is room, and the borders between segments.
void DensityPlot::drawGrid(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const double textHeight = QFontMetricsF(smallFont()).height();
    double lastLabel = -textHeight;
    for (std::int64_t bytes = picture().ceiling; bytes > picture().floor; bytes /= 4) {
        const double y = yOf(bytes);
        painter.fillRect(QRectF(plot_.left(), y, plot_.width(), 1), faded(tints.color(Tint::Line), 0.6F));
        if (y - lastLabel >= textHeight - 2) {
            drawElided(&painter, {0, y - textHeight, plot_.left() - 8, 2 * textHeight}, gapText(bytes), smallFont(),
                       tints.color(Tint::Text2), Qt::AlignRight);
            lastLabel = y;
        }
    }

    for (const double border : picture().borders) {
        painter.fillRect(QRectF(std::round(border) - 1, plot_.top(), 1, viewport()->height() - plot_.top() - 4),
                         faded(tints.color(Tint::Line), 0.6F));
    }
    painter.fillRect(QRectF(plot_.left(), plot_.bottom(), plot_.width(), 1), tints.color(Tint::LineStrong));
}

/// The names of the lanes below the plot, and the entries of the time index.
void DensityPlot::drawLanes(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const double textHeight = QFontMetricsF(smallFont()).height();
    const auto name = [&](IndexFile file, const QString& text) {
        drawElided(&painter, {kEdgeMargin, middleOf(file) - textHeight, plot_.left() - kEdgeMargin, 2 * textHeight},
                   text, smallFont(), tints.color(Tint::Text2));
    };
    name(IndexFile::TimeIndex, tr("Time index"));
    name(IndexFile::TxnIndex, hasTxnLane_ ? QString::fromLatin1(core::suffixOf(IndexFile::TxnIndex)) : QString());

    for (const Picture::Bar& tick : picture().times) {
        painter.fillRect(
            QRectF(tick.left, middleOf(IndexFile::TimeIndex) - scaled(5), tick.right - tick.left, scaled(10)),
            tick.kind == Picture::Bar::Kind::Wrong ? tints.foreground(Look::Wrong)
                                                   : faded(tints.color(Tint::Series3), 0.55F));
    }
}

void DensityPlot::drawHoles(QPainter& painter)
{
    const Tints tints = Tints::current();
    for (const Picture::Hole& hole : picture().holes) {
        const QColor ink = hole.isLoss ? tints.foreground(Look::Loss) : tints.color(Tint::Text2);
        const QRectF area(QPointF(std::round(hole.left), plot_.top()),
                          QPointF(std::round(hole.right) - 1, plot_.bottom()));
        drawRounded(&painter, area.translated(0.5, 0.5), QPen(ink, 1, Qt::DashLine), tints.color(Tint::Base), 0);

        const QString label = localized(hole.label);
        if (QFontMetricsF(bold(smallFont())).horizontalAdvance(label) + scaled(6) <= area.width()) {
            drawElided(&painter, area, label, bold(smallFont()), ink, Qt::AlignHCenter);
        }
    }
}

void DensityPlot::drawBoxes(QPainter& painter)
{
    const Tints tints = Tints::current();
    for (const Picture::Box& box : picture().boxes) {
        const QColor ink = tints.foreground(lookOf(box.severity));
        const QRectF area(QPointF(std::round(box.left), yOf(box.bytes)),
                          QPointF(std::round(box.right) - 1, plot_.bottom()));
        painter.fillRect(area, tints.background(lookOf(box.severity)));
        painter.fillRect(area, QBrush(faded(ink, 0.4F), Qt::BDiagPattern));
        drawRounded(&painter, area.translated(0.5, 0.5), ink, Qt::NoBrush, 0);
        if (box.label.empty()) {
            continue;
        }

        const QString title = localized(box.label);
        const QFontMetricsF metrics(bold(smallFont()));
        const double width = std::max(metrics.horizontalAdvance(title), metrics.horizontalAdvance(gapText(box.bytes)));
        QRectF label(0, 0, std::min(width + 20, area.width() - 4), 2 * metrics.height() + 6);
        label.moveCenter(
            {area.center().x(), std::max(plot_.top() + label.height() / 2, area.top() + area.height() * 0.38)});
        painter.fillRect(label, tints.color(Tint::Base));
        const QRectF first(label.left(), label.top() + 3, label.width(), metrics.height());
        drawElided(&painter, first, title, bold(smallFont()), ink, Qt::AlignHCenter);
        drawElided(&painter, first.translated(0, first.height()), gapText(box.bytes), smallFont(), ink,
                   Qt::AlignHCenter);
        marks_.push_back({label, Chosen{box.row, IndexFile::OffsetIndex}});
    }
}

/// Where glyphs collide the worst stays, and labels take the room that is left.
void DensityPlot::drawPins(QPainter& painter)
{
    const Tints tints = Tints::current();
    const auto isFree = [this](const QRectF& area) {
        return std::ranges::none_of(marks_, [&area](const Mark& mark) { return mark.area.intersects(area); });
    };

    // Choose the glyphs; the pins come worst first. A pin at a single entry also gets a line down to the axis.
    std::vector<const Picture::Pin*> drawn;
    for (const Picture::Pin& pin : picture().pins) {
        if (pin.file == IndexFile::OffsetIndex && pin.exact) {
            painter.fillRect(QRectF(QPointF(std::round(pin.x) - 1, middleOf(pin.file)),
                                    QPointF(std::round(pin.x) + 1, plot_.bottom())),
                             tints.foreground(lookOf(pin.severity)));
        }
        const auto collides = [&](const Picture::Pin* other) {
            return other->file == pin.file && std::abs(other->x - pin.x) < scaled(kPinSize) * 0.6;
        };
        if (std::ranges::none_of(drawn, collides)) {
            drawn.push_back(&pin);
            marks_.push_back({placeOf(pin), Chosen{pin.row, pin.file}});
        }
    }

    // A label goes to the right of its glyph, or else to the left, or else nowhere.
    const QFontMetricsF metrics(bold(smallFont()));
    for (const Picture::Pin* const pin : drawn) {
        const QRectF place = placeOf(*pin);
        const QString words = localized(pin->label);
        const double width = metrics.horizontalAdvance(words) + 7;
        for (const double left : {place.right() + 3, place.left() - width - 3}) {
            const QRectF label(left, place.top(), width, place.height());
            if (label.left() >= plot_.left() && label.right() <= viewport()->width() && isFree(label)) {
                painter.fillRect(label.united(place), faded(tints.color(Tint::Base), 0.92F));
                drawElided(&painter, label, words, bold(smallFont()), tints.foreground(lookOf(pin->severity)),
                           Qt::AlignHCenter);
                marks_.push_back({label, Chosen{pin->row, pin->file}});
                break;
            }
        }
    }

    // The glyphs are painted in reverse, so that the worst is on top.
    for (auto pin = drawn.rbegin(); pin != drawn.rend(); ++pin) {
        const QRectF place = placeOf(**pin);
        if (content_.chosen == Chosen{(*pin)->row, (*pin)->file}) {
            drawRounded(&painter, place.adjusted(-2.5, -2.5, 2.5, 2.5), QPen(tints.color(Tint::Accent), 1.5),
                        tints.color(Tint::Selected), 5);
        }
        painter.drawPixmap(place.topLeft(), glyph(lookOf((*pin)->severity), scaled(kPinSize), devicePixelRatioF()));
    }
}

void DensityPlot::drawForeground(QPainter* painter, const QRectF&)
{
    marks_.clear();
    drawBoxes(*painter);
    painter->setPen(intervalPen());
    painter->drawLine(QLineF(plot_.left(), yOf(content_.interval), plot_.right(), yOf(content_.interval)));
    drawHoles(*painter);
    // Without a cursor, the first comparison is false.
    if (const std::optional<double> x = content_.cursor; x >= plot_.left() && x <= plot_.right()) {
        painter->fillRect(QRectF(std::round(*x), plot_.top(), 1, plot_.height()), Tints::current().color(Tint::Accent));
    }
    drawPins(*painter);
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        drawFocus(painter, viewport()->rect(), false);
    }
}

void DensityPlot::mousePressEvent(QMouseEvent* event)
{
    pressedX_ = event->button() == Qt::LeftButton ? std::optional(event->position().x()) : std::nullopt;
    dragged_ = false;
}

void DensityPlot::mouseMoveEvent(QMouseEvent* event)
{
    const double moved = pressedX_.value_or(event->position().x()) - event->position().x();
    // A press stays a click until the pointer has moved 5 pixels.
    if (pressedX_ && (dragged_ || std::abs(moved) >= 5)) {
        dragged_ = true;
        pressedX_ = event->position().x();
        emit panned(moved);
    }
}

void DensityPlot::mouseReleaseEvent(QMouseEvent* event)
{
    const QPointF point = event->position();
    if (!std::exchange(pressedX_, {}) || dragged_) {
        return;
    }

    const auto mark = std::ranges::find_if(marks_, [&point](const Mark& each) { return each.area.contains(point); });
    if (mark != marks_.end()) {
        const auto [row, file] = mark->file;
        emit faultChosen(row, file);
    } else if (point.x() >= plot_.left() && point.y() >= plot_.top()) {
        emit placeChosen(point.x(), fileAt(point.y()));
    }
}

void DensityPlot::wheelEvent(QWheelEvent* event)
{
    const QPoint turn = event->angleDelta();
    if (std::abs(turn.x()) > std::abs(turn.y()) || event->modifiers().testFlag(Qt::ShiftModifier)) {
        emit panned(-(turn.x() + turn.y()));
    } else {
        // One notch of the wheel is 120. A factor below 1 zooms in.
        emit zoomed(event->position().x(), std::pow(1.4, -turn.y() / 120.0));
    }
    event->accept();
}

void DensityPlot::keyPressEvent(QKeyEvent* event)
{
    const std::optional<double> cursor = content_.cursor;
    const double x = cursor >= plot_.left() && cursor <= plot_.right() ? *cursor : plot_.center().x();
    const int key = event->key();
    if (key == Qt::Key_Plus || key == Qt::Key_Equal || key == Qt::Key_Minus) {
        emit zoomed(x, key == Qt::Key_Minus ? 2 : 0.5);
    } else if (key == Qt::Key_0) {
        emit zoomed(x, 0);
    } else if (key == Qt::Key_Left || key == Qt::Key_Right) {
        emit panned(plot_.width() / (key == Qt::Key_Left ? -5 : 5));
    } else {
        event->ignore();
    }
}

} // namespace ui
