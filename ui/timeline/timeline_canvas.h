#pragma once
// The picture of the timeline with its wheel, mouse and keys. It shows values and says what was chosen; it knows
// neither the document nor the selection.

#include <QTimer>
#include <QWidget>

#include <optional>
#include <vector>

#include "ui/timeline/crosshair.h"
#include "ui/timeline/timeline_painter.h"

namespace ui {

class TimelineCanvas : public QWidget {
    Q_OBJECT
    Q_PROPERTY(bool showsRecordContents READ showsRecordContents) // for pins
public:
    explicit TimelineCanvas(QWidget* parent);

    /// Other values: shows them as a whole. If the log has only `grown`, its batches stay until they are read again.
    void setData(TimelineData data, bool grown = false);
    void setFindings(std::span<const core::Finding> findings, bool withNormal,
                     const std::set<std::size_t>& witnesses = {});
    /// What the next start would discard; null: not known.
    void setStart(const core::StartLoss* loss);
    void setMissable(std::vector<AffectedRange> ranges);
    void setHarms(core::TimelineRow log, std::shared_ptr<const core::Account> account = {});
    /// Once after setData().
    void setTransactions(std::vector<core::TransactionSpan> spans);
    void setRolls(std::span<const core::SegmentRoll> rolls);
    /// The other segments keep theirs.
    void setTraffic(const TrafficBySegment& traffic);
    void setUnread(const std::optional<UnreadPart>& unread);
    /// Tints and labels the segments by the time of their deletion. Null: by nothing.
    void setRetention(std::shared_ptr<const core::RetentionForecast> retention);
    void setPins(std::vector<std::int64_t> offsets);
    const std::vector<std::int64_t>& pins() const { return pins_; }
    const TimelineData& data() const { return data_; }

    void setAxis(TimelineAxisKind kind);
    const TimelineAxis& axis() const { return axis_; }

    void setChoice(const TimelineChoice& choice);
    const TimelineChoice& choice() const { return choice_; }

    /// The offsets that were dragged over; `to` is exclusive.
    const std::optional<ValueRange>& selected() const { return selected_; }
    void select(const std::optional<ValueRange>& offsets);
    /// The offsets in view that were written fastest.
    void selectPeak();
    bool isSelecting() const { return pressed_ && dragging_ && !panning_; }
    void zoomToSelected();

    TimelineScale scale() const;
    TimelineScene scene() const;
    TimelineLevel level() const { return level_; }
    /// The offsets in view; `to` is exclusive.
    ValueRange offsets() const;
    bool isZoomed() const { return !range_.isSame(axis_.range()); }
    bool showsRecordContents() const { return level() == TimelineLevel::Batch; }
    bool canZoomIn() const { return leastFactor(focusPixel()) < 0.99; }
    void zoomIn();
    void zoomOut();
    /// A factor below 1 zooms in.
    void zoomAt(double pixel, double factor);
    /// The two lower levels are reached once their batches have been read.
    void zoomTo(TimelineLevel level, std::int64_t offset);
    /// Zooms from the whole partition to the choice: to its bytes if they are few, or else to its batch or its range.
    void fly();
    bool isFlying() const { return flight_.isActive(); }
    void pan(double pixels);
    void fit() { show(axis_.range()); }
    /// Shows these places; the ones shown before are a step of the zoom history.
    void show(const FineRange& range);
    void showOffsets(const ValueRange& offsets);

    /// What should be read for the present zoom, unless it is here already.
    std::optional<ValueRange> wantedCloseUp() const;
    void setCloseUp(core::CloseUp closeUp);
    /// Takes over the transaction outcomes, if the stretch is still the same.
    void setOutcomes(const core::CloseUp& completed);
    /// All that should be open, each with the bytes to read; empty if they are here already.
    std::vector<core::BatchInside> wantedInsides() const;
    void setInsides(std::vector<OpenBatch> insides);

    std::optional<QRectF> itemRect(const TimelineItem& item) const;
    const std::optional<TimelineItem>& currentItem() const { return current_; }
    const std::vector<MergedMark>& marks() const { return merged_; }

signals:
    void itemChosen(const ui::TimelineItem& item);
    /// A double click on a problem, which is already chosen.
    void problemOpened();
    /// A click into a segment: about the offset there.
    void offsetChosen(qint64 offset);
    /// Bytes of a brick. `offset` is that of the record which holds them, or else the brick's first.
    void bytesChosen(const core::Brick& brick, quint64 pos, quint64 length, qint64 offset);
    void menuRequested(const QPoint& globalPos, qint64 offset, const QString& description);
    void rangeChanged(); // what is shown, or what is selected
    void hovered(const QString& line);
    /// Nothing: the pointer has left the segments.
    void aimed(const std::optional<ui::Crosshair::Aim>& aim);
    void landed();
    /// An axis of time has no room for batches, many of which can share a millisecond.
    void offsetAxisNeeded();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void setRange(const FineRange& range);
    void showPixels(double left, double right);
    void reveal();
    void reachGoal();
    void stepFlight();
    void stopFlight();
    /// The pixels of what the flight is to show, and how many it should take.
    std::pair<QLineF, double> flightTarget() const;
    std::optional<double> damageNear(double pixel) const;
    void findLevel();
    void findRates();
    bool isNear() const;
    double focusPixel() const;
    double leastFactor(double pixel) const;
    /// What a click at this place means.
    struct Target {
        const core::Brick* brick = nullptr;
        std::uint64_t pos = 0;
        std::uint64_t length = 0;
        std::int64_t offset = 0;
        QString words = {};
    };
    std::optional<Target> targetAt(const QPointF& place) const;
    std::optional<Crosshair::Aim> aimAt(const QPointF& place) const;
    std::int64_t borderNear(double pixel) const;
    bool stepBrick(int step);
    void paintPins(QPainter& painter) const;
    void refresh();
    void zoomBack();
    std::optional<TimelineItem> itemAt(const QPointF& place) const;
    QString itemText(const TimelineItem& item) const;
    QString spokenValue() const;
    std::optional<TimelineItem> nearestIn(TimelineLane lane) const;
    const core::HarmedRange* harmAt(const QPointF& place) const;
    void selectCurrent(bool extend);
    void moveItem(int step);
    void moveLane(int step);
    void setCurrent(const TimelineItem& item);
    QString lineAt(const QPointF& place) const;

    TimelineData data_;
    TimelineAxis axis_;
    FineRange range_;
    std::vector<FineRange> history_;
    TimelineLevel level_ = TimelineLevel::Segments;
    std::optional<core::CloseUp> closeUp_;
    std::span<const core::Brick> bricks_; // those of closeUp_ that are drawn
    std::vector<OpenBatch> opened_;
    std::optional<std::pair<TimelineLevel, std::int64_t>> goal_; // of zoomTo()
    std::vector<core::Text> sentences_;                          // of the findings
    std::vector<core::Text> titles_;
    std::vector<MergedMark> merged_;
    std::vector<RateBar> rates_;
    std::optional<RatePeak> peak_;
    std::optional<UnreadPart> unread_;
    std::shared_ptr<const core::RetentionForecast> retention_;
    std::vector<std::int64_t> pins_;
    TimelineChoice choice_;
    std::optional<TimelineItem> current_;
    std::optional<ValueRange> selected_;
    QTimer flight_;
    int flightSteps_ = 0;
    std::optional<QPointF> pressed_;
    bool dragging_ = false; // the pointer has left the place of the press
    bool panning_ = false;
    FineRange panStart_;
};

} // namespace ui

Q_DECLARE_METATYPE(ui::TimelineItem)
