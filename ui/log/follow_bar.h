#pragma once
// Follow mode of the Records page. Appended batches extend what is shown; any other change reloads the partition.

#include <QTimer>
#include <QWidget>

#include <deque>
#include <optional>

#include "core/query/follow.h"
#include "ui/document/selection.h"
#include "ui/document/view.h"

class QPushButton;

namespace ui {

class AnswerLine;
struct FollowPoll;

class FollowBar : public QWidget {
    Q_OBJECT
public:
    FollowBar(const ViewContext& context, QWidget* parent);

    void setFollowing(bool on);
    /// While paused, new records are listed, but the list and the selection stay where they are.
    void setPaused(bool paused);
    bool keepsNewestInView() const { return follower_ && !paused_; }
    void retranslate();

signals:
    void resumed();

private:
    struct Event {
        qint64 time = 0; // when it was noticed, in ms since 1970
        core::Text message = {};
    };

    void poll();
    void apply(const FollowPoll& polled);
    void resumeAfterReload();
    void selectEnd();
    void showHistory();

    ViewContext context_;
    AnswerLine* line_;
    QPushButton* resume_;
    QPushButton* history_;
    QTimer timer_;
    QString path_;
    std::optional<core::LogFollower> follower_; // nothing: not following
    std::deque<Event> events_;                  // newest first
    core::Text warning_;                        // the last event that is not routine; a later roll must not hide it
    std::optional<Selection> kept_;             // across a reload; nothing: go to the end
    std::int64_t batches_ = 0;
    bool paused_ = false;
    bool polling_ = false;
    bool reloadDue_ = false;
    bool startedStale_ = false; // following begins at the end that the reload finds
};

} // namespace ui
