#include "ui/jobs/job_list.h"

#include <algorithm>

#include "ui/jobs/job_progress.h"

namespace ui {

JobList::JobList(QObject* parent)
    : QObject(parent)
{
    constexpr int kTickMs = 200;
    ticker_.setInterval(kTickMs);
    connect(&ticker_, &QTimer::timeout, this, &JobList::measure);
}

JobList* JobList::of(const QObject& owner)
{
    auto* const own = owner.findChild<JobList*>(QString(), Qt::FindDirectChildrenOnly);
    return own != nullptr || owner.parent() == nullptr ? own : of(*owner.parent());
}

void JobList::watch(JobHandle* job, const QObject& owner)
{
    if (JobList* const list = of(owner)) {
        connect(job, &JobHandle::becameLong, list,
                [list, job] { list->add(job, job->title(), /*changesFiles=*/false); });
    }
}

void JobList::add(JobHandle* job, const QString& title, bool changesFiles)
{
    constexpr std::size_t kMostRows = 200;
    if (rows_.size() >= kMostRows) {
        removeIfEnded(static_cast<std::size_t>(std::ranges::find_if(rows_, &ListedJob::hasEnded) - rows_.begin()));
    }

    rows_.push_back({job, title, changesFiles});
    connect(job, &JobHandle::finished, this, [this, job] { end(job); });
    // Queued, because its owner is half destroyed then.
    connect(job, &QObject::destroyed, this, &JobList::endDestroyed, Qt::QueuedConnection);
    ticker_.start();
    measure();
    emit runningCountChanged();
}

int JobList::runningCount() const
{
    return static_cast<int>(std::ranges::count(rows_, false, &ListedJob::hasEnded));
}

void JobList::removeIfEnded(std::size_t row)
{
    if (row < rows_.size() && rows_[row].hasEnded()) {
        rows_.erase(rows_.begin() + static_cast<std::ptrdiff_t>(row));
        emit removed(static_cast<int>(row));
        emit changed();
    }
}

void JobList::measure()
{
    for (ListedJob& row : rows_) {
        if (!row.hasEnded()) {
            const JobProgress progress = row.job->progress();
            row.state = row.job->isStopping() ? ListedJob::State::Stopping : ListedJob::State::Running;
            row.elapsedMs = row.job->elapsedMs();
            row.percent = progress.percent();
            row.remainingMs = progress.remainingMs(row.elapsedMs);
        }
    }
    emit changed();
}

void JobList::end(const JobHandle* job)
{
    ListedJob& row = *std::ranges::find_if(rows_, [job](const ListedJob& each) { return each.job == job; });
    row.job.clear();
    row.elapsedMs = job->elapsedMs();
    row.remainingMs.reset();
    row.failure = job->failure();
    if (row.failure) {
        row.state = row.failure->code == core::Errc::Cancelled ? ListedJob::State::Stopped : ListedJob::State::Failed;
        row.percent = job->progress().percent();
    } else {
        row.state = ListedJob::State::Done;
        row.percent = 100;
    }
    announceEnd();
}

/// Closing a document destroys its jobs, which stops them.
void JobList::endDestroyed()
{
    for (ListedJob& row : rows_) {
        if (row.hasEnded() && (row.state == ListedJob::State::Running || row.state == ListedJob::State::Stopping)) {
            row.state = ListedJob::State::Stopped;
        }
    }
    announceEnd();
}

void JobList::announceEnd()
{
    if (runningCount() == 0) {
        ticker_.stop();
    }
    emit changed();
    emit runningCountChanged();
}

} // namespace ui
