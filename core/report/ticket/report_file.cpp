#include "core/report/ticket/report_file.h"

#include <algorithm>
#include <span>

#include "core/base/escape.h"
#include "core/io/atomic_file.h"
#include "core/io/copy_tree.h"
#include "core/io/path_status.h"
#include "core/io/system.h"
#include "core/storage/input/log_dir_set.h"

namespace core {

bool liesIn(const std::string& file, const Opened& opened)
{
    if (opened.logDirs != nullptr) {
        return std::ranges::any_of(opened.logDirs->members(), [&](const LogDirSet::Member& member) {
            return liesIn(file, Opened{.directory = member.directory});
        });
    }
    const std::optional<std::string> logDir = opened.directory->diskPath();
    if (!logDir) {
        return false;
    }
    const std::string directory = opened.directory->hasRootFiles() ? *logDir : joinPath(*logDir, opened.partitionDir);
    return liesBelow(file, directory);
}

Status writeUserFile(const std::string& file, std::string_view content)
{
    return writeUserFile(file, [content](const auto& append) { return append(std::as_bytes(std::span(content))); });
}

Status writeUserFile(const std::string& file, const StreamedContent& source)
{
    RETURN_IF_ERROR(requireOutsideLogDir(file));
    FileAttributes attributes{.uid = sys::userId(), .gid = sys::groupId()};
    if (const std::optional<PathStatus> status = statusOf(file)) {
        if (status->kind != PathKind::File) { // a FIFO or a device would be replaced by a file
            return makeError(Errc::Io, TR("cannot write %1: not a regular file"), {arg::path(file)});
        }
        attributes.mode = status->mode;
    }
    return replaceFile(file, source, attributes);
}

} // namespace core
