#include "core/remedy/steps/places/cluster_of_case.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/permission/start_facts.h"
#include "core/diagnosis/replicas/election_evidence.h"

namespace core {

namespace {

/// A leader that was out of sync may lack records of this broker, so that only a comparison proves its start.
bool hasPeersInSync(const StartFacts& facts, std::size_t broker)
{
    const auto mayLag = [](const ReplicaAtStart& each) { return each.mayHaveLaggingPeer && !each.isOnlyReplica; };
    return std::ranges::any_of(facts.brokers, [&](const BrokerAtStart& each) {
        return each.identity.broker == broker && std::ranges::none_of(each.replicas, mayLag);
    });
}

} // namespace

std::optional<ClusterHosts> clusterRepairedBy(const Actions& work, const CaseFacts& ofCase,
                                              std::span<const StepBroker> places)
{
    const auto changesRecords = [](const Action& each) {
        return each.repair != nullptr && (each.repair->acceptLoss || !each.repair->replicas.empty());
    };
    const auto awaitsOurAnswer = [](const Action& each) { return each.kind == StepSpec::Hold && !each.leads; };
    const StartFacts* const facts = ofCase.assessment().startFacts.get();
    if (facts == nullptr || std::ranges::none_of(work, changesRecords) || std::ranges::any_of(work, awaitsOurAnswer) ||
        std::ranges::none_of(work, &Action::startsBroker)) {
        return std::nullopt;
    }

    const Case& subject = ofCase.subject();
    ClusterHosts hosts{.isKraft = std::ranges::any_of(subject.brokers(), &Broker::kraft),
                       .hasSavedDescribe = !subject.evidence().partitions.empty()};
    for (std::size_t i = 0; i < places.size(); ++i) {
        if (!places[i].proof.isWanted) {
            continue;
        }
        ClusterHost& host = hosts.all.emplace_back(hostOfCase(ofCase.commands(), i));
        if (hasPeersInSync(*facts, i) && !anyNodeElectsUncleanly(subject)) {
            host.peers = ClusterHost::Peers::MustLead;
        }
    }
    return hosts.all.size() > 1 ? std::optional(std::move(hosts)) : std::nullopt;
}

} // namespace core
