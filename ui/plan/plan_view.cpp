// The plan page: what it shows of the document, and what its buttons do.

#include "ui/plan/plan_view.h"

#include <QDropEvent>
#include <QLineEdit>
#include <QMenu>
#include <QProgressBar>

#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "ui/bytes/diff_panel.h"
#include "ui/document/change_work.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/open_question.h"
#include "ui/document/preferences.h"
#include "ui/plan/kept_copies.h"
#include "ui/plan/plan_files.h"
#include "ui/plan/plan_page.h"
#include "ui/plan/plan_strips.h"
#include "ui/plan/plan_table.h"
#include "ui/plan/plan_topic_id.h"
#include "ui/records/record_actions.h"
#include "ui/records/step_export.h"
#include "ui/widgets/dragged_paths.h"
#include "ui/widgets/error_words.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kRecheckMs = 1000; // a broker may start, files may change

} // namespace

PlanView::PlanView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , page_(new PlanPage(this))
    , exports_(new RecordActions(context, this))
{
    setObjectName(QStringLiteral("plan"));
    setFocusPolicy(Qt::ClickFocus); // the page hands the focus on to its proxy
    setAcceptDrops(true);
    layColumn(this, {page_});
    buildBytesPane();

    connect(page_, &PlanPage::chosen, this, &PlanView::choose);
    connect(&page_->table(), &PlanTable::toggled, this, &PlanView::setRepaired);
    connect(page_, &PlanPage::pressed, this, &PlanView::press);
    connect(&page_->topicId(), &PlanTopicId::chosen, this, &PlanView::takeTopicId);
    connect(&page_->files().steps(), &PlanStepsModel::choiceChanged, this, &PlanView::checkOutcome);

    auto* const more = new QMenu(this);
    connect(more, &QMenu::aboutToShow, this, [this, more] {
        more->clear();
        addRareActions(*more);
    });
    page_->more().setMenu(more);
    connect(ItemMenu::of(&page_->files()), &ItemMenu::aboutToShow, this, [this](QMenu* menu) {
        menu->addSeparator();
        addRareActions(*menu);
    });

    recheck_.setInterval(kRecheckMs);
    connect(&recheck_, &QTimer::timeout, this, &PlanView::checkNow);
    connectDocument();
    connectActions();
    startAnew();
    onEvent(this, {QEvent::LanguageChange}, [this] {
        if (failureOfChange_) {
            wordFailureOfChange();
        } else if (state() == State::Failed) { // the reason is kept in words
            makePlan();
        }
    });
    afterRestyle(this, [this] {
        page_->strips().setPlaces(placesOf(facts_.planned));
        refresh();
    });
}

void PlanView::buildBytesPane()
{
    bytes_ = new DiffPanel(context_.document, page_);
    bytes_->hide();
    bytes_->offerPin(context_);
    QToolButton* const close = newIconButton(bytes_, "close", "plan.hideBytes", [this] { leave(); });
    onEvent(close, {QEvent::Polish, QEvent::LanguageChange}, [close] { setName(close, tr("Close")); });
    bytes_->toolbar().addWidget(close);
    page_->addPane(bytes_);

    connect(&bytes_->view(), &DiffView::changed, this, &View::loadedChanged, Qt::QueuedConnection);
    connect(&page_->files(), &RowTable::rowEntered, this, &PlanView::showBytes);
    connect(&page_->files(), &RowTable::rowChosen, this, &PlanView::loadStep);
}

