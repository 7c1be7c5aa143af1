#include "core/report/command_output/setting_rows.h"

#include "core/base/escape.h"

namespace core {

const char* settingSourceName(SettingSource source)
{
    switch (source) {
    case SettingSource::Given:
        return "given";
    case SettingSource::ClusterMetadata:
        return "cluster-metadata";
    case SettingSource::BrokerFile:
        return "config-file";
    case SettingSource::Default:
        break;
    }
    return "default";
}

std::vector<SettingValue> toldSettings(const Settings& settings)
{
    std::vector<SettingValue> told = settingValues(settings);
    std::erase_if(told, [](const SettingValue& each) { return each.source == SettingSource::Default; });
    return told;
}

void writeSettings(JsonWriter& json, const std::vector<SettingValue>& settings)
{
    json.beginArray();
    for (const SettingValue& each : settings) {
        json.beginObject();
        json.member("name", each.name);
        json.member("value", escapeName(each.value));
        json.member("source", settingSourceName(each.source));
        json.endObject();
    }
    json.endArray();
}

} // namespace core
