#pragma once
// What all charts share: a bare Qt chart whose series lie on two hidden axes, and its picture as a file or a copy.

#include <QtCharts/QChartView>

#include <functional>

class QAbstractSeries;
class QValueAxis;

namespace ui {

class WidgetPicture;

class ChartCanvas : public QChartView {
    Q_OBJECT
public:
    explicit ChartCanvas(QWidget* parent);

    /// Its pictures begin with this title, and with the widget that shows its x axis. That may be null.
    void setHeading(std::function<std::pair<QString, QWidget*>()> heading) { heading_ = std::move(heading); }
    bool save(const QString& path); // .svg, else a picture of pixels; .png is added to a name without an extension
    void askToSave();
    void copy();
    /// What the picture says, for the clipboard and screen readers.
    virtual QString summary() const = 0;

signals:
    void failed(const QString& sentence);

protected:
    void addSeries(QAbstractSeries* series);
    void setRanges(const QRectF& values);

private:
    WidgetPicture wholePicture();

    std::function<std::pair<QString, QWidget*>()> heading_;
    QValueAxis* xAxis_;
    QValueAxis* yAxis_;
};

} // namespace ui
