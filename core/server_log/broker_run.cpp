#include "core/server_log/broker_run.h"

#include <algorithm>

namespace core {

std::optional<LogMoment> BrokerRun::orderlyStop() const
{
    const LogMoment stop = std::min(signal.value_or(kEndOfTime), stopping.value_or(kEndOfTime));
    return stop < failed.value_or(kEndOfTime) ? std::optional(stop) : std::nullopt;
}

void BrokerRun::take(const LogDigest::Event& event)
{
    const auto first = [&](std::optional<LogMoment>& moment) { moment = moment.value_or(event.at); };
    switch (event.kind) {
    case RunEvent::Signal:
        return first(signal);
    case RunEvent::Stopping:
        return first(stopping);
    case RunEvent::StopsWithoutZooKeeper:
        return first(stopsWithoutZooKeeper);
    case RunEvent::ShutDown:
        shutDown = true;
        return;
    case RunEvent::DirFailed:
        return first(dirFailed);
    case RunEvent::HasLogs:
        hasLogs = true;
        return;
    case RunEvent::Joined:
        return first(joined);
    case RunEvent::OldCluster:
        oldCluster = true;
        return;
    case RunEvent::LoadedNothing:
        loadedNone = true;
        stage = std::max(stage, RunEvent::LoadedLogs);
        return first(loadedNothing);
    case RunEvent::LoadedLogs:
        loadedLogs = hasLogs;
        loadedNone = booted && !hasLogs;
        break;
    case RunEvent::NewMetadata:
        return first(newMetadata);
    case RunEvent::NewLogDir:
        return first(newLogDir);
    case RunEvent::NoVoters:
        return first(noVoters);
    case RunEvent::StartFailed:
    case RunEvent::Halted:
        if (!signal && !(ready && event.kind == RunEvent::StartFailed)) { // a stop interrupts threads
            failedInStartup = failedInStartup || event.kind == RunEvent::StartFailed || (booted && !ready);
            first(failed);
        }
        return;
    case RunEvent::Ready:
        first(ready);
        break;
    default:
        break;
    }
    stage = event.kind <= RunEvent::Ready ? std::max(stage, event.kind) : stage;
}

std::vector<BrokerRun> runsOf(std::vector<LogDigest::Event> events)
{
    std::ranges::sort(events);
    std::vector<BrokerRun> runs(1);
    std::set<std::pair<std::int64_t, RunEvent>> seen; // the console output repeats server.log
    for (LogDigest::Event event : events) {
        if (event.at.time != 0 && !seen.emplace(event.at.time, event.kind).second) {
            continue;
        }
        const bool controller = event.kind == RunEvent::ControllerRole;
        event.kind = controller ? RunEvent::StartingServer : event.kind;
        const BrokerRun& last = runs.back();
        const bool boots = event.kind <= RunEvent::StartingBroker;
        const bool repeatsStage = event.kind == RunEvent::StartingServer && last.stage == event.kind && !controller &&
                                  !last.failed && !last.signal;
        const bool failsAnew = event.kind == RunEvent::StartFailed && last.shutDown && last.ready;
        if ((boots && !repeatsStage && (!last.booted || event.kind <= last.stage)) || failsAnew) {
            if (last.isOnlyTool() && runs.size() > 1) {
                runs.pop_back();
            }
            runs.back().next = event.at;
            runs.push_back({.start = event.at, .booted = true});
        }
        runs.back().controller = runs.back().controller || controller;
        runs.back().take(event);
    }
    return runs;
}

} // namespace core
