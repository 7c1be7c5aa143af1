// Finds the settings among the keys and values of deployment_lines.h. They come in these forms:
//
//   export KAFKA_LOG_DIRS=/data        an environment file
//   -e KAFKA_LOG_DIRS=/data            a line of `docker run`
//   KAFKA_CFG_LOG_DIRS: /data          a compose file, here with the prefix of Bitnami's image
//   log.dirs: /data                    the settings of an operator or a Helm chart
//   - name: KAFKA_LOG_DIRS             a pod, which has the value on the next line
//     value: /data
//
// The settings in a KafkaTopic resource belong to that topic alone.
//
// These files also hold passwords, so only the settings that Seglens uses are taken from them.

#include "core/case/settings/deployment_file.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>
#include <vector>

#include "core/case/settings/broker_settings.h"
#include "core/case/settings/deployment_lines.h"
#include "core/case/settings/describe_output.h"
#include "core/case/settings/properties_file.h"
#include "core/storage/settings/setting_value.h"
#include "core/storage/settings/settings.h"

namespace core {

namespace {

/// Returns the name of the setting that a key stands for. The result is empty unless Seglens uses that setting, or the
/// name is a mistaken one of such a setting.
/// A mistaken name such as KAFKA_LOG_RETENTION_DAYS is kept so that the check can report it. That needs the prefix:
/// without one, a key such as retention.ms may rightly configure a topic.
std::string settingOfKey(std::string_view key)
{
    for (const std::string_view prefix : {"KAFKA_CFG_", "KAFKA_"}) {
        if (key.starts_with(prefix)) {
            const std::string name = dottedSettingName(key.substr(prefix.size()));
            return isUsedSetting(name) || !settingMeantBy(name).empty() ? name : "";
        }
    }
    // A single word such as "listeners" can be a key of any YAML file.
    const bool hasDot = key.find('.') != std::string_view::npos;
    return isUsedSetting(key) && hasDot ? std::string(key) : "";
}

/// Stands for a value that is not in the file. addPropertiesFile() tells the user about it.
constexpr std::string_view kValueFromElsewhere = "${}";

/// Returns the 72 of ${HOURS:-72}, ${HOURS-72}, ${HOURS:=72} or ${A:-${B:-72}}. Any other value stays as it is.
std::string_view defaultOfVariable(std::string_view value)
{
    while (value.starts_with("${") && value.ends_with('}')) {
        const std::size_t sign = value.find_first_of("-=?+}");
        if (value[sign] != '-' && value[sign] != '=') {
            break;
        }
        value = value.substr(sign + 1, value.size() - sign - 2);
    }
    return value;
}

/// As with $NAME and {{ name }}, or with an alias or a block of YAML.
bool isValueFromElsewhere(std::string_view value)
{
    return value.find_first_of("${}") != std::string_view::npos || value.find_first_of("*>|") == 0;
}

bool isSettingOfLogs(const std::string& name)
{
    return name.starts_with("log.") && !name.starts_with("log.dir");
}

/// Returns the value that counts for a setting. An empty one means that the setting is left out.
std::string_view deployedValue(const std::string& name, std::string_view written)
{
    if (!isValueFromElsewhere(written)) {
        return written;
    }
    // IDs, roles, paths and addresses are variables because each node has its own, so their defaults prove nothing.
    if (!isSettingOfLogs(name) && name != "unclean.leader.election.enable" && name != "offsets.retention.minutes") {
        return {};
    }
    const std::string_view value = defaultOfVariable(written);
    return value.empty() || isValueFromElsewhere(value) ? kValueFromElsewhere : value;
}

bool isTopicResource(const DeployedResource& resource)
{
    return std::ranges::any_of(
        resource, [](const DeploymentLine& line) { return line.key == "kind" && line.value == "KafkaTopic"; });
}

/// spec.topicName, or else metadata.name. Labels and owners have names too, which are indented further.
std::string_view nameOfTopic(const DeployedResource& topic)
{
    std::string_view name;
    std::size_t indentOfName = std::string_view::npos;
    for (const DeploymentLine& line : topic) {
        if (line.key == "topicName") {
            return line.value;
        }
        if (line.key == "name" && line.indent < indentOfName) {
            name = line.value;
            indentOfName = line.indent;
        }
    }
    return name;
}

/// A text whose lines keep their numbers where they can, so that messages about it hold for the user's file.
class NumberedLines {
public:
    void add(std::size_t number, std::string_view line)
    {
        const std::size_t skipped = number > lines_ + 1 ? number - lines_ - 1 : 0;
        text_.append(skipped, '\n').append(line) += '\n';
        lines_ += skipped + 1;
    }
    const std::string& text() const { return text_; }

private:
    std::string text_;
    std::size_t lines_ = 0;
};

/// Returns the settings of the topics as kafka-configs.sh prints them. Empty if there are none.
std::string describedTopicsIn(const std::vector<DeployedResource>& resources)
{
    NumberedLines described;
    for (const DeployedResource& resource : resources) {
        const std::string_view topic = isTopicResource(resource) ? nameOfTopic(resource) : "";
        if (topic.empty() || isValueFromElsewhere(topic)) {
            continue;
        }
        for (const DeploymentLine& line : resource) {
            const bool isTopicSetting = isSettingName(line.key) && !isBrokerSettingName(line.key);
            if (isTopicSetting && !line.value.empty() && !isValueFromElsewhere(line.value)) {
                described.add(line.number,
                              fmt::format("Dynamic configs for topic {} are {}={}", topic, line.key, line.value));
            }
        }
    }
    return described.text();
}

struct DeployedSetting {
    std::string name;
    std::string_view value;
    std::size_t line;
    std::size_t container; // counts the lists of variables in the file
};

std::vector<DeployedSetting> brokerSettingsIn(const std::vector<DeployedResource>& resources)
{
    std::vector<DeployedSetting> settings;
    std::size_t container = 0;
    std::string_view podVariable; // what the previous line has named
    for (const DeployedResource& resource : resources) {
        if (isTopicResource(resource)) {
            continue;
        }
        ++container;
        for (const DeploymentLine& line : resource) {
            const bool beginsVariables =
                line.key == "environment" || line.key == "env" || line.key == "Env" || line.key.starts_with("docker ");
            container += beginsVariables ? 1 : 0;

            const bool isOfPod = line.key == "value" || line.key == "valueFrom";
            if (const std::string name = settingOfKey(isOfPod ? podVariable : line.key); !name.empty()) {
                const std::string_view written = line.key == "valueFrom" ? kValueFromElsewhere : line.value;
                settings.push_back({name, deployedValue(name, written), line.number, container});
            }
            podVariable = line.key == "name" ? line.value : std::string_view();
        }
    }
    return settings;
}

/// Sets `text` to a server.properties with the settings that have one value, and `valuesByNode` to the others.
void takeBrokerSettings(SettingsFile& file, const std::vector<DeployedSetting>& settings)
{
    std::map<std::string, std::set<std::string_view>> values;
    std::map<std::size_t, std::optional<std::int64_t>> nodeOfContainer;
    for (const DeployedSetting& setting : settings) {
        values[setting.name].insert(setting.value);
        if (setting.name == "node.id" || setting.name == "broker.id") {
            nodeOfContainer[setting.container] = settingNumber(setting.value);
        }
    }

    NumberedLines properties;
    for (const DeployedSetting& setting : settings) {
        const bool differs = values.at(setting.name).size() > 1;
        if (!differs && !setting.value.empty()) {
            properties.add(setting.line, fmt::format("{}={}", setting.name, setting.value));
        } else if (differs && isSettingOfLogs(setting.name) && isUsedSetting(setting.name)) {
            std::map<std::int64_t, std::string>& byNode = file.valuesByNode[setting.name];
            const std::optional<std::int64_t> node = nodeOfContainer[setting.container];
            if (node && !setting.value.empty() && expectedInsteadOf(setting.name, std::string(setting.value)).empty()) {
                byNode[*node] = setting.value;
            }
        }
    }
    file.text = properties.text();
}

bool hasBrokerSettings(const SettingsFile& file)
{
    return !file.text.empty() || !file.valuesByNode.empty();
}

} // namespace

bool hasDeployedSettings(std::string_view text)
{
    const std::vector<DeployedResource> resources = deployedResourcesIn(text);
    SettingsFile ofBrokers;
    takeBrokerSettings(ofBrokers, brokerSettingsIn(resources));
    return hasBrokerSettings(ofBrokers) || std::ranges::any_of(resources, isTopicResource);
}

bool hasDeploymentSyntax(std::string_view text)
{
    const auto isVariable = [](const DeploymentLine& line) { return line.key.starts_with("KAFKA_"); };
    return std::ranges::any_of(deployedResourcesIn(text), [&isVariable](const DeployedResource& resource) {
        return isTopicResource(resource) || std::ranges::any_of(resource, isVariable);
    });
}

std::vector<Error> addDeploymentFile(SettingsEvidence& evidence, SettingsFile file)
{
    const std::string text = std::move(file.text);
    const std::vector<DeployedResource> resources = deployedResourcesIn(text);
    file.text = describedTopicsIn(resources);

    std::vector<Error> unread;
    SettingsFile ofBrokers = file;
    takeBrokerSettings(ofBrokers, brokerSettingsIn(resources));
    if (hasBrokerSettings(ofBrokers)) {
        unread = addPropertiesFile(evidence, std::move(ofBrokers));
    }
    if (!file.text.empty()) {
        std::ranges::copy(addDescribeOutput(evidence, std::move(file)), std::back_inserter(unread));
    }
    return unread;
}

Text differingSettingNote(const SettingsFile& file, const std::string& name)
{
    return sentence(TR("%1 has different values of %2 for several brokers, and it is unknown which one "
                       "applies."),
                    {arg::path(file.source), arg::name(name)});
}

} // namespace core
