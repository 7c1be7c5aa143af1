#pragma once
// What retention deletes at its next run, what stays, why, and until when (lifecycle 3). By index tails and file times,
// as a broker knows its segments after a start; only the active segment is walked.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/text.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

class RemoteUploads;

enum class RetentionRule : std::uint8_t {
    // It goes:
    LogStart, // it lies below the log start
    Size,
    Time,
    // It stays:
    EmptyActive,  // an empty active segment is never deleted
    NotCommitted, // it reaches above the high watermark
    HeldBack,     // an older one stays, and deleting ends at the first that does
    Policy,       // compaction alone, or no limit
    Young,        // its newest record is not old enough, and the log not large enough
    OwnRules,     // the cluster's metadata log, or a stray partition
    NotUploaded,  // it is past local retention, but not known to be in tiered storage
};

struct SegmentFate {
    Offset segment = {};
    std::optional<Offset> nextBase = {};
    std::uint64_t bytes = 0;
    bool goes = false;
    RetentionRule rule = RetentionRule::Young;
    std::optional<TimestampMs> age = {};    // what time retention goes by
    bool byFileTime = false;                // that is the modification time of the .log: the segment tells of no time
    std::optional<TimestampMs> goesAt = {}; // of one that stays: when time retention takes it, with all before it
    Text sentence = {};

    /// By more than the clocks of a producer and a broker usually differ.
    bool isAheadOf(TimestampMs now) const { return age && *age - now > 60'000; }
};

/// What applies to the local segments of a tiered topic.
struct LocalRetention {
    std::int64_t localRetentionMs = -1;
    std::int64_t localRetentionBytes = -1;
    std::optional<Offset> uploadedOffset = {}; // nothing: unknown
};

struct RetentionForecast {
    TimestampMs now = {};
    CleanupPolicy policy = {};
    std::int64_t retentionBytes = -1;
    std::int64_t limitMs = -1; // the limits for the segments on this disk; negative: none
    std::int64_t limitBytes = -1;
    bool isLimitAssumed = false; // `limitMs` is Kafka's default, because nothing shows the setting
    std::optional<Offset> logEnd = {};
    std::optional<LocalRetention> tiered = {};
    std::optional<Offset> logStart = {};
    std::optional<Offset> highWatermark = {};
    std::vector<SegmentFate> segments = {};
    std::uint64_t going = 0; // segments
    std::uint64_t goingBytes = 0;
    std::uint64_t bytes = 0;
    std::optional<Offset> logStartAfter = {};
    Text sentence = {};
};

struct ActiveSegmentEnd {
    TimestampMs maxTimestamp = {-1};
    std::optional<Offset> nextOffset = {};
};

/// `now`: nothing for the newest time that the files tell of. `uploads`: null to read the partition's own log dir.
/// `active`: null to scan the active segment.
Result<RetentionForecast> retentionForecast(const PartitionDir& partition, const Settings& settings,
                                            std::optional<TimestampMs> now, const RunContext& context,
                                            RemoteUploads* uploads = nullptr, const ActiveSegmentEnd* active = nullptr);

/// Decides again after `now` or a limit of `changed` was edited. Reads no file.
RetentionForecast forecastAgain(const PartitionDir& partition, const Settings& settings, RetentionForecast changed);

/// "in about 7 d (assumed)": a time that follows from an assumed limit is no more exact than that.
Text assumedExpiryText(std::int64_t inMs);
/// Says that an answer rests on the default time limit.
Text assumedLimitSentence();

/// What a DeleteRecords request would do, together with the retention check after it.
struct TriedDeletion {
    Offset logStart = {};
    std::uint64_t freedBytes = 0;      // beyond those that retention deletes anyway
    std::int64_t unexpiredRecords = 0; // at most
};

/// Tries a deletion of the segments that are dated in the future and keep expired records on disk. Nothing if no such
/// deletion spares the segments that have not expired by their own timestamps.
std::optional<TriedDeletion> tryDeletingFutureSegments(const PartitionDir& partition, const Settings& settings,
                                                       const RetentionForecast& forecast);

/// Marks the size as assumed if the time limit is.
Text freedBytesText(const TriedDeletion& deletion, const RetentionForecast& forecast);

/// The most records that can be in the segments which `changed` deletes before they have expired, and `forecast` keeps.
std::int64_t unexpiredRecordsDeleted(const RetentionForecast& forecast, const RetentionForecast& changed);

/// The latest modification time in the partition directory and the root of its log dir.
TimestampMs latestFileTime(const PartitionDir& partition);

std::string_view retentionRuleName(RetentionRule rule);

} // namespace core
