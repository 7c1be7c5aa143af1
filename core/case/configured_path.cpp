#include "core/case/configured_path.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/case/case_evidence.h"

namespace core {

namespace {

bool namesLogDir(const std::map<std::string, std::string>& settings, const std::string& path)
{
    const auto isThisPath = [&path](std::string_view listed) {
        const std::string name(withoutBlanks(listed));
        return name.starts_with('/') && realPath(name) == path;
    };
    for (const char* const name : {"log.dirs", "log.dir", "metadata.log.dir"}) {
        const auto value = settings.find(name);
        if (value != settings.end() && std::ranges::any_of(piecesOf(value->second, ",[]"), isThisPath)) {
            return true;
        }
    }
    return false;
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
