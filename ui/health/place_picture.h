#pragma once
// Draws the close-up of a finding: its bytes field by field, and above the marked one what it is and should be.

#include <QWidget>

#include "core/report/sheets/marked_place.h"

namespace ui {

class PlacePicture : public QWidget {
    Q_OBJECT
public:
    /// One line of the callout.
    struct Reading {
        QString label = {};
        std::vector<std::byte> bytes = {};
        QString value = {};
        bool right = false;
    };

    explicit PlacePicture(QWidget* parent);

    void setPlace(core::MarkedPlace place, const core::Finding* finding);
    const core::MarkedPlace& place() const { return place_; }
    /// "is" and "should be", as far as they are known.
    std::vector<Reading> readings() const;

signals:
    void bytesChosen(quint64 pos, quint64 length);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    struct Box {
        const core::PlaceCell* cell = nullptr;
        QRectF rect = {};
        bool first = false; // in its row
    };
    struct Layout {
        double zoom = 1;
        double byteWidth = 0;
        std::vector<Box> boxes = {};
        QSizeF size = {};
    };

    Layout arranged() const;
    Layout arrangedAt(double zoom) const;
    const core::PlaceCell* calloutCell() const;
    const core::PlaceCell* cellAt(const QPointF& point) const;
    bool isMarked(const core::PlaceCell& cell) const;
    QString labelOf(const core::PlaceCell& cell) const;
    QRectF byteRect(const Layout& layout, const Box& box, std::uint64_t pos) const;
    void paintCell(QPainter& painter, const Layout& layout, const Box& box) const;
    void paintCallout(QPainter& painter, const Layout& layout, const Box& box) const;
    void paintAbsence(QPainter& painter, const Layout& layout) const;

    core::MarkedPlace place_;
    std::optional<std::int64_t> computedCrc_; // where no single bit explains the mismatch
};

} // namespace ui
