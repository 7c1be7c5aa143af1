#pragma once
// Draws the rows of core/report/bytes, and knows where their parts are. From left to right, a row has its position, its
// bytes, the fold mark with the block's title and state, and the decoded fields.

#include <QCoreApplication>
#include <QRect>
#include <QStaticText>

#include <array>
#include <optional>

#include "ui/bytes/byte_chips.h"
#include "ui/widgets/tints.h"

class QPainter;

namespace ui {

/// One row on the screen.
struct ByteLine {
    const core::ByteBlock* block = nullptr;
    std::size_t row = 0;
    bool hasRuleAbove = false;
    mutable std::optional<std::vector<RowChip>> chips = {}; // laid out when they are first needed

    const core::ByteRow& bytes() const { return block->rows[row]; }
    bool isFirst() const { return row == 0; }
    bool isLast() const { return row + 1 == block->rows.size(); }
    bool showsFlip() const { return block->isOpen && block->flip && bytes().shows(block->flip->pos); }
    /// Null unless the row is a part of a long field.
    const core::ByteField* longField() const;
};

/// The fields are numbers in the line's block.
struct LineMarks {
    bool isCurrent = false;
    std::optional<std::size_t> selected = {};
    std::optional<std::size_t> hovered = {};
    std::vector<core::ByteSpan> changed = {}; // by a step of a lesson
    std::vector<core::ByteSpan> matches = {}; // of a search of the bytes
    core::ByteSpan dragged = {};
    std::optional<QColor> wrongInk = {}; // of ByteBlock::wrong; by default that of corruption
};

struct LineHit {
    enum class Part : std::uint8_t { Row, Field, FoldMark, HiddenCount, Link };
    Part part = Part::Row;
    std::optional<std::size_t> field = {};
};

/// They decide the widths of the first column and of the titles.
struct LargestNumbers {
    std::uint64_t position = 0;
    std::int64_t offset = 0;
};

Look lookOfFault(const core::FaultSummary& fault);
bool overlapsAny(std::span<const core::ByteSpan> spans, core::ByteSpan bytes);

/// Returns the room that is left of `area`.
QRect drawWords(QPainter& painter, QRect area, const QString& text, const QFont& font, const QColor& ink);
/// A dotted line with the text in its middle.
void drawFoldLine(QPainter& painter, const QRect& area, const QString& text, const Tints& tints);

/// Made for one width, text size, theme and language.
class ByteRowsPainter {
    Q_DECLARE_TR_FUNCTIONS(ui::ByteRows)

public:
    /// `mostBytes`: the user's limit for a row, or 0.
    ByteRowsPainter(int width, int mostBytes, const LargestNumbers& largest);
    /// For one side of a difference, which has no titles.
    static ByteRowsPainter ofColumn(int width, const core::ByteRowShape& shape, const LargestNumbers& largest);

    const core::ByteRowShape& shape() const { return shape_; }
    int rowHeight() const { return rowHeight_; }
    int heightOf(const ByteLine& line) const;
    int bytesLeft() const { return bytesLeft_; }
    int titleLeft() const { return titleLeft_; }
    /// Whether `x` is on the bytes of the line, or on their text.
    bool isOnBytes(const ByteLine& line, int x) const;

    void paintTitles(QPainter& painter, const QRect& area, const QString& file) const;
    void paint(QPainter& painter, const ByteLine& line, int top, const LineMarks& marks) const;
    /// Only the position, the bytes and the fields. Returns the room that is left for words.
    QRect paintColumn(QPainter& painter, const ByteLine& line, int top, const LineMarks& marks) const;

    LineHit hitAt(const ByteLine& line, int x) const;
    /// The position of the line's byte that is nearest to `x`. Hidden bytes count as their last one.
    std::uint64_t positionNear(const ByteLine& line, int x) const;
    /// The middle of a byte of this line.
    int byteX(const ByteLine& line, std::uint64_t pos) const;
    /// The middle of the first byte that the field has in this line.
    int bytesX(const ByteLine& line, std::size_t field) const;

    static QString stateText(core::BlockState state);

private:
    /// Bytes of a row that stand next to each other. `cell` is the column of the first.
    struct ByteRun {
        std::uint64_t pos = 0;
        std::span<const std::byte> bytes = {};
        std::size_t cell = 0;
    };

    void fitColumns(int mostBytes, const LargestNumbers& largest);
    std::array<ByteRun, 2> runsOf(const core::ByteRow& row) const;
    QRect cellsRect(std::size_t first, std::size_t count, const QRect& row) const;
    const std::vector<RowChip>& chipsOf(const ByteLine& line) const;
    QColor inkOfState(core::BlockState state) const;

    void paintGround(QPainter& painter, const ByteLine& line, const QRect& row, const LineMarks& marks) const;
    void paintHeading(QPainter& painter, const ByteLine& line, const QRect& row) const;
    void paintFoldedRun(QPainter& painter, const ByteLine& line, const QRect& row) const;
    void paintBytes(QPainter& painter, const ByteLine& line, const QRect& row, const LineMarks& marks) const;
    void paintFieldBytes(QPainter& painter, const ByteLine& line, const ByteRun& run, const QRect& row,
                         const LineMarks& marks) const;
    void paintTitle(QPainter& painter, const ByteLine& line, const QRect& row) const;
    void paintDecoded(QPainter& painter, const ByteLine& line, const QRect& row, const LineMarks& marks) const;
    void paintOverwrittenWords(QPainter& painter, const ByteLine& line, const QRect& room) const;
    void paintPosition(QPainter& painter, const ByteLine& line, const QRect& row) const;
    QRect paintChips(QPainter& painter, const ByteLine& line, const QRect& row, const LineMarks& marks) const;
    void markChip(QPainter& painter, const ByteLine& line, const RowChip& chip, const QRect& box,
                  const QColor& ink) const;
    void paintMatch(QPainter& painter, const QRect& cell, bool isSelected) const;
    void paintFieldBox(QPainter& painter, const QRect& box, const ByteLine& line, std::size_t field,
                       const LineMarks& marks, bool isTinted) const;

    // The rows of a field that is wrapped, in byte_rows_text.cpp.
    int contentLeft(const ByteLine& line) const;
    QRect charactersRect(const ByteLine& line, std::size_t first, std::size_t count, const QRect& row) const;
    /// Returns the room that is left after the text.
    QRect paintText(QPainter& painter, const ByteLine& line, const QRect& row, const LineMarks& marks) const;
    QRect paintTextNotes(QPainter& painter, const ByteLine& line, QRect room) const;
    void paintFold(QPainter& painter, const ByteLine& line, const QRect& row) const;

    Tints tints_;
    QFont hexFont_;
    QFont smallFont_;
    QFont textFont_;
    ChipLayout chipLayout_;
    std::array<QStaticText, 256> digits_;
    std::array<QStaticText, 256> characters_;
    double digitsWidth_ = 0;

    int width_;
    int rowHeight_;
    core::ByteRowShape shape_;
    double cellWidth_ = 0;
    int bytesLeft_ = 0;
    int bytesRight_ = 0;
    int titleLeft_ = 0;
    int decodedLeft_ = 0;
    int decodedRight_ = 0;
    bool isColumn_ = false;
};

} // namespace ui
