#pragma once
// Finds the settings of a broker and of its topics in the files that deploy them. A broker in a container gets its
// settings from variables, so its operator often has no server.properties to give.

#include <string_view>

#include "core/case/settings/settings_files.h"

namespace core {

/// Tells whether an environment file, a compose file, other YAML or JSON has a KafkaTopic resource or any setting
/// that Seglens uses.
bool hasDeployedSettings(std::string_view text);

/// Tells whether the text has a KafkaTopic resource or a KAFKA_* variable. Its keys then need not hold for all topics.
bool hasDeploymentSyntax(std::string_view text);

/// Adds the broker's settings as a server.properties, and those of KafkaTopic resources as the output of --describe. A
/// broker's setting to which two lines give different values belongs to several brokers, and is left out of it
/// (see `valuesByNode`). The caller has set `source`, `text` and `named`. Returns what could not be read.
std::vector<Error> addDeploymentFile(SettingsEvidence& evidence, SettingsFile file);

/// For a setting of `valuesByNode` that has no value for the broker at hand.
Text differingSettingNote(const SettingsFile& file, const std::string& name);

} // namespace core
