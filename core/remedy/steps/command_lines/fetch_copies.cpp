#include "core/remedy/steps/command_lines/fetch_copies.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/base/shell_word.h"
#include "core/case/origin_commands.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/io/path.h"
#include "core/remedy/steps/procedure/cluster_words.h"

namespace core {

namespace {

bool changesFetchedPartition(const Action& action, const act::FetchFromDonor& fetch)
{
    if (action.repair == nullptr || action.hostOfBroker != fetch.donorPlace) {
        return false;
    }
    const std::set<std::string>& changed = action.repair->partitions;
    return std::ranges::any_of(fetch.partitions, [&](const std::string& dir) { return changed.contains(dir); });
}

std::string numberInFolderOfCopy(const ClusterHost& host)
{
    return host.origin.nodeId ? std::to_string(*host.origin.nodeId) : fmt::format("host{}", host.broker.value_or(0));
}

} // namespace

std::set<std::string> rootFilesOfDonor(bool hasCheckpoints, bool hasStoppedCleanly)
{
    std::set<std::string> names{kMetaPropertiesFile};
    if (hasCheckpoints) {
        names.insert({"cleaner-offset-checkpoint", "log-start-offset-checkpoint", kHighWatermarkFile});
    }
    if (hasStoppedCleanly) {
        names.insert(kCleanShutdownFile);
    }
    return names;
}

std::string folderOfCopies(const ClusterHost& receiver)
{
    return receiver.hasOrigin ? joinPath(workFolderOnHost(receiver.origin), "fetched") : "seglens-fetched";
}

std::string folderOfCopy(const CopyFromDonor& copy, const ClusterHost& donor, const ClusterHost& receiver)
{
    // Several brokers can share a machine or a home folder, so the name has both.
    std::string name = fmt::format("from-{}-for-{}", numberInFolderOfCopy(donor), numberInFolderOfCopy(receiver));
    if (const std::vector<std::string>& disks = donor.origin.logDirs; disks.size() > 1) {
        name += fmt::format("-disk-{}", std::ranges::find(disks, copy.logDir) - disks.begin() + 1);
    }
    return joinPath(folderOfCopies(receiver), name);
}

Action fetchAction(const CopyFromDonor& copy, const ClusterHost& donor, const ClusterHost& receiver)
{
    std::vector<std::string> names(copy.partitions.begin(), copy.partitions.end());
    std::ranges::set_difference(copy.companions, copy.partitions, std::back_inserter(names));

    // The broker's user rarely has a login, so the administrator connects, and tar runs as that user on both sides.
    // The segments of an earlier copy must not mix with these.
    // A running broker's indexes are mostly holes, which -S leaves out. The BusyBox of Kafka's image lacks that option.
    const char* const tar = donor.origin.inContainer ? "tar -cf - -C %1 %2" : "tar -cSf - -C %1 %2";
    const std::string pack = render(donor.placed(Command(tar, {word::path(copy.logDir), word::paths(names)})));
    const std::string unpack = render(receiver.placed(
        Command("rm -rf %1 && mkdir -p %1 && tar -xf - -C %1", {word::path(folderOfCopy(copy, donor, receiver))})));

    const bool hasName = !donor.origin.host.empty() && !donor.origin.host.starts_with('-');
    Command both("ssh %1 %2 | %3", {word::value(hasName ? donor.origin.host : "HOST"), word::quoted(singleQuoted(pack)),
                                    word::quoted(receiver.hasOrigin ? unpack : '(' + unpack + ')')});
    if (receiver.origin.inContainer) {
        both = Command::script(pack + " | " + unpack);
    }

    const act::FetchFromDonor fetch{.partitions = copy.partitions,
                                    .donor = donor.label,
                                    .donorPlace = donor.broker,
                                    .bytes = copy.bytes,
                                    .isInContainer = receiver.origin.inContainer};
    return withCommand(receiver.action(StepSpec::Fetch, fetch, {}), std::move(both));
}

Actions withCopiesBeforeChanges(const Actions& hostByHost)
{
    Actions early;
    Actions others;
    for (const Action& action : hostByHost) {
        const auto* const fetch = action.what.as<act::FetchFromDonor>();
        const auto changesIt = [fetch](const Action& earlier) { return changesFetchedPartition(earlier, *fetch); };
        (fetch != nullptr && std::ranges::any_of(others, changesIt) ? early : others).push_back(action);
    }
    std::ranges::move(others, std::back_inserter(early));
    return early;
}

} // namespace core
