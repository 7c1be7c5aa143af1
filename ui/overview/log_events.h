#pragma once
// The runs and errors in each broker's log, on one time axis.

#include <QWidget>

#include <vector>

#include "core/case/server_log/log_story.h"
#include "ui/chart/timeline_scale.h"
#include "ui/overview/case_answer.h"
#include "ui/widgets/tints.h"

namespace ui {

/// The events that belong to a problem, or all in scope without one. Null if there are none.
QWidget* newLogEvents(const CaseAnswer& answer, const core::CaseIncident* problem);

class LogEvents : public QWidget {
    Q_OBJECT
public:
    explicit LogEvents(QWidget* parent);

    void setStories(const std::vector<const core::LogStory*>& stories);
    /// None of the logs has an event with a time.
    bool isEmpty() const { return lanes_.empty(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Mark {
        std::int64_t time = 0;
        Look look = Look::Info;
        QString label = {};
        QString quote = {};
    };
    struct Lane {
        QString name = {};
        std::vector<core::LoggedRun> runs = {};
        std::vector<Mark> marks = {}; // the worst first, because those get the room for their labels
    };

    static QString laneName(const core::LogStory& story);
    static Mark endOf(const core::LoggedRun& run);
    static Lane laneOf(const core::LogStory& story);
    static QString describe(const Mark& mark);
    TimelineScale scale() const;
    QString tipAt(const QPoint& place) const;
    QRect laneRect(std::size_t lane) const;
    void paintAxis(QPainter& painter) const;
    void paintMarks(QPainter& painter, const Lane& lane, const QRect& area) const;

    std::vector<Lane> lanes_;
    ValueRange range_;
};

} // namespace ui