void PlanView::connectDocument()
{
    Document& document = context_.document;
    connect(&context_.pages, &Pages::repairRequested, this, &PlanView::startAnew);
    connect(&context_.pages, &Pages::copiesGiven, this, &PlanView::addCopies);
    connect(&document, &Document::glanceReady, this, &PlanView::takeGlance);
    connect(&document, &Document::filesChanged, this, &PlanView::checkNow);
    connect(&context_.preferences, &Preferences::changed, this, &PlanView::checkNow); // of the backup folder

    // Queued, so that the check for the new choices has begun.
    for (const auto chosen : {&Document::settingsChanged, &Document::settingsReady}) {
        connect(&document, chosen, this, &PlanView::takeSettings, Qt::QueuedConnection);
    }
    connect(&document.starts(), &Starts::contextChanged, this, &PlanView::takeSettings, Qt::QueuedConnection);
    const auto goOn = [this] { waiting_ ? makePlan() : refresh(); };
    connect(&document, &Document::stageChanged, this, goOn, Qt::QueuedConnection);
    connect(&context_.checks, &Checks::assessed, this, goOn, Qt::QueuedConnection);

    connect(&context_.jobs, &Jobs::finished, this, &View::loadedChanged, Qt::QueuedConnection);
    connect(&context_.jobs, &Jobs::started, this, [this](JobHandle* job) {
        if (state() == State::Executing && job_.isNull()) {
            job_ = job;
            connect(job, &JobHandle::progressed, &page_->progress(), &QProgressBar::setValue);
        } else if (isRecord() && job_.isNull() && context_.jobs.isWriting()) { // an undo outdates the record
            emit context_.pages.hideRequested(objectName());
        }
    });
}

void PlanView::connectActions()
{
    ActionRegistry& actions = context_.actions;
    actions.handle(
        QStringLiteral("repair.execute"), this,
        // A key does not name the loss, so it only leads to the button that does.
        [this] { page_->content().losesRecords ? executeButton()->setFocus(Qt::ShortcutFocusReason) : execute(); },
        [this] { return facts_.canExecute() && isVisible(); });
    actions.handle(
        QStringLiteral("repair.savePlan"), this, [this] { savePlan(); }, [this] { return facts_.hasWork(); });
    actions.handle(
        QStringLiteral("edit.copyCommand"), this, [this] { press(PlanButton::CopyCommand); },
        [this] { return !facts_.command.empty() && isVisible(); });
}

bool PlanView::isLoaded() const
{
    const bool isBusy = state() == State::Planning || state() == State::Executing;
    const bool awaitsOutcome = state() == State::Ready && facts_.hasWork() && !facts_.outcome;
    return !isBusy && !awaitsOutcome && !isComparingStep_ && bytes_->view().isLoaded();
}

QPushButton* PlanView::executeButton() const
{
    return page_->button(PlanButton::Execute);
}

void PlanView::addRareActions(QMenu& more)
{
    more.addAction(tr("Show Bytes Before and After"), this, &PlanView::showBytes)->setEnabled(facts_.steps > 0);
    addSwitch(more, tr("Show Details"), page_->showsDetails(), this, [this](bool on) { page_->setShowsDetails(on); });

    if (state() == State::Ready && isStaged(way())) {
        more.addSeparator();
        more.addAction(tr("Add a Copy…"), this, &PlanView::offerCopySources);
        if (way().acceptLoss) {
            more.addAction(tr("Plan Without the Loss"), this, [this] { setAcceptsLoss(false); });
        }
        if (isOfCase(way()) && !context_.document.isLogDir()) {
            addSwitch(more, tr("Plan for the Whole Case"), wholeCase_, this, [this](bool on) {
                wholeCase_ = on;
                makePlan();
            });
        }
    }
    more.addSeparator();
    for (const char* const id : {"repair.savePlan", "repair.history"}) {
        more.addAction(context_.actions.action(QString::fromLatin1(id)));
    }
}

void PlanView::setState(State state)
{
    facts_.state = state;
    state == State::Ready ? recheck_.start() : recheck_.stop();
    refresh();
    loadStep();
}

std::set<std::string> PlanView::changedPartitions() const
{
    std::set<std::string> names;
    for (const core::RepairPlan& each : plan() != nullptr ? facts_.planned.plans() : std::span<core::RepairPlan>()) {
        names.merge(core::dirsWithChangedRecords(each));
        std::ranges::transform(each.steps, std::inserter(names, names.end()), &core::PlanStep::dir);
    }
    names.erase("");
    return names;
}

QString PlanView::subjectName() const
{
    std::set<std::string> names = changedPartitions();
    if (names.empty()) {
        names = casePartitions();
    }
    if (names.empty() && plan() != nullptr && !facts_.hasWork()) {
        std::ranges::transform(facts_.planned.summary->replicas, std::inserter(names, names.end()),
                               &core::PlanSummary::Replica::partition);
    }
    return names.empty() ? context_.document.title() : localized(core::partitionDirsPhrase(names));
}

