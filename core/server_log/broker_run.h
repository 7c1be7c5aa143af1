#pragma once
// The runs of one broker: when each began, became ready and ended, and what its startup found. A run lasts from one
// start of the process to its end.

#include "core/server_log/recurrence.h"

namespace core {

/// Each optional moment is that of the first such event in the run. run_event.h explains the events.
struct BrokerRun {
    LogMoment start = {};
    LogMoment next = kEndOfTime; // the start of the next run

    // The startup.
    bool booted = false;                // the log shows its start; otherwise the log begins in the middle of the run
    RunEvent lastStep = RunEvent::None; // the furthest step of the startup that it has logged
    bool controller = false;            // it has the role of a KRaft controller
    std::optional<LogMoment> joined = {};
    std::optional<LogMoment> ready = {};

    // What it found on its disks.
    bool hasLogs = false;                        // it had a partition at some time
    bool loadedLogs = false;                     // it had partitions when it started
    bool loadedNone = false;                     // it had none; both are false if the log does not show it
    std::optional<LogMoment> loadedNothing = {}; // where it said so itself
    std::optional<LogMoment> newLogDir = {};

    // What it found in its cluster.
    bool oldCluster = false;
    std::optional<LogMoment> newMetadata = {};
    std::optional<LogMoment> noVoters = {};

    // The end.
    std::optional<LogMoment> signal = {};
    std::optional<LogMoment> stopping = {};
    std::optional<LogMoment> stopsWithoutZooKeeper = {};
    bool shutDown = false; // it finished its shutdown, which it also does after some failures
    std::optional<LogMoment> dirFailed = {};
    std::optional<LogMoment> failed = {};
    bool failedInStartup = false;

    bool contains(const LogMoment& at) const { return start <= at && at < next; }
    /// Whether it began a startup that neither succeeded nor failed.
    bool isStarting() const { return booted && !ready && !failed; }
    /// Whether its startup got as far as loading the logs, which includes log recovery, and no further.
    bool isLoadingLogs() const { return lastStep == RunEvent::LoadingLogs; }
    /// Whether this is no run of a broker at all. Kafka's tools log the first line of a start too.
    bool isOnlyTool() const { return lastStep == RunEvent::Launched && !failed && !dirFailed && !signal; }

    /// Returns where its trouble began: where a log directory failed, or else where the run did.
    std::optional<LogMoment> firstFailure() const { return dirFailed ? dirFailed : failed; }
    /// Returns where it began to shut down without having failed.
    std::optional<LogMoment> orderlyStop() const;
};

/// Splits the events of all logs of one broker into runs. The result is never empty: the first run is that in which the
/// log begins, and has no events if the log begins with a start.
std::vector<BrokerRun> runsOf(std::vector<LogDigest::Event> events);

} // namespace core
