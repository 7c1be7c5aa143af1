// IndexChart gives this widget a picture whose x values are already pixels. Zooming and panning are only signalled, and
// come back as a new picture. setContent() turns the bars into area series, and drawForeground() notes in marks_ what
// can be clicked.
//
// A pin's `room` is the width of the offsets that it stands for. A `row` is the number of a segment. A Tint is a colour
// of the theme, and scaled() adapts a length to the UI's size.

#include "ui/chart/density_plot.h"

#include <QKeyEvent>
#include <QtCharts/QAreaSeries>
#include <QtCharts/QLineSeries>

#include <algorithm>
#include <cmath>
#include <set>

#include "ui/chart/gap_plot.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using core::IndexFile;
using Picture = core::IndexPicture;

} // namespace

DensityPlot::DensityPlot(QWidget* parent)
    : ChartCanvas(parent)
{
    setSpokenValue(this, QAccessible::Chart, [this] { return summary(); });
    for (auto& strips : series_) {
        for (QAreaSeries*& series : strips) {
            series = new QAreaSeries(new QLineSeries(this), new QLineSeries(this));
            addSeries(series);
            series->setPen(Qt::NoPen);
        }
    }
    onToolTip(viewport(), [this](const QPoint& point) { return tipAt(point); });
    onEvent(viewport(), {QEvent::Leave}, [this] { emit aimEnded(); });
    onRestyle(this, [this] { arrange(); });
}

void DensityPlot::setContent(Content content)
{
    content_ = std::move(content);
    hasTxnLane_ = std::ranges::count(picture().pins, IndexFile::TxnIndex, &Picture::Pin::file) > 0;
    arrange();
}

void DensityPlot::setCrosshair(std::optional<double> x)
{
    if (std::exchange(crosshair_, x) != x) {
        viewport()->update();
    }
}

void DensityPlot::aimAt(const QPointF& point)
{
    if (plot_.contains(point)) {
        emit aimed(point.x(), fileAt(point.y()));
    } else {
        emit aimEnded();
    }
}

void DensityPlot::arrange()
{
    const double top = scaled(kTitleHeight) - 2;
    const double below = scaled(hasTxnLane_ ? kCaptionHeight : 7);
    const QRectF plot(content_.left, top, content_.right - content_.left, viewport()->height() - top - below);
    if (std::exchange(plot_, plot) != plot && plot.width() > 1 && plot.height() > 1) {
        chart()->setPlotArea(plot);
        // The values of the series are pixels: x as in this widget, and y upwards from the bottom of the plot.
        setRanges({plot.left(), 0, plot.width(), plot.height()});
    }

    for (const IndexFile file : core::kSparseIndexes) {
        fillSeries(file);
    }
    setAccessibleName(localizedSource(TR("Index density")));
    viewport()->update();
}

void DensityPlot::fillSeries(IndexFile file)
{
    const auto pointOf = [&](double x, double height) { return QPointF(x, plot_.bottom() - yOf(file, height)); };
    QList<QPointF> edge;
    for (const std::vector<Picture::Point>& outline : picture().outlinesOf(picture().of(file).actual)) {
        edge << pointOf(outline.front().x, 0);
        for (const Picture::Point& point : outline) {
            edge << pointOf(point.x, point.height);
        }
        edge << pointOf(outline.back().x, 0);
    }

    // Neighbouring strips share a point.
    const qsizetype stride = edge.size() / qsizetype{kStrips} + 1;
    for (qsizetype first = 0; QAreaSeries* const series : series_.at(static_cast<std::size_t>(file))) {
        const QList<QPointF> strip = edge.mid(std::exchange(first, first + stride), stride + 1);
        series->setBrush(fillOf(file));
        series->setVisible(strip.size() > 1);
        if (strip.size() > 1) {
            series->lowerSeries()->replace(QList{pointOf(strip.front().x(), 0), pointOf(strip.back().x(), 0)});
            series->upperSeries()->replace(strip);
        }
    }
}

QColor DensityPlot::fillOf(IndexFile file)
{
    const bool isOffsetIndex = file == IndexFile::OffsetIndex;
    QColor fill = Tints::current().color(isOffsetIndex ? Tint::Series1 : Tint::Series3);
    fill.setAlphaF(isOffsetIndex ? 0.44F : 0.36F);
    return fill;
}

void DensityPlot::resizeEvent(QResizeEvent* event)
{
    QChartView::resizeEvent(event);
    arrange();
}

QRectF DensityPlot::laneOf(IndexFile file) const
{
    const double half = std::floor(plot_.height() / 2);
    const double top = plot_.top() + (file == IndexFile::OffsetIndex ? 0 : half);
    return QRectF(plot_.left(), top, plot_.width(), half).adjusted(0, scaled(kCaptionHeight), 0, 0);
}

