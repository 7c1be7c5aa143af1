#pragma once
// The work that runs for one document. Pages never read files: they hand a piece of core work to this class, and get
// its result back on the GUI thread.

#include <QHash>
#include <QObject>

#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include "ui/jobs/job.h"

namespace ui {

class Document;
class JobList;

/// Where a job runs: a new job in the same slot of a receiver stops the older one.
struct JobSlot {
    enum Life : std::uint8_t {
        WhileShown, // it stops when the document shows something else or reloads
        Lasting,    // such as the check of the whole log dir
        Exporting,  // it lasts, and writes a file that the user asked for
        Writing     // a repair, undo or resume; it lasts too
    };
    JobSlot(QString slotName, Life slotLife = WhileShown)
        : name(std::move(slotName))
        , life(slotLife)
    {
    }
    QString name;
    Life life;
};

class Jobs : public QObject {
    Q_OBJECT
public:
    static Jobs& of(const Document& document);

    /// All work gets `summaries`, so that no job reads again what another has summed up.
    Jobs(std::shared_ptr<core::SegmentSummaries> summaries, QObject* parent);

    /// Runs `work` on the pool and calls `done` on the GUI thread. The result is dropped when `receiver` is gone, or
    /// when it started another task with the same `slot` meanwhile (that one stops the older). Work that is usually
    /// instant needs no title (job_titles.h). `work` can outlive the receiver and the document.
    template <class T>
    void run(QObject* receiver, const JobSlot& slot, const QString& title,
             std::function<core::Result<T>(const core::RunContext&)> work,
             std::function<void(const core::Result<T>&)> done);

    bool isRunning(const QObject* receiver, const QString& slot) const;
    /// A repair, undo or resume is running.
    bool isWriting() const;
    /// Such a job runs, and was not asked to stop.
    bool hasUnstopped(JobSlot::Life life) const;
    /// Those with a title, which started() and finished() announce.
    const std::vector<JobHandle*>& titled() const { return titled_; }
    /// All that take or took long enough for the user to notice.
    JobList& list() const { return *list_; }
    /// A window has one list for all its work. It must outlive the document.
    void listIn(JobList& list) { list_ = &list; }

    /// All jobs but those that are Writing, which take a decision of their own.
    void stopAll();
    void stop(JobSlot::Life life);
    void stop(const QObject* receiver, const QString& slot);

signals:
    void started(ui::JobHandle* job);
    void finished(ui::JobHandle* job);

private:
    void adopt(QObject* receiver, const JobSlot& slot, JobHandle* job);
    void forget(JobHandle* job);

    std::shared_ptr<core::SegmentSummaries> summaries_;
    std::vector<JobHandle*> titled_;
    JobList* list_;
    QHash<QString, std::pair<JobHandle*, JobSlot::Life>> slots_;
};

template <class T>
void Jobs::run(QObject* receiver, const JobSlot& slot, const QString& title,
               std::function<core::Result<T>(const core::RunContext&)> work,
               std::function<void(const core::Result<T>&)> done)
{
    auto withSummaries = [work = std::move(work), summaries = summaries_](core::RunContext context) {
        context.summaries = summaries;
        return work(context);
    };
    auto* job = new Job<T>(title, std::move(withSummaries), this);
    adopt(receiver, slot, job);
    QObject::connect(job, &JobHandle::finished, receiver, [job, done = std::move(done)] { done(job->outcome()); });
}

} // namespace ui
