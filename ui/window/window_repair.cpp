#include "ui/window/window_repair.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>

#include "core/base/release_rules.h"
#include "core/base/typed_value.h"
#include "core/case/known_copies.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "ui/document/checks.h"
#include "ui/document/extract.h"
#include "ui/document/failing_disk.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/indexes/index_health_panel.h"
#include "ui/overview/partitions_view.h"
#include "ui/plan/history_dialog.h"
#include "ui/plan/kept_copies.h"
#include "ui/plan/plan_view.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/error_words.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using Verb = core::RepairRequest::Verb;

/// What it was a change of: a partition dir, or a log dir.
QString nameOf(const core::ChangeRecord& change)
{
    return escapedName(core::lastName(change.partitionPath));
}

/// As typed, with or without separators; nothing: no offset.
std::optional<std::int64_t> offsetIn(const QString& text)
{
    const auto offset = core::parseTypedNumber(text.toStdString());
    return offset >= 0 ? offset : std::nullopt;
}

} // namespace

RepairActions::RepairActions(MainWindow& window, Preferences& preferences)
    : QObject(&window)
    , window_(window)
    , actions_(window.actions())
    , preferences_(preferences)
{
    const auto on = [this](const char* id, const std::function<void()>& run, const std::function<bool()>& enabled) {
        actions_.handle(QString::fromLatin1(id), &window_, run,
                        [this, enabled] { return workspace() != nullptr && enabled(); });
    };
    const auto plan = [this](core::RepairRequest request) { workspace()->pages().planRepair(std::move(request)); };
    const auto isReal = [this] { return !document().isPrediction(); };
    const auto onDisk = [this] { return !document().isPrediction() && !isOnFailingDisk(document()); };

    const auto planAll = [this] {
        const PartitionsView* const list = window_.overview();
        workspace()->pages().planRepairOf(list != nullptr ? list->dirsToPlan() : std::vector<std::string>());
    };
    on("repair.plan", planAll, [this, onDisk] {
        const PartitionsView* const list = window_.overview();
        return onDisk() && (list != nullptr ? list->canPlan() : document().partition() != nullptr);
    });
    const auto takesBackup = [this, onDisk] { return onDisk() && !Jobs::of(document()).isWriting(); };
    on("file.addBackup.folder", [this] { askForBackup(QFileDialog::Directory); }, takesBackup);
    on("file.addBackup.files", [this] { askForBackup(QFileDialog::ExistingFiles); }, takesBackup);
    const auto planRebuild = [this] {
        // The files that findings speak of; without any, all: another index may rightly differ from a rebuilt one.
        core::RebuildRequest request = rebuildOfFaulty(Checks::of(document()).findings());
        request.settings = document().settings();
        workspace()->pages().planRebuild(request);
    };
    on("repair.rebuild", planRebuild, onDisk);

    const core::RepairRequest snapshots{.rebuild = {.kinds = {core::IndexKind::TxnIndex, core::IndexKind::Snapshot}}};
    on("repair.other.snapshots", std::bind_front(plan, snapshots), onDisk);
    on("repair.other.recover", std::bind_front(plan, core::RepairRequest{.verb = Verb::Recover}), onDisk);
    on("repair.other.clean", std::bind_front(plan, core::RepairRequest{.verb = Verb::Clean}), onDisk);
    on("repair.other.salvage", std::bind_front(plan, core::RepairRequest{.verb = Verb::Salvage}),
       isReal); // writes a copy
    on("repair.other.truncate", std::bind_front(&RepairActions::askWhereToTruncate, this), onDisk);
    for (const auto& [action, verb] : {std::pair{"repair.other.split", core::RepairVerb::Split},
                                       std::pair{"repair.other.epochs", core::RepairVerb::LeaderEpochs},
                                       std::pair{"repair.other.checkpoints", core::RepairVerb::Checkpoint}}) {
        const auto ids = [this, verb] { return core::idsWith(Checks::of(document()).findings(), verb); };
        const auto planIds = [plan, ids] { plan({.verb = Verb::Findings, .ids = ids()}); };
        on(action, planIds, [onDisk, ids] { return onDisk() && !ids().empty(); });
    }
    const auto planDowngrade = [this] { workspace()->pages().planDowngrade(); };
    on("repair.other.downgrade", planDowngrade, [this] {
        return window_.overview() != nullptr && !pathOnDisk(document()).empty() &&
               !core::rulesOf(document().starts().release()).directoryIds;
    });

    const auto hasPlace = [this] { return !pathsOnDisk(document()).empty(); };
    on("repair.history", std::bind_front(&RepairActions::showHistory, this), hasPlace);
    on("repair.undo", std::bind_front(&RepairActions::undoLastChange, this),
       [this, hasPlace] { return hasPlace() && !Jobs::of(document()).isWriting() && !isOnFailingDisk(document()); });
}

