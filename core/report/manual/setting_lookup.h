#pragma once
// The value of a setting for the topics of an opened path.

#include <span>

#include "core/case/case.h"
#include "core/report/manual/manual.h"

namespace core {

struct EffectiveSetting {
    std::string topic = {};
    std::string name = {};                 // under which it is set
    std::optional<std::string> value = {}; // nothing: not set in any known source
    SettingSource source = SettingSource::Default;
};

/// The names of the setting that one of the entries describes, in order of precedence; empty if none does.
std::vector<std::string> settingNamesOf(std::span<const ManualEntry> entries);
EffectiveSetting lookUpSetting(const std::vector<std::string>& names, const std::string& topic,
                               const Settings& settings);
/// One for each topic of each log dir in view.
Result<std::vector<EffectiveSetting>> lookUpSettings(const std::vector<std::string>& names, const Case& subject);
Text sentenceOf(const EffectiveSetting& setting);

} // namespace core
