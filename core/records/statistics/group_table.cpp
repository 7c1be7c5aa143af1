// Each internal partition is replayed in offset order, as a coordinator does when it loads it. The key of a record says
// what it is: an offset commit, the metadata of a classic group, a group or member of a newer protocol, or the state of
// a share partition. A null value deletes. Commits in a transaction wait in pending_ until its marker.
//
// A group can appear in several partitions: in both topics, or in two of __consumer_offsets after partitions were added
// to it. reconcileGroup() relates those entries afterwards. Memory is bounded by an estimate of what the table holds;
// beyond it the replay stops, and the partition counts as not intact.

#include "core/records/statistics/group_table.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/broker/cleanup/partitioner.h"
#include "core/format/uuid.h"
#include "core/storage/damage/missing_logs.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr std::size_t kMaxGroupTableBytes = std::size_t{128} << 20;
constexpr std::size_t kGroupEntryBytes = 400;                  // without the names
constexpr std::int64_t kShortestOffsetRetentionMinutes = 1440; // the default up to Kafka 1.1
constexpr std::int64_t kAcknowledgedState = 2;
constexpr std::int64_t kArchivedState = 4; // the delivery state of a record that a share group will not get again

// Key types in __consumer_offsets. Both 0 and 1 are offset commits.
constexpr std::int16_t kLastOffsetCommitKey = 1;
constexpr std::int16_t kClassicGroupKey = 2;

/// The key types of the group protocols since KIP-848.
struct GroupProtocol {
    const char* type;
    std::int16_t groupKey;
    std::int16_t memberKey;
};
constexpr GroupProtocol kGroupProtocols[] = {{"consumer", 3, 5}, {"share", 11, 10}, {"streams", 17, 19}};

