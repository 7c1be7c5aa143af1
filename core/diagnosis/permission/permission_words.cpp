#include "core/diagnosis/permission/permission_words.h"

#include <algorithm>

#include "core/base/paragraph.h"
#include "core/case/known_copies.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/permission/start_facts.h"
#include "core/diagnosis/replicas/replica_phrases.h"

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
        return brokers.size() == 1 ? BrokerNames{TR("the broker"), TR("The broker")}
                                   : BrokerNames{TR("the brokers"), TR("The brokers")};
    }
    if (std::ranges::any_of(brokers, &BrokerPermission::isController)) {
        return idCount == 1 ? BrokerNames{TR("node %1"), TR("Node %1")} : BrokerNames{TR("nodes %1"), TR("Nodes %1")};
    }
    return idCount == 1 ? BrokerNames{TR("broker %1"), TR("Broker %1")}
                        : BrokerNames{TR("brokers %1"), TR("Brokers %1")};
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

/// One broker's reason stands for all. A host alone can show no more than that its own files will load, and steps wait
/// for those words, so they must hold for every broker that is named. Empty if exports are all that is awaited.
Text firstDoubtOf(const PermittedBrokers& brokers)
{
    for (const BrokerPermission* const broker : brokers) {
        const bool endsWithStart = broker->hasOnlyLoggedFailure || broker->awaitsOnlyExport;
        if (broker->ownStartup.state != StartState::Safe && !endsWithStart) {
            return broker->reason();
        }
    }
    for (const BrokerPermission* const broker : brokers) {
        if (broker->peers.state != StartState::Safe) {
            return sentence(brokers.size() == 1 ? TR("Its own files will load, but %1")
                                                : TR("Their own files will load, but %1"),
                            {arg::afterComma(broker->peers.reason)});
        }
    }
    for (const BrokerPermission* const broker : brokers) {
        if (broker->hasOnlyLoggedFailure) {
            return followedBy(broker->reason(), sentence(TR("Only a start can show that it is over.")));
        }
    }
    return {};
}

Text whatIsUnproven(const PermittedBrokers& brokers)
{
    Text tails;
    for (const BrokerPermission* const broker : brokers) {
        if (broker->awaitsOnlyExport) {
            tails = followedBy(tails, broker->ownStartup.reason);
        }
    }

    const Text doubt = firstDoubtOf(brokers);
    if (doubt.empty()) {
        return followedBy(tails, sentence(TR("Once they are exported, nothing speaks against the start.")));
    }
    return followedBy(doubt, tails);
}

Text remarkOnLastingProblem(const PermittedBrokers& brokers)
{
    return std::ranges::any_of(brokers, &BrokerPermission::keepsProblem)
               ? sentence(TR("Any problem that is left stays after the start."))
               : Text();
}

struct PermissionWords {
    Text headline = {};
    Text reason = {};
};

/// Empty if no broker has that state. People and scripts look for "can be started", so only one state has those words.
PermissionWords wordsOfState(const StartPermission& permission, StartState state, bool followsRepair = false)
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
    const TextArg leading = arg::text(sentence(patterns.leading, {list}));
    const TextArg within = arg::text(sentence(patterns.within, {list}));

    switch (state) {
    case StartState::Safe:
        if (followsRepair) {
            const bool stays = std::ranges::any_of(brokers, &BrokerPermission::keepsProblem);
            return {.headline = sentence(stays ? TR("Without the repair, %1 can be started too, but the problem stays.")
                                               : TR("Without the repair, %1 can be started too."),
                                         {within}),
                    .reason = assumptionsOf(brokers)};
        }
        return {.headline = sentence(TR("%1 can be started."), {leading}),
                .reason = followedBy(remarkOnLastingProblem(brokers), assumptionsOf(brokers))};
    case StartState::Unsafe:
        return {.headline = sentence(TR("Do not start %1 yet."), {within}), .reason = brokers.front()->reason()};
    case StartState::Unknown:
        return {.headline = sentence(TR("The start of %1 is not proven safe."), {within}),
                .reason = whatIsUnproven(brokers)};
    }
    return {};
}

/// Whether several brokers are held, and each lacks records that a peer has. The titles often name only one of them.
bool areAllHeldForLackingRecords(const Assessment& assessment)
{
    const StartPermission& permission = assessment.startPermission;
    const auto isHeldAndLacks = [&permission](const BrokerAtStart& broker) {
        const BrokerPermission* const own = broker.identity.broker ? permission.of(*broker.identity.broker) : nullptr;
        return own != nullptr && own->peers.state == StartState::Unsafe &&
               std::ranges::any_of(broker.replicas, &ReplicaAtStart::lacksAcknowledged);
    };
    const auto held = std::ranges::count(permission.brokers, StartState::Unsafe, &BrokerPermission::state);
    return held > 1 && assessment.startFacts &&
           std::ranges::count_if(assessment.startFacts->brokers, isHeldAndLacks) == held;
}

