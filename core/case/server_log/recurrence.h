#pragma once
// How often and for how long a message was logged within a span of time.

#include "core/case/server_log/log_digest.h"

namespace core {

/// A moment after every line of every log.
inline constexpr LogMoment kEndOfTime{.time = INT64_MAX, .line = INT64_MAX};

struct LogSpan {
    LogMoment from = {};
    LogMoment to = kEndOfTime; // exclusive
};

inline constexpr LogSpan kWholeLog = {};

/// The latest episode of a message: its occurrences since the last pause of a quarter of an hour.
struct Recurrence {
    std::int64_t first = 0;   // the time of the first occurrence, as in LogMoment
    std::int64_t last = 0;    // and that of the last
    std::int64_t count = 0;   // 0 if the message was not logged within the span
    std::int64_t bursts = 0;  // series of lines; a pause of five seconds, a start or a stop ends one
    std::int64_t minutes = 0; // the number of different minutes of the clock in which it was logged

    std::int64_t lastedMs() const { return last - first; }
    /// Whether the message, judged by its own rhythm, has not stopped at that time.
    bool goesOnAt(std::int64_t time) const;
};

/// Returns the latest episode within the span. The bursts must be in the order of time.
Recurrence recurrenceOf(const std::vector<LogBurst>& bursts, const LogSpan& span);

/// Adds the bursts of the same message in another file. Bursts that overlap are the same lines in two files, as in
/// server.log and the console output, and count once.
void mergeBursts(std::vector<LogBurst>& all, const std::vector<LogBurst>& more);

} // namespace core
