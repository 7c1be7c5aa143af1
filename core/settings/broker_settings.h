#pragma once
// The settings of a broker that Seglens uses, and the forms in which people write them down. No other setting is kept,
// so no secret is.

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace core {

/// Kafka's default as a broker prints it; null for a setting that Seglens does not use.
const char* defaultOfSetting(std::string_view name);

/// Without the brackets of a printed list, and empty for null.
std::string_view bareValue(std::string_view value);

/// The setting that was meant by a name that brokers ignore, such as a misspelt one or a topic's; empty for any other.
std::string_view settingMeantBy(std::string_view name);

/// The KAFKA_* variables of an environment file, a compose file or a pod, and the settings in other YAML, as properties
/// on the same lines. Those with several values belong to different brokers and are left out. Empty if there is none.
std::string propertiesInDeployment(std::string_view text);

struct LoggedTopic {
    std::string name;
    std::map<std::string, std::string> settings; // its own, as far as Seglens uses them
};
/// From the line that a broker logs when a topic is created or changed; nothing if it does not list just those.
std::optional<LoggedTopic> loggedTopicOf(std::string_view line);

} // namespace core
