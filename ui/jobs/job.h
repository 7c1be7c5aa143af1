#pragma once
// The only bridge between the GUI thread and work in core. A job runs on the pool, can be stopped, tells how far it is
// and delivers one result on the GUI thread. A read from a failing disk or a lost mount may never return, so nothing
// waits for a job: destroying it only asks the work to stop. The work must therefore own all that it uses.

#include <QFutureWatcher>
#include <QObject>
#include <QTimer>
#include <QtConcurrent>

#include <chrono>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>

#include "core/base/result.h"
#include "core/base/run_context.h"
#include "core/base/stop_scope.h"

namespace ui {

/// For the end of the program: waits for the work of all jobs, also of destroyed ones. False if the time ran out.
bool waitForJobs(std::optional<std::chrono::milliseconds> limit = {});

class JobProgress;

/// What the Jobs panel and the status bar show of a job, whatever its result type.
class JobHandle : public QObject {
    Q_OBJECT
public:
    ~JobHandle() override;

    QString title() const { return title_; }
    int perMille() const { return watcher_.progressValue(); } // 0..1000, and never falls
    JobProgress progress() const;
    qint64 elapsedMs() const;
    /// Once finished() was emitted: why the work did not come to its end, if it did not.
    std::optional<core::Error> failure() const;
    bool isRunning() const { return !gaveUp_ && watcher_.isRunning(); }
    void stop() { stop_.request_stop(); }
    bool isStopping() const { return stop_.stop_requested(); }
    /// Stops a job whose result nobody wants, so that its work need not even begin.
    void abandon();
    /// Lets the job finish as cancelled if its work ignores a stop. Not for work that writes, which may yet do so.
    void allowGivingUp() { mayGiveUp_ = true; }

signals:
    void progressed(int perMille);
    void becameLong(); // once, after half a second
    void finished();

protected:
    JobHandle(QString title, QObject* parent);
    /// No template, because Qt's futures take most of a second to compile for each result type.
    void start(std::function<void(const core::RunContext&)> work);
    bool hasResult() const;
    virtual std::optional<core::Error> failureOfOutcome() const = 0;

private:
    class Turn;
    struct Meter;
    void checkOnWork();

    QString title_;
    std::stop_source stop_;
    QFutureWatcher<void> watcher_;
    std::shared_ptr<Turn> turn_;
    std::shared_ptr<Meter> meter_;
    QTimer watchdog_;
    int checksSinceStop_ = 0;
    bool mayGiveUp_ = false;
    bool gaveUp_ = false;
};

template <class T>
class Job final : public JobHandle {
public:
    using Outcome = core::Result<T>;
    using Work = std::function<Outcome(const core::RunContext&)>;

    Job(QString title, Work work, QObject* parent = nullptr)
        : JobHandle(std::move(title), parent)
    {
        start([work = std::move(work), outcome = outcome_](const core::RunContext& context) {
            try {
                outcome->emplace(work(context));
            } catch (const core::Error& error) {
                outcome->emplace(error);
            } catch (const std::exception& failure) {
                outcome->emplace(core::Error{core::Errc::Io, failure.what()});
            }
        });
    }

    /// Valid once finished() was emitted.
    const Outcome& outcome() const
    {
        static const Outcome cancelled = core::Error{core::Errc::Cancelled, "stopped"};
        return hasResult() ? **outcome_ : cancelled;
    }

private:
    std::optional<core::Error> failureOfOutcome() const override
    {
        if (!outcome()) {
            return outcome().error();
        }
        // A repair that fails still has a result, which says how far it came.
        if constexpr (requires(const T& result) { result.failureOfJob(); }) {
            return outcome().value().failureOfJob();
        }
        return std::nullopt;
    }

    std::shared_ptr<std::optional<Outcome>> outcome_ = std::make_shared<std::optional<Outcome>>();
};

} // namespace ui
