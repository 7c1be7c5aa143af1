#include "core/segment/nested_data.h"

#include "core/base/escape.h"
#include "core/segment/open.h"

namespace core {

namespace {

constexpr std::size_t kMaxSearchedDirs = 2000; // links are followed, and may form cycles

} // namespace

Result<std::optional<std::string>> findNestedLogDir(const Directory& directory, const std::string& dir)
{
    std::vector<std::string> queue = {dir};
    std::optional<Error> incomplete;
    for (std::size_t i = 0; i < queue.size(); ++i) {
        const std::string path = queue[i];
        const Result<std::vector<DirEntry>> entries = directory.list(path);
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
                incomplete = Error{Errc::Unsupported, "too many subdirectories to search"};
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
    const Result<std::vector<DirEntry>> entries = directory.list(dir);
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
        return Error{Errc::Refused, escapeName(dir) + " is left unchanged because it may contain partitions: " +
                                        nested.error().detail};
    }
    if (const std::optional<std::string>& found = nested.value()) {
        return Error{Errc::Refused, escapeName(dir) +
                                        " is left unchanged because it contains Kafka data of its own; open " +
                                        escapeName(directory.displayPath(*found)) + " instead"};
    }
    return Done{};
}

} // namespace core
