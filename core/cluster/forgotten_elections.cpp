#include "core/cluster/forgotten_elections.h"

namespace core {

void reportForgottenElections(const HostedLogDirs& logDirs, LocalIncidents& localIncidents, MergedCauses& causes)
{
    for (const auto& [clusterId, cluster] : logDirs.clusters) {
        // Each log dir of a node has the same metadata, so one speaks for the node.
        std::map<std::int32_t, KnownElection> electionOfVoter;
        for (const auto& [node, logDir] : cluster.logDirOfNode) {
            if (const std::optional<KnownElection>& election = logDirs.all[logDir].info.metadata.lastElection) {
                electionOfVoter[node] = *election;
            }
        }

        std::set<std::int32_t> forgetful;
        for (const auto& [voter, election] : electionOfVoter) {
            const std::int32_t leader = election.leader;
            if (electionOfVoter.contains(leader) && election.isForgottenBy(leader, electionOfVoter.at(leader))) {
                forgetful.insert(leader);
            }
        }

        for (const std::int32_t node : forgetful) {
            const HostedLogDir& logDir = logDirs.all[cluster.logDirOfNode.at(node)];
            if (logDir.info.broker.running) {
                continue;
            }
            const Finding finding = forgottenElectionFinding(node, electionOfVoter.at(node));

            // The host may have concluded the same from its metadata log.
            localIncidents.supersedeOnHost(logDir.host, finding.id);
            causes.addAboutHost(finding, logDir);
        }
    }
}

} // namespace core
