#include "ui/chart/chart_canvas.h"

#include <QApplication>
#include <QClipboard>
#include <QGraphicsLayout>
#include <QMimeData>
#include <QtCharts/QValueAxis>

#include "ui/widgets/widget_picture.h"
#include "ui/widgets/widgets.h"

namespace ui {

ChartCanvas::ChartCanvas(QWidget* parent)
    : QChartView(parent)
    , xAxis_(new QValueAxis(this))
    , yAxis_(new QValueAxis(this))
{
    setFocusPolicy(Qt::StrongFocus);
    setFrameShape(QFrame::NoFrame);
    setMouseTracking(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setViewportUpdateMode(QGraphicsView::FullViewportUpdate);

    QChart* const all = chart();
    all->legend()->hide();
    all->setAnimationOptions(QChart::NoAnimation);
    all->setBackgroundVisible(false);
    all->setMargins({});
    all->layout()->setContentsMargins(0, 0, 0, 0);
    all->addAxis(xAxis_, Qt::AlignBottom);
    all->addAxis(yAxis_, Qt::AlignLeft);
    // Axes only give the scale: their labels would be doubles, and offsets have 64 bits.
    xAxis_->setVisible(false);
    yAxis_->setVisible(false);
    onEvent(this, {QEvent::FocusIn}, [this] { viewport()->update(); });
}

void ChartCanvas::addSeries(QAbstractSeries* series)
{
    chart()->addSeries(series);
    series->attachAxis(xAxis_);
    series->attachAxis(yAxis_);
}

void ChartCanvas::setRanges(const QRectF& values)
{
    xAxis_->setRange(values.left(), values.right());
    yAxis_->setRange(values.top(), values.bottom());
}

WidgetPicture ChartCanvas::wholePicture()
{
    const auto [title, axis] = heading_ ? heading_() : Heading{.title = accessibleName()};
    return axis != nullptr ? WidgetPicture(title, {axis, this}) : WidgetPicture(title, {this});
}

void ChartCanvas::copy()
{
    auto* const mime = new QMimeData;
    mime->setImageData(wholePicture().image());
    mime->setText(summary());
    QApplication::clipboard()->setMimeData(mime);
}

} // namespace ui
