#include "core/case/configured_path.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/case/settings/broker_settings.h"

namespace core {

namespace {

bool namesLogDir(const std::map<std::string, std::string>& settings, const std::string& path)
{
    return std::ranges::any_of(configuredDirsIn(settings), [&path](const std::string& listed) {
        return listed.starts_with('/') && realPath(listed) == path;
    });
}

} // namespace

bool isAtConfiguredPath(const Case& subject, std::size_t logDir)
{
    const std::optional<std::string> onDisk = subject.logDirs()[logDir].directory->diskPath();
    const std::optional<std::string> path = onDisk ? realPath(*onDisk) : std::nullopt;
    if (!path) {
        return false;
    }

    const std::optional<std::int32_t> nodeId = subject.brokerOf(logDir).nodeId;
    const bool alone = subject.brokers().size() == 1;
    const SettingsFile* const properties = subject.evidence().propertiesOf(nodeId, alone);
    const LogStory* const story = subject.evidence().storyOf(nodeId, alone);
    return (properties != nullptr && namesLogDir(properties->properties, *path)) ||
           (story != nullptr && namesLogDir(story->printed, *path));
}

} // namespace core
