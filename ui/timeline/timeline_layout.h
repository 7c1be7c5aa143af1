#pragma once
// Where things of the timeline stand: lanes from top to bottom, marks that lie too close merged into one, labels that
// don't cover each other, round values of the ruler.

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/records/query/close_up.h"
#include "ui/timeline/timeline_data.h"

namespace ui {

enum class TimelineLane { Markers, Ruler, Segments, Findings, Epochs, Transactions };
/// What the lane of the segments shows at a zoom.
enum class TimelineLevel { Partition, Segments, Batches, Batch };

/// Something of the timeline that keys walk and a click selects. Rows: of groupMarkers(), of the epochs, of the
/// segments, of the transactions, of the marks.
struct TimelineItem {
    TimelineLane lane = TimelineLane::Segments;
    std::size_t row = 0;
    std::optional<std::size_t> segment() const
    {
        return lane == TimelineLane::Segments ? std::optional(row) : std::nullopt;
    }
    friend bool operator==(const TimelineItem&, const TimelineItem&) = default;
};
std::size_t rowsOf(const TimelineData& data, TimelineLane lane);
/// A marker and a finding have no width.
ValueRange offsetsOf(const TimelineData& data, const TimelineItem& item);
ValueRange placesOf(const TimelineData& data, const TimelineAxis& axis, const TimelineItem& item);

struct TimelineBand {
    int top = 0;
    int height = 0; // 0: not shown
    int bottom() const { return top + height; }
    int middle() const { return top + height / 2; }
    bool contains(int y) const { return y >= top && y < bottom(); }
};

/// Lanes in so many pixels. Below kFullHeight there are only the segments and the ruler, which findings share.
class TimelineLanes {
public:
    static constexpr int kFullHeight = 150; // at a text size of 100 %

    TimelineLanes(int height, int textPercent, bool withEpochs = true);

    const TimelineBand& band(TimelineLane lane) const { return bands_[static_cast<std::size_t>(lane)]; }
    std::optional<TimelineLane> laneAt(int y) const;
    bool isFull() const { return full_; }

private:
    TimelineBand bands_[6];
    bool full_ = false;
};

/// Marks that are drawn as one.
struct MergedMark {
    double pixel = 0; // of the worst among them, the first of those
    Look worst = Look::Info;
    std::uint64_t count = 0; // what is normal does not count where something is wrong
    std::size_t mark = 0;    // the worst
    std::size_t first = 0;
    std::size_t last = 0;
    double until = 0; // the pixel at which a long row of equal findings ends
};

inline constexpr double kMergePixels = 3;

/// Of the marks that the scale shows (sorted by offset), those within `pixels` of the first of a group become one.
/// Those of something wrong first: what is normal joins them where it lies as near, and never moves them.
/// A long row of equal findings becomes one mark too.
std::vector<MergedMark> mergeMarks(std::span<const TimelineMark> marks, const TimelineAxis& axis,
                                   const TimelineScale& scale, double pixels);

/// Markers of one offset share a label.
struct MarkerGroup {
    std::int64_t offset = 0;
    std::vector<TimelineMarkerKind> kinds;
    std::string group = {};
    std::size_t otherGroups = 0;
};
std::vector<MarkerGroup> groupMarkers(std::span<const TimelineMarker> markers);

/// Left edges of labels of these widths that want to begin at these pixels (rising): moved so that none covers
/// another and all lie in [left, right]. One that finds no room gets no place.
struct WantedLabel {
    double pixel = 0;
    double width = 0;
};
std::vector<std::optional<double>> placeLabels(std::span<const WantedLabel> wanted, double left, double right,
                                               double gap);

struct RulerTick {
    double pixel = 0;
    std::int64_t value = 0; // offset, milliseconds or bytes
};
std::vector<RulerTick> rulerTicks(const TimelineAxis& axis, const TimelineScale& scale, double pixelsEach);
/// What lies between two ticks of time, in ms: says how much of a date a label needs.
std::int64_t tickDistance(std::span<const RulerTick> ticks);

/// Rows [first, last) of the segments that the scale shows.
struct SegmentRows {
    std::size_t first = 0;
    std::size_t last = 0;
};
SegmentRows shownSegments(const TimelineData& data, const TimelineAxis& axis, const TimelineScale& scale);

/// How many segments are in view; those at the edges count in part.
double segmentsInView(const TimelineData& data, const TimelineAxis& axis, const TimelineScale& scale);

/// Within a brick, equal distances stand for equal numbers of bytes.
struct BrickPlace {
    BrickPlace(const core::Brick& brick, const TimelineAxis& axis, const TimelineScale& scale);

    double width() const { return right - left; }
    double perByte() const { return width() / static_cast<double>(size); }
    double pixelOf(std::uint64_t at) const
    {
        return left + (static_cast<double>(at) - static_cast<double>(pos)) * perByte();
    }
    /// Always a byte of the brick.
    std::uint64_t posAt(double pixel) const;

    double left;
    double right;
    std::uint64_t pos;
    std::uint64_t size;
};

} // namespace ui
