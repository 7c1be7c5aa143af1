#pragma once
// What the Size page adds to the timeline while it is shown: when retention deletes each segment, and the lanes
// Compaction and Trial.

#include <QWidget>

#include <memory>
#include <optional>

#include "core/broker/cleanup/retention.h"
#include "core/report/analyses/sheet.h"

namespace ui {

class TimelineCanvas;

struct ShrinkMarks {
    std::shared_ptr<const core::RetentionForecast> retention = {}; // null until it is known
    std::vector<core::SheetSpan> compaction = {};                  // a lane without spans is left out
    std::vector<core::SheetSpan> trial = {};
};

/// Carries the marks from the page to the timeline of the same document.
class ShrinkFeed : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;
    static ShrinkFeed& of(QObject& document);

    /// Nothing while another page is shown.
    const std::optional<ShrinkMarks>& marks() const { return marks_; }
    void setMarks(std::optional<ShrinkMarks> marks);

signals:
    void changed();

private:
    std::optional<ShrinkMarks> marks_;
};

class ShrinkLane : public QWidget {
    Q_OBJECT
public:
    static constexpr int kHeight = 24;
    enum class Kind { Compaction, Trial };

    /// The lane lies below `canvas`, is as wide, and follows its zoom.
    ShrinkLane(Kind kind, const TimelineCanvas& canvas, QWidget* parent);
    /// Also after a change of the language or the text size.
    void setSpans(std::vector<core::SheetSpan> spans);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QRectF boxOf(const core::SheetSpan& span) const;

    Kind kind_;
    const TimelineCanvas& canvas_;
    std::vector<core::SheetSpan> spans_;
};

} // namespace ui
