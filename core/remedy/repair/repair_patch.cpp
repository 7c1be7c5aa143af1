// Header fields that no checksum covers are put right (health checks 4 and 5: magic, length, base offset, epoch).

#include <algorithm>
#include <functional>
#include <utility>

#include "core/base/escape.h"
#include "core/diagnosis/offsets/offset_set.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/format/batch_layout.h"
#include "core/format/file_name.h"
#include "core/io/pages_behind.h"
#include "core/remedy/repair/corrected_log.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/storage/segment/batch_row.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/segment/lookup.h"
#include "core/storage/segment/walk.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

constexpr std::size_t kEpochBytes = fixedSize(FieldType::Int32);

/// The system can map 2 MiB for each place that `holds` reads, so the pages behind it are given back.
bool holdsForAllPatches(const FileContent& log, std::span<const HeaderPatch> patches,
                        const std::function<bool(const HeaderPatch&)>& holds)
{
    PagesBehind pages(log);
    const bool holdsForAll = std::ranges::all_of(patches, [&](const HeaderPatch& patch) {
        pages.reached(patch.filePos);
        return holds(patch);
    });
    log.giveBack(0, log.size());
    return holdsForAll;
}

/// Whether the patch is of the field at `fieldAt` in a batch with a right checksum. A field of another size is not
/// tried: the bytes before it would pass for a header of any length, and be summed up as far as that.
bool patchesField(const HeaderPatch& patch, Bytes log, std::uint64_t fieldAt, FieldType type)
{
    const bool fits = patch.bytes == fixedSize(type) && patch.filePos >= fieldAt;
    const std::optional<BatchHeader> batch = fits ? validBatchAt(log, patch.filePos - fieldAt) : std::nullopt;
    return batch && batch->magic >= 0 && batch->magic <= 2;
}

bool patchesLengthOrMagic(const HeaderPatch& patch, Bytes log)
{
    return patchesField(patch, log, at(kBatchV2, "batchLength"), FieldType::Int32) ||
           patchesField(patch, log, at(kBatchV2, "magic"), FieldType::Int8);
}

bool isInGoodBatch(const HeaderPatch& patch, Bytes log)
{
    return patchesLengthOrMagic(patch, log) || patchesField(patch, log, at(kBatchV2, "baseOffset"), FieldType::Int64) ||
           patchesField(patch, log, at(kBatchV2, "partitionLeaderEpoch"), FieldType::Int32);
}

bool isKnownToEpochs(const PartitionDir& partition, std::span<const HeaderPatch> patches)
{
    return partition.leaderEpochs && std::ranges::any_of(partition.leaderEpochs->entries, [&](const EpochEntry& entry) {
               return std::ranges::any_of(patches, [&](const HeaderPatch& patch) {
                   return patch.bytes == kEpochBytes && patch.from == entry.epoch;
               });
           });
}

/// In place if the patches are close together, so that neither the backup nor the write is as large as the segment.
void writePatched(RepairWork& work, const std::string& path, FileContent patched, std::span<const HeaderPatch> patches,
                  Text what, Text why)
{
    constexpr std::uint64_t kMostBytesInPlace = std::uint64_t{16} << 20;
    const auto [first, last] = std::ranges::minmax(patches, {}, &HeaderPatch::filePos);
    const FileSpan span{first.filePos, last.filePos + last.bytes - first.filePos};
    if (span.length <= kMostBytesInPlace && !work.fileBehind(path, patched.size()).empty()) {
        work.patch(path, std::move(patched), span, std::move(what), std::move(why));
    } else {
        work.write(path, std::move(patched), std::move(what), std::move(why));
    }
}

/// The broker has derived no file from a wrong length or magic byte, since neither says anything about the records.
bool misleadsBroker(const RepairWork& work, Offset segment, std::span<const HeaderPatch> patches)
{
    const FileContent log = work.open(work.in(segmentFileName(segment, ".log")));
    return !holdsForAllPatches(log, patches,
                               [&log](const HeaderPatch& patch) { return patchesLengthOrMagic(patch, log.bytes()); });
}

using PatchesBySegment = std::map<Offset, std::vector<HeaderPatch>>;

