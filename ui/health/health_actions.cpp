// What the keys and menus of the Health page do. Nearly all of it is about the chosen finding.

#include <QApplication>
#include <QContextMenuEvent>
#include <QFileDialog>
#include <QMenu>

#include <algorithm>

#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "core/remedy/repair/record_choice.h"
#include "core/report/indexes/index_health.h"
#include "core/report/ticket/finding_list.h"
#include "ui/details/absence_panel.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/health/finding_detail.h"
#include "ui/health/health_filter.h"
#include "ui/health/health_view.h"
#include "ui/health/problem_pane.h"
#include "ui/records/record_actions.h"
#include "ui/report/report_work.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/language.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

void HealthView::connectActions()
{
    ActionRegistry& actions = context_.actions;
    const auto hasProblem = [this] { return context_.document.partition() != nullptr && !rows_.problems.empty(); };
    // Steps also while another page is in front: what holds the pages is visible then, this view is not.
    QWidget* const owner = parentWidget() != nullptr ? parentWidget() : this;
    actions.handle(
        QStringLiteral("go.nextProblem"), owner, [this] { stepProblem(1); }, hasProblem);
    actions.handle(
        QStringLiteral("go.previousProblem"), owner, [this] { stepProblem(-1); }, hasProblem);
    actions.handle(QStringLiteral("file.export"), this, [this] { chooseExport(); });
    actions.handle(QStringLiteral("edit.filter"), this, [this] {
        const bool showsOnlyBytes = rows_.problems.size() == 1 && detail_->showsRows() && filter_->isHidden();
        if (showsOnlyBytes) {
            context_.pages.show(QStringLiteral("bytes"));
            context_.pages.find({});
        } else {
            startFilter();
        }
    });
    actions.handle(
        QStringLiteral("edit.copy"), this, [this] { copyFindings(rows_.rowMatesOf(chosen_->finding)); },
        [this] { return chosen_ && isAncestorOf(QApplication::focusWidget()); });

    for (ProblemList* const list : {problems_, notes_}) {
        connect(&list->table(), &RowTable::clicked, this, [this] {
            if (chosen_) { // another page may have selected something else since
                chooseSpot(*chosen_);
            }
        });
        connect(list, &ProblemList::rowEntered, this, &HealthView::goToPlace);
        connect(ItemMenu::of(&list->table()), &ItemMenu::aboutToShow, this,
                [this](QMenu* menu) { addFindingActions(*menu); });

        // A table would search for a letter or digit, and move from cell to cell.
        onKey(&list->table(), [this](const QKeyEvent& key) {
            const bool isForPage = key.key() == Qt::Key_Left || key.key() == Qt::Key_Right ||
                                   (key.key() >= Qt::Key_0 && key.key() <= Qt::Key_Z);
            if (isForPage) {
                QKeyEvent copy(key.type(), key.key(), key.modifiers(), key.text());
                QCoreApplication::sendEvent(this, &copy);
            }
            return isForPage;
        });
    }

    connect(detail_->problemPane(), &ProblemPane::recordsWanted, this, &HealthView::showRecords);
    connect(detail_->problemPane(), &ProblemPane::bytesWanted, this, &HealthView::showBytes);
    connect(detail_->problemPane(), &ProblemPane::stepWanted, this, &HealthView::stepPlace);
}

void HealthView::keyPressEvent(QKeyEvent* event)
{
    const bool isPlain = (event->modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier)) == Qt::NoModifier;
    switch (isPlain && chosen_ ? event->key() : 0) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (hasFocus()) { // otherwise a button has passed it on
            goToPlace();
        }
        break;
    case Qt::Key_Left:
        stepPlace(-1);
        break;
    case Qt::Key_Right:
        stepPlace(1);
        break;
    case Qt::Key_P:
        planChosen();
        break;
    case Qt::Key_B:
        showBytes();
        break;
    case Qt::Key_C:
        copyFindings(rows_.rowMatesOf(chosen_->finding));
        break;
    default:
        View::keyPressEvent(event);
    }
}

void HealthView::contextMenuEvent(QContextMenuEvent* event)
{
    QMenu* const menu = newPopupMenu(this);
    addRareActions(*menu);
    menu->popup(event->globalPos());
}

void HealthView::startFilter()
{
    filter_->start();
    showParts();
}

void HealthView::addRareActions(QMenu& more)
{
    addFindingActions(more);
    more.addSeparator();
    more.addAction(tr("Filter and Group Findings"), this, &HealthView::startFilter);
    more.addAction(tr("Copy All Findings"), this, [this] { copyFindings(rows_.listed()); });
    more.addAction(tr("Export Findings…"), this, &HealthView::chooseExport);
}

