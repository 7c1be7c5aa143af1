#pragma once
// Shows a TopicModel. Names are never shortened: where the room is short, other columns are hidden, and at last the
// tree scrolls. The current row and the expanded topics outlast a new search, order or inventory.

#include <QTreeView>

#include <array>
#include <set>

#include "ui/overview/topic_model.h"

namespace ui {

class TopicTree : public QTreeView {
    Q_OBJECT
public:
    TopicTree(TopicModel& topics, QWidget* parent);

    /// The width that shows all columns.
    int naturalWidth() const;
    /// The height that shows this many rows.
    int heightOfRows(int rows) const;
    /// Makes it the current row, and keeps it so while it matches. With a `partition` dir, expands it and takes that.
    void choose(const std::string& topic, const std::string& partition = {});
    void expandTopic(const std::string& topic);

signals:
    void typed(const QString& text);
    /// Enter, or a double click.
    void entered(const QModelIndex& at);
    void currentRowChanged();

protected:
    void keyboardSearch(const QString& search) override { emit typed(search); }
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& at) const override;

private:
    void restoreRows();
    void measureColumns();
    int widestName() const;
    void fitColumns();

    TopicModel& topics_;
    std::array<int, TopicModel::kColumns> widths_ = {};
    std::set<std::string> expanded_;
    std::string chosenTopic_;     // empty: the first row is current
    std::string chosenPartition_; // the name of its dir; empty: the topic itself
    bool restoring_ = false;
};

} // namespace ui
