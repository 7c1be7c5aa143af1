#pragma once
// What other settings, or another date, would do to a partition. A trial works on a copy of the settings.

#include <map>

#include "core/report/size/size_outlook.h"

namespace core {

struct SizeTrial {
    std::map<std::string, std::string> settings = {}; // by name, with values from typedSettingValue()
    std::optional<TimestampMs> now = {};

    bool empty() const { return settings.empty() && !now; }
    friend bool operator==(const SizeTrial&, const SizeTrial&) = default;
};

/// The records of the segments that only the trial deletes.
struct TrialLoss {
    std::uint64_t segments = 0;
    Offset from = {};
    Offset to = {}; // exclusive
    /// Otherwise `records` is the number of offsets, and none is known to have expired.
    bool isCounted = false;
    std::uint64_t records = 0;
    std::uint64_t expired = 0; // by the topic's own time limit
};

struct TrialOutcome {
    SizeTrial trial = {};
    SizeOutlook tried = {};
    RetentionForecast untried = {}; // the topic's own settings, at the date of the trial
    TrialLoss loss = {};
    bool changesCompaction = false; // the topic is compacted in the trial, and its cleaner may act otherwise

    bool awaitsPass() const { return changesCompaction && !tried.isPassKnown; }
};

/// Reads no log.
TrialOutcome trySettings(const SizeOutlook& real, const SizeTrial& trial, const RunContext& context);
/// Completes an outcome that awaitsPass(), for which it reads the whole log.
Result<TrialOutcome> tryCleanerPass(TrialOutcome outcome, const RunContext& context);

} // namespace core
