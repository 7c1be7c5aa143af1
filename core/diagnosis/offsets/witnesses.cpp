// Each function reads one kind of file beside a replica's .log files, and returns the offsets that the file proves to
// have existed. Callers compare these with the batches that are there, to find a lost segment or a truncated log. A
// Witness is such an offset with the kind of its source. An account is the resulting summary of a replica's offsets.
//
// `partition.root` is the files directly in the log dir, and its `cleanMarker` is the clean shutdown file.
// `recoveryPoint` and `highWatermark` are this partition's entries in the checkpoints there.

#include "core/diagnosis/offsets/witnesses.h"

#include <algorithm>
#include <utility>

#include "core/base/kafka_names.h"

namespace core {

namespace {

/// `View` is OffsetIndexView or TimeIndexView.
template <class View>
std::optional<Offset> lastIndexedOffset(const PartitionDir& partition, const std::string& file, Offset base)
{
    const View view(openFileOrEmpty(partition, file), base);
    const std::size_t entries = view.entries();
    return entries > 0 ? std::optional(view.at(entries - 1).offset) : std::nullopt;
}

template <class View>
Offset endOfIndex(const PartitionDir& partition, const std::optional<DirEntry>& file, Offset base)
{
    const std::optional<Offset> last = file ? lastIndexedOffset<View>(partition, file->name, base) : std::nullopt;
    return last ? *last + 1 : base;
}

/// Whether the file has a base offset in its name, and no suffix such as .deleted or .swap.
bool isLiveSegmentFile(const FileName& name)
{
    return name.state == FileState::Live && name.base;
}

/// Nothing for a file that does not accompany a .log file.
std::optional<Witness::Kind> orphanKindOf(FileKind kind)
{
    switch (kind) {
    case FileKind::OffsetIndex:
        return Witness::Kind::OffsetIndex;
    case FileKind::TimeIndex:
        return Witness::Kind::TimeIndex;
    case FileKind::TxnIndex:
        return Witness::Kind::TxnIndex;
    case FileKind::ProducerSnapshot:
        return Witness::Kind::Snapshot;
    default:
        return std::nullopt;
    }
}

} // namespace

std::vector<EpochEntry> checkpointedEpochs(const PartitionDir& partition)
{
    // `fault` is set if the file could not be parsed.
    if (!partition.leaderEpochs || partition.leaderEpochs->fault || partition.leaderEpochs->entries.empty()) {
        return {};
    }
    const std::vector<EpochEntry>& entries = partition.leaderEpochs->entries;
    const bool ordered = std::ranges::is_sorted(entries, {}, &EpochEntry::startOffset) &&
                         std::ranges::is_sorted(entries, {}, &EpochEntry::epoch);
    if (!ordered || entries.front().startOffset < Offset{0}) {
        return {};
    }
    return entries;
}

bool hasEpochFileWithContent(const PartitionDir& partition)
{
    return std::ranges::any_of(partition.files, [](const NamedFile& file) {
        return file.entry.name == kLeaderEpochFile && file.entry.size > 0;
    });
}

std::vector<Witness> endWitnessesOf(const PartitionDir& partition)
{
    std::vector<Witness> ends;
    if (partition.recoveryPoint) {
        ends.push_back({Witness::Kind::RecoveryPoint, *partition.recoveryPoint});
    }
    if (partition.highWatermark) {
        ends.push_back({Witness::Kind::HighWatermark, *partition.highWatermark});
    }

    // A broker names a producer snapshot after the log end offset at which it takes it. One at or below the last base
    // offset is left from the roll of a segment or an earlier stop, and says nothing about where the log ends now.
    // Indexes are not listed here, because the account judges those by their entries.
    for (const NamedFile& file : partition.files) {
        const bool isSnapshot = file.name.kind == FileKind::ProducerSnapshot && isLiveSegmentFile(file.name);
        if (isSnapshot && (partition.segments.empty() || *file.name.base > partition.segments.back().base)) {
            ends.push_back({Witness::Kind::Snapshot, *file.name.base});
        }
    }
    return ends;
}

Offset checkpointedEnd(const PartitionDir& partition)
{
    // Callers want one lower bound and no evidence to show, so unlike in endWitnessesOf() every snapshot counts, and so
    // does the name of an index: 500.index shows that the log had reached 500, even if 500.log is gone. The name of the
    // time index would show the same. It is not used, so the bound can be lower if only that file is left.
    Offset end = std::max(partition.highWatermark.value_or(Offset{}), partition.recoveryPoint.value_or(Offset{}));
    for (const NamedFile& file : partition.files) {
        const bool isWitness = file.name.kind == FileKind::ProducerSnapshot || file.name.kind == FileKind::OffsetIndex;
        if (isWitness && isLiveSegmentFile(file.name)) {
            end = std::max(end, *file.name.base);
        }
    }
    return end;
}

Offset expectedEndOf(const PartitionDir& partition, const Segment& segment)
{
    return segment.nextBase ? *segment.nextBase : checkpointedEnd(partition);
}

std::optional<Offset> lastTimeIndexOffset(const PartitionDir& partition, const std::string& file, Offset base)
{
    return lastIndexedOffset<TimeIndexView>(partition, file, base);
}

std::optional<Offset> lastOffsetIndexOffset(const PartitionDir& partition, const std::string& file, Offset base)
{
    return lastIndexedOffset<OffsetIndexView>(partition, file, base);
}

Offset indexedEnd(const PartitionDir& partition, const Segment& segment)
{
    return std::max(endOfIndex<OffsetIndexView>(partition, segment.index, segment.base),
                    endOfIndex<TimeIndexView>(partition, segment.timeIndex, segment.base));
}

std::optional<Offset> endOfCutLog(const PartitionDir& partition, Offset end)
{
    // `crashed` also holds for a running broker, which has no clean shutdown file either. That is intended, because its
    // files are changing. `known` says that the root files were given. Without them nothing shows a crash, and the
    // indexes are believed, since they are the only witness of the log end.
    const bool crashed = partition.root->known && !partition.root->cleanMarker;
    if (partition.segments.empty() || partition.recoveryPoint || crashed) {
        return std::nullopt;
    }

    const Segment& active = partition.segments.back();
    const OffsetIndexView index(openFileOrEmpty(partition, active.index), active.base);
    const std::size_t entries = index.entries();
    const bool pointsBeyondLog = entries > 0 && std::cmp_greater_equal(index.at(entries - 1).position, active.log.size);
    if (!pointsBeyondLog) {
        return std::nullopt;
    }

    // No checksum covers an entry, so one index alone proves nothing.
    const Offset byOffsetIndex = index.at(entries - 1).offset + 1;
    const Offset byTimeIndex = endOfIndex<TimeIndexView>(partition, active.timeIndex, active.base);
    const Offset reached = std::min(byOffsetIndex, byTimeIndex);
    return reached > end ? std::optional(reached) : std::nullopt;
}

std::vector<Witness> orphansOf(const PartitionDir& partition)
{
    std::vector<Witness> orphans;
    for (const NamedFile& file : partition.files) {
        const std::optional<Witness::Kind> kind = orphanKindOf(file.name.kind);
        // A witness keeps only the offset, and its file name is made from that again. So the name must be the one that
        // a broker would write (`canonical`).
        const bool accompaniesLog = kind && isLiveSegmentFile(file.name) && file.name.canonical;
        if (accompaniesLog && partition.segment(*file.name.base) == nullptr) {
            orphans.push_back({*kind, *file.name.base});
        }
    }
    std::ranges::stable_sort(orphans, {}, &Witness::offset);
    return orphans;
}

} // namespace core
