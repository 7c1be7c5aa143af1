#pragma once
// The searchable list of topics: a count and a search field above a TopicTree. The Overview and the breadcrumb use it.

#include <QWidget>

#include "ui/overview/topic_tree.h"

class QBoxLayout;
class QLineEdit;

namespace ui {

class ElidedLabel;
class SectionHeader;

class TopicList : public QWidget {
    Q_OBJECT
public:
    explicit TopicList(QWidget* parent);

    TopicModel& model() const { return *model_; }
    TopicTree& tree() const { return *tree_; }
    QLineEdit& searchField() const { return *search_; }
    /// Puts a control at the end of the row with the search field.
    void addControl(QWidget* control);
    /// Continues the search with what was typed elsewhere.
    void type(const QString& text);
    /// Makes it the current row, and clears a search that hides it.
    void showTopic(const std::string& topic);
    int heightOfRows(int rows) const;
    /// Null if no topic matches.
    const ListedTopic* currentTopic() const { return model_->topicAt(tree_->currentIndex()); }

private:
    bool passKeyToTree(const QKeyEvent& key);
    void restyle();
    void showCount();

    TopicModel* model_;
    TopicTree* tree_;
    SectionHeader* header_;
    QWidget* controls_;
    QLineEdit* search_;
    QAction* searchIcon_;
    QBoxLayout* controlRow_;
    ElidedLabel* legend_ = nullptr; // of the replicas' cells
};

} // namespace ui
