#pragma once
// What a predicted start does, an action a row in its order; then, behind a heading, what the start after an aborted
// one does.

#include <vector>

#include "ui/document/selection.h"
#include "ui/document/start_words.h"
#include "ui/widgets/table_model.h"

namespace ui {

class StartActionsModel : public TableModel {
    Q_OBJECT
public:
    enum Column { kNumber, kDoes, kFile, kWhy, kResult, kColumns };

    using TableModel::TableModel;

    /// Null: no rows.
    void setStart(const StartHandle& start);

    bool isHeading(int row) const { return rows_[static_cast<std::size_t>(row)].action == nullptr; }
    /// Null for a heading.
    const core::StartAction* action(int row) const { return rows_[static_cast<std::size_t>(row)].action; }
    bool isInPartition(int row) const { return rows_[static_cast<std::size_t>(row)].inPartition; }

    QVariant data(const QModelIndex& index, int role) const override;

private:
    std::size_t rows() const override { return rows_.size(); }
    int columns() const override { return kColumns; }
    Head head(int column) const override;

    struct Row {
        const core::StartAction* action = nullptr; // null: the heading of the next start
        bool next = false;
        bool inPartition = false; // else in the log dir's root
        int number = 0;
    };
    void add(const core::StartPrediction& prediction, const core::PartitionStart* partition, bool next);
    QString heading() const;
    ActionWords wordsOf(const Row& row) const;

    StartHandle start_; // keeps the actions
    std::vector<Row> rows_;
};

/// The bytes that an action is about, in the files as they are; an empty file when there are none.
Selection selectionOf(const core::StartAction& action, bool inPartition, const Glance& glance);

} // namespace ui