/// Replays one internal partition.
class GroupReplay {
public:
    /// The broker's offsets.retention.minutes may be unknown or may have changed, so `retentionMs_` is at most a day.
    /// `keptBytes` is the memory estimate, which the replays of all partitions share.
    GroupReplay(const GroupQuery& query, const Settings& given, const std::map<std::string, std::string>& topicNames,
                std::size_t& keptBytes)
        : query_(query)
        , retentionMs_(std::clamp<std::int64_t>(givenNumber(given, {"offsets.retention.minutes"}).value_or(INT32_MAX),
                                                1, kShortestOffsetRetentionMinutes) *
                       60'000)
        , topicNames_(topicNames)
        , keptBytes_(keptBytes)
    {
    }

    void run(const PartitionDir& partition, std::uint64_t maxBytes, const RunContext& context, GroupTable& table)
    {
        const PartitionKey source{partition.name->topic, partition.name->partition};
        const InternalTopic topic = *internalTopicOf(source.topic);
        bool reached = false; // query_.untilOffset
        const auto replay = [&](const BatchHeader& batch, const Record& record) {
            reached = record.offset > query_.untilOffset.value_or(record.offset);
            if (!reached && record.timestamp <= query_.untilTime.value_or(record.timestamp)) {
                apply(topic, batch, record);
            }
            return !reached && keptBytes_ <= kMaxGroupTableBytes;
        };
        RangeRead read = readRecordRange(partition, {.maxBytes = maxBytes, .tail = true}, context, replay);
        read.complete = read.complete || reached;
        // `intact` promises that no record was missed. Otherwise a group is Unknown, and positionsOf() omits it.
        read.intact = read.intact && understood_ && keptBytes_ <= kMaxGroupTableBytes && !context.stopRequested() &&
                      !lacksItsLogs(partition);
        table.sources[source] = read;

        // What is still pending belongs to transactions without a marker.
        for (const auto& [producerId, commits] : pending_) {
            for (const auto& [target, commit] : commits) {
                target->pending = commit.offset;
                target->pendingProducerId = producerId;
            }
        }

        for (auto& [id, group] : groups_) {
            group.id = id;
            group.source = source;
            group.read = read;
            table.groups.push_back(std::move(group));
        }
    }

private:
    struct Commit {
        Offset writtenAt;
        Offset offset;
        TimestampMs time;
        std::int32_t leaderEpoch;
        std::string topicId;
        std::int64_t generation = 0;
        bool byMember = false;
    };

    /// Finds or adds an entry, and counts the memory of a new one.
    template <class Map>
    typename Map::mapped_type& entry(Map& map, const typename Map::key_type& key, std::size_t nameBytes)
    {
        const auto [at, added] = map.try_emplace(key);
        keptBytes_ += added ? kGroupEntryBytes + nameBytes : 0;
        return at->second;
    }

    void apply(InternalTopic topic, const BatchHeader& batch, const Record& record)
    {
        if (batch.isControl()) {
            endTransaction(batch.producerId, record);
            return;
        }
        const InternalRecord decoded = readInternalRecord(topic, record.key, record.value);
        if (!decoded.key || (!decoded.value && !decoded.tombstone)) {
            understood_ = understood_ && decoded.kind == nullptr; // the coordinator skips unknown types too
            return;
        }
        const PayloadValue& key = decoded.key->root;
        // The first field of every key is the group ID.
        const std::string id(key.of.front().text());
        if (query_.group && *query_.group != id) {
            return;
        }

        const PayloadValue* const value = decoded.value ? &decoded.value->root : nullptr;
        Group& group = entry(groups_, id, id.size());
        group.writtenAt = record.offset;
        if (query_.onRecord) {
            query_.onRecord(record, decoded);
        }
        if (value != nullptr) {
            group.removed = false;
            group.lastWrite = record.timestamp;
        }

        if (topic == InternalTopic::ShareStates) {
            applyShareState(group, key, value);
        } else if (*decoded.type <= kLastOffsetCommitKey) {
            const PartitionKey of{std::string(key.at("topic").text()),
                                  static_cast<std::int32_t>(key.at("partition").number)};
            group.everCommitted = true;
            group.subscribed.clear();
            applyCommit(entry(group.offsets, of, of.topic.size()), group, batch, record, value);
        } else if (*decoded.type == kClassicGroupKey) {
            applyClassic(group, value);
        } else {
            applyMembership(group, *decoded.type, key, value);
        }
    }

    void applyCommit(GroupOffset& target, const Group& group, const BatchHeader& batch, const Record& record,
                     const PayloadValue* value)
    {
        if (value == nullptr) {
            // A tombstone long after the commit is offset retention. An earlier one is a deletion on request.
            if (target.offset.value >= 0 && record.timestamp - target.time >= retentionMs_) {
                target.expiry = GroupOffset::Expiry{target.offset, target.time, record.timestamp};
            }
            store(target, {.writtenAt = record.offset, .offset = {-1}, .time = {-1}, .leaderEpoch = -1, .topicId = {}});
            return;
        }

        const PayloadValue& topicId = value->at("topicId");
        // `members` is empty while no record has told their number. That counts as having members, and only 0 does not.
        Commit commit{.writtenAt = record.offset,
                      .offset = {value->at("offset").number},
                      .time = {value->at("commitTimestamp").number},
                      .leaderEpoch = static_cast<std::int32_t>(value->at("leaderEpoch").number),
                      .topicId = topicId.inVersion && !topicId.isDefault() ? uuidText(topicId.bytes) : std::string(),
                      .generation = group.generation,
                      .byMember = group.members != 0U};
        if (batch.isTransactional()) {
            entry(pending_[batch.producerId], &target, 0) = std::move(commit);
        } else {
            store(target, commit);
        }
    }

    static void noteJump(GroupOffset& target, const Commit& commit)
    {
        constexpr std::int64_t kShortestJump = 100;
        constexpr std::int64_t kTimesUsualStep = 10;
        if (target.jump && commit.offset < target.jump->to) { // the group has gone back for those records
            target.jump.reset();
        }
        if (target.offset.value < 0 || commit.offset <= target.offset) {
            return;
        }

        const std::int64_t step = commit.offset - target.offset;
        if (step >= kShortestJump && step / kTimesUsualStep >= target.usualStep) {
            target.jump = {.from = target.offset, .to = commit.offset, .fromTime = target.time, .time = commit.time};
        }
        // A large step fades with each later one, so that one jump does not hide the next.
        target.usualStep = std::max(step, target.usualStep - (target.usualStep + 7) / 8);
    }

    /// The later record wins, even if the transaction of an earlier one commits after it.
    void store(GroupOffset& target, const Commit& commit)
    {
        if (commit.writtenAt < target.writtenAt) {
            return;
        }
        target.writtenAt = commit.writtenAt;

        const bool isDeletion = commit.offset.value < 0;
        if (commit.offset < target.offset) {
            if (isDeletion) {
                target.rewind.reset();
            } else {
                target.rewind = GroupOffset::Rewind{
                    .from = target.offset, .to = commit.offset, .time = commit.time, .byMember = commit.byMember};
            }
        }
        noteJump(target, commit);
        if (commit.offset != target.offset) {
            target.reachedAt = commit.time;
            target.generation = commit.generation;
        }

        target.previous = target.offset;
        target.offset = commit.offset;
        target.time = commit.time;
        target.fromConsumer = commit.leaderEpoch >= 0;
        target.leaderEpoch = commit.leaderEpoch;
        target.topicId = commit.topicId;
        if (target.expiry && !target.expiry->resumed && !isDeletion) {
            target.expiry->resumed = commit.offset;
        }
        if (query_.onCommit) {
            query_.onCommit(target);
        }
    }

    void endTransaction(std::int64_t producerId, const Record& marker)
    {
        const auto ended = pending_.extract(producerId);
        if (!ended) {
            return;
        }
        keptBytes_ -= ended.mapped().size() * kGroupEntryBytes;
        if (marker.key && controlType(*marker.key) == static_cast<std::int16_t>(ControlType::Commit)) {
            for (const auto& [target, commit] : ended.mapped()) {
                store(*target, commit);
            }
        }
    }

    void subscribe(Group& group, const PayloadValue* topics)
    {
        for (const PayloadValue& topic : topics != nullptr ? std::span(topics->of) : std::span<const PayloadValue>()) {
            if (!group.everCommitted && group.subscribed.size() < Group::kMostSubscribed &&
                group.subscribed.emplace(topic.text()).second) {
                keptBytes_ += topic.bytes.size();
            }
        }
    }

    void applyClassic(Group& group, const PayloadValue* value)
    {
        group.removed = value == nullptr;
        group.members = value == nullptr ? 0 : value->at("members").count;
        if (value != nullptr) {
            constexpr std::size_t kMaxProtocolBytes = 64;
            const std::int64_t generation = value->at("generation").number;
            group.timesEmptied += *group.members == 0 && generation > group.generation ? 1 : 0;
            group.type = "classic";
            group.protocol = value->at("protocolType").text().substr(0, kMaxProtocolBytes);
            group.generation = generation;
            group.usesStreams = group.usesStreams || value->at("protocol").text() == "stream";
            for (const PayloadValue& member : value->at("members").of) {
                const std::vector<PayloadValue>& opened = member.at("subscription").of;
                subscribe(group, opened.empty() ? nullptr : opened.front().find("Topics"));
            }
        }
    }

    /// Since KIP-848, a group and each of its members have records of their own.
    void applyMembership(Group& group, std::int16_t keyType, const PayloadValue& key, const PayloadValue* value)
    {
        std::map<std::string, bool>& members = members_[&group];
        for (const GroupProtocol& protocol : kGroupProtocols) {
            if (keyType == protocol.memberKey) {
                const std::string member(key.at("memberId").text());
                if (value != nullptr) {
                    entry(members, member, member.size());
                    subscribe(group, value->find("SubscribedTopicNames"));
                } else if (members.erase(member) > 0) {
                    keptBytes_ -= kGroupEntryBytes + member.size();
                    group.timesEmptied += members.empty() ? 1 : 0;
                }
                group.members = members.size();
            } else if (keyType == protocol.groupKey && value != nullptr) {
                group.type = group.protocol = protocol.type;
                group.generation = value->at("Epoch").number;
                group.members = members.size();
            } else if (keyType == protocol.groupKey) {
                group.removed = true;
            }
        }
    }

    void applyShareState(Group& group, const PayloadValue& key, const PayloadValue* value)
    {
        const std::string topicId = uuidText(key.at("TopicId").bytes);
        const auto name = topicNames_.find(topicId);
        const PartitionKey of{name == topicNames_.end() ? topicId : name->second,
                              static_cast<std::int32_t>(key.at("Partition").number)};
        group.type = "share";
        if (value == nullptr) {
            group.offsets.erase(of);
            return;
        }

        constexpr std::size_t kRangesBytes = 4096; // typical; OffsetRanges bounds the worst case
        GroupOffset& state = entry(group.offsets, of, kRangesBytes);
        const Offset start{value->at("StartOffset").number};
        const PayloadValue* const epoch = value->find("StateEpoch");
        // A new state epoch is a reset, after which the records from the start offset on are delivered again.
        if (epoch != nullptr && epoch->number != state.stateEpoch) {
            state.stateEpoch = epoch->number;
            state.exhausted.eraseFrom(start);
            state.rejected.eraseFrom(start);
        }
        // Only a snapshot has a state epoch. In an update, a start offset of -1 means that it has not changed.
        if (start.value >= 0 || epoch != nullptr) {
            state.offset = start;
        }
        if (epoch != nullptr) { // a snapshot lists all batches that still count
            state.settledUntil = {-1};
        }
        state.time = group.lastWrite;
        state.writtenAt = group.writtenAt;

        for (const PayloadValue& batch : value->at("StateBatches").of) {
            const std::int64_t delivery = batch.at("DeliveryState").number;
            if (delivery == kAcknowledgedState || delivery == kArchivedState) {
                state.settledUntil = std::max(state.settledUntil, Offset{batch.at("LastOffset").number} + 1);
            }
            if (delivery == kArchivedState) {
                const std::int64_t deliveries = batch.at("DeliveryCount").number;
                state.deliveries = std::max(state.deliveries, deliveries);
                (deliveries > 1 ? state.exhausted : state.rejected)
                    .add({batch.at("FirstOffset").number}, {batch.at("LastOffset").number});
            }
        }
    }

    const GroupQuery& query_;
    std::int64_t retentionMs_; // the least age at which a removed offset counts as expired
    const std::map<std::string, std::string>& topicNames_;
    std::size_t& keptBytes_;
    std::map<std::string, Group> groups_;
    std::map<const Group*, std::map<std::string, bool>> members_;
    std::map<std::int64_t, std::map<GroupOffset*, Commit>> pending_; // by producer id
    bool understood_ = true;
};

/// A broker archives the transaction markers that it has fetched for a share group, like rejected records.
void dropMarkers(GroupTable& table, const LocalReplicas& replicas, const RunContext& context)
{
    constexpr std::uint64_t kRangeBytes = 65'536;
    for (Group& group : table.groups) {
        for (auto& [key, state] : group.offsets) {
            const std::optional<PartitionDir> partition = state.rejected.empty() ? std::nullopt : replicas.open(key);
            if (!partition) {
                continue;
            }
            OffsetRanges& rejected = state.rejected;
            for (const std::pair<const Offset, Offset>& range : std::map(rejected.ranges())) {
                readRecordRange(*partition, {range.first, kRangeBytes}, context,
                                [&](const BatchHeader& batch, const Record& record) {
                                    if (batch.isControl()) {
                                        rejected.erase(record.offset);
                                    }
                                    return record.offset < range.second;
                                });
            }
        }
    }
}

/// Relates the entries that one group has in different partitions.
void reconcileGroup(std::span<Group> entries, std::size_t offsetsPartitions)
{
    const Group* latest = nullptr;
    for (const Group& entry : entries) {
        if (entry.source.topic == kOffsetsTopic && (latest == nullptr || entry.lastWrite > latest->lastWrite)) {
            latest = &entry;
        }
    }
    if (latest == nullptr) {
        return;
    }

    // The coordinator reads only the partition that the group's ID hashes to. If the number of partitions is unknown
    // (0), take the one that was written last.
    const std::int32_t home = offsetsPartitions > 0
                                  ? static_cast<std::int32_t>(coordinatorHash(latest->id) % offsetsPartitions)
                                  : latest->source.partition;
    for (Group& entry : entries) {
        entry.everCommitted = std::ranges::any_of(entries, &Group::everCommitted);
        // __share_group_state has only a share group's offsets. Its members are in __consumer_offsets.
        if (entry.source.topic != kOffsetsTopic) {
            entry.members = latest->members;
            entry.generation = latest->generation;
            entry.removed = latest->removed;
        } else if (entry.source.partition != home) {
            entry.movedTo = home;
        }
    }
}

} // namespace

