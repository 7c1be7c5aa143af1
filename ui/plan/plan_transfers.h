#pragma once
// The batches that a plan copies between replicas, each range with the proof that it belongs there.

#include <QTreeWidget>

#include "ui/plan/plan_work.h"

namespace ui {

class PlanTransfers : public QTreeWidget {
    Q_OBJECT
public:
    explicit PlanTransfers(QWidget* parent);

    /// Also lists what the plan leaves out.
    void setPlan(const PlannedRepair& planned);

private:
    void refresh();

    std::vector<core::CopiedBatches> transfers_;
    std::vector<core::PlanOmission> omissions_;
};

} // namespace ui
