#pragma once
// The runs of one broker: when each began, became ready and ended, and what its startup found.

#include "core/server_log/recurrence.h"

namespace core {

struct BrokerRun {
    LogMoment start = {};
    LogMoment next = kEndOfTime;
    RunEvent stage = RunEvent::None; // None: the log begins in the middle of it
    bool booted = false;
    bool controller = false;
    bool shutDown = false;
    bool hasLogs = false;
    bool loadedLogs = false; // it had partitions when it started
    bool loadedNone = false; // it had none
    bool oldCluster = false;
    std::optional<LogMoment> joined = {};
    std::optional<LogMoment> newMetadata = {};
    std::optional<LogMoment> loadedNothing = {};
    std::optional<LogMoment> newLogDir = {};
    std::optional<LogMoment> noVoters = {};
    std::optional<LogMoment> ready = {};
    std::optional<LogMoment> signal = {};
    std::optional<LogMoment> stopping = {};
    std::optional<LogMoment> stopsWithoutZooKeeper = {};
    std::optional<LogMoment> dirFailed = {};
    std::optional<LogMoment> failed = {};
    bool failedInStartup = false;

    bool contains(const LogMoment& at) const { return start <= at && at < next; }
    bool isStarting() const { return booted && !ready && !failed; }
    /// Kafka's tools log the first line of a start too.
    bool isOnlyTool() const { return stage == RunEvent::Launched && !failed && !dirFailed && !signal; }

    /// Where it began to shut down without having failed.
    std::optional<LogMoment> orderlyStop() const;

    void take(const LogDigest::Event& event);
};

/// Never empty: the first run is that in which the log begins.
std::vector<BrokerRun> runsOf(std::vector<LogDigest::Event> events);

} // namespace core