void OffsetRanges::add(Offset first, Offset last)
{
    if (first.value < 0 || last < first) {
        return;
    }

    // Absorb the ranges that overlap or touch the new one: at most one before it, and any number after.
    auto at = ranges_.upper_bound(first);
    if (at != ranges_.begin() && first - std::prev(at)->second <= 1) {
        first = (--at)->first;
    }
    for (; at != ranges_.end() && at->first - last <= 1; at = ranges_.erase(at)) {
        last = std::max(last, at->second);
    }
    ranges_[first] = last;

    if (ranges_.size() > kMaxRanges) {
        ranges_.erase(std::prev(ranges_.end()));
        truncated_ = true;
    }
}

void OffsetRanges::erase(Offset offset)
{
    const auto after = ranges_.upper_bound(offset);
    if (after == ranges_.begin() || std::prev(after)->second < offset) {
        return;
    }
    const auto [first, last] = *std::prev(after);
    ranges_.erase(first);
    add(first, offset + -1);
    if (offset < last) {
        add(offset + 1, last);
    }
}

void OffsetRanges::eraseFrom(Offset first)
{
    ranges_.erase(ranges_.lower_bound(first), ranges_.end());
    truncated_ = truncated_ && ranges_.size() == kMaxRanges;
    if (!ranges_.empty()) {
        ranges_.rbegin()->second = std::min(ranges_.rbegin()->second, first + -1);
    }
}

