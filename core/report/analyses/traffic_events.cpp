#include "core/report/analyses/traffic_events.h"

#include <algorithm>
#include <deque>
#include <set>

#include "core/case/case_evidence.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/affected/known_groups.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

using EventKind = TrafficEvent::Kind;
/// The number of each partition in the list, by a name such as "orders-0".
using ListedNames = std::map<std::string, std::size_t>;

/// The events of one broker's server logs.
class LoggedEvents {
public:
    LoggedEvents(const LogStory& story, const ListedNames& partitions, std::vector<TrafficEvent>& events)
        : story_(story)
        , partitions_(partitions)
        , events_(events)
    {
    }

    void addAll()
    {
        for (const LogMilestone& milestone : story_.milestones) {
            addLine(milestone);
        }
        for (std::size_t run = 0; run < story_.runs.size(); ++run) {
            if (story_.runs[run].started) {
                addCrashBetween(run > 0 ? story_.runs[run - 1].from : 0, story_.runs[run].from);
            }
        }
    }

private:
    void addLine(const LogMilestone& milestone)
    {
        const LogQuote& line = milestone.quote;
        switch (milestone.kind) {
        case LogMilestone::Kind::Ready:
            add(EventKind::Start, titleOf(TR("Broker %1 started"), TR("The broker started")), line);
            break;
        case LogMilestone::Kind::Stop:
            add(EventKind::Stop, titleOf(TR("Broker %1 stopped"), TR("The broker stopped")), line);
            break;
        case LogMilestone::Kind::Failure:
            add(EventKind::Failure, titleOf(TR("Broker %1 failed"), TR("The broker failed")), line);
            break;
        case LogMilestone::Kind::Truncation:
            if (partitions_.contains(line.values.place.dir)) {
                add(EventKind::Truncation, sentence(TR("%1 was truncated"), {arg::path(line.values.place.dir)}), line);
            }
            break;
        case LogMilestone::Kind::BeforeStart:
        case LogMilestone::Kind::EndOfFile:
            break;
        }
    }

    /// Unless the run that began at `start` has logged its end.
    void addCrashBetween(std::int64_t start, std::int64_t nextStart)
    {
        using Kind = LogMilestone::Kind;
        const LogMilestone* last = nullptr;
        for (const LogMilestone& milestone : story_.milestones) {
            const std::int64_t time = milestone.quote.at.time;
            if (time < start || time >= nextStart) {
                continue;
            }
            if (milestone.kind == Kind::Stop || milestone.kind == Kind::Failure) {
                return;
            }
            const bool isLastLine = milestone.kind == Kind::BeforeStart || milestone.kind == Kind::EndOfFile;
            if (isLastLine && (last == nullptr || time > last->quote.at.time)) {
                last = &milestone;
            }
        }
        if (last == nullptr) {
            return;
        }

        // Between two files of a log, a third can be missing, and the shutdown with it.
        const bool isSure = last->kind == Kind::BeforeStart;
        const Text title = isSure ? titleOf(TR("Broker %1 crashed"), TR("The broker crashed"))
                                  : titleOf(TR("Broker %1 stopped logging"), TR("The broker stopped logging"));
        if (add(EventKind::Crash, title, last->quote)) {
            TrafficEvent& crash = events_.back();
            crash.latestTime = nextStart - aheadOfUtcAt(nextStart);
            crash.evidence = sentencesAsOneText(
                {sentence(TR("It logged no shutdown before it was launched again at %1."),
                          {arg::time(*crash.latestTime)}),
                 isSure ? Text() : sentence(TR("Either it crashed, or a file of its log is missing.")),
                 sentence(TR("Its last line is %1"), {crash.evidence})});
        }
    }

    Text titleOf(const char* withNodeId, const char* without) const
    {
        return story_.nodeId ? sentence(withNodeId, {arg::number(*story_.nodeId)}) : sentence(without);
    }

