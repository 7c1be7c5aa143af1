#pragma once
// The one selection of a window: what every view shows and sets, and the unit of Back and Forward.

#include <QObject>
#include <QString>

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>

#include "core/base/id.h"

namespace ui {

/// A place in the opened partition. Views fill in what they know; those that need more ask the document.
struct Selection {
    QString dir = {};  // partition dir; empty: a file of the log dir's root
    QString file = {}; // name of the file; empty: the partition as a whole
    std::optional<core::Offset> segment = {};
    std::uint64_t pos = 0;                   // byte range in the file, or in the decompressed stream of `batch`
    std::uint64_t length = 0;                // 0: a caret
    bool decompressed = false;               // pos and length count in the batch's decompressed stream
    std::optional<std::uint64_t> batch = {}; // file position of the batch
    std::optional<std::int64_t> record = {}; // number of the record in the batch, from 0
    std::optional<core::Offset> offset = {};
    std::optional<core::TimestampMs> time = {};
    QString finding = {}; // id of the finding that led here
    friend bool operator==(const Selection&, const Selection&) = default;
};

/// What the timeline shows, for a chart on its axis. Pixels are x coordinates of the window.
struct TimelineSight {
    std::int64_t from = 0; // offsets
    std::int64_t to = 0;   // exclusive
    double left = 0;
    double right = 0;
    /// On whichever axis is chosen. Empty before the timeline has a partition.
    std::function<double(std::int64_t offset)> pixelOf = {};
    std::function<std::int64_t(double pixel)> offsetAt = {};
};

class SelectionModel : public QObject {
    Q_OBJECT
public:
    explicit SelectionModel(QObject* parent = nullptr)
        : QObject(parent)
    {
    }

    const Selection& current() const { return current_; }
    /// Makes `next` current and a step of the history. `origin` is who set it: a view that hears of its own selection
    /// need not scroll.
    void select(const Selection& next, QObject* origin = nullptr);
    /// Makes `next` current without a step: what the window chose by itself is nothing to go back to.
    void replace(const Selection& next, QObject* origin = nullptr);
    bool canGoBack() const { return !back_.empty(); }
    bool canGoForward() const { return !forward_.empty(); }
    void goBack();
    void goForward();
    void setMostSteps(std::size_t steps);

    QString page() const { return page_; }
    void setPage(const QString& page, bool asStep);
    /// The document shows `place` (Document::place()) now. True if Back or Forward led there: the selection and page()
    /// are restored. Entering the same place again is a reload, which drops its steps.
    bool enter(const QString& place);
    /// One step to `page` of any place. With an empty selection, the window chooses one.
    void visit(const QString& place, const Selection& selection, const QString& page);

    const TimelineSight& sight() const { return sight_; }
    /// Only the timeline calls this; other views emit the requests below.
    void setSight(TimelineSight sight)
    {
        sight_ = std::move(sight);
        emit sightChanged();
    }

signals:
    void sightChanged();
    void sightRequested(qint64 fromOffset, qint64 toOffset);
    /// A factor below 1 zooms in around `pixel`.
    void zoomRequested(double pixel, double factor);
    void panRequested(double pixels); // to higher offsets
    void changed(const ui::Selection& current, QObject* origin);
    void historyChanged();
    /// Back or Forward leads to another page, or to another partition; enter() answers the latter.
    void pageRequested(const QString& page);
    void placeRequested(const QString& place);
    /// Pointer rests on something: views may frame it, nothing moves. An empty file ends it.
    void hovered(const ui::Selection& place, QObject* origin);

private:
    struct Step {
        Selection selection = {};
        QString place = {};
        QString page = {};
    };

    Step here() const { return {pending_.value_or(current_), place_, page_}; }
    void pushStep();
    void travel(std::deque<Step>& from, std::deque<Step>& to);

    std::size_t mostSteps_ = 200;
    Selection current_;
    TimelineSight sight_;
    QString place_;
    QString page_;
    std::optional<Selection> pending_; // while place_ is being opened
    std::deque<Step> back_;
    std::deque<Step> forward_;
};

} // namespace ui

Q_DECLARE_METATYPE(ui::Selection)
