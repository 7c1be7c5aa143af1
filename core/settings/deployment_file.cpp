// No YAML or shell syntax is parsed, since people also give fragments. Each line is taken for a key and a value:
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

#include "core/settings/deployment_file.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <vector>

#include "core/format/java_text.h"
#include "core/segment/settings.h"
#include "core/settings/broker_settings.h"
#include "core/settings/describe_output.h"
#include "core/settings/properties_file.h"

namespace core {

namespace {

/// Removes blanks, quotes and the backslash of a continued line from both ends.
std::string_view withoutQuotes(std::string_view text)
{
    constexpr std::string_view kAround = " \t\r\"'\\";
    text.remove_prefix(std::min(text.find_first_not_of(kAround), text.size()));
    return text.substr(0, text.find_last_not_of(kAround) + 1);
}

/// A command line goes on with other variables, and those can be secrets. So a value ends at the first blank, quote or
/// semicolon, except that a list may have blanks after its commas.
std::string_view firstValueIn(std::string_view text)
{
    constexpr std::string_view kEnds = " \t\"';";
    const auto isBlankAfterComma = [text](std::size_t at) { return at > 0 && text.substr(at - 1, 2) == ", "; };

    std::size_t end = text.find_first_of(kEnds);
    while (end != std::string_view::npos && isBlankAfterComma(end)) {
        end = text.find_first_of(kEnds, end + 1);
    }
    return text.substr(0, end);
}

struct DeploymentLine {
    std::string_view key;
    std::string_view value;
};

DeploymentLine splitDeploymentLine(std::string_view line)
{
    const std::size_t comment = line.find(" #");
    line = withoutQuotes(line.substr(0, comment));
    for (const std::string_view lead : {"- ", "export ", "-e "}) {
        if (line.starts_with(lead)) {
            line = withoutQuotes(line.substr(lead.size()));
        }
    }

    const std::size_t separator = line.find_first_of("=:");
    if (separator == std::string_view::npos) {
        return {.key = line, .value = {}};
    }
    std::string_view value = withoutQuotes(line.substr(separator + 1));
    if (value.starts_with('&') || value.starts_with("!!")) { // an anchor or a tag of YAML
        value = withoutQuotes(value.substr(firstValueIn(value).size()));
    }
    return {.key = withoutQuotes(line.substr(0, separator)), .value = firstValueIn(value)};
}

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

/// Returns the value that counts for a setting. An empty one means that the setting is left out.
std::string_view deployedValue(const std::string& name, std::string_view written)
{
    if (!isValueFromElsewhere(written)) {
        return written;
    }
    // IDs, roles, paths and addresses are variables because each node has its own, so their defaults prove nothing.
    const bool isOfLogs = name.starts_with("log.") && !name.starts_with("log.dir");
    if (!isOfLogs && name != "unclean.leader.election.enable" && name != "offsets.retention.minutes") {
        return {};
    }
    const std::string_view value = defaultOfVariable(written);
    return value.empty() || isValueFromElsewhere(value) ? kValueFromElsewhere : value;
}

/// A value becomes empty for good once another line gives a different one.
void noteValue(std::map<std::string, std::string_view>& values, const std::string& name, std::string_view value)
{
    const bool contradicts = values.contains(name) && values.at(name) != value;
    values[name] = contradicts ? std::string_view() : value;
}

/// One of the resources that a file has between lines of "---", or as the items of a list.
struct Resource {
    std::vector<std::string_view> lines = {};
    bool isTopic = false;
};

/// Reads only the first MiB, which is far more than such a file has.
std::vector<Resource> resourcesIn(std::string_view text)
{
    constexpr std::size_t kMostBytes = std::size_t{1} << 20;

    std::vector<Resource> resources(1);
    bool isInList = false;
    std::optional<std::size_t> indentOfItems;
    LineReader lines(text.substr(0, kMostBytes));
    while (const std::optional<TextLine> line = lines.next()) {
        const auto [key, value] = splitDeploymentLine(line->text);
        const std::size_t indent = line->text.find(key);
        // An owner of a resource has an apiVersion and a kind too, further in.
        const bool beginsItem =
            key == "apiVersion" && line->text.find('-') < indent && (!indentOfItems || indent <= *indentOfItems);
        isInList = isInList || key == "items";
        if (line->text.starts_with("---") || (isInList && beginsItem)) {
            resources.emplace_back();
            indentOfItems = beginsItem ? std::optional(indent) : std::nullopt;
            isInList = beginsItem;
        }
        resources.back().lines.push_back(line->text);
        resources.back().isTopic = resources.back().isTopic || (key == "kind" && value == "KafkaTopic");
    }
    return resources;
}

/// spec.topicName, or else metadata.name. Labels and owners have names too, which are indented further.
std::string_view nameOfTopic(const Resource& topic)
{
    std::string_view name;
    std::size_t indentOfName = std::string_view::npos;
    for (const std::string_view line : topic.lines) {
        const auto [key, value] = splitDeploymentLine(line);
        const std::size_t indent = line.find(key);
        if (key == "topicName") {
            return value;
        }
        if (key == "name" && indent < indentOfName) {
            name = value;
            indentOfName = indent;
        }
    }
    return name;
}

/// Returns the settings of the topics as kafka-configs.sh prints them, each on its line. Empty if there are none.
std::string describedTopicsIn(const std::vector<Resource>& resources)
{
    std::string described;
    bool hasSetting = false;
    for (const Resource& resource : resources) {
        const std::string_view topic = resource.isTopic ? nameOfTopic(resource) : "";
        const bool hasName = !topic.empty() && !isValueFromElsewhere(topic);
        for (const std::string_view line : resource.lines) {
            const auto [key, value] = splitDeploymentLine(line);
            const bool isTopicSetting = hasName && isSettingName(key) && !isBrokerSettingName(key);
            if (isTopicSetting && !value.empty() && !isValueFromElsewhere(value)) {
                described += fmt::format("Dynamic configs for topic {} are {}={}", topic, key, value);
                hasSetting = true;
            }
            described += '\n';
        }
    }
    return hasSetting ? described : "";
}

/// Returns the settings of the broker as a server.properties. Each stays on its line, so that line numbers hold for the
/// user's file. Empty if there are none.
std::string propertiesIn(const std::vector<Resource>& resources)
{
    // Whether a setting has a single value is only known at the end, so the lines are written in a second pass.
    std::vector<std::string> settingByLine; // empty for a line without one
    std::map<std::string, std::string_view> values;
    std::string_view podVariable; // what the previous line has named
    for (const Resource& resource : resources) {
        for (const std::string_view line : resource.lines) {
            const auto [key, value] = splitDeploymentLine(resource.isTopic ? "" : line);
            const bool isOfPod = key == "value" || key == "valueFrom";
            const std::string& name = settingByLine.emplace_back(settingOfKey(isOfPod ? podVariable : key));
            noteValue(values, name, deployedValue(name, key == "valueFrom" ? kValueFromElsewhere : value));
            podVariable = key == "name" ? value : std::string_view();
        }
    }

    std::string properties;
    bool hasSetting = false;
    for (const std::string& name : settingByLine) {
        if (!name.empty() && !values.at(name).empty()) {
            properties.append(name).append("=").append(values.at(name));
            hasSetting = true;
        }
        properties += '\n';
    }
    return hasSetting ? properties : "";
}

} // namespace

bool hasDeployedSettings(std::string_view text)
{
    const std::vector<Resource> resources = resourcesIn(text);
    return !propertiesIn(resources).empty() || !describedTopicsIn(resources).empty();
}

bool hasDeploymentSyntax(std::string_view text)
{
    LineReader lines(text);
    while (const std::optional<TextLine> line = lines.next()) {
        const auto [key, value] = splitDeploymentLine(line->text);
        if (key.starts_with("KAFKA_") || (key == "kind" && value == "KafkaTopic")) {
            return true;
        }
    }
    return false;
}

std::vector<Error> addDeploymentFile(SettingsEvidence& evidence, SettingsFile file)
{
    const std::string text = std::move(file.text);
    const std::vector<Resource> resources = resourcesIn(text);

    std::vector<Error> unread;
    file.text = propertiesIn(resources);
    if (!file.text.empty()) {
        unread = addPropertiesFile(evidence, file);
    }
    file.text = describedTopicsIn(resources);
    if (!file.text.empty()) {
        std::ranges::copy(addDescribeOutput(evidence, std::move(file)), std::back_inserter(unread));
    }
    return unread;
}

} // namespace core
