#pragma once
// Where things are in the timeline of a topic: which partitions each lane stands for, and the pixels of its marks.

#include <QRectF>

#include <optional>
#include <span>
#include <vector>

#include "core/records/query/match_times.h"
#include "ui/chart/timeline_scale.h"
#include "ui/document/shown_topic.h"
#include "ui/widgets/tints.h"

namespace core {
struct Assessment;
}

namespace ui {

struct CaseMap;
struct Scope;

/// Partitions by their numbers in the record list.
struct PartitionRun {
    std::size_t first = 0;
    std::size_t count = 0;

    std::size_t last() const { return first + count - 1; }
    bool contains(std::size_t partition) const { return partition >= first && partition < first + count; }
    friend bool operator==(const PartitionRun&, const PartitionRun&) = default;
};

/// The lanes share a fixed height. If there are more partitions than kMostLanes, each lane stands for several.
class TopicLanes {
public:
    static constexpr std::size_t kMostLanes = 24;

    /// The lanes begin at `top`, and take at most `room`. None is higher than `highest`.
    TopicLanes(PartitionRun shown, int top, int room, int highest);

    std::size_t count() const { return count_; }
    int pitch() const { return pitch_; } // from the top of one lane to that of the next
    int bottom() const { return topOf(count_); }
    int topOf(std::size_t lane) const { return top_ + static_cast<int>(lane) * pitch_; }
    /// Without the gap below it.
    QRectF boxOf(std::size_t lane, double left, double right) const;
    PartitionRun partitionsOf(std::size_t lane) const;
    std::optional<std::size_t> laneOf(std::size_t partition) const;
    std::optional<std::size_t> laneAt(double y) const;

private:
    PartitionRun shown_;
    std::size_t partitionsInLane_;
    std::size_t count_;
    int top_;
    int pitch_;
};

/// A place of a problem that the check has found.
struct TopicFault {
    std::size_t partition = 0;
    std::optional<std::int64_t> time = {}; // estimated; nothing: it is about the partition as a whole
    Look look = Look::Info;
    std::size_t finding = 0; // in the assessment
    std::size_t place = 0;
};

/// Those of all replicas in `scope`, the worst first.
std::vector<TopicFault> faultsOfTopic(const TopicLog& log, const core::Assessment& assessment, const CaseMap& map,
                                      const Scope& scope);

/// Matches that are so close on the screen that they make one mark.
struct MatchMark {
    double left = 0; // pixels of the first and the last
    double right = 0;
    std::int64_t matches = 0;
    core::MatchTimes::Cell earliest = {};
};

struct TopicMatchMarks {
    std::vector<std::vector<MatchMark>> ofLane = {}; // each from left to right
    std::vector<MatchMark> ofAllLanes = {};
};

/// `cells` are in the order of their times. Those less than `gap` pixels apart share a mark.
TopicMatchMarks matchMarksOf(std::span<const core::MatchTimes::Cell> cells, const TopicLanes& lanes,
                             const TimelineScale& scale, double gap);

} // namespace ui
