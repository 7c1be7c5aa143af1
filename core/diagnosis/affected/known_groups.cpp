#include "core/diagnosis/affected/known_groups.h"

#include <algorithm>

namespace core {

GroupTable groupsKnownTo(const Case& subject, const Broker& broker, const RunContext& context,
                         const std::function<void(const GroupOffset&)>& onCommit)
{
    constexpr std::uint64_t kMostBytes = std::uint64_t{32} << 20;
    std::vector<std::size_t> logDirs = broker.logDirs;
    std::ranges::copy(broker.peerLogDirs, std::back_inserter(logDirs));
    return readGroups({subject.directoriesOf(logDirs), broker.cluster}, {.maxBytes = kMostBytes, .onCommit = onCommit},
                      context);
}

} // namespace core
