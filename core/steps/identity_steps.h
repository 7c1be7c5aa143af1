#pragma once
// The steps for a log directory without a usable meta.properties, with the values that the case shows.

#include "core/steps/step_facts.h"

namespace core {

/// Returns the lines of the lost or blank meta.properties that the finding is about. Empty for any other finding, and
/// if the case does not show both the node ID and the cluster ID.
std::vector<std::string> linesOfLostMetaProperties(const Case& subject, const Finding& finding);

/// Returns the command that formats the node of an empty log directory as a new one. Empty if the case shows that the
/// node has run before, or has the files of other nodes, whose check gives its own command.
Command commandToFormatNewNode(const Case& subject, const Finding& finding);

namespace give {
/// Write those lines, for each occurrence of the incident.
std::vector<Step> writeMetaProperties(const IncidentFacts& incident);
} // namespace give

namespace adjust {
/// Only for an incident with such a command. Adds it to the advice.
void appendFormatOfNewNode(const IncidentFacts& incident, std::vector<Step>& steps);
} // namespace adjust

} // namespace core
