// A time entry says that its offset was reached at its time, so the offsets between two entries make a cell. A stretch
// of the index is halved until it has few entries and takes little time. So a pause ends up between two neighbouring
// entries, without the rest being read.

#include "core/records/traffic/indexed_times.h"

#include <algorithm>

#include "core/format/index.h"

namespace core {

namespace {

/// Cuts one segment into cells, from its start to its end. The index may be corrupt, so each entry is forced to lie
/// between the one before it and that end.
class IndexedCells {
public:
    IndexedCells(const TimedSegment& segment, std::int64_t endOffset, std::vector<TimeCell>& cells)
        : segment_(segment)
        , endOffset_(endOffset)
        , cells_(cells)
        , offset_(segment.base)
        , time_(segment.times.first)
    {
    }

    void addEntries(const TimeIndexView& index, std::size_t wantedCells)
    {
        if (const std::size_t entries = index.entries(); entries > 0) {
            mostEntries_ = entries / wantedCells;
            mostMs_ = (segment_.times.last - segment_.times.first) / static_cast<std::int64_t>(wantedCells);
            addEntry(index.at(0));
            addStretch(index, 0, entries - 1);
        }
    }

    void finish() { addUpTo(endOffset_, segment_.times.last); }

private:
    /// Adds the entries after `first`, up to `last`.
    void addStretch(const TimeIndexView& index, std::size_t first, std::size_t last)
    {
        const TimeEntry end = index.at(last);
        const bool isShort = last - first <= mostEntries_ && timeOf(end) - time_ <= mostMs_;
        if (isShort || last - first <= 1) {
            addEntry(end);
            return;
        }
        const std::size_t middle = first + (last - first) / 2;
        addStretch(index, first, middle);
        addStretch(index, middle, last);
    }

    std::int64_t timeOf(const TimeEntry& entry) const
    {
        return std::clamp(entry.timestamp.value, time_, segment_.times.last);
    }

    /// After a record that is dated ahead, the index gets no more entries. The rest then shares the time that is left.
    void addEntry(const TimeEntry& entry)
    {
        if (entry.timestamp.value <= segment_.times.last) {
            addUpTo(std::clamp(entry.offset.value, offset_ - 1, endOffset_ - 1) + 1, timeOf(entry));
        }
    }

    void addUpTo(std::int64_t offset, std::int64_t time)
    {
        if (offset > offset_) {
            const double share =
                static_cast<double>(offset - offset_) / static_cast<double>(endOffset_ - segment_.base);
            cells_.push_back({.first = time_,
                              .last = time,
                              .offset = offset_,
                              .records = offset - offset_,
                              .bytes = static_cast<std::int64_t>(share * static_cast<double>(segment_.bytes))});
        }
        offset_ = offset;
        time_ = time;
    }

    const TimedSegment& segment_;
    const std::int64_t endOffset_;
    std::vector<TimeCell>& cells_;
    std::int64_t offset_; // up to which there are cells
    std::int64_t time_;
    std::size_t mostEntries_ = 0; // of a cell
    std::int64_t mostMs_ = 0;
};

} // namespace

std::vector<TimeCell> indexedTimesOf(const PartitionDir& partition, std::span<const TimedSegment> segments,
                                     std::size_t wantedCells, const RunContext& context)
{
    std::vector<TimeCell> cells;
    const std::size_t cellsOfSegment =
        std::max<std::size_t>(wantedCells / std::max<std::size_t>(segments.size(), 1), 1);
    for (std::size_t number = 0; number < segments.size() && !context.stopRequested(); ++number) {
        const TimedSegment& segment = segments[number];
        const Segment& files = partition.segments[number];

        // Offsets can jump, but a log has no more records than bytes. A segment's offsets also fit into 31 bits.
        const Offset end = files.nextBase ? *files.nextBase : glanceLogEnd(partition).value_or(files.base);
        const auto mostOffsets = static_cast<std::int64_t>(std::min<std::uint64_t>(segment.bytes, INT32_MAX));
        if (segment.base < 0 || end <= files.base) {
            continue;
        }
        IndexedCells cutter(segment, segment.base + std::min(end - files.base, mostOffsets), cells);

        const bool isWorthReading = files.timeIndex && cellsOfSegment > 1;
        if (const auto index = isWorthReading ? openFile(partition, files.timeIndex->name) : Error()) {
            cutter.addEntries({index.value(), files.base}, cellsOfSegment);
        }
        cutter.finish();
    }
    return cells;
}

} // namespace core