/// Whether a broker can have taken `end` from a batch while that had its wrong base offset.
bool followsFromWrongBaseOffset(const RepairWork& work, const PatchesBySegment& patched, Offset end)
{
    for (const auto& [segment, patches] : patched) {
        const FileContent log = work.open(work.in(segmentFileName(segment, ".log")));
        const auto leadsElsewhere = [&](const HeaderPatch& patch) {
            const bool isOfBaseOffset = patch.bytes == fixedSize(FieldType::Int64);
            const std::optional<BatchHeader> batch =
                isOfBaseOffset ? batchAt(log.bytes(), patch.filePos) : std::nullopt;
            if (!batch || end.value < patch.from) {
                return true;
            }
            // A wrong base offset can have any value, so a signed difference could overflow.
            const std::uint64_t distance =
                static_cast<std::uint64_t>(end.value) - static_cast<std::uint64_t>(patch.from);
            const OffsetSpan offsets{batch->baseOffset, batch->lastOffset + 1};
            return std::cmp_greater(distance, offsets.size());
        };
        if (!holdsForAllPatches(log, patches, leadsElsewhere)) {
            return true;
        }
    }
    return false;
}

/// Whether a producer snapshot or an index of the active segment reaches beyond the end of the corrected log, and no
/// corrected header explains that.
bool filesShowLostEnd(const RepairWork& work, const PartitionDir& partition, const PatchesBySegment& patched)
{
    const std::optional<Offset> logEnd = glanceLogEnd(partition);
    if (!logEnd || partition.segments.empty()) {
        return false;
    }
    const auto showsLoss = [&](Offset end) { return end > *logEnd && !followsFromWrongBaseOffset(work, patched, end); };

    const auto isSnapshotOfLoss = [&showsLoss](const NamedFile& file) {
        const std::optional<Offset> snapshot = liveBase(file.name, FileKind::ProducerSnapshot);
        return snapshot && showsLoss(*snapshot);
    };
    return showsLoss(indexedEnd(partition, partition.segments.back())) ||
           std::ranges::any_of(partition.files, isSnapshotOfLoss);
}

} // namespace

void patchStep(RepairWork& work, const PartitionDir& partition, Offset segment, std::span<const HeaderPatch> patches)
{
    const Segment& at = requireSegment(partition, segment);
    const std::string path = work.in(at.log.name);
    const FileContent log = work.open(path);
    const TextArg name = arg::name(escapeName(at.log.name));
    if (!holdsForAllPatches(log, patches, [&log](const HeaderPatch& each) { return canPatch(log.bytes(), {&each, 1}); })) {
        refuse({{TR("%1 has changed since it was checked.")}, {name}});
    }
    FileContent patched = orThrow(patchedLog(log, patches, work.fileBehind(path, log.size())));
    if (!holdsForAllPatches(patched, patches, [&](const HeaderPatch& each) { return isInGoodBatch(each, patched.bytes()); })) {
        refuse({{TR("A batch in %1 still fails its checksum after the header fields are corrected.")}, {name}});
    }
    const auto count = static_cast<std::int64_t>(patches.size());
    writePatched(work, path, std::move(patched), patches,
                 {{TR_N("Correct %n batch header fields"), "Correct a batch header field"}, {}, count},
                 {{TR_N("For each field, only one value fits the rest of the log. The first, at "
                        "position %1, changes from %2 to %3."),
                   "The value at position %1 is %2, but only %3 fits the rest of the log."},
                  {arg::byte(static_cast<std::int64_t>(patches.front().filePos)), arg::number(patches.front().from),
                   arg::number(patches.front().to)},
                  count});
}

