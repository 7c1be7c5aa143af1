#pragma once
// One account as a bar with its sum below it: a log as it is now, or as a plan leaves it.

#include <QPointer>
#include <QWidget>

#include "core/offsets/account.h"
#include "ui/chart/timeline_scale.h"
#include "ui/document/shown_affected.h"

namespace ui {

class AccountLegend;
class ElidedLabel;
class TimelineCanvas;

class AccountBar : public QWidget {
    Q_OBJECT
public:
    struct Content {
        QString caption;
        core::Account account = {};
        core::OffsetSet recovered = {};
        ValueRange offsets = {}; // of the axis, unless it follows a timeline
        QString title = {};      // above the bar
        core::AffectedPartition affected = {};
    };
    explicit AccountBar(QWidget* parent);

    void setContent(Content content);
    const Content& content() const { return content_; }
    /// Takes the axis and the segments of the timeline above it. Null: it has its own axis.
    void follow(TimelineCanvas* timeline);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// The y of the bar, which is below the title if there is one.
    int barTop() const;

    Content content_;
    QPointer<TimelineCanvas> timeline_;
    std::vector<AffectedRange> intactButAffected_;
    AccountLegend* sum_;
    ElidedLabel* affected_;
};

} // namespace ui
