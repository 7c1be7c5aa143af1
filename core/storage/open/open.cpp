#include "core/storage/open/open.h"

#include <algorithm>
#include <utility>

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/format/file_name.h"
#include "core/io/archive_reader.h"
#include "core/io/archive_signature.h"
#include "core/io/content_parts.h"
#include "core/io/disk_file.h"
#include "core/io/path_status.h"
#include "core/io/syscalls.h"
#include "core/storage/input/text_conversion.h"
#include "core/storage/open/open_archive.h"
#include "core/storage/open/open_copy.h"
#include "core/storage/open/open_paste.h"
#include "core/storage/segment/nested_data.h"

namespace core {

namespace {

/// Where a directory lies: `parent` + "/" + `name` is its path.
struct Location {
    std::string parent;
    std::string name;
    std::string path() const { return joinPath(parent, name); }
};

// Absolute, without "." and repeated or trailing slashes. Links are kept, since a link in a log dir is a partition dir
// of that log dir; only behind ".." its target counts, as for the kernel.
std::optional<Location> placeOf(const std::string& path)
{
    std::string absolute = path;
    if (path.empty() || path.front() != '/') {
        const std::optional<std::string> current = workingDir();
        if (!current) {
            return std::nullopt;
        }
        absolute = joinPath(*current, path);
    }
    std::vector<std::string> parts;
    for (const std::string_view part : piecesOf(absolute, "/")) {
        if (part == "..") {
            const std::optional<std::string> target = realPath(absolute);
            return target ? placeOf(*target) : std::nullopt;
        }
        if (!part.empty() && part != ".") {
            parts.emplace_back(part);
        }
    }
    if (parts.empty()) {
        return Location{"/", "."};
    }
    Location place{"/", parts.back()};
    for (std::size_t i = 0; i + 1 < parts.size(); ++i) {
        place.parent = joinPath(place.parent, parts[i]);
    }
    return place;
}

Result<std::vector<DirEntry>> listDir(const std::string& path)
{
    return diskDirectory(path, false)->names("");
}

bool holdsRootFiles(const std::string& dir)
{
    return evidenceOf(namesOrNone(*diskDirectory(dir, false), "")).rootFiles;
}

/// Is the directory a partition dir (else a log dir)?
bool isPartitionDir(const Location& place, const std::vector<DirEntry>& entries)
{
    const DirEvidence evidence = evidenceOf(entries);
    const bool looksLikeOne = evidence.segmentFiles ||
                              (!evidence.rootFiles && (evidence.partitionFiles || parsePartitionDirName(place.name)));
    return looksLikeOne && !isLogDirContainer(*diskDirectory(place.parent, false), place.name);
}

Opened openPartitionDir(const Location& place)
{
    Opened opened{Opened::What::PartitionDir, nullptr, place.name};
    if (holdsRootFiles(place.parent)) {
        opened.directory = diskDirectory(place.parent, true);
        return opened;
    }
    // A link from elsewhere into a log dir, or a link in a log dir through which the shell has entered the directory.
    const std::optional<std::string> target = realPath(place.path());
    for (const std::string& alias : {target.value_or(""), shellWorkingDir()}) {
        const std::optional<Location> real = target && realPath(alias) == target ? placeOf(alias) : std::nullopt;
        if (real && real->parent != place.parent && holdsRootFiles(real->parent)) {
            opened.partitionDir = real->name;
            opened.directory = diskDirectory(real->parent, true);
            return opened;
        }
    }
    opened.directory = diskDirectory(place.parent, false, place.name);
    return opened;
}

Opened openLogDir(const std::string& path, const std::vector<DirEntry>& entries)
{
    return {Opened::What::LogDir, diskDirectory(path, evidenceOf(entries).rootFiles)};
}

Result<Opened> openFileIn(const Location& dir, const std::string& file)
{
    ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, listDir(dir.path()));
    const DirEvidence evidence = evidenceOf(entries);
    const bool ofRoot = !evidence.segmentFiles && evidence.rootFiles && !isPartitionKind(parseFileName(file).kind);
    Opened opened = ofRoot ? openLogDir(dir.path(), entries) : openPartitionDir(dir);
    opened.what = Opened::What::File;
    opened.file = file;
    return opened;
}

/// The content of an archive. A file that Kafka would call so is what it is called, whatever is in it.
std::optional<FileContent> archiveAt(const std::string& path)
{
    const FileName name = parseFileName(path.substr(path.rfind('/') + 1));
    if (isSegmentFile(name) || isRootFile(name.kind) || isPartitionKind(name.kind)) {
        return std::nullopt;
    }
    Result<FileContent> content = openDiskFile(path);
    if (!content || (archiveKind(content.value().bytes(0, kArchiveHeadBytes)) == ArchiveKind::None &&
                     bannerBytes(content.value().bytes()) == 0)) {
        return std::nullopt;
    }
    return std::move(content).value();
}

/// Why a file that is no whole archive may be so.
std::optional<Error> asSplitPart(const std::string& path)
{
    const std::string name = path.substr(path.rfind('/') + 1);
    const Result<FileContent> zip = name.ends_with(".zip") ? openDiskFile(path) : FileContent();
    if (!isNameOfSplitPart(name) && !(zip && isPartOfSplitZip(zip.value().bytes()))) {
        return std::nullopt;
    }
    return splitPartError(path);
}

/// Why a file that is named like an archive is none.
std::optional<Error> asConvertedArchive(const std::string& path)
{
    const Result<FileContent> content = isNamedLikeArchive(path) ? openDiskFile(path) : FileContent();
    const bool reencoded =
        content && conversionOfArchive(content.value().bytes(0, kArchiveHeadBytes)) == TextConversion::Reencoded;
    return reencoded ? std::optional(conversionError(TextConversion::Reencoded, path)) : std::nullopt;
}

Result<Opened> openArchive(const FileContent& file, const std::string& path, const RunContext& context)
{
    const std::size_t banner =
        archiveKind(file.bytes(0, kArchiveHeadBytes)) == ArchiveKind::None ? bannerBytes(file.bytes()) : 0;
    const FileContent content = banner == 0 ? file : partOf(file, banner, file.size() - banner);
    Result<ArchiveTree> tree = readArchive(content, path, context);
    Result<Opened> opened = tree ? openTree(std::move(tree).value(), context) : Result<Opened>(tree.error());
    const bool incomplete = opened ? opened.value().archive->damage.has_value() : opened.error().code == Errc::Io;
    if (const auto conversion = incomplete ? conversionOfArchive(content.bytes()) : std::nullopt) {
        return conversionError(*conversion, path);
    }
    const std::optional<Error> split = incomplete ? asSplitPart(path) : std::nullopt;
    if (!opened) {
        return split ? *split : opened;
    }
    auto archive = std::make_shared<OpenedArchive>(*opened.value().archive);
    if (split) {
        archive->notes.push_back(split->message());
    }
    if (banner > 0) {
        archive->notes.push_back(
            sentence(TR("Skipped %1 of text (such as a message from kubectl or ssh) at the start of the archive %2."),
                     {arg::fileSize(banner), arg::path(archive->name)}));
    }
    opened.value().archive = std::move(archive);
    return opened;
}

} // namespace

