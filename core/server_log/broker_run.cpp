// No single line marks a start in every Kafka version and mode, and a killed broker logs no end. But the steps of a
// startup come in a fixed order. So runsOf() goes through the events by time, and begins a new run where an early step
// appears that the current run has already passed. Every other event is noted in the current run.

#include "core/server_log/broker_run.h"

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
    if (saysStartFailed || (run.booted && !run.ready)) {
        run.failedInStartup = true;
    }
    keepFirstMoment(run.failed, event.at);
}

void noteEvent(BrokerRun& run, const LogDigest::Event& event)
{
    if (isStartupStep(event.kind)) {
        reachStep(run, event.kind);
    }

    switch (event.kind) {
    case RunEvent::HasLogs:
        run.hasLogs = true;
        break;
    case RunEvent::LoadedLogs:
        run.loadedLogs = run.hasLogs;
        run.loadedNone = run.booted && !run.hasLogs; // without its start, the lines about partitions may be cut off
        break;
    case RunEvent::LoadedNothing: // this line takes the place of LoadedLogs
        run.loadedNone = true;
        reachStep(run, RunEvent::LoadedLogs);
        keepFirstMoment(run.loadedNothing, event.at);
        break;
    case RunEvent::NewLogDir:
        keepFirstMoment(run.newLogDir, event.at);
        break;
    case RunEvent::Joined:
        keepFirstMoment(run.joined, event.at);
        break;
    case RunEvent::OldCluster:
        run.oldCluster = true;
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

/// KRaft starts its controller at the point of a startup where ZooKeeper mode starts its server.
RunEvent asStartupStep(RunEvent event)
{
    return event == RunEvent::ControllerRole ? RunEvent::StartingServer : event;
}

/// Whether the event belongs to a later run than `current`.
bool opensNextRun(RunEvent event, const BrokerRun& current)
{
    // A start can fail before it logs any step. After a run that is complete, such a failure must be a new start.
    if (event == RunEvent::StartFailed) {
        return current.ready && current.shutDown;
    }

    const RunEvent step = asStartupStep(event);
    if (!beginsRun(step)) {
        return false;
    }
    // In ZooKeeper mode, two lines of one startup stand for StartingServer.
    const bool repeatsStep = event == RunEvent::StartingServer && current.lastStep == RunEvent::StartingServer;
    if (repeatsStep && !current.failed && !current.signal) {
        return false;
    }
    return !current.booted || !isLaterStartupStep(step, current.lastStep);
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
        // The console output repeats server.log, with the same times.
        if (event.at.time != 0) {
            const auto [entry, isNew] = seen.emplace(event.at.time, event.kind);
            if (!isNew) {
                continue;
            }
        }

        if (opensNextRun(event.kind, runs.back())) {
            if (runs.back().isOnlyTool() && runs.size() > 1) {
                runs.pop_back();
            }
            runs.back().next = event.at;
            runs.push_back({.start = event.at, .booted = true});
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
