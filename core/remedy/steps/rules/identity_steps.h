#pragma once
// The steps for a log directory without a usable meta.properties, with the values that the case shows.

#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// Whether the finding is about a meta.properties of which no value is left.
bool isMetaPropertiesLost(const Case& subject, const Finding& finding);

/// Returns the lines of the lost or blank meta.properties that the finding is about. Empty for any other finding, and
/// if the case does not show both the node ID and the cluster ID.
std::vector<std::string> linesOfLostMetaProperties(const Case& subject, const Finding& finding);

namespace give {
/// Write those lines, for each occurrence of the incident.
Actions writeMetaProperties(const IncidentFacts& incident);
/// Says where to find the values that the case does not show.
Actions findIdentity(const IncidentFacts& incident);
Actions makeIdentityReadable(const IncidentFacts& incident);
/// The catalogue takes an empty log directory for a lost disk. If nothing shows that its node has ever run, format it.
Actions formatOfNewNode(const IncidentFacts& incident);
} // namespace give

} // namespace core
