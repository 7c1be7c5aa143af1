#pragma once
// The treemap of the topics, and below it why the current topic has its size.

#include <QWidget>

#include "ui/overview/topic_list.h"

class QLabel;

namespace ui {

class LinkButton;
class SectionHeader;
class Treemap;

class SizesPane : public QWidget {
    Q_OBJECT
public:
    SizesPane(TopicList& list, QWidget* parent);

signals:
    /// Of the list's current row.
    void recordsRequested();
    /// `place` is a replica, as in CaseReplica::dir.
    void sizeRequested(const std::string& place);

private:
    void chooseTile(const std::string& topic);
    /// The list's current partition, or else the largest of its topic. Null if there is none.
    const core::PartitionTotal* partitionForSize() const;
    QString sizeLinkText(const ListedTopic& topic) const;
    void refresh();

    TopicList& list_;
    SectionHeader* header_;
    LinkButton* size_;
    Treemap* treemap_;
    QLabel* headline_;
    QLabel* reasons_;
};

} // namespace ui
