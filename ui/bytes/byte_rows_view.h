#pragma once
// Scrolls through the rows of core/report/bytes. It holds only a few screens of them, and asks for others with
// rowsWanted() before they come into view. It never reads a file itself.

#include <QAbstractScrollArea>

#include <memory>
#include <optional>
#include <vector>

#include "ui/bytes/byte_heading.h"
#include "ui/bytes/byte_rows_painter.h"
#include "ui/bytes/explanation_box.h"
#include "ui/bytes/flip_box.h"
#include "ui/document/view.h"

namespace ui {

/// Bytes that the view is to show and to select.
struct ByteTarget {
    core::BytePlace place = {};
    std::uint64_t length = 0;
    core::BytePlace anchor = {}; // around which their rows are: for compressed bytes, the start of the batch
    bool isMatch = false;        // of a search, so nothing may hide these very bytes
    bool isTaught = false;       // a header or a record is unfolded, and a field is explained
};

class ByteRowsView : public QAbstractScrollArea {
    Q_OBJECT
public:
    explicit ByteRowsView(QWidget* parent);

    /// For the scroll bar, the name of the file and the widths of the columns. `partition` may be null.
    void setPartition(std::shared_ptr<const core::PartitionDir> partition, core::Offset logEnd);
    /// Forgets the rows and what was unfolded.
    void clear();
    /// 0: as many as fit.
    void setMostBytesPerRow(int bytes);
    /// Shown while there are no rows.
    void setPlaceholder(const QString& text);

    /// The positions are in file order. No length: there is no search.
    void setMatches(HitPositions positions, std::uint64_t length);
    /// The line above the rows that names their batch and record.
    void setHasHeading(bool has);

    /// Without a filter and marks.
    core::ByteRowsRequest request() const;
    /// The answer to the last rowsWanted().
    void setRows(std::shared_ptr<const core::ByteRows> rows);
    /// Asks for the same rows again, because the files, the filter or the findings have changed.
    void readAgain();
    bool isWaiting() const { return isWaiting_; }

    void reveal(const ByteTarget& target);
    /// Shows the corrupt range that has this byte, folded until both of its edges are in view.
    void showFault(const core::BytePlace& place);
    void goToEnd(int direction);
    void scrollByRows(int rows);
    /// Unfolds all blocks of the current batch, or folds them if that was done last.
    void toggleCurrentBatch();
    void explainCurrent();

    const core::ByteBlock* currentBlock() const;
    const core::ByteField* currentField() const;
    /// Those that were dragged over, or else the current byte of a long field. They count as the positions of the
    /// current block do.
    std::optional<core::ByteSpan> selectedBytes() const;
    const core::ByteField* hoveredField() const;
    /// For the current line, or for the top one while the current one is out of view.
    ByteHeading heading() const;
    /// That of the current line, or else the first in view. Without one in view, it is `kept` while that is near.
    std::shared_ptr<const core::FaultSummary> faultInView(const core::FaultSummary* kept) const;
    /// Empty unless a field is explained, or the current line has a flipped bit.
    QString explanationText() const;
    /// In a lesson, what the last step has changed in the block's file.
    std::vector<core::ByteSpan> changedBytesOf(const core::ByteBlock& block) const;
    std::vector<core::ByteSpan> matchesIn(const ByteLine& line) const;
    std::optional<core::ByteSpan> currentMatch() const;
    const std::vector<ByteLine>& lines() const { return lines_; }
    int topLine() const { return top_; }
    const ByteRowsPainter& painter() const { return *painter_; }
    /// In the viewport; null if the line is out of view.
    QRect rectOfLine(int line) const;

signals:
    void rowsWanted();
    /// The user has chosen another block or field.
    void currentChanged();
    /// Other lines are in view, or another one is current.
    void moved();
    void sourceWanted(core::WrongBytes copy);

protected:
    bool event(QEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void scrollContentsBy(int /*dx*/, int /*dy*/) override {}

private:
    /// A row, a field or a byte of a long field, by what stays the same when the rows are read again.
    struct Spot {
        core::BlockId block = {};
        std::uint64_t pos = 0;
        bool isField = false;
        friend bool operator==(const Spot&, const Spot&) = default;
    };
    /// Where the view goes when the rows arrive.
    enum class Arrival : std::uint8_t {
        Stay,
        UnderPointer,
        KeepCurrent,
        ShowCurrent,
        Target,
        Anchor,
        FirstRow,
        LastRow,
        Fault
    };

    // Rows and scrolling, in byte_rows_view.cpp.
    void restyle();
    /// The focus is at the top line, unless it is given.
    void ask(const core::BytePlace& anchor, Arrival arrival, const std::optional<core::BytePlace>& focus = {});
    void askAroundTop();
    void askIfNearEdge();
    bool askIfNearUnreadRows();
    void arrive(Arrival arrival);
    bool showTarget();
    bool showFlipInPlaceOf(const core::ByteBlock& block);
    void placeTarget(int line);
    void fitFault();
    void placeFault();
    Spot spotOfLine(int line) const;
    int nearestLine(const Spot& spot) const;
    int lineOf(const std::optional<Spot>& spot) const;
    int lineAt(int y) const;
    int heightOfLine(int line) const;
    std::optional<FlipBox> flipBoxOf(int line) const;
    int titlesHeight() const;
    int topOfLines() const;
    int roomForLines() const;
    int reachableLine(int from, int to) const;
    int rowsInView() const;
    int topThatShows(int line) const;
    void scrollTo(int line);
    void makeVisible(int line);
    void updateScrollBar();
    void followScrollBar(int action);
    void updateExplanation();
    QString spokenText() const;

    // Keys and the mouse, in byte_rows_input.cpp.
    void choose(const Spot& spot);
    void chooseLine(int line);
    void stepField(int direction);
    bool stepByte(int direction);
    void setOpen(const core::ByteBlock& block, bool isOpen, Arrival arrival = Arrival::ShowCurrent);
    void showHiddenBytes(const ByteLine& line);
    void unfoldCurrent();
    void foldCurrent();
    void dragTo(const QPoint& point);
    bool countsLikeCurrent(const core::ByteBlock& block) const;
    void hoverAt(const std::optional<QPoint>& point);
    QString toolTipAt(const QPoint& point) const;

    std::shared_ptr<const core::PartitionDir> partition_;
    core::Offset logEnd_ = {};
    std::unique_ptr<ByteRowsPainter> painter_;
    int mostBytesPerRow_ = 0;
    QString placeholder_;
    HitPositions matches_;
    std::uint64_t matchLength_ = 0;

    core::ByteFolding folding_;
    core::BytePlace anchor_;
    core::BytePlace focus_;
    std::uint64_t maxBytes_ = 0;
    bool isWaiting_ = false;
    Arrival arrival_ = Arrival::Stay;
    ByteTarget target_;
    std::optional<core::BytePlace> fault_; // it is kept in view until the user scrolls or chooses a row
    bool hasHeading_ = true;

    std::shared_ptr<const core::ByteRows> rows_;
    std::vector<ByteLine> lines_; // they point into `rows_`
    int top_ = 0;
    int wheelRest_ = 0;
    std::optional<Spot> current_;
    std::optional<Spot> hovered_;
    std::optional<std::uint64_t> dragStart_; // the byte on which the button went down
    std::optional<core::ByteSpan> dragged_;

    bool explains_ = false; // whichever field is current
    std::optional<ExplanationBox> explanation_;
    int explainedLine_ = -1;
};

} // namespace ui
