#include "ui/document/extract.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QTemporaryDir>

#include <algorithm>

#include "core/io/archive_tree.h"
#include "core/io/copy_tree.h"
#include "core/io/file_writer.h"
#include "core/io/path.h"
#include "core/io/system.h"
#include "core/storage/segment/nested_data.h"
#include "ui/document/names.h"

namespace ui {

namespace {

core::Error cannotExtractTo(const std::string& path)
{
    return core::makeError(core::Errc::Io, TR("%1 cannot be written"), {core::arg::path(path)});
}

core::Status writeWithTime(const std::string& path, core::Bytes bytes, std::int64_t mtimeMs)
{
    // In pieces, so that the zeros of a preallocated index become a hole.
    constexpr std::size_t kPieceBytes = std::size_t{1} << 20;
    core::FileWriter writer(path);
    for (std::size_t pos = 0; pos < bytes.size(); pos += kPieceBytes) {
        if (!writer.append(bytes.subspan(pos, std::min(kPieceBytes, bytes.size() - pos)))) {
            break;
        }
    }
    RETURN_IF_ERROR(writer.finish());

    QFile file(decodedName(path));
    const bool hasTime = file.open(QIODevice::ReadOnly) &&
                         file.setFileTime(QDateTime::fromMSecsSinceEpoch(mtimeMs), QFile::FileModificationTime);
    return hasTime ? core::Status(core::Done{}) : cannotExtractTo(path);
}

/// Writes the files in one folder of the archive into `to`.
core::Status extractFiles(const core::ArchiveTree& tree, const std::string& dir, const std::string& to,
                          const core::RunContext& context)
{
    ASSIGN_OR_RETURN(const std::vector<core::DirEntry> entries, tree.list(dir));
    if (!QDir().mkpath(decodedName(to))) {
        return cannotExtractTo(to);
    }

    // A server log at which the archive breaks off can be left out. A missing file of the broker would look lost.
    const core::DirEvidence kinds = core::evidenceOf(entries);
    const bool mustBeComplete = kinds.segmentFiles || kinds.partitionFiles || kinds.rootFiles;
    for (const core::DirEntry& entry : entries) {
        if (context.stopRequested()) {
            return core::Error{core::Errc::Cancelled, "stopped"};
        }
        if (entry.kind != core::EntryKind::File) {
            continue;
        }

        if (const core::Result<core::FileContent> content = tree.open(core::joinPath(dir, entry.name))) {
            RETURN_IF_ERROR(writeWithTime(core::joinPath(to, entry.name), content.value().bytes(), entry.mtimeMs));
        } else if (mustBeComplete) {
            return content.error();
        }
    }
    return core::Done{};
}

/// A link to a folder, such as a partition on another disk, becomes a folder with its files. Nothing below it is
/// followed, since links can form a circle.
std::vector<std::string> foldersToExtract(const core::ArchiveTree& tree)
{
    std::vector<std::string> folders = {""};
    for (const std::string& dir : tree.directories()) {
        const core::Result<std::vector<core::DirEntry>> entries = tree.list(dir);
        for (const core::DirEntry& entry : entries ? entries.value() : std::vector<core::DirEntry>()) {
            if (entry.kind == core::EntryKind::Directory) {
                folders.push_back(core::joinPath(dir, entry.name));
            }
        }
    }
    return folders;
}

} // namespace

core::Status extractArchive(const core::Opened& opened, const std::string& to, const core::RunContext& context)
{
    const core::ArchiveTree* const tree = opened.surroundings ? core::archiveTreeOf(*opened.surroundings) : nullptr;
    if (tree == nullptr) {
        return cannotExtractTo(to);
    }

    RETURN_IF_ERROR(core::mayWriteDirectory(to));

    // A part of the files would look like a loss of records, so the folder gets its name only when it is complete.
    const QTemporaryDir scratch(decodedName(to + ".incomplete-XXXXXX"));
    if (!scratch.isValid()) {
        return cannotExtractTo(to);
    }
    const std::string unfinished = core::joinPath(encodedName(scratch.path()), "files");

    // The files of a partition that were packed without their directory need it back.
    const bool isBarePartition = core::evidenceOf(tree->list("").value()).segmentFiles;
    const std::string top = isBarePartition ? core::joinPath(unfinished, opened.partitionDir) : unfinished;

    for (const std::string& dir : foldersToExtract(*tree)) {
        RETURN_IF_ERROR(extractFiles(*tree, dir, core::joinPath(top, dir), context));
    }
    return core::sys::rename(unfinished, to) ? core::Status(core::Done{}) : cannotExtractTo(to);
}

QString archiveRefusalText(const core::Opened& opened)
{
    if (opened.archive != nullptr && opened.archive->isCollected) {
        return QCoreApplication::translate(
            "ui::MainWindow", "These files are the collector's copy. The report has the steps for the broker's host.");
    }
    return QCoreApplication::translate("ui::MainWindow", "These files are in an archive. Extract it first.");
}

} // namespace ui
