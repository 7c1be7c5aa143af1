#pragma once
// What long work is given: how to stop, how to tell how far it is, how many threads it may use.

#include <cstdint>
#include <functional>
#include <memory>
#include <stop_token>

#include "core/base/clock.h"

namespace core {

class SegmentSummaries;

struct RunContext {
    std::stop_token stop = {};
    std::function<void(std::uint64_t done, std::uint64_t total)> progress =
        {};               // bytes; may be empty; called by one thread at a time
    unsigned threads = 0; // 0: all cores. Output never depends on it
    Clock clock = systemTime;
    /// What this command or window has read so far (storage/segment/segment_summaries.h). Null: every reader reads for
    /// itself.
    std::shared_ptr<SegmentSummaries> summaries = {};
    /// Gets the bytes of logs that any walk has passed since it last called, also after withoutProgress(). It is for
    /// work that consists of many walks. May be empty; called by any thread.
    std::function<void(std::uint64_t bytes)> walked = {};

    bool stopRequested() const { return stop.stop_requested(); }
    /// For reads that the caller's progress total does not include.
    RunContext withoutProgress() const { return {stop, {}, threads, clock, summaries, walked}; }
    void report(std::uint64_t done, std::uint64_t total) const
    {
        if (progress) {
            progress(done, total);
        }
    }
    /// A walk has come to `position`. `told` is its own memory of how far `walked` knows that.
    void reportWalk(std::uint64_t position, std::uint64_t& told) const
    {
        if (walked && position > told) {
            walked(position - told);
            told = position;
        }
    }
};

unsigned threadCount(const RunContext& context);

} // namespace core
