#include "core/diagnosis/adoption/lost_metadata.h"

#include <algorithm>

#include "core/diagnosis/catalogue/node_id_settings.h"

namespace core {

std::vector<Finding> checkLostMetadata(const Case& kafkaCase, const std::string& workingDir, const RunContext& context)
{
    const RunContext quiet = context.withoutProgress();

    std::vector<Finding> findings;
    for (const Broker& broker : kafkaCase.brokers()) {
        // `kraft` is also false without a meta.properties, so only a node ID shows that the files are from ZooKeeper
        // mode.
        const bool isFromZooKeeperMode = broker.nodeId && !broker.kraft;
        // A broker with a successor has begun anew in another log dir, as a new container can, so these files will not
        // be started again.
        if (!broker.inView || !isFromZooKeeperMode || broker.successor) {
            continue;
        }
        if (std::optional<Finding> finding = checkSwitchToKraft(kafkaCase, broker, workingDir, quiet)) {
            findings.push_back(std::move(*finding));
        }
    }

    std::ranges::move(checkEmptiedControllers(kafkaCase, workingDir), std::back_inserter(findings));
    return findings;
}

FindingDraft draftMetadataReset(const Case& kafkaCase, const Broker& node, const char* variant, std::int64_t count)
{
    // The finding is about the whole node, so it is shown at the first of its log dirs that the user asked about.
    const auto isInView = [&](std::size_t logDir) { return kafkaCase.logDirs()[logDir].isInView(); };

    FindingDraft finding("kraft-metadata-reset", Severity::Loss);
    finding.logDir = static_cast<std::uint32_t>(*std::ranges::find_if(node.logDirs, isInView));
    finding.variant(variant).plural(count).fact("node", *node.nodeId);
    finding.phrase("brokerId", nodeIdSettings(*node.nodeId, /*kraft=*/false)); // for the way back to ZooKeeper mode
    return finding;
}

} // namespace core