bool isAnythingWrongIn(const Assessment& assessment)
{
    // After a repair, no finding is left of the signs that segments were put back.
    const auto mayHavePutBack = [](const BrokerAtStart& broker) {
        return std::ranges::any_of(broker.replicas,
                                   [](const auto& each) { return each.mayBePutBackBelow.has_value(); });
    };
    return std::ranges::any_of(assessment.findings, isProblem) ||
           (assessment.startFacts && std::ranges::any_of(assessment.startFacts->brokers, mayHavePutBack)) ||
           assessment.startPermission.state() == StartState::Unsafe;
}

} // namespace

std::vector<Text> permissionSentences(const StartPermission& permission)
{
    std::vector<Text> sentences;
    for (const StartState state : {StartState::Unsafe, StartState::Unknown, StartState::Safe}) {
        if (const PermissionWords words = wordsOfState(permission, state); !words.headline.empty()) {
            sentences.push_back(followedBy(words.headline, words.reason));
        }
    }
    return sentences;
}

Text permissionHeadline(const StartPermission& permission)
{
    return wordsOfState(permission, permission.state()).headline;
}

Text objectionHeadlines(const StartPermission& permission)
{
    return followedBy(wordsOfState(permission, StartState::Unsafe).headline,
                      wordsOfState(permission, StartState::Unknown).headline);
}

StartPermission toldPermission(const Assessment& assessment)
{
    // The question whether the brokers were running has the objections itself, and allows no start.
    if (assessment.question != nullptr) {
        return {};
    }

    // Steps that repair one broker can need an intact one stopped too, and then say themselves when it starts. If all
    // are safe, a stop and the holds after it are only for the time of the repair.
    StartPermission told = assessment.startPermission;
    const auto keepsStopped = [](const Step& step) {
        return step.kind == StepSpec::Stop || step.kind == StepSpec::Hold;
    };
    const auto first = std::ranges::find_if(assessment.steps, keepsStopped);
    if (first != assessment.steps.end() && (first->kind == StepSpec::Hold || told.state() != StartState::Safe)) {
        std::erase_if(told.brokers, [](const BrokerPermission& each) { return each.state() == StartState::Safe; });
    }
    return told;
}

Text briefReasonOfHold(const Assessment& assessment)
{
    const Verdict& verdict = assessment.verdict;
    if (assessment.startPermission.state() != StartState::Unsafe) {
        return {};
    }
    if (verdict.startup.outcome == NextStartup::Outcome::WillNotStart) {
        return sentence(TR("Startup would fail."));
    }
    if (verdict.startup.outcome == NextStartup::Outcome::DirOffline) {
        return sentence(TR("A log directory would go offline."));
    }
    const bool lossLeads =
        !assessment.incidents.empty() && assessment.incidents.front().first.harm.kind == ProblemHarm::ImminentLoss;
    if (verdict.problem.severity != Severity::Loss && !lossLeads) {
        return {};
    }
    return sentence(areAllHeldForLackingRecords(assessment) ? TR("Each lacks records that a peer has.")
                                                            : TR("A start can lose records."));
}

std::vector<Text> shownPermission(const Assessment& assessment)
{
    const bool isAnythingWrong = isAnythingWrongIn(assessment);
    if (!isAnythingWrong && assessment.startFacts && assessment.startFacts->hasRepairedCopy) {
        return {sentence(kOnlyCopyWasRepaired)};
    }

    const bool isAllClear = !isAnythingWrong && assessment.verdict.complete && assessment.coverage.otherPartitions == 0;
    if (isAllClear || assessment.coverage.filtered) {
        return {};
    }

    StartPermission told = toldPermission(assessment);
    if (!permissionBelowSteps(assessment).empty()) {
        std::erase_if(told.brokers, [](const BrokerPermission& each) { return each.state() == StartState::Safe; });
    }
    std::vector<Text> sentences = permissionSentences(told);
    if (const Text brief = briefReasonOfHold(assessment); !brief.empty() && !sentences.empty()) {
        sentences.front() = followedBy(permissionHeadline(assessment.startPermission), brief);
    }
    return sentences;
}

Text permissionBelowSteps(const Assessment& assessment)
{
    if (assessment.steps.empty() || assessment.coverage.filtered || !isAnythingWrongIn(assessment)) {
        return {};
    }
    const bool hasRepair = std::ranges::count(assessment.steps, StepSpec::Repair, &Step::kind) > 0;
    const PermissionWords words = wordsOfState(toldPermission(assessment), StartState::Safe, hasRepair);
    return followedBy(words.headline, words.reason);
}

std::vector<Text> permissionAfterHeadline(const Assessment& assessment)
{
    return assessment.verdict.problem.severity ? shownPermission(assessment)
                                               : permissionSentences(assessment.startPermission);
}

} // namespace core
