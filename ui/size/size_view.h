#pragma once
// The Size page: why a partition is as big as it is, and when it shrinks. It reads the document, runs the jobs while
// the page is visible, and feeds their results to the panels and to the timeline.

#include <QPointer>
#include <QTimer>

#include <array>
#include <memory>

#include "core/report/size/size_lines.h"
#include "ui/document/view.h"

class QBoxLayout;
class QLabel;
class QScrollArea;

namespace ui {

class ContentPanel;
class LinkButton;
class SectionHeader;
class SegmentTables;
class SizeLinesView;
class TrialPanel;

inline constexpr auto kSizeActions = std::to_array<ActionSpec>({
    {.id = "view.retention",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "&Retention"),
     .shortcut = "Ctrl+4",
     .needs = Needs::Partition},
    {.id = "view.compaction",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "Co&mpaction"),
     .shortcut = "Ctrl+6",
     .needs = Needs::Partition},
    {.id = "analyse.topicSettings",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "&Topic Settings…"),
     .shortcut = "Ctrl+Shift+S",
     .needs = Needs::Partition},
});

class SizeView : public View {
    Q_OBJECT
public:
    SizeView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override;
    /// Brings "When it shrinks" into sight.
    void showFormerPage(bool shrinking) override;
    void addRareActions(QMenu& more) override;
    /// For a lesson on retention or compaction.
    void hideContent();

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeShrinkColumn();
    void arrange();
    void paintGround();
    void showTables(bool shows);

    void invalidate();
    void load();
    void takeOutlook(const core::Result<core::SizeOutlook>& result);
    void runTrial();
    void takeOutcome(const core::Result<core::TrialOutcome>& result);
    void showProgress();
    void refresh();

    QWidget* page_;
    QScrollArea* scroll_;
    QLabel* headline_;
    ContentPanel* content_;
    QWidget* shrinking_;
    SectionHeader* shrinkHeader_;
    QLabel* policy_;
    SizeLinesView* retention_;
    SizeLinesView* compaction_;
    LinkButton* tablesLink_;
    TrialPanel* trial_;
    QBoxLayout* columns_ = nullptr;
    QBoxLayout* outlookPanels_ = nullptr; // `shrinking_` and `trial_`
    SegmentTables* tables_ = nullptr;     // made on first use
    QPointer<QWidget> scrollTarget_;      // stays at the top while the page fills, until the user scrolls

    std::shared_ptr<const core::SizeOutlook> outlook_;
    std::shared_ptr<const core::TrialOutcome> outcome_;
    QTimer progress_;   // active while the partition is read
    bool stale_ = true; // a read is needed, and has not begun
    bool isTrying_ = false;
};

} // namespace ui
