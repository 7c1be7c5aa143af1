#include "core/remedy/rescue/copy_places.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_model.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/system.h"
#include "core/remedy/repair/repair_work.h"
#include "core/storage/damage/copy_witnesses.h"
#include "core/storage/damage/open_segments.h"
#include "core/storage/segment/checkpointed_partitions.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

/// Root may be given the folder of the broker's user, who must not get at other files that way.
void requireNoLinksIn(const std::string& dir)
{
    if (const std::vector<std::string> links = sys::linksIn(dir); !links.empty()) {
        refuse(sentence(TR("%1 is a link, and not a copy from seglens rescue."),
                        {arg::path(joinPath(dir, links.front()))}));
    }
}

/// Leaves out the small files, and the indexes that NFS has turned into .nfs files too.
std::vector<RescuedFile> segmentsInRescuedDir(const std::shared_ptr<const PartitionDir>& dir)
{
    std::vector<RescuedFile> segments;
    for (const NamedFile& file : dir->files) {
        const std::optional<Offset> base = baseInSegmentName(file.entry.name);
        if (base || validBatchAt(orThrow(openFile(*dir, file.entry.name)).bytes(), 0)) {
            segments.push_back({.dir = dir, .entry = file.entry, .base = base});
        }
    }
    return segments;
}

/// The second file of one path has a number added. If one is the beginning of the other, they are the same segment.
bool competeForOnePath(const RescuedFile& one, const RescuedFile& other)
{
    const bool hadOnePath = (one.base && one.base == other.base) ||
                            one.entry.name.starts_with(other.entry.name + '.') ||
                            other.entry.name.starts_with(one.entry.name + '.');
    if (!hadOnePath) {
        return false;
    }
    const FileContent first = orThrow(openFile(*one.dir, one.entry.name));
    const FileContent second = orThrow(openFile(*other.dir, other.entry.name));
    return !haveSameBytes(first.prefix(second.size()), second.prefix(first.size()));
}

/// A segment whose time index is still in its partition, while its .log file is gone or empty.
struct VacantSegment {
    std::string logDir;
    std::string partition;
    Offset base;
    CopyWitnesses witnesses;
};

void addVacantSegments(std::vector<VacantSegment>& vacant, const std::string& logDir, const PartitionDir& partition)
{
    for (const NamedFile& file : partition.files) {
        const std::optional<Offset> base = liveBase(file.name, FileKind::TimeIndex);
        const Segment* const present = base ? partition.segment(*base) : nullptr;
        if (!base || (present != nullptr && present->log.size > 0)) {
            continue;
        }
        const Segment segment{
            .base = *base,
            .index = entryOrNone(*partition.directory, joinPath(partition.dir, segmentFileName(*base, ".index"))),
            .timeIndex = file.entry};
        vacant.push_back({logDir, partition.dir, *base, CopyWitnesses(partition, segment, /*hasOwnBatches=*/true)});
    }
}

class CopyPlacer {
public:
    CopyPlacer(const RescueFolder& folder, std::vector<std::string> logDirs)
        : folder_(folder)
        , logDirs_(std::move(logDirs))
        , checkpointed_(logDirs_)
    {
    }

    CopyPlaces run()
    {
        requireNoLinksIn(folder_.path());
        const auto saved = diskDirectory(folder_.path(), /*hasRootFiles=*/false);
        for (const DirEntry& entry : orThrow(saved->names(""))) {
            if (entry.kind == EntryKind::Directory) {
                requireNoLinksIn(folder_.pathOf(entry.name));
                placeFilesOf(std::make_shared<const PartitionDir>(
                    orThrow(glancePartition(saved, entry.name, std::make_shared<const RootState>()))));
            }
        }
        return std::move(places_);
    }

private:
    void placeFilesOf(const std::shared_ptr<const PartitionDir>& dir)
    {
        const std::vector<RescuedFile> segments = segmentsInRescuedDir(dir);
        const std::optional<std::string> partition = partitionOf(*dir);
        const bool hasNameOfPartition = checkpointed_.logDirOf(dir->dir).has_value();

        std::vector<RescuedFile> ofThatPartition;
        for (const RescuedFile& file : segments) {
            const bool hasRival = std::ranges::any_of(segments, [&file](const RescuedFile& other) {
                return &other != &file && competeForOnePath(file, other);
            });
            const bool pathTells = hasNameOfPartition && file.base && !hasRival;

            if (const VacantSegment* const vacant = pathTells ? nullptr : segmentConfirming(file)) {
                PartitionCopies& copies = places_.byLogDir[vacant->logDir][vacant->partition];
                copies.segments.push_back({.dir = dir, .entry = file.entry, .base = vacant->base});
                if (vacant->partition == partition) {
                    copies.ownDirs.insert(dir);
                }
            } else if (partition && !hasRival) {
                ofThatPartition.push_back(file);
            } else {
                places_.unplaced.push_back(folder_.pathOf(joinPath(dir->dir, file.entry.name)));
            }
        }

        if (partition && !ofThatPartition.empty()) {
            PartitionCopies& copies = places_.byLogDir[logDirFor(*partition, *dir)][*partition];
            copies.segments.insert(copies.segments.end(), ofThatPartition.begin(), ofThatPartition.end());
            copies.ownDirs.insert(dir);
        }
    }

