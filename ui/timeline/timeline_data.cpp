#include "ui/timeline/timeline_data.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/base/clock.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/report/indexes/index_health.h"
#include "core/storage/damage/misnamed.h"
#include "ui/document/navigator.h"
#include "ui/document/selection.h"

namespace ui {

namespace {

constexpr std::int64_t kMost = std::int64_t{1} << 62;
constexpr std::size_t kMostCuts = 16;   // lines that are drawn
constexpr double kMarkerReach = 0.25;   // of the range: markers so far outside it make it wider

std::optional<std::int64_t> calendarTime(const std::optional<core::TimestampMs>& time)
{
    return time && time->value >= 0 && time->value < core::kYear10000 ? std::optional(time->value) : std::nullopt;
}

std::int64_t saturated(std::uint64_t value)
{
    return static_cast<std::int64_t>(std::min<std::uint64_t>(value, kMost));
}

/// Place of `x` between two points of a line that rises; in the middle of a double's precision where that is short of
/// 64 bits, exact where both axes are equally long.
std::int64_t between(std::int64_t x, std::int64_t x0, std::int64_t x1, std::int64_t y0, std::int64_t y1)
{
    const std::uint64_t run = static_cast<std::uint64_t>(x1) - static_cast<std::uint64_t>(x0);
    const std::uint64_t rise = static_cast<std::uint64_t>(y1) - static_cast<std::uint64_t>(y0);
    const std::uint64_t step = static_cast<std::uint64_t>(x) - static_cast<std::uint64_t>(x0);
    if (run == 0) {
        return y0;
    }
    const std::uint64_t climbed =
        run == rise ? step
                    : std::min(rise, static_cast<std::uint64_t>(static_cast<double>(step) / static_cast<double>(run) *
                                                                static_cast<double>(rise)));
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(y0) + climbed);
}

void addEpochs(TimelineData& data, const std::vector<core::EpochEntry>& entries)
{
    for (const core::EpochEntry& entry : entries) {
        const std::int64_t start = std::clamp(entry.startOffset.value, data.from, data.to);
        if (!data.epochs.empty()) {
            // A file that is out of order is drawn as far as it rises.
            data.epochs.back().to = std::max(data.epochs.back().from, start);
        }
        data.epochs.push_back({entry.epoch, data.epochs.empty() ? start : data.epochs.back().to, data.to});
    }
    std::erase_if(data.epochs, [](const TimelineEpoch& epoch) { return epoch.to <= epoch.from; });
}

void takeAbsent(TimelineData& data)
{
    for (const AbsentRange& range : absentRanges(*data.account, data.from)) {
        const core::OffsetState state = range.fate.state;
        if (!data.holes.empty() || range.to > data.from ||
            (state != core::OffsetState::Deleted && state != core::OffsetState::Tiered)) {
            data.holes.push_back(range);
        } else if (!data.lead.empty() && data.lead.back().fate == range.fate) {
            data.lead.back().to = range.to;
        } else {
            data.lead.push_back(range);
        }
    }

    // In a partition that has long been in use, it goes without saying that retention has deleted the beginning.
    constexpr std::int64_t kTurnovers = 100;
    if (data.lead.size() == 1 && data.lead.front().fate.state == core::OffsetState::Deleted &&
        data.account->byRetention && data.from / kTurnovers > data.to - data.from && data.segments.size() > 1) {
        data.lead.clear();
    }
}

/// The files tell only where the local segments begin.
void nameLogStart(TimelineData& data)
{
    for (TimelineMarker& marker : data.markers) {
        const bool followsTiered = !data.lead.empty() && data.lead.back().to == marker.offset &&
                                   data.lead.back().fate.state == core::OffsetState::Tiered;
        if (isLogStart(marker.kind)) {
            marker.kind = followsTiered ? TimelineMarkerKind::LocalLogStart : TimelineMarkerKind::LogStart;
        }
    }
}

/// Valid batches may follow the place where a broker stops reading.
std::int64_t readableEnd(const core::Account& account)
{
    const auto last = std::find_if(account.ranges.rbegin(), account.ranges.rend(), [](const core::AccountRange& range) {
        return range.state == core::OffsetState::Readable;
    });
    return last != account.ranges.rend() ? last->offsets.to.value : 0;
}

/// A segment ends where the holes before the next one begin.
void endSegments(TimelineData& data)
{
    for (std::size_t row = 0; row + 1 < data.segments.size(); ++row) {
        TimelineSegment& segment = data.segments[row];
        segment.end = data.segments[row + 1].base;
        while (const AbsentRange* const hole =
                   segment.end > segment.base ? absentAt(data.holes, segment.end - 1) : nullptr) {
            segment.end = std::max(segment.base, hole->from);
        }
    }
}

std::int64_t startOfSegment(const SegmentStarts& starts, std::int64_t name)
{
    const auto start = starts.find(name);
    return start != starts.end() ? start->second : name;
}

} // namespace

