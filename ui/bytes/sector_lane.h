#pragma once
// The sectors of a fault and around it, each with what it holds. A click leads to its bytes.

#include <QWidget>

#include "core/report/bytes/fault_summary.h"

namespace ui {

class SectorLane : public QWidget {
    Q_OBJECT
public:
    explicit SectorLane(QWidget* parent);

    void setStrip(core::SectorStrip strip);
    const core::SectorStrip& strip() const { return strip_; }
    QRect rectOfCell(std::size_t cell) const;

signals:
    void positionChosen(std::uint64_t pos);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    static QString nameOf(core::SectorState state);
    std::optional<std::size_t> cellAt(const QPoint& point) const;
    /// The end of the cells that are like this one.
    std::size_t endOfRun(std::size_t cell) const;
    QString describe(std::size_t first, std::size_t end) const;
    QString spokenText() const;
    void paintPositions(QPainter& painter) const;

    core::SectorStrip strip_;
};

} // namespace ui
