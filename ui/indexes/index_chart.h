#pragma once
// The density chart under the timeline. It begins with averages from the file sizes, reads the index files in the
// background, and reads those in sight again when zooming needs more detail. Once the check has ended, it reads
// them once more, beside the summaries of the walk. That adds the expected density and the verdicts.
//
// What is read of a segment is a profile: its index entries, summed up in buckets of offsets. There are two sets of
// them: a coarse one for every segment (whole_), and fine ones for the offsets around the view (detail_).

#include <QTimer>
#include <QWidget>

#include <map>
#include <memory>

#include "core/report/indexes/index_picture.h"
#include "ui/chart/timeline_scale.h"
#include "ui/document/selection.h"
#include "ui/document/view.h"

class QToolButton;

namespace ui {

class DensityPlot;

class IndexChart : public QWidget {
    Q_OBJECT
public:
    IndexChart(const ViewContext& context, QWidget* parent);

    void setHealth(std::shared_ptr<const core::IndexHealth> health);
    void setChosen(std::size_t row, core::IndexFile file);
    /// The files may have changed, from this segment on.
    void forget(core::Offset from);
    bool isLoaded() const { return !readingAll_ && !readingDetail_ && !drawing_ && !readSoon_.isActive(); }
    const core::IndexPicture& picture() const;
    /// The timestamps of the stall in the caption, of the chosen segment and of the partition, as far as they are
    /// known.
    std::vector<ValueRange> shownTimes() const;

signals:
    void loadedChanged();
    void drawRequested();
    void verdictsChanged(const core::DensityVerdicts& verdicts);
    void faultChosen(std::size_t row, core::IndexFile file);
    void offsetChosen(core::Offset offset, core::IndexFile file);

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    using Profiles = std::map<core::Offset, core::IndexProfile>;
    using Request = core::RowProfileRequest;
    /// What the profiles were compared with. They are outdated when any of it changes.
    struct Comparison {
        std::int32_t interval = 0;
        std::size_t findings = 0;
        friend bool operator==(const Comparison&, const Comparison&) = default;
    };

    /// What the timeline shows, in pixels of this widget. Without a timeline, it is the whole partition.
    TimelineSight sight() const;
    void connectCrosshair();
    void drawCrosshair();
    void draw();
    void drawIfRequested();
    void drawNow();
    void readAgainFrom(core::Offset base);
    void readMore();
    void judge();
    void pin();
    void adoptWhole(const Profiles& profiles);
    void read(std::vector<Request> requests, bool detail);

    ViewContext context_;
    DensityPlot* plot_;
    QToolButton* pin_;
    std::shared_ptr<const core::IndexHealth> health_;
    std::optional<std::pair<std::size_t, core::IndexFile>> chosen_;
    Profiles whole_;
    Profiles detail_;
    std::optional<Comparison> comparison_; // nothing until the check has ended
    core::Offset readUpTo_ = {-1};         // `whole_` is absent or outdated for the segments after this one
    std::uint64_t logBytesLeft_ = 0;       // to read of the segments that have no summary
    core::DensityVerdicts verdicts_;
    QTimer readSoon_;
    bool drawing_ = false;
    bool readingAll_ = false;
    bool readingDetail_ = false;
    int epoch_ = 0; // counted up so that the results of earlier reads are dropped
};

} // namespace ui
