// Matches the log dirs in file lists (file_list.h) to the log dirs of a case.
//
// A list has the paths on the broker, such as /var/lib/kafka/data. The case has a copy somewhere else, and all brokers
// of a cluster tend to use the same path. So each listed log dir is rated by where its list lies and by how the two
// paths end (ListFit), and the best one is taken. If that is unclear, or the list is outdated, none is taken: a wrong
// list would make a lost segment look as if it had only not been sent.

#include "core/case/listed_files.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/case/read_evidence.h"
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

std::size_t countCommonLastNames(const std::vector<std::string_view>& a, const std::vector<std::string_view>& b)
{
    return static_cast<std::size_t>(std::mismatch(a.rbegin(), a.rend(), b.rbegin(), b.rend()).first - a.rbegin());
}

/// How well a log dir of a list fits one of the case. Greater is better, and an earlier member counts more.
/// A list in /case/b1 that shows /var/data fits the log dir /case/b1/var/data exactly, because unpacking a tar file of
/// /var/data puts it there. That list beats one in /case, whatever their paths: all brokers use the same paths, so
/// where a list lies says most about whose it is. `samePath` is for isTheListedDir(), and otherwise only breaks ties.
struct ListFit {
    std::size_t nearness = 0;    // the depth of the list's folder, which is above the log dir
    std::size_t commonNames = 0; // at the end of both paths
    bool exact = false;          // the log dir is where tar puts that path beside the list
    bool samePath = false;       // the log dir is on this disk, at that very path
    // NOLINTNEXTLINE(modernize-use-nullptr)
    friend auto operator<=>(const ListFit&, const ListFit&) = default;
};

/// Rates `listedPath` of a list that lies in `listFolder`. Returns nothing if that folder is not above the log dir, as
/// when the list is in the archive of another broker. A list that the user named has no folder, and is above all.
std::optional<ListFit> fitOfList(const std::string& listFolder, const std::string& listedPath, const Directory& logDir)
{
    const bool isOnDisk = logDir.diskPath().has_value();
    const std::string shown = logDir.displayPath("");
    const std::string logDirPath = isOnDisk ? realPath(shown).value_or(shown) : shown;
    const std::string folderPath =
        isOnDisk && !listFolder.empty() ? realPath(listFolder).value_or(listFolder) : listFolder;

    const std::vector<std::string_view> ofLogDir = namesInPath(logDirPath);
    const std::vector<std::string_view> ofFolder = namesInPath(folderPath);
    const std::vector<std::string_view> listed = namesInPath(listedPath);
    const bool isFolderAbove = std::ranges::mismatch(ofFolder, ofLogDir).in1 == ofFolder.end();
    if (!isFolderAbove) {
        return std::nullopt;
    }

    const std::size_t common = countCommonLastNames(listed, ofLogDir);
    return ListFit{.nearness = ofFolder.size(),
                   .commonNames = common,
                   .exact = common == listed.size() && ofFolder.size() + common == ofLogDir.size(),
                   .samePath = isOnDisk && listedPath.starts_with('/') && listed == ofLogDir};
}

/// Brokers use the same paths, so a list must fit one of them better than all others.
/// A folder of partitions without root files is not known to be a broker, and so is no rival.
bool fitsOtherBrokerAsWell(const Case& subject, std::size_t logDir, const FileList& list, const std::string& listedPath,
                           const ListFit& fit)
{
    return std::ranges::any_of(subject.logDirs(), [&](const CaseLogDir& other) {
        if (other.broker == subject.logDirs()[logDir].broker || !other.directory->hasRootFiles()) {
            return false;
        }
        const std::optional<ListFit> otherFit = fitOfList(list.folder, listedPath, *other.directory);
        return otherFit && *otherFit >= fit;
    });
}

struct BestListing {
    const PartitionOnBroker* partition = nullptr; // null: lists that fit equally well contradict each other
    ListFit fit = {};
};

