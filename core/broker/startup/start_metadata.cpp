#include "core/broker/startup/start_metadata.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_segment.h"
#include "core/storage/segment/file_roles.h"

namespace core {

void cleanUpMetadataSnapshots(StartModel& model, Offset logStart)
{
    // The node makes this test before it deletes any snapshot.
    const auto covers = [logStart](const DirEntry& entry) {
        return liveBase(parseFileName(entry.name), FileKind::KraftSnapshot) >= logStart;
    };
    if (logStart > Offset{0} && std::ranges::none_of(model.files(), covers)) {
        abortStart(
            {{TR("The metadata log starts at offset %1, and no snapshot covers the earlier records.")}, {logStart}},
            kMetadataSection);
    }

    for (const DirEntry& entry : model.files()) {
        const FileName name = parseFileName(entry.name);
        if (name.kind != FileKind::KraftSnapshot || !name.base) {
            continue;
        }
        if (name.state == FileState::Partial) {
            model.unlink(entry.name, {{{TR("The snapshot is incomplete.")}}, kMetadataSection});
        } else if (name.state == FileState::Deleted) {
            model.unlink(entry.name, {{{TR("The file was already marked for deletion.")}}, kMetadataSection});
        } else if (name.state == FileState::Live && *name.base < logStart) {
            model.unlink(entry.name,
                         {{{TR("The snapshot ends before log start offset %1.")}, {logStart}}, kMetadataSection});
        }
    }
}

bool isNewerSnapshot(const FileName& name, const FileName& other)
{
    return name.kind == FileKind::KraftSnapshot && name.state == FileState::Live && name.base && name.epoch &&
           std::pair(name.epoch, name.base) > std::pair(other.epoch, other.base);
}

void truncateToLatestSnapshot(StartModel& model, PartitionStart::Result& log)
{
    FileName newest;
    for (const DirEntry& entry : model.files()) {
        if (const FileName name = parseFileName(entry.name); isNewerSnapshot(name, newest)) {
            newest = name;
        }
    }
    const std::int32_t logEpoch = log.leaderEpochs.empty() ? 0 : log.leaderEpochs.back().epoch;
    if (!newest.base || std::pair(*newest.epoch, *newest.base) <= std::pair(logEpoch, log.logEnd)) {
        return;
    }
    const Offset offset = *newest.base;
    if (log.logStart == offset && log.logEnd == offset) {
        return; // already empty at that offset
    }
    const Note note{{{kSnapshotAheadReason}, {arg::offset(offset.value)}}, kMetadataSection};
    for (const auto& segment : log.segments) {
        model.renameToDeleted(segment.base, note);
    }
    for (const DirEntry& entry : model.files()) {
        const FileName name = parseFileName(entry.name);
        if (isNewerSnapshot(name, {}) && isNewerSnapshot(newest, name)) {
            model.rename(entry.name, entry.name + ".deleted", note);
        } else if (entry.name.ends_with(".snapshot")) {
            model.unlink(entry.name, note);
        }
    }
    model.replace(kLeaderEpochFile, writeLeaderEpochCheckpoint({}), note);
    model.create(StartSegment(model, offset).logFile(), 0, note);
    log = {.logStart = offset,
           .logEnd = offset,
           .recoveryPoint = log.recoveryPoint,
           .segments = {{offset, 0}},
           .fromSnapshot = true};
}

} // namespace core
