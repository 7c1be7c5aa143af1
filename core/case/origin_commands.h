#pragma once
// The parts that all commands for a broker's host share: its user, the folder of Seglens, and the collector's call.
// What the origin does not tell is written as a placeholder in capitals.

#include <set>

#include "core/case/commands/command.h"
#include "core/case/origin.h"

namespace core {

inline constexpr const char* kLogDirPlaceholder = "LOG_DIR";

/// Returns the user's name or ID, not quoted.
std::string userOnHost(const Origin& origin);
/// Places a command on the broker's host. Its paths must be that host's already
/// (core/remedy/steps/command_lines/host_paths.h).
Command atOrigin(const Origin& origin, Command command);

/// Returns the path of a log dir of the case, not quoted.
std::string logDirOnHost(const Origin& origin, std::size_t logDir);
/// Returns the path of server.properties, not quoted.
std::string settingsOnHost(const Origin& origin);
/// Returns the folder for the program and its backups, not quoted. It lies outside every log dir.
std::string workFolderOnHost(const Origin& origin);

struct CollectorCall {
    std::vector<std::string> names = {}; // of partitions and segments, not quoted
    bool metadataLog = false;
    bool journals = false;
    std::string archive = {}; // in the working directory; empty: the collector chooses a name, and prints it
};

/// `manifest` is that of the broker's last archive, or null. Once an archive has had journals, all later ones get them.
Command collectorCommand(const Origin& origin, const CollectorManifest* manifest, const CollectorCall& call);

/// Says what the placeholders of a command stand for, and where its program comes from if the host lacks it.
std::vector<Text> notesOnCommand(const Command& command);

} // namespace core
