// Lets the user pass a folder of archives, such as one for each broker. openFolderArchives() keeps one part of each
// split archive, skips the backups inside Kafka's directories, and opens the rest within a limit of number and size. It
// then drops those that were extracted already or that a later archive of the same broker replaces.
//
// FoundData is the Kafka data that lies unpacked in the folder. Its `logDirs` maps each log dir to whether it has root
// files, such as meta.properties. Opened is the result of opening one archive: `directory` is the Kafka data in it,
// `surroundings` is its whole content, and Match::Nothing means that it has no Kafka data.

#include "core/storage/open/open_folder_archives.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/io/archive_signature.h"
#include "core/io/path.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/input/web_page.h"
#include "core/storage/open/open_archive.h"
#include "core/storage/open/repeated_archives.h"

namespace core {

namespace {

constexpr std::size_t kMostFolderArchives = 100;
/// Data on disk may be a broker's, whose host has no room to unpack the backups beside it.
constexpr std::uint64_t kMostBytesBesideData = std::uint64_t{256} << 20;

/// A folder in which the opened archives appear as directories.
class FolderWithArchives : public Directory {
public:
    FolderWithArchives(std::shared_ptr<const Directory> folder, const FolderArchives& archives)
        : folder_(std::move(folder))
    {
        for (const auto& [path, opened] : archives.opened) {
            archives_[path] = opened.surroundings;
        }
    }

    Result<std::vector<DirEntry>> list(const std::string& dir) const override
    {
        const auto [directory, path] = locate(dir);
        return withDirectories(dir, directory->list(path));
    }
    Result<std::vector<DirEntry>> names(const std::string& dir) const override
    {
        const auto [directory, path] = locate(dir);
        return withDirectories(dir, directory->names(path));
    }
    Result<FileContent> open(const std::string& file) const override
    {
        const auto [directory, path] = locate(file);
        return directory->open(path);
    }
    std::string displayPath(const std::string& path) const override { return folder_->displayPath(path); }
    // Only searched for logs and settings, which use it to recognise cycles of links.
    std::optional<std::string> diskPath() const override { return folder_->diskPath(); }
    bool hasRootFiles() const override { return false; }

private:
    std::pair<const Directory*, std::string> locate(const std::string& path) const
    {
        for (const auto& [archive, directory] : archives_) {
            if (path == archive || path.starts_with(archive + '/')) {
                return {directory.get(), path.substr(std::min(path.size(), archive.size() + 1))};
            }
        }
        return {folder_.get(), path};
    }

    Result<std::vector<DirEntry>> withDirectories(const std::string& dir, Result<std::vector<DirEntry>> entries) const
    {
        for (std::size_t i = 0; entries && i < entries.value().size(); ++i) {
            DirEntry& entry = entries.value()[i];
            entry.kind = archives_.contains(joinPath(dir, entry.name)) ? EntryKind::Directory : entry.kind;
        }
        return entries;
    }

