#pragma once
// Draws the close-up of a finding: its bytes field by field, and above the marked one what it is and should be.
//
// core::MarkedPlace supplies the cells: the fields of a batch, the entries of an index, or the lines of a
// checkpoint. They flow into rows like words, each with its bytes and a caption below. arranged() tries this at
// ever smaller zooms until it fits. Room is made between the rows for one of two additions:
// - the callout, above the row of the wrong field, with the lines "is" and "should be" (the "readings")
// - the "absence", a dashed box where an index lacks entries

#include <QWidget>

#include "core/report/analyses/marked_place.h"
#include "ui/widgets/tints.h"

namespace ui {

class PlacePicture : public QWidget {
    Q_OBJECT
public:
    /// One line of the callout.
    struct Reading {
        QString label = {};
        std::vector<std::byte> bytes = {};
        QString value = {};
        bool right = false; // it is the correct value
    };

    explicit PlacePicture(QWidget* parent);

    void setPlace(core::MarkedPlace place);
    /// For a field that a repair has corrected: it has the right value now, and the former one stands beside it.
    void setCorrectedPlace(core::MarkedPlace place);
    const core::MarkedPlace& place() const { return place_; }
    /// "is" and "should be", as far as they are known.
    std::vector<Reading> readings() const;
    /// What stands in the place of entries that the file lacks. Empty for any other mark.
    QStringList absenceLines() const;

signals:
    void bytesChosen(quint64 pos, quint64 length);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    struct Box {
        const core::PlaceCell* cell = nullptr;
        QRectF rect = {};
        bool first = false; // it begins a row
    };
    struct Layout {
        double zoom = 1;
        double byteWidth = 0;
        std::vector<Box> boxes = {};
        QSizeF size = {};
        double absenceTop = 0;
    };

    Layout arranged() const;
    Layout arrangedAt(double zoom) const;
    double unzoomedByteWidth() const;
    /// The cell to which the callout points. Null if there is none.
    const core::PlaceCell* calloutCell() const;
    double absenceHeight() const;
    const core::PlaceCell* cellAfterAbsence() const;
    const core::PlaceCell* cellAt(const QPointF& point) const;
    Look lookOfMark() const;
    bool isMarked(const core::PlaceCell& cell) const;
    QString labelOf(const core::PlaceCell& cell) const;
    QRectF byteRect(const Layout& layout, const Box& box, std::uint64_t pos) const;
    void paintBytes(QPainter& painter, const Layout& layout, const Box& box) const;
    void paintCell(QPainter& painter, const Layout& layout, const Box& box) const;
    void paintCallout(QPainter& painter, const Layout& layout, const Box& box) const;
    void paintFormerValue(QPainter& painter, const Layout& layout) const;
    void paintAbsence(QPainter& painter, const Layout& layout) const;

    core::MarkedPlace place_;
    bool isCorrected_ = false;
};

} // namespace ui
