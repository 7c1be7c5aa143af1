#include "core/storage/settings/settings.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <optional>
#include <string_view>

#include "core/base/clock.h"
#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr std::int64_t kMostInt = std::numeric_limits<std::int32_t>::max();
constexpr std::int64_t kMostLong = std::numeric_limits<std::int64_t>::max();
constexpr std::int64_t kMsPerMinute = 60'000;
constexpr const char* kRetention = "retention.ms";
constexpr const char* kRetentionMinutes = "log.retention.minutes";
constexpr const char* kRetentionHours = "log.retention.hours";
constexpr const char* kCleanupPolicy = "cleanup.policy";

struct NumberSetting {
    const char* topicName;
    const char* brokerName;
    std::int64_t least;
    std::int64_t most;
    void (*set)(Settings&, std::int64_t);
    std::int64_t (*read)(const Settings&);
};

// Kafka's own bounds; the least segment.bytes is that of releases before 4.0.
constexpr NumberSetting kNumbers[] = {
    {"index.interval.bytes", "log.index.interval.bytes", 0, kMostInt,
     [](Settings& s, std::int64_t v) { s.indexIntervalBytes = static_cast<std::int32_t>(v); },
     [](const Settings& s) { return std::int64_t{s.indexIntervalBytes}; }},
    {"segment.index.bytes", "log.index.size.max.bytes", 4, kMostInt,
     [](Settings& s, std::int64_t v) { s.segmentIndexBytes = static_cast<std::int32_t>(v); },
     [](const Settings& s) { return std::int64_t{s.segmentIndexBytes}; }},
    {"segment.bytes", "log.segment.bytes", 14, kMostInt,
     [](Settings& s, std::int64_t v) { s.segmentBytes = static_cast<std::int32_t>(v); },
     [](const Settings& s) { return std::int64_t{s.segmentBytes}; }},
    {kRetention, "log.retention.ms", -1, kMostLong, [](Settings& s, std::int64_t v) { s.retentionMs = v; },
     [](const Settings& s) { return std::int64_t{s.retentionMs}; }},
    {"file.delete.delay.ms", "log.segment.delete.delay.ms", 0, kMostLong,
     [](Settings& s, std::int64_t v) { s.fileDeleteDelayMs = v; },
     [](const Settings& s) { return std::int64_t{s.fileDeleteDelayMs}; }},
    {"max.message.bytes", "message.max.bytes", 0, kMostInt,
     [](Settings& s, std::int64_t v) { s.maxMessageBytes = static_cast<std::int32_t>(v); },
     [](const Settings& s) { return std::int64_t{s.maxMessageBytes}; }},
};

/// Numbers that are only kept: forecasts alone depend on them.
struct KeptNumber {
    const char* name;
    std::int64_t least;
    std::int64_t most;
};

constexpr KeptNumber kKeptNumbers[] = {
    {"retention.bytes", -kMostLong, kMostLong},
    {"log.retention.bytes", -kMostLong, kMostLong},
    {"segment.ms", 0, kMostLong},
    {"transaction.max.timeout.ms", 1, kMostInt},
    {"log.roll.ms", 1, kMostLong},
    {"log.roll.hours", 1, kMostInt},
    {"max.compaction.lag.ms", 1, kMostLong},
    {"log.cleaner.max.compaction.lag.ms", 1, kMostLong},
};

Error notInRange(const std::string& name, const std::string& value, std::int64_t least, std::int64_t most)
{
    return makeError(Errc::Malformed, TR("%1 expects an integer from %2 to %3, not \"%4\""),
                     {arg::path(name), arg::number(least), arg::number(most), arg::path(value)});
}

/// The value was set by a source that `source` does not win over.
bool isHeld(const Settings& settings, const char* name, SettingSource source)
{
    return settings.sourceOf(name) > source;
}

void note(Settings& settings, const std::string& name, const std::string& value, SettingSource source)
{
    settings.given[name] = value;
    settings.sources[name] = source;
}

// The broker prefers ms to minutes to hours, whatever the order in which they are given.
Status setCoarseRetention(Settings& settings, const std::string& name, const std::string& value, SettingSource source)
{
    const bool hours = name == kRetentionHours;
    const std::optional<std::int64_t> number = settingNumber(value);
    if (!number || *number < -1 || *number > kMostInt) {
        return notInRange(name, value, -1, kMostInt);
    }
    if (isHeld(settings, kRetention, source)) {
        return Done{};
    }
    if (!settings.isGiven(kRetention) && !(hours && settings.isGiven(kRetentionMinutes))) {
        settings.retentionMs = *number < 0 ? -1 : *number * (hours ? kMsPerHour : kMsPerMinute);
    }
    note(settings, name, value, source);
    return Done{};
}

