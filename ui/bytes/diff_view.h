#pragma once
// A difference in two columns that scroll together. It holds only the items around those in view, and has a job read
// others before the user gets there.

#include <QAbstractScrollArea>

#include "ui/bytes/diff_painter.h"

namespace ui {

class Document;

struct ShownDifference {
    std::shared_ptr<const core::Difference> difference = {};
    core::InternalDecoder decoder = core::InternalDecoder(std::nullopt);
};

class DiffView : public QAbstractScrollArea {
    Q_OBJECT
public:
    DiffView(Document& document, QWidget* parent);

    /// Opens at the first difference that healthy replicas would not have.
    void setDifference(ShownDifference shown);
    /// In place of a difference.
    void setMessage(const QString& message);
    const QString& message() const { return message_; }
    /// Null while there is only a message.
    const std::shared_ptr<const core::Difference>& difference() const { return shown_.difference; }
    bool isLoaded() const { return !isReading_; }

    const std::vector<core::DiffItem>& items() const { return rows_.items; }
    /// Both are null if there is none, or if it was scrolled far out of view.
    const DiffLine* currentLine() const;
    const core::DiffItem* currentItem() const;

    /// The number of the difference before (-1) or after (1) the current line.
    std::optional<std::uint64_t> neighbour(int direction) const;
    void step(int direction);
    void goToOffset(core::Offset offset);

signals:
    void changed(); // the difference, the loaded items or the current line
    void currentChosen();
    void activated();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    /// What the view does when items arrive.
    enum class Arrival : std::uint8_t { StaysPut, ShowsAnchor, ShowsDifference, ShowsEnd };
    using StretchFinder =
        std::function<std::optional<core::DiffStretch>(const core::Difference&, const core::RunContext&)>;
    struct LineId {
        core::DiffItemId item = {};
        std::size_t row = 0;
    };

    /// `find`, if given, replaces the anchor.
    void read(Arrival arrival, const core::DiffItemId& anchor, const StretchFinder& find = {});
    void take(core::DiffRows rows, Arrival arrival, const core::DiffItemId& anchor);
    void readAgain();
    void goToDifference(std::uint64_t number);
    void goToEnd();
    void layOut();

    // These need at least one line.
    std::size_t lineAt(int y) const; // counted from the first loaded line
    std::size_t lineNear(const core::DiffItemId& id) const;
    void showDifferenceAt(std::size_t first);

    bool hasAllItems() const { return rows_.hasStart && rows_.hasEnd; }
    int pageHeight() const;
    void scrollTo(int top);
    void followScrollBar(int action);
    void choose(std::size_t line);
    const DiffLine* lineUnder(const QPoint& point) const;
    void setOpen(const core::DiffItem& item, bool isOpen);
    void showMore(const core::DiffItem& item);
    QString fileOf(std::size_t side) const;

    Document& document_;
    ShownDifference shown_;
    QString message_;
    core::DiffFolding folding_;
    core::DiffRows rows_;
    std::optional<DiffPainter> painter_;
    std::vector<DiffLine> lines_;
    std::optional<LineId> current_;
    int top_ = 0;
    bool isReading_ = false;
};

} // namespace ui
