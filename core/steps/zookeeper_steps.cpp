#include "core/steps/zookeeper_steps.h"

#include <numeric>

#include "core/health/adoption/zookeeper_data.h"
#include "core/health/replicas/replica_phrases.h"
#include "core/steps/step_parts.h"

namespace core {

std::vector<Step> give::rebuildZooKeeperData(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();

    // The controller reads the topics only when it starts, so the brokers whose logs were not given stay stopped too.
    Step stop{.kind = StepSpec::Stop, .brokers = std::vector<std::size_t>(ofCase.subject().brokers().size())};
    std::iota(stop.brokers.begin(), stop.brokers.end(), std::size_t{0});

    const Text restore = sentence(CORE_TEXT(
        "core",
        "If zookeeper.connect is wrong, correct it. If ZooKeeper's dataDir and dataLogDir have a backup, restore it. "
        "In both cases, go on with the startup. Do not edit meta.properties or create the topics again."));
    if (showsFurtherBrokers(ofCase.subject())) {
        const Text ask = sentence(CORE_TEXT(
            "core", "Otherwise keep all brokers stopped, and check again with the server logs and log directories of "
                    "all of them, to get the commands that rebuild ZooKeeper's data. These files show that the cluster "
                    "has more brokers than were given. If their files are gone, see seglens explain adoption."));
        return {std::move(stop), {.text = restore}, {.text = ask, .role = StepRole::AsksForCheck}};
    }

    const std::optional<ZooKeeperRebuild> rebuild = zooKeeperRebuildOf(ofCase.subject(), ofCase.context());
    if (!rebuild) {
        return incident.hasCatalogueSteps() ? give::catalogueSteps(incident) : give::advice(incident);
    }

    const Text write = sentence(
        CORE_TEXT("core",
                  "Otherwise write the topics, the cluster ID and the used producer IDs into a file. This command is "
                  "made from the files of %1. If the cluster has other brokers, check again with all of them instead."),
        {arg::text(nodesPhrase(rebuild->nodes))});
    const Text load = sentence(CORE_TEXT(
        "core", "Load that file into ZooKeeper. ZOOKEEPER_CONNECT is the value of zookeeper.connect. If ZooKeeper has "
                "any broker or topic, the command fails and changes nothing; then see seglens explain adoption."));
    const Text start = sentence(CORE_TEXT("core", "Start the brokers, and restart their clients."));
    const Text settings =
        sentence(CORE_TEXT("core", "If you have loaded the file, set the retention and other settings of the topics, "
                                   "the ACLs, quotas and users again. Until then, retention is turned off."));
    return {std::move(stop),
            {.text = restore},
            withCommand({.text = write, .role = StepRole::AsksForCheck}, Command::script(rebuild->write)),
            withCommand({.text = load}, rebuild->load),
            {.text = start, .kind = StepSpec::Start},
            {.text = settings, .needsCluster = true}};
}

} // namespace core
