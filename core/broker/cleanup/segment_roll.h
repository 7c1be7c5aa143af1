#pragma once
// Why a broker closed a segment and began the next one (indexes 4.5): what the files tell, held against the settings.

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/base/text.h"
#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

enum class RollReason : std::uint8_t {
    Size,      // the next batch would not have fitted
    Time,      // it was too much newer than the first batch
    IndexFull, // offset or time index
    Offsets,   // too far from the base offset
    Unknown,   // none of the rules holds with these settings
};

struct SegmentRoll {
    Offset segment = {};
    RollReason reason = RollReason::Unknown;
    std::int64_t bytes = 0;                     // of the .log
    std::optional<std::int64_t> nextBytes = {}; // of the batch that came next: a lower bound of what was appended
    std::optional<std::int64_t> waitedMs = {};  // from the first batch's largest timestamp to that of the next batch
    std::size_t indexEntries = 0;               // of the offset index
    std::size_t timeEntries = 0;
    bool compacted = false; // the log cleaner has rewritten it
    // Where the settings do not explain it: the limit that several rolls of the partition have in common.
    RollReason likely = RollReason::Unknown;
    std::int64_t limitMs = 0; // of a roll by time, also a likely one
};

/// Of every segment but the active one, by file sizes, first headers and index tails.
std::vector<SegmentRoll> segmentRolls(const PartitionDir& partition, const Settings& settings);
/// The same without reading; `glances` has one entry for each segment.
std::vector<SegmentRoll> segmentRolls(const PartitionDir& partition, std::span<const SegmentGlance> glances,
                                      const Settings& settings);

/// segment.ms: as given, or Kafka's default; of a compacted topic at most max.compaction.lag.ms.
std::int64_t segmentMsOf(const Settings& settings);
/// Whether that is Kafka's default, because nothing shows the setting.
bool isSegmentMsAssumed(const Settings& settings);
/// "1 h", or "7 d (assumed)".
Text segmentMsText(const Settings& settings);

/// When the active segment rolls. Precondition: there is one.
Text nextRollText(const PartitionDir& partition, const Settings& settings);

std::string_view rollReasonName(RollReason reason);
/// The reason with both numbers.
Text rollText(const SegmentRoll& roll, const Settings& settings);

} // namespace core
