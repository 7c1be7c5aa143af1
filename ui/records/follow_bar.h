#pragma once
// Follow mode of the Records page. Appended batches extend what is shown; any other change reloads the partition.
// Of a whole topic, the page lists the newest records again after each change.

#include <QTimer>
#include <QWidget>

#include <deque>
#include <optional>

#include "core/records/query/follow.h"
#include "ui/document/selection.h"
#include "ui/document/view.h"
#include "ui/records/topic_watch.h"

class QPushButton;

namespace ui {

class AnswerLine;
struct FollowPoll;

class FollowBar : public QWidget {
    Q_OBJECT
public:
    FollowBar(const ViewContext& context, QWidget* parent);

    void setFollowing(bool on);
    /// While paused, new records are listed, but the list and the selection stay where they are. The list of a topic
    /// stands still, because new records can come between its rows.
    void setPaused(bool paused);
    bool keepsNewestInView() const { return isOn() && !paused_; }
    bool followsTopic() const { return topicWatch_.has_value(); }
    void retranslate();

signals:
    void resumed();

private:
    struct Event {
        qint64 time = 0; // when it was noticed, in ms since 1970
        core::Text message = {};
    };

    bool isOn() const { return follower_ || topicWatch_; }
    QString stateSentence() const;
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
    QString path_;                              // of the partition, or the place() of the topic
    std::optional<core::LogFollower> follower_; // while a partition is followed
    std::optional<TopicWatch> topicWatch_;      // while a topic is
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
