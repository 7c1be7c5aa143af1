#include "core/case/option_words.h"

#include "core/base/shell_word.h"
#include "core/case/broker_source.h"

namespace core {

std::string optionWords(const std::string& name, const std::string& value)
{
    if (value.empty()) {
        return "";
    }
    // After a blank, a value that begins with a dash would be taken for the next option.
    const char* const separator = value.starts_with('-') ? "=" : " ";
    return " --" + name + separator + shellWord(value);
}

std::string settingWords(const Settings& settings)
{
    std::string words;
    if (settings.isReleaseGiven()) {
        words += optionWords("release", releaseText(settings.release));
    }
    for (const std::string& file : settings.files) {
        words += optionWords("config-file", file);
    }

    // The last option wins. A setting in its topic-level spelling holds the effective value, so retention.ms must
    // follow log.retention.hours. `settings.given` also has values from files and the metadata, which are left out.
    std::string ofBroker;
    std::string ofTopic;
    for (const auto& [name, value] : settings.given) {
        if (settings.sourceOf(name) == SettingSource::Given) {
            std::string& group = isBrokerSettingName(name) ? ofBroker : ofTopic;
            group += optionWords("config", std::string(name).append("=").append(value));
        }
    }
    return words + ofBroker + ofTopic;
}

StartOptions::Source statedSource(std::string_view value)
{
    const std::optional<BrokerSource> source = parseSourceName(value);
    if (source == BrokerSource::LiveCopy) {
        return StartOptions::Source::LiveCopy;
    }
    return source == BrokerSource::Crashed ? StartOptions::Source::Crashed : StartOptions::Source::Auto;
}

std::string sourceWords(StartOptions::Source source)
{
    if (source == StartOptions::Source::Auto) {
        return {};
    }
    const bool isCopy = source == StartOptions::Source::LiveCopy;
    return optionWords("source", std::string(sourceName(isCopy ? BrokerSource::LiveCopy : BrokerSource::Crashed)));
}

std::string peerCopyWordsOfCheck(const Case& subject)
{
    std::string words;
    for (const std::string& path : subject.peerCopies()) {
        words += " --replica " + shellPath(path);
    }
    return words;
}

std::string peerCopyWordsOfRepair(const Case& subject)
{
    return subject.peerCopies().empty() ? "" : peerCopyWordsOfCheck(subject) + " --as-peers";
}

} // namespace core
