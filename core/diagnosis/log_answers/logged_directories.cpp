#include "core/diagnosis/log_answers/logged_directories.h"

#include <algorithm>

#include "core/base/whole_name.h"
#include "core/broker/startup/start_node.h"
#include "core/io/path.h"

namespace core {

namespace {

std::string wholeTextOf(const LogMatch& match)
{
    return match.last.text + ' ' + match.last.cause;
}

bool mayBeOfDottedDeleteDir(const LogMatch& match)
{
    const std::string_view id = match.message->id;
    return id == "invalid-number" ||
           (id == "log-loading-failed" && wholeTextOf(match).find("StringIndexOutOfBounds") != std::string::npos);
}

std::vector<std::string> subdirectoriesOf(const Directory& root, const std::string& dir)
{
    std::vector<std::string> names;
    const Result<std::vector<DirEntry>> entries = root.names(dir);
    for (const DirEntry& entry : entries ? entries.value() : std::vector<DirEntry>()) {
        if (entry.kind == EntryKind::Directory) {
            names.push_back(entry.name);
        }
    }
    return names;
}

/// What steps have moved into folders beside this log dir (moveOutCommand()).
std::vector<std::string> directoriesMovedOutOf(const std::string& logDirPath)
{
    const std::shared_ptr<const Directory> parent = diskDirectory(parentPath(logDirPath), /*hasRootFiles=*/false);
    std::vector<std::string> moved;
    for (const std::string& folder : subdirectoriesOf(*parent, "")) {
        if (folder.find("-old.seglens.") != std::string::npos) {
            std::ranges::move(subdirectoriesOf(*parent, folder), std::back_inserter(moved));
        }
    }
    return moved;
}

} // namespace

Text absentPartitionSentence(const LoggedLine& line, const Case& subject)
{
    if (line.broker == nullptr || line.match.places.empty()) {
        return {};
    }
    for (const LogPlace& place : line.match.places) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(place.dir);
        const auto hasDirectory = [&place](const auto& logDir) { return static_cast<bool>(logDir->names(place.dir)); };
        const auto hasCheckpoint = [&name](const auto& logDir) {
            const auto root = readRoot(*logDir);
            return root && root.value()->highWatermarks.find(name->topic, name->partition);
        };
        const auto logDirs = subject.directoriesOf(line.broker->logDirs);
        if (name && std::ranges::none_of(logDirs, hasDirectory) && std::ranges::any_of(logDirs, hasCheckpoint)) {
            return sentence(TR("The checkpoints list %1, but its directory is missing."), {arg::path(place.dir)});
        }
    }
    return {};
}

Text fixForDottedDeleteDir(const LoggedLine& line, const Case& subject)
{
    if (!mayBeOfDottedDeleteDir(line.match) || line.broker == nullptr || line.story->release ||
        line.broker->settings.isReleaseGiven() || line.broker->cluster != nullptr) {
        return {};
    }
    for (const auto& logDir : subject.directoriesOf(line.broker->logDirs)) {
        for (const std::string& name : subdirectoriesOf(*logDir, "")) {
            if (isDottedDeleteDir(name)) {
                return sentence(TR("Move %1 and the other -delete directories out of the log "
                                   "directory. Kafka 0.10.2.0 and 0.10.2.1 cannot parse such a name if "
                                   "the topic has a dot."),
                                {arg::path(name)});
            }
        }
    }
    return {};
}

bool wasDirectoryMovedOut(const LoggedLine& line, const Case& subject)
{
    const bool isOfForeignName = line.match.message == &logMessage("invalid-directory-name");
    if (line.broker == nullptr || !(isOfForeignName || mayBeOfDottedDeleteDir(line.match))) {
        return false;
    }
    const std::string text = wholeTextOf(line.match);
    const auto isCause = [&](const std::string& name) {
        return isOfForeignName ? !parsePartitionDirName(name) && hasWholeName(text, name) : isDottedDeleteDir(name);
    };

    bool isProven = false;
    for (const auto& logDir : subject.directoriesOf(line.broker->logDirs)) {
        const std::optional<std::string> path = logDir->diskPath();
        if (!path || std::ranges::any_of(subdirectoriesOf(*logDir, ""), isCause)) {
            return false;
        }
        // A copy may only have left the directory out, so it needs the folder that the printed command has made.
        const bool isOriginal = isOfForeignName && text.find(' ' + *path + '/') != std::string::npos;
        isProven = isProven || isOriginal || std::ranges::any_of(directoriesMovedOutOf(*path), isCause);
    }
    return isProven;
}

} // namespace core