/// Finds the partition dir in the listed log dir that fits best. Returns nothing if none fits.
std::optional<BestListing> bestListingOf(const Case& subject, std::size_t logDir, const std::string& dir)
{
    std::optional<BestListing> best;
    for (const FileList& list : subject.evidence().fileLists) {
        for (const auto& [listedPath, partitions] : list.logDirs) {
            if (!partitions.contains(dir)) {
                continue;
            }
            const std::optional<ListFit> fit = fitOfList(list.folder, listedPath, *subject.logDirs()[logDir].directory);
            if (!fit || (best && *fit < best->fit)) {
                continue;
            }
            // An exact fit has no rival, since only one log dir can lie at that path.
            if (!fit->exact && fitsOtherBrokerAsWell(subject, logDir, list, listedPath, *fit)) {
                continue;
            }

            const PartitionOnBroker& partition = partitions.at(dir);
            if (!best || *fit > best->fit) {
                best = BestListing{&partition, *fit};
            } else if (best->partition != nullptr && *best->partition != partition) {
                best->partition = nullptr;
            }
        }
    }
    return best;
}

/// A list does not say when it was made, so any change by Seglens counts, even an earlier one. That errs on the safe
/// side. Only a change whose journal the collector has packed is known to be earlier.
bool hasChangedSinceListing(const Case& subject, std::size_t logDir, const std::string& dir)
{
    const auto touchesDir = [&dir](const KnownChange& change) {
        return !change.isPacked && std::ranges::count(change.dirs, dir) > 0;
    };
    return subject.brokerOf(logDir).running || std::ranges::any_of(subject.logDirs()[logDir].changes, touchesDir);
}

/// Tells whether the partition dir is the very one that was listed, and no copy. Whatever it lacks has then gone since
/// the list was made.
bool isTheListedDir(const Directory& logDir, const std::string& dir, const BestListing& listing)
{
    if (!listing.partition->inode) { // `ls -lR` prints none
        return listing.fit.samePath;
    }
    const std::optional<std::string> path = logDir.diskPath();
    const std::optional<PathStatus> status = path ? statusOf(joinPath(*path, dir)) : std::nullopt;
    return status && status->inode == listing.partition->inode;
}

/// Reads the files.txt in this folder, unless there is none or the evidence has a list from there.
std::optional<FileList> newFileListIn(const std::string& folder, const CaseEvidence& evidence,
                                      const RunContext& context)
{
    const std::string file = joinPath(folder, kFileListName);
    const auto isFromHere = [&folder](const FileList& list) { return realPath(list.folder) == folder; };
    if (!isOfKind(file, PathKind::File) || std::ranges::any_of(evidence.fileLists, isFromHere)) {
        return std::nullopt;
    }

    CaseEvidence read; // the file may be anything, so it is not read into the case's evidence
    if (!addEvidenceFile(read, file, context) || read.fileLists.empty()) {
        return std::nullopt;
    }
    FileList list = std::move(read.fileLists.front());
    list.folder = folder;
    return list;
}

bool fitsExactly(const FileList& list, const Directory& logDir)
{
    return std::ranges::any_of(list.logDirs, [&](const auto& listed) {
        const auto& [listedPath, partitions] = listed;
        const std::optional<ListFit> fit = fitOfList(list.folder, listedPath, logDir);
        return fit && fit->exact;
    });
}

} // namespace

const PartitionOnBroker* listedPartition(const Case& subject, std::size_t logDir, const std::string& dir)
{
    const std::optional<BestListing> best = bestListingOf(subject, logDir, dir);
    if (!best || best->partition == nullptr) {
        return nullptr;
    }
    const bool isOutdated = hasChangedSinceListing(subject, logDir, dir) ||
                            isTheListedDir(*subject.logDirs()[logDir].directory, dir, *best);
    return isOutdated ? nullptr : best->partition;
}

void addFileListAbove(CaseEvidence& evidence, const Directory& logDir, const RunContext& context)
{
    const std::optional<std::string> path = logDir.diskPath() ? realPath(*logDir.diskPath()) : std::nullopt;
    if (!path) {
        return;
    }

    // The user has not pointed at these folders, so a list only counts if it fits exactly. "/" is not looked at.
    for (std::string folder = parentPath(*path); folder.size() > 1; folder = parentPath(folder)) {
        std::optional<FileList> list = newFileListIn(folder, evidence, context);
        if (list && fitsExactly(*list, logDir)) {
            evidence.fileLists.push_back(std::move(*list));
            return;
        }
    }
}

} // namespace core
