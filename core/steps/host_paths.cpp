// Every path in a command was quoted by shellWord(), as one word. Such a word is read back, changed and quoted again,
// so no character of either path ever reaches the shell unquoted. All else is copied as it is.

#include "core/steps/host_paths.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/case/case_evidence.h"
#include "core/case/origin_commands.h"

namespace core {

namespace {

constexpr std::string_view kBetweenWords = " ()\"|;<>&";
constexpr std::string_view kChainLink = " && ";

/// Takes the rest of a $'...', and returns its value.
std::string takeEscapedQuote(std::string_view& rest)
{
    std::string escaped;
    while (!rest.empty() && rest.front() != '\'') {
        const std::string_view piece = rest.substr(0, rest.front() == '\\' ? 2 : 1);
        escaped += piece == "\\'" ? "'" : piece;
        rest.remove_prefix(piece.size());
    }
    rest.remove_prefix(std::min<std::size_t>(1, rest.size()));
    return rawName(escaped);
}

/// Takes one word from the front of a command, and returns it without its quotes.
std::string takeShellWord(std::string_view& rest)
{
    std::string value;
    while (!rest.empty() && kBetweenWords.find(rest.front()) == std::string_view::npos) {
        if (rest.starts_with("$'")) {
            rest.remove_prefix(2);
            value += takeEscapedQuote(rest);
        } else if (rest.starts_with('\'')) {
            const std::string_view quoted = rest.substr(1, rest.find('\'', 1) - 1);
            value += quoted;
            rest.remove_prefix(std::min(quoted.size() + 2, rest.size()));
        } else {
            const std::string_view piece = rest.substr(0, rest.front() == '\\' ? 2 : 1);
            value += piece.back();
            rest.remove_prefix(piece.size());
        }
    }
    return value;
}

} // namespace

HostPaths::HostPaths(const CaseCommands& commands)
{
    const Case& subject = commands.subject();
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const CaseLogDir& logDir = subject.logDirs()[i];
        const std::string onHost = logDirOnHost(commands.origins()[logDir.broker], i);
        folders_.push_back({commands.pathOfLogDir(i), onHost, logDir.broker});
        folders_.push_back({logDir.directory->displayPath(""), onHost, logDir.broker});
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

/// Takes the chain up to its next link outside parentheses.
std::optional<HostCommand> HostPaths::takeCommand(std::string_view& chain) const
{
    HostCommand taken;
    int depth = 0;
    while (!chain.empty() && !(depth == 0 && chain.starts_with(kChainLink))) {
        if (const char next = chain.front(); kBetweenWords.find(next) != std::string_view::npos) {
            depth += static_cast<int>(next == '(') - static_cast<int>(next == ')');
            taken.command += next;
            chain.remove_prefix(1);
            continue;
        }

        const std::string_view before = chain;
        const std::string word = takeShellWord(chain);
        const Folder* const folder = folderOf(word);
        if (folder == nullptr) {
            taken.command += before.substr(0, before.size() - chain.size());
            continue;
        }
        if (taken.broker && folder->broker != taken.broker) {
            return std::nullopt;
        }
        taken.broker = folder->broker;
        taken.command += shellWord(folder->onHost + word.substr(folder->atHand.size()));
    }
    chain.remove_prefix(std::min(kChainLink.size(), chain.size()));
    return taken;
}

std::optional<std::vector<HostCommand>> HostPaths::commandsOnHosts(const std::string& chain) const
{
    std::vector<HostCommand> parts;
    for (std::string_view rest = chain; !rest.empty();) {
        std::optional<HostCommand> next = takeCommand(rest);
        if (!next) {
            return std::nullopt;
        }

        if (parts.empty() || (next->broker && parts.back().broker && next->broker != parts.back().broker)) {
            parts.push_back(std::move(*next));
        } else {
            parts.back().command.append(kChainLink).append(next->command);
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
