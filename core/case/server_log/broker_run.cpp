// No single line marks a start in every Kafka version and mode, and a killed broker logs no end. But the steps of a
// startup come in a fixed order. So runsOf() goes through the events by time, and begins a new run where an early step
// appears that the current run has already passed. Every other event is noted in the current run.
//
// These are the steps in their order. Any of the first four can be the first line of a run (beginsRun()):
//
//   Launched        the first line of the process, which Kafka's tools log too
//   Starting        it has registered its signal handlers
//   StartingServer  a broker in ZooKeeper mode starts, or a KRaft controller (ControllerRole)
//   StartingBroker  a KRaft broker starts
//   LoadingLogs, LoadedLogs, Ready

#include "core/case/server_log/broker_run.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace core {

namespace {

void keepFirstMoment(std::optional<LogMoment>& moment, const LogMoment& at)
{
    if (!moment) {
        moment = at;
    }
}

void reachStep(BrokerRun& run, RunEvent step)
{
    if (isLaterStartupStep(step, run.lastStep)) {
        run.lastStep = step;
    }
}

void noteFailure(BrokerRun& run, const LogDigest::Event& event)
{
    // A signal interrupts threads, whose errors are no failure. Nor can the start of a broker fail once it is ready.
    const bool saysStartFailed = event.kind == RunEvent::StartFailed;
    if (run.signal || (run.ready && saysStartFailed)) {
        return;
    }
    if (saysStartFailed || (run.startIsLogged && !run.ready)) {
        run.failedInStartup = true;
    }
    keepFirstMoment(run.failed, event.at);
}

/// A broker loads its logs only once ZooKeeper has answered. With KRaft it does so while it is still registering.
bool endsWaitOfStartup(RunEvent event, const BrokerRun& run)
{
    const bool hasReachedZooKeeper =
        event == RunEvent::LoadingLogs && run.lastStep == RunEvent::StartingServer && !run.controller;
    return hasReachedZooKeeper || event == RunEvent::Joined || event == RunEvent::Registered;
}

void noteEvent(BrokerRun& run, const LogDigest::Event& event)
{
    if (!run.ready && !run.failed && endsWaitOfStartup(event.kind, run)) {
        run.lastProgress = event.at;
    }
    if (isStartupStep(event.kind)) {
        reachStep(run, event.kind);
    }

    switch (event.kind) {
    case RunEvent::HasLogs:
        run.hadPartitions = true;
        break;
    case RunEvent::LoadedLogs:
        run.startedWithPartitions = run.hadPartitions;
        run.startedWithoutPartitions =
            run.startIsLogged && !run.hadPartitions; // without its start, the lines about partitions may be cut off
        break;
    case RunEvent::LoadedNothing: // this line takes the place of LoadedLogs
        run.startedWithoutPartitions = true;
        reachStep(run, RunEvent::LoadedLogs);
        keepFirstMoment(run.zeroLogsLine, event.at);
        break;
    case RunEvent::NewLogDir:
        keepFirstMoment(run.newLogDir, event.at);
        break;
    case RunEvent::Joined:
        keepFirstMoment(run.joined, event.at);
        break;
    case RunEvent::LaterControllerEpoch:
        run.hasLaterControllerEpoch = true;
        break;
    case RunEvent::NewMetadata:
        keepFirstMoment(run.newMetadata, event.at);
        break;
    case RunEvent::NoVoters:
        keepFirstMoment(run.noVoters, event.at);
        break;
    case RunEvent::Ready:
        keepFirstMoment(run.ready, event.at);
        break;
    case RunEvent::Signal:
        keepFirstMoment(run.signal, event.at);
        break;
    case RunEvent::Stopping:
        keepFirstMoment(run.stopping, event.at);
        break;
    case RunEvent::StopsWithoutZooKeeper:
        keepFirstMoment(run.stopsWithoutZooKeeper, event.at);
        break;
    case RunEvent::ShutDown:
        run.shutDown = true;
        break;
    case RunEvent::DirFailed:
        keepFirstMoment(run.dirFailed, event.at);
        break;
    case RunEvent::StartFailed:
    case RunEvent::Halted:
        noteFailure(run, event);
        break;
    default:
        break;
    }
}

/// A KRaft node that is only a controller never logs StartingBroker, so "Starting controller" must be able to begin a
/// run too. A node with both roles logs that line before StartingBroker, so it is given the place of StartingServer,
/// which no KRaft node logs.
RunEvent asStartupStep(RunEvent event)
{
    return event == RunEvent::ControllerRole ? RunEvent::StartingServer : event;
}

/// Whether the event belongs to a later run than `current`.
bool opensNextRun(RunEvent event, const BrokerRun& current)
{
    // A start can fail before it logs any step. After a run that is complete, such a failure must be a new start.
    // If the broker was killed instead, the log cannot tell this from a second process that was started beside a
    // running broker. The run then stays ready, and noteFailure() ignores the event.
    if (event == RunEvent::StartFailed) {
        return current.ready && current.shutDown;
    }

    const RunEvent step = asStartupStep(event);
    if (!beginsRun(step)) {
        return false;
    }
    // In ZooKeeper mode, two lines of one startup stand for StartingServer: "starting" and "Connecting to zookeeper".
    // So a second one begins no run, unless the process has failed or got a signal since the first. This exception is
    // not for a controller's line, which is logged once per start. That is why `event` is tested and not `step`.
    const bool repeatsStep = event == RunEvent::StartingServer && current.lastStep == RunEvent::StartingServer;
    if (repeatsStep && !current.failed && !current.signal) {
        return false;
    }
    // A process that has failed takes no further step, however few it had logged. Only the broker of a node with both
    // roles can still begin while the failure of its controller shuts the process down.
    if (current.failed && event != RunEvent::StartingBroker) {
        return true;
    }
    // The run in which the log begins ends at any start. Any other ends at a step that it has already reached.
    return !current.startIsLogged || !isLaterStartupStep(step, current.lastStep);
}

/// Two processes can write to one log, as when a broker is started twice. A process that has failed ends within
/// moments, so it is the other one that becomes ready long after.
bool isReadinessOfOtherProcess(const LogDigest::Event& event, const BrokerRun& current)
{
    constexpr std::int64_t kLongestExitMs = 5'000;
    return event.kind == RunEvent::Ready && current.failed && current.failed->time != 0 &&
           event.at.time - current.failed->time > kLongestExitMs;
}

} // namespace

