// Tells lost records from gaps that are normal, by what the index files still remember. Each function first looks for
// index entries beyond what the .log file has. It then rules out the harmless causes: compaction, a deletion, or an
// interrupted swap, in which the log cleaner replaces segments by way of .swap files. A running broker
// needs no rule here, because its files are listed between two of its operations (core/input/frozen_dir.h).
//
// A segment's `nextBase` is the base offset of the following one, and the active segment has none. `partition.root` is
// what the files at the top of the log dir say, and `cleanerPoint` is the entry in cleaner-offset-checkpoint.

#include "core/segment/emptied_log.h"

#include <algorithm>

#include "core/segment/batch_finder.h"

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

/// Whether the offset index is that of a longer version of this .log file: its last entry inside the file is right, and
/// further entries point beyond the end. An index that remains from before compaction would not fit like that.
bool indexFitsWhatIsLeft(const PartitionDir& partition, const Segment& segment)
{
    // If either file cannot be opened, the index view is empty, and `log` is never read.
    const Result<FileContent> file = segment.index ? openFile(partition, segment.index->name) : Error{};
    const Result<FileContent> log = file ? openFile(partition, segment.log.name) : Error{};
    const OffsetIndexView index = log ? OffsetIndexView(file.value(), segment.base) : OffsetIndexView();
    const std::size_t entries = index.entries();

    std::size_t inside = entries;
    while (inside > 0 && static_cast<std::uint64_t>(index.at(inside - 1).position) >= log.value().size()) {
        --inside;
    }
    if (inside == 0 || inside == entries) {
        return false;
    }

    const std::optional<BatchHeader> batch =
        wholeEntryAt(log.value().bytes(), static_cast<std::uint64_t>(index.at(inside - 1).position));
    return batch && batch->lastOffset == index.at(inside - 1).offset;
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
    // The log cleaner has worked only below its checkpoint. Without the root files (`known`), that offset is unknown.
    const bool uncleaned = partition.root->known && partition.cleanerPoint.value_or(Offset{}) <= segment.base;
    if (!segment.nextBase) {
        return false;
    }

    // A time index ends with the largest timestamp. If an early record has that, only the offset index shows the cut.
    const bool isInTimeIndex =
        segment.timeIndex &&
        indexEndsWithin<TimeIndexView>(partition, *segment.timeIndex, segment.base, end, *segment.nextBase);
    const bool isInAnyIndex =
        isInTimeIndex || (segment.index && indexEndsWithin<OffsetIndexView>(partition, *segment.index, segment.base,
                                                                            end, *segment.nextBase));
    if (!isInAnyIndex || awaitsSwap(partition, segment.base)) {
        return false;
    }

    // Where the log cleaner may have been, an index could be a stale one, so the offset index must fit the file.
    return (isInTimeIndex && uncleaned) || indexFitsWhatIsLeft(partition, segment);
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
