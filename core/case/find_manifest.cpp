// The collector packs each log dir under its full path, and puts manifest.txt and files.txt at the top. So the manifest
// of /case/kafka-1/var/lib/kafka lies in one of the folders above it, here /case/kafka-1. That holds for the archive,
// for its unpacked files, and for a folder with the archives of several hosts.
//
// An archive may have been unpacked into a folder that has other log dirs too, such as /tmp. So a manifest counts only
// if the file list beside it names the log dir.

#include "core/case/find_manifest.h"

#include <algorithm>

#include "core/base/byte_cursor.h"
#include "core/input/log_dir_set.h"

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
bool listNamesLogDir(const Directory& top, const std::string& folder, const std::string& pathOnHost)
{
    const Result<FileContent> list = top.open(joinPath(folder, kCollectedListFile));
    if (!list) {
        return false;
    }
    const std::string_view lines = textOf(list.value().bytes());
    return lines.find(' ' + pathOnHost + '/') != std::string_view::npos;
}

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

/// Tries the folders above the log dir, the nearest first.
std::optional<CollectedLogDir> findManifestAbove(const PlaceBelow& place)
{
    for (std::string folder = place.path; !folder.empty();) {
        const std::size_t slash = folder.rfind('/');
        folder.resize(slash == std::string::npos ? 0 : slash);

        std::string pathOnHost = folder.empty() ? '/' + place.path : place.path.substr(folder.size());
        std::shared_ptr<const CollectorManifest> manifest = readManifestIn(*place.top, folder);
        if (manifest != nullptr && listNamesLogDir(*place.top, folder, pathOnHost)) {
            return CollectedLogDir{{}, std::move(manifest), std::move(pathOnHost)};
        }
    }
    return std::nullopt;
}

} // namespace

void addManifestsOf(CaseEvidence& evidence, const Opened& input)
{
    const std::shared_ptr<const Directory> all = input.logDirs != nullptr ? input.logDirs : input.directory;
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
            evidence.collected.push_back(std::move(*found));
        }
    }
}

} // namespace core
