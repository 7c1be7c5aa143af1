#pragma once
// What all charts share: a bare Qt chart whose series lie on two hidden axes, and its picture as a file or a copy.

#include <QtCharts/QChartView>

class QAbstractSeries;
class QValueAxis;

namespace ui {

class ChartCanvas : public QChartView {
    Q_OBJECT
public:
    explicit ChartCanvas(QWidget* parent);

    bool save(const QString& path); // .svg, else a picture of pixels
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
    QValueAxis* xAxis_;
    QValueAxis* yAxis_;
};

} // namespace ui
