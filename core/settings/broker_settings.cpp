#include "core/settings/broker_settings.h"

#include <algorithm>
#include <array>
#include <map>
#include <vector>

#include "core/base/pieces.h"
#include "core/server_log/messages/log_messages.h"

namespace core {

namespace {

struct UsedSetting {
    std::string_view name;
    const char* standard;
};

constexpr auto kUsedSettings = std::to_array<UsedSetting>({
    {"advertised.listeners", "null"},
    {"broker.id", "-1"},
    {"controller.quorum.voters", "[]"},
    {"default.replication.factor", "1"},
    {"delete.topic.enable", "true"},
    {"listeners", "null"},
    {"log.cleaner.enable", "true"},
    {"log.cleaner.min.cleanable.ratio", "0.5"},
    {"log.cleaner.min.compaction.lag.ms", "0"},
    {"log.cleaner.threads", "1"},
    {"log.cleanup.policy", "[delete]"},
    {"log.dir", "/tmp/kafka-logs"},
    {"log.dirs", "null"},
    {"log.index.interval.bytes", "4096"},
    {"log.index.size.max.bytes", "10485760"},
    {"log.retention.bytes", "-1"},
    {"log.retention.check.interval.ms", "300000"},
    {"log.retention.hours", "168"},
    {"log.retention.minutes", "null"},
    {"log.retention.ms", "null"},
    {"log.roll.hours", "168"},
    {"log.roll.ms", "null"},
    {"log.segment.bytes", "1073741824"},
    {"log.segment.delete.delay.ms", "60000"},
    {"message.max.bytes", "1048588"},
    {"metadata.log.dir", "null"},
    {"min.insync.replicas", "1"},
    {"node.id", "-1"},
    {"offsets.retention.minutes", "10080"},
    {"offsets.topic.replication.factor", "3"},
    {"process.roles", "[]"},
    {"transaction.max.timeout.ms", "900000"},
    {"transaction.state.log.min.isr", "2"},
    {"transaction.state.log.replication.factor", "3"},
    {"unclean.leader.election.enable", "false"},
});

struct MistakenName {
    std::string_view written;
    std::string_view meant;
};

constexpr auto kMistakenNames = std::to_array<MistakenName>({
    {"cleanup.policy", "log.cleanup.policy"},
    {"log.cleaner.policy", "log.cleanup.policy"},
    {"log.retention.days", "log.retention.hours"},
    {"log.retention.mins", "log.retention.minutes"},
    {"log.retention.seconds", "log.retention.ms"},
    {"log.retention.size", "log.retention.bytes"},
    {"log.segment.ms", "log.roll.ms"},
    {"logs.dir", "log.dirs"},
    {"logs.dirs", "log.dirs"},
    {"max.message.bytes", "message.max.bytes"},
    {"min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio"},
    {"retention.bytes", "log.retention.bytes"},
    {"retention.ms", "log.retention.ms"},
    {"segment.bytes", "log.segment.bytes"},
    {"segment.ms", "log.roll.ms"},
});

std::string dottedName(std::string_view name)
{
    std::string dotted(name);
    std::ranges::transform(dotted, dotted.begin(), [](char c) {
        return c == '_' || c == '-' ? '.' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    });
    return dotted;
}

/// The same for "delete.topic.enable" and "DELETE_TOPICS_ENABLED".
std::string stemsOf(std::string_view name)
{
    const std::string dotted = dottedName(name);
    std::string stems;
    for (const std::string_view word : piecesOf(dotted, ".")) {
        stems += word.substr(0, word.find_last_not_of("sd") + 1);
    }
    return stems;
}

/// A command line goes on with other variables, and those can be secrets. A list may have blanks after its commas.
std::string_view firstValueIn(std::string_view text)
{
    std::size_t end = text.find_first_of(" \t\"';");
    while (end != std::string_view::npos && end > 0 && text[end] == ' ' && text[end - 1] == ',') {
        end = text.find_first_of(" \t\"';", end + 1);
    }
    return text.substr(0, end);
}

std::string_view unquoted(std::string_view text)
{
    constexpr std::string_view kAround = " \t\r\"'\\";
    text.remove_prefix(std::min(text.find_first_not_of(kAround), text.size()));
    return text.substr(0, text.find_last_not_of(kAround) + 1);
}

/// Empty unless it stands for a setting that Seglens uses, or for a mistaken name of one.
std::string settingOfKey(std::string_view key)
{
    for (const std::string_view prefix : {"KAFKA_CFG_", "KAFKA_"}) {
        if (key.starts_with(prefix)) {
            const std::string name = dottedName(key.substr(prefix.size()));
            return defaultOfSetting(name) != nullptr || !settingMeantBy(name).empty() ? name : "";
        }
    }
    return std::string(defaultOfSetting(key) != nullptr && key.find('.') != std::string_view::npos ? key : "");
}

constexpr auto kUsedOfTopic = std::to_array<std::string_view>(
    {"cleanup.policy", "delete.retention.ms", "max.compaction.lag.ms", "max.message.bytes", "min.cleanable.dirty.ratio",
     "min.compaction.lag.ms", "min.insync.replicas", "retention.bytes", "retention.ms", "segment.bytes", "segment.ms"});

/// The list is that of Java ("{a=1, b=2}") or of Scala ("Map(a -> 1, b -> 2)"), and a value may contain commas.
std::map<std::string, std::string> topicSettingsIn(std::string_view list)
{
    std::map<std::string, std::string> settings;
    std::string* value = nullptr;
    for (const std::string_view word : piecesOf(list, " ,={}()[]\"")) {
        const bool isPolicy = word == "compact" || word == "delete";
        if (std::ranges::count(kUsedOfTopic, word) > 0) {
            value = &(settings[std::string(word)] = {});
        } else if (value != nullptr && !word.empty() && word != "->") {
            constexpr std::size_t kLongestValue = 24;
            if (value->size() < kLongestValue && (value->empty() || isPolicy)) {
                value->append(value->empty() ? "" : ",").append(word.substr(0, kLongestValue));
            }
            value = isPolicy ? value : nullptr;
        }
    }
    std::erase_if(settings, [](const auto& each) { return each.second.empty(); });
    return settings;
}

} // namespace

std::optional<LoggedTopic> loggedTopicOf(std::string_view line)
{
    constexpr std::string_view kCreated = "Created log for partition ";
    constexpr std::size_t kLongestTopic = 249;
    for (const std::string_view lead : {kCreated, std::string_view("Updating topic "),
                                        std::string_view("Creating topic "), std::string_view("entityPath: topics/")}) {
        const std::size_t at = line.find(lead);
        const std::size_t with = line.find(" with ", at);
        if (with == std::string_view::npos || with < at + lead.size()) {
            continue;
        }
        std::string_view rest = line.substr(at + lead.size());
        std::string name = lead == kCreated ? takePartition(rest) : std::string(rest.substr(0, rest.find(' ')));
        name.resize(lead == kCreated ? std::min(name.rfind('-'), name.size()) : name.size());
        // Up to Kafka 2.8 a new log lists the broker's defaults too. Its retention may have changed since, but that
        // does not matter to a compacted topic.
        const bool withDefaults = lead == kCreated && line.find(" -> ", with) != std::string_view::npos;
        if (name.empty() || name.size() > kLongestTopic ||
            (withDefaults && line.find("cleanup.policy -> compact, ", with) == std::string_view::npos)) {
            break;
        }
        return LoggedTopic{std::move(name), topicSettingsIn(line.substr(with))};
    }
    return std::nullopt;
}

const char* defaultOfSetting(std::string_view name)
{
    const auto* const found = std::ranges::find(kUsedSettings, name, &UsedSetting::name);
    return found == kUsedSettings.end() ? nullptr : found->standard;
}

std::string_view bareValue(std::string_view value)
{
    if (value.starts_with('[') && value.ends_with(']')) {
        return value.substr(1, value.size() - 2);
    }
    return value == "null" ? std::string_view() : value;
}

std::string_view settingMeantBy(std::string_view name)
{
    constexpr std::size_t kLongestName = 64;
    if (name.size() > kLongestName || defaultOfSetting(name) != nullptr) {
        return {};
    }
    if (const auto* const known = std::ranges::find(kMistakenNames, name, &MistakenName::written);
        known != kMistakenNames.end()) {
        return known->meant;
    }
    static const std::map<std::string, std::string_view> byStems = [] {
        std::map<std::string, std::string_view> names;
        for (const UsedSetting& each : kUsedSettings) {
            names[stemsOf(each.name)] = each.name;
        }
        return names;
    }();
    const auto alike = byStems.find(stemsOf(name));
    return alike == byStems.end() ? std::string_view() : alike->second;
}

std::string propertiesInDeployment(std::string_view text)
{
    constexpr std::size_t kMostBytes = std::size_t{1} << 20;
    std::vector<std::string> names; // by line
    std::map<std::string, std::string_view> values;
    std::string_view variable; // of a pod, whose value is on the next line
    for (std::string_view line : piecesOf(text.substr(0, kMostBytes), "\n")) {
        line = unquoted(line.substr(0, line.find(" #")));
        for (const std::string_view lead : {"- ", "export ", "-e "}) {
            line = line.starts_with(lead) ? unquoted(line.substr(lead.size())) : line;
        }
        const std::size_t end = std::min(line.find_first_of("=:"), line.size());
        const std::string_view key = unquoted(line.substr(0, end));
        const std::string_view value = firstValueIn(unquoted(line.substr(std::min(end + 1, line.size()))));
        const std::string& name = names.emplace_back(settingOfKey(key == "value" ? variable : key));
        variable = key == "name" ? value : std::string_view();
        std::string_view& known = values.try_emplace(name, value).first->second;
        known = known != value || value.find_first_of("${") != std::string_view::npos ? std::string_view() : value;
    }
    std::string properties;
    for (const std::string& name : names) {
        properties += name.empty() || values[name].empty() ? "\n" : name + '=' + std::string(values[name]) + '\n';
    }
    return properties.find('=') == std::string::npos ? "" : properties;
}

} // namespace core
