#pragma once
// The settings of a broker that Seglens uses, and the wrong names under which people write them down. The readers of
// logs and settings files drop the other settings, and with them all secrets.

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace core {

/// Tells whether Seglens uses the broker's setting of this name.
bool isUsedSetting(std::string_view name);

/// Returns Kafka's default as a broker prints it, or null for a setting that Seglens does not use.
const char* defaultOfSetting(std::string_view name);

/// Returns a value that a broker printed as one would write it: without the brackets of a list, and empty for "null".
std::string_view bareValue(std::string_view value);

/// Returns the directories that a node with these settings opens: those of log.dirs, or else log.dir, and its
/// metadata.log.dir. The paths have forward slashes, and none at their end.
std::vector<std::string> configuredDirsIn(const std::map<std::string, std::string>& values);

/// Whether one of the sample files in Kafka's config folder has this log dir.
bool isLogDirOfSample(std::string_view path);

/// Returns the setting that was meant by a name that brokers ignore, such as a misspelt one or a topic's. For any other
/// name, the result is empty.
std::string_view settingMeantBy(std::string_view name);

/// Turns "LOG_DIRS" and "log-dirs" into "log.dirs".
std::string dottedSettingName(std::string_view name);

} // namespace core
