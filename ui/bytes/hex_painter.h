#pragma once
// Draws the rows of a hex view. Knows fonts and colours, no files and no events.

#include <QCoreApplication>
#include <QFont>
#include <QGlyphRun>
#include <QPainter>
#include <QPixmap>
#include <QRawFont>

#include <array>
#include <optional>
#include <vector>

#include "ui/bytes/hex_cache.h"
#include "ui/bytes/hex_layout.h"
#include "ui/widgets/tints.h"

namespace ui {

/// What is framed and filled beyond the bytes themselves.
struct HexMarks {
    ByteSpan selected;             // frame of 2 px
    bool filled = false;           // the selection was made byte by byte: filled too
    std::vector<ByteSpan> parents; // thin frames
    ByteSpan hovered;
    std::vector<ByteSpan> wrong;        // by the marks of findings, and the byte that explains a CRC mismatch
    std::vector<ByteSpan> matched;      // by the filter of the Records page
    std::vector<ByteSpan> pinned;       // dashed frames
    std::vector<ByteSpan> changed;      // by a step of a lesson: underlined
    std::optional<std::uint64_t> caret; // shown when the view has the focus
    friend bool operator==(const HexMarks&, const HexMarks&) = default;
};

class HexPainter {
    Q_DECLARE_TR_FUNCTIONS(ui::HexView)

public:
    /// Takes the present text size and theme. `compact` makes the type smaller and the rows lower.
    void restyle(qreal dpr, bool compact = false);
    bool hasHexAddresses() const { return hexAddresses_; }
    void setHexAddresses(bool hexadecimal) { hexAddresses_ = hexadecimal; }
    void setColored(bool colored) { colored_ = colored; }
    /// Characters in place of the digits, where there is no column for them.
    void setCharacters(bool characters) { characters_ = characters; }
    void fit(double width, int perRow, int digits);

    const HexGeometry& geometry() const { return geometry_; }
    int rowHeight() const { return rowHeight_; }

    /// Paints the rows [first, first + count); `left` is what is scrolled away at the left.
    void paint(QPainter& painter, const QRect& dirty, const HexLayout& layout, const std::vector<QString>& titles,
               HexCache& cache, const HexMarks& marks, std::uint64_t top, double left);

private:
    struct Line { // a row on its way to the screen
        HexRow row;
        double y = 0;
    };
    void paintBytes(QPainter& painter, const Line& line, HexCache& cache, const HexMarks& marks);
    void paintTitle(QPainter& painter, const Line& line, const HexLayout& layout, const std::vector<QString>& titles,
                    const HexMarks& marks);
    void fillSpan(QPainter& painter, const Line& line, const ByteSpan& span, const QColor& color, bool hatched) const;
    void frame(QPainter& painter, const std::vector<Line>& lines, const ByteSpan& span, bool text) const;
    void addAddress(std::uint64_t pos, double y);
    enum Ink { Plain, Faint, Inverse };
    void addGlyph(QChar character, double x, double y, Ink ink);
    void drawGlyphs(QPainter& painter);
    QRectF cells(const Line& line, int first, int last, bool text) const;

    HexGeometry geometry_;
    Tints tints_{false};
    bool colored_ = true;
    bool characters_ = false;
    bool hexAddresses_ = false;
    QFont titleFont_;
    QRawFont raw_;
    std::array<quint32, 128> glyphs_{}; // of ASCII
    quint32 dot_ = 0;
    int rowHeight_ = 19;
    double ascent_ = 12;
    struct Run {
        QList<quint32> glyphs;
        QList<QPointF> places;
    };
    std::array<Run, 3> runs_; // by Ink
    QPixmap hatch_;
};

} // namespace ui
