#pragma once
// The timeline above the pages: the title, the menu for zoom and axis, the canvas, and a lane of consumers or matches.
// It follows the document and the selection, and sets the selection. It reads the batches that the canvas wants to
// show. For a whole topic, and for a partition by time, a TrafficView takes the place of all that.

#include "ui/document/view.h"
#include "ui/timeline/timeline_canvas.h"

class QPushButton;

namespace ui {

class AccountLegend;
class ElidedLabel;
class ConsumerLane;
class LinkButton;
class MatchLane;
class RangeBar;
class RangeGauge;
class RateFeed;
class SelectedUnit;
class ShownMatches;
class ShrinkFeed;
class ShrinkLane;
class SignLegend;
class TimelineOverview;
class TrafficView;
struct Selection;

class TimelineView : public View {
    Q_OBJECT
public:
    TimelineView(const ViewContext& context, QWidget* parent);
    ~TimelineView() override;

    bool isLoaded() const override;
    TimelineCanvas* canvas() const { return canvas_; }
    /// From now on the view sets its own height, which never depends on what it shows.
    void setExpanded(bool expanded);
    /// The page below it is another one.
    void takePage() { chooseGraphOrCanvas(); }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    enum class Loading { Waiting, Running, Done };
    void loadTransactions();
    void showMenu(const QPoint& globalPos, qint64 offset, const QString& description);
    void fillZoomMenu();
    void chooseGraphOrCanvas();
    void reload();
    void grow();
    void takeFindings();
    void takeStart();
    void takeHarms();
    void takeAccount();
    void takeMatches();
    void takeReach();
    void takeShrinkMarks();
    void openRecord(std::int64_t offset);
    void fitHeight();
    void refreshSigns();
    void goToNext(const Fate& fate);
    bool isInWorkspace() const;
    void followSelection();
    std::optional<std::size_t> markOf(const Selection& selection) const;
    void setAxis(TimelineAxisKind kind);
    void choose(const TimelineItem& item);
    void chooseOffset(std::int64_t offset);
    void chooseBytes(const core::Brick& brick, std::uint64_t pos, std::uint64_t length, std::int64_t offset);
    void read();
    void readOutcomes(const core::CloseUp& closeUp);
    void takeRolls();
    void publishSight();
    void refreshHeader();
    void refreshRange();
    void retranslate();

    ShownAccount& account_;
    SelectedUnit& unit_;
    ShownMatches& matches_;
    Crosshair& crosshair_;
    ShrinkFeed& shrink_;
    QWidget* header_;
    ElidedLabel* name_;
    ElidedLabel* summary_;
    SignLegend* signs_;
    SignLegend* legend_;
    LinkButton* openTransactions_;
    QPushButton* zoom_;
    TimelineCanvas* canvas_;
    RateFeed* rates_;
    RangeGauge* gauge_;
    MatchLane* matchLane_;
    ConsumerLane* consumerLane_;
    ShrinkLane* compactionLane_;
    ShrinkLane* trialLane_;
    AccountLegend* sum_;
    TimelineOverview* overview_;
    RangeBar* range_;
    TrafficView* traffic_;
    QString place_;                // of the document, when it was last read
    std::optional<bool> expanded_; // nothing: the owner sets the height
    bool isOnSizePage_ = false;
    bool hasSwitchedToTime_ = false; // for the Size page, from offsets
    Loading transactions_ = Loading::Waiting;
    std::optional<ValueRange> reading_; // the offsets that a job is reading
    bool judging_ = false;              // a job is looking for transaction markers
    std::shared_ptr<const core::TxnOutcomes> outcomes_;
};

} // namespace ui
