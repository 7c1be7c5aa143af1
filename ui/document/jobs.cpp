#include "ui/document/jobs.h"

#include <algorithm>

#include "ui/document/document.h"
#include "ui/document/job_titles.h"
#include "ui/jobs/job_list.h"

namespace ui {

namespace {

QString slotKey(const QObject* receiver, const QString& name)
{
    return QString::number(reinterpret_cast<quintptr>(receiver), 16) + QLatin1Char('/') + name;
}

} // namespace

Jobs& Jobs::of(const Document& document)
{
    return *document.jobs_;
}

Jobs::Jobs(std::shared_ptr<core::SegmentSummaries> summaries, QObject* parent)
    : QObject(parent)
    , summaries_(std::move(summaries))
    , list_(new JobList(this))
{
}

bool Jobs::isRunning(const QObject* receiver, const QString& slot) const
{
    return slots_.contains(slotKey(receiver, slot));
}

bool Jobs::isWriting() const
{
    return std::ranges::any_of(slots_, [](const auto& slot) { return slot.second == JobSlot::Writing; });
}

bool Jobs::hasUnstopped(JobSlot::Life life) const
{
    return std::ranges::any_of(slots_, [life](const auto& slot) {
        const auto& [job, itsLife] = slot;
        return itsLife == life && !job->isStopping();
    });
}

void Jobs::stop(JobSlot::Life life)
{
    for (const auto& [job, itsLife] : std::as_const(slots_)) {
        if (itsLife == life) {
            job->stop();
        }
    }
}

void Jobs::stop(const QObject* receiver, const QString& slot)
{
    if (JobHandle* const job = slots_.value(slotKey(receiver, slot)).first) {
        job->stop();
    }
}

void Jobs::adopt(QObject* receiver, const JobSlot& slot, JobHandle* job)
{
    const QString key = slotKey(receiver, slot.name);
    if (JobHandle* older = slots_.value(key).first) {
        older->abandon();
        older->disconnect(receiver);
    }
    slots_.insert(key, {job, slot.life});
    if (slot.life == JobSlot::WhileShown || slot.life == JobSlot::Lasting) {
        job->allowGivingUp();
    }
    connect(receiver, &QObject::destroyed, job, &JobHandle::stop);
    connect(job, &JobHandle::finished, job, [this, job, key] {
        if (slots_.value(key).first == job) {
            slots_.remove(key);
        }
        forget(job);
    });
    connect(job, &JobHandle::becameLong, list_, [this, job, slot] {
        if (job->title().isEmpty() && job->isStopping()) { // a newer one has replaced it
            return;
        }
        list_->add(job, job->title().isEmpty() ? titleOfSlot(slot.name) : job->title(), slot.life == JobSlot::Writing);
    });
    if (!job->title().isEmpty()) {
        titled_.push_back(job);
        emit started(job);
    }
}

void Jobs::forget(JobHandle* job)
{
    const auto place = std::find(titled_.begin(), titled_.end(), job);
    if (place != titled_.end()) {
        titled_.erase(place);
        emit finished(job);
    }
    job->deleteLater();
}

void Jobs::stopAll()
{
    for (const JobSlot::Life life : {JobSlot::WhileShown, JobSlot::Lasting, JobSlot::Exporting}) {
        stop(life);
    }
}

} // namespace ui