Status setCleanupPolicy(Settings& settings, const std::string& name, const std::string& value, SettingSource source)
{
    for (const std::string_view policy : piecesOf(value, ",")) {
        if (policy != "compact" && policy != "delete") {
            return makeError(Errc::Malformed, TR("%1 expects compact, delete or both separated by a comma, not \"%2\""),
                             {arg::path(name), arg::path(value)});
        }
    }
    if (!isHeld(settings, kCleanupPolicy, source)) {
        settings.cleanupPolicy = value;
        note(settings, name, value, source);
        note(settings, kCleanupPolicy, value, source);
    }
    return Done{};
}

} // namespace

SettingSource Settings::sourceOf(const std::string& name) const
{
    SettingSource source = SettingSource::Default;
    const auto sawName = [&](const std::string& each) {
        if (const auto at = sources.find(each); at != sources.end()) {
            source = std::max(source, at->second);
        }
    };
    sawName(name);
    if (name == kRetention) {
        sawName(kRetentionMinutes);
        sawName(kRetentionHours);
    }
    return source;
}

Status setSetting(Settings& settings, const std::string& name, const std::string& written, SettingSource source)
{
    // A broker takes any negative retention time for no limit.
    const bool unlimited = source == SettingSource::BrokerFile && settingNumber(written).value_or(0) < 0 &&
                           (name == "log.retention.ms" || name == kRetentionMinutes || name == kRetentionHours);
    const std::string value = unlimited ? "-1" : canonicalSetting(name, written);
    for (const NumberSetting& setting : kNumbers) {
        if (name != setting.topicName && name != setting.brokerName) {
            continue;
        }
        const std::optional<std::int64_t> number = settingNumber(value);
        if (!number || *number < setting.least || *number > setting.most) {
            return notInRange(name, written, setting.least, setting.most);
        }
        if (!isHeld(settings, setting.topicName, source)) {
            setting.set(settings, *number);
            note(settings, name, value, source);
            note(settings, setting.topicName, value, source);
        }
        return Done{};
    }
    if (name == kRetentionMinutes || name == kRetentionHours) {
        return setCoarseRetention(settings, name, value, source);
    }
    if (name == kCleanupPolicy || name == "log.cleanup.policy") {
        return setCleanupPolicy(settings, name, value, source);
    }
    if (const auto* const kept = std::ranges::find(kKeptNumbers, name, &KeptNumber::name);
        kept != std::end(kKeptNumbers)) {
        const std::optional<std::int64_t> number = settingNumber(value);
        if (!number || *number < kept->least || *number > kept->most) {
            return notInRange(name, value, kept->least, kept->most);
        }
    }
    if (!isHeld(settings, name.c_str(), source)) {
        note(settings, name, value, source);
    }
    return Done{};
}

std::vector<SettingValue> settingValues(const Settings& settings)
{
    std::vector<SettingValue> values;
    for (const NumberSetting& setting : kNumbers) {
        values.push_back(
            {setting.topicName, std::to_string(setting.read(settings)), settings.sourceOf(setting.topicName)});
    }
    values.push_back({kCleanupPolicy, settings.cleanupPolicy, settings.sourceOf(kCleanupPolicy)});
    return values;
}

std::vector<std::string> settingWarnings(const Settings& settings)
{
    struct Minimum {
        const char* name;
        std::int64_t least;
        int sinceMajor;
    };
    std::vector<std::string> warnings;
    for (const Minimum& minimum : {Minimum{"segment.bytes", 1'048'576, 4}, Minimum{"segment.ms", 1, 2}}) {
        const std::optional<std::int64_t> value = givenNumber(settings, {minimum.name});
        if (value && *value < minimum.least && settings.release.major >= minimum.sinceMajor) {
            warnings.push_back(
                english(sentence(TR("Kafka %1 rejects %2=%3 (the minimum is %4); the value is used anyway"),
                                 {arg::name(releaseText(settings.release)), arg::name(minimum.name),
                                  arg::number(*value), arg::number(minimum.least)})));
        }
    }
    return warnings;
}

std::optional<std::int32_t> configuredNodeId(const Settings& settings)
{
    for (const char* const name : {"node.id", "broker.id"}) {
        const std::int64_t id = givenNumber(settings, {name}).value_or(-1);
        if (id >= 0 && id <= kMostInt) {
            return static_cast<std::int32_t>(id);
        }
    }
    return std::nullopt;
}

bool isCleanerDisabled(const Settings& settings)
{
    return !givenFlag(settings, {"log.cleaner.enable"}).value_or(true) ||
           givenNumber(settings, {"log.cleaner.threads"}) == 0;
}

bool isTiered(const Settings& settings)
{
    return givenFlag(settings, {"remote.storage.enable"}).value_or(false) &&
           givenFlag(settings, {"remote.log.storage.system.enable"}).value_or(true);
}

bool uploadsSegments(const Settings& settings)
{
    return isTiered(settings) && !givenFlag(settings, {"remote.log.copy.disable"}).value_or(false) &&
           !givenFlag(settings, {"remote.copy.disable"}).value_or(false);
}

} // namespace core
