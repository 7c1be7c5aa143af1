// Settings as people type them, and as Kafka's configuration files and tools write them. A file is read line by line,
// and may mix three forms:
//   - NAME=VALUE, as in server.properties
//   - the output of kafka-topics.sh --describe: "Topic: orders ... Configs: a=1,b=2"
//   - the output of kafka-configs.sh --describe: "Dynamic configs for topic orders are:", followed by the settings
// A line that names a topic makes the settings after it that topic's own. The others apply to all topics.

#include <algorithm>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/base/typed_value.h"
#include "core/format/java_text.h"
#include "core/format/text_files.h"
#include "core/io/read_failures.h"
#include "core/storage/input/text_conversion.h"
#include "core/storage/input/wrapped_lines.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// Removes the brackets around a list, as in "[compact,delete]", and makes a typed number plain.
std::string plainSettingValue(std::string_view value)
{
    value = trimTyped(value);
    if (value.starts_with('[') && value.ends_with(']')) {
        value = trimTyped(value.substr(1, value.size() - 2));
    }

    // plainDecimal() would take the dot of "1.000" for a thousands separator.
    const bool ratio = std::ranges::count(value, '.') == 1;
    return ratio ? std::string(value) : plainDecimal(value);
}

std::optional<std::string_view> textAfter(std::string_view line, std::string_view marker)
{
    const std::size_t at = line.find(marker);
    return at == std::string_view::npos ? std::nullopt : std::optional(trimTyped(line.substr(at + marker.size())));
}

/// Whether topics and brokers have this setting under the same name. The broker's value is only a default.
bool isAlsoOfBroker(std::string_view name)
{
    return name == "unclean.leader.election.enable" || name == "min.insync.replicas" ||
           name.starts_with("compression.");
}

bool isServerProperties(std::string_view text)
{
    LineReader lines(text);
    while (const std::optional<TextLine> line = lines.next()) {
        const std::string_view name = withoutBlanks(line->text.substr(0, line->text.find('=')));
        if ((isBrokerSettingName(name) && isSettingName(name)) || name == "log.dirs" || name == "log.dir" ||
            name == "process.roles" || name == "zookeeper.connect" || name.ends_with("listeners")) {
            return true;
        }
    }
    return false;
}

class ConfigFileReader {
public:
    explicit ConfigFileReader(Settings& settings)
        : settings_(settings)
        , before_(settings)
        , topics_(settings.topics ? *settings.topics : TopicSettings{})
    {
    }

    /// Fails with the first invalid line, but takes the valid ones all the same: evidence is used as far as it goes.
    Result<std::size_t> read(std::string_view text)
    {
        std::optional<Error> firstError;
        ofBroker_ = isServerProperties(text);
        LineReader lines(text);
        while (const std::optional<TextLine> line = lines.next()) {
            std::string whole(trimTyped(line->text));
            if (whole.starts_with('#') || whole.starts_with('!')) {
                continue;
            }
            // In a properties file, a backslash at the end continues the line.
            while (whole.ends_with('\\') && !whole.ends_with("\\\\")) {
                whole.pop_back();
                whole += trimTyped(lines.next().value_or(TextLine{}).text);
            }

            readLine(whole);
            if (error_ && !firstError) {
                firstError = makeError(Errc::Malformed, TR("line %1: %2"),
                                       {arg::count(static_cast<std::int64_t>(line->number)), arg::error(*error_)});
            }
        }

        settings_.topics = std::make_shared<const TopicSettings>(std::move(topics_));
        return firstError ? Result<std::size_t>(*firstError) : used_;
    }

private:
    void readLine(std::string_view line)
    {
        if (line.starts_with("Topic:")) { // kafka-topics.sh
            selectTopic(textAfter(line, "Topic:"));
            readList(textAfter(line, "Configs:").value_or(""));
        } else if (textAfter(line, " configs for ") || line.starts_with("Configs for ")) { // kafka-configs.sh
            selectTopic(textAfter(line, " for topic "));
            ofBroker_ = textAfter(line, " for broker").has_value();
            readList(textAfter(line, " are ").value_or(""));
        } else {
            // kafka-configs.sh prints "NAME=VALUE sensitive=false synonyms={...}".
            readProperty(line.substr(0, line.find(" sensitive=")));
        }
    }

    void selectTopic(std::optional<std::string_view> text)
    {
        topic_ = text ? text->substr(0, text->find_first_of(" \t'")) : "";
    }

