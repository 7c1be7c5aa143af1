#pragma once
// What goes wrong when a new cluster starts on old partitions (adoption.md, section 3), and the steps that prevent it.

#include "core/diagnosis/adoption/adoption.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

struct AdoptionChecked {
    std::vector<Finding> findings; // one for each problem and log dir, the obstacles first
    std::optional<Text> obstacle;  // the first reason why `place --adopt` must not copy the old files yet
};

/// Checks how far the adoption has come. In the commands of the steps, paths below `workingDir` are relative to it.
AdoptionChecked checkAdoption(const Case& kafkaCase, const Adoption& adoption, const std::string& workingDir,
                              const RunContext& context);

/// Proposes an ID for the new cluster. It differs from the old one, which keeps a forgotten old node out.
std::string proposeClusterId(std::string oldId);

/// Gives a finding about lost metadata the first steps of an adoption, for which no new cluster exists yet. Changes
/// nothing if the finding is of another kind, or if a node of the case still has the metadata.
void offerAdoption(Finding& finding, const Case& kafkaCase, const std::string& workingDir);

} // namespace core
