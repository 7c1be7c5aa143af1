// A server.properties is read in three steps:
//   1. The values are judged as Kafka would read them. An invalid one stops the broker, and so is a finding. A
//      placeholder instead shows that the file is a template, which no broker reads.
//   2. The settings that Seglens uses are collected, and so are the names that the broker ignores although they
//      resemble one of those, such as log.retention.days (`mistaken`).
//   3. The lines with unusable values and ignored names are blanked, so that readConfigFile() can apply the rest.

#include "core/case/settings/properties_file.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/case/log_lines/safe_quote.h"
#include "core/case/settings/broker_settings.h"
#include "core/format/java_text.h"
#include "core/format/text_files.h"
#include "core/io/read_failures.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr std::size_t kMostPropertyLines = 500'000;
/// At most so many invalid values, and as many ignored names, are recognised as such. A further one is neither reported
/// nor blanked, and is treated like a correct line: readConfigFile() skips it if it cannot use the value, but may apply
/// a topic's setting such as retention.ms. The first mistakes already show that the file needs correcting.
constexpr std::size_t kMostMistakes = 20;

/// A template has ${NAME}, {{ name }}, <name>, %NAME% or @NAME@ where its tool puts the value. A mark after a "#" is
/// part of what was meant as a comment.
bool isPlaceholder(std::string_view value)
{
    const std::size_t mark = value.find_first_of("${<%@");
    return mark != std::string_view::npos && mark <= value.find('#');
}

struct ValueVerdicts {
    std::map<std::string, InvalidSetting> invalid;
    std::string settingWithPlaceholder; // one of them; empty: the file is no template
};

/// Step 1.
ValueVerdicts judgeValues(const std::string& text)
{
    // Of several values for one name, the last counts, as for Kafka. meta.properties has the same syntax as this file.
    std::map<std::string, std::string> written;
    for (const auto& [name, value] : readMetaProperties(bytesOf(text)).properties) {
        written[name] = value;
    }
    const bool hasConfigProviders = written.contains("config.providers");

    ValueVerdicts verdicts;
    for (const auto& [name, value] : written) {
        // The text may be copied from a log, where a broker prints null for what is not set, and lists in brackets.
        const bool isAsPrinted = bareValue(value) != value;
        const bool isResolvedByBroker = hasConfigProviders && value.find("${") != std::string::npos;
        if (isAsPrinted || isResolvedByBroker) {
            continue;
        }

        const Text expected = expectedInsteadOf(name, value);
        const bool isValid = expected.empty();
        if (isValid) {
            continue;
        }
        if (isPlaceholder(value)) {
            verdicts.settingWithPlaceholder = name;
        } else if (verdicts.invalid.size() < kMostMistakes) {
            verdicts.invalid[name] = {.value = safeQuote(value), .expected = expected};
        }
    }
    return verdicts;
}

void keepProperty(SettingsFile& file, const std::string& name, const std::string& value)
{
    const bool hadOtherValue = file.properties.contains(name) && file.properties.at(name) != value;
    if (hadOtherValue && isUsedSetting(name)) {
        file.repeated.insert(name);
    }
    file.properties[name] = value;
}

/// No check reads these, but the printed commands of Kafka's tools depend on them.
bool isSettingOfTools(const std::string& name)
{
    return name == "listener.security.protocol.map" || name == "zookeeper.connect";
}

/// Step 2. Returns the names of the settings whose value is invalid or a placeholder.
std::set<std::string> collectProperties(SettingsFile& file)
{
    std::set<std::string> unusable;
    for (const auto& [name, written] : readMetaProperties(bytesOf(file.text)).properties) {
        const std::string value = canonicalSetting(name, written);
        // Step 1 has noted only one placeholder, and none that a config provider resolves. Here all are found, since
        // the value is unknown either way. Their marks also occur in valid text, such as a password.
        const bool isUnfilled = isPlaceholder(value) && !expectedInsteadOf(name, value).empty();

        if (file.invalid.contains(name) || isUnfilled) {
            unusable.insert(name);
        } else if (isUsedSetting(name) || name.starts_with("controller.quorum.") || isSettingOfTools(name)) {
            // Of controller.quorum.*, the checks also ask whether bootstrap.servers is set.
            keepProperty(file, name, value);
        } else if (file.mistaken.size() < kMostMistakes && !settingMeantBy(name).empty()) {
            file.mistaken.insert(name);
        }
    }
    return unusable;
}

