// Owner, mode and time of files (health checks 10 and 11); bytes stay.

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/format/file_name.h"
#include "core/io/path_status.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

constexpr std::uint32_t kOwnerReadsWrites = 0600;
constexpr std::uint32_t kOwnerSearches = 0700;

/// Whoever owns the log dir runs the broker. Refused where that is not known, or tells nothing.
PathStatus brokerOf(const RepairWork& work)
{
    const Directory& base = work.overlay()->base();
    const std::optional<std::string> disk = base.diskPath();
    const std::optional<PathStatus> owner = disk && base.hasRootFiles() ? statusOf(*disk) : std::nullopt;
    if (!owner) {
        refuse({{TR("The log directory's top-level files are missing, so the user that runs the broker is unknown.")}});
    }
    if (owner->uid == 0) {
        refuse({{TR("The log directory is owned by root, so the user that runs the broker is unknown.")}});
    }
    return *owner;
}

bool mayNot(const PathStatus& broker, const DirEntry& entry, Access access)
{
    return !permits(entry.uid, entry.mode, broker.uid, access);
}

Text ownerWords(const PathStatus& broker, std::uint32_t uid)
{
    return uid == broker.uid
               ? Text{{TR("Grant read and write permission to its owner, user %1")}, {arg::number(broker.uid)}}
               : Text{{TR("Change the owner to user %1, who owns the log directory")}, {arg::number(broker.uid)}};
}

void giveTo(RepairWork& work, const PathStatus& broker, const std::string& path, const DirEntry& entry,
            std::uint32_t needed)
{
    const bool own = entry.uid == broker.uid;
    work.setOwner(path, broker.uid, own ? entry.gid : broker.gid, entry.mode | needed, ownerWords(broker, entry.uid),
                  {{TR("The current owner is user %1, but the broker runs as the owner of the log directory.")},
                   {arg::number(entry.uid)}});
}

} // namespace

void permissionsStep(RepairWork& work)
{
    const PathStatus broker = brokerOf(work);
    const std::optional<DirEntry> dir = orThrow(work.overlay()->find(work.dir()));
    if (dir && mayNot(broker, *dir, Access::Read | Access::Write | Access::Search)) {
        giveTo(work, broker, work.dir(), *dir, kOwnerSearches);
    }
    for (const NamedFile& file : work.partition().files) {
        if (mayNot(broker, file.entry, Access::Read | Access::Write)) {
            giveTo(work, broker, work.in(file.entry.name), file.entry, kOwnerReadsWrites);
        }
    }
}

void lockPermissionsStep(RepairWork& work)
{
    const PathStatus broker = brokerOf(work);
    const std::optional<DirEntry> lock = orThrow(work.overlay()->find(kLockFile));
    if (lock && mayNot(broker, *lock, Access::Read | Access::Write)) {
        giveTo(work, broker, kLockFile, *lock, kOwnerReadsWrites);
    }
}

void modifiedTimesStep(RepairWork& work)
{
    for (const Segment& segment : work.partition().segments) {
        bool legacy = false;
        const WalkSummary summary =
            orThrow(walkLog(work.open(work.in(segment.log.name)), {}, work.run(), [&](const WalkBlock& block) {
                legacy = legacy || std::ranges::any_of(
                                       block.batches, [](const WalkedBatch& batch) { return batch.header.isLegacy(); });
                return true;
            }));
        const std::int64_t newest = summary.maxTimestamp.value;
        if (summary.batches > 0 && newest < 0) {
            work.omit(segment.base, segment.log.name,
                      {{TR("No record in segment %1 has a timestamp to derive the modification time from.")},
                       {segment.base}});
        } else if (legacy && newest > work.run().clock().value) { // nor can every file system hold it
            work.omit(segment.base, segment.log.name,
                      {{TR("The largest timestamp of segment %1, %2, is in the future and cannot be "
                           "used as the modification time.")},
                       {segment.base, arg::time(newest)}});
        } else if (legacy && newest > 0 && newest != segment.log.mtimeMs) {
            work.setTime(
                work.in(segment.log.name), newest, {{TR("Set the modification time to %1")}, {arg::time(newest)}},
                {{TR("This is the largest record timestamp in the segment. The current modification time is %1.")},
                 {arg::time(segment.log.mtimeMs)}});
        }
    }
}

} // namespace core
