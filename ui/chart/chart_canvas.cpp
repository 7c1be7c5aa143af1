#include "ui/chart/chart_canvas.h"

#include <QApplication>
#include <QClipboard>
#include <QFileDialog>
#include <QGraphicsLayout>
#include <QMimeData>
#include <QSvgGenerator>
#include <QtCharts/QValueAxis>

#include "ui/look/widgets.h"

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

bool ChartCanvas::save(const QString& path)
{
    if (!path.endsWith(QLatin1String(".svg"), Qt::CaseInsensitive)) {
        return viewport()->grab().toImage().save(path);
    }
    QSvgGenerator generator;
    generator.setFileName(path);
    generator.setSize(viewport()->size());
    generator.setViewBox(viewport()->rect());
    generator.setTitle(accessibleName());
    generator.setDescription(summary());
    QPainter painter;
    if (!painter.begin(&generator)) {
        return false;
    }
    render(&painter);
    return painter.end();
}

void ChartCanvas::askToSave()
{
    const QString path = QFileDialog::getSaveFileName(this, tr("Save the chart as an image"), QString(),
                                                      tr("PNG image (*.png);;SVG image (*.svg)"));
    if (!path.isEmpty() && !save(path)) {
        emit failed(tr("%1 could not be written.").arg(path));
    }
}

void ChartCanvas::copy()
{
    auto* const mime = new QMimeData;
    mime->setImageData(viewport()->grab().toImage());
    mime->setText(summary());
    QApplication::clipboard()->setMimeData(mime);
}

} // namespace ui
