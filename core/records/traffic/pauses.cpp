// The cells of all partitions are joined into stretches of activity, with silences between them. A silence is a pause
// unless it is usual there: a slow producer is often silent by chance, and a job that runs every minute is so by
// design.

#include "core/records/traffic/pauses.h"

#include <algorithm>

namespace core {

namespace {

constexpr std::size_t kMostJudgedSilences = 256;

std::int64_t lengthOf(const TimeSpan& silence)
{
    return silence.last - silence.first;
}

class Activity {
public:
    explicit Activity(std::vector<TimeCell> cells)
    {
        std::ranges::sort(cells, {}, &TimeCell::first);
        for (const TimeCell& cell : cells) {
            if (stretches_.empty() || cell.first > stretches_.back().last) {
                stretches_.push_back(cell);
            } else {
                stretches_.back().last = std::max(stretches_.back().last, cell.last);
                stretches_.back().records += cell.records;
            }
        }
        for (std::size_t next = 1; next < stretches_.size(); ++next) {
            silences_.push_back({.first = stretches_[next - 1].last, .last = stretches_[next].first});
        }
    }

    const std::vector<TimeSpan>& silences() const { return silences_; }

    /// Whether the rates on both of its sides would have put ten records or more into it.
    bool isBusyAround(const TimeSpan& silence) const
    {
        constexpr double kLeastRecordsBeside = 20;
        const std::int64_t reach = 2 * lengthOf(silence);
        return hasRecords({.first = silence.first - reach, .last = silence.first}, kLeastRecordsBeside) &&
               hasRecords({.first = silence.last, .last = silence.last + reach}, kLeastRecordsBeside);
    }

    /// Whether several others near it are at least a third as long.
    bool isUsual(const TimeSpan& silence) const
    {
        constexpr std::int64_t kReach = 10; // in its lengths
        constexpr std::ptrdiff_t kMostAlike = 3;
        const std::int64_t length = lengthOf(silence);
        const auto from = std::ranges::lower_bound(silences_, silence.first - kReach * length, {}, &TimeSpan::last);
        const auto to = std::ranges::upper_bound(silences_, silence.last + kReach * length, {}, &TimeSpan::first);
        const auto isAlike = [length](const TimeSpan& other) { return 3 * lengthOf(other) >= length; };
        return std::count_if(from, to, isAlike) > kMostAlike;
    }

private:
    bool hasRecords(const TimeSpan& times, double least) const
    {
        double records = 0;
        auto stretch = std::ranges::lower_bound(stretches_, times.first, {}, &TimeCell::last);
        for (; stretch != stretches_.end() && stretch->first <= times.last && records < least; ++stretch) {
            const std::int64_t inside = std::min(stretch->last, times.last) - std::max(stretch->first, times.first);
            records += static_cast<double>(stretch->records) * static_cast<double>(inside + 1) /
                       static_cast<double>(stretch->last - stretch->first + 1);
        }
        return records >= least;
    }

    std::vector<TimeCell> stretches_; // of all partitions, by time
    std::vector<TimeSpan> silences_;
};

} // namespace

std::vector<TimeSpan> findPauses(std::vector<TimeCell> cells, std::span<const TrafficHole> holes)
{
    constexpr std::int64_t kShortestPauseMs = 5000; // a producer that batches or retries is silent for less

    const Activity activity(std::move(cells));
    std::vector<TimeSpan> pauses(std::min(activity.silences().size(), kMostJudgedSilences));
    std::ranges::partial_sort_copy(activity.silences(), pauses, std::greater(), lengthOf, lengthOf);

    std::erase_if(pauses, [&](const TimeSpan& silence) {
        const auto meetsIt = [&silence](const TrafficHole& hole) {
            return hole.times.first < silence.last && silence.first < hole.times.last;
        };
        return lengthOf(silence) < kShortestPauseMs || !activity.isBusyAround(silence) || activity.isUsual(silence) ||
               std::ranges::any_of(holes, meetsIt);
    });
    return pauses;
}

} // namespace core
