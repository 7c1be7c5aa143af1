#include "core/health/permission/permission_words.h"

#include <algorithm>

#include "core/base/paragraph.h"
#include "core/case/known_copies.h"
#include "core/health/assessment.h"
#include "core/health/permission/start_facts.h"
#include "core/health/replicas/replica_phrases.h"

namespace core {

namespace {

using PermittedBrokers = std::vector<const BrokerPermission*>;

std::vector<Text> nodeIdsOf(const PermittedBrokers& brokers)
{
    std::set<std::int32_t> nodes;
    for (const BrokerPermission* const broker : brokers) {
        if (!broker->node) {
            return {};
        }
        nodes.insert(*broker->node);
    }

    std::vector<Text> ids;
    ids.reserve(nodes.size());
    for (const std::int32_t node : nodes) {
        ids.push_back(sentence("%1", {arg::number(node)}));
    }
    return ids;
}

/// The names of some brokers, within a sentence and at its beginning.
struct BrokerNames {
    const char* within;
    const char* leading;
};

BrokerNames namePatternsOf(const PermittedBrokers& brokers, std::size_t idCount)
{
    if (idCount == 0) {
        return brokers.size() == 1 ? BrokerNames{CORE_TEXT("core", "the broker"), CORE_TEXT("core", "The broker")}
                                   : BrokerNames{CORE_TEXT("core", "the brokers"), CORE_TEXT("core", "The brokers")};
    }
    if (std::ranges::any_of(brokers, &BrokerPermission::isController)) {
        return idCount == 1 ? BrokerNames{CORE_TEXT("core", "node %1"), CORE_TEXT("core", "Node %1")}
                            : BrokerNames{CORE_TEXT("core", "nodes %1"), CORE_TEXT("core", "Nodes %1")};
    }
    return idCount == 1 ? BrokerNames{CORE_TEXT("core", "broker %1"), CORE_TEXT("core", "Broker %1")}
                        : BrokerNames{CORE_TEXT("core", "brokers %1"), CORE_TEXT("core", "Brokers %1")};
}

/// What the safe starts of these brokers assume, each once.
Text assumptionsOf(const PermittedBrokers& brokers)
{
    std::vector<Text> named;
    Text all;
    for (const BrokerPermission* const broker : brokers) {
        if (std::ranges::count(named, broker->peers.reason) == 0) {
            all = followedBy(all, named.emplace_back(broker->peers.reason));
        }
    }
    return all;
}

/// Empty if no broker has that state. The first broker's reason stands for all.
Text sentenceOfState(const StartPermission& permission, StartState state, bool givesReason = true)
{
    PermittedBrokers brokers;
    for (const BrokerPermission& broker : permission.brokers) {
        if (broker.state() == state) {
            brokers.push_back(&broker);
        }
    }
    if (brokers.empty()) {
        return {};
    }

    const std::vector<Text> ids = nodeIdsOf(brokers);
    const BrokerNames patterns = namePatternsOf(brokers, ids.size());
    const TextArg list = arg::text(ids.empty() ? Text() : listPhrase(ids, ids.size()));
    if (state == StartState::Safe) {
        const Text allowed =
            sentence(CORE_TEXT("core", "%1 can be started."), {arg::text(sentence(patterns.leading, {list}))});
        return followedBy(allowed, assumptionsOf(brokers));
    }

    // Neither has the words of the permission itself, which people and scripts look for.
    const Text verdict = sentence(state == StartState::Unsafe ? CORE_TEXT("core", "Do not start %1 yet.")
                                                              : CORE_TEXT("core", "Starting %1 is not proven safe."),
                                  {arg::text(sentence(patterns.within, {list}))});
    return givesReason ? followedBy(verdict, brokers.front()->reason()) : verdict;
}

} // namespace

std::vector<Text> permissionSentences(const StartPermission& permission)
{
    std::vector<Text> sentences{sentenceOfState(permission, StartState::Unsafe),
                                sentenceOfState(permission, StartState::Unknown),
                                sentenceOfState(permission, StartState::Safe)};
    std::erase(sentences, Text());
    return sentences;
}

std::vector<Text> shownPermission(const Assessment& assessment)
{
    const StartPermission& permission = assessment.startPermission;
    const bool hasProblem = std::ranges::any_of(assessment.findings, isProblem);
    const bool isUnsafe = permission.state() == StartState::Unsafe;

    // The question whether the brokers were running has its own hold.
    const bool hasReadAll = assessment.verdict.complete && assessment.coverage.otherPartitions == 0;
    const bool isAllClear = hasReadAll && !hasProblem && !isUnsafe;
    const auto isOfCopy = [](const BrokerAtStart& each) { return each.identity.isRepairedCopy; };
    if (!hasProblem && !isUnsafe && assessment.startFacts &&
        std::ranges::any_of(assessment.startFacts->brokers, isOfCopy)) {
        return {sentence(kOnlyCopyWasRepaired)};
    }
    if (isAllClear || assessment.question != nullptr || assessment.coverage.filtered) {
        return {};
    }

    // Steps that keep brokers stopped say when each starts and what settles that, and a repair may need an intact one
    // stopped too. The reason of a hold is in the titles of the problems.
    const auto keepsBrokersStopped = [](const Step& step) {
        return step.kind == StepSpec::Stop || step.kind == StepSpec::Hold;
    };
    if (!(isUnsafe && hasProblem) && std::ranges::none_of(assessment.steps, keepsBrokersStopped)) {
        return permissionSentences(permission);
    }
    if (permission.brokers.empty() || permission.state() == StartState::Safe) {
        return {};
    }

    // By itself, "not proven safe" would seem to contradict the start at the end of the steps.
    const Text verdict = sentenceOfState(permission, permission.state(), /*givesReason=*/!hasProblem);
    return {hasProblem && !isUnsafe ? followedBy(verdict, sentence(CORE_TEXT("core", "Follow the steps first.")))
                                    : verdict};
}

} // namespace core