QString PlanView::brokerName() const
{
    const Document& document = context_.document;
    const std::shared_ptr<const core::Case> subject = document.subject();
    if (!document.isLogDir() || subject == nullptr || subject->brokers().size() != 1) {
        return {};
    }
    const std::optional<std::int32_t> node = subject->brokers().front().nodeId;
    return node ? localized(core::nodesPhrase({*node})) : QString();
}

void PlanView::refresh()
{
    const Document& document = context_.document;
    facts_.subject = subjectName();
    facts_.broker = brokerName();
    const std::set<std::string> later = partitionsOfNextPlan();
    facts_.leftToNextPlan = later.empty() ? QString() : localized(core::partitionDirsPhrase(later));
    facts_.backupRoot = backupRootOf(context_.preferences);
    facts_.question = openQuestionLine(document);
    facts_.answers = openQuestionOf(document);
    facts_.note.clear();
    if (const auto subject = document.subject(); subject != nullptr && subject->hasLiveCopy()) {
        facts_.note =
            localizedSource(TR("These files were copied from a running broker. They are treated as if the broker had "
                               "crashed, which is also how Kafka treats them at startup."));
    }
    page_->setContent(wordPlan(facts_));
    page_->table().setEnabled(state() != State::Executing && !isRecord());
    setAccessibleName(paragraphOf({page_->content().title, page_->content().subtitle}));

    const bool isAhead = state() == State::Planning || state() == State::Ready;
    const bool asksForTopicId = isAhead && core::needsTopicId(way(), context_.checks.findings());
    page_->topicId().setVisible(asksForTopicId);
    if (asksForTopicId) {
        page_->topicId().setId(way().topicId, knownTopicId(way()));
    }
    context_.actions.refresh();
    emit loadedChanged();
}

void PlanView::showEvent(QShowEvent* event)
{
    View::showEvent(event);
    if (state() == State::Idle) {
        makePlan();
    }
    context_.actions.refresh();
    focusFiles();
}

/// Never a button: the Enter that opened the page may be pressed once too often.
void PlanView::focusFiles()
{
    // From the top, Tab passes the ways to avoid a loss before it comes to the button that accepts it.
    const bool startsAtTop = page_->files().isHidden() || !page_->content().offers.empty();
    QWidget* next = startsAtTop ? static_cast<QWidget*>(page_) : &page_->files();
    if (!page_->topicId().isHidden() && (way().topicId.empty() || page_->topicId().field()->hasFocus())) {
        next = page_->topicId().field();
    }
    setFocusProxy(next); // whoever gives the focus to the page means this
    if (isVisible()) {
        next->setFocus(Qt::OtherFocusReason);
    }
}

/// While files are being written, Esc stays the window's action that asks whether to stop.
bool PlanView::event(QEvent* event)
{
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || static_cast<QKeyEvent*>(event)->key() != Qt::Key_Escape || state() == State::Executing) {
        return View::event(event);
    }
    event->accept();
    if (event->type() == QEvent::KeyPress) {
        leave();
    }
    return true;
}

/// Closes the bytes if they are open, and otherwise the page.
void PlanView::leave()
{
    if (bytes_->isHidden()) {
        press(PlanButton::Cancel);
    } else {
        bytes_->hide();
        focusFiles();
    }
}

void PlanView::choose(PlanChoice choice)
{
    switch (choice) {
    case PlanChoice::LiveCopy:
        return context_.document.setStatedSource(core::StartOptions::Source::LiveCopy);
    case PlanChoice::Crashed:
        return context_.document.setStatedSource(core::StartOptions::Source::Crashed);
    case PlanChoice::AddCopy:
        return offerCopySources();
    case PlanChoice::UseCopy:
        return addCopies({decodedName(facts_.planned.offered.front())});
    case PlanChoice::RemoveCopy:
        return setCopies({copies_.begin(), copies_.end() - 1});
    case PlanChoice::Export:
        return exportLostRecords();
    case PlanChoice::AcceptLoss:
        return setAcceptsLoss(true);
    case PlanChoice::ChooseFolder:
        return chooseOutput();
    case PlanChoice::ChooseOffset:
        return context_.actions.action(QStringLiteral("repair.other.truncate"))->trigger();
    }
}

