#include "ui/health/health_view.h"

#include <QAction>
#include <QEvent>
#include <QFileDialog>
#include <QScrollBar>
#include <QSplitter>
#include <QStackedWidget>

#include "ui/document/shown_affected.h"
#include "core/health/catalogue/marks.h"
#include "core/health/verdict/source_question.h"
#include "core/report/indexes/index_health.h"
#include "core/report/ticket/finding_list.h"
#include "ui/document/actions.h"
#include "ui/document/change_work.h"
#include "ui/document/document.h"
#include "ui/document/extract.h"
#include "ui/document/failing_disk.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/offered_steps.h"
#include "ui/document/preferences.h"
#include "ui/document/range_cause.h"
#include "ui/document/scan_words.h"
#include "ui/document/shown_account.h"
#include "ui/document/start_words.h"
#include "ui/health/format_line.h"
#include "ui/health/health_delegate.h"
#include "ui/health/health_detail.h"
#include "ui/health/health_filter.h"
#include "ui/health/health_list.h"
#include "ui/health/health_summary.h"
#include "ui/log/record_actions.h"
#include "ui/look/banner.h"
#include "ui/look/fonts.h"
#include "ui/look/help_topic.h"
#include "ui/look/language.h"
#include "ui/look/state_page.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/plan/quick_rebuild.h"
#include "ui/report/report_work.h"

