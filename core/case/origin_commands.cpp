#include "core/case/origin_commands.h"

#include <algorithm>
#include <filesystem>

#include "core/base/shell_word.h"
#include "core/base/whole_name.h"
#include "core/io/read_failures.h"

namespace core {

namespace {

struct Placeholder {
    std::string_view name;
    const char* meaning;
};

constexpr Placeholder kPlaceholdersOfOrigin[] = {
    {"KAFKA_USER", CORE_TEXT("core", "KAFKA_USER is the user that runs the broker.")},
    {kLogDirPlaceholder, CORE_TEXT("core", "LOG_DIR is the path of the log directory.")},
    {"SETTINGS", CORE_TEXT("core", "SETTINGS is the broker's server.properties.")},
    {"SERVER_PROPERTIES", CORE_TEXT("core", "SERVER_PROPERTIES is the node's own server.properties.")},
    {"LOGS", CORE_TEXT("core", "LOGS is the folder with server.log.")},
    {"HOST:PORT", CORE_TEXT("core", "HOST:PORT is the address of a running broker.")},
};

std::string backupFolderOnHost(const Origin& origin)
{
    return joinPath(workFolderOnHost(origin), "backup");
}

std::string logsOnHost(const Origin& origin)
{
    if (origin.hasNoLogs) {
        return "-";
    }
    return origin.logsPath.empty() ? "LOGS" : shellWord(origin.logsPath);
}

std::string withoutDots(const std::string& path)
{
    return (std::filesystem::path(path) / "").lexically_normal().parent_path().string();
}

} // namespace

std::string userOnHost(const Origin& origin)
{
    if (origin.user == "0") {
        return "root";
    }
    return origin.user.empty() ? "KAFKA_USER" : origin.user;
}

std::string asBrokerUser(const Origin& origin, const std::string& command)
{
    const std::string user = userOnHost(origin);
    const bool isNumeric = user.find_first_not_of("0123456789") == std::string::npos;
    return "sudo -u " + shellWord(isNumeric ? '#' + user : user) + ' ' + command;
}

std::string inOwnShell(const std::string& script)
{
    // Double quotes are easier to read around a script that has single ones, if they change nothing in it.
    const bool suitsDoubleQuotes = script.find_first_of("$`\"!") == std::string::npos &&
                                   script.find("\\\\") == std::string::npos && !script.ends_with('\\');
    if (suitsDoubleQuotes && script.find('\'') != std::string::npos) {
        return "sh -c \"" + script + '"';
    }

    // shellWord() writes a name with control characters as $'...', whose quoting not every sh knows.
    std::string command = script.find("$'") == std::string::npos ? "sh -c '" : "bash -c '";
    for (const char c : script) {
        command += c == '\'' ? std::string("'\\''") : std::string(1, c);
    }
    return command + '\'';
}

std::string logDirOnHost(const Origin& origin, std::size_t logDir)
{
    return origin.pathOfLogDir.contains(logDir) ? origin.pathOfLogDir.at(logDir) : kLogDirPlaceholder;
}

std::string settingsOnHost(const Origin& origin)
{
    return origin.settingsPath.empty() ? "SETTINGS" : shellWord(origin.settingsPath);
}

std::string workFolderOnHost(const Origin& origin)
{
    // Beside a log dir there is usually room for a backup, and nothing that cleans up old files.
    for (const std::string& logDir : origin.logDirs) {
        const std::string parent = parentPath(withoutDots(logDir));
        std::string folder = joinPath(parent, "seglens");
        const auto overlaps = [&folder](const std::string& other) {
            return isAtOrBelow(folder, withoutDots(other)) || isAtOrBelow(withoutDots(other), folder);
        };
        if (parent.size() > 1 && std::ranges::none_of(origin.logDirs, overlaps)) {
            return folder;
        }
    }
    return "/var/tmp/seglens";
}

std::string seglensOnHost(const Origin& origin, const std::string& command)
{
    std::string onHost = shellWord(joinPath(workFolderOnHost(origin), "seglens")) + command.substr(command.find(' '));
    if (command.starts_with("seglens repair ")) {
        onHost += " --backup " + shellWord(backupFolderOnHost(origin));
    }
    return asBrokerUser(origin, onHost);
}

std::string collectorCommand(const Origin& origin, const CollectorManifest* manifest, const CollectorCall& call)
{
    std::string words = call.metadataLog ? " -m" : "";
    if (call.journals) {
        words += " -j " + shellWord(backupFolderOnHost(origin));
    } else if (manifest != nullptr && !manifest->journals.empty()) {
        // Each journal lies in a folder of its own below that of the backups.
        const std::string folder = shellPath(parentPath(parentPath(manifest->journals.front())));
        words += " -j " + (folder.starts_with('$') ? shellWord(backupFolderOnHost(origin)) : folder);
    }
    words += call.archive.empty() ? "" : " -o -";
    words += ' ' + settingsOnHost(origin) + ' ' + (call.serverLogs ? logsOnHost(origin) : "-");
    for (const std::string& name : call.names) {
        words += ' ' + shellWord(name);
    }
    if (!origin.isKnown() && call.archive.empty()) {
        return "sh seglens-collect" + words;
    }

    // The broker's user may have no access to the working directory, so the typist's shell opens both files.
    const std::string output = call.archive.empty() ? "" : " > " + shellPath(call.archive);
    return asBrokerUser(origin, "sh -s --" + words) + " < seglens-collect" + output;
}

Text PlaceholderLegend::explained(const Text& text, const std::string& command)
{
    Text whole = text;
    for (const Placeholder& placeholder : kPlaceholdersOfOrigin) {
        const bool isUsed = hasWholeName(command, placeholder.name) &&
                            command.find('/' + std::string(placeholder.name)) == std::string::npos;
        if (isUsed && explained_.insert(placeholder.name).second) {
            whole = sentence(CORE_TEXT("core", "%1 %2"), {arg::text(whole), arg::text(sentence(placeholder.meaning))});
        }
    }
    return whole;
}

} // namespace core
