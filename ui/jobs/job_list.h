#pragma once
// The jobs that took long enough for the user to notice, and how they ended. The Jobs panel and the status bar show it.

#include <QPointer>

#include <vector>

#include "ui/jobs/job.h"

namespace ui {

struct ListedJob {
    enum class State : std::uint8_t { Running, Stopping, Done, Stopped, Failed };

    QPointer<JobHandle> job; // null once it has ended
    QString title;
    bool changesFiles = false; // so it is stopped only after a question
    State state = State::Running;
    std::optional<int> percent = {};
    std::optional<std::int64_t> remainingMs = {};
    qint64 elapsedMs = 0;
    std::optional<core::Error> failure = {};

    bool hasEnded() const { return job.isNull(); }
};

class JobList : public QObject {
    Q_OBJECT
public:
    explicit JobList(QObject* parent);

    /// The list of the window that has `owner`. Null outside a window.
    static JobList* of(const QObject& owner);
    /// For a job that belongs to no document: lists it there once it has taken half a second.
    static void watch(JobHandle* job, const QObject& owner);

    void add(JobHandle* job, const QString& title, bool changesFiles);
    /// The oldest first, so that a new one moves no other.
    const std::vector<ListedJob>& rows() const { return rows_; }
    int runningCount() const;
    void removeIfEnded(std::size_t row);

signals:
    void changed(); // also several times a second while a job runs
    void runningCountChanged();
    void removed(int row);

private:
    void measure();
    void end(const JobHandle* job);
    void endDestroyed();
    void announceEnd();

    std::vector<ListedJob> rows_;
    QTimer ticker_;
};

} // namespace ui
