#pragma once
// The pages retention, groups, transactions, compaction and compare.

#include <QComboBox>

#include <array>

#include "core/report/sheets/compare_sheet.h"
#include "ui/sheets/sheet_view.h"

namespace ui {

inline constexpr auto kSettingsActions = std::to_array<ActionSpec>({
    {.id = "analyse.topicSettings",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "&Topic Settings…"),
     .shortcut = "Ctrl+Shift+S",
     .needs = Needs::Partition,
     .separator = true},
});

class RetentionView : public SheetView {
    Q_OBJECT
public:
    RetentionView(const ViewContext& context, QWidget* parent);

private:
    Work work(const core::SheetQuery& query) override { return std::bind_front(core::retentionSheet, query); }
    void updateControls() override;

    QPushButton* diskUse_ = nullptr;
    QPushButton* advice_ = nullptr;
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

class CompactionView : public SheetView {
    Q_OBJECT
public:
    CompactionView(const ViewContext& context, QWidget* parent);

private:
    Work work(const core::SheetQuery& query) override { return std::bind_front(core::compactionSheet, query); }
    void updateControls() override {}
};

class CompareView : public SheetView {
    Q_OBJECT
public:
    CompareView(const ViewContext& context, QWidget* parent);

    void compareWith(const QString& path);

private:
    struct Cache;
    Work work(const core::SheetQuery& query) override;
    void updateControls() override;
    void chooseOffset(core::Offset offset) override;
    void browse(bool folder);
    void compareWithPeer();

    QLabel* sides_;
    QComboBox* peers_;
    QLineEdit* path_;
    QPushButton* folder_ = nullptr;
    QPushButton* file_ = nullptr;
    QPushButton* next_ = nullptr;
    QString other_;
    std::shared_ptr<Cache> cache_;
};

} // namespace ui