    /// Returns false for a line without a time, or one that another of the given files has too.
    bool add(EventKind kind, Text title, const LogQuote& line)
    {
        if (line.at.time <= 0 || !added_.emplace(line.at.time, english(title)).second) {
            return false;
        }
        events_.push_back({.kind = kind,
                           .time = line.at.time - aheadOfUtcAt(line.at.time),
                           .title = std::move(title),
                           .evidence = sentenceOf(line),
                           .logAheadMs = aheadOfUtcAt(line.at.time),
                           .isZoneAssumed = story_.zones.empty()});
        return true;
    }

    /// By the nearest line that shows it, since daylight saving time changes it.
    std::int64_t aheadOfUtcAt(std::int64_t time) const
    {
        const auto distance = [time](const LoggedZone& zone) { return std::abs(zone.since - time); };
        return story_.zones.empty() ? 0 : std::ranges::min(story_.zones, {}, distance).aheadMs;
    }

    const LogStory& story_;
    const ListedNames& partitions_;
    std::vector<TrafficEvent>& events_;
    std::set<std::pair<std::int64_t, std::string>> added_; // by their time and title
};

/// The checkpoint has no times, so an epoch has that of its first record. Each takes a lookup.
void addEpochs(std::vector<TrafficEvent>& events, std::size_t number, const PartitionDir& partition,
               std::size_t mostEpochs, const RunContext& context)
{
    if (!partition.leaderEpochs) {
        return;
    }
    // The first entry is only where the log begins.
    const std::vector<EpochEntry>& entries = partition.leaderEpochs->entries;
    for (std::size_t at = entries.size(); at-- > 1 && entries.size() - at <= mostEpochs && !context.stopRequested();) {
        const EpochEntry& entry = entries[at];
        if (const std::optional<TimestampMs> time = timestampAt(partition, entry.startOffset, context)) {
            events.push_back(
                {.kind = EventKind::Epoch,
                 .time = time->value,
                 .title = sentence(TR("Epoch %1"), {arg::number(entry.epoch)}),
                 .evidence = sentence(TR("Leader epoch %1 of %2 begins at offset %3."),
                                      {arg::number(entry.epoch), arg::path(partition.dir), entry.startOffset}),
                 .record = {{number, entry.startOffset}}});
        }
    }
}

/// A commit that lies before the one before it, or unusually far behind it.
struct GroupMove {
    std::int64_t time = 0;
    Offset from = {};
    Offset to = {};
    std::size_t partition = 0;

    bool goesBack() const { return to < from; }
};

/// `moves` are of one group, in one direction, at about one time.
TrafficEvent eventOfMoves(const std::string& group, std::span<const GroupMove> moves, const RecordList& list)
{
    const GroupMove& first = moves.front();
    const Text ofFirst = sentence(TR("In %1, it committed offset %2 after offset %3."),
                                  {arg::path(list.names()[first.partition]), first.to, first.from});
    const Text ofOthers{
        {TR_N("%n more commits did the same."), "%n more commit did the same."}, {}, std::ssize(moves) - 1};
    TrafficEvent event{.kind = EventKind::GroupJump,
                       .time = first.time,
                       .evidence = sentencesAsOneText({ofFirst, moves.size() > 1 ? ofOthers : Text()}),
                       .record = {{first.partition, first.to}}};

    // A sum of the jumps ahead would lack the partitions in which the step was not unusual.
    if (!first.goesBack()) {
        event.title = sentence(TR("Group %1 went ahead"), {arg::path(group)});
        event.evidence = sentencesAsOneText(
            {event.evidence, sentence(TR("The commits do not show whether it read the records between."))});
        return event;
    }

    std::int64_t offsets = 0;
    for (const GroupMove& move : moves) {
        offsets += std::min(move.from - move.to, INT64_MAX - offsets);
    }
    event.title = sentence(TR("Group %1 went back by %2"), {arg::path(group), arg::count(offsets)});
    return event;
}