/// A plan keeps a backup only for its own partitions, so this one is for all that the user has opened.
void RepairActions::askForBackup(QFileDialog::FileMode mode)
{
    askForCopies(*workspace(), mode, [this](const QStringList& paths) {
        const auto plan = [&pages = workspace()->pages(), paths] { pages.planWithCopies(paths); };
        if (document().partition() == nullptr || document().isAsGiven()) {
            plan();
            return;
        }
        connect(&document(), &Document::glanceReady, workspace(), plan,
                static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
        document().setScope({});
    });
}

void RepairActions::showHistory()
{
    auto* const dialog = new HistoryDialog(document(), preferences_, &window_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

void RepairActions::undoLastChange()
{
    using Last = std::optional<core::ChangeRecord>;
    Jobs::of(document()).run<Last>(
        workspace(), QStringLiteral("last change"), QString(),
        [paths = pathsOnDisk(document()),
         root = backupRootOf(preferences_)](const core::RunContext& context) -> core::Result<Last> {
            const Last last = lastChangeIn(paths, root);
            const auto outlook = last ? core::outlookOf(last->journal, context) : core::Error{};
            return outlook && !outlook.value().undo ? last : Last();
        },
        [this](const core::Result<Last>& last) {
            if (last && last.value()) {
                askToEndChange(ChangeEnd::Undo, *last.value());
            } else { // it tells why nothing can be undone
                showHistory();
            }
        });
}

/// A change that neither ended nor was taken back, as a kill or a power cut leaves it, is told of at once.
void RepairActions::lookForInterrupted()
{
    const std::vector<std::string> paths = pathsOnDisk(document());
    if (paths.empty()) {
        return;
    }
    offerUndoOfPlan();
    using Found = std::optional<InterruptedChange>;
    Jobs::of(document()).run<Found>(
        workspace(), QStringLiteral("interrupted"), QString(),
        [paths, root = backupRootOf(preferences_)](const core::RunContext& context) {
            return findInterrupted(paths, root, context);
        },
        [this](const core::Result<Found>& result) {
            if (result && result.value()) {
                tellOfInterrupted(*result.value());
            }
        });
}

/// A partition's Health page has an Undo of its own, but the Overview has none.
void RepairActions::offerUndoOfPlan()
{
    const QString id = QStringLiteral("repaired");
    const auto* const plan = qobject_cast<const PlanView*>(workspace()->view(QStringLiteral("plan")));
    if (plan == nullptr || plan->state() != PlanState::Done || !plan->change() || !document().isLogDir()) {
        window_.banner()->remove(id);
        return;
    }
    const core::ChangeRecord& change = *plan->change();
    if (std::exchange(offeredJournal_, change.journal) != change.journal) {
        window_.banner()->tell([this, id, subject = plan->facts().subject] { return Banner::Message{.id = id,
                                .text = MainWindow::tr("The repair of %1 is done.").arg(subject),
                                .button = MainWindow::tr("Undo…"),
                                .press = [this] { undoLastChange(); },
                                .stays = true,
                                .warning = false}; });
    }
}

void RepairActions::tellOfInterrupted(const InterruptedChange& interrupted)
{
    struct Choice {
        QString text;
        std::function<void()> press;
    };
    window_.banner()->tell([this, interrupted, mayWrite = !isOnFailingDisk(document())] {
    std::vector<Choice> choices;
    const auto offer = [&](ChangeEnd how, const QString& text, const std::optional<core::Text>& against) {
        if (!against && mayWrite) {
            choices.push_back({text, [this, how, change = interrupted.change] { askToEndChange(how, change); }});
        }
    };
    offer(ChangeEnd::Resume, MainWindow::tr("Resume…"), interrupted.outlook.resume);
    offer(ChangeEnd::Undo, MainWindow::tr("Undo…"), interrupted.outlook.undo);
    if (choices.empty()) {
        choices.push_back({MainWindow::tr("History…"), [this] { showHistory(); }});
    }
    choices.resize(2);
    return Banner::Message{.id = QString::fromLatin1("interrupted"),
                            .text = wordInterrupted(interrupted, nameOf(interrupted.change)),
                            .button = choices[0].text,
                            .press = choices[0].press,
                            .other = choices[1].text,
                            .pressOther = choices[1].press,
                            .stays = true}; });
}

void RepairActions::askToEndChange(ChangeEnd how, const core::ChangeRecord& change)
{
    if (workspace() == nullptr) {
        return;
    }
    const QString name = changedDirs(change, nameOf(change));
    askOnce(
        &window_, QString::fromLatin1("interrupted.question"), questionOf(how, change, name),
        consequenceOf(how, change), how == ChangeEnd::Undo ? MainWindow::tr("Undo") : MainWindow::tr("Resume"),
        [this, how, change, open = QPointer<Document>(&document())](bool yes) {
            if (!yes || open == nullptr) {
                return;
            }
            window_.banner()->remove(QString::fromLatin1("interrupted"));
            window_.banner()->remove(QStringLiteral("repaired"));
            endChange(
                *open, how, change, backupRootOf(preferences_),
                [self = QPointer<RepairActions>(this), how, change](const core::Result<core::ChangeRecord>& result) {
                    if (self != nullptr && !result) {
                        self->window_.banner()->tell([self, how, change, error = result.error()] {
                            return Banner::Message{.id = QString::fromLatin1("interrupted.failed"),
                                .text = MainWindow::tr("The change could not be resumed or undone: %1.").arg(reasonText(error)),
                                .button = MainWindow::tr("Try again"),
                                .press = [self, how, change] { self->askToEndChange(how, change); }};
                        });
                    }
                });
        });
}

void RepairActions::askToExtract()
{
    QFileDialog* dialog =
        newFileDialog(&window_, MainWindow::tr("Folder for the extracted files"), QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, workspace(), [this](const QString& folder) {
        const QString archive = decodedName(document().glance().dataPaths.front());
        const QString to =
            QDir(folder).filePath(QFileInfo(archive).baseName() + QString::fromUtf8(core::kExtractedSuffix));
        QStringList paths = document().paths(); // server logs and settings that were added stay in the case
        paths.removeAll(archive);
        paths.prepend(to);

        Jobs::of(document()).run<core::Done>(workspace(), {QStringLiteral("extract"), JobSlot::Exporting},
                                   MainWindow::tr("Extracting"),
                                   std::bind_front(extractArchive, document().glance().opened, encodedName(to)),
                                   [this, to, paths](const core::Status& done) {
                                       if (done) { // opening destroys the document whose job this is
                                           QTimer::singleShot(0, this, [this, paths] { window_.openAll(paths); });
                                       } else {
                                           workspace()->pages().tellWritten(to, done);
                                       }
                                   });
    });
    dialog->open();
}

void RepairActions::askWhereToTruncate()
{
    auto* dialog = new QDialog(&window_);
    dialog->setObjectName(QStringLiteral("repair.other.truncate"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(MainWindow::tr("Truncate"));
    auto* question = new QLabel(
        MainWindow::tr("Truncate to which offset? The batch that contains it and all later batches are removed."),
        dialog);
    question->setWordWrap(true);
    auto* line = new QLineEdit(dialog);
    line->setObjectName(QStringLiteral("repair.truncate.offset"));
    question->setBuddy(line);
    const Selection& selected = workspace()->selection().current();
    if (selected.offset) {
        line->setText(QString::number(selected.offset->value));
        line->selectAll();
    }
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, dialog);
    QPushButton* accept = buttons->addButton(MainWindow::tr("Plan truncation"), QDialogButtonBox::AcceptRole);
    accept->setProperty("primary", true);
    accept->setDefault(true);
    const auto check = [line, accept] { accept->setEnabled(offsetIn(line->text()).has_value()); };
    connect(line, &QLineEdit::textChanged, accept, check);
    check();
    connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    connect(dialog, &QDialog::accepted, this, [this, line] {
        if (const std::optional<std::int64_t> offset = offsetIn(line->text()); offset && workspace() != nullptr) {
            workspace()->pages().planRepair({.verb = Verb::Truncate, .to = core::Offset{*offset}});
        }
    });
    layDialog(dialog, {question, line}, buttons);
    dialog->open();
}

} // namespace ui
