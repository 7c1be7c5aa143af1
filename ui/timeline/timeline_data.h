#pragma once
// What the timeline shows of a partition, as plain values: segments, epochs, markers, findings. And the axis that
// gives each offset its place: offsets themselves, time, or bytes of the log.

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/broker/cleanup/segment_roll.h"
#include "core/broker/startup/start_loss.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/records/query/close_up.h"
#include "core/report/analyses/transaction_spans.h"
#include "core/report/indexes/segment_traffic.h"
#include "core/report/ticket/report_timeline.h"
#include "core/storage/segment/partition.h"
#include "ui/chart/timeline_scale.h"
#include "ui/document/shown_account.h"
#include "ui/document/shown_affected.h"
#include "ui/widgets/tints.h"

namespace ui {

enum class TimelineAxisKind { Offset, Time, Bytes };

/// By base offset.
using TrafficBySegment = std::map<std::int64_t, std::shared_ptr<const core::SegmentTraffic>>;

/// What a scan has not read: all from this offset on.
struct UnreadPart {
    std::int64_t from = 0;
    bool isStopped = false;
    bool isOfSearch = false; // or else of the check
    friend bool operator==(const UnreadPart&, const UnreadPart&) = default;
};

/// The first offsets of the segments whose names are wrong, by these names.
using SegmentStarts = std::map<std::int64_t, std::int64_t>;

struct TimelineSegment {
    std::int64_t base = 0; // by its name, or by its first batch if the name is wrong
    std::int64_t end = 0;  // offset after it: the next base, the start of a hole before that, or the end of the log
    std::uint64_t bytes = 0;
    std::optional<std::int64_t> firstTime = {};
    std::optional<std::int64_t> lastTime = {};
    bool active = false;
    bool hasFaultyTimeIndex = false;
    std::optional<Look> worst = {};               // of its findings, harmless ones left out
    std::optional<std::size_t> indexFinding = {}; // the worst about one of its indexes
    std::optional<core::SegmentRoll> roll = {};
    std::optional<std::int64_t> wrongName = {};
    std::shared_ptr<const core::SegmentTraffic> traffic = {}; // null until it is read

    bool hasTraffic(core::SegmentTraffic::Kind kind) const { return traffic != nullptr && traffic->kind == kind; }
    std::int64_t name() const { return wrongName.value_or(base); }
};

struct TimelineEpoch {
    std::int32_t epoch = 0;
    std::int64_t from = 0;
    std::int64_t to = 0;
};

enum class TimelineMarkerKind {
    LogStart,
    LocalLogStart, // the log itself starts earlier, in tiered storage
    CleanerPoint,
    RecoveryPoint,
    HighWatermark,
    End,
    Cut,
    LastStable,
    Group
};
bool isLogStart(TimelineMarkerKind kind); // of either kind

struct TimelineMarker {
    TimelineMarkerKind kind = TimelineMarkerKind::LogStart;
    std::int64_t offset = 0;
    std::string group = {}; // escaped
    std::size_t otherGroups = 0;
    friend bool operator==(const TimelineMarker&, const TimelineMarker&) = default;
};

/// One place of a finding; one without places stands once, at its segment, and what is normal at its first place.
struct TimelineMark {
    std::int64_t offset = 0;
    Look look = Look::Info;
    std::size_t finding = 0; // row in the document's findings
    std::size_t place = 0;
    std::uint64_t count = 1; // places that it stands for
    std::size_t kind = 0;    // the same for findings with one id
    bool ofIndex = false;
    bool placed = false; // otherwise it is about a whole file
};

struct TimelineData {
    std::vector<TimelineSegment> segments; // by base
    std::vector<TimelineEpoch> epochs;     // by start, inside the range of offsets
    std::vector<TimelineMarker> markers;   // by offset
    std::vector<TimelineMark> marks;       // by offset
    std::vector<core::HarmedRange> harms;
    std::vector<core::TransactionSpan> transactions = {};
    std::shared_ptr<const core::Account> account = {}; // may be null
    std::vector<AbsentRange> lead = {};                // deleted or tiered before the first segment: not to scale
    std::vector<AbsentRange> holes = {};               // the other absent ranges
    std::optional<std::int64_t> logStart = {};
    std::int64_t from = 0; // of all segments
    std::int64_t to = 0;
    std::uint64_t bytes = 0;
    std::optional<std::int64_t> firstTime = {};
    std::optional<std::int64_t> lastTime = {};
    SegmentStarts starts = {};
    std::vector<AffectedRange> missable = {}; // see ShownAffected