bool isLogStart(TimelineMarkerKind kind)
{
    return kind == TimelineMarkerKind::LogStart || kind == TimelineMarkerKind::LocalLogStart;
}

SegmentStarts segmentStarts(const core::PartitionDir& partition, std::span<const core::Finding> findings)
{
    std::vector<core::MisnamedSegment> misnamed;
    for (const core::Finding& finding : findings) {
        const auto first =
            finding.has(core::Trait::WrongBaseOffset) ? core::factOf(finding, "firstOffset") : std::nullopt;
        if (first && finding.segment) {
            misnamed.push_back({.name = *finding.segment, .firstOffset = {first->number}});
        }
    }

    SegmentStarts starts;
    for (const core::MisnamedSegment& segment : core::movableSegments(partition, misnamed)) {
        starts[segment.name.value] = segment.firstOffset.value;
    }
    return starts;
}

core::Result<core::CloseUp> readBricks(const core::PartitionDir& partition, const SegmentStarts& starts,
                                       const ValueRange& offsets, const core::RunContext& context)
{
    if (starts.empty()) {
        return core::readCloseUp(partition, offsets.from, offsets.to, context);
    }
    core::PartitionDir renamed = partition;
    std::map<core::Offset, core::Offset> names;
    for (core::Segment& segment : renamed.segments) {
        const core::Offset start{startOfSegment(starts, segment.base.value)};
        names[start] = std::exchange(segment.base, start);
    }
    std::ranges::sort(renamed.segments, {}, &core::Segment::base);
    for (core::Segment& segment : renamed.segments) {
        const auto next = names.upper_bound(segment.base);
        segment.nextBase = next != names.end() ? std::optional(next->first) : std::nullopt;
    }
    core::Result<core::CloseUp> closeUp = core::readCloseUp(renamed, offsets.from, offsets.to, context);
    if (closeUp) {
        for (core::Brick& brick : closeUp.value().bricks) {
            brick.segment = names.at(brick.segment);
        }
    }
    return closeUp;
}

std::optional<std::size_t> TimelineData::segmentAt(std::int64_t offset) const
{
    if (segments.empty() || offset < segments.front().base || offset > to) {
        return std::nullopt;
    }
    const auto after = std::ranges::upper_bound(segments, offset, {}, &TimelineSegment::base);
    return static_cast<std::size_t>(after - segments.begin()) - 1;
}

std::optional<std::size_t> TimelineData::segmentOf(std::int64_t name) const
{
    const auto at = segmentAt(startOfSegment(starts, name));
    return at && segments[*at].name() == name ? at : std::nullopt;
}

