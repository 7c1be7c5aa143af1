#include "app/cli/session/unused_settings.h"

#include "core/base/paragraph.h"
#include "core/case/case_evidence.h"
#include "core/case/settings/deployment_file.h"
#include "core/diagnosis/brokers/settings_check.h"

namespace app {

namespace {

const core::SettingsFile* settingsFileOf(const core::Case& subject, const core::Broker& broker)
{
    return subject.evidence().propertiesOf(broker.nodeId, /*alone=*/subject.brokers().size() == 1);
}

std::vector<std::string> settingsOfOtherBrokers(const core::SettingsFile& file, const core::Broker& broker)
{
    std::vector<std::string> names;
    for (const auto& [name, byNode] : file.valuesByNode) {
        if (!broker.nodeId || !byNode.contains(*broker.nodeId)) {
            names.push_back(name);
        }
    }
    return names;
}

void noteFindingsOfSettings(Session& session, const std::vector<core::Finding>& findings)
{
    for (const core::Finding& finding : findings) {
        session.note(core::followedBy(finding.sentence, finding.cause));
    }
}

} // namespace

void noteInvalidSettings(Session& session, const core::CaseEvidence& evidence)
{
    for (const core::SettingsFile& file : evidence.settings) {
        noteFindingsOfSettings(session, core::checkInvalidSettings(file));
    }
}

void noteIgnoredSettings(Session& session, const core::Case& subject, const core::Broker& broker)
{
    const core::SettingsFile* const file = settingsFileOf(subject, broker);
    if (file == nullptr) {
        return;
    }
    const core::LogStory* const story = subject.evidence().storyOf(broker.nodeId, subject.brokers().size() == 1);
    noteFindingsOfSettings(session, core::checkIgnoredSettings(story, *file));
    for (const std::string& name : settingsOfOtherBrokers(*file, broker)) {
        session.note(core::differingSettingNote(*file, name));
    }
}

std::vector<std::string> settingsWithoutValue(const core::Case& subject, const core::Broker& broker)
{
    const core::SettingsFile* const file = settingsFileOf(subject, broker);
    if (file == nullptr) {
        return {};
    }
    std::vector<std::string> names = settingsOfOtherBrokers(*file, broker);
    for (const auto& [name, invalid] : file->invalid) {
        names.push_back(name);
    }
    return names;
}

} // namespace app
