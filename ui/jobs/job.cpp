#include "ui/jobs/job.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QPromise>
#include <QThreadPool>
#include <QtConcurrentRun>

#include <algorithm>
#include <atomic>
#include <mutex>
#include <utility>

#include "core/base/stop_scope.h"
#include "core/io/process.h"
#include "ui/jobs/job_progress.h"

namespace ui {

namespace {

constexpr std::chrono::milliseconds kWatchdogInterval(500);
constexpr int kChecksUntilGivingUp = 4; // core stops within 200 ms, unless a read hangs

/// Never destroyed, because that would wait for its threads.
QThreadPool& jobPool()
{
    static QThreadPool* const pool = [] {
        auto* const made = new QThreadPool;
        // A long check must never keep a page of bytes waiting.
        made->setMaxThreadCount(std::max(4, QThread::idealThreadCount() + 2));
        qAddPostRoutine([] { waitForJobs(); }); // work may use the application
        return made;
    }();
    return *pool;
}

/// With more jobs than cores, the UI thread would otherwise wait for its turn.
void yieldToUiThread()
{
    thread_local bool lowered = false;
    if (!std::exchange(lowered, true)) {
        core::sys::lowerThreadPriority();
    }
}

} // namespace

bool waitForJobs(std::optional<std::chrono::milliseconds> limit)
{
    return jobPool().waitForDone(limit ? static_cast<int>(limit->count()) : -1);
}

/// A job's use of a thread, shared by the handle and the work. Work that takes long steps aside: it goes on, but no
/// longer counts against the pool's limit. Otherwise a few hanging reads would keep all other jobs from starting.
class JobHandle::Turn {
public:
    /// False if the work was skipped.
    bool begin() { return advance(State::Queued, State::Running); }
    void skipUnlessBegun() { advance(State::Queued, State::Skipped); }
    void stepAside()
    {
        if (advance(State::Running, State::Aside)) {
            jobPool().releaseThread();
        }
    }
    void end()
    {
        if (state_.exchange(State::Ended) == State::Aside) {
            jobPool().reserveThread();
        }
    }
    bool hasEnded() const { return state_ == State::Ended; }

    /// Shows the thread sanitizer that all earlier writes precede begin(). It cannot see the lock of the pool.
    void queue() { state_ = State::Queued; }

private:
    enum class State { Queued, Skipped, Running, Aside, Ended };
    bool advance(State from, State to) { return state_.compare_exchange_strong(from, to); }

    std::atomic<State> state_ = State::Queued;
};

/// Shared by the handle and the work.
struct JobHandle::Meter {
    QElapsedTimer clock;
    std::mutex mutex;
    JobProgress progress;
};

JobHandle::JobHandle(QString title, QObject* parent)
    : QObject(parent)
    , title_(std::move(title))
    , turn_(std::make_shared<Turn>())
    , meter_(std::make_shared<Meter>())
{
    meter_->clock.start();
    connect(&watchdog_, &QTimer::timeout, this, &JobHandle::becameLong, Qt::SingleShotConnection);
    connect(&watchdog_, &QTimer::timeout, this, &JobHandle::checkOnWork);
    connect(this, &JobHandle::finished, &watchdog_, &QTimer::stop);
    connect(&watcher_, &QFutureWatcherBase::progressValueChanged, this, &JobHandle::progressed);
    connect(&watcher_, &QFutureWatcherBase::finished, this, &JobHandle::finished);
}

JobHandle::~JobHandle()
{
    abandon();
    turn_->stepAside();
    watcher_.disconnect();
}

void JobHandle::abandon()
{
    stop();
    turn_->skipUnlessBegun();
}

JobProgress JobHandle::progress() const
{
    const std::scoped_lock lock(meter_->mutex);
    return meter_->progress;
}

qint64 JobHandle::elapsedMs() const
{
    return meter_->clock.elapsed();
}

std::optional<core::Error> JobHandle::failure() const
{
    // Work that only reads may answer a stop with what it has so far.
    if (mayGiveUp_ && isStopping()) {
        return core::Error{core::Errc::Cancelled, "stopped"};
    }
    return failureOfOutcome();
}

bool JobHandle::hasResult() const
{
    return !gaveUp_ && turn_->hasEnded();
}

void JobHandle::checkOnWork()
{
    turn_->stepAside();
    if (mayGiveUp_ && isStopping() && ++checksSinceStop_ == kChecksUntilGivingUp) {
        abandon();
        gaveUp_ = true;
        watcher_.disconnect();
        emit finished();
    }
}

void JobHandle::start(std::function<void(const core::RunContext&)> work)
{
    watchdog_.start(kWatchdogInterval);
    turn_->queue();
    watcher_.setFuture(QtConcurrent::run(&jobPool(), [work = std::move(work), token = stop_.get_token(), turn = turn_,
                                                      meter = meter_](QPromise<void>& promise) {
        if (!turn->begin()) {
            return;
        }
        yieldToUiThread();
        promise.setProgressRange(0, 1000); // per mille: a byte count does not fit an int
        core::RunContext context;
        context.stop = token;
        context.progress = [&promise, meter](std::uint64_t done, std::uint64_t total) {
            promise.setProgressValue(total == 0 ? 0 : static_cast<int>(done * 1000 / total));
            const std::scoped_lock lock(meter->mutex);
            meter->progress.report(done, total, meter->clock.elapsed());
        };
        const core::StopScope scope(context.stop);
        work(context);
        turn->end();
    }));
}

} // namespace ui
