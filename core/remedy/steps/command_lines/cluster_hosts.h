#pragma once
// The hosts of a cluster, as far as steps for all of them need to know. They come from archives or from results.

#include "core/case/origin.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/incidents/assessment.h"

namespace core {

class CaseCommands;

struct ClusterHost {
    Origin origin = {};
    std::string label = {};                 // as in Action::host
    std::optional<std::size_t> broker = {}; // as in Action::hostOfBroker
    std::string options = {};               // that every command needs, such as " --release 2.8.2"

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
    int closingNumber = 1;         // so that the closing results replace no earlier ones
    bool endsWithMerge = false;    // the typist has the earlier results, and merges the closing ones with them

    /// Null if no files or results have come from that node.
    const ClusterHost* ofNode(std::int32_t node) const;
    bool isAnyRunning() const;
    /// Gives a call of Kafka's tools the addresses of running brokers, or else those of any.
    Command connected(Command tool) const;
};

/// Only if the commands are for the origin.
ClusterHost hostOfCase(const CaseCommands& commands, std::size_t broker);
/// Returns those of the user's options that hold on the host too, with the broker's Kafka version.
Settings optionsOnHost(Settings given, const Settings& ofBroker);

/// Appends the step, or adds its host to one in `steps` that has the same words and command.
void addForHost(Actions& steps, Action step);

/// Like ClusterHost::onAllFiles(), but with the server logs, since a problem may show only in them.
Command onFilesAndLogs(const ClusterHost& host, Command command);

Action previewAction(const ClusterHost& host);
/// Asks for what Seglens finds on the host: its report, or for a cluster a result to merge. Neither has records.
Action resultAction(const ClusterHost& host, bool isOfCluster);
/// Limits a check to what the startup reads, and to these partitions.
Command limitedToStartup(Command check, const std::set<std::string>& partitions);
/// Merges the results with this extension, which lie in the typist's folder. The host with the lowest label does that,
/// whatever the order of the paths was.
Action mergeAction(std::span<const ClusterHost> hosts, const std::string& extension);
/// The broker's user cannot take files back from root.
Action ownershipAction(const ClusterHost& host);

Command describeTopicsCommand(const ClusterHosts& hosts);

} // namespace core
