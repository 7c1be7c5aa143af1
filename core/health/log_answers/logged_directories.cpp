#include "core/health/log_answers/logged_directories.h"

#include <algorithm>

#include "core/start/start_node.h"

namespace core {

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
            return sentence(CORE_TEXT("core", "The checkpoints list %1, but its directory is missing."),
                            {arg::path(place.dir)});
        }
    }
    return {};
}

Text fixForDottedDeleteDir(const LoggedLine& line, const Case& subject)
{
    const LogMatch& match = line.match;
    const std::string_view id = match.message->id;
    const std::string text = match.last.text + ' ' + match.last.cause;
    const bool failedToParse = id == "invalid-number" ||
                               (id == "log-loading-failed" && text.find("StringIndexOutOfBounds") != std::string::npos);
    if (!failedToParse || line.broker == nullptr || line.story->release || line.broker->settings.isReleaseGiven() ||
        line.broker->cluster != nullptr) {
        return {};
    }

    for (const auto& logDir : subject.directoriesOf(line.broker->logDirs)) {
        const Result<std::vector<DirEntry>> entries = logDir->names("");
        for (const DirEntry& entry : entries ? entries.value() : std::vector<DirEntry>()) {
            if (entry.kind == EntryKind::Directory && isDottedDeleteDir(entry.name)) {
                return sentence(CORE_TEXT("core", "Move %1 and the other -delete directories out of the log "
                                                  "directory. Kafka 0.10.2.0 and 0.10.2.1 cannot parse such a name if "
                                                  "the topic has a dot."),
                                {arg::path(entry.name)});
            }
        }
    }
    return {};
}

} // namespace core
