#pragma once
// Draws the items of a difference: their titles at the left, and then a column of Bytes for each side.

#include "core/report/bytes/diff_rows.h"
#include "ui/bytes/byte_rows_painter.h"

namespace ui {

/// One row on the screen.
struct DiffLine {
    const core::DiffItem* item = nullptr;
    std::size_t row = 0;
    std::array<ByteLine, 2> sides = {}; // without a block where the side has nothing in this row
    int top = 0;
    int height = 0;

    int bottom() const { return top + height; }
    /// The position of the side's first marked byte in this row.
    std::optional<std::uint64_t> firstMarked(std::size_t side) const;
};

/// Made for one width, text size, theme and language.
class DiffPainter {
public:
    DiffPainter(int width, const LargestNumbers& largest);

    /// They point into `items`.
    std::vector<DiffLine> linesOf(std::span<const core::DiffItem> items) const;
    int rowHeight() const { return column_.rowHeight(); }
    int titlesHeight() const;

    void paintTitles(QPainter& painter, const std::array<QString, 2>& names, const std::array<QString, 2>& files) const;
    void paint(QPainter& painter, const DiffLine& line, int top, bool isCurrent) const;

    /// Nothing among the titles.
    std::optional<std::size_t> sideAt(int x) const;
    LineHit hitAt(const DiffLine& line, int x) const;

private:
    QRect columnRect(std::size_t side, const QRect& row) const;
    int heightOf(const core::DiffItem& item) const;
    void paintGround(QPainter& painter, const DiffLine& line, const QRect& row, bool isCurrent) const;
    void paintTitle(QPainter& painter, const DiffLine& line, const QRect& row) const;
    void paintFold(QPainter& painter, const core::DiffItem& item, const QRect& row) const;
    void paintRange(QPainter& painter, const core::DiffItem& item, const QRect& row) const;
    void paintHeading(QPainter& painter, const core::DiffItem& item, const QRect& row) const;
    void paintSide(QPainter& painter, const DiffLine& line, std::size_t side, const QRect& row) const;

    Tints tints_;
    int width_;
    int titleWidth_;
    int columnWidth_;
    ByteRowsPainter column_;
};

} // namespace ui
