#include "core/rescue/put_back.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/base/shell_word.h"
#include "core/io/other_process.h"
#include "core/io/system.h"
#include "core/repair/plan_changes.h"
#include "core/repair/repair_steps.h"
#include "core/rescue/rescue_folder.h"
#include "core/segment/file_roles.h"
#include "core/segment/log_copies.h"
#include "core/segment/nfs_files.h"

namespace core {

namespace {

void awaitLastCopy(RescueFolder& folder, const RunContext& context, const std::function<void(const Text&)>& say)
{
    const TextArg path = arg::path(folder.path());
    const std::string process = folder.read(RescueFolder::kProcess);
    if (process.empty()) {
        refuse(sentence(CORE_TEXT("core", "%1 has no copies from seglens rescue."), {path}));
    }
    if (isProcessRunning(process)) {
        refuse(sentence(CORE_TEXT("core", "The broker still runs. Stop it once seglens rescue says that you can.")));
    }

    if (!folder.tryLock()) {
        say(sentence(CORE_TEXT("core", "Waiting for the last copy. If that takes long, make room in %1."), {path}));
        constexpr int kPauseMs = 50;
        while (!folder.tryLock()) {
            if (context.stopRequested()) {
                throw makeError(Errc::Cancelled, CORE_TEXT("core", "the copy was cancelled"));
            }
            sys::pause(kPauseMs);
        }
    }
    if (!statusOf(folder.pathOf(RescueFolder::kComplete))) {
        say(sentence(CORE_TEXT("core", "The rescue ended before the broker, so the copies may be incomplete.")));
    }
}

void requireSameNode(const RescueFolder& folder, const std::string& logDir)
{
    const std::string rescued = folder.read(RescueFolder::kNode);
    const std::string given = nodeOfLogDir(logDir);
    if (!rescued.empty() && !given.empty() && rescued != given) {
        refuse(sentence(CORE_TEXT("core", "The copies in %1 are from another broker than that of %2."),
                        {arg::path(folder.path()), arg::path(logDir)}));
    }
}

/// Root may be given the folder of the broker's user, who must not get at other files that way.
void requireNoLinksIn(const std::string& dir)
{
    if (const std::vector<std::string> links = sys::linksIn(dir); !links.empty()) {
        refuse(sentence(CORE_TEXT("core", "%1 is a link, and not a copy from seglens rescue."),
                        {arg::path(joinPath(dir, links.front()))}));
    }
}

std::string logDirForRescued(const std::string& partition, const RescueFolder& folder,
                             const std::vector<std::string>& given)
{
    std::string home = folder.read(joinPath(partition, RescueFolder::kHome));
    const auto hasPartition = [&partition](const std::string& logDir) {
        return isOfKind(joinPath(logDir, partition), PathKind::Directory);
    };
    const auto isHome = [&home](const std::string& logDir) { return isSameFile(logDir, home); };

    if (const auto found = std::ranges::find_if(given, hasPartition); found != given.end()) {
        return realPath(*found).value_or(*found);
    }
    // A log dir that the user has not named gets no new directory, because the broker may be leaving that disk.
    if (home.empty() || (!hasPartition(home) && std::ranges::none_of(given, isHome))) {
        refuse(sentence(CORE_TEXT("core", "%1 was in the log directory %2. Name that one too, or create the empty "
                                          "directory %1 in the one that takes its place."),
                        {arg::path(partition), arg::path(home)}));
    }
    return home;
}

/// Puts the files of one partition back. It throws Error.
class PartitionPutBack {
public:
    PartitionPutBack(RepairWork& work, PartitionDir copies)
        : work_(work)
        , copies_(std::move(copies))
        , before_(work.partition())
    {
    }

