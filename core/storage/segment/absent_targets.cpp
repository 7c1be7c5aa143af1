#include "core/storage/segment/absent_targets.h"

#include "core/base/text.h"
#include "core/io/path_status.h"
#include "core/io/read_failures.h"
#include "core/storage/input/placeholders.h"
#include "core/storage/segment/expired_files.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

/// No volume that is mounted later gives such a link a target.
bool isLinkLoop(const Directory& logDir, const std::string& path)
{
    const std::string link = logDir.displayPath(path);
    return isOfKind(link, PathKind::Link) && !resolvedPath(link);
}

} // namespace

std::vector<std::string> danglingLogsOf(const PartitionDir& partition)
{
    std::vector<std::string> names;
    for (const DirEntry& entry : partition.oddEntries) {
        const std::optional<Offset> base = liveBase(parseFileName(entry.name), FileKind::Log);
        const bool isDanglingLog =
            entry.kind == EntryKind::DanglingLink && base && !isOfExpiredSegment(partition, *base);
        // The links of git-annex have their own advice.
        const std::string path = joinPath(partition.dir, entry.name);
        if (isDanglingLog && !isLinkLoop(*partition.directory, path) &&
            !placeholderErrorOf(*partition.directory, path)) {
            names.push_back(entry.name);
        }
    }
    return names;
}

Text targetOfLinkPhrase(const Directory& logDir, const std::string& path)
{
    const std::string link = logDir.displayPath(path);
    const std::optional<std::string> target = isOfKind(link, PathKind::Link) ? resolvedPath(link) : std::nullopt;
    return target ? sentence("%1", {arg::path(*target)}) : sentence(TR("a path outside these files"));
}

Error recordAbsentTarget(const Directory& logDir, const std::string& path)
{
    const Error error = makeError(Errc::Io, TR("%1 is a link to %2, which cannot be reached"),
                                  {arg::path(path), targetOfLinkPhrase(logDir, path)});
    return ReadFailures::record(logDir.displayPath(path), error);
}

} // namespace core
