#pragma once
// Reads a server.properties or the output of a tool into the evidence. A bad line never hides the others.

#include "core/case/case_evidence.h"

namespace core {

/// Whether the text has the output of kafka-configs.sh or kafka-topics.sh with --describe.
bool describesCluster(std::string_view text);

/// `file` has its source, its text, `describesCluster` and `named`.
void addSettingsFile(CaseEvidence& evidence, SettingsFile file);

} // namespace core
