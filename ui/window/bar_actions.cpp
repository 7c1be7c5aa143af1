#include "ui/window/bar_actions.h"

#include "ui/document/checks.h"
#include "ui/document/scan_words.h"
#include "ui/overview/partitions_view.h"
#include "ui/plan/quick_rebuild.h"
#include "ui/widgets/banner.h"
#include "ui/window/bar_content.h"
#include "ui/window/main_window.h"

namespace ui {

BarActions::BarActions(MainWindow& window, Workspace& workspace)
    : QObject(&workspace)
    , window_(window)
    , workspace_(workspace)
    , rebuild_(new QuickRebuild(workspace.context(), &workspace))
{
    const VerdictBar* const bar = window.verdictBar();
    Document& document = workspace.document();
    connect(bar, &VerdictBar::pressed, this, &BarActions::press);
    connect(bar, &VerdictBar::sourceStated, &document, &Document::setStatedSource);
    connect(bar, &VerdictBar::caseRequested, this,
            [this] { workspace_.selection().visit({}, {}, QStringLiteral("overview")); });

    connect(rebuild_, &QuickRebuild::changed, this, &BarActions::tellOfRebuild);
    connect(&Checks::of(document), &Checks::verdictChanged, this, &BarActions::refresh);
    connect(&document.starts(), &Starts::contextChanged, this, &BarActions::refresh);
    connect(&workspace.context().preferences, &Preferences::changed, this, &BarActions::refresh);
    connect(&workspace, &Workspace::pageChanged, this, [this] {
        if (const PartitionsView* const list = window_.overview()) {
            connect(list, &PartitionsView::choiceChanged, this, &BarActions::refresh, Qt::UniqueConnection);
        }
    });
}

void BarActions::refresh()
{
    if (!workspace_.document().hasGlance()) {
        return;
    }
    BarPlace place{.page = workspace_.page()};
    if (const PartitionsView* const list = window_.overview(); list != nullptr && list->hasChosenSeveral()) {
        place.chosenPartitions = static_cast<int>(list->dirsToPlan().size());
    }
    window_.verdictBar()->setContent(barContentOf(workspace_.document(), *rebuild_, place));
}

void BarActions::press(BarWords::Button button)
{
    const PartitionsView* const list = window_.overview();
    switch (button) {
    case BarWords::Button::Plan:
        return workspace_.pages().planRepairOf(list != nullptr ? list->dirsToPlan() : std::vector<std::string>());
    case BarWords::Button::Rebuild:
        rebuild_->start(rebuild_->offerForAll().ids);
        return workspace_.showPage(QStringLiteral("health")); // which shows what has changed, and offers to undo it
    case BarWords::Button::ShowFix:
        return list != nullptr ? workspace_.showPage(QStringLiteral("overview")) : showFix();
    case BarWords::Button::CheckAgain:
        return checkAgain();
    case BarWords::Button::NextExercise:
        emit window_.nextExerciseRequested({exerciseAfter(workspace_.document().path())});
        return;
    case BarWords::Button::None:
        return;
    }
}

void BarActions::showFix()
{
    workspace_.showPage(QStringLiteral("health"));
    if (const core::Finding* const cause = leadingFinding(workspace_.document())) {
        workspace_.navigator().goToFinding(*cause);
    }
}

void BarActions::checkAgain()
{
    Document& document = workspace_.document();
    if (!ScanWords::notChecked(document).isEmpty()) {
        Checks::of(document).start(); // what it has read is not read again
    } else {
        document.reload();
    }
}

/// The bar and Health show a success. Only a failure needs a message, which goes with the next attempt.
void BarActions::tellOfRebuild()
{
    const QString id = QStringLiteral("rebuild");
    if (rebuild_->hasFailed()) {
        window_.banner()->tell([this, id] { return Banner::Message{.id = id, .text = rebuild_->outcome()}; });
    } else {
        window_.banner()->remove(id);
    }
    refresh();
}

} // namespace ui
