#include "core/remedy/rescue/put_back.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/base/shell_word.h"
#include "core/io/other_process.h"
#include "core/io/system.h"
#include "core/remedy/repair/plan_changes.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/remedy/rescue/copy_places.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

void awaitLastCopy(RescueFolder& folder, const RunContext& context, const std::function<void(const Text&)>& say)
{
    const TextArg path = arg::path(folder.path());
    const std::string process = folder.read(RescueFolder::kProcess);
    if (process.empty()) {
        refuse(sentence(TR("%1 has no copies from seglens rescue."), {path}));
    }
    if (isProcessRunning(process)) {
        refuse(sentence(TR("The broker still runs. Stop it once seglens rescue says that you can.")));
    }

    if (!folder.tryLock()) {
        say(sentence(TR("Waiting for the last copy. If that takes long, make room in %1."), {path}));
        constexpr int kPauseMs = 50;
        while (!folder.tryLock()) {
            if (context.stopRequested()) {
                throw makeError(Errc::Cancelled, TR("the copy was cancelled"));
            }
            sys::pause(kPauseMs);
        }
    }
    if (!statusOf(folder.pathOf(RescueFolder::kComplete))) {
        say(sentence(TR("The rescue ended before the broker, so the copies may be incomplete.")));
    }
}

void requireSameNode(const RescueFolder& folder, const std::string& logDir)
{
    const std::string rescued = folder.read(RescueFolder::kNode);
    const std::string given = nodeOfLogDir(logDir);
    if (!rescued.empty() && !given.empty() && rescued != given) {
        refuse(sentence(TR("The copies in %1 are from another broker than that of %2."),
                        {arg::path(folder.path()), arg::path(logDir)}));
    }
}

/// Puts the files of one partition back. It throws Error.
class PartitionPutBack {
public:
    PartitionPutBack(RepairWork& work, const PartitionCopies& copies)
        : work_(work)
        , copies_(copies)
        , before_(work.partition())
    {
    }

    void run()
    {
        for (const auto& dir : copies_.ownDirs) {
            putSmallFilesBack(dir);
        }
        for (const RescuedFile& copy : copies_.segments) {
            if (const std::optional<Offset> base = copy.base ? copy.base : baseByFirstBatch(copy)) {
                putSegmentBack(*base, copy);
            }
        }
        if (!written_.empty()) {
            rebuildDerivedFiles();
        }
    }

private:
    void putSmallFilesBack(const std::shared_ptr<const PartitionDir>& dir)
    {
        const auto hasTopicId = [](const PartitionDir& each) { return each.metadata && !each.metadata->fault; };
        if (hasTopicId(*dir) && hasTopicId(before_) && dir->metadata->topicId != before_.metadata->topicId) {
            refuseCopy({.dir = dir});
        }
        for (const NamedFile& file : dir->files) {
            const std::string& name = file.entry.name;
            const bool isSmallFile = name == kPartitionMetadataFile || name == kLeaderEpochFile;
            if (isSmallFile && !work_.exists(work_.in(name))) {
                write(name, {.dir = dir, .entry = file.entry});
            }
        }
    }

    std::optional<Offset> baseByFirstBatch(const RescuedFile& copy) const
    {
        const FileContent content = orThrow(openFile(*copy.dir, copy.entry.name));
        const std::optional<BatchHeader> first = validBatchAt(content.bytes(), 0);
        if (!first) {
            return std::nullopt;
        }
        // After compaction, a segment's name is lower than its first offset. Its indexes still have that name.
        std::optional<Offset> named;
        for (const NamedFile& file : before_.files) {
            if (const auto base = liveBase(file.name, FileKind::OffsetIndex); base && *base <= first->baseOffset) {
                named = base;
            }
        }
        const bool isFree = named && before_.segment(*named) == nullptr && !written_.contains(*named);
        return isFree ? *named : first->baseOffset;
    }

    /// A file of that name can be an empty one from log rotation or a startup, or a copy that someone has put there.
    void putSegmentBack(Offset base, const RescuedFile& copy)
    {
        const std::string name = segmentFileName(base, ".log");
        if (work_.exists(work_.in(name))) {
            const FileContent present = work_.open(work_.in(name));
            const FileContent rescued = orThrow(openFile(*copy.dir, copy.entry.name));
            if (!haveSameBytes(present.prefix(rescued.size()), rescued.prefix(present.size()))) {
                refuseCopy(copy);
            }
            if (present.size() >= rescued.size()) {
                return;
            }
        }
        write(name, copy);
        written_.emplace(base, copy);
    }