void PlanView::press(PlanButton button)
{
    switch (button) {
    case PlanButton::CopyCommand:
        return copyText(QString::fromStdString(facts_.command));
    case PlanButton::Cancel:
        emit context_.pages.hideRequested(objectName());
        return;
    case PlanButton::Undo:
        return context_.actions.action(QStringLiteral("repair.undo"))->trigger();
    case PlanButton::PlanAgain:
        return context_.document.reloadChangedFiles(); // takeGlance() goes on
    case PlanButton::Place:
        return context_.pages.planRepair({.verb = core::RepairRequest::Verb::Place, .output = facts_.planned.output});
    case PlanButton::Stop:
        return job_.isNull() ? void() : job_->stop();
    case PlanButton::Execute:
        return execute();
    }
}

/// A file dialog selects either a folder or a file, so a menu asks which.
void PlanView::offerCopySources()
{
    const auto browse = [this](QFileDialog::FileMode mode) {
        askForCopies(*this, mode, [this](const QStringList& files) { addCopies(files); });
    };
    QMenu* const menu = newPopupMenu(this);
    menu->setObjectName(QStringLiteral("plan.copySources"));
    menu->addAction(tr("Folder…"), this, [browse] { browse(QFileDialog::Directory); });
    menu->addAction(tr("Archive or segment…"), this, [browse] { browse(QFileDialog::ExistingFiles); });
    if (const std::string command = facts_.planned.balance->fetchCommand; !command.empty()) {
        menu->addSeparator();
        menu->addAction(tr("Copy the command that fetches it from another broker"), this,
                        [command] { copyText(QString::fromStdString(command)); });
    }
    const QWidget* const button = page_->button(PlanChoice::AddCopy);
    const QWidget* const above = button->isVisible() ? button : &page_->more();
    menu->popup(above->mapToGlobal(above->rect().bottomLeft()));
}

void PlanView::addCopies(const QStringList& files)
{
    std::vector<std::string> paths = copies_;
    for (const QString& file : files) {
        if (const std::string path = encodedName(file); std::ranges::count(paths, path) == 0) {
            paths.push_back(path);
        }
    }
    setCopies(paths);
}

/// The window would otherwise open what is dropped in place of the case.
void PlanView::dragEnterEvent(QDragEnterEvent* event)
{
    const bool takesCopies = isStaged(way()) && (state() == State::Ready || state() == State::Planning);
    event->setDropAction(Qt::LinkAction); // whatever is dropped stays where it is
    event->setAccepted(takesCopies && !draggedPaths(*event).isEmpty());
}

void PlanView::dropEvent(QDropEvent* event)
{
    event->setDropAction(Qt::LinkAction);
    event->accept();
    addCopies(draggedPaths(*event));
}

void PlanView::exportLostRecords()
{
    if (const auto& intact = facts_.planned.balance->intactLoss) {
        const std::string filter = "offset >= " + std::to_string(intact->offsets.from.value) + " and offset < " +
                                   std::to_string(intact->offsets.to.value);
        exports_->exportForStep({{intact->path}, filter, context_.document.title() + QStringLiteral("-discarded")});
        return;
    }
    StepExport wanted{.filter = "corrupt", .fileName = context_.document.title() + QStringLiteral("-unverified")};
    std::ranges::transform(facts_.planned.balance->readableLosses, std::back_inserter(wanted.partitionPaths),
                           &core::PlanSummary::ReadableLoss::path);
    exports_->exportForStep(wanted);
}

void PlanView::chooseOutput()
{
    QFileDialog* const dialog = newFileDialog(this, tr("Folder for the copy"), QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& folder) {
        if (state() == State::Ready && way().isCopy()) {
            asked_ = way();
            asked_->output = core::joinPath(encodedName(folder), context_.document.partition()->dir);
            makePlan();
        }
    });
    dialog->open();
}

