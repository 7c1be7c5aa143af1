#include "core/segment/nested_data.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/format/file_name.h"

namespace core {

namespace {

constexpr std::size_t kMaxSearchedDirs = 2000;    // links are followed, and may form cycles
constexpr std::size_t kMaxUnrelatedDirs = 50'000; // enough for the file systems of a few containers
constexpr std::size_t kMostClosedDirs = 20;       // that are named

/// Returns whether the directory has root files. Many programs have a .lock, so that alone does not count.
bool inspectFiles(const std::string& dir, const std::vector<DirEntry>& entries, FoundData& found)
{
    bool rootFiles = false;
    for (const DirEntry& entry : entries) {
        if (entry.kind != EntryKind::File) {
            continue;
        }
        const FileName name = parseFileName(entry.name);
        rootFiles |= isRootFile(name.kind) && name.kind != FileKind::Lock && name.state == FileState::Live;
        if (const ForeignLayout layout = foreignLayoutOf(entry.name); layout > found.layout) {
            found.layout = layout;
            found.layoutExample = joinPath(dir, entry.name);
        }
    }
    return rootFiles;
}

/// Root files without partitions are an empty disk if they are as deep as another log dir. Elsewhere they are a saved
/// copy, or remain from a broker that was once started on the mount point.
void addEmptyLogDirs(const std::vector<std::string>& roots, FoundData& found)
{
    const auto depthOf = [](const std::string& dir) { return dir.empty() ? -1 : std::ranges::count(dir, '/'); };
    std::set<std::ptrdiff_t> depths;
    for (const auto& [dir, rootFiles] : found.logDirs) {
        if (rootFiles) {
            depths.insert(depthOf(dir));
        }
    }
    for (const std::string& root : roots) {
        if (found.partitions.empty() || depths.contains(depthOf(root)) || (depths.empty() && root.empty())) {
            found.logDirs[root] = true;
        }
    }
}

/// "kafka-3" beside "kafka-1" and "kafka-2" may point to a volume that is not mounted.
void addDanglingLogDirs(const std::vector<std::string>& links, FoundData& found)
{
    const auto withoutDigits = [](std::string path) {
        std::erase_if(path, [](char c) { return c >= '0' && c <= '9'; });
        return path;
    };
    std::set<std::string> patterns;
    for (const auto& [dir, rootFiles] : found.logDirs) {
        for (std::string above = dir; rootFiles && !above.empty();
             above.resize(above.find('/') == std::string::npos ? 0 : above.rfind('/'))) {
            patterns.insert(withoutDigits(above));
        }
    }
    for (const std::string& link : links) {
        if (patterns.contains(withoutDigits(link)) && found.unsearched.size() < kMostClosedDirs) {
            found.unsearched.push_back(
                makeError(Errc::Io, CORE_TEXT("core", "%1 is a link whose target is missing"), {arg::path(link)}));
        }
    }
}

} // namespace

bool isPartitionEvidence(const DirEvidence& evidence)
{
    return evidence.segmentFiles || (evidence.partitionFiles && !evidence.rootFiles);
}

FoundData findKafkaData(const ListOnce& list, const RunContext& context)
{
    struct Pending {
        std::string dir;
        std::size_t parent = 0;
        bool rootFiles = false;
    };
    FoundData found;
    std::vector<std::string> roots;
    std::vector<std::string> links;
    std::vector<Pending> queue(1);
    for (std::size_t i = 0; i < queue.size() && !context.stopRequested(); ++i) {
        if (i - found.partitions.size() > kMaxUnrelatedDirs) {
            found.unsearched.push_back(
                makeError(Errc::Unsupported, CORE_TEXT("core", "too many subdirectories to search")));
            break;
        }
        const std::string dir = queue[i].dir;
        const Pending parent = queue[queue[i].parent];
        const Result<std::vector<DirEntry>> entries = list(dir);
        if (!entries) {
            // The check of a log dir reports its own unreadable partitions.
            if (!parent.rootFiles && found.unsearched.size() < kMostClosedDirs) {
                found.unsearched.push_back(entries.error());
            }
            continue;
        }
        const DirEvidence evidence = evidenceOf(entries.value());
        queue[i].rootFiles = evidence.rootFiles;
        if (isPartitionEvidence(evidence)) {
            found.partitions.insert(dir);
            if (i > 0) {
                found.logDirs[parent.dir] = parent.rootFiles;
            }
        } else if (inspectFiles(dir, entries.value(), found)) {
            roots.push_back(dir);
        }
        for (const DirEntry& entry : entries.value()) {
            if (entry.kind == EntryKind::Directory && !isSystemDir(entry.name)) {
                queue.push_back({joinPath(dir, entry.name), i});
            } else if (entry.kind == EntryKind::DanglingLink && !evidence.rootFiles &&
                       links.size() < kMaxSearchedDirs) {
                links.push_back(joinPath(dir, entry.name));
            }
        }
    }
    addEmptyLogDirs(roots, found);
    addDanglingLogDirs(links, found);
    return found;
}

Result<std::optional<std::string>> findNestedLogDir(const Directory& directory, const std::string& dir)
{
    std::vector<std::string> queue = {dir};
    std::optional<Error> incomplete;
    for (std::size_t i = 0; i < queue.size(); ++i) {
        const std::string path = queue[i];
        const Result<std::vector<DirEntry>> entries = directory.names(path);
        if (!entries) {
            incomplete = entries.error();
            continue;
        }
        const DirEvidence evidence = evidenceOf(entries.value());
        if (evidence.rootFiles && !evidence.segmentFiles && !evidence.partitionFiles) {
            return std::optional(path);
        }
        if (i > 0 && (evidence.segmentFiles || evidence.partitionFiles)) {
            return std::optional(path.substr(0, path.rfind('/')));
        }
        for (const DirEntry& entry : entries.value()) {
            if (entry.kind != EntryKind::Directory) {
                continue;
            }
            if (queue.size() == kMaxSearchedDirs) {
                incomplete = makeError(Errc::Unsupported, CORE_TEXT("core", "too many subdirectories to search"));
                break;
            }
            queue.push_back(joinPath(path, entry.name));
        }
    }
    if (incomplete) {
        return *incomplete;
    }
    return std::optional<std::string>();
}

bool isLogDirContainer(const Directory& directory, const std::string& dir)
{
    const Result<std::vector<DirEntry>> entries = directory.names(dir);
    if (!entries) {
        return false;
    }
    const DirEvidence own = evidenceOf(entries.value());
    if (!own.rootFiles && (own.segmentFiles || own.partitionFiles)) {
        return false;
    }
    const auto nested = findNestedLogDir(directory, dir);
    return nested && nested.value().has_value();
}

Status requireNoNestedData(const Directory& directory, const std::string& dir)
{
    const auto nested = findNestedLogDir(directory, dir);
    if (!nested) {
        return makeError(Errc::Refused, CORE_TEXT("core", "%1 is left unchanged because it may contain partitions: %2"),
                         {arg::path(dir), arg::error(nested.error())});
    }
    if (const std::optional<std::string>& found = nested.value()) {
        return makeError(
            Errc::Refused,
            CORE_TEXT("core", "%1 is left unchanged because it contains Kafka data of its own; open %2 instead"),
            {arg::path(dir), arg::path(directory.displayPath(*found))});
    }
    return Done{};
}

} // namespace core
