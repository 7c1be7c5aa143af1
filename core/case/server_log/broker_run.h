#pragma once
// The runs of one broker: when each began, became ready and ended, and what its startup found. A run lasts from one
// start of the process to its end.

#include "core/case/server_log/recurrence.h"

namespace core {

/// Each optional moment is that of the first such event in the run. run_event.h explains the events.
struct BrokerRun {
    LogMoment start = {};
    LogMoment next = kEndOfTime; // the start of the next run

    // The startup.
    bool startIsLogged = false;           // otherwise the log begins in the middle of the run
    RunEvent lastStep = RunEvent::None;   // the furthest step of the startup that it has logged
    bool controller = false;              // it has the role of a KRaft controller
    std::optional<LogMoment> joined = {}; // it registered in ZooKeeper
    std::optional<LogMoment> ready = {};  // "Kafka Server started"
    LogMoment lastProgress = {};          // where it last got past something that a startup can wait for

    // What it found on its disks.
    bool hadPartitions = false;                 // it loaded or created a partition at some time
    bool startedWithPartitions = false;         // it had loaded some when it finished loading its logs
    bool startedWithoutPartitions = false;      // it had none; both are false if the log does not show it
    std::optional<LogMoment> zeroLogsLine = {}; // "Loaded 0 logs", which is surer than the absence of lines
    std::optional<LogMoment> newLogDir = {};    // it had to create a log directory

    // What it found in its cluster.
    bool ofOtherCluster = false;               // see other_cluster.h
    bool hasLaterControllerEpoch = false;      // it became controller in ZooKeeper mode, and was not the first
    std::optional<LogMoment> newMetadata = {}; // the metadata is empty, or the cluster ID has changed
    std::optional<LogMoment> noVoters = {};    // its controller started with an empty set of voters

    // The end.
    std::optional<LogMoment> signal = {};                // it got SIGTERM, SIGINT or SIGHUP
    std::optional<LogMoment> stopping = {};              // it began to shut down
    std::optional<LogMoment> stopsWithoutZooKeeper = {}; // ZooKeeper was unreachable during the shutdown
    bool shutDown = false;                   // it finished its shutdown, which it also does after some failures
    std::optional<LogMoment> dirFailed = {}; // a log directory went offline, which the process can survive
    std::optional<LogMoment> failed = {};    // an error ended the process
    bool failedInStartup = false;

    bool contains(const LogMoment& at) const { return start <= at && at < next; }
    /// Whether it began a startup that neither succeeded nor failed.
    bool isStarting() const { return startIsLogged && !ready && !failed; }
    /// Whether its startup got as far as loading the logs, which includes log recovery, and no further.
    bool isLoadingLogs() const { return lastStep == RunEvent::LoadingLogs; }
    /// Whether this is no run of a broker at all. Kafka's tools log the first line of a start too.
    bool isOnlyTool() const { return lastStep == RunEvent::Launched && !failed && !dirFailed && !signal; }

    /// Whether the message is about a wait of the startup that a later attempt has ended.
    bool hasGotPast(const LogMatch& match) const
    {
        return delaysStart(match.message->impact) && match.last.at < lastProgress;
    }

    /// Returns where its trouble began: where a log directory failed, or else where the run did.
    std::optional<LogMoment> firstFailure() const { return dirFailed ? dirFailed : failed; }
    /// Returns where it began to shut down without having failed.
    std::optional<LogMoment> orderlyStop() const;
};

/// Splits the events of all logs of one broker into runs. The result is never empty: the first run is that in which the
/// log begins, and has no events if the log begins with a start.
std::vector<BrokerRun> runsOf(std::vector<LogDigest::Event> events);

} // namespace core
