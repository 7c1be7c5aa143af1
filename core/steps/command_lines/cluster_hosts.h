#pragma once
// The hosts of a cluster, as far as steps for all of them need to know. They come from archives or from results.

#include "core/health/assessment.h"
#include "core/steps/command_lines/host_frame.h"

namespace core {

struct ClusterHost : StepHost {
    bool isRunning = false;
    bool hasNewDisk = false;
    /// The path of the log dir of each partition that the host has, including the metadata log. Neither is escaped.
    std::map<std::string, std::string> logDirOfPartition = {};

    bool hasOrigin = true; // otherwise its user and settings are unknown, and commands run as its check did
    /// What it takes to show that the start of this broker harms no other replica.
    enum class Peers : std::uint8_t { None, MustLead, MustBeCompared };
    Peers peers = Peers::MustBeCompared;

    Command placed(Command command) const;
    /// Completes a command of Seglens with all log directories, the settings and the options.
    Command onAllFiles(Command command) const;
    Action action(StepSpec::Kind kind, Meaning what, Command command) const;
};

struct ClusterHosts {
    std::vector<ClusterHost> all = {};
    bool isKraft = false;
    bool hasSavedDescribe = false; // the customer has sent the output of kafka-topics --describe

    /// Null if no files or results have come from that node.
    const ClusterHost* ofNode(std::int32_t node) const;
    bool isAnyRunning() const;
    /// Gives a call of Kafka's tools the addresses of running brokers, or else those of any.
    Command connected(Command tool) const;
};

Action previewAction(const ClusterHost& host);
/// The broker's user cannot take files back from root.
Action ownershipAction(const ClusterHost& host);

Command describeTopicsCommand(const ClusterHosts& hosts);

} // namespace core
