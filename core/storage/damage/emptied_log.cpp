// Tells lost records from gaps that are normal, by what the index files still remember. Each function first looks for
// index entries beyond what the .log file has. It then rules out the harmless causes: compaction, a deletion, or an
// interrupted swap, in which the log cleaner replaces segments by way of .swap files. A running broker
// needs no rule here, because its files are listed between two of its operations (core/storage/input/frozen_dir.h).
//
// A segment's `nextBase` is the base offset of the following one, and the active segment has none. `partition.root` is
// what the files at the top of the log dir say, and `cleanerPoint` is the entry in cleaner-offset-checkpoint.

#include "core/storage/damage/emptied_log.h"

#include <algorithm>
#include <utility>

#include "core/storage/segment/entry_confirmation.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

/// An interrupted swap replaces the files from its own base offset on.
bool awaitsSwap(const PartitionDir& partition, Offset base)
{
    return std::ranges::any_of(partition.files, [base](const NamedFile& file) {
        return file.name.state == FileState::Swap && file.name.base <= base;
    });
}

/// Whether the last entry of an index lies in [from, to), and not below the log start offset.
template <class View>
bool indexEndsWithin(const PartitionDir& partition, const DirEntry& indexFile, Offset base, Offset from, Offset to)
{
    const View index(openFileOrEmpty(partition, indexFile.name), base);
    const std::size_t entries = index.entries();
    // For an empty or unreadable index, `to` makes the result false.
    const Offset newest = entries > 0 ? index.at(entries - 1).offset : to;
    return newest >= std::max(from, partition.logStartCheckpoint.value_or(from)) && newest < to;
}

/// How many entries of the index come before its last run of entries that name `end` or a later offset.
template <class View>
std::size_t entriesBeforeCut(const View& index, Offset end)
{
    std::size_t below = index.entries();
    while (below > 0 && index.at(below - 1).offset >= end) {
        --below;
    }
    return below;
}

/// Whether the offset index can be that of a longer version of this .log file, whose batches end before `end`. Its last
/// entry for those batches is then right, and the next one points beyond the file.
bool offsetIndexFitsWhatIsLeft(const PartitionDir& partition, const Segment& segment, Offset end)
{
    const OffsetIndexView index(openFileOrEmpty(partition, segment.index), segment.base);
    const std::size_t below = entriesBeforeCut(index, end);
    if (below > 0 && !offsetEntryConfirmation(partition, segment)(index.at(below - 1))) {
        return false;
    }
    return below == index.entries() || std::cmp_greater_equal(index.at(below).position, segment.log.size);
}

/// The same for the time index. Its next entry must be newer than every batch, or else only that entry's offset may be
/// corrupt. This reads all batch headers.
bool timeIndexFitsWhatIsLeft(const PartitionDir& partition, const Segment& segment, Offset end)
{
    const TimeIndexView index(openFileOrEmpty(partition, segment.timeIndex), segment.base);
    const std::size_t below = entriesBeforeCut(index, end);
    if (below == index.entries() || (below > 0 && !timeEntryConfirmation(partition, segment)(index.at(below - 1)))) {
        return false;
    }

    const FileContent log = openFileOrEmpty(partition, segment.log.name);
    const TimestampMs next = index.at(below).timestamp;
    std::uint64_t pos = 0;
    while (pos < log.size()) {
        const std::optional<BatchHeader> batch = batchAt(log.bytes(), pos);
        if (!batch || batch->maxTimestamp >= next) {
            return false;
        }
        pos = batch->end();
    }
    return true;
}

} // namespace

bool isEmptied(const PartitionDir& partition, const Segment& segment)
{
    // An active segment is empty after a roll, and one wholly below the log start offset has nothing left to lose.
    if (segment.log.size > 0 || segment.isActive() || segment.nextBase <= partition.logStartCheckpoint) {
        return false;
    }
    // A glance counts the entries of the three indexes, without reading through the log.
    const SegmentGlance glance = glanceSegment(partition, segment);
    return glance.offsetEntries + glance.timeEntries + glance.txnEntries > 0 && !awaitsSwap(partition, segment.base);
}

bool isCutOff(const PartitionDir& partition, const Segment& segment, Offset end)
{
    if (!segment.nextBase) {
        return false;
    }

    // A time index ends with the largest timestamp. If an early record has that, only the offset index shows the cut.
    // The offset index is sparse, so only the time index shows the loss of the last few batches.
    const Offset next = *segment.nextBase;
    const bool isInTimeIndex =
        segment.timeIndex && indexEndsWithin<TimeIndexView>(partition, *segment.timeIndex, segment.base, end, next);
    const bool isInOffsetIndex =
        segment.index && indexEndsWithin<OffsetIndexView>(partition, *segment.index, segment.base, end, next);
    if (!(isInTimeIndex || isInOffsetIndex) || awaitsSwap(partition, segment.base)) {
        return false;
    }

    // The log cleaner has worked only below its checkpoint. Without the root files (`known`), that offset is unknown.
    const bool uncleaned = partition.root->known && partition.cleanerPoint.value_or(Offset{}) <= segment.base;
    if (isInTimeIndex && uncleaned) {
        return true;
    }

    // Where the cleaner may have been, a copy can have an index from before the compaction. That would not describe the
    // batches that are left, since the cleaner moves them up as it removes records.
    const std::optional<Offset> batchesEnd = glanceSegmentEnd(partition, segment);
    if (!batchesEnd || !offsetIndexFitsWhatIsLeft(partition, segment, *batchesEnd)) {
        return false;
    }
    return isInOffsetIndex || timeIndexFitsWhatIsLeft(partition, segment, *batchesEnd);
}

const NamedFile* indexOfLostSegment(const PartitionDir& partition, Offset from, Offset to)
{
    const auto isOfLostSegment = [&](const NamedFile& file) {
        const auto isItsLog = [&file](const NamedFile& other) {
            return other.name.kind == FileKind::Log && other.name.base == file.name.base;
        };
        const bool isTimeIndexInRange = file.name.kind == FileKind::TimeIndex && file.name.state == FileState::Live &&
                                        file.name.base >= from && file.name.base < to;
        if (!isTimeIndexInRange) {
            return false;
        }
        // A .log file with a suffix such as .deleted counts too.
        const bool logIsGone =
            partition.segment(*file.name.base) == nullptr && std::ranges::none_of(partition.files, isItsLog);
        return logIsGone && indexEndsWithin<TimeIndexView>(partition, file.entry, *file.name.base, from, to) &&
               !awaitsSwap(partition, *file.name.base);
    };

    // The files are sorted by name, and so by base offset.
    const auto fileAt = [&partition](Offset base) {
        return std::ranges::lower_bound(partition.files, segmentFileName(std::max(base, Offset{}), ""), {},
                                        [](const NamedFile& file) -> const std::string& { return file.entry.name; });
    };
    const auto end = fileAt(std::max(from, to));
    const auto found = std::find_if(fileAt(from), end, isOfLostSegment);
    return found == end ? nullptr : &*found;
}

} // namespace core
