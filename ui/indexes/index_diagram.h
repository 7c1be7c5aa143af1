#pragma once
// A few entries of an index above the batches that they point to, and a lookup's way through both.
//
//   Search    [#46] [#70] [#82]               the comparisons of the binary search, during a lookup
//   Index     [#91 24,566]   [#92 24,596]     a chip for each entry, with an arrow to where it points
//   Log       [...][batch][batch][batch][...] a cell for each batch, and a break for those that are left out
//   Position       473,451                    what the entries say
//
// Nothing is to scale. arranged() computes the layout anew for each paint and click: first the cells, then the chips
// above them. A wrong entry has a second, dashed arrow to the batch that it should point to. A lookup adds three
// numbered steps: (1) the entry that the search finds, (2) the scan from there, (3) the record that was asked for.

#include <QWidget>

#include <memory>

#include "core/report/analyses/lookup_replay.h"
#include "core/report/indexes/index_entries.h"
#include "ui/document/file_marks.h"

namespace ui {

class IndexDiagram : public QWidget {
    Q_OBJECT
public:
    struct Content {
        std::shared_ptr<const core::SegmentIndexHealth> segment = {}; // null: nothing is shown
        core::IndexScene scene = {};
        std::shared_ptr<const core::LookupReplay> replay = {}; // may be null
        std::size_t frame = 0;
        std::vector<FileMark> marks = {}; // of the log
    };
    struct Cell { // a batch, or those that are left out
        QRectF box;
        std::optional<core::BatchHeader> batch = {};
        std::uint64_t end = 0; // position
    };
    struct Chip { // an entry, or a comparison of the binary search
        QRectF box;
        std::size_t number = 0; // in the scene's rows, or in the search's slots
        QString text = {};
    };
    struct Layout {
        std::vector<Cell> cells;
        std::vector<Chip> entries;
        std::vector<Chip> comparisons;
    };

    explicit IndexDiagram(QWidget* parent);

    void setContent(Content content);
    const Content& content() const { return content_; }
    Layout arranged() const;
    /// The part of a break that stands for corrupt bytes. Null if it has none, or none next to what is shown.
    QRectF corruptPartOf(const Cell& cell, std::uint64_t start) const;
    /// What the numbered steps of the lookup say, as far as it has come.
    QStringList notes() const;

signals:
    void entryChosen(std::size_t slot);
    void batchChosen(const core::BatchHeader& batch);
    void comparisonChosen(std::size_t number);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// The binary search that the current frame shows. Null if there is none.
    const core::LookupStep* search() const;
    const core::LookupStep* scan() const;
    std::optional<core::RecordPlace> wanted() const;
    QString scanNote(const core::LookupStep& scanned) const;
    QString recordNote(const core::RecordPlace& place) const;
    /// Null unless the entry gives wrong results.
    const core::IndexFault* faultOf(const core::IndexRow& row) const;

    QString offsetText(core::Offset offset) const;
    QString chipText(const core::IndexRow& row) const;
    /// The offset of the entry there, or the first and the last of the batch.
    std::vector<core::Offset> offsetsAt(const QPointF& place) const;

    std::vector<Cell> cells(std::vector<core::BatchHeader> batches, const QRectF& lane) const;
    bool lacksItsEntry(const core::BatchHeader& batch, const Layout& layout) const;
    std::vector<Chip> entries(const std::vector<Cell>& cells, const QRectF& lane) const;
    std::vector<Chip> comparisons(const QRectF& lane) const;

    void drawCells(QPainter& painter, const Layout& layout) const;
    void drawBatchLabel(QPainter& painter, const QRectF& box, const core::BatchHeader& batch) const;
    void drawEntries(QPainter& painter, const Layout& layout) const;
    void drawSearch(QPainter& painter, const Layout& layout) const;
    void drawNotes(QPainter& painter, const Layout& layout) const;

    Content content_;
};

} // namespace ui
