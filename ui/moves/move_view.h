#pragma once
// Partition moves: a tab that opens on demand from the overview.

#include <QComboBox>
#include <QFileDialog>
#include <QPushButton>
#include <QString>
#include <QWidget>

#include <memory>
#include <string>

#include "core/remedy/capacity/move.h"
#include "ui/analysis/sheet_view.h"

namespace ui {

class MoveView : public SheetView {
    Q_OBJECT

public:
    MoveView(const ViewContext& context, QWidget* parent);

    void loadAssignment(const QString& file);
    /// Saves the plan that is shown, and from then on shows its progress.
    void save(const QString& file);
    /// Shows how far the plan in this file has come. Empty: plans anew.
    void verify(const QString& file);

private:
    Work work(const core::SheetQuery& query) override;
    void updateControls() override;
    void browse(QFileDialog::AcceptMode mode, void (MoveView::*chosen)(const QString&));

    QComboBox* goal_;
    QPushButton* assignment_ = nullptr;
    QPushButton* save_ = nullptr;
    QPushButton* verify_ = nullptr;
    QPushButton* refresh_ = nullptr;
    std::string assignmentFile_;
    std::string planFile_;
    std::shared_ptr<core::MovePlan> plan_; // the worker's until the page is loaded
};

} // namespace ui
