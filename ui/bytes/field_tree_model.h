#pragma once
// Rows of fields as an item model: field with its colour, value, bytes.

#include <QAbstractItemModel>

#include <memory>
#include <optional>
#include <vector>

#include "core/format/field.h"
#include "core/storage/damage/bit_flip.h"
#include "ui/bytes/field_rows.h"
#include "ui/document/file_marks.h"
#include "ui/widgets/marked_text.h"
#include "ui/widgets/tints.h"

namespace ui {

class FieldTreeModel : public QAbstractItemModel {
    Q_OBJECT
public:
    enum Column { Name, Value, Bytes, ColumnCount };

    using QAbstractItemModel::QAbstractItemModel;

    /// `source` keeps alive what the rows point into.
    void setRows(std::vector<FieldRow> rows, std::shared_ptr<const void> source);
    const FieldRow* rowAt(const QModelIndex& index) const;
    /// Null for a row that is no field of Kafka's format.
    const core::Field* field(const QModelIndex& index) const;

    /// Both are about the file, and say nothing of rows in a decompressed stream. Call them before setRows().
    void setFlip(const std::optional<core::BitFlip>& flip) { flip_ = flip; }
    void setMarks(std::vector<FileMark> marks) { marks_ = std::move(marks); }
    const std::vector<FileMark>& marks() const { return marks_; }
    /// The look of the finding that blames this field or a part of it, or else of the damage that it shows.
    std::optional<Look> lookOfField(const core::Field& field) const;
    /// The same for any row. Nothing if it has no fault.
    std::optional<Look> faultOf(const FieldRow& row) const;
    /// The value of the innermost field that has the flipped bit; nothing for every other cell.
    std::optional<MarkedText> flippedValue(const QModelIndex& index) const;

    /// Values as stored.
    void setRaw(bool raw);
    void setHovered(std::uint64_t pos, std::uint64_t length, bool inStream = false);
    /// The bytes of the record that a filter has matched.
    void setMatched(std::vector<ByteSpan> spans) { matched_ = std::move(spans); }
    bool isMatched(const QModelIndex& index) const;

    /// The innermost field that holds these bytes.
    QModelIndex indexOf(std::uint64_t pos, std::uint64_t length, bool inStream = false) const;

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& index) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& = {}) const override { return ColumnCount; }
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    struct Node {
        const FieldRow* shown = nullptr;
        std::optional<std::size_t> parent = {};
        int row = 0;
        std::size_t firstChild = 0; // children stand together
    };
    QModelIndex indexOfNode(std::size_t node, int column) const;
    QString valueText(const FieldRow& row) const;
    QVariant decoration(const Node& node) const;
    QVariant valueColour(const FieldRow& row) const;
    bool hasFlip(const FieldRow& row) const;
    QIcon chip(core::FieldKind kind) const;

    std::shared_ptr<const void> source_;
    std::vector<FieldRow> rows_;
    std::vector<Node> nodes_; // breadth first
    std::vector<ByteSpan> matched_;
    std::optional<core::BitFlip> flip_;
    std::vector<FileMark> marks_;
    bool raw_ = false;
    std::optional<std::size_t> hovered_;
};

} // namespace ui
