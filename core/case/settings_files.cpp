#include "core/case/settings_files.h"

#include <algorithm>
#include <charconv>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/format/file_name.h"
#include "core/format/java_text.h"
#include "core/format/text_files.h"
#include "core/io/read_failures.h"
#include "core/segment/setting_value.h"
#include "core/settings/broker_settings.h"

namespace core {

namespace {

constexpr std::size_t kMostPartitions = 500'000;
constexpr std::size_t kMostMistakes = 20;

/// Without colours, odd spaces, the name of a container and the marks of a quotation in a mail.
std::string bareToolLine(std::string_view line)
{
    const std::string plain = plainText(line);
    const std::string_view bare = withoutPrefix(plain).text;
    return std::string(bare.substr(std::min(bare.find_first_not_of("> \t"), bare.size())));
}

std::string bareToolOutput(std::string_view text)
{
    std::string bare;
    LineReader lines(text);
    while (const std::optional<TextLine> line = lines.next()) {
        bare.append(bareToolLine(line->text)).append("\n");
    }
    return bare;
}

std::optional<std::int32_t> numberAtStart(std::string_view text)
{
    std::int32_t number = 0;
    const bool parsed = std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc{};
    return parsed ? std::optional(number) : std::nullopt;
}

/// Of "Topic: t  Partition: 0  Leader: 1  Replicas: 1,2  Isr: 1"; nothing if the line lacks the label.
std::optional<std::string_view> describedValue(std::string_view line, std::string_view label)
{
    const std::size_t at = line.find(label);
    if (at == std::string_view::npos) {
        return std::nullopt;
    }
    line = withoutBlanks(line.substr(at + label.size()));
    const std::string_view word = line.substr(0, line.find_first_of(" \t"));
    return word.ends_with(':') ? std::string_view() : word;
}

/// False if there are more than the limit.
bool readDescribedPartitions(CaseEvidence& evidence, std::string_view text)
{
    LineReader lines(text);
    for (auto line = lines.next(); line; line = lines.next()) {
        const auto nodes = [&](std::string_view label) {
            constexpr std::size_t kLongestList = 1'024;
            std::vector<std::int32_t> ids;
            for (const std::string_view id :
                 piecesOf(describedValue(line->text, label).value_or("").substr(0, kLongestList), ",")) {
                if (const std::optional<std::int32_t> number = numberAtStart(id)) {
                    ids.push_back(*number);
                }
            }
            return ids;
        };
        const auto topic = describedValue(line->text, "Topic:");
        const auto partition = describedValue(line->text, "Partition:");
        const auto leader = describedValue(line->text, "Leader:");
        const auto id = describedValue(line->text, "TopicId:");
        if (topic && id && isTopicId(*id) && evidence.topicIds.size() < kMostPartitions) {
            evidence.topicIds[std::string(*topic)] = *id;
        }
        if (!topic || !partition || !leader || !describedValue(line->text, "Isr:")) {
            continue;
        }
        if (const std::string name = std::string(*topic) + '-' + std::string(*partition); parsePartitionDirName(name)) {
            if (evidence.partitions.size() == kMostPartitions && !evidence.partitions.contains(name)) {
                return false;
            }
            evidence.partitions[name] = {.replicas = nodes("Replicas:"),
                                         .isr = nodes("Isr:"),
                                         .directories = {},
                                         .leader = numberAtStart(*leader).value_or(-1),
                                         .elr = nodes("Elr:")};
            evidence.partitions[name].adding = nodes("Adding Replicas:");
        }
    }
    return true;
}

/// A template has these where its tool puts the values.
bool isPlaceholder(std::string_view value)
{
    return value.find_first_of("${<%@") != std::string_view::npos && value.find_first_of("${<%@") <= value.find('#');
}

/// Judges the values as written. The last of several counts, as for Kafka. Returns a setting that has a placeholder, if
/// the file is a template.
std::string findInvalidValues(SettingsFile& file)
{
    std::map<std::string, std::string> written;
    for (const auto& [name, value] : readMetaProperties(bytesOf(file.text)).properties) {
        written[name] = value;
    }
    const bool resolvesVariables = written.contains("config.providers");
    std::string placeholder;
    for (const auto& [name, value] : written) {
        // A broker prints null for what is not set, and lists in brackets.
        const Text expected = bareValue(value) == value ? expectedInsteadOf(name, value) : Text();
        if (expected.empty() || (resolvesVariables && value.find("${") != std::string::npos)) {
            continue;
        }
        if (isPlaceholder(value)) {
            placeholder = name;
        } else if (file.invalid.size() < kMostMistakes) {
            file.invalid[name] = {safeQuote(value), expected};
        }
    }
    return placeholder;
}

void readProperties(SettingsFile& file)
{
    std::set<std::string> unusable;
    for (const auto& [name, written] : readMetaProperties(bytesOf(file.text)).properties) {
        const std::string value = canonicalSetting(name, written);
        if (file.invalid.contains(name) || (isPlaceholder(value) && !expectedInsteadOf(name, value).empty())) {
            unusable.insert(name);
        } else if (name.starts_with("controller.quorum.") || defaultOfSetting(name) != nullptr) {
            std::string& known = file.properties.try_emplace(name, value).first->second;
            if (known != value && defaultOfSetting(name) != nullptr) {
                file.repeated.insert(name);
            }
            known = value;
        } else if (file.mistaken.size() < kMostMistakes && !settingMeantBy(name).empty()) {
            file.mistaken.insert(name);
        }
    }
    // Unlike in --config-file, the name of a topic's setting means nothing here.
    std::string used;
    LineReader lines(file.text);
    while (const std::optional<TextLine> line = lines.next()) {
        const std::string name(withoutBlanks(line->text.substr(0, line->text.find_first_of("=:"))));
        used.append(file.mistaken.contains(name) || unusable.contains(name) ? "" : line->text).append("\n");
    }
    used.resize(std::min(used.size(), file.text.size()));
    file.text = std::move(used);
}

Error unreadLineOf(const SettingsFile& file, const Error& why)
{
    const std::string masked = safeQuote(why.detail);
    const Error cause = masked.find("***") == std::string::npos ? why : Error{Errc::Malformed, masked};
    return makeError(Errc::Malformed, CORE_TEXT("core", "%1: %2"), {arg::path(file.source), arg::error(cause)});
}

void addDescription(CaseEvidence& evidence, SettingsFile file)
{
    file.text = bareToolOutput(file.text);
    Settings tried;
    if (const Result<std::size_t> read = readConfigFile(tried, file.text); !read) {
        evidence.unread.push_back(unreadLineOf(file, read.error()));
    }
    if (!readDescribedPartitions(evidence, file.text)) {
        evidence.unread.push_back(makeError(Errc::Unsupported,
                                            CORE_TEXT("core", "only the first %1 partitions of %2 were read"),
                                            {arg::count(kMostPartitions), arg::path(file.source)}));
    }
    evidence.settings.push_back(std::move(file));
}

void addProperties(CaseEvidence& evidence, SettingsFile file)
{
    if (hasMoreLinesThan(kMostPartitions, file.text)) {
        evidence.unread.push_back(makeError(Errc::Unsupported, CORE_TEXT("core", "%1 has too many lines for settings"),
                                            {arg::path(file.source)}));
        return;
    }
    if (file.text.find('\x1b') != std::string::npos) { // then it is what a terminal showed, not what Kafka reads
        file.text = plainText(file.text);
    }
    const std::string placeholder = findInvalidValues(file);
    const bool isTemplate = !placeholder.empty();
    // No broker reads a template or an editor's backup that merely lies in the folder.
    if (!file.named &&
        (isTemplate || (!file.invalid.empty() && file.source.find(".properties.") != std::string::npos))) {
        return;
    }
    if (isTemplate) {
        evidence.unread.push_back(makeError(Errc::Malformed, CORE_TEXT("core", "%1 has a placeholder for %2"),
                                            {arg::path(file.source), arg::name(placeholder)}));
    }
    file.text = plainText(file.text);
    readProperties(file);
    Settings tried;
    static_cast<void>(readConfigFile(tried, file.text)); // what is still invalid is replaced by a later line
    file.nodeId = configuredNodeId(tried);
    evidence.settings.push_back(std::move(file));
}

} // namespace

bool describesCluster(std::string_view text)
{
    return std::ranges::any_of(piecesOf(text, "\r\n"), [](std::string_view each) {
        if (each.find("Topic") == std::string_view::npos && each.find("onfigs") == std::string_view::npos) {
            return false;
        }
        const std::string line = bareToolLine(each);
        return (line.starts_with("Topic:") && line.find("Partition") != std::string::npos) ||
               line.starts_with("Dynamic configs for ") || line.starts_with("All configs for ") ||
               line.starts_with("Default configs for ") || line.starts_with("Configs for ");
    });
}

void addSettingsFile(CaseEvidence& evidence, SettingsFile file)
{
    if (file.describesCluster) {
        addDescription(evidence, std::move(file));
    } else {
        addProperties(evidence, std::move(file));
    }
}

} // namespace core
