// The log cleaner replaces segments in this order, and a crash can stop it anywhere:
//   1. It writes the new segments as .cleaned files, and renames them to .swap, from the last to the first.
//   2. It renames the original segments to .deleted, from the first to the last.
//   3. It renames the .swap files to their final names, from the first to the last.
// So while the segment with the base offset of the first .log.swap file is there, step 2 has not begun. The originals
// then have every record of the new segments.

#include "core/diagnosis/replica_survey/comparable_log.h"

#include <algorithm>

#include "core/diagnosis/log/renamed_logs.h"
#include "core/io/overlay.h"
#include "core/storage/damage/log_copies.h"
#include "core/storage/damage/rotated_segments.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/segment/finished_swaps.h"

namespace core {

namespace {

bool isSwapFile(const NamedFile& file)
{
    return file.name.state == FileState::Swap;
}

/// Adds the segment, for which there must be no other with its base offset.
void insertSegment(PartitionDir& partition, Segment segment)
{
    std::vector<Segment>& segments = partition.segments;
    const auto place = std::ranges::upper_bound(segments, segment.base, {}, &Segment::base);
    segments.insert(place, std::move(segment));
    for (std::size_t i = 0; i < segments.size(); ++i) {
        const bool isLast = i + 1 == segments.size();
        segments[i].nextBase = isLast ? std::nullopt : std::optional(segments[i + 1].base);
    }
}

std::optional<DirEntry> liveFileOf(const PartitionDir& partition, Offset base, FileKind kind)
{
    const auto file =
        std::ranges::find_if(partition.files, [&](const NamedFile& each) { return liveBase(each.name, kind) == base; });
    return file == partition.files.end() ? std::nullopt : std::optional(file->entry);
}

/// Lets the file count as the .log file of the segment at `base`, with the indexes that have that base offset.
void takeAsSegment(PartitionDir& partition, const std::string& name, Offset base)
{
    const auto nameOnDisk = [](const NamedFile& each) -> const std::string& { return each.entry.name; };
    NamedFile& log = *std::ranges::find(partition.files, name, nameOnDisk);
    log.name = {.kind = FileKind::Log, .base = base};
    insertSegment(partition, {.base = base,
                              .log = log.entry,
                              .index = liveFileOf(partition, base, FileKind::OffsetIndex),
                              .timeIndex = liveFileOf(partition, base, FileKind::TimeIndex),
                              .txnIndex = liveFileOf(partition, base, FileKind::TxnIndex),
                              .snapshot = liveFileOf(partition, base, FileKind::ProducerSnapshot)});
}

/// Puts the new segments in the place of the originals that are left. Returns false, and changes nothing, if a corrupt
/// .log.swap file does not show which those are.
bool completeSwap(PartitionDir& partition, const std::vector<Segment>& swaps)
{
    const Segment& last = swaps.back();
    const std::optional<Offset> end = last.log.size == 0 ? last.base : glanceSegmentEnd(partition, last);
    if (!end) {
        return false;
    }

    const OffsetSpan replaced{swaps.front().base, std::max(*end, last.base + 1)};
    std::erase_if(partition.segments, [&](const Segment& segment) { return replaced.contains(segment.base); });
    std::erase_if(partition.files, [&](const NamedFile& file) {
        const bool isLogOrIndex = file.name.kind == FileKind::Log || isIndexKind(file.name.kind);
        const std::optional<Offset> base = liveBase(file.name, file.name.kind);
        return isLogOrIndex && base && replaced.contains(*base);
    });
    for (const Segment& swap : swaps) {
        takeAsSegment(partition, swap.log.name, swap.base);
    }
    return true;
}

void endInterruptedSwap(PartitionDir& partition)
{
    const std::vector<Segment> swaps = finishedSwapsOf(partition);
    const bool lacksOriginals = !swaps.empty() && partition.segment(swaps.front().base) == nullptr;
    if (lacksOriginals && !completeSwap(partition, swaps)) {
        return;
    }
    std::erase_if(partition.files, isSwapFile);
}

} // namespace

PartitionDir comparableLogOf(PartitionDir files, const Settings& settings, bool wasRunning)
{
    if (!wasRunning && std::ranges::any_of(files.files, isSwapFile)) {
        endInterruptedSwap(files);
    }
    for (const auto& [name, base] : renamedLogsOf(files, cleanupPolicyOf(files, settings).everCompacted)) {
        takeAsSegment(files, name, base);
    }
    return files;
}

PartitionDir withRotatedSegmentsRejoined(PartitionDir files, const Settings& settings)
{
    const auto isRotated = [](const NamedFile& file) {
        return file.name.kind == FileKind::Foreign && isRotatedName(file.entry.name);
    };
    if (files.frozen != nullptr || std::ranges::none_of(files.files, isRotated)) {
        return files;
    }

    const bool isCompacted = cleanupPolicyOf(files, settings).everCompacted;
    const auto overlay = std::make_shared<Overlay>(files.directory);
    const RotatedCopies copies = rotatedCopiesOf(files, isCompacted);
    SegmentRejoiner rejoiner(files, isCompacted);
    for (const RotatedSegment& rotated : copies.restorable) {
        const Result<RejoinedSegment> rejoined = rejoiner.rejoin(rotated.base);
        const std::string path = joinPath(files.dir, segmentFileName(rotated.base, ".log"));
        if (!rejoined || !overlay->write(path, rejoined.value().log)) {
            return files;
        }
    }
    if (!overlay->isChanged(files.dir)) {
        return files;
    }
    Result<PartitionDir> rejoined = glancePartition(overlay, files.dir, files.root);
    return rejoined ? std::move(rejoined).value() : files;
}

} // namespace core
