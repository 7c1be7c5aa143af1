#include "ui/jobs/job_progress.h"

#include <algorithm>

namespace ui {

void JobProgress::report(std::uint64_t done, std::uint64_t total, std::int64_t atMs)
{
    hasStartedOver_ = hasStartedOver_ || done < last_.done;
    last_ = {done, atMs};
    first_ = first_.value_or(last_);
    total_ = total;
}

std::optional<int> JobProgress::percent() const
{
    // Work that goes on after its total is doing something that the total did not include.
    if (hasStartedOver_ || last_.done >= total_) {
        return std::nullopt;
    }
    return std::min(99, static_cast<int>(100.0 * static_cast<double>(last_.done) / static_cast<double>(total_)));
}

std::optional<std::int64_t> JobProgress::remainingMs(std::int64_t nowMs) const
{
    constexpr std::int64_t kLeastMeasuredMs = 300;
    constexpr std::int64_t kStalledMs = 10'000; // a read that hangs has no speed
    constexpr double kLongestMs = 1e12;
    if (!first_ || !percent() || last_.done == first_->done) {
        return std::nullopt;
    }
    const std::int64_t measuredMs = last_.atMs - first_->atMs;
    if (measuredMs < kLeastMeasuredMs || nowMs - last_.atMs > kStalledMs) {
        return std::nullopt;
    }

    const double msPerUnit = static_cast<double>(measuredMs) / static_cast<double>(last_.done - first_->done);
    return static_cast<std::int64_t>(std::min(kLongestMs, msPerUnit * static_cast<double>(total_ - last_.done)));
}

} // namespace ui
