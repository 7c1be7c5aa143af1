#include "ui/timeline/topic_lanes.h"

#include <algorithm>
#include <map>

#include "core/records/statistics/segment_times.h"
#include "ui/document/scope.h"

namespace ui {

namespace {

std::size_t dividedRoundingUp(std::size_t whole, std::size_t divisor)
{
    return (whole + divisor - 1) / divisor;
}

/// Assumes that the segment was written at an even rate. A place in another file than the log counts as its middle.
std::int64_t estimatedTimeOf(const core::Finding& finding, std::size_t place, const core::TimedSegment& segment)
{
    double share = 0.5;
    if (place < finding.places.size() && finding.file.ends_with(".log") && segment.bytes > 0) {
        share = std::min(1.0, static_cast<double>(finding.places[place].filePos) / static_cast<double>(segment.bytes));
    }
    const auto length = static_cast<double>(segment.times.last - segment.times.first);
    return segment.times.first + static_cast<std::int64_t>(share * length);
}

std::optional<std::int64_t> timeOfFault(const core::Finding& finding, std::size_t place,
                                        const TopicPartition& partition)
{
    if (!finding.segment || partition.segments.empty()) {
        return std::nullopt;
    }
    const auto after =
        std::ranges::upper_bound(partition.segments, finding.segment->value, {}, &core::TimedSegment::base);
    if (after == partition.segments.begin()) {
        return after->times.first;
    }

    // The segment of the finding may be missing, or belong to another replica that has rolled elsewhere.
    const core::TimedSegment& segment = *std::prev(after);
    return segment.base == finding.segment->value ? estimatedTimeOf(finding, place, segment) : segment.times.last;
}

void addToMarks(std::vector<MatchMark>& marks, const core::MatchTimes::Cell& cell, double pixel, double gap)
{
    if (marks.empty() || pixel - marks.back().right >= gap) {
        marks.push_back({.left = pixel, .earliest = cell});
    }
    marks.back().right = pixel;
    marks.back().matches += cell.matches;
}

} // namespace

TopicLanes::TopicLanes(PartitionRun shown, int top, int room, int highest)
    : shown_(shown)
    , partitionsInLane_(std::max<std::size_t>(1, dividedRoundingUp(shown.count, kMostLanes)))
    , count_(dividedRoundingUp(shown.count, partitionsInLane_))
    , top_(top)
    , pitch_(std::max(1, std::min(room / std::max(1, static_cast<int>(count_)), highest)))
{
}

QRectF TopicLanes::boxOf(std::size_t lane, double left, double right) const
{
    constexpr int kRoomyPitch = 10;
    const int gap = pitch_ >= kRoomyPitch ? 2 : 1;
    return {left, static_cast<double>(topOf(lane)), right - left, static_cast<double>(pitch_ - gap)};
}

PartitionRun TopicLanes::partitionsOf(std::size_t lane) const
{
    const std::size_t before = lane * partitionsInLane_;
    return {.first = shown_.first + before, .count = std::min(partitionsInLane_, shown_.count - before)};
}

std::optional<std::size_t> TopicLanes::laneOf(std::size_t partition) const
{
    return shown_.contains(partition) ? std::optional((partition - shown_.first) / partitionsInLane_) : std::nullopt;
}

std::optional<std::size_t> TopicLanes::laneAt(double y) const
{
    return y >= top_ && y < bottom() ? std::optional(static_cast<std::size_t>((y - top_) / pitch_)) : std::nullopt;
}

std::vector<TopicFault> faultsOfTopic(const TopicLog& log, const core::Assessment& assessment, const CaseMap& map,
                                      const Scope& scope)
{
    std::map<std::string_view, std::size_t> numbers;
    for (std::size_t number = 0; number < log.partitions.size(); ++number) {
        numbers[log.partitions[number].name] = number;
    }

    std::vector<TopicFault> faults;
    for (std::size_t row = 0; row < assessment.findings.size(); ++row) {
        const core::Finding& finding = assessment.findings[row];
        const CaseReplica* const replica = core::isProblem(finding) ? map.replicaOf(finding) : nullptr;
        const auto number = replica != nullptr && replica->isIn(scope) ? numbers.find(replica->name) : numbers.end();
        if (number == numbers.end()) {
            continue;
        }

        const std::size_t places = finding.file.ends_with(".log") ? std::max<std::size_t>(finding.places.size(), 1) : 1;
        for (std::size_t place = 0; place < places; ++place) {
            faults.push_back({.partition = number->second,
                              .time = timeOfFault(finding, place, log.partitions[number->second]),
                              .look = lookOf(finding.severity),
                              .finding = row,
                              .place = place});
        }
    }
    return faults;
}

TopicMatchMarks matchMarksOf(std::span<const core::MatchTimes::Cell> cells, const TopicLanes& lanes,
                             const TimelineScale& scale, double gap)
{
    using Cell = core::MatchTimes::Cell;
    TopicMatchMarks marks;
    marks.ofLane.resize(lanes.count());

    const auto end = std::ranges::upper_bound(cells, scale.range().to, {}, &Cell::time);
    for (auto cell = std::ranges::lower_bound(cells, scale.range().from, {}, &Cell::time); cell < end; ++cell) {
        if (const std::optional<std::size_t> lane = lanes.laneOf(cell->partition)) {
            const double pixel = scale.pixelOf(cell->time);
            addToMarks(marks.ofLane[*lane], *cell, pixel, gap);
            addToMarks(marks.ofAllLanes, *cell, pixel, gap);
        }
    }
    return marks;
}

} // namespace ui