std::optional<LogMoment> BrokerRun::orderlyStop() const
{
    const LogMoment stop = std::min(signal.value_or(kEndOfTime), stopping.value_or(kEndOfTime));
    return stop < failed.value_or(kEndOfTime) ? std::optional(stop) : std::nullopt;
}

std::vector<BrokerRun> runsOf(std::vector<LogDigest::Event> events)
{
    std::ranges::sort(events);
    std::vector<BrokerRun> runs(1);
    std::set<std::tuple<std::int64_t, RunEvent>> seen;
    for (const LogDigest::Event& event : events) {
        // The console output repeats server.log, with the same times. In a log without timestamps every time is 0, so a
        // repeat cannot be told from a new event.
        if (event.at.time != 0) {
            const auto [entry, isNew] = seen.emplace(event.at.time, event.kind);
            if (!isNew) {
                continue;
            }
        }

        if (opensNextRun(event.kind, runs.back()) || isReadinessOfOtherProcess(event, runs.back())) {
            // A tool such as kafka-storage is no run. The test of the size is only cautious: Launched always opens a
            // new run, so the first run is never a tool.
            if (runs.back().isOnlyTool() && runs.size() > 1) {
                runs.pop_back();
            }
            runs.back().next = event.at;
            runs.push_back({.start = event.at, .startIsLogged = true});
        }

        BrokerRun& run = runs.back();
        if (event.kind == RunEvent::ControllerRole) {
            run.controller = true;
        }
        noteEvent(run, {.at = event.at, .kind = asStartupStep(event.kind)});
    }
    return runs;
}

} // namespace core