QRectF DensityPlot::captionOf(IndexFile file) const
{
    const double height = scaled(kCaptionHeight);
    return {plot_.left(), laneOf(file).top() - height + 1, plot_.width(), height};
}

const core::DensityVerdict& DensityPlot::verdictOf(IndexFile file) const
{
    return content_.verdicts.at(static_cast<std::size_t>(file));
}

/// `height` is a share of the lane.
double DensityPlot::yOf(IndexFile file, double height) const
{
    const QRectF lane = laneOf(file);
    return lane.bottom() - height * lane.height();
}

/// The y of the pins of this kind of index file.
double DensityPlot::middleOf(IndexFile file) const
{
    return std::round(file == IndexFile::TxnIndex ? plot_.bottom() + scaled(kCaptionHeight) / 2.0 : yOf(file, 0.28));
}

IndexFile DensityPlot::fileAt(double y) const
{
    if (hasTxnLane_ && y > plot_.bottom()) {
        return IndexFile::TxnIndex;
    }
    return y > plot_.center().y() ? IndexFile::TimeIndex : IndexFile::OffsetIndex;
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
    for (const IndexFile file : core::kSparseIndexes) {
        if (!verdictOf(file).headline.empty()) {
            parts << localized(core::nameOfIndex(file)) + QStringLiteral(": ") + localized(verdictOf(file).paragraph());
        }
    }
    for (const Picture::Box& box : picture().boxes) {
        parts << localized(box.label);
    }
    for (const Picture::Hole& hole : picture().holes) {
        parts << localized(hole.label);
    }
    for (const Picture::Pin& pin : picture().pins) {
        parts << localized(pin.label);
    }
    for (const Picture::Stall& stall : picture().stalls) {
        parts << localized(stall.note.paragraph());
    }
    std::set<core::DensityReason> reasons;
    for (const Picture::Lane& lane : picture().lanes) {
        for (const Picture::Stretch& stretch : lane.stretches) {
            if (reasons.insert(stretch.reason).second) {
                parts << localized(core::wordsOfDensity(stretch.reason).label);
            }
        }
    }
    parts.removeAll(QString());
    return parts.mid(0, 20).join(QStringLiteral("; "));
}

QString DensityPlot::tipAt(const QPointF& point) const
{
    for (const Picture::Pin& pin : picture().pins) {
        if (placeOf(pin).contains(point)) {
            return QLatin1String(core::suffixOf(pin.file)) + QStringLiteral(": ") + localized(pin.label);
        }
    }
    if (!plot_.contains(point)) {
        return {};
    }

    const IndexFile file = fileAt(point.y());
    const bool isCaption = point.y() < laneOf(file).top();
    QStringList lines;
    if (isCaption) {
        lines << localized(verdictOf(file).paragraph());
    } else if (const Picture::Bar* const actual = core::barAt(picture().of(file).actual, point.x())) {
        lines << tr("From offset %1").arg(formatOffset(actual->offset))
              << tr("Actual: %1 entries per MiB").arg(localized(core::densityArg(actual->density())));
        if (const Picture::Bar* const expected = core::barAt(picture().of(file).expected, point.x())) {
            lines << tr("Expected: %1 entries per MiB").arg(localized(core::densityArg(expected->density())));
        }
        if (actual->largestGap > 0) {
            lines << tr("Largest gap: %1").arg(formatRoundBytes(actual->largestGap));
        }
    }

    // Time entries are written with offset entries, so the reasons of the offset index hold for them too.
    for (const IndexFile lane : {IndexFile::OffsetIndex, file}) {
        for (const Picture::Stretch& stretch : picture().of(lane).stretches) {
            if (!isCaption && point.x() >= stretch.left && point.x() <= stretch.right) {
                lines << localized(core::wordsOfDensity(stretch.reason).explanation);
            }
        }
    }
    lines.removeDuplicates();

    const auto stall = std::ranges::find_if(picture().stalls, [&](const Picture::Stall& each) {
        return isCaption || (point.x() >= each.left - 3 && point.x() <= each.right + 3);
    });
    if (file == IndexFile::TimeIndex && stall != picture().stalls.end()) {
        lines << localized(stall->note.paragraph());
    }
    return lines.join(u'\n');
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
    aimAt(event->position());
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
    } else if (captionOf(IndexFile::TimeIndex).contains(point) && !picture().stalls.empty()) {
        const Picture::Stall& noted = picture().stalls.front();
        emit placeChosen((noted.left + noted.right) / 2, IndexFile::TimeIndex);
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
    aimAt(event->position());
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
