#include "core/remedy/steps/places/places_of_case.h"

#include <algorithm>

#include "core/case/known_copies.h"
#include "core/diagnosis/catalogue/adoption_rows.h"
#include "core/diagnosis/permission/judge_start.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/remedy/steps/command_lines/cluster_hosts.h"
#include "core/remedy/steps/procedure/start_words.h"
#include "core/remedy/steps/slots/stop_warning.h"

namespace core {

namespace {

bool isLoggedFailedRun(const Finding& finding)
{
    return finding.has(Trait::Logged) && finding.severity == Severity::Fatal;
}

/// Returns the node IDs of the stopped brokers that the steps work on. The procedure starts these again before it stops
/// a running broker.
std::set<std::int32_t> nodesRestartedFirst(const Case& subject, std::span<const Actions> ofProblems)
{
    std::set<std::int32_t> nodes;
    for (const Actions& steps : ofProblems) {
        const auto stop = std::ranges::find(steps, StepSpec::Stop, &Action::kind);
        if (stop == steps.end()) {
            continue;
        }
        for (const std::size_t i : stop->brokers) {
            const Broker& broker = subject.brokers()[i];
            if (!broker.wasRunning() && broker.nodeId) {
                nodes.insert(*broker.nodeId);
            }
        }
    }
    return nodes;
}

/// Returns what stopping the broker takes offline when its turn comes. Only its cluster metadata can tell.
Text warningBeforeStop(const Broker& broker, const std::set<std::int32_t>& restartedFirst)
{
    if (!broker.wasRunning() || broker.cluster == nullptr || !broker.nodeId) {
        return {};
    }

    std::set<std::int32_t> stillDown;
    for (const auto& [node, registration] : broker.cluster->quorum.brokers) {
        if (registration.isDown() && !restartedFirst.contains(node)) {
            stillDown.insert(node);
        }
    }
    // assignmentOf() is asked only for what it reads from the settings, so it needs no real partition.
    const auto minIsrOf = [&broker](const std::string& topic) {
        return assignmentOf(ClusterPartition(), broker.settingsOf(topic)).minIsr;
    };
    return stopWarning(*broker.cluster, *broker.nodeId, stillDown, minIsrOf);
}

/// Whether the case has other brokers of this one's cluster. Old Kafka versions store no cluster ID, so such brokers
/// have no `peerLogDirs`, although they are read as one cluster.
bool isOneOfSeveralBrokers(const Case& subject, const Broker& broker)
{
    const auto lacksOnlyClusterId = [](const Broker& each) {
        return each.clusterId.empty() && each.nodeId && !each.successor;
    };
    const auto isLikelyPeer = [&](const Broker& other) {
        return lacksOnlyClusterId(broker) && lacksOnlyClusterId(other) && other.nodeId != broker.nodeId;
    };
    return !broker.peerLogDirs.empty() || std::ranges::any_of(subject.brokers(), isLikelyPeer);
}

/// A repair that was rehearsed has the findings after it. Any other is taken to end its problems, and its start
/// asks for a preview unless its step was simulated, as the move of a file is.
StartPermission permissionAfterRepairs(const Assessment& assessment, const ChosenRepairs& repairs)
{
    if (repairs.permission) {
        return *repairs.permission;
    }

    std::set<std::size_t> ended;
    for (const RepairCandidate& candidate : repairs.candidates) {
        if (candidate.resolved) {
            ended.insert(candidate.occurrence->cause);
            ended.insert(candidate.occurrence->related.begin(), candidate.occurrence->related.end());
        }
    }
    FindingRefs remaining;
    for (std::size_t i = 0; i < assessment.findings.size(); ++i) {
        if (!ended.contains(i) && !assessment.findings[i].harmless) {
            remaining.emplace_back(assessment.findings[i]);
        }
    }
    return judgeStart(*assessment.startFacts, remaining, LoggedFailures::Ignore);
}

/// A host alone cannot see that a leader will supply what the startup truncates, and would refuse a start that the
/// whole case shows to be safe.
bool reliesOnLeader(const CaseFacts& ofCase, std::size_t broker)
{
    const auto isRefetchedByIt = [&](const Finding& finding) {
        return finding.has(Trait::Refetched) && ofCase.subject().logDirs()[finding.logDir].broker == broker;
    };
    return std::ranges::any_of(ofCase.assessment().findings, isRefetchedByIt);
}

} // namespace

std::vector<StepBroker> stepBrokersOf(const Case& subject, std::span<const Actions> ofProblems)
{
    const std::set<std::int32_t> restartedFirst = nodesRestartedFirst(subject, ofProblems);
    std::vector<StepBroker> brokers;
    for (const Broker& broker : subject.brokers()) {
        // `hasPeers` only affects the words: a lone broker is "the broker", and one of several is named by its node ID.
        brokers.push_back({.node = broker.nodeId,
                           .running = broker.wasRunning(),
                           .hasPeers = isOneOfSeveralBrokers(subject, broker),
                           .warning = warningBeforeStop(broker, restartedFirst)});
    }
    return brokers;
}

void addStartProofs(std::span<StepBroker> brokers, const CaseFacts& ofCase, const ChosenRepairs& repairs,
                    const Command& preview)
{
    const Case& subject = ofCase.subject();
    const Assessment& assessment = ofCase.assessment();
    const bool isForOrigin = ofCase.commands().isForOrigin();

    // A cluster that is started to take over old files has no records yet, and no broker starts on the old ones.
    const bool startsNewCluster =
        std::ranges::count(assessment.findings, &kPrepareForAdoption, &Finding::stepsFrom) > 0;

    for (std::size_t i = 0; i < brokers.size(); ++i) {
        StartProof& proof = brokers[i].proof;
        const bool isSecondCopy = isForOrigin && ofCase.commands().origins()[i].sameHostAs;
        proof.isWanted =
            subject.brokers()[i].inView && !subject.brokers()[i].successor && !isSecondCopy && !startsNewCluster;
        proof.isSafeAlready = assessment.startPermission.state() == StartState::Safe;
        proof.preview = isForOrigin ? previewAction(hostOfCase(ofCase.commands(), i)) : withCommand({}, preview);
        if (!isForOrigin && std::ranges::any_of(assessment.findings, isLoggedFailedRun)) {
            proof.preview.caveats.emplace_back(caveat::kLoggedFailureStays);
        }
        proof.previewsAfterRepair = isForOrigin && !reliesOnLeader(ofCase, i);

        // The repair of a copy, or of a lone partition, only says that it proves no start.
        const auto isWholeOriginal = [&](std::size_t logDir) {
            const CaseLogDir& files = subject.logDirs()[logDir];
            return isForOrigin || (!files.onlyDirs() && !isKnownCopy(files));
        };
        const Broker& broker = subject.brokers()[i];
        proof.isToldByRepair = broker.rootFiles && std::ranges::all_of(broker.logDirs, isWholeOriginal);

        // The steps for a lone partition end with the preview, which says what else it needs.
        proof.previewSeesPeers = !isForOrigin;
    }
    if (assessment.startFacts == nullptr) {
        return;
    }

    const StartPermission after = permissionAfterRepairs(assessment, repairs);
    const bool isClusterDown = std::ranges::none_of(brokers, &StepBroker::running);
    for (const BrokerAtStart& facts : assessment.startFacts->brokers) {
        if (!facts.identity.broker) {
            continue;
        }
        StepBroker& broker = brokers[*facts.identity.broker];
        if (const BrokerPermission* const permission = after.of(*facts.identity.broker)) {
            broker.proof.afterSteps = *permission;
        }
        broker.proof.hasNoPeers =
            facts.knowsAllReplicas && std::ranges::all_of(facts.replicas, &ReplicaAtStart::isOnlyReplica);
        broker.proof.previewSeesPeers = !isForOrigin && (broker.proof.hasNoPeers || (broker.hasPeers && isClusterDown));
    }
}

} // namespace core
