#pragma once
// What all charts share: a bare Qt chart whose series lie on two hidden axes, and a copy of its picture.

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

    /// What a copied picture has above the chart.
    struct Heading {
        QString title;
        QWidget* axis = nullptr; // a widget that shows the x axis; may be null
    };
    void setHeading(std::function<Heading()> heading) { heading_ = std::move(heading); }

    void copy();
    /// What the picture says, for the clipboard and screen readers.
    virtual QString summary() const = 0;

protected:
    void addSeries(QAbstractSeries* series);
    void setRanges(const QRectF& values);

private:
    WidgetPicture wholePicture();

    std::function<Heading()> heading_;
    QValueAxis* xAxis_;
    QValueAxis* yAxis_;
};

} // namespace ui