    std::optional<std::string> partitionOf(const PartitionDir& dir) const
    {
        if (std::optional<std::string> named = checkpointed_.namedBy(dir.dir)) {
            return named;
        }
        // The partition can be on another disk, or newer than the checkpoints, or those are gone too.
        if (dir.name && dir.name->state == PartitionDirState::Live) {
            return dir.dir;
        }
        const std::optional<Offset> end = glanceLogEnd(dir);
        const std::vector<std::string> vanished = end ? checkpointed_.vanishedAt(*end) : std::vector<std::string>();
        return vanished.size() == 1 ? std::optional(vanished.front()) : std::nullopt;
    }

    /// Null unless exactly one does.
    const VacantSegment* segmentConfirming(const RescuedFile& file)
    {
        const FileContent content = orThrow(openFile(*file.dir, file.entry.name));
        const std::optional<BatchHeader> first = validBatchAt(content.bytes(), 0);
        std::vector<const VacantSegment*> confirming;
        for (const VacantSegment& segment : vacantSegments()) {
            const bool mayBeginSo = first && segment.base <= first->baseOffset && !segment.witnesses.contradict(*first);
            if (mayBeginSo && segment.witnesses.confirm(content)) {
                confirming.push_back(&segment);
            }
        }
        return confirming.size() == 1 ? confirming.front() : nullptr;
    }

    const std::vector<VacantSegment>& vacantSegments()
    {
        if (!vacant_) {
            vacant_.emplace();
            for (const std::string& logDir : logDirs_) {
                const auto directory = diskDirectory(logDir, /*hasRootFiles=*/false);
                for (const std::string& name : orThrow(listLogDir(*directory)).partitionDirs) {
                    const auto partition = glancePartition(directory, name, std::make_shared<const RootState>());
                    if (partition && partition.value().name) {
                        addVacantSegments(*vacant_, logDir, partition.value());
                    }
                }
            }
        }
        return *vacant_;
    }

    std::string logDirFor(const std::string& partition, const PartitionDir& dir) const
    {
        std::string home = folder_.read(joinPath(dir.dir, RescueFolder::kHome));
        const auto hasPartition = [&partition](const std::string& logDir) {
            return isOfKind(joinPath(logDir, partition), PathKind::Directory);
        };
        const auto isHome = [&home](const std::string& logDir) { return isSameFile(logDir, home); };

        if (const auto found = std::ranges::find_if(logDirs_, hasPartition); found != logDirs_.end()) {
            return *found;
        }
        if (const auto found = std::ranges::find_if(logDirs_, isHome); found != logDirs_.end()) {
            return *found;
        }

        // The directory may have been moved out of its log dir before it was deleted.
        const bool isNoLogDir = isOfKind(home, PathKind::Directory) && !statusOf(joinPath(home, kMetaPropertiesFile));
        if (const auto listing = checkpointed_.logDirOf(partition); listing && (isNoLogDir || home.empty())) {
            return *listing;
        }
        // A log dir that the user has not named gets no new directory, because the broker may be leaving that disk.
        if (home.empty() || !hasPartition(home)) {
            refuse(sentence(TR("%1 was in the log directory %2. Name that one too, or create the empty "
                               "directory %1 in the one that takes its place."),
                            {arg::path(partition), arg::path(home)}));
        }
        return home;
    }

    const RescueFolder& folder_;
    const std::vector<std::string> logDirs_;
    const CheckpointedPartitions checkpointed_;
    std::optional<std::vector<VacantSegment>> vacant_; // most rescues never need them
    CopyPlaces places_;
};

} // namespace

CopyPlaces placeRescuedFiles(const RescueFolder& folder, const std::vector<std::string>& logDirs)
{
    std::vector<std::string> paths;
    paths.reserve(logDirs.size());
    for (const std::string& logDir : logDirs) {
        paths.push_back(realPath(logDir).value_or(logDir));
    }
    return CopyPlacer(folder, std::move(paths)).run();
}

} // namespace core
