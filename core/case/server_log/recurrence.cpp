// The reader keeps no time for each occurrence of a message, but only bursts: a first time, a last time and a count.
// The figures here are estimated from those. They tell a message that was logged for a moment from one that goes on.
//
// In a log without timestamps all times are 0. A span still selects bursts by their line numbers, but they make one
// episode of one minute that lasts no time.

#include "core/case/server_log/recurrence.h"

#include <algorithm>

namespace core {

namespace {

constexpr std::int64_t kOneMinuteMs = 60'000;

std::int64_t minuteOfClock(std::int64_t time)
{
    return time / kOneMinuteMs;
}

/// Estimates how many lines of a burst lie between two times within it, as if they were evenly spread.
std::int64_t linesBetween(const LogBurst& burst, std::int64_t first, std::int64_t last)
{
    const double share =
        static_cast<double>(last - first + 1) / static_cast<double>(burst.last.time - burst.first.time + 1);
    return std::max<std::int64_t>(1, static_cast<std::int64_t>(share * static_cast<double>(burst.count)));
}

} // namespace

bool Recurrence::goesOnAt(std::int64_t time) const
{
    // The message has stopped once it has been silent for twice its usual interval, and some slack.
    constexpr std::int64_t kSlackMs = 30'000;
    // The interval is taken between minutes and not between lines, since hundreds of lines can come at one instant.
    const std::int64_t intervals = std::max<std::int64_t>(minutes - 1, 1);
    const std::int64_t longestSilenceMs = 2 * lastedMs() / intervals + kSlackMs;
    return count > 0 && time - last <= longestSilenceMs;
}

Recurrence recurrenceOf(const std::vector<LogBurst>& bursts, const LogSpan& span)
{
    constexpr std::int64_t kLongPauseMs = 15 * kOneMinuteMs;
    Recurrence episode;
    // A burst that reaches across an empty span would pass the test in the loop, and count as at least one line.
    if (span.from >= span.to) {
        return episode;
    }

    for (const LogBurst& burst : bursts) {
        if (burst.last < span.from || burst.first >= span.to) {
            continue;
        }
        // Only the part of the burst within the span counts.
        const std::int64_t first = std::max(burst.first, span.from).time;
        const std::int64_t last = std::min(burst.last, span.to).time;
        if (episode.count == 0 || first > episode.last + kLongPauseMs) {
            episode = {.first = first, .last = first, .minutes = 1};
        }

        // The minute in which the burst begins may have been counted for the burst before it.
        if (minuteOfClock(first) > minuteOfClock(episode.last)) {
            ++episode.minutes;
        }
        episode.minutes += minuteOfClock(last) - minuteOfClock(first);
        episode.count += linesBetween(burst, first, last);
        episode.last = last;
        ++episode.bursts;
    }
    return episode;
}

void mergeBursts(std::vector<LogBurst>& all, const std::vector<LogBurst>& more)
{
    constexpr std::ptrdiff_t kMostBurstsOfStory = 256;
    std::vector<LogBurst> sorted = std::move(all);
    sorted.insert(sorted.end(), more.begin(), more.end());
    std::ranges::sort(sorted, {}, &LogBurst::first);

    all.clear();
    for (const LogBurst& burst : sorted) {
        // Only times are compared, since line numbers differ between files. So in logs without timestamps, all bursts
        // overlap and become one.
        const bool overlaps = !all.empty() && burst.first.time <= all.back().last.time;
        // If they overlap only in part, the larger count is too low. That is safer than counting lines twice.
        if (overlaps) {
            all.back().last = std::max(all.back().last, burst.last);
            all.back().count = std::max(all.back().count, burst.count);
        } else {
            all.push_back(burst);
        }
    }

    // The latest bursts decide whether a message is current, so the oldest go.
    if (std::ssize(all) > kMostBurstsOfStory) {
        all.erase(all.begin(), all.end() - kMostBurstsOfStory);
    }
}

} // namespace core