    void write(const std::string& name, const RescuedFile& copy)
    {
        work_.write(work_.in(name), orThrow(openFile(*copy.dir, copy.entry.name)),
                    sentence(TR("Put the rescued file back")),
                    sentence(TR("It was deleted while the broker was running.")));
        orThrow(work_.overlay()->setTime(work_.in(name), copy.entry.mtimeMs));
    }

    void rebuildDerivedFiles()
    {
        RebuildRequest indexes;
        for (const auto& [base, copy] : written_) {
            indexes.segments.insert(base);
        }
        rebuildStep(work_, indexes);
        requireOneHistory();

        // A transaction index may have been deleted with its segment, and only a replay shows whether there was one.
        indexes.kinds = {IndexKind::TxnIndex};
        rebuildStep(work_, indexes, /*from=*/written_.begin()->first);
        if (!work_.exists(work_.in(kLeaderEpochFile))) {
            leaderEpochsStep(work_, EpochSource::Batches);
        }
    }

    /// A broker that has started without the segments has used their offsets again, or lower ones in a newer epoch.
    void requireOneHistory() const
    {
        const PartitionDir log = work_.partition();
        for (std::size_t i = 1; i < log.segments.size(); ++i) {
            const Segment& earlier = log.segments[i - 1];
            const Segment& later = log.segments[i];
            if (written_.contains(earlier.base) == written_.contains(later.base)) {
                continue;
            }

            const std::optional<BatchHeader> first = glanceSegment(log, earlier).firstBatch;
            const std::optional<BatchHeader> next = glanceSegment(log, later).firstBatch;
            const bool lowersEpoch = first && next && next->partitionLeaderEpoch >= 0 &&
                                     next->partitionLeaderEpoch < first->partitionLeaderEpoch;
            if (lowersEpoch || glanceSegmentEnd(log, earlier) > later.base) {
                refuseCopy(written_.at(written_.contains(later.base) ? later.base : earlier.base));
            }
        }
    }

    [[noreturn]] void refuseCopy(const RescuedFile& copy) const
    {
        const std::string path = copy.entry.name.empty() ? copy.dir->dir : joinPath(copy.dir->dir, copy.entry.name);
        refuse(sentence(TR("%1 does not fit the records that %2 has now. The broker may have started "
                           "since the rescue. To put the others back, move that copy elsewhere."),
                        {arg::path(copy.dir->directory->displayPath(path)), arg::path(work_.dir())}));
    }

    RepairWork& work_;
    const PartitionCopies& copies_;
    const PartitionDir before_;
    std::map<Offset, RescuedFile> written_;
};

RepairOutcome putBackInto(const std::string& logDir, const CopyPlaces::ByPartition& partitions,
                          const RunContext& context)
{
    const auto putBack = [&partitions](RepairWork& work) {
        for (const auto& [partition, copies] : partitions) {
            if (!orThrow(work.overlay()->find(partition))) {
                orThrow(work.overlay()->makeDirectory(partition));
            }
            work.enter(partition);
            PartitionPutBack(work, copies).run();
        }
    };
    return orThrow(makeRepair(diskDirectory(logDir, /*hasRootFiles=*/true), /*dir=*/"", Settings(), context, putBack));
}

} // namespace

Result<PutBack> planPutBack(const RescueRequest& request, const RunContext& context,
                            const std::function<void(const Text&)>& say)
{
    try {
        RescueFolder folder(request.folder, request.logDirs.front());
        awaitLastCopy(folder, context, say);

        std::string command = "seglens rescue";
        for (const std::string& logDir : request.logDirs) {
            if (!realPath(logDir)) {
                return ioError("open", logDir, errno);
            }
            command += ' ' + shellPath(logDir);
        }
        command += " -o " + shellPath(request.folder) + " --put-back";

        const CopyPlaces places = placeRescuedFiles(folder, request.logDirs);
        std::vector<RepairPlan> plans;
        for (const auto& [logDir, partitions] : places.byLogDir) {
            requireSameNode(folder, logDir);
            plans.push_back(orThrow(planChanges(putBackInto(logDir, partitions, context), "rescue", command, context)));
        }
        if (plans.size() > 1) {
            undoTogether(plans);
        }
        return PutBack{.plans = std::move(plans), .unplaced = places.unplaced};
    } catch (const Error& error) {
        return error;
    }
}

} // namespace core
