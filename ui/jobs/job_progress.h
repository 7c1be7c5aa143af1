#pragma once
// What the reports of a job say about its share and its remaining time. Where they do not say it, there is no figure.

#include <cstdint>
#include <optional>

namespace ui {

/// Times count from the start of the job.
class JobProgress {
public:
    /// A total of 0 is unknown.
    void report(std::uint64_t done, std::uint64_t total, std::int64_t atMs);

    /// Of work that has not ended, and so below 100.
    std::optional<int> percent() const;
    std::optional<std::int64_t> remainingMs(std::int64_t nowMs) const;

private:
    struct Report {
        std::uint64_t done = 0;
        std::int64_t atMs = 0;
    };

    std::optional<Report> first_;
    Report last_;
    std::uint64_t total_ = 0;
    bool hasStartedOver_ = false; // the work has several passes, and nobody knows how many
};

} // namespace ui