TimelineData timelineData(const core::PartitionDir& partition, std::span<const core::SegmentGlance> glances,
                          std::optional<core::Offset> logEnd, SegmentStarts starts)
{
    TimelineData data;
    data.starts = std::move(starts);
    for (std::size_t i = 0; i < partition.segments.size(); ++i) {
        const core::Segment& from = partition.segments[i];
        const core::SegmentGlance glance = i < glances.size() ? glances[i] : core::SegmentGlance{};
        TimelineSegment segment;
        segment.base = startOfSegment(data.starts, from.base.value);
        if (segment.base != from.base.value) {
            segment.wrongName = from.base.value;
        }
        segment.active = from.isActive();
        segment.bytes = from.log.size;
        segment.firstTime = calendarTime(glance.firstTimestamp);
        segment.lastTime = calendarTime(glance.lastTimestamp);
        data.bytes = static_cast<std::uint64_t>(saturated(data.bytes)) + std::min<std::uint64_t>(segment.bytes, kMost);
        for (const auto& time : {segment.firstTime, segment.lastTime}) {
            if (time) {
                data.firstTime = std::min(data.firstTime.value_or(*time), *time);
                data.lastTime = std::max(data.lastTime.value_or(*time), *time);
            }
        }
        data.segments.push_back(segment);
    }
    if (const auto start = partition.logStart()) {
        data.logStart = start->value;
    }
    if (!data.segments.empty()) {
        std::ranges::sort(data.segments, {}, &TimelineSegment::base);
        endSegments(data);
        data.segments.back().end = std::max(data.segments.back().base, core::valueOf(logEnd).value_or(0));
        data.from = data.segments.front().base;
        data.to = data.segments.back().end;
        if (data.to == data.from && data.to < std::numeric_limits<std::int64_t>::max()) {
            data.segments.back().end = ++data.to; // an empty segment is seen, too
        }
    }
    if (partition.leaderEpochs) {
        addEpochs(data, partition.leaderEpochs->entries);
    }
    using Kind = TimelineMarkerKind;
    for (const auto& [kind, offset] :
         {std::pair(Kind::LogStart, partition.logStart()), std::pair(Kind::CleanerPoint, partition.cleanerPoint),
          std::pair(Kind::RecoveryPoint, partition.recoveryPoint),
          std::pair(Kind::HighWatermark, partition.highWatermark), std::pair(Kind::End, logEnd)}) {
        if (offset) {
            data.markers.push_back({kind, offset->value});
        }
    }
    std::ranges::stable_sort(data.markers, {}, &TimelineMarker::offset);
    return data;
}

void addFindings(TimelineData& data, std::span<const core::Finding> findings, const std::set<std::size_t>& witnesses)
{
    data.marks.clear();
    for (TimelineSegment& segment : data.segments) {
        segment.worst.reset();
        segment.indexFinding.reset();
        segment.hasFaultyTimeIndex = false;
    }
    for (std::size_t i = 0; i < findings.size(); ++i) {
        if (witnesses.contains(i)) {
            continue;
        }
        const core::Finding& finding = findings[i];
        const Look look = lookOf(finding.severity, finding.harmless);
        const auto at = finding.segment ? data.segmentOf(finding.segment->value) : std::nullopt;
        TimelineSegment* segment = at ? &data.segments[*at] : nullptr;
        const std::optional<core::IndexFile> file = core::indexFileOf(finding.file);
        const bool ofIndex = segment != nullptr && file;
        if (segment != nullptr && look < Look::Ok) {
            segment->worst = std::min(segment->worst.value_or(look), look);
            if (ofIndex && !segment->indexFinding) {
                segment->indexFinding = i;
            }
            segment->hasFaultyTimeIndex = segment->hasFaultyTimeIndex || file == core::IndexFile::TimeIndex;
        }
        const std::optional<core::Offset> named =
            finding.places.empty() || (finding.has(core::Trait::OffsetGap) && finding.places.front().length == 0)
                ? selectionOf(finding).offset
                : std::nullopt;
        const std::int64_t elsewhere = named ? named->value : segment != nullptr ? segment->base : data.from;
        // What is normal stands once: a hundred places of it would hide what is not.
        const std::size_t places = look < Look::Ok ? std::max<std::size_t>(1, finding.places.size()) : 1;
        const std::uint64_t unlisted = finding.count > places ? finding.count - places : 0;
        for (std::size_t place = 0; place < places; ++place) {
            const std::uint64_t count = 1 + (place + 1 == places ? unlisted : 0);
            TimelineMark mark{elsewhere, look, i, place, count, std::hash<std::string>()(finding.id), ofIndex};
            if (place < finding.places.size()) {
                const core::FindingPlace& where = finding.places[place];
                mark.placed = segment != nullptr || where.offset.has_value();
                if (named && place == 0) {
                    mark.offset = elsewhere;
                } else if (where.offset) {
                    mark.offset = where.offset->value;
                } else if (segment != nullptr && finding.file.ends_with(".log")) {
                    mark.offset = offsetAtByte(*segment, where.filePos);
                }
            }
            if (segment != nullptr && !named) { // what a damaged index says may lie anywhere
                const std::int64_t last = ofIndex ? std::max(segment->base, segment->end - 1) : segment->end;
                mark.offset = std::clamp(mark.offset, segment->base, last);
            }
            mark.offset = std::clamp(mark.offset, data.from, data.to);
            data.marks.push_back(mark);
        }
    }
    std::ranges::stable_sort(data.marks, {}, &TimelineMark::offset);
}

