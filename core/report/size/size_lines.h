#pragma once
// What the Size page says, line by line. The window only lays the lines out.

#include <functional>

#include "core/report/size/size_trial.h"

namespace core {

struct SizeLine {
    enum class Style : std::uint8_t {
        Title,
        Plain,
        Remark,
        Warning,
        Advice,
        Saving, // the large figures of a trial
        Loss
    };
    /// A bar above the text. With a threshold, the share grows towards it. Without one, the share is what is freed.
    struct Gauge {
        double share = 0;
        std::optional<double> threshold = {};
    };

    Style style = Style::Plain;
    Text text = {};
    std::vector<TextArg> stressed = {}; // the figures in `text` that stand out
    Text label = {};                    // before the text
    Text aside = {};                    // at the end of the line
    Style asideStyle = Style::Remark;
    std::vector<Text> hint = {}; // how a figure came about
    std::optional<Gauge> gauge = {};
};
using SizeLines = std::vector<SizeLine>;

/// Words a time for the middle of a sentence, in the reader's zone: "today at 05:59".
using MomentWords = std::function<TextArg(TimestampMs)>;

// size_headline.cpp
Text sizeHeadline(const SizeOutlook& outlook, const MomentWords& moment);

// content_lines.cpp
/// The codec, the averages and the suggestions.
SizeLines contentLines(const SizeAnswer& content);

// retention_lines.cpp
/// The next deletion by time, after those of the next retention check.
struct NextExpiry {
    TimestampMs time = {};
    std::uint64_t bytes = 0; // of the first segment that stays, and of those that wait only for it
};
std::optional<NextExpiry> nextExpiryOf(const SizeOutlook& outlook);
/// The first segment that stays is dated so far ahead that no clock skew explains it.
bool isHeldByFutureTimestamp(const SizeOutlook& outlook);
/// By how much the log must grow until the size limit deletes the first segment that stays.
std::optional<std::uint64_t> growthUntilSizeLimit(const SizeOutlook& outlook);
/// Adds "(assumed)" to a figure of the next retention check that rests on the default time limit.
TextArg goingBytesArg(const RetentionForecast& forecast);
SizeLines retentionLines(const SizeOutlook& outlook, const MomentWords& moment);
/// Why the first segment that stays does so, and until when.
SizeLines firstKeptLines(const SizeOutlook& outlook, const MomentWords& moment);
SizeLine rollLine(const SizeOutlook& outlook, const MomentWords& moment);

// compaction_lines.cpp
/// What the next pass frees, if that is known.
std::uint64_t bytesFreedByPass(const SizeOutlook& outlook);
SizeLines compactionLines(const SizeOutlook& outlook);
/// The cleaned, dirty and uncleanable offsets. Empty unless the topic is compacted.
std::vector<SheetSpan> compactionSpans(const SizeOutlook& outlook);

// trial_lines.cpp
/// "7 d", "unlimited (assumed)"
Text settingValueText(const TopicSetting& setting);
SizeLines trialLines(const TrialOutcome& outcome, const MomentWords& moment);
/// The offsets that the trial deletes, and those that it leaves.
std::vector<SheetSpan> trialSpans(const TrialOutcome& outcome);

} // namespace core