/// A group commits its partitions one after the other, so the moves of some seconds are one event.
void addMovesOfGroup(std::vector<TrafficEvent>& events, const std::string& group, std::vector<GroupMove> moves,
                     const RecordList& list)
{
    constexpr std::int64_t kLongestMoveMs = 5000;
    std::ranges::sort(moves, {},
                      [](const GroupMove& move) { return std::tuple(move.goesBack(), move.time, move.partition); });
    for (auto first = moves.begin(); first != moves.end();) {
        const auto end = std::find_if(first, moves.end(), [&first](const GroupMove& move) {
            return move.goesBack() != first->goesBack() || move.time - first->time > kLongestMoveMs;
        });
        events.push_back(eventOfMoves(group, {first, end}, list));
        first = end;
    }
}

void addGroupMoves(std::vector<TrafficEvent>& events, const Case& subject, const Broker& broker,
                   const ListedNames& partitions, const RecordList& list, const RunContext& context)
{
    constexpr std::size_t kMostMovesInPartition = 64; // the latest ones
    struct Commits {
        std::int64_t advances = 0;
        Offset highest = {};
        std::deque<GroupMove> moves;
    };
    std::map<const GroupOffset*, Commits> commits;
    const auto takeCommit = [&commits](const GroupOffset& at) {
        if (at.previous.value < 0 || at.offset.value < 0 || at.offset == at.previous || at.time.value < 0) {
            return;
        }
        // Before a few advances, none can be called unusual.
        constexpr std::int64_t kLeastAdvances = 3;
        Commits& own = commits[&at];
        const bool catchesUp = at.previous < own.highest; // after it went back
        const bool jumpsAhead = at.jump && at.jump->to == at.offset && own.advances >= kLeastAdvances && !catchesUp;
        own.advances += at.offset > at.previous ? 1 : 0;
        own.highest = std::max(own.highest, at.previous);

        if (at.offset < at.previous || jumpsAhead) {
            own.moves.push_back({.time = at.time.value, .from = at.previous, .to = at.offset});
        }
        if (own.moves.size() > kMostMovesInPartition) {
            own.moves.pop_front();
        }
    };

    const GroupTable table = groupsKnownTo(subject, broker, context, takeCommit);
    for (const Group& group : table.groups) {
        std::vector<GroupMove> moves;
        for (const auto& [key, at] : group.offsets) {
            const auto partition = partitions.find(key.topic + '-' + std::to_string(key.partition));
            const auto own = commits.find(&at);
            if (partition == partitions.end() || own == commits.end()) {
                continue;
            }
            for (GroupMove move : own->second.moves) {
                move.partition = partition->second;
                moves.push_back(move);
            }
        }
        addMovesOfGroup(events, group.id, std::move(moves), list);
    }
}

} // namespace

Result<std::vector<TrafficEvent>> trafficEvents(const Case* subject, const RecordList& list, const RunContext& context)
{
    constexpr std::size_t kMostEpochs = 2000; // of all partitions
    std::vector<TrafficEvent> events;
    ListedNames partitions;
    const Broker* broker = nullptr; // any of the cluster, since it knows the groups of its peers
    for (std::size_t number = 0; number < list.names().size() && !context.stopRequested(); ++number) {
        if (const Result<RecordList::Shared> opened = list.open(number, context)) {
            const PartitionDir& partition = opened.value()->dir;
            partitions[partition.dir] = number;
            broker = broker == nullptr && subject != nullptr ? &subject->brokerOf(partition) : broker;
            addEpochs(events, number, partition, std::max<std::size_t>(kMostEpochs / list.names().size(), 1), context);
        }
    }

    if (broker != nullptr) {
        for (const LogStory& story : subject->evidence().stories) {
            if (story.ofBroker) {
                LoggedEvents(story, partitions, events).addAll();
            }
        }
        addGroupMoves(events, *subject, *broker, partitions, list, context);
    }

    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "reading the events was cancelled"};
    }

    std::ranges::stable_sort(events, {}, &TrafficEvent::time);
    return events;
}

} // namespace core
