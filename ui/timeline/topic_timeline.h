#pragma once
// The timeline of a whole topic: its title and zoom menu above a lane for each partition. It shows the matches of
// the filter, the problems that the check has found and the selection, and sets the selection.

#include "ui/document/view.h"
#include "ui/timeline/topic_canvas.h"

class QPushButton;

namespace ui {

class ElidedLabel;
class LinkButton;

class TopicTimeline : public View {
    Q_OBJECT
public:
    TopicTimeline(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override { return !topic_.isReading() && !isLookingUp_; }
    /// Sets its own height, which depends on the partitions and on the height of the window.
    void fitHeight();

signals:
    void heightChanged();

private:
    void connectCanvas();
    void takeLog();
    void takeMatches();
    void takeFaults();
    void followSelection();
    void selectRecord(std::size_t partition, std::int64_t offset);
    void openFault(const TopicFault& fault);
    void openPartition(std::size_t partition);
    QString summary() const;
    void refreshHeader();
    void fillZoomMenu();
    void retranslate();

    ShownTopic& topic_;
    QWidget* header_;
    ElidedLabel* name_;
    ElidedLabel* summary_;
    LinkButton* allPartitions_;
    QPushButton* zoom_;
    TopicCanvas* canvas_;
    std::shared_ptr<const core::Assessment> assessment_; // that the faults refer to
    QString amount_;                                     // "54,200 records", by that assessment
    bool isExpanded_ = false;
    bool isLookingUp_ = false;
};

} // namespace ui
