#pragma once
// A partition on all its brokers, one row each, and below them its difference from one of them. A partition without
// other replicas has only the difference.

#include <memory>

#include "core/diagnosis/replica_survey/replica_survey.h"
#include "ui/document/view.h"
#include "ui/timeline/range_rows.h"
#include "ui/timeline/timeline_data.h"

namespace ui {

class CompareView;
class ElidedLabel;
class SignLegend;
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
    RangeRows& rows() const { return *rows_; }

private:
    struct Loaded {
        core::SurveyedPartition survey;
        std::vector<TimelineMarker> groups;
        std::vector<QString> dirs; // by replica, as for Document::openPartition()
    };
    void load();
    void refresh();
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
    QWidget* top_;
    SignLegend* legend_;
    ElidedLabel* hint_;
    RangeRows* rows_;
    RangeBar* range_;
    CompareView* compare_;
    RestoreBar* restore_;
};

} // namespace ui