void PlanView::savePlan()
{
    const QString name = QFileDialog::getSaveFileName(
        this, tr("Save the plan"), tr("%1 plan.json").arg(context_.document.title()), tr("JSON (*.json)"));
    if (!name.isEmpty() && plan() != nullptr) {
        exportText(context_, name, {}, [text = planDocument(chosenPlan(), facts_.planned)] { return text; });
    }
}

void PlanView::showBytes()
{
    PlanFiles& files = page_->files();
    if (!files.currentIndex().isValid()) {
        files.showRow(0);
    }
    bytes_->show();
    loadStep();
}

void PlanView::loadStep()
{
    const std::optional<std::size_t> step = page_->files().steps().stepAt(page_->files().currentIndex().row());
    const bool isOfDirectory = step && plan()->steps[*step].file.empty();
    bytes_->view().setMessage(isOfDirectory ? tr("This step applies to the whole directory.") : QString());
    isComparingStep_ = step && !isOfDirectory && !bytes_->isHidden() && state() != State::Executing;
    if (!isComparingStep_) {
        context_.jobs.stop(this, QStringLiteral("step"));
        return;
    }

    using Shared = std::shared_ptr<const core::Difference>;
    context_.jobs.run<Shared>(
        this, QStringLiteral("step"), QString(),
        [planned = facts_.planned, step, done = state() == State::Done ? journals_ : std::vector<std::string>()](
            const core::RunContext& context) { return ui::loadStep(planned, *step, done, context); },
        [this](const core::Result<Shared>& result) {
            if (!std::exchange(isComparingStep_, false)) {
                return;
            }
            if (result) {
                bytes_->view().setDifference({result.value()});
            } else if (result.error().code != core::Errc::Cancelled) {
                bytes_->view().setMessage(tr("Can't read the file: %1.").arg(localized(result.error().message())));
            }
            emit loadedChanged();
        });
}

void PlanView::execute()
{
    Document& document = context_.document;
    if (!facts_.canExecute() || Jobs::of(document).isWriting()) {
        return;
    }
    if (PlanStepsModel& steps = page_->files().steps(); steps.isChoosable()) { // the record is of what is done
        facts_.planned.plan = std::make_shared<const core::RepairPlan>(chosenPlan());
        steps.setPlan(facts_.planned.plan);
    }
    facts_.failure.clear();
    failureOfChange_.reset();
    job_ = nullptr;
    focusFiles(); // or the focus would pass from the button to Stop
    setState(State::Executing);

    // The document's job: closing the page must not stop what is being written.
    Jobs::of(document).run<ExecutedRepair>(
        &document, {QStringLiteral("write"), JobSlot::Writing},
        (way().isCopy() ? tr("Writing a copy of %1") : tr("Repairing %1")).arg(facts_.subject),
        [planned = facts_.planned, root = facts_.backupRoot](const core::RunContext& context)
            -> core::Result<ExecutedRepair> { return carryOut(planned, root, context); },
        [&document, self = QPointer<PlanView>(this)](const core::Result<ExecutedRepair>& result) {
            const ExecutedRepair executed = result ? result.value() : ExecutedRepair{.failure = result.error()};
            if (self != nullptr) {
                self->takeExecuted(executed);
            }
            if (executed.change) {
                reloadAfter(document, *executed.change);
            }
        });
}

void PlanView::wordFailureOfChange()
{
    facts_.failure =
        (change_ ? tr("Stopped: %1.") : tr("Nothing was changed: %1.")).arg(reasonText(failureOfChange_.value()));
}

void PlanView::takeExecuted(const ExecutedRepair& executed)
{
    change_ = executed.change;
    journals_ = executed.journals;
    if (executed.failure) {
        failureOfChange_ = executed.failure;
        wordFailureOfChange();
        setState(change_ ? State::Failed : State::Ready);
        checkNow();
        return;
    }

    setState(State::Done);
    if (change_ && isVisible()) {
        context_.pages.show(context_.document.isLogDir() ? QStringLiteral("overview") : QStringLiteral("health"));
    }
}

} // namespace ui
