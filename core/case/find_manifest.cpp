// The collector packs each log dir under its full path, and puts manifest.txt and files.txt at the top. So the manifest
// of /case/kafka-1/var/lib/kafka lies in one of the folders above it, here /case/kafka-1. That holds for the archive,
// for its unpacked files, and for a folder with the archives of several hosts.
//
// An archive may have been unpacked into a folder that has other log dirs too, such as /tmp. So a manifest counts only
// if the file list beside it names the log dir.
//
// What the collector could not read becomes a read failure, as if Seglens had met it on the host. No finding then rests
// on the absence of such a file, and the answer names it.

#include "core/case/find_manifest.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/byte_cursor.h"
#include "core/case/sent_files/collector_warnings.h"
#include "core/case/sent_files/packed_journals.h"
#include "core/io/path.h"
#include "core/storage/input/log_dir_set.h"

namespace core {

namespace {

constexpr const char* kManifestFile = "manifest.txt";
constexpr const char* kCollectedListFile = "files.txt";
constexpr std::size_t kMostManifestBytes = std::size_t{4} << 20;

/// A log dir, as a path below a folder in which manifests can be opened.
struct PlaceBelow {
    std::shared_ptr<const Directory> top;
    std::string path;
};

std::optional<PlaceBelow> placeOfLogDir(const Directory& logDir, const Opened& input)
{
    // On disk, the user may have named just the log dir or one partition of an unpacked archive.
    if (const std::optional<std::string> onDisk = logDir.diskPath()) {
        const std::optional<std::string> real = realPath(*onDisk);
        return real ? std::optional(PlaceBelow{diskDirectory("/", /*hasRootFiles=*/false), real->substr(1)})
                    : std::nullopt;
    }

    if (input.surroundings == nullptr) {
        return std::nullopt;
    }
    const auto withSlash = [](const std::string& path) { return path.ends_with('/') ? path : path + '/'; };
    const std::string top = withSlash(input.surroundings->displayPath(""));
    const std::string shown = withSlash(logDir.displayPath(""));
    if (!shown.starts_with(top) || shown == top) {
        return std::nullopt;
    }
    return PlaceBelow{input.surroundings, shown.substr(top.size(), shown.size() - top.size() - 1)};
}

/// Each line of the list ends with a path on the host.
bool listNamesLogDir(const FileContent& list, const std::string& pathOnHost)
{
    return textOf(list.bytes()).find(' ' + pathOnHost + '/') != std::string_view::npos;
}

/// Tries the folders above the log dir, the nearest first.
std::optional<CollectedLogDir> findManifestAbove(const PlaceBelow& place)
{
    for (std::string folder = place.path; !folder.empty();) {
        folder = folderAbove(folder);

        std::string pathOnHost = folder.empty() ? '/' + place.path : place.path.substr(folder.size());
        std::shared_ptr<const CollectorManifest> manifest = readManifestIn(*place.top, folder);
        if (manifest == nullptr) {
            continue;
        }
        const Result<FileContent> list = place.top->open(joinPath(folder, kCollectedListFile));
        if (list && listNamesLogDir(list.value(), pathOnHost)) {
            return CollectedLogDir{.directory = {},
                                   .manifest = std::move(manifest),
                                   .pathOnHost = std::move(pathOnHost),
                                   .fileList = list.value()};
        }
    }
    return std::nullopt;
}

PackedJournals readJournalsBeside(const CollectedLogDir& collected, const PlaceBelow& place)
{
    // The log dir's place is the manifest's folder, which may be the top itself, followed by its path on the host.
    const std::size_t folderLength = place.path.size() - std::min(place.path.size(), collected.pathOnHost.size());
    return readPackedJournals(*collected.manifest, *place.top, place.path.substr(0, folderLength));
}

/// A wrong user can be denied thousands of files, so all but the first few share one error, which is listed once.
/// The code is not Errc::Io, which would blame the disk at hand.
Error errorOfUncollected(const UncollectedPath& path, std::size_t errorsBefore)
{
    constexpr std::size_t kMostNamedPaths = 10;
    if (errorsBefore >= kMostNamedPaths) {
        return makeError(Errc::Unsupported, TR("The collector could not read further files, which manifest.txt names"));
    }
    return makeError(Errc::Unsupported, TR("The collector could not read %1 on the broker's host (%2)"),
                     {arg::path(path.pathOnHost), arg::path(path.reason)});
}

void recordUncollectedFiles(CollectedLogDir& collected, const Directory& logDir)
{
    std::vector<ReadFailure> failures;
    for (const UncollectedPath& path : uncollectedPaths(*collected.manifest, ReadFailures::kMaxKept)) {
        if (isAtOrBelow(path.pathOnHost, collected.pathOnHost)) {
            const std::size_t start = std::min(collected.pathOnHost.size() + 1, path.pathOnHost.size());
            failures.push_back({.path = logDir.displayPath(path.pathOnHost.substr(start)),
                                .error = errorOfUncollected(path, failures.size())});
        }
    }
    if (failures.empty()) {
        return;
    }

    // Several cases can have the same archive open, so each registers its failures under a key of its own.
    collected.unread = std::make_shared<const std::vector<ReadFailure>>(std::move(failures));
    ReadFailures::recordArchive(fmt::format("collected:{}", fmt::ptr(collected.unread.get())), collected.unread);
}

/// Lists what the collector could not read outside the known log dirs: server logs, and whole log dirs.
void listOtherUncollectedFiles(CaseEvidence& evidence, const CollectorManifest& manifest)
{
    std::size_t listed = 0;
    for (const UncollectedPath& path : uncollectedPaths(manifest, ReadFailures::kMaxKept)) {
        const auto holdsPath = [&](const CollectedLogDir& each) {
            return each.manifest->folder == manifest.folder && isAtOrBelow(path.pathOnHost, each.pathOnHost);
        };
        if (std::ranges::none_of(evidence.collected, holdsPath)) {
            evidence.unread.push_back(errorOfUncollected(path, listed++));
        }
    }
}

} // namespace

std::shared_ptr<const CollectorManifest> readManifestIn(const Directory& top, const std::string& folder)
{
    const Result<FileContent> content = top.open(joinPath(folder, kManifestFile));
    if (!content) {
        return nullptr;
    }
    std::optional<CollectorManifest> manifest =
        parseCollectorManifest(textOf(content.value().bytes(0, kMostManifestBytes)));
    if (!manifest) {
        return nullptr;
    }
    manifest->folder = top.displayPath(folder);
    return std::make_shared<const CollectorManifest>(std::move(*manifest));
}

void addManifestsOf(CaseEvidence& evidence, const Opened& input)
{
    const std::shared_ptr<const Directory> all = input.logDirs != nullptr ? input.logDirs : input.directory;
    std::map<std::string, std::shared_ptr<const CollectorManifest>> newManifests; // by folder
    std::map<std::string, PackedJournals> journals;                               // likewise
    for (const LogDirSet::Member& member : logDirsIn(all)) {
        const auto isOfMember = [&member](const CollectedLogDir& known) {
            return known.directory.lock() == member.directory;
        };
        if (std::ranges::any_of(evidence.collected, isOfMember)) {
            continue;
        }

        const std::optional<PlaceBelow> place = placeOfLogDir(*member.directory, input);
        if (std::optional<CollectedLogDir> found = place ? findManifestAbove(*place) : std::nullopt) {
            found->directory = member.directory;
            recordUncollectedFiles(*found, *member.directory);

            const std::string& folder = found->manifest->folder;
            if (!newManifests.contains(folder)) {
                newManifests.emplace(folder, found->manifest);
                journals.emplace(folder, readJournalsBeside(*found, *place));
            }
            found->packedChanges = packedChangesOf(journals.at(folder), *found->manifest, found->pathOnHost);
            evidence.collected.push_back(std::move(*found));
        }
    }

    for (const auto& [folder, manifest] : newManifests) {
        listOtherUncollectedFiles(evidence, *manifest);
        std::ranges::move(journals.at(folder).unread, std::back_inserter(evidence.unread));
    }
}

} // namespace core