void rebuildAfterPatches(RepairWork& work, const std::map<Offset, std::vector<HeaderPatch>>& patched)
{
    const PartitionDir partition = work.partition();
    const bool hasProducers = std::ranges::any_of(partition.files, [](const NamedFile& file) {
        return file.name.kind == FileKind::ProducerSnapshot && file.name.state == FileState::Live;
    });
    RebuildRequest indexes{.settings = work.settings()};
    RebuildRequest producers{.kinds = {IndexKind::TxnIndex, IndexKind::Snapshot}, .settings = work.settings()};
    bool epochs = false;
    for (const auto& [segment, patches] : patched) {
        if (!misleadsBroker(work, segment, patches)) {
            continue;
        }
        indexes.segments.insert(segment);
        if (std::ranges::any_of(patches, [](const HeaderPatch& patch) { return patch.bytes != kEpochBytes; })) {
            producers.segments.insert(segment);
        }
        epochs = epochs || isKnownToEpochs(partition, patches);
    }
    if (indexes.segments.empty()) {
        return;
    }
    const Offset firstSegment = *indexes.segments.begin();

    // The files that reach beyond the log end can be the only evidence of a loss. A correction loses nothing, so it
    // leaves them to the repair that restores those records or lists them as lost.
    const bool hasLostEnd = filesShowLostEnd(work, partition, patched);
    if (hasLostEnd) {
        indexes.segments.erase(partition.segments.back().base);
        producers.segments.clear();
    }

    const std::size_t changes = work.outcome().notes.size();
    if (!indexes.segments.empty()) { // an empty set would ask for all segments
        rebuildStep(work, indexes);
    }
    const std::optional<Offset> end = glanceLogEnd(work.partition());
    const bool hasWrongRecoveryPoint = !hasLostEnd && partition.recoveryPoint > end;
    const bool brokerRanOnIt = epochs || work.outcome().notes.size() > changes || hasWrongRecoveryPoint;
    for (std::set<Offset>& left = producers.segments; hasProducers && !left.empty();) {
        const Offset from = *left.begin();
        const std::optional<Offset> corrupt = rebuildStep(work, producers, from);
        left.erase(left.begin(), corrupt ? left.upper_bound(std::max(from, *corrupt)) : left.end());
    }
    if (epochs) {
        leaderEpochsStep(work, EpochSource::Batches);
    }
    // Otherwise the files are those that the broker wrote, and log recovery would truncate at any other corruption.
    if (brokerRanOnIt) {
        work.changedLog();
        handOverStep(work, firstSegment);
    }
}

// The result is what the broker wrote, so the indexes stay valid. Log recovery is not forced, because it would
// truncate the log at any other corruption.
bool restoreBitsStep(RepairWork& work, Offset segment)
{
    constexpr std::size_t kMaxRestoredBits = 100; // so many faults are not isolated bit flips
    const std::string path = work.in(segmentFileName(segment, ".log"));
    const FileContent log = work.open(path);
    std::vector<HeaderPatch> patches;
    std::uint64_t searchedBits = 0;
    PagesBehind pages(log); // the replay of an outline gives none back
    const WalkSummary walked = orThrow(walkLogOnce(log, work.run(), [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            if (batch.crcValid() || patches.size() == kMaxRestoredBits || work.run().stopRequested()) {
                continue;
            }
            pages.reached(static_cast<std::uint64_t>(batch.header.pos.value));
            searchedBits += batch.header.size * 8;
            if (const std::optional<HeaderPatch> patch = bitRestoration(log.bytes(), batch)) {
                patches.push_back(*patch);
            }
        }
        return true;
    }));
    log.giveBack(0, log.size());
    if (patches.empty()) {
        refuse(sentence(TR("No single bit was found that makes the CRC match and the records decode.")));
    }
    // Other corruption yields any of the 2^32 CRC values, and each candidate bit explains one of them.
    const auto odds = static_cast<std::int64_t>(std::max<std::uint64_t>(1, (std::uint64_t{1} << 32) / searchedBits));
    writePatched(
        work, path, orThrow(patchedLog(log, patches, work.fileBehind(path, log.size()))), patches,
        Text{{TR_N("Restore %n flipped bits, the first at position %1"), "Restore the flipped bit at position %1"},
             {arg::byte(static_cast<std::int64_t>(patches.front().filePos))},
             std::ssize(patches)},
        sentence(TR("Exactly one bit per batch makes the CRC match, and the records then decode. The "
                    "chance that random corruption gives a false match is about 1 in %1."),
                 {arg::count(odds)}));
    return patches.size() == walked.badCrc;
}

} // namespace core
