#include "ui/document/extract.h"

#include <QDateTime>
#include <QDir>
#include <QFile>

#include "core/io/copy_tree.h"
#include "core/io/path.h"
#include "core/segment/open_input.h"
#include "ui/document/names.h"

namespace ui {

namespace {

core::Error cannotExtractTo(const std::string& path)
{
    return core::makeError(core::Errc::Io, CORE_TEXT("core", "%1 cannot be written"), {core::arg::path(path)});
}

bool writeWithTime(const std::string& path, core::Bytes bytes, std::int64_t mtimeMs)
{
    QFile file(decodedName(path));
    if (!file.open(QIODevice::WriteOnly)) {
        return false;
    }
    if (!bytes.empty() &&
        file.write(reinterpret_cast<const char*>(bytes.data()), std::ssize(bytes)) != std::ssize(bytes)) {
        return false;
    }
    // Flush first, or the buffered bytes would change the time again.
    return file.flush() && file.setFileTime(QDateTime::fromMSecsSinceEpoch(mtimeMs), QFile::FileModificationTime);
}

/// `dir` is empty for the log dir itself. Directories below its partitions are left out.
core::Status extractDir(const core::Directory& logDir, const std::string& dir, const std::string& to,
                        const core::RunContext& context)
{
    const core::Result<std::vector<core::DirEntry>> entries = logDir.list(dir);
    if (!entries) {
        return entries.error();
    }
    if (!QDir().mkpath(decodedName(core::joinPath(to, dir)))) {
        return cannotExtractTo(core::joinPath(to, dir));
    }

    for (const core::DirEntry& entry : entries.value()) {
        const std::string name = core::joinPath(dir, entry.name);
        if (context.stopRequested()) {
            return core::Error{core::Errc::Cancelled, "stopped"};
        }
        if (entry.kind == core::EntryKind::Directory && dir.empty()) {
            if (core::Status done = extractDir(logDir, name, to, context); !done) {
                return done;
            }
        } else if (entry.kind == core::EntryKind::File) {
            const core::Result<core::FileContent> content = logDir.open(name);
            if (!content) {
                return content.error();
            }
            if (!writeWithTime(core::joinPath(to, name), content.value().bytes(), entry.mtimeMs)) {
                return cannotExtractTo(core::joinPath(to, name));
            }
        }
    }
    return core::Done{};
}

} // namespace

core::Status extractLogDirs(const core::Opened& opened, const std::string& to, const core::RunContext& context)
{
    core::Status done = core::mayWriteDirectory(to);
    for (const core::LogDirSet::Member& member : core::logDirsIn(core::selectPartition(opened, {}).directory)) {
        if (done) {
            done = extractDir(*member.directory, {}, core::joinPath(to, member.path), context);
        }
    }
    return done;
}

} // namespace ui
