#include "core/remedy/steps/rules/zookeeper_steps.h"

#include <numeric>

#include "core/diagnosis/adoption/zookeeper_data.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/remedy/steps/procedure/wording.h"
#include "core/remedy/steps/rules/step_parts.h"

namespace core {

Actions give::rebuildZooKeeperData(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();

    // The controller reads the topics only when it starts, so the brokers whose logs were not given stay stopped too.
    Action stop{.kind = StepSpec::Stop, .brokers = std::vector<std::size_t>(ofCase.subject().brokers().size())};
    std::iota(stop.brokers.begin(), stop.brokers.end(), std::size_t{0});

    const Text restore = sentence(
        TR("Correct a wrong zookeeper.connect, or restore ZooKeeper's dataDir and dataLogDir from a backup. If "
           "either is possible, go on with the startup. Do not edit meta.properties or create the topics again."));
    if (showsFurtherBrokers(ofCase.subject())) {
        const Text ask =
            sentence(TR("Otherwise keep all brokers stopped, and check again with the server logs and log directories "
                        "of all of them, to get the commands that rebuild ZooKeeper's data."));
        const Text reason = sentence(TR("These files show that the cluster has more brokers than were given. If their "
                                        "files are gone, see seglens explain adoption."));
        return {std::move(stop),
                {.advice = restore},
                {.advice = ask, .caveats = {caveat::Quoted{reason}}, .role = StepRole::AsksForCheck}};
    }

    const std::optional<ZooKeeperRebuild> rebuild = zooKeeperRebuildOf(ofCase.subject(), ofCase.context());
    if (!rebuild) {
        return incident.hasCatalogueSteps() ? give::catalogueSteps(incident) : give::advice(incident);
    }

    const Text write =
        sentence(TR("Otherwise write the topics, cluster ID and used producer IDs of %1 into a file. If the cluster "
                    "has other brokers, check again with all of them instead."),
                 {nodesPhrase(rebuild->nodes)});
    const Text load = sentence(
        TR("Load that file into ZooKeeper. ZOOKEEPER_CONNECT is the value of zookeeper.connect. If ZooKeeper has "
           "any broker or topic, the command fails and changes nothing; then see seglens explain adoption."));
    const Text start = sentence(TR("Start the brokers, and restart their clients."));
    const Text settings =
        sentence(TR("If you have loaded the file, set the retention and other settings of the topics, "
                    "the ACLs, quotas and users again. Until then, retention is turned off."));
    return {std::move(stop),
            {.advice = restore},
            withCommand({.advice = write, .role = StepRole::AsksForCheck}, Command::script(rebuild->write)),
            withCommand({.advice = load}, rebuild->load),
            {.advice = start, .kind = StepSpec::Start},
            {.advice = settings, .needsCluster = true}};
}

} // namespace core
