#pragma once
// Settings in use, and who told them, in output (cli.md 3).

#include <string>
#include <vector>

#include "core/report/text/json_writer.h"
#include "core/storage/settings/settings.h"

namespace core {

const char* settingSourceName(SettingSource source); // "default", "cluster-metadata", "given"

/// Those that are not Kafka's defaults.
std::vector<SettingValue> toldSettings(const Settings& settings);

/// An array: {"name", "value", "source"}.
void writeSettings(JsonWriter& json, const std::vector<SettingValue>& settings);

} // namespace core
