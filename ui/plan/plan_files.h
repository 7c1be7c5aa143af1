#pragma once
// The table of the files that a plan changes, by directory, each with its size before and after.

#include "ui/plan/plan_steps_model.h"
#include "ui/widgets/row_table.h"

namespace ui {

class PlanFiles : public RowTable {
    Q_OBJECT
public:
    explicit PlanFiles(QWidget* parent);

    PlanStepsModel& steps() const { return *steps_; }
    QSize sizeHint() const override { return minimumSizeHint(); }
    QSize minimumSizeHint() const override;

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitColumns();

    PlanStepsModel* steps_;
};

} // namespace ui
