#pragma once
// The traffic graph with its title, legend and menu. It is the timeline of a whole topic, and that of a partition which
// is scaled by time. It follows the document, the filter and the selection, and sets the selection.

#include "core/storage/segment/lookup.h"
#include "ui/document/view.h"
#include "ui/timeline/traffic_graph.h"

class QPushButton;

namespace ui {

class ElidedLabel;
class SignLegend;

struct TopicAmount {
    std::int64_t offsets = 0;
    bool areRecords = true; // markers and compaction leave only offsets to count
};

class TrafficView : public View {
    Q_OBJECT
public:
    TrafficView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override { return !topic_.isReading() && !isLookingUp_ && source_->isLoaded(); }
    /// Sets its own height, which depends on the partitions and on the height of the window.
    void fitHeight();

signals:
    void heightChanged();

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    /// Finds a record in an open partition.
    using Lookup = std::function<core::Result<core::LookupResult>(const core::PartitionDir&, const core::RunContext&)>;

    void connectGraph();
    void takeLog();
    void takeFaults();
    void refreshContent();
    void takeSight();
    void followSelection();
    void selectRecord(std::size_t partition, const Lookup& lookUp);
    void selectOffset(std::size_t partition, std::int64_t offset);
    void goToTime(std::int64_t time, std::optional<std::size_t> partition);
    void showPause(const core::TimeSpan& pause);
    void showEvents(const std::vector<core::TrafficEvent>& events);
    void showEvidence(const core::TrafficEvent& event);
    void openFault(const TopicFault& fault);
    void openPartition(std::size_t partition);
    void pin();
    QString title() const;
    QString summary() const;
    void refreshHeader();
    void fillMenu(QMenu& menu);
    void addPausesAndEvents(QMenu& menu);
    void retranslate();

    ShownTopic& topic_;
    ListedQuery& listed_;
    TrafficSource* source_;
    QWidget* header_;
    ElidedLabel* name_;
    ElidedLabel* summary_;
    SignLegend* legend_;
    QPushButton* zoom_;
    TrafficGraph* graph_;
    std::shared_ptr<const core::Assessment> assessment_; // that the faults refer to
    std::vector<TopicFault> faults_;
    std::optional<TopicAmount> amount_; // by that assessment
    bool isExpanded_ = false;
    bool isLookingUp_ = false;
};

} // namespace ui
