#pragma once
// A log dir that Kafka shares with another program: the commands that give Kafka a subdirectory.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// Adds them to a finding about a directory that must stay where it is.
void offerOwnDirectory(Finding& finding, const Case& subject, const std::string& workingDir);

} // namespace core
