#include "core/server_log/recurrence.h"

#include <algorithm>

namespace core {

bool Recurrence::goesOnAt(std::int64_t time) const
{
    constexpr std::int64_t kSlackMs = 30'000;
    return count > 0 && time - last <= 2 * lastedMs() / std::max<std::int64_t>(minutes - 1, 1) + kSlackMs;
}

Recurrence recurrenceOf(const std::vector<LogBurst>& bursts, const LogSpan& span)
{
    constexpr std::int64_t kOneMinuteMs = 60'000;
    constexpr std::int64_t kLongPauseMs = 15 * kOneMinuteMs;
    Recurrence all;
    for (const LogBurst& burst : bursts) {
        if (burst.last < span.from || burst.first >= span.to || span.from >= span.to) {
            continue;
        }
        const std::int64_t first = std::max(burst.first, span.from).time;
        const std::int64_t last = std::min(burst.last, span.to).time;
        if (all.count == 0 || first > all.last + kLongPauseMs) {
            all = {.first = first, .last = first, .minutes = 1};
        }
        all.minutes +=
            (first / kOneMinuteMs > all.last / kOneMinuteMs ? 1 : 0) + last / kOneMinuteMs - first / kOneMinuteMs;
        const double share =
            static_cast<double>(last - first + 1) / static_cast<double>(burst.last.time - burst.first.time + 1);
        all.count += std::max<std::int64_t>(1, static_cast<std::int64_t>(share * static_cast<double>(burst.count)));
        all.last = last;
        ++all.bursts;
    }
    return all;
}

void mergeBursts(std::vector<LogBurst>& all, const std::vector<LogBurst>& more)
{
    constexpr std::ptrdiff_t kMostBurstsOfStory = 256;
    std::vector<LogBurst> sorted = std::move(all);
    sorted.insert(sorted.end(), more.begin(), more.end());
    std::ranges::sort(sorted, {}, &LogBurst::first);
    all.clear();
    for (const LogBurst& burst : sorted) {
        if (all.empty() || burst.first.time > all.back().last.time) {
            all.push_back(burst);
        } else {
            all.back().last = std::max(all.back().last, burst.last);
            all.back().count = std::max(all.back().count, burst.count);
        }
    }
    all.erase(all.begin(), all.end() - std::min(std::ssize(all), kMostBurstsOfStory));
}

} // namespace core
