#pragma once
// The permission to start in words. Every command, the report and the window show these sentences.

#include "core/health/model/start_permission.h"

namespace core {

struct Assessment;

/// Returns one text for each state that a broker has, the worst first: "Do not start broker 2 yet. ...", "Starting
/// broker 3 is not proven safe. ..." and "Broker 1 can be started."
std::vector<Text> permissionSentences(const StartPermission& permission);

/// Returns those of them that an answer about the whole case shows. Empty for a fully read case without a problem.
std::vector<Text> shownPermission(const Assessment& assessment);

} // namespace core
