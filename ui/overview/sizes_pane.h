#pragma once
// The pane beside the list of topics while there is no problem: the disk bars, the treemap, and a card that says why
// the current topic has its size.

#include <QWidget>

#include "core/report/pins/pinned_charts.h"
#include "ui/overview/topic_list.h"

class QLabel;
class QPushButton;

namespace ui {

class DiskBars;
class PanelHeader;
class Treemap;

class SizesPane : public QWidget {
    Q_OBJECT
public:
    SizesPane(TopicList& list, QWidget* parent);

    /// Puts a control at the end of the treemap's header.
    void addControl(QWidget* control);
    core::PinnedShares shares() const;
    DiskBars& disks() const { return *disks_; }
    Treemap& treemap() const { return *treemap_; }

signals:
    /// Of the list's current row.
    void recordsRequested();
    /// `place` is a replica, as in CaseReplica::dir.
    void sizeRequested(const std::string& place);

private:
    QWidget* makeCard();
    void chooseTile(const std::string& topic);
    /// The list's current partition, or else the largest of its topic. Null if there is none.
    const core::PartitionTotal* partitionForSize() const;
    QString sizeButtonText(const ListedTopic& topic) const;
    void showLegend(bool shown);
    void refresh();
    void fitButtons();

    TopicList& list_;
    PanelHeader* header_;
    QLabel* swatch_;
    QLabel* legend_;
    DiskBars* disks_;
    Treemap* treemap_;
    QWidget* card_ = nullptr;
    ElidedLabel* name_ = nullptr;
    QLabel* share_ = nullptr;
    QLabel* headline_ = nullptr;
    QLabel* reasons_ = nullptr;
    QPushButton* records_ = nullptr;
    QPushButton* size_ = nullptr;
    QBoxLayout* buttons_ = nullptr;
};

} // namespace ui
