#pragma once
// The topic settings that a user can edit, with the values in effect.

#include "core/report/analyses/sheet.h"
#include "core/storage/settings/settings.h"

namespace core {

/// In local.retention.ms and local.retention.bytes, -2 means the same limit as for the whole log.
inline constexpr std::int64_t kSameAsTotalRetention = -2;

enum class SettingScope : std::uint8_t {
    Cleanup, // those of retention and compaction
    All
};

struct TopicSetting {
    std::string name = {};
    std::string value = {};
    SheetCell meaning = {}; // the value as a duration or size
    SettingSource source = SettingSource::Default;
    bool isAssumed = false; // nothing shows the value
};

std::vector<TopicSetting> topicSettings(const PartitionDir& partition, const Settings& settings, SettingScope scope);

/// Later files win. A file without log settings is an error.
Result<Settings> readSettingsFiles(const std::vector<std::string>& paths);

/// The value as Kafka takes it, from one that may have a unit, such as "3 days" or "1 GiB". Nothing if it is invalid.
std::optional<std::string> typedSettingValue(const std::string& name, std::string_view typed);

/// Records a typed value for this partition's topic only; an empty one removes it. Malformed if the value is invalid.
Status overrideSetting(Settings& given, const PartitionDir& partition, const std::string& name,
                       const std::string& typed);

} // namespace core
