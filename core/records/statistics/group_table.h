#pragma once
// Groups and their offsets, replayed from the local replicas of __consumer_offsets and __share_group_state.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/records/statistics/local_replicas.h"
#include "core/storage/segment/record_range.h"

namespace core {

/// Offsets as ranges, of which only the lowest are kept once there are many.
class OffsetRanges {
public:
    void add(Offset first, Offset last);
    void eraseFrom(Offset first);
    void erase(Offset offset);
    bool empty() const { return ranges_.empty(); }
    const std::map<Offset, Offset>& ranges() const { return ranges_; }
    std::string text(std::size_t maxRanges = kMaxRanges) const; // "3, 7-9, ..."

private:
    static constexpr std::size_t kMaxRanges = 256;
    std::map<Offset, Offset> ranges_; // first to last
    bool truncated_ = false;
};

struct GroupOffset {
    Offset offset = {-1}; // committed; of a share group the start offset; negative: none
    TimestampMs time = {-1};
    Offset previous = {-1};
    TimestampMs reachedAt = {-1};       // the first commit of this offset
    std::int64_t generation = 0;        // of the group at that commit
    Offset writtenAt = {-1};            // of the record in the internal partition
    bool fromConsumer = false;          // it has a leader epoch, which offsets set by an administrator lack
    std::int32_t leaderEpoch = -1;      // of the last record that the consumer had read
    std::string topicId = {};           // empty before Kafka 4.1
    std::optional<Offset> pending = {}; // in a transaction that is still open
    std::int64_t pendingProducerId = -1;

    struct Expiry {
        Offset offset;
        TimestampMs committed;
        TimestampMs removed;
        std::optional<Offset> resumed = {}; // the first commit after the removal
    };
    std::optional<Expiry> expiry = {}; // the last removal that came late enough to be offset retention

    struct Rewind {
        Offset from;
        Offset to;
        TimestampMs time;
        bool byMember; // otherwise the group is known to have been empty, as it must be for a reset
    };
    std::optional<Rewind> rewind = {}; // the last commit below the one before it

    struct Jump {
        Offset from;
        Offset to;
        TimestampMs fromTime; // of the last commit of `from`
        TimestampMs time;
    };
    std::optional<Jump> jump = {}; // the last commit that went much further than those before it
    std::int64_t usualStep = 0;    // about the largest advance among the recent commits

    std::int64_t stateEpoch = -1;
    OffsetRanges exhausted = {}; // archived after more than one delivery
    OffsetRanges rejected = {};  // archived at the first delivery, as are transaction markers
    std::int64_t deliveries = 0; // the highest count among the archived
    Offset settledUntil = {-1};  // after the last acknowledged or archived record

    /// The group gets no record below this offset that it has been through. A share group's stored start offset can
    /// lag behind the records that it has settled.
    Offset reached() const { return std::max(offset, settledUntil); }
};

struct Group {
    std::string id = {};
    PartitionKey source = {};    // the internal partition that holds its records
    std::string type = "simple"; // or classic, consumer, share, streams
    std::string protocol = {};   // of a classic group: consumer, connect ...
    std::int64_t generation = 0;
    std::optional<std::size_t> members = {};
    std::int64_t timesEmptied = 0;
    bool removed = false;
    bool everCommitted = false;
    bool usesStreams = false; // a classic group with the assignor of Kafka Streams
    TimestampMs lastWrite = {-1};
    Offset writtenAt = {-1};                  // of its last record
    RangeRead read = {};                      // of `source`
    std::optional<std::int32_t> movedTo = {}; // the coordinator reads this partition instead of `source`
    std::map<PartitionKey, GroupOffset> offsets = {};
    /// The topics that members have subscribed to, at most kMostSubscribed. Emptied at the first commit.
    std::set<std::string> subscribed = {};
    static constexpr std::size_t kMostSubscribed = 16;

    /// Stable, Empty, Dead, Orphaned or Unknown. Rebalances in progress are not persisted.
    const char* state() const;
    /// Kafka Streams and Connect sinks set auto.offset.reset=earliest, unlike other consumers.
    bool resetsToEarliest() const { return usesStreams || type == "streams" || id.starts_with("connect-"); }
};

struct InternalRecord;

struct GroupQuery {
    std::optional<Offset> untilOffset = {}; // of the internal partitions, inclusive
    std::optional<TimestampMs> untilTime = {};
    std::optional<std::string> group = {};
    std::uint64_t maxBytes = kAllBytes; // of each internal topic; of a larger one the newest records are read
    std::function<void(const Record&, const InternalRecord&)> onRecord = {};
    /// Called when a commit takes effect. The object keeps its address in the resulting table.
    std::function<void(const GroupOffset&)> onCommit = {};
};

struct GroupTable {
    std::vector<Group> groups;                 // by id
    std::map<PartitionKey, RangeRead> sources; // the internal partitions that are here
};

GroupTable readGroups(const LocalReplicas& replicas, const GroupQuery& query, const RunContext& context);
/// Replays one partition of either topic.
GroupTable readGroups(const PartitionDir& partition, const LocalReplicas& replicas, const GroupQuery& query,
                      const RunContext& context);

/// Returns the group's jump if it probably was a reset to the log end, after retention had deleted the group's offset.
/// `start` is the first offset of `log` that can be fetched. The records from there to the jump's end are still unread.
std::optional<GroupOffset::Jump> resetToLogEnd(const Group& group, const GroupOffset& at, const PartitionDir& log,
                                               Offset start, const RunContext& context);

struct GroupPosition {
    const Group* group = nullptr;
    const GroupOffset* at = nullptr;
};
using GroupPositions = std::map<PartitionKey, std::vector<GroupPosition>>;

/// Borrows from `table`. Leaves out orphaned groups, and those whose latest record may be corrupt.
GroupPositions positionsOf(const GroupTable& table);

} // namespace core
