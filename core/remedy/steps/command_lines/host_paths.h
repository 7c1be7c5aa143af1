#pragma once
// The checks write shell commands and sentences about the files at hand, long before anyone chooses where the steps
// will run. This puts the paths of the brokers' hosts into them.

#include "core/remedy/steps/command_lines/case_commands.h"

namespace core {

/// A part of a command that runs on one host.
struct HostCommand {
    Command command = {};
    std::optional<std::size_t> broker = {}; // whose log dirs it names; nothing if it names none
    bool namesFiles = false;                // also true for an empty folder, which has no broker
};

class HostPaths {
public:
    explicit HostPaths(const CaseCommands& commands);

    /// Divides a chain of commands by the brokers whose log dirs they name. Returns nothing if one of them needs the
    /// files of two hosts at once.
    std::optional<std::vector<HostCommand>> commandsOnHosts(const Command& chain) const;
    Text textOnHost(const Text& text) const;

private:
    struct Folder {
        std::string atHand; // an absolute path, or the placeholder of a log dir in an archive
        std::string onHost;
        std::optional<std::size_t> broker = {}; // nothing for an empty folder, which is no log dir of the case
        std::string aside = {}; // replaces `onHost` in the name of a folder beside it; empty: nothing does
    };

    const Folder* folderOf(const std::string& path) const;
    std::optional<HostCommand> linkOnHost(Command link) const;

    std::vector<Folder> folders_; // the longest first
};

} // namespace core