void addHarms(TimelineData& data, core::TimelineRow log, std::shared_ptr<const core::Account> account)
{
    data.harms = std::move(log.ranges);
    const std::int64_t end = std::max(log.to, account != nullptr ? readableEnd(*account) : 0);
    if (!data.segments.empty() && end > data.to) {
        if (!data.epochs.empty()) {
            data.epochs.back().to = end;
        }
        for (TimelineMarker& marker : data.markers) {
            marker.offset = marker.kind == TimelineMarkerKind::End ? end : marker.offset;
        }
        std::ranges::stable_sort(data.markers, {}, &TimelineMarker::offset);
        data.segments.back().end = data.to = end;
    }
    data.account = std::move(account);
    data.lead.clear();
    data.holes.clear();
    if (data.account != nullptr && !data.segments.empty()) {
        std::erase_if(data.harms, [&data](const core::HarmedRange& range) { // they are drawn as holes
            return range.harm == core::Harm::Missing && range.to <= data.account->end().value;
        });
        takeAbsent(data);
    }
    nameLogStart(data);
    endSegments(data);
}

void addTraffic(TimelineData& data, const TrafficBySegment& traffic)
{
    data.lastTime.reset();
    for (TimelineSegment& segment : data.segments) {
        if (const auto found = traffic.find(segment.base); found != traffic.end()) {
            segment.traffic = found->second;
        }
        if (segment.hasTraffic(core::SegmentTraffic::Kind::Rate)) {
            segment.lastTime = segment.traffic->points.back().time.value;
        }
        data.lastTime = std::max({data.lastTime, segment.firstTime, segment.lastTime});
    }
}

void addStart(TimelineData& data, const core::StartLoss* loss)
{
    std::erase_if(data.markers, [](const TimelineMarker& marker) { return marker.kind == TimelineMarkerKind::Cut; });
    if (loss == nullptr || data.segments.empty()) {
        return;
    }
    std::optional<std::int64_t> cutUntil;
    std::size_t cuts = 0;
    for (const core::StartLoss::Part& part : loss->parts) {
        if (const auto row = data.segmentOf(part.segment.value)) {
            const std::int64_t from = std::clamp(part.firstOffset.value, data.from, data.to);
            if (cutUntil != from && cuts++ < kMostCuts) {
                data.markers.push_back({TimelineMarkerKind::Cut, from});
            }
            cutUntil = data.segments[*row].end;
        }
    }
    std::ranges::stable_sort(data.markers, {}, &TimelineMarker::offset);
}

std::int64_t offsetAtByte(const TimelineSegment& segment, std::uint64_t filePos)
{
    const std::int64_t size = saturated(segment.bytes);
    return between(std::min(saturated(filePos), size), 0, size, segment.base, segment.end);
}

