#pragma once
// The pages Retention, Groups and Transactions.

#include <array>

#include "ui/sheets/sheet_view.h"

namespace ui {

class ChoiceButtons;

inline constexpr auto kRetentionActions = std::to_array<ActionSpec>({
    {.id = "view.compaction",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "Co&mpaction"),
     .shortcut = "Ctrl+6",
     .needs = Needs::Partition},
    {.id = "analyse.topicSettings",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "&Topic Settings…"),
     .shortcut = "Ctrl+Shift+S",
     .needs = Needs::Partition},
});

/// Both halves of cleanup.policy: deletion and compaction.
class RetentionView : public SheetView {
    Q_OBJECT
public:
    RetentionView(const ViewContext& context, QWidget* parent);
    void showFormerPage(bool compaction) override;

private:
    Work work(const core::SheetQuery& query) override;
    void updateControls() override;

    ChoiceButtons* policy_;
    QWidget* settings_ = nullptr;
};

class TransactionsView : public SheetView {
    Q_OBJECT
public:
    TransactionsView(const ViewContext& context, QWidget* parent);

private:
    Work work(const core::SheetQuery& query) override;
    void updateControls() override;
};

class GroupsView : public SheetView {
    Q_OBJECT
public:
    using SheetView::SheetView;

private:
    Work work(const core::SheetQuery& query) override;
    void updateControls() override;
};

} // namespace ui
