#include "core/records/statistics/index_density.h"

#include <algorithm>
#include <limits>

namespace core {

namespace {

constexpr std::size_t kMostSamples = std::size_t{1} << 22; // for the percentiles, however long the file is
constexpr std::size_t kEntriesPerStopCheck = std::size_t{1} << 16; // between two questions whether to stop

const Error kStopped{Errc::Cancelled, "reading the index was cancelled"};

// Columns of equal width over [first, last], with the smallest and largest value that fell into each.
class Columns {
public:
    Columns(std::int64_t first, std::int64_t last, std::size_t count)
        : first_(first)
        , slots_(count)
    {
        const std::uint64_t width = static_cast<std::uint64_t>(last) - static_cast<std::uint64_t>(first);
        columnWidth_ = count == 0 ? 0 : width / count + 1;
    }

    void add(std::int64_t x, std::int64_t y) { add(x, x, y); }

    /// The value holds from `x` to `lastX`.
    void add(std::int64_t x, std::int64_t lastX, std::int64_t y)
    {
        if (slots_.empty()) {
            return;
        }
        for (std::size_t column = columnOf(x); column <= columnOf(lastX); ++column) {
            std::optional<MinMax>& slot = slots_[column];
            if (!slot) {
                const std::uint64_t start = static_cast<std::uint64_t>(first_) + column * columnWidth_;
                slot = MinMax{static_cast<std::int64_t>(start), y, y};
            }
            slot->min = std::min(slot->min, y);
            slot->max = std::max(slot->max, y);
        }
    }

    std::vector<MinMax> filled() const
    {
        std::vector<MinMax> out;
        for (const std::optional<MinMax>& slot : slots_) {
            if (slot) {
                out.push_back(*slot);
            }
        }
        return out;
    }

private:
    std::size_t columnOf(std::int64_t x) const
    {
        if (x < first_) {
            return 0;
        }
        const std::uint64_t column =
            (static_cast<std::uint64_t>(x) - static_cast<std::uint64_t>(first_)) / columnWidth_;
        return std::min<std::size_t>(column, slots_.size() - 1);
    }

    std::int64_t first_;
    std::uint64_t columnWidth_ = 0;
    std::vector<std::optional<MinMax>> slots_;
};

// Gathers the stretches between entries as they come by, in rising order.
class Stretches {
public:
    explicit Stretches(std::size_t entries)
        : sampleEvery_(entries / kMostSamples + 1)
    {
    }

    void add(std::uint64_t from, std::uint64_t to, bool endsAtEntry)
    {
        const std::uint64_t bytes = to - from;
        largest_ = std::max(largest_, bytes);
        if (endsAtEntry && seen_++ % sampleEvery_ == 0) {
            samples_.push_back(bytes);
        }
    }

    void finish(IndexDensity& density)
    {
        density.largestSpacing = static_cast<std::int64_t>(largest_);
        density.medianSpacing = percentile(50);
        density.p95Spacing = percentile(95);
    }

private:
    // Nearest rank.
    std::int64_t percentile(std::size_t percent)
    {
        if (samples_.empty()) {
            return 0;
        }
        const std::size_t rank = (samples_.size() * percent + 99) / 100;
        const auto at = samples_.begin() + static_cast<std::ptrdiff_t>(rank - 1);
        std::ranges::nth_element(samples_, at);
        return static_cast<std::int64_t>(*at);
    }

