#pragma once
// A few entries of an index above the batches that they point to, and a lookup's way through both.

#include <QWidget>

#include <memory>

#include "core/report/indexes/index_entries.h"
#include "core/report/sheets/lookup_replay.h"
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
    /// What the numbered steps of the lookup say, as far as it has come.
    QStringList notes() const;

signals:
    void entryChosen(std::size_t slot);
    void batchChosen(const core::BatchHeader& batch);
    void comparisonChosen(std::size_t number);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    const core::LookupStep* search() const;
    const core::LookupStep* scan() const;
    std::optional<core::RecordPlace> wanted() const;
    const core::IndexFault* faultOf(const core::IndexRow& row) const;
    std::vector<Cell> cells(const QRectF& lane) const;
    std::vector<Chip> entries(const std::vector<Cell>& cells, const QRectF& lane) const;
    std::vector<Chip> comparisons(const QRectF& lane) const;
    void drawCells(QPainter& painter, const Layout& layout) const;
    void drawEntries(QPainter& painter, const Layout& layout) const;
    void drawSearch(QPainter& painter, const Layout& layout) const;
    void drawNotes(QPainter& painter, const Layout& layout) const;

    Content content_;
};

} // namespace ui
