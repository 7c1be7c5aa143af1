#include "core/storage/internal_topics/topic_history.h"

#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// A broker's setting has the name of the topic's after "log.".
std::string_view asTopicSetting(std::string_view name)
{
    constexpr std::string_view kBrokerPrefix = "log.";
    return name.starts_with(kBrokerPrefix) ? name.substr(kBrokerPrefix.size()) : name;
}

std::optional<RetentionConfig::Policy> policyIn(std::string_view value)
{
    if (value.empty()) {
        return std::nullopt;
    }
    return RetentionConfig::Policy{.deletes = value.find("delete") != std::string_view::npos,
                                   .compacts = value.find("compact") != std::string_view::npos};
}

} // namespace

ConfigScope ConfigScope::ofBroker(std::string nodeId)
{
    const Kind kind = nodeId.empty() ? Kind::AllBrokers : Kind::Broker;
    return {.kind = kind, .name = std::move(nodeId)};
}

bool RetentionConfig::isSetting(std::string_view name)
{
    name = asTopicSetting(name);
    return name == "retention.ms" || name == "retention.bytes" || name == "cleanup.policy";
}

RetentionConfig RetentionConfig::of(const std::map<std::string, std::string>& settings)
{
    RetentionConfig config;
    for (const auto& [name, value] : settings) {
        config.set(name, value);
    }
    return config;
}

void RetentionConfig::set(std::string_view name, std::string_view value)
{
    name = asTopicSetting(name);
    if (name == "retention.ms") {
        ms = settingNumber(value);
    } else if (name == "retention.bytes") {
        bytes = settingNumber(value);
    } else if (name == "cleanup.policy") {
        policy = policyIn(value);
    }
}

RetentionConfig RetentionConfig::over(const RetentionConfig& wider) const
{
    return {.ms = ms ? ms : wider.ms, .bytes = bytes ? bytes : wider.bytes, .policy = policy ? policy : wider.policy};
}

} // namespace core