std::string OffsetRanges::text(std::size_t maxRanges) const
{
    std::string out;
    for (const auto& [first, last] : ranges_) {
        if (maxRanges-- == 0) {
            return out + ", ...";
        }
        out += (out.empty() ? "" : ", ") + std::to_string(first.value);
        out += last == first ? "" : '-' + std::to_string(last.value);
    }
    return truncated_ ? out + ", ..." : out;
}

const char* Group::state() const
{
    // Kafka 0.9 removes the group with its last member and keeps the offsets.
    if (removed && std::ranges::none_of(offsets, [](const auto& each) { return each.second.offset.value >= 0; })) {
        return "Dead";
    }
    if (movedTo) {
        return "Orphaned";
    }

    // A simple group only commits offsets, and never has a record of its members.
    if (!read.intact || (!members && type != "simple")) {
        return "Unknown";
    }
    return members.value_or(0) > 0 ? "Stable" : "Empty";
}

GroupTable readGroups(const LocalReplicas& replicas, const GroupQuery& query, const RunContext& context)
{
    GroupTable table;
    std::size_t keptBytes = 0;
    std::map<std::string, std::string> topicNames;
    if (!replicas.partitionsOf(kShareStateTopic).empty()) {
        topicNames = replicas.topicNames();
    }

    for (const char* const topic : {kOffsetsTopic, kShareStateTopic}) {
        std::multimap<std::uint64_t, PartitionDir> bySize;
        for (const std::int32_t number : replicas.partitionsOf(topic)) {
            table.sources[{topic, number}] = {.complete = false, .intact = false}; // until it is replayed
            if (const std::optional<PartitionDir> partition = replicas.open({topic, number})) {
                bySize.emplace(partition->logBytes(), *partition);
            }
        }

        // Small partitions leave the rest of their share to the large ones.
        std::uint64_t leftBytes = query.maxBytes;
        std::size_t left = bySize.size();
        for (const auto& [bytes, partition] : bySize) {
            const std::uint64_t share = leftBytes / std::max<std::size_t>(left--, 1);
            GroupReplay(query, replicas.given(), topicNames, keptBytes).run(partition, share, context, table);
            leftBytes -= std::min(share, bytes);
        }
    }

    std::ranges::sort(table.groups, {}, [](const Group& group) { return std::tie(group.id, group.source); });
    // The metadata has only today's partition count, which may not hold for a query about the past.
    const ClusterTopic* const topic =
        query.untilTime || query.untilOffset ? nullptr : replicas.metadataOf(kOffsetsTopic);
    for (auto first = table.groups.begin(); first != table.groups.end();) {
        const auto last = std::ranges::upper_bound(first, table.groups.end(), first->id, {}, &Group::id);
        reconcileGroup({first, last}, topic != nullptr ? topic->partitions.size() : 0);
        first = last;
    }

    if (query.maxBytes == kAllBytes) { // a limited read is for the checks, which ignore rejected records
        dropMarkers(table, replicas, context);
    }
    return table;
}

