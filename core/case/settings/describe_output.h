#pragma once
// Reads the output of kafka-configs.sh and kafka-topics.sh with --describe. In ZooKeeper mode, the log dirs show
// neither the settings of a topic nor where its replicas are, so this is how Seglens learns them.

#include "core/case/settings/settings_files.h"

namespace core {

/// Tells whether any line of the text is from one of the two tools.
bool isDescribeOutput(std::string_view text);

/// Adds the file, and the partitions that it describes. The caller has set `source`, `text` and `named`. Returns what
/// could not be read; the file is added all the same.
std::vector<Error> addDescribeOutput(SettingsEvidence& evidence, SettingsFile file);

} // namespace core
