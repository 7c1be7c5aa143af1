#pragma once
// The options of `records` that select by partition, by time and by offset.

#include <set>

#include "app/cli/session/cli_targets.h"
#include "core/records/query/batch_filter.h"

namespace app {

/// --topic and --partition.
class PartitionSelection {
public:
    explicit PartitionSelection(const Arguments& arguments);

    bool takes(const Target& target);
    /// After all targets. A mistyped name must not pass for a topic without records, so it is a failure.
    void reportUnmatched(Session& session) const;

private:
    std::set<std::string> topics_;
    std::set<std::string> partitions_; // numbers, or names such as orders-0
    std::set<std::string> unmatchedTopics_;
    std::set<std::string> unmatchedPartitions_;
};

/// "5m", "1h30m", "-2h" or "2 hours ago" in ms.
std::optional<std::int64_t> parseAgeMs(std::string_view text);

/// --since and --until.
struct TimeBounds {
    std::optional<core::TimestampMs> since = {};
    std::optional<core::TimestampMs> until = {};

    /// On each record's timestamp. Empty if there is no bound.
    core::BatchFilter filter() const;
};

/// No bounds after a failure, which has been told.
TimeBounds timeBoundsOf(Session& session);

/// What --from, --to and --offset leave.
core::OffsetRange askedOffsetsOf(const Arguments& arguments);

/// Where --timestamp begins in a partition. Nothing if no record is that late, or after a failure, which has been told.
std::optional<core::Offset> timestampStartOf(Session& session, const core::PartitionDir& partition,
                                             core::TimestampMs time);

} // namespace app
