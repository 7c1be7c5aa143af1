#pragma once
// A partition on all its brokers, one row each, and below them either the plan that restores the replicas from each
// other, or the comparison with one of them. A partition without other replicas has only the comparison.

#include <memory>

#include "core/health/replicas/replica_survey.h"
#include "ui/document/view.h"
#include "ui/timeline/range_rows.h"
#include "ui/timeline/timeline_data.h"

class QStackedWidget;

namespace ui {

class ChoiceButtons;
class CompareView;
class ElidedLabel;
class HarmLegend;
class PlanView;
class RangeBar;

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
    enum Part { kPlanPart, kComparePart, kPartCount }; // of part_ and below_
    struct Loaded {
        core::SurveyedPartition survey;
        std::vector<TimelineMarker> groups;
        std::vector<QString> dirs; // by replica, as for Document::openPartition()
    };
    void load();
    void refresh();
    std::vector<RangeRows::Row> rowsOfReplicas() const;
    void addUnreadBrokers(std::vector<RangeRows::Row>& rows) const;
    QString hintText(std::ptrdiff_t shownCopies, bool hasDamage) const;
    QString roleOf(const core::ReplicaState& state) const;
    QString sourceOf(const ValueRange& range) const;

    std::shared_ptr<const Loaded> loaded_;
    bool stale_ = true;
    bool loading_ = false;
    QWidget* top_;
    HarmLegend* legend_;
    ElidedLabel* hint_;
    ChoiceButtons* part_;
    RangeRows* rows_;
    RangeBar* range_;
    QStackedWidget* below_;
    PlanView* plan_;
    CompareView* compare_;
};

} // namespace ui
