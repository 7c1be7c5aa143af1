#include "core/case/origin_commands.h"

#include <algorithm>
#include <filesystem>

#include "core/base/escape.h"
#include "core/io/read_failures.h"

namespace core {

namespace {

constexpr const char* kWorkFolderInContainer = "/seglens";

struct Placeholder {
    std::string_view name;
    const char* meaning;
};

constexpr Placeholder kPlaceholders[] = {
    {"KAFKA_USER", TR("KAFKA_USER is the user that runs the broker.")},
    {kLogDirPlaceholder, TR("LOG_DIR is the path of the log directory.")},
    {"SETTINGS", TR("SETTINGS is the broker's server.properties.")},
    {"SERVER_PROPERTIES", TR("SERVER_PROPERTIES is the node's own server.properties.")},
    {"LOGS", TR("LOGS is the folder with server.log.")},
    {"HOST:PORT", TR("HOST:PORT is the address of a running broker.")},
    {kClientPropertiesPlaceholder, TR("CLIENT_PROPERTIES is a file with an administrator's SASL or TLS settings.")},
    {kZooKeeperPlaceholder, TR("ZOOKEEPER_CONNECT is the value of zookeeper.connect.")},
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
    return origin.logsPath.empty() ? "LOGS" : origin.logsPath;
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

Command atOrigin(const Origin& origin, Command command)
{
    command.place = {.kind = origin.inContainer ? CommandPlace::Kind::Container : CommandPlace::Kind::Host,
                     .user = userOnHost(origin),
                     .group = origin.group,
                     .program = joinPath(workFolderOnHost(origin), "seglens"),
                     .backupFolder = backupFolderOnHost(origin),
                     .hasProgram = origin.hasProgram};
    if (!origin.kafkaTopicsTool.empty()) {
        command.place.kafkaToolsFolder = parentPath(origin.kafkaTopicsTool);
        command.place.kafkaToolsSuffix = origin.kafkaTopicsTool.ends_with(".sh") ? ".sh" : "";
    }
    return withAccess(std::move(command), origin.access);
}

std::string logDirOnHost(const Origin& origin, std::size_t logDir)
{
    return origin.pathOfLogDir.contains(logDir) ? origin.pathOfLogDir.at(logDir) : kLogDirPlaceholder;
}

std::string settingsOnHost(const Origin& origin)
{
    return origin.settingsPath.empty() ? "SETTINGS" : origin.settingsPath;
}

std::string workFolderOnHost(const Origin& origin)
{
    if (origin.inContainer) {
        return kWorkFolderInContainer;
    }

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

Command collectorCommand(const Origin& origin, const CollectorManifest* manifest, const CollectorCall& call)
{
    Command command(call.metadataLog ? "seglens-collect -m" : "seglens-collect");
    if (call.journals) {
        command.add("-j %1", {word::path(backupFolderOnHost(origin))});
    } else if (manifest != nullptr && !manifest->journals.empty()) {
        // Each journal lies in a folder of its own below that of the backups.
        const std::string folder = parentPath(parentPath(manifest->journals.front()));
        const bool suitsEveryShell = escapeName(folder) == folder;
        command.add("-j %1", {word::path(suitsEveryShell ? folder : backupFolderOnHost(origin))});
    }
    if (!call.archive.empty()) {
        command.add("-o -").outputFile = call.archive;
    } else if (origin.inContainer) { // its /tmp goes with it
        command.add("-o -").outputFile = "broker-" + std::to_string(origin.nodeId.value_or(0)) + ".tgz";
    }

    command.add("%1 %2", {word::path(settingsOnHost(origin)), word::path(logsOnHost(origin))});
    if (!call.names.empty()) {
        command.add("%1", {word::values(call.names)});
    }
    return origin.isKnown() || !origin.settingsPath.empty() || !call.archive.empty() ? atOrigin(origin, command)
                                                                                     : command;
}

std::vector<Text> notesOnCommand(const Command& command)
{
    const CommandPlace& place = command.place;
    std::vector<Text> notes;
    if (place.kind == CommandPlace::Kind::Container) {
        notes.push_back(
            sentence(TR("Run all commands in a helper container with the image, volumes and user of the broker's "
                        "container, and with its settings and server logs at the same paths. Mount a lasting "
                        "folder at %1 and work in it, so that backups and results outlive the helper."),
                     {arg::path(kWorkFolderInContainer)}));
    }

    const bool runsSeglens = std::ranges::count(command.links(), Command::Tool::Seglens, &Command::tool) > 0;
    if (runsSeglens && place.kind != CommandPlace::Kind::ThisMachine && !place.hasProgram) {
        notes.push_back(sentence(TR("%1 is the static program. Copy it there on each host, into a folder that user %2 "
                                    "owns, and make it executable."),
                                 {arg::path(place.program), arg::path(place.user)}));
    }

    for (const Placeholder& placeholder : kPlaceholders) {
        if (command.leavesOpen(placeholder.name)) {
            notes.push_back(sentence(placeholder.meaning));
        }
    }
    return notes;
}

} // namespace core
