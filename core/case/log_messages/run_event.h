#pragma once
// What a line of a log says about the run of its broker. A run lasts from one start of the process to its end.
// event_messages.cpp has the words for each event.

#include <cstdint>

namespace core {

enum class RunEvent : std::uint8_t {
    None,

    // The steps of a startup. They must stay first, and in the order in which a broker logs them.
    Launched,       // the first line of the process, which Kafka's tools log too
    Starting,       // it has registered its signal handlers
    StartingServer, // a broker in ZooKeeper mode
    StartingBroker, // a KRaft broker
    LoadingLogs,
    LoadedLogs,
    Ready,

    // The end of a run.
    Signal,
    Stopping,
    StopsWithoutZooKeeper, // ZooKeeper could not be reached during the shutdown
    ShutDown,
    StartFailed,
    Halted,

    // Failures that the process can survive.
    DirFailed,
    CleanerFailed,

    // What the node finds out about itself and its cluster.
    HasLogs,              // it has loaded or created a partition
    Joined,               // it has registered in ZooKeeper
    Registered,           // the KRaft controller has accepted its registration
    LaterControllerEpoch, // in ZooKeeper mode, it became controller with an epoch above 1
    LoadedNothing,        // it says that it has loaded 0 logs
    NewLogDir,            // it had to create its log directory
    ControllerRole,       // it starts a KRaft controller
    NoVoters,             // with an empty set of voters
    NewMetadata,          // the cluster's metadata is empty, or has another cluster ID than in the run before

    // Facts that the broker prints.
    PrintsClusterId,
    PrintsIdentity, // the cluster ID of a KRaft broker, or the IDs of its log dirs
    PrintsSettings,
    PrintsTopic,
    PrintsVersion,
    PrintsClock,   // the time in ms since 1970, which gives the time zone of the log
    PrintsHistory, // a deletion, or the dynamic settings of a broker (logged_history.h)

    // Background work that should come to an end (endless_work.h).
    BeginsCoordinatorLoad,
    EndsCoordinatorLoad, // in any way
    BeginsCleaning,

    // What happens to one partition.
    CreatesLog,
    LoadsLog,
    TruncatesLog,     // log recovery cuts it off at an invalid batch
    ShowsLogEnd,      // it writes a producer snapshot or rolls a segment at the log end offset
    FetchesFromStart, // it begins to follow a leader with an empty log
    RemovesLog
};

/// Whether the event is one of the steps from Launched to Ready.
constexpr bool isStartupStep(RunEvent event)
{
    return event != RunEvent::None && event <= RunEvent::Ready;
}

/// Whether a startup logs `step` after `other`. None comes before every step.
constexpr bool isLaterStartupStep(RunEvent step, RunEvent other)
{
    return step > other;
}

/// Whether the event can be the first line of a run. Which one is first depends on the Kafka version and mode.
constexpr bool beginsRun(RunEvent event)
{
    return event == RunEvent::Launched || event == RunEvent::Starting || event == RunEvent::StartingServer ||
           event == RunEvent::StartingBroker;
}

/// Whether the event ends a run with an error, or takes a log directory offline.
constexpr bool failsRun(RunEvent event)
{
    return event == RunEvent::StartFailed || event == RunEvent::Halted || event == RunEvent::DirFailed;
}

/// Whether the event is about one partition, which its line names.
constexpr bool isPartitionEvent(RunEvent event)
{
    switch (event) {
    case RunEvent::CreatesLog:
    case RunEvent::LoadsLog:
    case RunEvent::TruncatesLog:
    case RunEvent::ShowsLogEnd:
    case RunEvent::FetchesFromStart:
    case RunEvent::RemovesLog:
        return true;
    default:
        return false;
    }
}

} // namespace core