    void run()
    {
        const auto hasTopicId = [](const PartitionDir& each) { return each.metadata && !each.metadata->fault; };
        if (hasTopicId(copies_) && hasTopicId(before_) && copies_.metadata->topicId != before_.metadata->topicId) {
            refuseCopy("");
        }

        for (const NamedFile& copy : copies_.files) {
            const std::string& name = copy.entry.name;
            const bool isSmallFile = name == kPartitionMetadataFile || name == kLeaderEpochFile;
            if (isSmallFile && !work_.exists(work_.in(name))) {
                write(name, copy.entry);
            } else if (const std::optional<Offset> base = baseOfSegment(copy)) {
                putSegmentBack(*base, copy.entry);
            }
        }
        if (!written_.empty()) {
            rebuildDerivedFiles();
        }
    }

private:
    /// Nothing for other files. On NFS, those include indexes.
    std::optional<Offset> baseOfSegment(const NamedFile& copy) const
    {
        if (!isNfsName(copy.entry.name)) {
            const std::optional<Offset> base = liveBase(copy.name, FileKind::Log);
            return base ? base : segmentNamedBy(copy.entry.name); // log rotation adds to the name
        }

        const FileContent content = orThrow(openFile(copies_, copy.entry.name));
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
    void putSegmentBack(Offset base, const DirEntry& copy)
    {
        const std::string name = segmentFileName(base, ".log");
        if (work_.exists(work_.in(name))) {
            const FileContent present = work_.open(work_.in(name));
            const FileContent rescued = orThrow(openFile(copies_, copy.name));
            if (!haveSameBytes(present.prefix(rescued.size()), rescued.prefix(present.size()))) {
                refuseCopy(copy.name);
            }
            if (present.size() >= rescued.size()) {
                return;
            }
        }
        write(name, copy);
        written_.emplace(base, copy.name);
    }

    void write(const std::string& name, const DirEntry& copy)
    {
        work_.write(work_.in(name), orThrow(openFile(copies_, copy.name)),
                    sentence(CORE_TEXT("core", "Put the rescued file back")),
                    sentence(CORE_TEXT("core", "It was deleted while the broker was running.")));
        orThrow(work_.overlay()->setTime(work_.in(name), copy.mtimeMs));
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

    [[noreturn]] void refuseCopy(const std::string& name) const
    {
        const std::string copy = name.empty() ? copies_.dir : joinPath(copies_.dir, name);
        refuse(sentence(CORE_TEXT("core", "%1 does not fit the records that %2 has now. The broker may have started "
                                          "since the rescue. To put the others back, move that copy elsewhere."),
                        {arg::path(copies_.directory->displayPath(copy)), arg::path(work_.dir())}));
    }

    RepairWork& work_;
    const PartitionDir copies_;
    const PartitionDir before_;
    std::map<Offset, std::string> written_; // the names of their copies
};

RepairOutcome putBackInto(const std::string& logDir, const std::vector<PartitionDir>& partitions,
                          const RunContext& context)
{
    const auto putBack = [&partitions](RepairWork& work) {
        for (const PartitionDir& copies : partitions) {
            if (!orThrow(work.overlay()->find(copies.dir))) {
                orThrow(work.overlay()->makeDirectory(copies.dir));
            }
            work.enter(copies.dir);
            PartitionPutBack(work, copies).run();
        }
    };
    return orThrow(makeRepair(diskDirectory(logDir, /*hasRootFiles=*/true), /*dir=*/"", Settings(), context, putBack));
}

} // namespace

Result<std::vector<RepairPlan>> planPutBack(const RescueRequest& request, const RunContext& context,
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

        requireNoLinksIn(folder.path());
        const auto saved = diskDirectory(folder.path(), /*hasRootFiles=*/false);
        std::map<std::string, std::vector<PartitionDir>> byLogDir;
        for (const std::string& partition : orThrow(listLogDir(*saved)).partitionDirs) {
            requireNoLinksIn(folder.pathOf(partition));
            byLogDir[logDirForRescued(partition, folder, request.logDirs)].push_back(
                orThrow(glancePartition(saved, partition, std::make_shared<const RootState>())));
        }

        std::vector<RepairPlan> plans;
        for (const auto& [logDir, partitions] : byLogDir) {
            requireSameNode(folder, logDir);
            plans.push_back(orThrow(planChanges(putBackInto(logDir, partitions, context), "rescue", command, context)));
        }
        if (plans.size() > 1) {
            undoTogether(plans);
        }
        return plans;
    } catch (const Error& error) {
        return error;
    }
}

} // namespace core
