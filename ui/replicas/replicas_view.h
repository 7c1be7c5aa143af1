#pragma once
// A partition on all its brokers, one row each, and below them its difference from one of them, or on request the plan
// that restores the replicas from each other. A partition without other replicas has only the difference.

#include <memory>

#include "core/health/replicas/replica_survey.h"
#include "ui/document/view.h"
#include "ui/timeline/range_rows.h"
#include "ui/timeline/timeline_data.h"

class QPushButton;
class QStackedWidget;

namespace ui {

class CompareView;
class ElidedLabel;
class HarmLegend;
class PlanView;
class RangeBar;
class RestoreBar;

inline constexpr auto kReplicasActions = std::to_array<ActionSpec>({
    {.id = "view.compare",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "Compare &with a Replica"),
     .shortcut = "Ctrl+Shift+D",
     .needs = Needs::Partition},
});

class ReplicasView : public View {
    Q_OBJECT
public:
    ReplicasView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override;
    void showFormerPage(bool compares) override;
    RangeRows& rows() const { return *rows_; }
    PlanView& plan() const { return *plan_; }

private:
    struct Loaded {
        core::SurveyedPartition survey;
        std::vector<TimelineMarker> groups;
        std::vector<QString> dirs; // by replica, as for Document::openPartition()
    };
    void load();
    void refresh();
    void showPlan(bool shows);
    void refreshRestore();
    void planRestore();
    std::vector<RangeRows::Row> rowsOfReplicas() const;
    void addUnreadBrokers(std::vector<RangeRows::Row>& rows) const;
    QString hintText(std::ptrdiff_t shownCopies, bool hasDamage) const;
    QString roleOf(const core::ReplicaState& state) const;
    QString sourceOf(const ValueRange& range) const;

    std::shared_ptr<const Loaded> loaded_;
    bool stale_ = true;
    bool loading_ = false;
    bool showsPlan_ = false;
    QWidget* top_;
    HarmLegend* legend_;
    ElidedLabel* hint_;
    QPushButton* part_; // changes between the difference and the plan
    RangeRows* rows_;
    RangeBar* range_;
    QStackedWidget* below_;
    PlanView* plan_;
    CompareView* compare_;
    RestoreBar* restore_;
};

} // namespace ui
