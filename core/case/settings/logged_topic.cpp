// Four lines of a broker name a topic, and list its settings after the word "with":
//
//   Created log for partition orders-0 in /data/orders-0 with properties {cleanup.policy=compact}
//   Creating topic orders with configuration {retention.ms=60000} and initial partition assignment ...
//   Updating topic orders with new configuration ...
//   Processing override for entityPath: topics/orders with config: Map(retention.ms -> 60000)

#include "core/case/settings/logged_topic.h"

#include <algorithm>
#include <array>

#include "core/base/pieces.h"
#include "core/case/log_messages/logged_paths.h"

namespace core {

namespace {

constexpr std::string_view kCreatedLog = "Created log for partition ";
constexpr auto kWordsBeforeTopic =
    std::to_array<std::string_view>({kCreatedLog, "Updating topic ", "Creating topic ", "entityPath: topics/"});

/// The settings of a topic that the checks ask for. One that is missing here is never taken from a log.
constexpr auto kUsedTopicSettings = std::to_array<std::string_view>(
    {"cleanup.policy", "delete.retention.ms", "max.compaction.lag.ms", "max.message.bytes", "min.cleanable.dirty.ratio",
     "min.compaction.lag.ms", "min.insync.replicas", "retention.bytes", "retention.ms", "segment.bytes", "segment.ms"});

/// Adds a word to the value of a setting, and tells whether the value can go on. Of the settings that Seglens uses,
/// only cleanup.policy has a list of words.
bool addWordToValue(std::string& value, std::string_view word)
{
    constexpr std::size_t kLongestValue = 24; // any 64-bit number fits; it bounds what a garbled line leaves in memory
    const bool isPolicy = word == "compact" || word == "delete";
    if (value.empty()) {
        value = word.substr(0, kLongestValue);
    } else if (isPolicy && value.size() < kLongestValue) {
        value.append(",").append(word);
    }
    return isPolicy;
}

/// Returns the topic of the partition at the start of `text`; empty if there is none.
std::string topicOfPartitionAt(std::string_view text)
{
    const std::string partition = takePartition(text);
    return partition.substr(0, partition.rfind('-'));
}

/// Up to Kafka 2.8, the line about a new log lists the broker's defaults too, with arrows. A default would be taken for
/// the topic's own setting, although the broker's retention may have changed since. So such a list is only used if the
/// policy is "compact", to which retention does not matter. The comma and blank exclude "compact,delete".
bool isUsableListOfNewLog(std::string_view list)
{
    const bool hasDefaults = list.find(" -> ") != std::string_view::npos;
    return !hasDefaults || list.find("cleanup.policy -> compact, ") != std::string_view::npos;
}

} // namespace

/// The list is that of Java ("{a=1, b=2}") or of Scala ("Map(a -> 1, b -> 2)"), and a value may contain commas. So it
/// is split into words, and the words after the name of a used setting are its value.
std::map<std::string, std::string> loggedSettingsIn(std::string_view list)
{
    constexpr std::string_view kBrokerPrefix = "log.";
    std::map<std::string, std::string> settings;
    std::string* openValue = nullptr; // which the next word may belong to
    for (const std::string_view word : piecesOf(list, " ,={}()[]\"")) {
        if (word.empty() || word == "->") {
            continue;
        }
        const std::string_view name = word.starts_with(kBrokerPrefix) ? word.substr(kBrokerPrefix.size()) : word;
        if (std::ranges::count(kUsedTopicSettings, name) > 0) {
            openValue = &settings[std::string(name)];
            openValue->clear();
        } else if (openValue != nullptr && !addWordToValue(*openValue, word)) {
            openValue = nullptr;
        }
    }

    std::erase_if(settings, [](const auto& setting) {
        const auto& [name, value] = setting;
        return value.empty();
    });
    return settings;
}

std::optional<LoggedTopic> loggedTopicOf(std::string_view line)
{
    constexpr std::size_t kLongestTopic = 249; // Kafka's limit

    for (const std::string_view lead : kWordsBeforeTopic) {
        const std::size_t leadAt = line.find(lead);
        if (leadAt == std::string_view::npos) {
            continue;
        }
        const std::size_t nameAt = leadAt + lead.size();
        const std::size_t listAt = line.find(" with ", leadAt);
        // The list begins before the name only if the name is missing, as in "Creating topic with ...".
        if (listAt == std::string_view::npos || listAt < nameAt) {
            continue;
        }

        const std::string_view fromName = line.substr(nameAt);
        const std::string_view list = line.substr(listAt);
        const bool isNewLog = lead == kCreatedLog;
        std::string name =
            isNewLog ? topicOfPartitionAt(fromName) : std::string(fromName.substr(0, fromName.find(' ')));
        if (name.empty() || name.size() > kLongestTopic) {
            return std::nullopt;
        }
        if (isNewLog && !isUsableListOfNewLog(list)) {
            return std::nullopt;
        }
        return LoggedTopic{.name = std::move(name), .settings = loggedSettingsIn(list)};
    }
    return std::nullopt;
}

} // namespace core
