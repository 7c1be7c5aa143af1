#pragma once
// The inventory in words, for both programs. A value that is unknown or does not apply is an empty text.

#include "core/diagnosis/inventory/disk_use.h"
#include "core/diagnosis/inventory/topic_totals.h"

namespace core {

/// In its largest unit: "30 d".
Text ageText(const LogFigures& figures);
/// "30 d", "1.0 GiB", both, or "forever".
Text retentionLimitText(const Retention& retention);
/// "topic", "broker", "given" or "assumed".
Text setOnText(SetOn setOn);
/// "delete", "compact" or "both".
Text cleanupText(const Retention& retention);
/// "lz4", or "mixed" if the partitions differ.
Text codecText(const LogFigures& figures);
/// Names every codec, and those that only the oldest batches have: "lz4, earlier none".
Text codecHistoryText(const LogFigures& figures);

/// "240 topics"
Text topicCountText(std::size_t topics);
Text partitionCountText(std::size_t partitions);

/// Why a topic has its size.
struct TopicSummary {
    Text headline;
    std::vector<Text> sentences = {};
};
TopicSummary summaryOf(const TopicTotal& topic);

} // namespace core