namespace ui {

namespace {

constexpr int kLateMs = 500; // progress is shown from then on

/// The steps of its incident that are left to the user. Empty for a note, and if a repair or a replica does all.
QString wordSteps(const core::Assessment& assessment, const core::Finding& finding)
{
    if (awaitsAnswer(assessment, finding)) {
        return HealthView::tr("Answer the question above first.") + u' ' + localized(assessment.question->meanwhile);
    }

    constexpr qsizetype kMostLines = 8;
    const auto isIt = [&](std::size_t i) {
        return assessment.findings[i].id == finding.id && assessment.findings[i].file == finding.file;
    };
    QStringList lines;
    for (const core::Step& step : core::isProblem(finding) ? core::stepsBeforeAnswer(assessment) : std::vector<core::Step>()) {
        const bool serves = std::ranges::any_of(step.incidents, [&](std::size_t incident) {
            return std::ranges::any_of(assessment.incidents[incident].findings, isIt);
        });
        if (serves && step.repair == nullptr && !step.isShared() && !step.takesCopy) {
            lines << localized(core::sentenceOf(step)) << QString::fromStdString(step.command);
        }
    }
    lines.removeIf([&](const QString& line) { return line.isEmpty() || line == commandOf(finding); });
    return lines.mid(0, kMostLines).join(u'\n');
}

} // namespace

HealthView::HealthView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , model_(new FindingModel(this))
    , list_(new FindingList(*model_, this))
    , detail_(new FindingDetail(context, this))
    , strip_(new Banner(this))
    , changed_(new Banner(this))
    , filter_(new HealthFilter(this))
    , state_(new StatePage(this))
    , rows_(new QWidget(this))
    , stack_(new QStackedWidget(this))
    , split_(new QSplitter(Qt::Vertical, this))
    , formats_(new FormatLine(context, this))
    , exports_(new RecordActions(context, this))
    , summary_(new HealthSummary(context, *exports_, split_))
{
    setObjectName(QStringLiteral("health"));
    layColumn(rows_, {new FindingCaptions(rows_), {list_, 1}});
    list_->setMinimumHeight(FindingDelegate::rowHeight());
    stack_->addWidget(detail_);
    stack_->addWidget(state_);
    stack_->setMinimumHeight(scaled(60));
    split_->addWidget(summary_);
    split_->addWidget(rows_);
    split_->addWidget(stack_);
    split_->setChildrenCollapsible(false);
    split_->setStretchFactor(split_->indexOf(stack_), 1);
    layColumn(this, {filter_, {split_, 1}, formats_, strip_});
    changed_->overlayParent(strip_);
    connect(formats_, &FormatLine::loadedChanged, this, &View::loadedChanged);
    connect(split_, &QSplitter::splitterMoved, this, [this] { splitByUser_ = true; });
    connect(list_, &FindingList::heightChanged, this, &HealthView::fitList);
    onEvent(split_, {QEvent::Resize, QEvent::Show}, [this] { QTimer::singleShot(0, this, &HealthView::fitList); });
    changed_->setObjectName(QStringLiteral("health.changed"));
    setFocusProxy(list_);
    setFocusPolicy(Qt::ClickFocus); // the page hands the focus on to the list

    Document& document = context_.document;
    const ShownAccount& account = ShownAccount::of(document);
    const auto takeAccount = [this, &account, &document] {
        model_->setAccount(account.account(),
                           hasSingleReplica(document) ? OtherCopies::BackupOnly : OtherCopies::ReplicaOrBackup,
                           ShownAffected::of(document).ofReplica());
    };
    takeAccount();
    connect(&account, &ShownAccount::changed, this, takeAccount);
    connect(&document, &Document::settingsReady, this, takeAccount);
    connect(&document, &Document::verdictChanged, this, takeAccount);
    connect(&document, &Document::glanceReady, this, &HealthView::refreshFindings);
    connect(&document, &Document::findingsChanged, this, &HealthView::refreshFindings);
    connect(&document, &Document::stageChanged, this, [this] {
        if (context_.document.stage() == Document::Stage::Checking && !progress_.isActive()) {
            late_ = false;
            progress_.start(kLateMs);
        }
        refreshState();
        refreshDetail();
        fitList();
        emit loadedChanged();
    });
    connect(&document, &Document::assessed, this, &HealthView::refreshDetail);
    connect(&document, &Document::assessed, this, &View::loadedChanged);
    connect(&progress_, &QTimer::timeout, this, [this] {
        late_ = true;
        progress_.stop();
        refreshState();
    });
    connect(&context_.selection, &SelectionModel::changed, this, &HealthView::followSelection);
    connect(&context_.preferences, &Preferences::changed, this, &HealthView::applyFilter);
    connect(filter_, &HealthFilter::changed, this, &HealthView::applyFilter);
    connect(filter_, &HealthFilter::finished, this, [this] { list_->setFocus(Qt::OtherFocusReason); });
    connect(list_, &FindingList::chosen, this, &HealthView::choose);
    connect(list_, &FindingList::detailWanted, detail_, &FindingDetail::enter);
    connect(list_, &FindingList::planWanted, this, &HealthView::plan);
    connect(list_, &FindingList::bytesWanted, this, &HealthView::showBytes);
    connect(detail_, &FindingDetail::bytesWanted, this, &HealthView::showBytes);
    connect(detail_, &FindingDetail::planWanted, this, &HealthView::plan);
    rebuild_ = new QuickRebuild(context, this);
    connect(detail_, &FindingDetail::rebuildWanted, this, [this] {
        if (const auto finding = model_->finding(list_->currentIndex());
            finding != nullptr && rebuild_->allows(*finding)) {
            rebuild_->start({finding->id});
        }
    });
    connect(rebuild_, &QuickRebuild::changed, this, &HealthView::refreshOutcome);
    connect(summary_, &HealthSummary::loadedChanged, this, &View::loadedChanged);
    connect(summary_, &HealthSummary::changed, this, &HealthView::makeRoomForSummary);
    connect(list_, &FindingList::flightWanted, this, &HealthView::fly);
    connect(list_, &FindingList::placeWanted, this, &HealthView::goToPlace);
    connect(detail_, &FindingDetail::loadedChanged, this, &View::loadedChanged);
    connect(detail_, &FindingDetail::recordsWanted, this, &HealthView::showRecords);
    connect(detail_, &FindingDetail::exportWanted, this, [this] { exports_->exportChoice(records_); });
    connect(detail_, &FindingDetail::placeWanted, list_, &FindingList::stepPlace);
    connectActions();
    list_->setAccessibleName(tr("Findings"));
    applyFilter();
    refreshFindings();
    makeRoomForSummary();
    onEvent(this, {QEvent::LanguageChange}, [this] {
        list_->setAccessibleName(tr("Findings"));
        refreshState();
        refreshDetail();
    });
    onEvent(this, {QEvent::Show}, [this] { list_->setFocus(Qt::OtherFocusReason); });
}

void HealthView::connectActions()
{
    ActionRegistry& actions = context_.actions;
    const auto any = [this] {
        return context_.document.partition() != nullptr && model_->nextProblem(list_->currentIndex(), 1).isValid();
    };
    // Steps also while another page is in front: what holds the pages is visible then, this view is not.
    QWidget* owner = parentWidget() != nullptr ? parentWidget() : this;
    actions.handle(
        QStringLiteral("go.nextProblem"), owner, [this] { stepProblem(1); }, any);
    actions.handle(
        QStringLiteral("go.previousProblem"), owner, [this] { stepProblem(-1); }, any);
    actions.handle(QStringLiteral("edit.filter"), this, [this] { filter_->start(); });
    actions.handle(QStringLiteral("edit.copy"), list_, [this] { list_->copySelected(); });
    actions.handle(QStringLiteral("file.export"), this, [this] { chooseExport(); });
}

bool HealthView::isLoaded() const
{
    const Document& document = context_.document;
    return (document.isAssessed() && detail_->isLoaded() && formats_->isLoaded() && summary_->isLoaded()) ||
           document.stage() == Document::Stage::Failed;
}

void HealthView::applyFilter()
{
    FindingFilter filter = filter_->filter();
    filter.normal = context_.preferences.showNormal();
    relist([&] {
        model_->setGroupBy(filter_->groupBy());
        model_->setFilter(filter);
    });
}

void HealthView::refreshFindings()
{
    relist([this, &document = context_.document] { // above a partition, the verdict is about other findings
        model_->setFindings(document.findings(),
                            document.isLogDir() ? std::vector<core::Incident>() : document.verdict().incidents);
    });
}

/// Keeps the selection and the scroll position while `change` resets the model.
void HealthView::relist(const std::function<void()>& change)
{
    const auto before = model_->finding(list_->currentIndex());
    const int scrolled = list_->verticalScrollBar()->value();
    const QSet<QString> selected = list_->selectedKeys();
    updating_ = true;
    change();
    const QModelIndex kept = before != nullptr ? model_->find(before->id, before->dir, before->file) : QModelIndex();
    list_->showRow(kept);
    list_->verticalScrollBar()->setValue(scrolled);
    updating_ = false;
    followSelection(context_.selection.current(), nullptr);
    if (selected.size() > 1) {
        list_->selectKeys(selected);
    }
    refreshState();
    fitList();
    context_.actions.refresh();
}

void HealthView::followSelection(const Selection& current, QObject* origin)
{
    if (origin == this || updating_) {
        return;
    }
    QModelIndex target;
    if (!current.finding.isEmpty()) {
        target = model_->find(current.finding.toStdString(), encodedName(current.dir), encodedName(current.file));
    }
    updating_ = true;
    if (target.isValid()) {
        if (const std::optional<std::size_t> place = core::placeAt(*model_->finding(target), current.pos)) {
            model_->setPlace(target, *place);
        }
        if (target != list_->currentIndex()) {
            list_->showRow(target);
        }
    } else if (!list_->currentIndex().isValid() && !followUpLeads()) {
        list_->showRow(model_->firstProblem());
    }
    updating_ = false;
    refreshDetail();
}

void HealthView::choose(const QModelIndex& current)
{
    refreshDetail();
    if (updating_) {
        return;
    }
    if (const auto finding = model_->finding(current)) {
        context_.selection.select(selectionOf(*finding, model_->place(current), context_.document.findings()), this);
    }
}

void HealthView::stepProblem(int step)
{
    const QModelIndex next = model_->nextProblem(list_->currentIndex(), step);
    if (!next.isValid()) {
        return;
    }
    if (next == list_->currentIndex()) {
        choose(next); // the only one: back to its place
    } else {
        list_->showRow(next);
    }
    fly();
}

void HealthView::fly()
{
    context_.actions.action(QStringLiteral("view.showPlace"))->trigger();
}

/// A finding can name bytes, an index file, offsets, another file, or nothing that is on the disk.
void HealthView::goToPlace()
{
    const QModelIndex current = list_->currentIndex();
    const auto finding = model_->finding(current);
    if (finding == nullptr) {
        return;
    }
    choose(current);
    fly();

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

/// The list takes the rows that it has, as long as the place keeps enough room.
void HealthView::fitList()
{
    constexpr int kPlaceHeight = 300;
    constexpr int kNoteHeight = 230;
    const bool hasDetail = stack_->currentWidget() == detail_;
    const bool summaryLeads = !summary_->isHidden() && !model_->hasProblem();
    stack_->setHidden(summaryLeads && !hasDetail && filter_->isHidden());

    // Beside a problem, the summary has only a line for each follow-up. It arrives last, so it must not push the list.
    if (const int place = model_->hasProblem() ? split_->count() - 1 : 0; split_->indexOf(summary_) != place) {
        split_->insertWidget(place, summary_);
    }
    const int brief = summaryLeads ? 0 : std::min(summary_->contentHeight(), split_->height() / 5);
    const int total = split_->height() - (brief > 0 ? brief + split_->handleWidth() : 0);
    const int leastRows = total < scaled(kPlaceHeight) ? 1 : 2;
    const auto* const above = rows_->findChild<FindingCaptions*>();
    const int captions = above->isHidden() ? 0 : above->height();
    int room = total - stack_->minimumHeight();
    if (model_->hasProblem()) {
        room = std::min(total / 2, total - scaled(kPlaceHeight));
    } else if (hasDetail || summaryLeads) {
        room = total - scaled(kNoteHeight);
    }
    const int most = std::max(leastRows * FindingDelegate::rowHeight(), room - captions);
    const int height = captions + std::min(most, list_->contentHeight(most));
    if (splitByUser_) {
        return;
    }

    split_->refresh(); // a part that was just shown has no handle yet
    const int rest = std::max(1, total - height - split_->handleWidth());
    if (summaryLeads) {
        const int below = hasDetail ? std::min(scaled(kNoteHeight), rest - summary_->minimumHeight()) : 0;
        split_->setSizes({rest - below - (hasDetail ? split_->handleWidth() : 0), height, below});
    } else {
        split_->setSizes(model_->hasProblem() ? QList{height, rest, brief} : QList{brief, height, rest});
    }
}

bool HealthView::followUpLeads() const
{
    return summary_->hasFollowUps() && !model_->hasProblem();
}

/// The notes that a repair leaves say less than its follow-up, so none is shown until the user chooses it.
void HealthView::makeRoomForSummary()
{
    list_->setNotesFolded(summary_->hasFollowUps());
    if (followUpLeads()) {
        list_->selectionModel()->clear();
        refreshDetail();
    }
    refreshOutcome();
    refreshState();
    fitList();
}

void HealthView::refreshOutcome()
{
    const bool isOnCard = !rebuild_->hasFailed() && summary_->offersUndoOf(rebuild_->journal());
    changed_->replace({.text = isOnCard ? QString() : rebuild_->outcome(),
                       .button = rebuild_->canUndo() ? tr("Undo") : QString(),
                       .press = [this] { rebuild_->undo(); },
                       .stays = true,
                       .warning = rebuild_->hasFailed()});
}

/// A problem without readable records of its own leads to its place among the others.
void HealthView::showRecords()
{
    choose(list_->currentIndex());
    if (const RecordChoice records = records_; !records.offsets.empty()) {
        context_.pages.showRecords(records);
    } else {
        context_.pages.filterLog({});
    }
}

QString HealthView::reasonAgainstPlan() const
{
    if (!context_.document.glance().opened.directory->diskPath()) {
        return context_.document.glance().opened.archive != nullptr
                   ? archiveRefusalText(context_.document.glance().opened)
                   : tr("Open the partition directory to repair it.");
    }
    return isOnFailingDisk(context_.document) ? failingDiskText() : QString();
}

void HealthView::plan()
{
    const auto finding = model_->finding(list_->currentIndex());
    if (finding != nullptr && canPlan(*finding) && reasonAgainstPlan().isEmpty()) {
        context_.pages.planFix(finding->id);
    }
}

void HealthView::showBytes()
{
    const QModelIndex current = list_->currentIndex();
    if (model_->finding(current) != nullptr) {
        choose(current);
        context_.pages.show(QStringLiteral("bytes"));
    }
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
    const core::ReportLanguage language = reportLanguage(currentLanguage());
    const std::vector<core::Finding> findings = model_->shownFindings();
    std::string content;
    if (file.endsWith(QLatin1String(".json"))) {
        content = core::findingsJson(findings);
    } else if (file.endsWith(QLatin1String(".csv"))) {
        content = core::findingsCsv(findings, language);
    } else {
        content = core::findingsMarkdown(findings, context_.document.title().toStdString(), language);
    }
    exportText(context_, file, {}, [content] { return content; });
}

void HealthView::refreshDetail()
{
    const QModelIndex current = list_->currentIndex();
    const auto finding = model_->finding(current);
    const SharedAssessment checked = context_.document.assessment();
    const bool plannable = finding != nullptr && canPlan(*finding);
    FindingDetail::Offers offers{.rebuild = finding != nullptr && rebuild_->allows(*finding),
                                 .obstacle = plannable ? reasonAgainstPlan() : QString()};
    const bool barHasPlan =
        checked != nullptr && !onlyRebuilds(*checked) &&
        (!repairSteps(*checked, core::isProblem).empty() || !partitionsNeedingReplica(*checked).empty());
    offers.plan =
        plannable && offers.obstacle.isEmpty() && checked != nullptr && (!barHasPlan || !core::isProblem(*finding));
    if (finding != nullptr && checked != nullptr && awaitsAnswer(*checked, *finding)) {
        offers = {};
    }
    records_ = finding != nullptr && checked != nullptr ? recordsOfProblem(*checked, *finding) : RecordChoice();
    offers.records = !records_.offsets.empty();
    detail_->setFinding(*model_, current,
                        finding != nullptr && checked != nullptr ? wordSteps(*checked, *finding) : QString(), offers);
    setHelpTopic(this, finding == nullptr ? QString() : QString::fromStdString(finding->id));
    QWidget* const below = finding != nullptr ? static_cast<QWidget*>(detail_) : state_;
    if (stack_->currentWidget() != below) {
        stack_->setCurrentWidget(below);
        fitList();
    }
}

void HealthView::refreshState()
{
    const Document& document = context_.document;
    const bool checking = document.stage() == Document::Stage::Checking;
    if (!checking) {
        progress_.stop();
    }
    // The window's own banner says what is not checked in a file that is read on its own.
    const bool alone = document.hasGlance() && !document.glance().opened.takenAs.empty() &&
                       !document.glance().opened.file.empty() && document.coverage().unreadable.empty();
    const bool open = document.stage() == Document::Stage::Ready && document.partition() != nullptr &&
                      !document.verdict().complete && !alone;
    const bool failed = open && !document.coverage().isComplete(); // otherwise reading again would answer nothing
    const bool partial =
        document.stage() == Document::Stage::Ready && !failed && document.depth() != core::Depth::Decode;
    Banner::Message unknown{.stays = true, .warning = failed};
    unknown.press = [&opened = context_.document, failed] {
        if (failed && isOnFailingDisk(opened)) {
            opened.reload(); // a check alone would not try the failed pages again
            return;
        }
        opened.check(failed ? opened.depth() : core::Depth::Decode);
    };
    if (open && ScanWords::notChecked(document).isEmpty()) { // the verdict bar tells of a stop
        constexpr std::size_t kMostListed = 10;
        const std::span gaps(document.verdict().notChecked);
        unknown.text = paragraphOf(localizedAll(gaps.first(std::min(gaps.size(), kMostListed))));
        unknown.button = failed ? tr("Try again") : partial ? tr("Check records") : QString();
    } else if (partial) {
        unknown.text = tr("Batch headers and checksums were checked; records have not been decoded yet.");
        unknown.button = tr("Check records");
    }
    strip_->replace(std::move(unknown));
    filter_->setCounts(model_->shownCount(), model_->allCount());
    // Notes alone wait for the end of the check, because the list of what was verified then comes above them.
    const bool isListDue = document.stage() == Document::Stage::Ready || model_->firstProblem().isValid();
    rows_->setVisible(model_->shownCount() > 0 && isListDue);
    rows_->findChild<FindingCaptions*>()->setVisible(model_->firstProblem().isValid());
    const auto segments = static_cast<int>(document.partition() != nullptr ? document.partition()->segments.size() : 0);
    const auto checked = document.assessment();
    QString sentence;
    if (model_->shownCount() == 0 && !filter_->isHidden() && model_->allCount() > 0) {
        sentence = tr("No finding matches the filter.");
    } else if (checked != nullptr && !failed && !checked->verdict.problem.severity && !summary_->listsVerified()) {
        const core::CheckScanned& scanned = checked->scanned;
        sentence = scanned.records > 0 && !partial
                       ? tr("%Ln segment(s), %1 records read.", nullptr, segments).arg(formatCount(scanned.records))
                       : tr("%Ln segment(s), %1 batches read.", nullptr, segments).arg(formatCount(scanned.batches));
        sentence = model_->allCount() == 0 ? tr("No findings. %1").arg(sentence) : sentence;
    } else if (checking && late_ && !isListDue) {
        sentence = tr("Nothing found so far.");
    }
    state_->setState(sentence.isEmpty() ? ScanWords::notChecked(document) : sentence, {});
}

} // namespace ui