    std::size_t sampleEvery_;
    std::size_t seen_ = 0;
    std::uint64_t largest_ = 0;
    std::vector<std::uint64_t> samples_;
};

Result<FileContent> openIndex(const PartitionDir& partition, const std::optional<DirEntry>& entry)
{
    return entry ? openFile(partition, entry->name) : FileContent();
}

std::optional<std::uint64_t> fullAt(std::uint64_t logBytes, std::size_t entries, std::size_t capacity)
{
    if (entries == 0 || logBytes == 0) {
        return std::nullopt;
    }
    const double bytes = static_cast<double>(logBytes) / static_cast<double>(entries) * static_cast<double>(capacity);
    constexpr double kMost = 9.0e18;
    return static_cast<std::uint64_t>(std::min(bytes, kMost));
}

template <class View>
IndexFill fillOf(const View& index, std::size_t entries, std::size_t entryBytes, const Segment& segment,
                 const Settings& settings)
{
    IndexFill fill;
    fill.entries = entries;
    fill.slots = index.slots();
    fill.capacity = static_cast<std::size_t>(std::max(settings.segmentIndexBytes, 0)) / entryBytes;
    fill.fullAtLogBytes = fullAt(segment.log.size, entries, fill.capacity);
    return fill;
}

Status readOffsetIndex(const FileContent& file, const Segment& segment, const Settings& settings, std::size_t columns,
                       const RunContext& context, IndexDensity& density)
{
    const OffsetIndexView index(file, segment.base);
    const std::size_t entries = index.entries();
    density.offsetFill = fillOf(index, entries, kOffsetEntryBytes, segment, settings);
    const auto logEnd = static_cast<std::int64_t>(std::min<std::uint64_t>(segment.log.size, INT64_MAX));
    Columns spacing(0, std::max<std::int64_t>(logEnd - 1, 0), columns);
    Columns offsets(0, std::max<std::int64_t>(logEnd - 1, 0), columns);
    Stretches stretches(entries);
    std::int64_t stretchStart = 0;
    const auto endStretch = [&](std::int64_t end, bool atEntry) {
        spacing.add(stretchStart, end - 1, end - stretchStart);
        stretches.add(static_cast<std::uint64_t>(stretchStart), static_cast<std::uint64_t>(end), atEntry);
        stretchStart = end;
    };
    for (std::size_t slot = 0; slot < entries; ++slot) {
        if (slot % kEntriesPerStopCheck == 0 && context.stopRequested()) {
            return kStopped;
        }
        const OffsetEntry entry = index.at(slot);
        offsets.add(entry.position, entry.offset.value);
        if (entry.position > stretchStart && entry.position < logEnd) {
            endStretch(entry.position, true);
        }
    }
    if (stretchStart < logEnd) {
        endStretch(logEnd, false);
    }
    density.spacing = spacing.filled();
    density.entryOffsets = offsets.filled();
    stretches.finish(density);
    return Done{};
}

Status readTimeIndex(const FileContent& file, const Segment& segment, const Settings& settings, std::size_t columns,
                     const RunContext& context, IndexDensity& density)
{
    const TimeIndexView index(file, segment.base);
    const std::size_t entries = index.entries();
    density.timeFill = fillOf(index, entries, kTimeEntryBytes, segment, settings);
    if (entries == 0) {
        return Done{};
    }
    Columns steps(segment.base.value, std::max(index.at(entries - 1).offset, segment.base).value, columns);
    for (std::size_t slot = 0; slot < entries; ++slot) {
        if (slot % kEntriesPerStopCheck == 0 && context.stopRequested()) {
            return kStopped;
        }
        const TimeEntry entry = index.at(slot);
        steps.add(entry.offset.value, entry.timestamp.value);
    }
    density.timeSteps = steps.filled();
    return Done{};
}

} // namespace

Result<IndexDensity> indexDensity(const PartitionDir& partition, const Segment& segment, const Settings& settings,
                                  std::size_t columns, const RunContext& context)
{
    IndexDensity density;
    density.interval = settings.indexIntervalBytes;
    ASSIGN_OR_RETURN(const FileContent offsetIndex, openIndex(partition, segment.index));
    ASSIGN_OR_RETURN(const FileContent timeIndex, openIndex(partition, segment.timeIndex));
    Status read = readOffsetIndex(offsetIndex, segment, settings, columns, context, density);
    if (read) {
        read = readTimeIndex(timeIndex, segment, settings, columns, context, density);
    }
    RETURN_IF_ERROR(read);
    return density;
}

} // namespace core
