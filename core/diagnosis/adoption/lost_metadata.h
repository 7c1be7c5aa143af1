#pragma once
// Brokers whose next start, or last one, uses KRaft metadata that knows none of their partitions, although the right
// metadata still exists (the manual's adoption.md). They need no adoption, only the way back to that metadata.
// In the commands of the steps, paths below `workingDir` are relative to it.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding_draft.h"

namespace core {

/// Runs both checks below on the nodes in view.
std::vector<Finding> checkLostMetadata(const Case& kafkaCase, const std::string& workingDir, const RunContext& context);

/// Finds out whether a broker from ZooKeeper mode was given KRaft settings without a migration. Its metadata is then
/// still in ZooKeeper. Defined in switch_to_kraft.cpp.
std::optional<Finding> checkSwitchToKraft(const Case& kafkaCase, const Broker& broker, const std::string& workingDir,
                                          const RunContext& context);

/// Finds controllers that began a new metadata log while brokers still have a copy of the old one. Each of those nodes
/// gets a finding. Defined in emptied_controllers.cpp.
std::vector<Finding> checkEmptiedControllers(const Case& kafkaCase, const std::string& workingDir);

/// Begins the finding that both checks make, for a node that is in view and has an ID. `count` is the number of
/// partitions or topics that the variant's text speaks of.
FindingDraft draftMetadataReset(const Case& kafkaCase, const Broker& node, const char* variant, std::int64_t count);

} // namespace core
