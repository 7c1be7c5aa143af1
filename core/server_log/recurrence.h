#pragma once
// How often and for how long a message was logged within a span of time.

#include "core/server_log/log_reader.h"

namespace core {

inline constexpr LogMoment kEndOfTime{INT64_MAX, INT64_MAX};

struct LogSpan {
    LogMoment from = {};
    LogMoment to = kEndOfTime; // exclusive
};

/// The occurrences since the last pause of a quarter of an hour.
struct Recurrence {
    std::int64_t first = 0; // times, as in LogMoment
    std::int64_t last = 0;
    std::int64_t count = 0;
    std::int64_t bursts = 0;
    std::int64_t minutes = 0; // in which it was logged

    std::int64_t lastedMs() const { return last - first; }
    /// By its own rhythm, it has not stopped at that time.
    bool goesOnAt(std::int64_t time) const;
};

Recurrence recurrenceOf(const std::vector<LogBurst>& bursts, const LogSpan& span);

/// Bursts that overlap are the same lines in two files, as in server.log and the console output.
void mergeBursts(std::vector<LogBurst>& all, const std::vector<LogBurst>& more);

} // namespace core
