#include "ui/jobs/job.h"

#include <QCoreApplication>
#include <QPromise>
#include <QtConcurrentRun>

#include <utility>

#include "core/base/stop_scope.h"
#include "core/io/process.h"

namespace ui {

namespace {

/// With more jobs than cores, the UI thread would otherwise wait for its turn.
void yieldToUiThread()
{
    thread_local bool lowered = false;
    // A job that is waited for before it has started runs on the waiting thread.
    if (QThread::currentThread() != QCoreApplication::instance()->thread() && !std::exchange(lowered, true)) {
        core::sys::lowerThreadPriority();
    }
}

} // namespace

JobHandle::JobHandle(QString title, QObject* parent)
    : QObject(parent)
    , title_(std::move(title))
{
    connect(&watcher_, &QFutureWatcherBase::progressValueChanged, this, &JobHandle::progressed);
    connect(&watcher_, &QFutureWatcherBase::finished, this, &JobHandle::finished);
}

JobHandle::~JobHandle()
{
    stop();
    watcher_.disconnect();
    wait();
}

void JobHandle::wait() const
{
    watcher_.future().waitForFinished();
}

void JobHandle::start(QThreadPool* pool, std::function<void(const core::RunContext&)> work)
{
    watcher_.setFuture(
        QtConcurrent::run(pool, [work = std::move(work), token = stop_.get_token()](QPromise<void>& promise) {
            yieldToUiThread();
            promise.setProgressRange(0, 1000); // per mille: a byte count does not fit an int
            core::RunContext context;
            context.stop = token;
            context.progress = [&promise](std::uint64_t done, std::uint64_t total) {
                promise.setProgressValue(total == 0 ? 0 : static_cast<int>(done * 1000 / total));
            };
            const core::StopScope scope(context.stop);
            work(context);
        }));
}

} // namespace ui
