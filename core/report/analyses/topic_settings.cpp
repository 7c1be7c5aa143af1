// Lists the settings that are in effect for one partition, and takes the user's edits in the window's settings panel.
//
// Settings has typed members, with Kafka's defaults, for the values that are used most. Its map `given` has everything
// that was set anywhere, as text, and sourceOf() tells where. SettingSource::Given is narrower: set by the user.
// `Settings::topics` has the values that apply to one topic only.

#include "core/report/analyses/topic_settings.h"

#include "core/base/typed_value.h"
#include "core/broker/cleanup/segment_roll.h"
#include "core/case/sent_files/given_settings.h"
#include "core/format/java_text.h"
#include "core/io/saved_text.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

namespace {

SheetCell meaningOf(const TopicSetting& setting)
{
    const bool duration = setting.name.ends_with(".ms");
    const std::optional<std::int64_t> number = parseTypedNumber(setting.value);
    if (!number || (!duration && !setting.name.ends_with(".bytes"))) {
        return {};
    }
    if (*number == kSameAsTotalRetention && setting.name.starts_with("local.")) {
        return sentence(TR("as total"));
    }
    if (*number < 0 || *number == INT64_MAX) {
        return sentence(TR("no limit"));
    }
    return duration ? arg::duration(*number) : arg::size(*number);
}

std::string cleanupPolicyValue(const CleanupPolicy& policy)
{
    if (policy.compacts) {
        return policy.deletes ? "compact,delete" : "compact";
    }
    return policy.deletes ? "delete" : "";
}

} // namespace

std::vector<TopicSetting> topicSettings(const PartitionDir& partition, const Settings& settings, SettingScope scope)
{
    std::vector<TopicSetting> list;
    const auto add = [&](const char* name, std::int64_t value) {
        list.push_back({name, std::to_string(value), {}, settings.sourceOf(name)});
    };
    // The topic's setting wins over the broker's, and `fallback` is Kafka's default.
    const auto addGiven = [&](const char* name, const char* brokerName, const char* fallback) {
        const char* const used = settings.isGiven(name) ? name : brokerName;
        list.push_back(
            {name, settings.isGiven(used) ? settings.given.at(used) : fallback, {}, settings.sourceOf(used)});
    };

    // If the policy is not `known`, it was inferred from the cleaner checkpoint.
    const CleanupPolicy policy = cleanupPolicyOf(partition, settings);
    list.push_back({"cleanup.policy", cleanupPolicyValue(policy),
                    policy.known ? SheetCell() : SheetCell(sentence(TR("assumed"))),
                    settings.sourceOf("cleanup.policy")});
    list.back().isAssumed = !policy.known;
    add("retention.ms", policy.retentionMs);
    addGiven("retention.bytes", "log.retention.bytes", "-1");
    if (isTiered(settings)) {
        addGiven("local.retention.ms", "log.local.retention.ms", "-2");
        addGiven("local.retention.bytes", "log.local.retention.bytes", "-2");
    }
    add("segment.bytes", settings.segmentBytes);
    add("segment.ms", segmentMsOf(settings));
    addGiven("min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio", "0.5");
    addGiven("min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms", "0");
    addGiven("max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms", "9223372036854775807");
    addGiven("delete.retention.ms", "log.cleaner.delete.retention.ms", "86400000");
    if (scope == SettingScope::All) {
        add("index.interval.bytes", settings.indexIntervalBytes);
        add("segment.index.bytes", settings.segmentIndexBytes);
        add("max.message.bytes", settings.maxMessageBytes);
    }

    // cleanup.policy comes first, and has its meaning already.
    for (TopicSetting& setting : std::span(list).subspan(1)) {
        setting.meaning = meaningOf(setting);
        setting.isAssumed =
            setting.name == "segment.ms" ? isSegmentMsAssumed(settings) : setting.source == SettingSource::Default;
    }
    return list;
}

Result<Settings> readSettingsFiles(const std::vector<std::string>& paths)
{
    Settings settings{.files = paths};
    // readConfigFile() keeps the values that are already there, so the last file is read first.
    for (auto path = paths.rbegin(); path != paths.rend(); ++path) {
        const Result<FileContent> file = openSavedText(*path);
        ASSIGN_OR_RETURN(const GivenSettingsFile read,
                         file ? readGivenSettings(settings, *path, textOf(file.value().bytes())) : file.error());
        if (read.used == 0) {
            return makeError(Errc::Malformed, TR("%1 contains no log settings"), {arg::path(*path)});
        }
    }
    return settings;
}

Status overrideSetting(Settings& given, const PartitionDir& partition, const std::string& name,
                       const std::string& typed)
{
    // `given.topics` is shared and immutable, so a changed copy replaces it.
    TopicSettings topics = given.topics ? *given.topics : TopicSettings{};
    std::map<std::string, std::string>& values = topics[partition.name ? partition.name->topic : std::string()];
    values.erase(name);
    if (!typed.empty()) {
        const std::optional<std::string> value = typedSettingValue(name, typed);
        if (!value) {
            return Error{Errc::Malformed, "invalid value for " + name};
        }
        values[name] = *value;
        if (given.sourceOf(name) == SettingSource::Given) { // a value for all topics would win over this one
            return setSetting(given, name, values[name]);
        }
    }
    given.topics = std::make_shared<const TopicSettings>(std::move(topics));
    return Done{};
}

} // namespace core