    /// Segment whose range holds the offset; the last one for its end.
    std::optional<std::size_t> segmentAt(std::int64_t offset) const;
    std::optional<std::size_t> segmentOf(std::int64_t name) const;
};

/// A segment is left out if another one begins at its first offset.
SegmentStarts segmentStarts(const core::PartitionDir& partition, std::span<const core::Finding> findings);
/// core::readCloseUp(), with the segments where their batches belong.
core::Result<core::CloseUp> readBricks(const core::PartitionDir& partition, const SegmentStarts& starts,
                                       const ValueRange& offsets, const core::RunContext& context);

TimelineData timelineData(const core::PartitionDir& partition, std::span<const core::SegmentGlance> glances,
                          std::optional<core::Offset> logEnd, SegmentStarts starts = {});
/// Adds the marks, and what the findings say of segments and index files. Taken again whenever findings came in.
/// Those in `witnesses` only prove another problem, and get no mark.
void addFindings(TimelineData& data, std::span<const core::Finding> findings,
                 const std::set<std::size_t>& witnesses = {});

/// Takes over the damage, and the log end offset if only the check could find it. The holes come from the account
/// if there is one.
void addHarms(TimelineData& data, core::TimelineRow log, std::shared_ptr<const core::Account> account = {});

/// Also corrects the last time of a segment whose time index is faulty.
void addTraffic(TimelineData& data, const TrafficBySegment& traffic);

/// Adds a marker where the next start cuts the log. Null: nothing is known of it.
void addStart(TimelineData& data, const core::StartLoss* loss);

/// About which offset of the segment lies at a byte of its log.
std::int64_t offsetAtByte(const TimelineSegment& segment, std::uint64_t filePos);

class TimelineAxis {
public:
    TimelineAxis() = default;
    TimelineAxis(const TimelineData& data, TimelineAxisKind kind);

    TimelineAxisKind kind() const { return kind_; }
    /// Places from the first segment to the end of the last.
    const ValueRange& range() const { return range_; }
    std::int64_t placeOf(std::int64_t offset) const { return along(offset, &Knot::offset, &Knot::place); }
    std::int64_t offsetAt(std::int64_t place) const { return along(place, &Knot::place, &Knot::offset); }
    /// However far outside the scale. An offset between two segments has two places: `asEnd` chooses the earlier.
    double pixelOf(const TimelineScale& scale, std::int64_t offset, bool asEnd = false) const;
    /// The offset that covers the pixel.
    std::int64_t offsetAt(const TimelineScale& scale, double pixel) const;
    ValueRange placesOf(const ValueRange& offsets) const { return {placeOf(offsets.from), placeOf(offsets.to)}; }
    ValueRange segmentRange(std::size_t row) const { return segments_[row]; }

private:
    struct Knot { // offsets and places never fall
        std::int64_t offset = 0;
        std::int64_t place = 0;
    };
    void addTimes(const TimelineData& data); // in time_axis.cpp
    /// What is `wanted` of the point between two knots whose `given` is `x`.
    std::int64_t along(std::int64_t x, std::int64_t Knot::*given, std::int64_t Knot::*wanted) const;

    TimelineAxisKind kind_ = TimelineAxisKind::Offset;
    std::vector<Knot> knots_; // at least the start and the end of each segment
    std::vector<ValueRange> segments_;
    ValueRange range_;
};

} // namespace ui
