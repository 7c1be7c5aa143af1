// The events are only collected here. They are split into runs later (broker_run.h), when the events of all files of
// the broker can be merged. Two kinds are taken back once a later line disproves them: a refusal to format after which
// the broker starts anyway, and a foreign cluster ID after which the old one returns.
//
// The limits below bound memory. The oldest events are dropped, since the last runs matter most. Partitions beyond the
// limit are not followed, so a loss of one of them is not reported by its name.

#include "core/case/server_log/run_tracker.h"

#include <algorithm>

namespace core {

namespace {

constexpr std::size_t kMaxEvents = 1'024;
constexpr std::size_t kMaxFollowedPartitions = 5'000;
constexpr std::size_t kMaxEventsOfPartition = 16;

/// Whether the lines after this event are judged differently from those before it (current_or_past.h). That is so once
/// a broker has registered in ZooKeeper (Joined), is ready, has got a signal, is shutting down, or has ended with an
/// error in its startup (StartFailed) or later (Halted).
bool beginsPhase(RunEvent event)
{
    switch (event) {
    case RunEvent::Joined:
    case RunEvent::Ready:
    case RunEvent::Signal:
    case RunEvent::Stopping:
    case RunEvent::StopsWithoutZooKeeper:
    case RunEvent::ShutDown:
    case RunEvent::StartFailed:
    case RunEvent::Halted:
        return true;
    default:
        return beginsRun(event);
    }
}

/// The JVM prints 'Exception in thread "main"' for a client or a tool just as for a broker.
/// A broker throws the exceptions of kafka.common.errors too, but an uncaught one then has the broker's main() in its
/// trace.
bool isUncaughtInClient(const LoggedEntry& entry)
{
    if (!entry.text.starts_with("Exception in thread") || entry.inBrokerMain) {
        return false;
    }
    return containsText(entry.frames, "kafka.clients.") || containsText(entry.frames, "kafka.admin.") ||
           containsText(entry.text, "kafka.common.errors.");
}

/// Confluent's images print "already formatted" at every start, and carry on. So if a start follows, nothing failed.
void forgetRefusedFormat(LogDigest& digest)
{
    static const LogMessage* const refusal = &logMessage("already-formatted");
    const auto match = std::ranges::find(digest.matches, refusal, &LogMatch::message);
    if (match != digest.matches.end()) {
        std::erase(digest.events, LogDigest::Event{.at = match->last.at, .kind = RunEvent::StartFailed});
        digest.matches.erase(match);
    }
}

/// Removes the NewMetadata events since the broker was last ready.
void forgetNewMetadata(std::deque<LogDigest::Event>& events)
{
    const auto lastReady = std::ranges::find(events.rbegin(), events.rend(), RunEvent::Ready, &LogDigest::Event::kind);
    const auto isNewMetadata = [](const LogDigest::Event& each) { return each.kind == RunEvent::NewMetadata; };
    events.erase(std::remove_if(lastReady.base(), events.end(), isNewMetadata), events.end());
}

/// Whether the line tells something about the partition's own log.
bool isWorthKeeping(const PartitionEvent& event, const LoggedEntry& entry)
{
    // These two kinds of line prove that the partition had records, but only if they show a log end offset above 0.
    // `event.end` is also 0 if the line has no offset. They are not tested for "-future", so a future copy that is
    // loaded counts as the partition's own log. That is a known imprecision.
    if (event.kind == RunEvent::LoadsLog || event.kind == RunEvent::ShowsLogEnd) {
        return event.end > 0; // up to Kafka 2.5, a log that was just created is "loaded" too
    }
    return !containsText(entry.text, "-future"); // a move between disks creates and removes such a copy
}

} // namespace

RunEvent eventInContext(RunEvent matched, const LoggedEntry& entry, const LogDigest& digest)
{
    if (entry.hasOwnLevel()) {
        // A FATAL line ends the process, whether or not its words are known.
        if (entry.level == LogLevel::Fatal && !failsRun(matched)) {
            return entry.inBrokerMain ? RunEvent::StartFailed : RunEvent::Halted;
        }
        // An INFO line has the words of a failure only by chance, such as in the name of a thread.
        if (entry.level == LogLevel::Info && failsRun(matched)) {
            return RunEvent::None;
        }
        return matched;
    }

    const bool isBareStackTrace = entry.hasException && !digest.hasLevels; // pasted without its line
    if (matched == RunEvent::None && isBareStackTrace && entry.inBrokerMain) {
        return RunEvent::StartFailed;
    }
    if (matched == RunEvent::StartFailed && isUncaughtInClient(entry)) {
        return RunEvent::None;
    }
    return matched;
}

void RunTracker::takeEvent(RunEvent event, const LoggedEntry& entry, LogDigest& digest)
{
    if (beginsRun(event)) {
        forgetRefusedFormat(digest);
        lastStart_ = entry.at;
    } else if (event == RunEvent::Ready) {
        servedClusterId_ = clusterId_;
    } else if (event == RunEvent::PrintsClusterId) {
        event = takeClusterId(entry, digest);
    }
    if (beginsPhase(event)) {
        phaseBegan_ = entry.at;
    }

    // Of equal events in a row, such as HasLogs for each partition, the first is enough. But each start is a new run.
    std::deque<LogDigest::Event>& events = digest.events;
    const bool repeats = !events.empty() && events.back().kind == event;
    if (event == RunEvent::None || (repeats && !beginsRun(event))) {
        return;
    }
    events.push_back({.at = entry.at, .kind = event});
    if (events.size() > kMaxEvents) {
        events.pop_front();
    }
}

/// Returns NewMetadata if the broker prints another cluster ID than in the last run that became ready. The cluster's
/// metadata is then new, as when ZooKeeper has lost its data, or else the broker was given the wrong ZooKeeper.
RunEvent RunTracker::takeClusterId(const LoggedEntry& entry, LogDigest& digest)
{
    constexpr std::string_view kLead = "Cluster ID = ";
    constexpr std::size_t kIdSize = 22;
    // The event's pattern is kLead, so it is found. The IDs are only compared, so the words can stay in front.
    clusterId_ = entry.text.substr(entry.text.find(kLead), kLead.size() + kIdSize);

    // The old cluster is back, so the starts since then only had a wrong address, and no metadata was lost.
    if (clusterId_ == servedClusterId_) {
        forgetNewMetadata(digest.events);
        return RunEvent::None;
    }
    return servedClusterId_.empty() ? RunEvent::None : RunEvent::NewMetadata;
}

RunEvent RunTracker::takePartitionEvent(const EntryMatch& found, const LoggedEntry& entry, LogDigest& digest) const
{
    // The run must know whether it had any partition, even one that is not followed, to recognise an empty start.
    const bool opensLog = found.event == RunEvent::CreatesLog || found.event == RunEvent::LoadsLog;
    const RunEvent eventOfRun = opensLog ? RunEvent::HasLogs : RunEvent::None;

    const std::string& dir = found.eventValues.place.dir;
    const PartitionEvent event{
        .at = entry.at, .kind = found.event, .end = found.eventValues.numbers.find(Quantity::LogEndOffset).value_or(0)};
    if (dir.empty() || !isWorthKeeping(event, entry)) {
        return eventOfRun;
    }
    if (digest.partitionEvents.size() == kMaxFollowedPartitions && !digest.partitionEvents.contains(dir)) {
        return eventOfRun;
    }

    // A partition shows its end at every roll. Within one run, the latest of such repeats replaces the others.
    std::vector<PartitionEvent>& events = digest.partitionEvents[dir];
    const bool repeatsInRun = !events.empty() && events.back().kind == event.kind && events.back().at > lastStart_;
    if (repeatsInRun) {
        events.pop_back();
    } else if (events.size() == kMaxEventsOfPartition) {
        events.erase(events.begin());
    }
    events.push_back(event);
    return eventOfRun;
}

} // namespace core
