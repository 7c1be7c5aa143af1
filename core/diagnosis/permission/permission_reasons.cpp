#include "core/diagnosis/permission/permission_reasons.h"

#include <algorithm>

#include "core/base/paragraph.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"

namespace core {

Text reasonOfFinding(const Finding& finding)
{
    // A note has no consequence for a title.
    if (!isProblem(finding)) {
        return finding.sentence;
    }
    if (finding.cost.records > 0 && !stopsStartup(finding.effect) && !isAmong(finding.id, kTopicsVanish)) {
        return {recoveryDiscardPattern(DiscardCause::Recovery, finding.cost.isUpperBound),
                {arg::path(lastName(finding.partition()))},
                static_cast<std::int64_t>(std::min<std::uint64_t>(finding.cost.records, INT64_MAX))};
    }
    return titleOfSoleFinding(finding);
}

Text reasonOfDoubt(const Finding& finding)
{
    if (finding.has(Trait::Logged)) {
        return sentence(TR("The files can be loaded, but the failure in the server log can recur until "
                           "its cause is fixed."));
    }
    if (finding.assumes.oneBroker) {
        return sentence(TR("Startup fails if log.dirs lists these directories together."));
    }
    if (finding.has(Trait::LimitsCoverage)) { // it is no problem, and has no steps
        return sentence(TR("The check is incomplete (%1)."), {findingTitle(finding)});
    }
    if (finding.effect == BrokerEffect::MakesWorse && !finding.partition().empty()) {
        return followedBy(sentence(TR("A start can make the problem in %1 worse, so repair it first."),
                                   {arg::path(lastName(finding.partition()))}),
                          finding.broker);
    }
    return sentence(TR("A problem can cost records (%1). Follow the steps of the check first."),
                    {findingTitle(finding)});
}

Text reasonOfAbsence(const ReplicaAtStart& replica)
{
    return sentence(TR("%1 is not here, and may start empty. Check all log directories of all brokers."),
                    {arg::path(replica.partition)});
}

Text reasonOfPutBackSegments(const ReplicaAtStart& replica)
{
    return sentence(TR("As a follower, the replica of %1 deletes the segments that were put back."),
                    {arg::path(replica.partition)});
}

Text reasonOfPutBackSigns(const ReplicaAtStart& replica)
{
    return sentence(TR("The segments of %1 below offset %2 may have been put back by hand, and a "
                       "follower can delete those. Export them first, or check all nodes together."),
                    {arg::path(replica.partition), *replica.mayBePutBackBelow});
}

Text reasonOfLostTombstones(const ReplicaAtStart& replica)
{
    return sentence(TR("Repair %1 first. Log recovery can truncate tombstones that the other replicas "
                       "no longer have, and deleted keys then return."),
                    {arg::path(replica.partition)});
}

Text reasonOfDivergence(const ReplicaAtStart& replica)
{
    return sentence(TR("The replica of %1 has diverged, and would truncate acknowledged records."),
                    {arg::path(replica.partition)});
}

Text reasonOfOwnTails(const BrokerAtStart& broker)
{
    std::int64_t records = 0;
    std::set<std::string> partitions;
    for (const ReplicaAtStart& replica : broker.replicas) {
        if (replica.recordsOfOwnTail > 0) {
            records += std::min(replica.recordsOfOwnTail, INT64_MAX - records);
            partitions.insert(replica.partition);
        }
    }
    if (partitions.empty()) {
        return {};
    }

    const std::optional<std::int32_t>& node = broker.identity.node;
    const Text name = node ? nodesPhrase({*node}) : sentence(TR("the broker"));
    return {{TR_N("Starting %1 discards %n records of %2 that may have been acknowledged."),
             "Starting %1 discards %n record of %2 that may have been acknowledged."},
            {name, partitionDirsPhrase(partitions)},
            records};
}

Text reasonOfUnprovenReplica(const ReplicaAtStart& replica, StartState state)
{
    const TextArg partition = arg::path(replica.partition);
    if (state == StartState::Unsafe) {
        return sentence(replica.isAbsent
                            ? TR("%1 would start empty. If that replica is elected, it erases the others.")
                            : TR("The replica of %1 lacks records. If it is elected, the others discard them."),
                        {partition});
    }
    if (replica.hasRestorableHoles) {
        return sentence(TR("Repair %1 first, or a corrupt leader can truncate the others."), {partition});
    }
    if (replica.reliesOnLaterLeader) {
        return sentence(TR("%1 lacks records, which are safe only while its leader in the --describe "
                           "output runs. No file shows that it still does."),
                        {partition});
    }
    if (replica.hasOtherLeader) {
        return sentence(TR("After a forced election, %1 can lose records that only this broker has. "
                           "Check the files of all nodes together."),
                        {partition});
    }
    if (replica.lacksAcknowledged) {
        return sentence(TR("%1 lags, and truncates the others if elected. Add the output of kafka-topics --describe."),
                        {partition});
    }
    return sentence(TR("An election can truncate replicas that were not compared. Check the files of all "
                       "nodes together."));
}

Text reasonOfUnknownAssignments()
{
    return sentence(TR("An election can truncate replicas on other brokers, if any. "
                       "The output of kafka-topics --describe can rule that out."));
}

Text evidenceNotGiven(const StartFacts& facts)
{
    const auto hasSettings = [](const BrokerAtStart& each) { return each.evidence.hasSettings; };
    Text settings;
    if (std::ranges::none_of(facts.brokers, hasSettings)) {
        settings = sentence(TR("settings"));
    } else if (!std::ranges::all_of(facts.brokers, hasSettings) ||
               !std::ranges::all_of(facts.brokers, &BrokerAtStart::hasSettingsOfVoters)) {
        settings = sentence(TR("settings of some nodes"));
    }

    const auto hasServerLog = [](const BrokerAtStart& each) { return each.evidence.hasServerLog; };
    Text logs;
    if (std::ranges::none_of(facts.brokers, hasServerLog)) {
        logs = sentence(TR("server logs"));
    } else if (!std::ranges::all_of(facts.brokers, hasServerLog)) {
        logs = sentence(TR("server logs of some nodes"));
    }

    if (!settings.empty() && !logs.empty()) {
        return sentence(TR("The %1 and the %2 were not given, and could forbid a start."), {settings, logs});
    }
    const Text& lacking = settings.empty() ? logs : settings;
    return lacking.empty() ? Text() : sentence(TR("The %1 were not given, and could forbid a start."), {lacking});
}

Text assumptionOfSafeStart(const BrokerAtStart& broker)
{
    if (broker.assumesAllBrokers) {
        return sentence(TR("This assumes that the cluster has no other broker."));
    }

    // The output of --describe has no leader epochs, so it cannot show that a replica has diverged.
    const auto restsOnLeader = [](const ReplicaAtStart& each) { return each.hasOtherLeader && !each.wasCompared; };
    if (std::ranges::any_of(broker.replicas, restsOnLeader)) {
        return sentence(
            TR("This assumes that the other leaders keep running, and that nobody has forced an unclean election."));
    }
    return {};
}

} // namespace core
