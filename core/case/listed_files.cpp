#include "core/case/listed_files.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/case/case_evidence.h"
#include "core/io/path_status.h"

namespace core {

namespace {

constexpr const char* kFileListName = "files.txt"; // as the manual has it

std::vector<std::string_view> namesInPath(std::string_view path)
{
    std::vector<std::string_view> names = piecesOf(path, "/");
    std::erase_if(names, [](std::string_view name) { return name.empty() || name == "."; });
    return names;
}

/// How well a log dir of a list fits one of the case. Greater is better.
struct ListFit {
    std::size_t nearness = 0;    // the depth of the list's folder, which is above the log dir
    std::size_t commonNames = 0; // at the end of both paths
    bool exact = false;          // the log dir is where tar puts that path beside the list
    bool samePath = false;       // the log dir is on this disk, at that very path
    // NOLINTNEXTLINE(modernize-use-nullptr)
    friend auto operator<=>(const ListFit&, const ListFit&) = default;
};

/// Nothing if the list was found elsewhere, as in the archive of another broker.
std::optional<ListFit> fitOfList(const std::string& folder, const std::string& listedPath, const Directory& logDir)
{
    const std::string shown = logDir.displayPath("");
    const std::string path = logDir.diskPath() ? realPath(shown).value_or(shown) : shown;
    const std::string top = logDir.diskPath() && !folder.empty() ? realPath(folder).value_or(folder) : folder;
    const std::vector<std::string_view> own = namesInPath(path);
    const std::vector<std::string_view> above = namesInPath(top);
    const std::vector<std::string_view> listed = namesInPath(listedPath);
    if (std::ranges::mismatch(above, own).in1 != above.end()) {
        return std::nullopt;
    }
    const auto common = static_cast<std::size_t>(
        std::mismatch(listed.rbegin(), listed.rend(), own.rbegin(), own.rend()).first - listed.rbegin());
    return ListFit{above.size(), common, common == listed.size() && above.size() + common == own.size(),
                   logDir.diskPath() && listedPath.starts_with('/') && listed == own};
}

bool isOutdatedFor(const Case& subject, std::size_t logDir, const std::string& dir)
{
    return subject.brokerOf(logDir).running ||
           std::ranges::any_of(subject.logDirs()[logDir].changes,
                               [&dir](const KnownChange& change) { return std::ranges::count(change.dirs, dir) > 0; });
}

/// Then this is no copy, and whatever it lacks has gone since the list was made.
bool isTheListedDir(const Directory& logDir, const std::string& dir, const PartitionOnBroker& listed, ListFit fit)
{
    if (!listed.inode) { // `ls -lR` prints none
        return fit.samePath;
    }
    const std::optional<std::string> path = logDir.diskPath();
    const std::optional<PathStatus> status = path ? statusOf(joinPath(*path, dir)) : std::nullopt;
    return status && status->inode == listed.inode;
}

} // namespace

const PartitionOnBroker* listedPartition(const Case& subject, std::size_t logDir, const std::string& dir)
{
    const Directory& directory = *subject.logDirs()[logDir].directory;
    const PartitionOnBroker* best = nullptr;
    std::optional<ListFit> bestFit;
    for (const FileList& list : subject.evidence().fileLists) {
        for (const auto& each : list.logDirs) {
            const auto partition = each.second.find(dir);
            const std::optional<ListFit> fit =
                partition != each.second.end() ? fitOfList(list.folder, each.first, directory) : std::nullopt;
            // Brokers use the same paths, so a list must fit one of them better than all others.
            const auto fitsAsWell = [&](const CaseLogDir& other) {
                return other.broker != subject.logDirs()[logDir].broker && other.directory->hasRootFiles() &&
                       fitOfList(list.folder, each.first, *other.directory) >= fit;
            };
            if (!fit || fit < bestFit || (!fit->exact && std::ranges::any_of(subject.logDirs(), fitsAsWell))) {
                continue;
            }
            best = fit > bestFit || (best != nullptr && *best == partition->second) ? &partition->second : nullptr;
            bestFit = fit;
        }
    }
    const bool holds =
        best != nullptr && !isOutdatedFor(subject, logDir, dir) && !isTheListedDir(directory, dir, *best, *bestFit);
    return holds ? best : nullptr;
}

void addFileListAbove(CaseEvidence& evidence, const Directory& logDir, const RunContext& context)
{
    const std::optional<std::string> path = logDir.diskPath() ? realPath(*logDir.diskPath()) : std::nullopt;
    for (std::string folder = path ? parentPath(*path) : ""; folder.size() > 1; folder = parentPath(folder)) {
        const auto isHere = [&folder](const FileList& list) { return realPath(list.folder) == folder; };
        const std::string file = joinPath(folder, kFileListName);
        CaseEvidence found;
        if (!isOfKind(file, PathKind::File) || std::ranges::any_of(evidence.fileLists, isHere) ||
            !addEvidenceFile(found, file, context) || found.fileLists.empty()) {
            continue;
        }
        FileList& list = found.fileLists.front();
        if (std::ranges::any_of(list.logDirs, [&](const auto& each) {
                return fitOfList(folder, each.first, logDir).value_or(ListFit()).exact;
            })) {
            list.folder = folder;
            evidence.fileLists.push_back(std::move(list));
            return;
        }
    }
}

} // namespace core