    std::shared_ptr<const Directory> folder_;
    std::map<std::string, std::shared_ptr<const Directory>> archives_;
};

/// Whether the directory `dir` of the folder is a log dir of an archive, given that log dir's meta.properties. Without
/// that file, it is enough that `dir` has Kafka data.
bool isSameLogDir(const Result<FileContent>& metaInArchive, const Directory& folder, const std::string& dir,
                  const FoundData& found)
{
    const Result<FileContent> metaInFolder = folder.open(joinPath(dir, kMetaPropertiesFile));
    if (metaInArchive) {
        return metaInFolder && haveSameBytes(metaInArchive.value(), metaInFolder.value());
    }
    return found.partitions.contains(dir) || found.logDirs.contains(dir);
}

/// Whether each log dir of the archive lies where tar or an unzip program puts it: beside the archive, or in a folder
/// of its name. Only those files are repaired, so the archive would keep showing what was wrong.
bool isExtracted(const Directory& folder, const std::string& path, const Opened& archive, const FoundData& found)
{
    // For "a/data.tar.gz", these are "a/" and "a/data/".
    const std::string parent = path.substr(0, path.rfind('/') + 1);
    const std::string stem = path.substr(0, path.find('.', parent.size())) + '/';
    const std::string top = folder.displayPath(path) + '/';

    const auto isOnDiskToo = [&](const LogDirSet::Member& member) {
        // Display paths lead through the archive, so `inner` without `top` is the path inside it.
        const std::string inner = member.directory->displayPath(archive.partitionDir) + '/';
        const Result<FileContent> meta = member.directory->open(kMetaPropertiesFile);
        const auto wasExtractedInto = [&](std::string dir) {
            dir += inner.substr(top.size());
            dir.resize(dir.empty() ? 0 : dir.size() - 1); // without the last slash
            return isSameLogDir(meta, folder, dir, found);
        };
        return inner.starts_with(top) && (wasExtractedInto(parent) || wasExtractedInto(stem));
    };
    return archive.match != Opened::Match::Nothing && std::ranges::all_of(logDirsIn(archive.directory), isOnDiskToo);
}

/// A name with ".log." is that of a rotated server log, and one that begins with "._" is metadata of macOS.
bool isSplitPart(const std::string& path)
{
    const std::string name = path.substr(path.rfind('/') + 1);
    return isNameOfSplitPart(name) && name.find(".log.") == std::string::npos && !name.starts_with("._");
}

/// What all parts of one archive have in common: data.tgz for data.tgz.01 and data.tgz.part-ab.
std::string wholeOfPart(const std::string& path)
{
    const std::size_t name = path.rfind('/') + 1;
    const std::size_t part = path.rfind("part");
    const bool endsInPart = part != std::string::npos && part > path.find('.', name);
    return path.substr(0, endsInPart ? part - 1 : path.rfind('.'));
}

/// The first part of a split archive stands for all. None is needed if they have been joined in the same folder.
/// Beside Kafka data, a single file such as dump.tgz.bk is taken to be only named like a part.
std::set<std::string> withOnePartOfEach(const std::vector<std::string>& paths, bool hasData)
{
    std::set<std::string> kept;
    std::map<std::string, std::set<std::string>> partsByWhole;
    for (const std::string& path : paths) {
        if (isSplitPart(path)) {
            partsByWhole[wholeOfPart(path)].insert(path);
        } else {
            kept.insert(path);
        }
    }

    for (const auto& [whole, parts] : partsByWhole) {
        const bool isJoined = kept.contains(whole);
        if (!isJoined && (parts.size() > 1 || !hasData)) {
            kept.insert(*parts.begin());
        }
    }
    return kept;
}

/// Of several archives of one broker, the latest stays and gets what only the others have (repeated_archives.h).
void leaveOutEarlierArchives(std::map<std::string, Opened>& byPath)
{
    std::vector<std::string> paths;
    std::vector<Opened*> all;
    for (auto& [path, opened] : byPath) {
        paths.push_back(path);
        all.push_back(&opened);
    }
    for (const std::size_t earlier : joinRepeatedArchives(all)) {
        byPath.erase(paths[earlier]);
    }
}

/// Whether no directory above `path` is a partition or a log dir with root files. The latter does not count in a folder
/// that has no partitions at all.
bool liesOutsideData(const std::string& path, const FoundData& found)
{
    for (std::string dir = path; !dir.empty();) {
        dir = folderAbove(dir);
        const auto logDir = found.logDirs.find(dir);
        const bool hasRootFiles = logDir != found.logDirs.end() && logDir->second;
        if (found.partitions.contains(dir) || (hasRootFiles && !found.partitions.empty())) {
            return false;
        }
    }
    return true;
}

/// Opens one archive, and lists it in `archives` as opened, extracted or unread.
void addFolderArchive(FolderArchives& archives, const Directory& folder, const std::string& path,
                      const FoundData& found, const RunContext& context)
{
    const std::string shownPath = folder.displayPath(path);
    Result<Opened> opened = openPath(shownPath, context);
    if (!opened) {
        // The error code cannot tell this, because an archive that exceeds a limit is Unsupported too.
        const bool isUnrelated = opened.error().message() == noKafkaFilesIn(shownPath).message();
        if (!isUnrelated) {
            archives.unread.push_back(opened.error());
        }
        return;
    }

    // openPath() goes by content, and opens what is no archive as a plain file. A part of a split archive ends too
    // early, so for one of those the user is told about the parts and not about corruption.
    const OpenedArchive* const archive = opened.value().archive.get();
    const Result<FileContent> other = archive == nullptr ? folder.open(path) : Error{};
    if (other && isWebPage(other.value().bytes())) {
        archives.unread.push_back(failedDownloadError(shownPath));
    } else if (archive == nullptr) {
        archives.unread.push_back(
            makeError(Errc::Io, TR("%1 has an archive extension but is not an archive, or its header is corrupt"),
                      {arg::path(shownPath)}));
    } else if (isExtracted(folder, path, opened.value(), found)) {
        archives.extracted.push_back(path);
    } else if (archive->damage && isSplitPart(path)) {
        archives.unread.push_back(splitPartError(shownPath));
    } else {
        archives.opened[path] = std::move(opened).value();
    }
}

} // namespace

bool isNamedLikeArchiveOrPart(const std::string& name)
{
    return isNamedLikeArchive(name) || isSplitPart(name);
}

bool isArchiveBesideData(const std::string& path, const FoundData& found)
{
    return isNamedLikeArchive(path) && liesOutsideData(path, found);
}

FolderArchives openFolderArchives(const Directory& folder, const std::vector<std::string>& paths,
                                  const FoundData& found, const RunContext& context)
{
    FolderArchives archives;
    std::uint64_t bytesLeft = found.partitions.empty() ? UINT64_MAX : kMostBytesBesideData;
    std::size_t tried = 0;
    for (const std::string& path : withOnePartOfEach(paths, /*hasData=*/!found.partitions.empty())) {
        if (!liesOutsideData(path, found) || context.stopRequested()) {
            continue;
        }
        if (++tried > kMostFolderArchives) {
            archives.unread.push_back(makeError(Errc::Unsupported,
                                                TR("%1 has too many archives; the first one left out is %2"),
                                                {arg::path(folder.displayPath("")), arg::path(path)}));
            break;
        }

        const std::optional<DirEntry> entry = entryOrNone(folder, path);
        const std::uint64_t size = entry ? entry->size : 0;
        if (size > bytesLeft) {
            archives.unread.push_back(makeError(Errc::Unsupported,
                                                TR("%1 was not unpacked: pass it as a separate path"),
                                                {arg::path(folder.displayPath(path))}));
            continue;
        }
        bytesLeft -= size;
        addFolderArchive(archives, folder, path, found, context);
    }

    leaveOutEarlierArchives(archives.opened);
    return archives;
}

std::shared_ptr<const Directory> withArchivesOpened(std::shared_ptr<const Directory> folder,
                                                    const FolderArchives& archives)
{
    return archives.opened.empty() ? folder : std::make_shared<const FolderWithArchives>(std::move(folder), archives);
}

} // namespace core
