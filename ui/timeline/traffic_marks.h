#pragma once
// What the graph marks beside its bars: the problems that the check has found, the holes in the logs, and the events.

#include <span>

#include "core/report/analyses/traffic_events.h"
#include "ui/chart/timeline_scale.h"
#include "ui/document/shown_topic.h"
#include "ui/widgets/tints.h"

namespace core {
struct Assessment;
}

namespace ui {

struct CaseMap;
struct Scope;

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

struct ShownHole {
    enum class Kind : std::uint8_t {
        Corrupt,
        Missing,
        Removed // as by compaction, or for a reason that the check has yet to find
    };
    Kind kind = Kind::Removed;
    std::size_t partition = 0;
    core::TimeSpan times = {};
};

/// `assessment` may be null.
std::vector<ShownHole> shownHolesOf(std::span<const core::TrafficHole> holes, const TopicLog& log,
                                    const core::Assessment* assessment);

/// A broker can be silent for long before it crashes. If its topic got records until a pause that lasts to its next
/// start, the crash moves to the last of those. The result is in the order of time.
std::vector<core::TrafficEvent> eventsBesidePauses(std::vector<core::TrafficEvent> events,
                                                   std::span<const core::TimeSpan> pauses);

/// Events that are so close on the screen that they make one mark.
struct EventMark {
    double pixel = 0;
    std::span<const core::TrafficEvent> events = {};
    const core::TrafficEvent* main = nullptr; // that gives the mark its place and its name
};

/// `events` are in the order of time. Those less than `gap` pixels behind the first of a mark join it.
std::vector<EventMark> eventMarksOf(std::span<const core::TrafficEvent> events, const TimelineScale& scale, double gap);

} // namespace ui
