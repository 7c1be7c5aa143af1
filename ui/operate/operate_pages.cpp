#include "ui/operate/operate_pages.h"

#include <QElapsedTimer>
#include <QStringList>
#include <QStringLiteral>
#include <QTimer>

#include <algorithm>
#include <chrono>
#include <mutex>
#include <optional>

#include "core/input/log_dir_set.h"
#include "core/report/operate/operate_report.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/look/widgets.h"
#include "ui/sheets/sheet_table.h"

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
        const core::Case subject = caughtUp(*opened, context);
        return core::surveyStorage(dirs ? subject.narrowedTo(*dirs) : subject, context);
    };
}

/// The tables are wide, so their notes go below them instead of beside them.
core::Sheet withNotesAsDetails(core::Sheet sheet)
{
    for (core::SheetTable& table : sheet.tables) {
        table.caption = sheet.notes.front().paragraphs.front();
    }
    if (!sheet.notes.empty() && sheet.notes.front().paragraphs.size() <= 3) {
        sheet.explanation.insert(sheet.explanation.end(), sheet.notes.front().paragraphs.begin() + 1,
                                 sheet.notes.front().paragraphs.end());
        sheet.notes.clear();
    }
    return sheet;
}

core::Result<core::MovePlan> planOrVerify(const core::Storage& storage, int goal, const std::string& assignmentFile,
                                          const std::string& planFile, const core::RunContext& context)
{
    const core::Result<core::Reassignment> current = core::loadReassignment(assignmentFile);
    const core::Result<core::Reassignment> planned = current ? core::loadReassignment(planFile) : current;
    if (!planned) {
        return planned.error();
    }
    return planFile.empty()
               ? core::planMoves(storage, {.drain = goal > 0 ? std::optional<std::size_t>(goal - 1) : std::nullopt,
                                           .current = current.value()})
               : core::verifyMoves(storage, planned.value(), current.value(), context);
}

} // namespace

struct DiskUseView::LastSample {
    std::mutex mutex;
    core::Storage storage;
    QElapsedTimer age;
};

DiskUseView::DiskUseView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
    , watch_(new QCheckBox(controls_))
{
    controlRow_->addWidget(watch_);
    controls_->show();
    auto* timer = new QTimer(this);
    timer->setObjectName(QStringLiteral("sampler"));
    timer->start(std::chrono::seconds(5));
    connect(timer, &QTimer::timeout, this, [this] {
        if (last_ != nullptr && isVisible() && isLoaded()) {
            invalidate();
        }
    });
    connect(watch_, &QCheckBox::toggled, this, [this](bool on) {
        last_ = on ? std::make_shared<LastSample>() : nullptr;
        invalidate();
    });
    connect(this, &SheetView::partitionChanged, this, [this] { watch_->setChecked(false); });
}

SheetView::Work DiskUseView::work(const core::SheetQuery& query)
{
    return [survey = storageSurvey(context_.document), last = last_,
            single = query.partition != nullptr](const core::RunContext& context) -> core::Result<core::Sheet> {
        core::Result<core::Storage> storage = survey(context);
        if (!storage) {
            return storage.error();
        }
        if (last != nullptr) {
            const std::scoped_lock lock(last->mutex);
            if (last->age.isValid()) {
                core::addGrowth(storage.value(), last->storage, last->age.elapsed());
            }
            last->age.start();
            last->storage = storage.value();
        }
        std::stable_partition(storage.value().partitions.begin(), storage.value().partitions.end(),
                              [](const core::PartitionStorage& each) { return !each.dir.starts_with("__"); });
        core::Sheet sheet = core::storageSheet(storage.value());
        std::ranges::reverse(sheet.tables);
        if (core::SheetTable& partitions = sheet.tables.front(); storage.value().logDirs.size() > 1) {
            // Only the log dir tells the replicas apart, so it follows the name.
            std::rotate(partitions.columns.begin() + 1, partitions.columns.end() - 1, partitions.columns.end());
            for (core::SheetRow& row : partitions.rows) {
                std::rotate(row.cells.begin() + 1, row.cells.end() - 1, row.cells.end());
            }
        }
        sheet.tables.resize(single ? 1 : sheet.tables.size());
        return withNotesAsDetails(std::move(sheet));
    };
}

void DiskUseView::updateControls()
{
    watch_->setText(tr("Measure growth every 5 seconds"));
}

SheetView::Work AdviceView::work(const core::SheetQuery&)
{
    return [survey = storageSurvey(context_.document)](const core::RunContext& context) -> core::Result<core::Sheet> {
        const core::Result<core::Storage> storage = survey(context);
        const auto topics = storage ? core::adviseTopics(storage.value(), context) : storage.error();
        if (!topics) {
            return topics.error();
        }
        return withNotesAsDetails(core::adviceSheet(storage.value(), topics.value()));
    };
}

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
    if (!save_->isEnabled()) {
        return;
    }
    context_.document.run<core::Done>(
        this, QStringLiteral("save"), {},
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
    return [survey = storageSurvey(context_.document), shown = plan_, goal = goal_->currentIndex(),
            assignment = assignmentFile_,
            file = planFile_](const core::RunContext& context) -> core::Result<core::Sheet> {
        const core::Result<core::Storage> storage = survey(context);
        const auto plan = storage ? planOrVerify(storage.value(), goal, assignment, file, context) : storage.error();
        if (!plan) {
            return plan.error();
        }
        *shown = plan.value();
        return core::moveSheet(storage.value(), *shown, file);
    };
}

void MoveView::updateControls()
{
    QStringList goals = {tr("Balance the log dirs")};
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
