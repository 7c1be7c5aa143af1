#pragma once
// The value of a setting as Kafka's ConfigDef parses it. Kafka stores a value as it was typed, so "True" and " +2" are
// found in the metadata log and in tool output too. No other code parses one.

#include <initializer_list>

#include "core/storage/settings/settings.h"

namespace core {

enum class SettingType : std::uint8_t { String, Boolean, Short, Int, Long, Double, List };

/// String for a name that Kafka does not know.
SettingType typeOfSetting(std::string_view name);

std::optional<bool> settingFlag(std::string_view text);
std::optional<std::int64_t> settingNumber(std::string_view text);
std::optional<double> settingRatio(std::string_view text);

/// One spelling for each value: "true", "2", "compact,delete". What is not of the setting's type is only trimmed.
std::string canonicalSetting(std::string_view name, std::string_view text);
std::map<std::string, std::string> canonicalSettings(std::map<std::string, std::string> settings);

/// What Kafka expects instead, such as "true or false"; empty if it accepts the value, as far as Seglens knows.
Text expectedInsteadOf(const std::string& name, std::string_view text);

/// The value of the first of these names that has one of its type.
std::optional<std::int64_t> givenNumber(const Settings& settings, std::initializer_list<const char*> names);
std::optional<bool> givenFlag(const Settings& settings, std::initializer_list<const char*> names);
std::optional<double> givenRatio(const Settings& settings, std::initializer_list<const char*> names);

} // namespace core
