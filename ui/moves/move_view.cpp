// Plans moves of replicas between the log dirs of one broker, saves the plan as a reassignment file for Kafka's tool,
// and later shows how far the broker has come. Nothing is moved here.
//
// The base class shows a core::Sheet, which is a page of text and tables. After invalidate() it calls work() and runs
// the returned function on a worker. That function surveys what the log dirs hold (core::Storage), makes or verifies
// the plan, and words it. The assignment file has the current replica lists, for a cluster without a metadata log. A
// core::Case is all the files that the user opened, and the scope is the broker or topic that the window is narrowed
// to.

#include "ui/moves/move_view.h"

#include <QStringList>
#include <QStringLiteral>

#include <algorithm>
#include <optional>

#include "core/report/capacity/operate_report.h"
#include "core/storage/input/log_dir_set.h"
#include "ui/analysis/sheet_table.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/widgets/widgets.h"

namespace ui {
namespace {

/// Surveys what the document shows, on a worker.
auto storageSurvey(const Document& document)
{
    std::optional<std::vector<std::string>> dirs;
    if (document.isLogDir() && document.scope() != Scope{}) {
        dirs.emplace();
        for (const CaseReplica& replica : document.caseMap().replicas) {
            if (replica.isIn(document.scope())) {
                dirs->push_back(replica.dir);
            }
        }
    }
    return [opened = document.subject(), dirs](const core::RunContext& context) {
        // A running broker may have added to the cluster metadata since the document read it.
        const core::Case subject = caughtUp(*opened, context);
        return core::surveyStorage(dirs ? subject.narrowedTo(*dirs) : subject, context);
    };
}

/// Makes a plan, or with a `planFile` verifies that one. `goal` is the index in the combo box: the first entry balances
/// the log dirs, and each further one drains one of them.
core::Result<core::MovePlan> planOrVerify(const core::Storage& storage, int goal, const std::string& assignmentFile,
                                          const std::string& planFile, const core::RunContext& context)
{
    // An empty path gives an empty reassignment, not an error.
    ASSIGN_OR_RETURN(const core::Reassignment current, core::loadReassignment(assignmentFile));
    ASSIGN_OR_RETURN(const core::Reassignment planned, core::loadReassignment(planFile));

    if (!planFile.empty()) {
        return core::verifyMoves(storage, planned, current, context);
    }
    const std::optional<std::size_t> drained = goal > 0 ? std::optional<std::size_t>(goal - 1) : std::nullopt;
    return core::planMoves(storage, {.drain = drained, .current = current});
}

} // namespace

MoveView::MoveView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
    , goal_(new QComboBox(controls_))
{
    controlRow_->addWidget(goal_, 1);
    assignment_ = addButton("assignment", [this] { browse(QFileDialog::AcceptOpen, &MoveView::loadAssignment); });
    save_ = addButton("save", [this] { browse(QFileDialog::AcceptSave, &MoveView::save); });
    verify_ = addButton("verify", [this] { browse(QFileDialog::AcceptOpen, &MoveView::verify); });
    refresh_ = addButton("refresh", [this] { invalidate(); });
    controlRow_->addStretch(1);
    controls_->show();
    goal_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    goal_->setMinimumContentsLength(24);
    mainPane_->table()->setTextElideMode(Qt::ElideLeft); // log dirs differ at the end
    connect(goal_, &QComboBox::activated, this, [this] { verify({}); });
    connect(this, &View::loadedChanged, this, &MoveView::updateControls);
}

void MoveView::browse(QFileDialog::AcceptMode mode, void (MoveView::*chosen)(const QString&))
{
    QFileDialog* dialog = newFileDialog(this, {}, QFileDialog::AnyFile);
    dialog->setAcceptMode(mode);
    dialog->setOption(QFileDialog::DontConfirmOverwrite); // a plan never replaces a file
    connect(dialog, &QFileDialog::fileSelected, this, chosen);
    dialog->open();
}

void MoveView::loadAssignment(const QString& file)
{
    assignmentFile_ = encodedName(file);
    invalidate();
}

void MoveView::verify(const QString& file)
{
    planFile_ = encodedName(file);
    invalidate();
}

void MoveView::save(const QString& file)
{
    // The button is disabled while a worker may still fill plan_, and if the plan moves nothing.
    if (!save_->isEnabled()) {
        return;
    }
    context_.jobs.run<core::Done>(
        this, {QStringLiteral("save"), JobSlot::Exporting}, {},
        [plan = plan_, path = encodedName(file)](const core::RunContext&) {
            return core::saveReassignment(*plan, path);
        },
        [this, file](const core::Status& written) {
            context_.pages.tellWritten(file, written);
            if (written) {
                verify(file);
            }
        });
}

SheetView::Work MoveView::work(const core::SheetQuery&)
{
    plan_ = std::make_shared<core::MovePlan>();
    return
        [survey = storageSurvey(context_.document), shown = plan_, goal = goal_->currentIndex(),
         assignment = assignmentFile_, file = planFile_](const core::RunContext& context) -> core::Result<core::Sheet> {
            const core::Result<core::Storage> storage = survey(context);
            ASSIGN_OR_RETURN(const auto plan, storage ? planOrVerify(storage.value(), goal, assignment, file, context)
                                                      : storage.error());
            *shown = plan;
            return core::moveSheet(storage.value(), *shown, file);
        };
}

void MoveView::updateControls()
{
    QStringList goals = {tr("Balance the log directories")};
    // The log dirs are known once the document has had its first, quick look at the files.
    if (context_.document.hasGlance()) {
        for (const core::LogDirSet::Member& member : core::logDirsIn(context_.document.glance().opened.directory)) {
            goals << tr("Drain %1").arg(escapedName(member.directory->displayPath("")));
        }
    }
    const int chosen = std::max(goal_->currentIndex(), 0);
    goal_->clear();
    goal_->addItems(goals);
    goal_->setCurrentIndex(chosen);
    goal_->setAccessibleName(tr("Goal of the moves"));

    assignment_->setText(tr("Load assignment…"));
    assignment_->setToolTip(tr("The output of kafka-topics.sh --describe, if there is no metadata log"));
    save_->setText(tr("Save plan…"));
    save_->setEnabled(isLoaded() && plan_ != nullptr && !plan_->reassignment.empty());
    verify_->setText(tr("Verify plan…"));
    refresh_->setText(tr("Refresh"));
}

} // namespace ui
