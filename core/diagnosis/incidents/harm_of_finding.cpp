#include "core/diagnosis/incidents/harm_of_finding.h"

#include <algorithm>
#include <array>

#include "core/base/kafka_names.h"
#include "core/broker/fetch/effect_text.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/harm_sets.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/io/path.h"

namespace core {

namespace {

bool isLossOrWorse(const Finding& finding)
{
    return isAtLeast(finding.severity, Severity::Loss);
}

bool isSignOfOutage(const Finding& finding)
{
    return isAtLeast(finding.severity, Severity::Offline) || finding.has(Trait::ReadError);
}

bool isDiscardedByRecovery(const Finding& finding)
{
    return finding.cost.records > 0 && finding.cost.avoidable;
}

bool isDestroyedOnceBelieved(const Finding& finding)
{
    // The broker also makes a corrupt log worse, but the records in the corrupt bytes are gone before that.
    const bool isMadeWorse = finding.effect == BrokerEffect::MakesWorse && !finding.has(Trait::CorruptLog);
    return finding.severity == Severity::Loss && (isMadeWorse || isAmong(finding.id, kMisleadsBroker));
}

/// Whether consumers only get stuck. Those that can also miss records get wrong results, which nobody notices.
bool stopsConsumers(const Finding& finding)
{
    // Damage that a follower fetches again is milder, and reaches no consumer.
    if (!isAtLeast(finding.severity, Severity::Wrong)) {
        return false;
    }

    const bool isOnOneReplica = finding.has(Trait::Replicas) && finding.titleFrom != nullptr &&
                                std::string_view(finding.titleFrom->variant) == "corrupt";
    if (finding.has(Trait::CorruptLog) || isAmong(finding.id, kUndecodableBatches) || isOnOneReplica) {
        const FetchEffect* const first = finding.consumers != nullptr ? effectOnArrival(*finding.consumers) : nullptr;
        return first == nullptr || first->kind != FetchEffect::Kind::Skips;
    }
    if (finding.consumers == nullptr || finding.repair.verb == RepairVerb::DropRepeats) {
        return false;
    }

    const auto isStop = [](const FetchEffect& each) {
        using Kind = FetchEffect::Kind;
        return each.kind == Kind::Stops || each.kind == Kind::Fails || each.kind == Kind::Stalls ||
               each.kind == Kind::Derails;
    };
    const std::vector<FetchEffect>& effects = finding.consumers->ranges;
    return std::ranges::any_of(effects, isStop) && std::ranges::none_of(effects, &FetchEffect::missesRecords);
}

/// By the variant that gives its title, which is mostly that of a line in a server log.
bool saysThatClientsStop(const Finding& finding)
{
    constexpr auto kVariants = std::to_array<std::string_view>(
        {"unavailable", "writes", "group-writes", "reads", "replication", "blocks-writes"});
    return finding.titleFrom != nullptr && std::ranges::count(kVariants, finding.titleFrom->variant) > 0;
}

struct HarmRule {
    const char* name; // only for the reader
    bool (*applies)(const Finding&);
    ProblemHarm harm;
};

/// The first rule that applies decides.
const HarmRule kHarmRules[] = {
    {"a stop closes deleted files", [](const Finding& f) { return f.has(Trait::MayBeHeldOpen); },
     ProblemHarm::ImminentLoss},

    {"a start loses topics", endangersWholeTopics, ProblemHarm::ImminentLoss},

    {"an election discards records",
     [](const Finding& f) {
         return f.severity == Severity::Loss && f.has(Trait::DiscardsIfElected | Trait::DiscardsOwnRecords |
                                                      Trait::SpreadsIfLeader | Trait::StopsAllReplicas);
     },
     ProblemHarm::ImminentLoss},

    // A broker that fails to start discards nothing yet.
    {"the broker or its disk fails", isSignOfOutage, ProblemHarm::Outage},

    {"the next startup discards intact records",
     [](const Finding& f) { return isDiscardedByRecovery(f) && !f.isLossDeferred; }, ProblemHarm::ImminentLoss},

    {"the next startup believes a wrong file",
     [](const Finding& f) { return isDestroyedOnceBelieved(f) && !f.isLossDeferred; }, ProblemHarm::ImminentLoss},

    {"not even the startup fits on the disk", lacksRoomToStart, ProblemHarm::Outage},

    {"records are missing or overwritten",
     [](const Finding& f) {
         return isLossOrWorse(f) && (f.has(Trait::MissingRecords) || isAmong(f.id, kDestroyedBytes));
     },
     ProblemHarm::Lost},

    {"corruption that is a loss whatever the broker does",
     [](const Finding& f) { return isLossOrWorse(f) && f.has(Trait::CorruptLog) && !isDiscardedByRecovery(f); },
     ProblemHarm::Lost},

    {"consumers stop at it", stopsConsumers, ProblemHarm::Blocked},

    {"clients cannot go on", [](const Finding& f) { return isAmong(f.id, kStopsClients) || saysThatClientsStop(f); },
     ProblemHarm::Blocked},

    {"until a crash, consumers pass over it or get wrong offsets",
     [](const Finding& f) {
         return isDiscardedByRecovery(f) && (f.has(Trait::CorruptLog) || isAmong(f.id, kOffsetsOutOfOrder));
     },
     ProblemHarm::WrongResults},

    {"the loss takes a crash or time", [](const Finding& f) { return f.isLossDeferred; }, ProblemHarm::RiskOfLoss},

    {"any other loss", isLossOrWorse, ProblemHarm::Lost},

    {"an election, a setting or a full disk can cost records",
     [](const Finding& f) { return isAmong(f.id, kCanLoseRecordsLater); }, ProblemHarm::RiskOfLoss},

    {"any other wrong result", [](const Finding& f) { return f.severity == Severity::Wrong; },
     ProblemHarm::WrongResults},
};

std::int64_t missingRecordsOf(const Finding& finding)
{
    for (const char* const key : {"missingOffsets", "lostOffsets"}) {
        if (const std::optional<TextArg> count = finding.evidence.find(key)) {
            return count->number;
        }
    }
    // The title of a finding about missing records counts those.
    return finding.has(Trait::MissingRecords) ? finding.facts.find(kPluralFact).value_or(TextArg()).number : 0;
}

std::int64_t recordsThatSuffer(ProblemHarm harm, const Finding& finding)
{
    if (harm == ProblemHarm::WrongResults && finding.consumers != nullptr) {
        return finding.consumers->total(FetchEffect::Kind::Skips).value_or(FetchEffect()).records;
    }
    if (!costsRecords(harm)) {
        return 0;
    }

    const auto byRecovery = static_cast<std::int64_t>(std::min<std::uint64_t>(finding.cost.records, INT64_MAX));
    const std::int64_t discarded = std::max(byRecovery, discardedByElection(finding));
    const std::int64_t missing = std::max<std::int64_t>(missingRecordsOf(finding), 0);
    if (harm == ProblemHarm::Lost) {
        return missing > 0 ? missing : discarded;
    }
    return discarded > 0 ? discarded : missing;
}

} // namespace

WeighedHarm harmOfProblem(const Finding& problem)
{
    if (problem.storedHarm) {
        return *problem.storedHarm;
    }
    const auto* const rule =
        std::ranges::find_if(kHarmRules, [&](const HarmRule& each) { return each.applies(problem); });
    const ProblemHarm harm = rule != std::end(kHarmRules) ? rule->harm : ProblemHarm::Other;
    return {.kind = harm, .records = recordsThatSuffer(harm, problem)};
}

std::int64_t discardedByElection(const Finding& finding)
{
    // The count in the title of such a finding is the number of discarded records.
    const std::optional<TextArg> records = finding.facts.find(kPluralFact);
    return records && finding.has(Trait::DiscardsIfElected | Trait::DiscardsOwnRecords) ? records->number : 0;
}

bool endangersWholeTopics(const Finding& problem)
{
    const bool isOfMetadata =
        isAmong(problem.id, kWrongClusterMetadata) || lastName(problem.partition()) == kClusterMetadataDir;
    const bool isRolledBack = problem.severity == Severity::Loss && problem.has(Trait::Replicas);
    const bool isMadeWorse = problem.effect == BrokerEffect::MakesWorse && !problem.isLossDeferred;
    return isLossOrWorse(problem) &&
           (problem.evidence.find("erasingNode") || (isOfMetadata && (isMadeWorse || isRolledBack)));
}

} // namespace core
