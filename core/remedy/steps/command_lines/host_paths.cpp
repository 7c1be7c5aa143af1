#include "core/remedy/steps/command_lines/host_paths.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/case_evidence.h"
#include "core/case/origin_commands.h"

namespace core {

HostPaths::HostPaths(const CaseCommands& commands)
{
    const Case& subject = commands.subject();
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const CaseLogDir& logDir = subject.logDirs()[i];
        const Origin& origin = commands.origins()[logDir.broker];
        const std::string onHost = logDirOnHost(origin, i);
        // What lies beside a volume goes with the container.
        const std::string aside =
            origin.inContainer ? joinPath(workFolderOnHost(origin), "log-dir-" + std::to_string(i + 1)) : "";
        folders_.push_back({commands.pathOfLogDir(i), onHost, logDir.broker, aside});
        folders_.push_back({logDir.directory->displayPath(""), onHost, logDir.broker, aside});
    }

    for (const Host& host : subject.evidence().hosts) {
        const std::vector<std::string> configured = originOfNode(subject, host.nodeId).logDirs;
        for (const std::string& folder : host.emptyDirs) {
            folders_.push_back({folder, configured.size() == 1 ? configured.front() : kLogDirPlaceholder});
        }
    }
    for (const std::string& folder : subject.emptyDirs()) {
        folders_.push_back({folder, kLogDirPlaceholder});
    }

    for (Folder& folder : folders_) {
        folder.atHand.erase(folder.atHand.find_last_not_of('/') + 1);
    }
    std::erase_if(folders_, [](const Folder& folder) { return folder.atHand.empty(); });
    std::ranges::stable_sort(folders_, std::greater<>(), [](const Folder& folder) { return folder.atHand.size(); });
}

const HostPaths::Folder* HostPaths::folderOf(const std::string& path) const
{
    for (const Folder& folder : folders_) {
        // Files that are set aside go into a folder beside their log dir (asidePathOf()).
        if ((path + '/').starts_with(folder.atHand + '/') || path.starts_with(folder.atHand + "-old")) {
            return &folder;
        }
    }
    return nullptr;
}

std::optional<HostCommand> HostPaths::linkOnHost(Command link) const
{
    HostCommand moved{.command = std::move(link)};
    for (CommandWord& each : moved.command.words) {
        const Folder* const folder = each.kind == CommandWord::Kind::Path ? folderOf(each.text) : nullptr;
        if (folder == nullptr) {
            continue;
        }
        if (moved.broker && folder->broker != moved.broker) {
            return std::nullopt;
        }
        moved.broker = folder->broker;
        moved.namesFiles = true;
        const bool isAside = !folder->aside.empty() && each.text.starts_with(folder->atHand + "-old");
        each.text.replace(0, folder->atHand.size(), isAside ? folder->aside : folder->onHost);
    }
    return moved;
}

std::optional<std::vector<HostCommand>> HostPaths::commandsOnHosts(const Command& chain) const
{
    std::vector<HostCommand> parts;
    for (const Command& link : chain.links()) {
        std::optional<HostCommand> next = linkOnHost(link);
        if (!next) {
            return std::nullopt;
        }

        if (parts.empty() || (next->broker && parts.back().broker && next->broker != parts.back().broker)) {
            parts.push_back(std::move(*next));
        } else {
            parts.back().command.andThen(next->command);
            parts.back().namesFiles = parts.back().namesFiles || next->namesFiles;
            parts.back().broker = next->broker ? next->broker : parts.back().broker;
        }
    }
    return parts;
}

Text HostPaths::textOnHost(const Text& text) const
{
    std::vector<TextArg> args = text.args.list();
    for (TextArg& each : args) {
        if (each.nested != nullptr) {
            const TextArg changed = arg::text(textOnHost(*each.nested));
            each.nested = changed.nested;
            each.text = changed.text;
        } else if (const Folder* const folder = folderOf(rawName(each.text))) {
            each.text = escapeName(folder->onHost + rawName(each.text).substr(folder->atHand.size()));
        }
    }
    return {text.sentence, args, text.count};
}

} // namespace core