    /// In "cleanup.policy=compact,delete,retention.ms=5", only the last comma before an "=" separates settings.
    void readList(std::string_view list)
    {
        list = list.substr(0, list.find('\t'));
        while (!list.empty()) {
            const std::size_t nextEquals = list.find('=', list.find(','));
            const std::size_t end = nextEquals == std::string_view::npos ? list.size() : list.rfind(',', nextEquals);
            readProperty(list.substr(0, end));
            list.remove_prefix(std::min(end + 1, list.size()));
        }
    }

    void readProperty(std::string_view line)
    {
        const MetaProperties parsed = readMetaProperties(bytesOf(line));
        for (const auto& [name, value] : parsed.properties) {
            // Kafka prints "null" for a setting that has no value.
            if (isSettingName(name) && trimTyped(value) != "null") {
                use(name, plainSettingValue(value));
            } else if (name == "controller.quorum.voters") {
                // No log setting, but the next startup compares it with the stored voters.
                settings_.given.try_emplace(name, value);
                settings_.sources.try_emplace(name, SettingSource::BrokerFile);
            }
        }
    }

    /// A value for all topics goes into settings_, and one of a single topic into topics_. Neither replaces what was
    /// known before this file from a source that ranks as high.
    void use(const std::string& name, const std::string& value)
    {
        Settings scratch; // validates a value that does not apply to all topics
        // A broker's setting is only a default, so it ranks below the cluster metadata. A topic's ranks above it.
        const bool isDefault = isBrokerSettingName(name) || (ofBroker_ && topic_.empty() && isAlsoOfBroker(name));
        const SettingSource source = isDefault ? SettingSource::BrokerFile : SettingSource::Given;
        // Any node may become the active controller, so one node's false does not undo another's true.
        const bool electsUncleanly =
            isDefault && name == "unclean.leader.election.enable" && settingFlag(value) == true;
        const bool appliesToAll = topic_.empty() && (before_.sourceOf(name) < source || electsUncleanly);
        const bool wasDescribed =
            before_.topics && before_.topics->contains(topic_) && before_.topics->at(topic_).contains(name);

        if (const Status set = setSetting(appliesToAll ? settings_ : scratch, name, value, source); !set) {
            error_ = set.error();
        } else if (!topic_.empty() && !wasDescribed) {
            topics_[topic_][name] = canonicalSetting(name, value);
        }
        ++used_;
    }

    Settings& settings_;
    const Settings before_;
    TopicSettings topics_;
    std::string topic_; // whose description is being read; empty: none
    bool ofBroker_ = false;
    std::size_t used_ = 0;
    std::optional<Error> error_;
};

} // namespace

Status setTypedSetting(Settings& settings, std::string_view assignment)
{
    const std::size_t equals = assignment.find('=');
    const std::string name(trimTyped(assignment.substr(0, equals)));
    if (equals == std::string_view::npos || name.empty()) {
        return makeError(Errc::Malformed, TR("expected NAME=VALUE, not %1"), {arg::path(std::string(assignment))});
    }
    if (!isSettingName(name)) {
        return makeError(Errc::Malformed, TR("Kafka has no topic setting %1; the closest is %2"),
                         {arg::path(name), arg::name(closestSettingName(name))});
    }
    return setSetting(settings, name, plainSettingValue(assignment.substr(equals + 1)));
}

Result<std::size_t> readConfigFile(Settings& settings, std::string_view content)
{
    constexpr std::size_t kMaxConfigBytes = std::size_t{64} << 20;
    const bool tooLarge = content.size() > kMaxConfigBytes;
    const std::string text = plainText(narrowedText(tooLarge ? "" : content));
    if (tooLarge || hasMoreLinesThan(1'000'000, text)) {
        return makeError(Errc::Malformed, TR("expected a text file of at most 64 MiB and 1 million lines"));
    }
    if (text.find('\0') != std::string::npos) {
        return makeError(Errc::Malformed, TR("expected a text file, but it contains binary data"));
    }
    return ConfigFileReader(settings).read(withToolLinesJoined(text));
}

Settings withDescribedTopic(Settings settings, const std::string& topic)
{
    if (settings.topics && settings.topics->contains(topic)) {
        for (const auto& [name, value] : settings.topics->at(topic)) {
            if (settings.sourceOf(name) != SettingSource::Given) {
                static_cast<void>(setSetting(settings, name, value)); // validated when the file was read
            }
        }
    }
    return settings;
}

} // namespace core
