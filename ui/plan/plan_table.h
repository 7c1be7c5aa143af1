#pragma once
// The table of the answer on the plan page, with a check box that takes each partition into the repair.

#include <QWidget>

#include "core/diagnosis/answer/loss_table.h"

namespace ui {

class ProblemList;

class PlanTable : public QWidget {
    Q_OBJECT
public:
    explicit PlanTable(QWidget* parent);

    /// Hides itself without rows. The total is of those that are not left out.
    void setRows(const std::vector<core::LossRow>& rows, const std::set<std::string>& leftOut);
    ProblemList& list() const { return *list_; }

signals:
    void toggled(const std::string& partition, bool isRepaired);

private:
    ProblemList* list_;
};

} // namespace ui
