#pragma once
// Draws all of the traffic graph but its bars, which Qt Charts draws between the two layers.

#include <QPainter>

#include "ui/timeline/traffic_words.h"
#include "ui/widgets/fonts.h"

namespace ui {

class TrafficPainter {
    Q_DECLARE_TR_FUNCTIONS(ui::TrafficView)

public:
    TrafficPainter(QPainter& painter, const TrafficScene& scene)
        : painter_(painter)
        , scene_(scene)
        , content_(*scene.content)
    {
    }

    void paintBelowBars();
    void paintAboveBars();

    /// The solid colour of exact bars, or the hatch of estimated ones.
    static QBrush brushOfBars(const QColor& colour, bool isExact);
    static QColor colourOfBars();

private:
    void ruler();
    void amountAxis();
    void laneNames();
    void lane(std::size_t number, double fullShade);
    void holes();
    void selection();
    void namePausesAndHoles();
    void nameStretch(const core::TimeSpan& times, const QString& words, const QColor& ink, const QColor& ground);
    void cursor();
    void faults();
    void events();
    QRectF boxOfAllRows() const;
    /// Reserves room for a label, unless a part of it is taken or lies outside the scale.
    bool take(const QRectF& box);

    QPainter& painter_;
    const TrafficScene& scene_;
    const TrafficContent& content_;
    Tints tints_ = Tints::current();
    QFont font_ = smallFont();
    QFont boldFont_ = bold(font_);
    QFontMetricsF metrics_{font_};
    QFontMetricsF boldMetrics_{boldFont_};
    std::vector<QRectF> taken_;
};

} // namespace ui
