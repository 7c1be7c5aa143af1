#include "ui/timeline/traffic_marks.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/offsets/account.h"
#include "ui/document/scope.h"

namespace ui {

namespace {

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

bool lacksRecordsAt(const core::Account& account, core::Offset offset)
{
    using State = core::OffsetState;
    const core::AccountRange* const range = account.at(offset);
    if (range == nullptr || range->unless == core::AccountRange::Unless::Compacted) {
        return false;
    }
    const State state = range->state == State::Readable && range->holes > 0 ? range->holeState : range->state;
    return state == State::Missing || state == State::GivenUp || state == State::NotSent;
}

} // namespace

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

std::vector<ShownHole> shownHolesOf(std::span<const core::TrafficHole> holes, const TopicLog& log,
                                    const core::Assessment* assessment)
{
    std::map<std::string_view, const core::Account*> accounts;
    if (assessment != nullptr) {
        for (const core::ReplicaAccount& replica : assessment->accounts) {
            accounts[replica.name] = &replica.account;
        }
    }

    std::vector<ShownHole> shown;
    for (const core::TrafficHole& hole : holes) {
        const auto account = accounts.find(log.partitions[hole.partition].dir);
        ShownHole::Kind kind = hole.isCorrupt ? ShownHole::Kind::Corrupt : ShownHole::Kind::Removed;
        if (!hole.isCorrupt && account != accounts.end() && lacksRecordsAt(*account->second, hole.from)) {
            kind = ShownHole::Kind::Missing;
        }
        shown.push_back({.kind = kind, .partition = hole.partition, .times = hole.times});
    }
    return shown;
}

std::vector<core::TrafficEvent> eventsBesidePauses(std::vector<core::TrafficEvent> events,
                                                   std::span<const core::TimeSpan> pauses)
{
    for (core::TrafficEvent& event : events) {
        for (const core::TimeSpan& pause : pauses) {
            if (event.latestTime && event.time < pause.first && pause.first < event.latestTime &&
                event.latestTime <= pause.last) {
                event.time = pause.first;
            }
        }
    }
    std::ranges::stable_sort(events, {}, &core::TrafficEvent::time);
    return events;
}

std::vector<EventMark> eventMarksOf(std::span<const core::TrafficEvent> events, const TimelineScale& scale, double gap)
{
    using Event = core::TrafficEvent;
    std::vector<EventMark> marks;
    const auto end = std::ranges::upper_bound(events, scale.range().to, {}, &Event::time);
    for (auto first = std::ranges::lower_bound(events, scale.range().from, {}, &Event::time); first < end;) {
        const auto pixelOf = [&scale](const Event& event) { return scale.pixelOf(event.time); };
        const auto next = std::ranges::lower_bound(first + 1, end, pixelOf(*first) + gap, {}, pixelOf);
        const Event& main = *std::ranges::min_element(first, next, {}, &Event::kind);
        marks.push_back({.pixel = pixelOf(main), .events = {first, next}, .main = &main});
        first = next;
    }
    return marks;
}

} // namespace ui
