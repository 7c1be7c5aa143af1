#include "core/report/manual/setting_lookup.h"

#include <set>

#include "core/base/kafka_names.h"
#include "core/base/pieces.h"
#include "core/report/ticket/report_words.h"

namespace core {

std::vector<std::string> settingNamesOf(std::span<const ManualEntry> entries)
{
    std::vector<std::string> names;
    for (const ManualEntry& entry : entries) {
        // The title of a row of settings.md lists the names of one setting: "`topic.name`, `broker.name`".
        if (entry.link.starts_with("settings.md") && entry.title.starts_with('`')) {
            const auto pieces = piecesOf(entry.title, "`, ");
            names.assign(pieces.begin(), pieces.end());
        }
    }
    std::erase(names, "");
    return names;
}

EffectiveSetting lookUpSetting(const std::vector<std::string>& names, const std::string& topic,
                               const Settings& settings)
{
    // The settings that Seglens itself uses are resolved already.
    for (const SettingValue& effective : settingValues(settings)) {
        if (effective.name == names.front() && effective.source != SettingSource::Default) {
            return {topic, effective.name, effective.value, effective.source};
        }
    }

    // For any other, the source of the highest rank wins, and within one source the first name.
    EffectiveSetting found{topic, names.front()};
    for (const std::string& name : names) {
        if (settings.isGiven(name) && settings.sourceOf(name) > found.source) {
            found = {topic, name, settings.given.at(name), settings.sourceOf(name)};
        }
    }
    return found;
}

Result<std::vector<EffectiveSetting>> lookUpSettings(const std::vector<std::string>& names, const Case& subject)
{
    std::vector<EffectiveSetting> all;
    for (const CaseLogDir& logDir : subject.logDirs()) {
        const auto dirs = logDir.onlyDirs();
        ASSIGN_OR_RETURN(const auto listing, dirs ? LogDirListing{*dirs, {}} : listLogDir(*logDir.directory));
        std::set<std::string> topics;
        for (const std::string& dir : listing.partitionDirs) {
            if (const auto name = parsePartitionDirName(dir); dir != kClusterMetadataDir) { // it has no topic settings
                topics.insert(name ? name->topic : dir);
            }
        }
        for (const std::string& topic : topics) {
            all.push_back(lookUpSetting(names, joinPath(logDir.views.front().prefix, topic),
                                        subject.brokers()[logDir.broker].settingsOf(topic)));
        }
    }
    return all;
}

Text sentenceOf(const EffectiveSetting& setting)
{
    if (!setting.value) {
        return sentence(TR("%1: no value found in these files. The default applies unless it is set "
                           "elsewhere, such as in server.properties."),
                        {arg::path(setting.topic)});
    }
    return sentence(TR("%1: %2=%3 (%4)"), {arg::path(setting.topic), arg::name(setting.name), arg::path(*setting.value),
                                           sourceText(setting.source)});
}

} // namespace core