TimelineAxis::TimelineAxis(const TimelineData& data, TimelineAxisKind kind)
    : kind_(kind)
{
    std::int64_t bytes = 0;
    for (const TimelineSegment& segment : data.segments) {
        if (kind == TimelineAxisKind::Offset) {
            knots_.push_back({segment.base, segment.base});
            knots_.push_back({segment.end, segment.end});
            segments_.push_back({segment.base, segment.end});
        } else if (kind == TimelineAxisKind::Bytes) {
            knots_.push_back({segment.base, bytes});
            bytes = saturated(static_cast<std::uint64_t>(bytes) + static_cast<std::uint64_t>(saturated(segment.bytes)));
            segments_.push_back({knots_.back().place, bytes});
            knots_.push_back({segment.end, bytes});
        }
    }
    if (kind == TimelineAxisKind::Time) {
        addTimes(data);
    }
    if (!knots_.empty()) {
        range_ = {knots_.front().place, knots_.back().place};
    }
    if (kind == TimelineAxisKind::Offset && range_.to > range_.from) {
        // The partition's own range counts; a marker that lies not far outside is worth the room.
        const auto reach = static_cast<std::uint64_t>(static_cast<double>(range_.span()) * kMarkerReach);
        const ValueRange whole = range_;
        for (const TimelineMarker& marker : data.markers) {
            const std::uint64_t outside = marker.offset < whole.from ? ValueRange{marker.offset, whole.from}.span()
                                          : marker.offset > whole.to ? ValueRange{whole.to, marker.offset}.span()
                                                                     : 0;
            if (outside <= reach) {
                range_.from = std::min(range_.from, marker.offset);
                range_.to = std::max(range_.to, marker.offset);
            }
        }
        if (!data.lead.empty()) { // it has its own room
            range_.from = std::max(range_.from, data.lead.back().to);
        }
        // What is missing at either end takes at most as much room as the segments.
        std::int64_t last = data.holes.empty() ? whole.to : std::max(whole.to, data.holes.back().to);
        for (const core::HarmedRange& harm : data.harms) {
            last = std::max(last, harm.to);
        }
        const std::int64_t first = data.holes.empty() ? whole.from : std::min(whole.from, data.holes.front().from);
        const auto room = [&whole](const ValueRange& wanted) {
            return static_cast<std::int64_t>(std::min(wanted.span(), whole.span()));
        };
        range_ = {std::min(range_.from, whole.from - room({first, whole.from})),
                  std::max(range_.to, whole.to + room({whole.to, last}))};
    }
    range_ = TimelineScale(range_, 0, 1).range(); // a scale widens a range of one value
}

std::int64_t TimelineAxis::along(std::int64_t x, std::int64_t Knot::*given, std::int64_t Knot::*wanted) const
{
    if (kind_ == TimelineAxisKind::Offset || knots_.empty()) {
        return x;
    }
    const auto after = std::ranges::upper_bound(knots_, x, {}, given);
    if (after == knots_.begin() || after == knots_.end()) {
        return (after == knots_.begin() ? knots_.front() : knots_.back()).*wanted;
    }
    return between(x, after[-1].*given, (*after).*given, after[-1].*wanted, (*after).*wanted);
}

double TimelineAxis::pixelOf(const TimelineScale& scale, std::int64_t offset, bool asEnd) const
{
    const auto after = asEnd ? std::ranges::lower_bound(knots_, offset, {}, &Knot::offset)
                             : std::ranges::upper_bound(knots_, offset, {}, &Knot::offset);
    if (kind_ == TimelineAxisKind::Offset || after == knots_.begin() || after == knots_.end()) {
        return scale.exactPixel(placeOf(offset));
    }
    const Knot& before = after[-1];
    return scale.exactPixel(before.place, static_cast<double>(offset - before.offset) /
                                              static_cast<double>(after->offset - before.offset) *
                                              static_cast<double>(after->place - before.place));
}

std::int64_t TimelineAxis::offsetAt(const TimelineScale& scale, double pixel) const
{
    const std::int64_t nearest = scale.valueAt(pixel);
    const bool before = nearest > scale.range().from && scale.exactPixel(nearest) > pixel;
    const std::int64_t place = before ? nearest - 1 : nearest;
    const auto after = std::ranges::upper_bound(knots_, place, {}, &Knot::place);
    if (kind_ == TimelineAxisKind::Offset || after == knots_.begin() || after == knots_.end()) {
        return offsetAt(place);
    }
    const double share =
        scale.valuesAfter(after[-1].place, pixel) / static_cast<double>(after->place - after[-1].place);
    const std::int64_t offsets = std::min(after->offset - after[-1].offset, kMost);
    return after[-1].offset +
           std::min(offsets, static_cast<std::int64_t>(std::clamp(share, 0.0, 1.0) * static_cast<double>(offsets)));
}

} // namespace ui