Result<Opened> openPath(const std::string& path, const RunContext& context)
{
    const std::optional<PathStatus> status = statusOf(path);
    if (!status) {
        return ioError("open", path, errno);
    }
    const std::optional<Location> place = placeOf(path);
    if (!place) {
        return ioError("open", path, errno);
    }
    if (status->kind == PathKind::File) {
        if (const std::optional<FileContent> content = archiveAt(path)) {
            return openArchive(*content, path, context);
        }
        if (const std::optional<Error> split = asSplitPart(path)) {
            return *split;
        }
        if (const std::optional<Error> converted = asConvertedArchive(path)) {
            return *converted;
        }
        const std::optional<Location> dir = placeOf(place->parent);
        return dir ? openFileIn(*dir, place->name) : Result<Opened>(ioError("open", path, errno));
    }
    if (status->kind != PathKind::Directory) {
        return makeError(Errc::Io, TR("cannot open %1: neither a directory nor a regular file"), {arg::path(path)});
    }
    ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, listDir(place->path()));
    return isPartitionDir(*place, entries) ? openPartitionDir(*place) : openLogDir(place->path(), entries);
}

Result<Opened> openStream(int fd, const std::string& name, const RunContext& context)
{
    if (std::optional<Result<Opened>> pasted = openPastedStream(fd, name, context)) {
        return std::move(*pasted);
    }
    Result<ArchiveTree> tree = readArchiveStream(fd, name, context);
    Result<Opened> opened = tree ? openTree(std::move(tree).value(), context) : Result<Opened>(tree.error());
    return opened ? withTransitDamage(std::move(opened).value()) : opened;
}

bool isArchive(const std::string& path)
{
    return archiveAt(path).has_value();
}

} // namespace core
