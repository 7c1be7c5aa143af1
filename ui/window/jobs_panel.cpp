#include "ui/window/jobs_panel.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QTreeWidget>

#include "ui/document/document.h"
#include "ui/jobs/job_list.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/error_words.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"
#include "ui/window/stop_questions.h"

namespace ui {

JobsPanel::JobsPanel(JobList& jobs, Document* document, QWidget* parent)
    : QWidget(parent)
    , jobs_(jobs)
    , document_(document)
    , list_(new QTreeWidget(this))
    , stop_(newButton(this, "jobs.stop", [this] { stopJob(); }))
    , clear_(newButton(this, "jobs.clear", [this] { clearEnded(); }))
    , close_(newButton(this, "jobs.close", [this] { emit closeRequested(); }))
{
    setObjectName(QStringLiteral("jobs"));
    layColumn(this, {{list_, 1}, layRow(nullptr, {stop_, clear_, boxStretch(), close_}, {12, 8, 12, 8}, 6)});
    ItemMenu::of(list_);
    list_->setColumnCount(3);
    list_->setFrameShape(QFrame::NoFrame);
    list_->setRootIsDecorated(false);
    list_->header()->setStretchLastSection(false);
    list_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    list_->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    connect(list_, &QTreeWidget::itemSelectionChanged, this, &JobsPanel::refresh, Qt::QueuedConnection);
    connect(&jobs, &JobList::changed, this, &JobsPanel::refresh);
    connect(&jobs, &JobList::removed, this, [this](int row) { delete list_->takeTopLevelItem(row); });
    onEvent(list_, {QEvent::LanguageChange, QEvent::Show}, [this] { refresh(); });
}

QString JobsPanel::stateText(const ListedJob& job)
{
    const auto wholeSeconds = [](std::int64_t ms) { return formatDuration((ms + 999) / 1000 * 1000); };
    switch (job.state) {
    case ListedJob::State::Running:
        return job.remainingMs ? tr("%1 left").arg(wholeSeconds(std::max<std::int64_t>(*job.remainingMs, 1)))
                               : tr("%1 so far").arg(wholeSeconds(job.elapsedMs));
    case ListedJob::State::Stopping:
        return tr("Stopping…");
    case ListedJob::State::Stopped:
        return tr("Stopped after %1").arg(formatDuration(job.elapsedMs));
    case ListedJob::State::Failed:
        return tr("Failed after %1").arg(formatDuration(job.elapsedMs));
    case ListedJob::State::Done:
        break;
    }
    return tr("Done in %1").arg(formatDuration(job.elapsedMs));
}

const ListedJob* JobsPanel::jobToStop() const
{
    const std::vector<ListedJob>& jobs = jobs_.rows();
    const QList<QTreeWidgetItem*> selected = list_->selectedItems();
    const auto job = selected.isEmpty() ? std::ranges::find(jobs, false, &ListedJob::hasEnded)
                                        : jobs.begin() + list_->indexOfTopLevelItem(selected.front());
    return job != jobs.end() && !job->hasEnded() ? &*job : nullptr;
}

void JobsPanel::stopJob()
{
    const ListedJob* const listed = jobToStop();
    if (listed == nullptr || listed->job->isStopping()) {
        return;
    }
    if (listed->changesFiles && document_ != nullptr) {
        stopOrAsk(*document_, window());
    } else {
        listed->job->stop();
    }
}

void JobsPanel::clearEnded()
{
    for (std::size_t row = jobs_.rows().size(); row > 0; --row) {
        jobs_.removeIfEnded(row - 1);
    }
}

void JobsPanel::refresh()
{
    if (!isVisible()) {
        return;
    }
    const std::vector<ListedJob>& jobs = jobs_.rows();
    for (int row = 0; row < std::ssize(jobs); ++row) {
        const ListedJob& job = jobs[static_cast<std::size_t>(row)];
        if (row == list_->topLevelItemCount()) {
            list_->addTopLevelItem(new QTreeWidgetItem({job.title}));
        }
        QTreeWidgetItem* const item = list_->topLevelItem(row);
        item->setToolTip(0, literalToolTip(job.title));
        //: part of a job that is done, in per cent
        item->setText(1, job.percent ? tr("%1 %").arg(*job.percent) : QString());
        item->setText(2, stateText(job));
        if (job.state == ListedJob::State::Failed) {
            item->setToolTip(2, literalToolTip(reasonText(*job.failure)));
        }
    }

    list_->setHeaderLabels({tr("Task"), tr("Done"), tr("State")});
    list_->setAccessibleName(tr("Jobs"));
    stop_->setText(tr("Stop"));
    stop_->setEnabled(jobToStop() != nullptr);
    clear_->setText(tr("Clear finished"));
    clear_->setEnabled(std::ranges::any_of(jobs, &ListedJob::hasEnded));
    close_->setText(tr("Close"));
}

void JobsPanel::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Delete) {
        QWidget::keyPressEvent(event);
        return;
    }
    if (const int row = list_->currentIndex().row(); row >= 0) {
        jobs_.removeIfEnded(static_cast<std::size_t>(row));
    }
}

} // namespace ui
