#include "core/case/local_origin.h"

#include <algorithm>

#include "core/base/byte_cursor.h"
#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/case/case_evidence.h"
#include "core/case/origin_commands.h"
#include "core/io/disk_file.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/process.h"

namespace core {

namespace {

/// The static program cannot ask the name service, so a user that only LDAP knows keeps its number.
std::string nameOfLocalUser(std::uint32_t uid)
{
    constexpr std::size_t kIdColumn = 2;
    std::string number = std::to_string(uid);
    if (const Result<FileContent> accounts = openDiskFile("/etc/passwd")) {
        for (const std::string_view line : piecesOf(core::textOf(accounts.value().bytes()), "\n")) {
            const std::vector<std::string_view> columns = piecesOf(line, ":");
            if (columns.size() > kIdColumn && columns[kIdColumn] == number) {
                return std::string(columns.front());
            }
        }
    }
    return number;
}

/// Root owns a freshly mounted volume, and the files after one startup as root. That never shows the broker's user.
void takeOwnerOfLocalLogDir(Origin& origin, const std::string& logDir)
{
    for (const std::string& path : {joinPath(logDir, kMetaPropertiesFile), logDir}) {
        if (const std::optional<PathStatus> status = statusOf(path); status && status->uid != 0) {
            origin.user = nameOfLocalUser(status->uid);
            origin.group = std::to_string(status->gid);
            return;
        }
    }
}

} // namespace

bool addFactsOfThisHost(Origin& origin, const Case& subject, const std::string& path)
{
    if (std::ranges::none_of(origin.logDirs,
                             [&path](const std::string& configured) { return isSameFile(configured, path); })) {
        return false;
    }
    takeOwnerOfLocalLogDir(origin, path);
    origin.inContainer = sys::isInContainer();
    origin.hasProgram = statusOf(joinPath(workFolderOnHost(origin), "seglens")).has_value();

    const CaseEvidence& evidence = subject.evidence();
    const bool isAlone = subject.brokers().size() == 1;
    const SettingsFile* const settings = evidence.propertiesOf(origin.nodeId, isAlone);
    for (const auto& [pathOfFile, source] : evidence.filesOnDisk) {
        const std::string resolved = realPath(pathOfFile).value_or("");
        if (escapeName(resolved) != resolved) {
            continue;
        }
        if (settings != nullptr && source == settings->source) {
            origin.settingsPath = resolved;
        } else if (isAlone && lastName(resolved) == "server.log") {
            origin.logsPath = parentPath(resolved);
        }
    }
    return true;
}

} // namespace core
