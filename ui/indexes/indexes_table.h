#pragma once
// The entries of an index file as rows, each with what the log has where it points. Rows are read a page at a time.

#include <QCache>
#include <QStyledItemDelegate>

#include <memory>

#include "core/report/indexes/index_entries.h"
#include "ui/widgets/table_model.h"

namespace ui {

class Document;

/// Paints a cell whose text has the colour of a severity, with a quiet remark or a glyph after it.
class RemarkDelegate : public QStyledItemDelegate {
public:
    enum Role {
        kLookRole = Qt::UserRole, // a Look as int
        kRemarkRole,
        kGlyphRole, // a Look as int
        kShortRole  // painted instead of the text, which is still what is copied
    };

    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
};

class IndexEntriesModel : public TableModel {
    Q_OBJECT
public:
    IndexEntriesModel(Document& document, QObject* parent);

    /// A null `segment` empties the table.
    void setFile(std::shared_ptr<const core::SegmentIndexHealth> segment, core::IndexFile file);
    bool isLoaded() const { return reading_.isEmpty(); }
    QVariant data(const QModelIndex& index, int role) const override;

signals:
    void loadedChanged();

private:
    using Page = std::vector<core::IndexRow>;

    std::size_t rows() const override;
    int columns() const override { return static_cast<int>(titles_.size()) + 3; }
    Head head(int column) const override;
    const core::IndexRow* rowAt(int row) const;
    void read(int page);

    Document& document_;
    std::shared_ptr<const core::SegmentIndexHealth> segment_;
    core::IndexFile file_ = core::IndexFile::OffsetIndex;
    std::vector<const char*> titles_ = core::indexColumns(file_);
    QCache<int, Page> pages_{200};
    QHash<int, int> reading_; // the page of each of a few job slots, so that scrolling fast stops the older jobs
};

} // namespace ui
