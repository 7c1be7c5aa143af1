#pragma once
// The parts that all commands for a broker's host share: its user, the folder of Seglens, and the collector's call.
// What the origin does not tell is written as a placeholder in capitals.

#include <set>

#include "core/case/origin.h"

namespace core {

inline constexpr const char* kLogDirPlaceholder = "LOG_DIR";

/// Returns the user's name or ID, not quoted.
std::string userOnHost(const Origin& origin);
/// Puts sudo before a single command. Its redirections stay with the shell of whoever types it.
std::string asBrokerUser(const Origin& origin, const std::string& command);
/// Makes a single command of a script, so that sudo covers all of it.
std::string inOwnShell(const std::string& script);

/// Returns the path of a log dir of the case, not quoted.
std::string logDirOnHost(const Origin& origin, std::size_t logDir);
/// Returns the path of server.properties, quoted.
std::string settingsOnHost(const Origin& origin);
/// Returns the folder for the program and its backups, not quoted. It lies outside every log dir.
std::string workFolderOnHost(const Origin& origin);
/// Turns a command that begins with "seglens " into one that runs the program in that folder. A repair gets --backup.
std::string seglensOnHost(const Origin& origin, const std::string& command);

struct CollectorCall {
    std::vector<std::string> names = {}; // of partitions and segments, not quoted
    bool metadataLog = false;
    bool journals = false;
    bool serverLogs = true;
    std::string archive = {}; // in the working directory; empty: the collector chooses a name, and prints it
};

/// `manifest` is that of the broker's last archive, or null. Once an archive has had journals, all later ones get them.
std::string collectorCommand(const Origin& origin, const CollectorManifest* manifest, const CollectorCall& call);

/// Explains each placeholder once, in the first step that has it.
class PlaceholderLegend {
public:
    /// Returns the text of a step, followed by what the new placeholders in its command stand for.
    Text explained(const Text& text, const std::string& command);

private:
    std::set<std::string_view> explained_;
};

} // namespace core
