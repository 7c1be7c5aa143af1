#pragma once
// Counts the rows of the Records page in a job, or in its Bytes mode the matches in the files. The page, the timeline
// and the bytes show the count while it grows.

#include <QObject>
#include <QTimer>

#include <memory>

#include "core/records/query/match_count.h"
#include "ui/document/scan_reach.h"

namespace ui {

class Document;

class ShownMatches : public QObject {
    Q_OBJECT
public:
    enum class State {
        NotCounted, // a large log is counted only for a filter, and not while it is followed
        Counting,
        Counted,
        Stopped
    };

    static ShownMatches& of(Document& document);

    /// Starts from zero.
    void countRows(const core::ListQuery& query);
    /// The same for the stored bytes of the open partition.
    void countBytes(core::Pattern sought);
    /// For a log that has grown. The last count stays until the new one is complete.
    void countAgain();

    State state() const { return state_; }
    bool isFiltered() const { return !query_.filter.empty() || sought_ != nullptr; }
    /// Null unless bytes are counted.
    const core::Pattern* soughtBytes() const { return sought_.get(); }
    bool countsBatches() const { return query_.rows == core::ListQuery::Rows::Batches; }
    /// So far. It has the times of matches only for a filter, and their places only for one on a single partition.
    const core::MatchCount& count() const { return count_; }
    /// Of a search in one partition that runs or was stopped.
    std::optional<ScanReach> reach() const;

signals:
    void changed();

private:
    struct Inbox;

    explicit ShownMatches(Document& document);
    void start(bool showsProgress);
    void takeProgress();

    Document& document_;
    core::ListQuery query_;
    std::shared_ptr<const core::Pattern> sought_;
    State state_ = State::NotCounted;
    core::MatchCount count_;
    std::shared_ptr<Inbox> inbox_; // of the job that runs
    QTimer progress_;
};

} // namespace ui