void HealthView::addFindingActions(QMenu& menu)
{
    const std::shared_ptr<const core::Finding> finding = detail_->choice().finding;
    if (finding == nullptr) {
        return;
    }

    addSwitch(menu, tr("All Facts"), detail_->showsFacts(), this, [this](bool on) { detail_->setShowsFacts(on); });
    menu.addAction(tr("Explain"), this, [this, finding] { showHelp(this, QString::fromStdString(finding->id)); });
    if (const core::CheckRow* const row = core::findRow(finding->id); row != nullptr && row->lesson > 0) {
        menu.addAction(tr("See It Happen in Lesson %1").arg(row->lesson), this,
                       [this, row] { showHelp(this, QStringLiteral("lesson:%1").arg(row->lesson)); });
    }
    menu.addAction(tr("Show on the Timeline"), this, &HealthView::showOnTimeline);
    if (!finding->file.empty()) {
        menu.addAction(tr("Show in Bytes"), this, &HealthView::showBytes);
    }

    menu.addSeparator();
    if (canPlanChosen()) {
        menu.addAction(tr("Show Plan"), this, &HealthView::planChosen);
    }
    if (detail_->needsAnotherCopy()) {
        menu.addAction(addCopyLabel(context_.document), this, [this] { askForReplica(context_); });
    }
    if (const core::RecordChoice records = detail_->records(); !records.offsets.empty()) {
        menu.addAction(tr("Export Records…"), this, [this, records] { exports_->exportChoice(records); });
    }

    menu.addSeparator();
    const core::CaseFixes fixes = core::fixesOf(context_.checks.assessment().get());
    menu.addAction(tr("Copy Finding"), this, [finding, fixes] { copyText(asPlainText(*finding, fixes)); });
    menu.addAction(tr("Copy as JSON"), this, [finding, fixes] {
        copyText(QString::fromStdString(core::findingsJson(std::vector{*finding}, fixes)));
    });
    if (!commandOf(*finding).isEmpty()) {
        menu.addAction(tr("Copy Command"), this, [finding] { copyText(commandOf(*finding)); });
    }
}

/// It goes round.
void HealthView::stepProblem(int direction)
{
    const auto count = static_cast<int>(rows_.problems.size());
    if (count == 0) {
        return;
    }
    const int current = chosen_ ? rows_.problemRowOf(chosen_->finding) : -1;
    const int beforeFirst = direction > 0 ? -1 : 0;
    const int next = ((current < 0 ? beforeFirst : current) + direction + count) % count;
    chooseSpot(next == current ? *chosen_
                               : FindingSpot{rows_.problems[static_cast<std::size_t>(next)].findings.front()});
    showOnTimeline();
}

void HealthView::stepPlace(int direction)
{
    const std::vector<FindingSpot> spots = spotsOfRow();
    const std::ptrdiff_t next = std::ranges::find(spots, chosen_) - spots.begin() + direction;
    if (next >= 0 && next < std::ssize(spots)) {
        chooseSpot(spots[static_cast<std::size_t>(next)]);
    }
}

void HealthView::showOnTimeline()
{
    if (chosen_) {
        chooseSpot(*chosen_); // another page may have selected something else since
        context_.actions.action(QStringLiteral("view.showPlace"))->trigger();
    }
}

/// A finding can name bytes, an index file, offsets, another file, or nothing that is on the disk.
void HealthView::goToPlace()
{
    const std::shared_ptr<const core::Finding> finding = detail_->choice().finding;
    if (finding == nullptr) {
        return;
    }
    showOnTimeline();

    const Selection selected = context_.selection.current();
    const bool namesBytes = selected.length > 0;
    if (core::indexFileOf(finding->file) && !namesBytes && !finding->has(core::Trait::MissingRecords)) {
        context_.pages.show(QStringLiteral("indexes"));
    } else if (selected.offset && !namesBytes) {
        context_.pages.show(QStringLiteral("log"));
    } else if (!finding->file.empty()) {
        context_.pages.show(QStringLiteral("bytes"));
    } else {
        showHelp(this, QString::fromStdString(finding->id));
    }
}

void HealthView::showBytes()
{
    if (chosen_) {
        chooseSpot(*chosen_);
        context_.pages.show(QStringLiteral("bytes"));
    }
}

/// A problem without readable records of its own leads to its place among the others.
void HealthView::showRecords()
{
    if (chosen_) {
        chooseSpot(*chosen_);
    }
    if (const core::RecordChoice records = detail_->records(); !records.offsets.empty()) {
        context_.pages.showRecords(records);
    } else {
        context_.pages.filterLog({});
    }
}

bool HealthView::canPlanChosen() const
{
    const core::Finding* const finding = chosenFinding();
    if (finding == nullptr || !core::canPlan(*finding) || !obstacleToRepair(context_.document).isEmpty()) {
        return false;
    }
    const SharedAssessment checked = context_.checks.assessment();
    return checked == nullptr || !core::awaitsAnswer(*checked, *finding);
}

void HealthView::planChosen()
{
    if (canPlanChosen()) {
        context_.pages.planFix(chosenFinding()->id);
    }
}

void HealthView::copyFindings(const std::vector<std::size_t>& numbers) const
{
    QStringList texts;
    for (const std::size_t number : numbers) {
        texts << asPlainText(findings_->at(number), core::fixesOf(context_.checks.assessment().get()));
    }
    copyText(texts.join(QStringLiteral("\n\n")));
}

void HealthView::chooseExport()
{
    const QString file = QFileDialog::getSaveFileName(this, tr("Export the findings"),
                                                      tr("%1 findings.md").arg(context_.document.title()),
                                                      tr("Markdown (*.md);;JSON (*.json);;CSV (*.csv)"));
    if (!file.isEmpty()) {
        exportTo(file);
    }
}

void HealthView::exportTo(const QString& file)
{
    const core::ReportLanguage language = reportLanguage(currentLanguage(), shownZone());
    const std::vector<core::Finding> findings = shownFindings();
    const core::CaseFixes& fixes = core::fixesOf(context_.checks.assessment().get());
    std::string content;
    if (file.endsWith(QLatin1String(".json"))) {
        content = core::findingsJson(findings, fixes);
    } else if (file.endsWith(QLatin1String(".csv"))) {
        content = core::findingsCsv(findings, fixes, language);
    } else {
        content = core::findingsMarkdown(findings, fixes, context_.document.title().toStdString(), language);
    }
    exportText(context_, file, {}, [content] { return content; });
}

} // namespace ui
