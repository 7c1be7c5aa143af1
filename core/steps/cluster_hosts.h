#pragma once
// The hosts of a cluster, as far as steps for all of them need to know. They come from archives or from results.

#include "core/health/assessment.h"
#include "core/steps/host_frame.h"

namespace core {

struct ClusterHost : StepHost {
    bool isRunning = false;
    bool hasNewDisk = false;
    /// The path of the log dir of each partition that the host has, including the metadata log. Neither is escaped.
    std::map<std::string, std::string> logDirOfPartition = {};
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

Command describeTopicsCommand(const ClusterHosts& hosts);

enum class ResultsFor : std::uint8_t {
    Start,  // only what the permission to start needs
    Closing // everything, once the brokers run
};

/// Appends the steps that bring the program to each host, and those that ask each for a result to merge.
void addProgramSteps(std::vector<Step>& steps, const ClusterHosts& hosts);
void addResultSteps(std::vector<Step>& steps, const ClusterHosts& hosts, ResultsFor purpose);

/// Explains the placeholders of a whole procedure, and makes it the only steps of all problems.
void replaceProcedure(Assessment& assessment, std::vector<Step> steps);

} // namespace core
