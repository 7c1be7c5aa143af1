#pragma once
// Reads the settings of a topic from a line of a server log. In ZooKeeper mode the log dirs do not have them, so this
// may be the only sign that a topic is compacted.

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace core {

/// A topic with the settings that were set for it.
struct LoggedTopic {
    std::string name;
    std::map<std::string, std::string> settings; // its own, as far as Seglens uses them
};

/// Reads the line that a broker logs when a topic is created or changed. Returns nothing for any other line, and for
/// one in which the topic's own settings cannot be told from the broker's defaults.
std::optional<LoggedTopic> loggedTopicOf(std::string_view line);

/// Reads the list of settings in such a line, or in one about a broker. A broker's log.retention.ms and the like are
/// returned under the topic's names.
std::map<std::string, std::string> loggedSettingsIn(std::string_view list);

} // namespace core