/// Step 3. Returns the text with an empty line for each of these settings, so that the other lines keep their numbers.
/// Steps 1 and 2 use the full parser of Java properties, which does not say on which line a setting was. So the name is
/// found here in a simpler way, as the text before "=" or ":". A setting written as "name value" is not blanked, nor
/// are the continuation lines of a value. That is accepted, since readConfigFile() skips what it cannot use.
std::string withoutSettings(const std::string& text, const std::set<std::string>& names)
{
    std::string kept;
    LineReader lines(text);
    while (const std::optional<TextLine> line = lines.next()) {
        const std::string name(withoutBlanks(line->text.substr(0, line->text.find_first_of("=:"))));
        if (!names.contains(name)) {
            kept += line->text;
        }
        kept += '\n';
    }
    // A last line without a newline has got one. That byte must not push a text of the greatest allowed size over the
    // limit of readConfigFile().
    kept.resize(std::min(kept.size(), text.size()));
    return kept;
}

std::optional<std::int32_t> nodeIdInProperties(const std::string& text)
{
    Settings settings;
    // An error can remain: a name occurs twice and only its first value is bad, or the file has more than
    // kMostMistakes. readConfigFile() reads all other lines nevertheless, so the error is ignored.
    static_cast<void>(readConfigFile(settings, text));
    return configuredNodeId(settings);
}

/// Whether Kafka exits without the setting `name`, if it has only the `others`.
bool isRequiredSetting(const std::string& name, const MetaProperties& others)
{
    const auto has = [&others](const char* other) { return others.find(other) != nullptr; };
    if (!has("process.roles")) {
        return name == "process.roles" || name == "zookeeper.connect";
    }
    return name == "controller.listener.names" || (name == "node.id" && !has("broker.id")) ||
           (name == "controller.quorum.voters" && !has("controller.quorum.bootstrap.servers"));
}

} // namespace

void judgeEncoding(SettingsFile& file, std::string_view saved)
{
    // Under another name, such as settings.txt, it is a copy that no broker reads.
    if (!file.source.ends_with(".properties") || hasMoreLinesThan(kMostPropertyLines, file.text)) {
        return;
    }
    const std::string_view head = saved.substr(0, 8);
    if (head.starts_with("\xff\xfe") || head.starts_with("\xfe\xff") || std::ranges::count(head, '\0') == 4) {
        file.encoding = SettingsFile::Encoding::Utf16;
    }
    if (!head.starts_with(kUtf8Mark)) {
        return;
    }

    // The mark does no harm before a comment, or before a setting that is repeated.
    const std::string_view text = file.text;
    const std::string_view firstLine = text.substr(0, text.find_first_of("\r\n"));
    const MetaProperties others = readMetaProperties(bytesOf(text.substr(firstLine.size())));
    for (const auto& [name, value] : readMetaProperties(bytesOf(firstLine)).properties) {
        if (others.find(name) == nullptr) {
            file.hiddenByMark = name;
            file.encoding = isRequiredSetting(name, others) ? SettingsFile::Encoding::MarkHidesRequiredSetting
                                                            : SettingsFile::Encoding::MarkHidesSetting;
        }
    }
    // Such a broker runs with the default.
    if (file.encoding == SettingsFile::Encoding::MarkHidesSetting) {
        file.text.erase(0, firstLine.size());
    }
}

std::vector<Error> addPropertiesFile(SettingsEvidence& evidence, SettingsFile file)
{
    if (hasMoreLinesThan(kMostPropertyLines, file.text)) {
        return {
            makeError(Errc::Unsupported, TR("%1 has too many lines to be a settings file"), {arg::path(file.source)})};
    }

    // A no-break space in a value stops Kafka, so the values are judged before the text is cleaned. But a text with
    // colour codes is what a terminal showed, and not what Kafka reads.
    if (file.text.find('\x1b') != std::string::npos) {
        file.text = plainText(file.text);
    }
    ValueVerdicts verdicts = judgeValues(file.text);
    file.invalid = std::move(verdicts.invalid);

    // No broker reads a template, or a backup such as server.properties.bak, so their values are no reason for an alarm
    // unless the user has named the file. A backup without invalid values raises none, and is added like any other
    // file.
    const bool isTemplate = !verdicts.settingWithPlaceholder.empty();
    const bool isInvalidBackup = !file.invalid.empty() && file.source.find(".properties.") != std::string::npos;
    if (!file.named && (isTemplate || isInvalidBackup)) {
        return {};
    }

    // Ignored names are blanked too. readConfigFile() would apply a topic's setting such as retention.ms, as is right
    // for --config-file, but in server.properties it has no effect.
    file.text = plainText(file.text);
    std::set<std::string> blanked = collectProperties(file);
    blanked.insert(file.mistaken.begin(), file.mistaken.end());
    file.text = withoutSettings(file.text, blanked);
    file.nodeId = nodeIdInProperties(file.text);

    std::vector<Error> unread;
    if (isTemplate) {
        unread.push_back(makeError(Errc::Malformed, TR("%1 has a placeholder instead of a value for %2"),
                                   {arg::path(file.source), arg::name(verdicts.settingWithPlaceholder)}));
    }
    evidence.settings.push_back(std::move(file));
    return unread;
}

} // namespace core
