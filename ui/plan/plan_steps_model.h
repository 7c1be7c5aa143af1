#pragma once
// The steps of a plan by directory, a row each; behind them what was asked for and is left out, with the reason.

#include <map>
#include <memory>
#include <vector>

#include "core/change/plan.h"
#include "ui/widgets/table_model.h"

namespace ui {

/// The one entry of an offset checkpoint that a step changes.
struct CheckpointChange {
    core::Offset before = {};
    core::Offset after = {};
};
using CheckpointChanges = std::map<std::string, CheckpointChange>; // by the path of the step

class PlanStepsModel : public TableModel {
    Q_OBJECT
public:
    enum Column { kDir, kFile, kSign, kChange, kBefore, kArrow, kAfter, kColumns };

    using TableModel::TableModel;

    /// Null: no rows. With `isChoosable`, steps can be left out one by one.
    void setPlan(std::shared_ptr<const core::RepairPlan> plan, bool isChoosable = false,
                 CheckpointChanges checkpoints = {});
    void setShortensNames(bool shortens) { shortensNames_ = shortens; }
    bool isChoosable() const { return choosable_; }
    const std::vector<bool>& on() const { return on_; } // by step
    int onCount() const;
    void toggle(int row);
    /// Its index in the plan; nothing for an omission.
    std::optional<std::size_t> stepAt(int row) const;

    QVariant data(const QModelIndex& index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;

signals:
    void choiceChanged();

private:
    std::size_t rows() const override { return order_.size() + skipped_.size(); }
    int columns() const override { return kColumns; }
    Head head(int column) const override;
    QString textAt(int row, int column) const;
    QString stepText(const core::PlanStep& step, int column) const;
    QString toolTipAt(int row, int column) const;
    bool losesRecords(const core::PlanStep& step) const;

    std::shared_ptr<const core::RepairPlan> plan_;
    std::vector<std::size_t> order_; // the steps in the order of the rows
    std::vector<const core::PlanOmission*> skipped_;
    std::set<std::string> dirsWithNewLog_;
    CheckpointChanges checkpoints_;
    bool choosable_ = false;
    bool shortensNames_ = false;
    std::vector<bool> on_;
};

} // namespace ui