GroupTable readGroups(const PartitionDir& partition, const LocalReplicas& replicas, const GroupQuery& query,
                      const RunContext& context)
{
    GroupTable table;
    std::size_t keptBytes = 0;
    const auto topicNames =
        partition.name->topic == kShareStateTopic ? replicas.topicNames() : std::map<std::string, std::string>();
    GroupReplay(query, replicas.given(), topicNames, keptBytes).run(partition, query.maxBytes, context, table);
    dropMarkers(table, replicas, context);
    return table;
}

std::optional<GroupOffset::Jump> resetToLogEnd(const Group& group, const GroupOffset& at, const PartitionDir& log,
                                               Offset start, const RunContext& context)
{
    constexpr std::int64_t kAutoCommitMs = 5'000;
    const std::optional<Offset> end = at.jump ? glanceLogEnd(log) : std::nullopt;
    const bool crossesLogStart = end && at.jump->from < start && start < at.jump->to && at.jump->to <= *end;
    if (!crossesLogStart || at.jump->fromTime.value < 0 || group.type == "share" || group.resetsToEarliest()) {
        return std::nullopt;
    }
    const GroupOffset::Jump& jump = *at.jump;
    const std::optional<TimestampMs> oldest = timestampAt(log, start, context);
    if (!oldest || jump.time < jump.fromTime) {
        return std::nullopt;
    }

    // A group that only catches up after a pause jumps too, and retention can pass its old offset later. So it must
    // have been slow with a backlog at hand, or away for longer than the log keeps its records.
    const TimestampMs newest = std::max(jump.time, timestampAt(log, *end + -1, context).value_or(jump.time));
    const bool hadBacklog = jump.fromTime - *oldest > kAutoCommitMs;
    const bool outlastedRetention = jump.time - jump.fromTime > newest - *oldest;
    const bool reachedLogEnd = jump.to == *end || timestampAt(log, jump.to, context) >= jump.fromTime;
    return reachedLogEnd && (hadBacklog || outlastedRetention) ? at.jump : std::nullopt;
}

GroupPositions positionsOf(const GroupTable& table)
{
    GroupPositions positions;
    for (const Group& group : table.groups) {
        if (group.read.intact && !group.movedTo) {
            for (const auto& [key, offset] : group.offsets) {
                positions[key].push_back({&group, &offset});
            }
        }
    }
    return positions;
}

} // namespace core
