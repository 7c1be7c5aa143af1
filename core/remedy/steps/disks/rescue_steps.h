#pragma once
// The steps that rescue deleted segments from a running broker (core/diagnosis/brokers/held_segments.h).

#include "core/remedy/steps/command_lines/cluster_hosts.h"
#include "core/remedy/steps/procedure/procedure.h"

namespace core {

/// A broker that has, or may have, deleted segments open.
struct Rescue {
    enum class Certainty : std::uint8_t {
        Seen,        // it has them open
        BrokerRuns,  // its open files could not be seen
        BrokerMayRun // nor is it known whether it runs
    };
    Certainty certainty = Certainty::Seen;
    ClusterHost host = {};
    std::string logDir = {}; // the absolute path of any of its log dirs, on its host
    Command check = {};      // of the whole broker
    Command preview = {};
    bool isForOrigin = false; // so its steps end with a report from the host

    /// Makes `check` and `preview` name the origin's log dirs and settings.
    void checkPathsOfOrigin();
};

std::vector<Rescue> rescuesOf(const Case& subject, const AssessOptions& options, std::span<const Finding> findings,
                              bool isForOrigin);

/// Fills Procedure::rescues. After a rescue that is certain, the other slots would be about files that have changed, so
/// they are left to its check.
void addRescues(Procedure& procedure, std::span<const Rescue> rescues);

/// Replaces the general fix of a finding about records that may be rescued.
Text fixByRescue();

} // namespace core
