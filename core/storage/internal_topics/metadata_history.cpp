// The cluster state begins with the newest snapshot, which is about an hour old at most. The history has to reach
// further back, and must cost almost nothing:
//
// 1. The segment that holds the snapshot's end is read from its beginning anyway, and add() sees all its records.
// 2. Older segments are not read for the state. Nearly all their bytes are NoOpRecords, which busyBytesOf() skips.
// 3. A deletion names its topic only by ID, and a change lacks the old value. finish() replays the entries to fill both
//    in. Only if one is about a topic that was created before them does it ask for the snapshot before that entry.

#include "core/storage/internal_topics/metadata_history.h"

#include <algorithm>

#include "core/storage/internal_topics/metadata_record.h"

namespace core {

namespace {

using HistoryEntry = MetadataHistory::Entry;
using EventKind = TopicEvent::Kind;

/// A record begins with its frame version and its type. Both are varints, and one byte long for the types used here.
std::optional<MetadataKey> peekedTypeOf(Bytes value)
{
    constexpr std::byte kFrameVersionByte{1};
    if (value.size() < 2 || value[0] != kFrameVersionByte) {
        return std::nullopt;
    }
    return static_cast<MetadataKey>(value[1]);
}

std::optional<HistoryEntry> entryOfConfig(const MetadataRecord& record)
{
    constexpr std::int64_t kOfTopic = 2; // internal topics 6.3
    constexpr std::int64_t kOfBroker = 4;
    constexpr std::size_t kLongestValue = 64;
    const std::int64_t resourceType = record["ResourceType"].number;
    if ((resourceType != kOfTopic && resourceType != kOfBroker) || !RetentionConfig::isSetting(record["Name"].text())) {
        return std::nullopt;
    }

    std::string name = record.text("ResourceName");
    return HistoryEntry{.kind = EventKind::Changed,
                        .scope = resourceType == kOfTopic ? ConfigScope{.name = std::move(name)}
                                                          : ConfigScope::ofBroker(std::move(name)),
                        .setting = record.text("Name"),
                        .value = record["Value"].null ? "" : record.text("Value").substr(0, kLongestValue)};
}

/// Returns nothing for a record that is not part of the history.
std::optional<HistoryEntry> entryOfRecord(Bytes value)
{
    const std::optional<MetadataKey> type = peekedTypeOf(value);
    if (type != MetadataKey::Topic && type != MetadataKey::RemoveTopic && type != MetadataKey::Config) {
        return std::nullopt;
    }
    const MetadataRecord record = readMetadataRecord(value);
    if (record.state != MetadataRecord::State::Read) {
        return std::nullopt;
    }

    if (record.key == MetadataKey::Config) {
        return entryOfConfig(record);
    }
    if (record.key == MetadataKey::RemoveTopic) {
        return HistoryEntry{.kind = EventKind::Deleted, .topicId = record.text("TopicId")};
    }
    return HistoryEntry{
        .kind = EventKind::Created, .scope = {.name = record.text("Name")}, .topicId = record.text("TopicId")};
}

/// Step 3.
class HistoryReplay {
public:
    HistoryReplay(const ClusterState& current, const MetadataHistory::SnapshotReader& snapshotBefore)
        : current_(current)
        , snapshotBefore_(snapshotBefore)
    {
    }

    void take(const HistoryEntry& entry)
    {
        if (entry.kind == EventKind::Created) {
            known_.namesById[entry.topicId] = entry.scope.name;
            known_.configs[entry.scope] = {};
            history_.events.push_back({.kind = entry.kind,
                                       .time = entry.time,
                                       .scope = entry.scope,
                                       .topicId = entry.topicId,
                                       .after = RetentionConfig{}});
        } else if (entry.kind == EventKind::Deleted) {
            takeDeletion(entry);
        } else {
            takeSetting(entry);
        }
    }

    TopicHistory finish() && { return std::move(history_); }

private:
    /// What the earlier entries have shown is at least as new as the snapshot, and stays.
    void learnFromSnapshotBefore(Offset offset)
    {
        if (std::optional<KnownTopics> snapshot = knowsAllConfigs_ ? std::nullopt : snapshotBefore_(offset)) {
            known_.namesById.merge(snapshot->namesById);
            known_.configs.merge(snapshot->configs);
            knowsAllConfigs_ = true;
        }
    }

    void takeDeletion(const HistoryEntry& entry)
    {
        if (!known_.namesById.contains(entry.topicId)) {
            learnFromSnapshotBefore(entry.offset);
        }
        history_.events.push_back({.kind = EventKind::Deleted,
                                   .time = entry.time,
                                   .scope = {.name = known_.namesById[entry.topicId]},
                                   .topicId = entry.topicId});
    }

    RetentionConfig currentConfigOf(const ConfigScope& scope) const
    {
        const auto& all = scope.isTopic() ? current_.topicConfigs : current_.brokerConfigs;
        const auto found = all.find(scope.name);
        return found == all.end() ? RetentionConfig{} : RetentionConfig::of(found->second);
    }

    void takeSetting(const HistoryEntry& entry)
    {
        if (!known_.configs.contains(entry.scope)) {
            learnFromSnapshotBefore(entry.offset);
        }
        std::optional<RetentionConfig> before;
        if (knowsAllConfigs_ || known_.configs.contains(entry.scope)) {
            before = known_.configs[entry.scope];
        }

        // If the earlier settings are unknown, the present ones stand in for those that this record leaves as they are.
        RetentionConfig after = before ? *before : currentConfigOf(entry.scope);
        after.set(entry.setting, entry.value);
        known_.configs[entry.scope] = after;

        // One request writes a record for each setting into one batch. That of a new topic follows its TopicRecord.
        std::vector<TopicEvent>& events = history_.events;
        if (!events.empty() && events.back().scope == entry.scope && events.back().time == entry.time) {
            events.back().after = after;
        } else {
            events.push_back(
                {.kind = entry.kind, .time = entry.time, .scope = entry.scope, .before = before, .after = after});
        }
    }

    const ClusterState& current_;
    const MetadataHistory::SnapshotReader& snapshotBefore_;
    KnownTopics known_;
    bool knowsAllConfigs_ = false; // so a scope that `known_` lacks has none
    TopicHistory history_;
};

} // namespace

void KnownTopics::add(Bytes value)
{
    const std::optional<HistoryEntry> entry = entryOfRecord(value);
    if (entry && entry->kind == EventKind::Created) {
        namesById[entry->topicId] = entry->scope.name;
    } else if (entry && entry->kind == EventKind::Changed) {
        configs[entry->scope].set(entry->setting, entry->value);
    }
}

void MetadataHistory::add(Offset offset, TimestampMs time, Bytes value)
{
    const std::optional<MetadataKey> type = peekedTypeOf(value);
    if (type == MetadataKey::BeginTransaction) {
        inTransaction_ = true;
    } else if (type == MetadataKey::EndTransaction || type == MetadataKey::AbortTransaction) {
        inTransaction_ = false;
    }

    std::optional<Entry> entry = entryOfRecord(value);
    if (!entry) {
        return;
    }
    entry->offset = offset;
    entry->time = time;
    // A migration from ZooKeeper copies all existing settings in one transaction.
    if (inTransaction_ && entry->kind == EventKind::Changed) {
        entry->kind = EventKind::Stated;
    }

    if (entries_.size() == TopicHistory::kMostEvents) {
        entries_.pop_front();
    }
    entries_.push_back(std::move(*entry));
}

TopicHistory MetadataHistory::finish(const ClusterState& current, const SnapshotReader& snapshotBefore) const
{
    HistoryReplay replay(current, snapshotBefore);
    for (const Entry& entry : entries_) {
        replay.take(entry);
    }
    return std::move(replay).finish();
}

std::vector<BusyBytes> busyBytesOf(const OffsetIndexView& index, std::uint64_t logBytes, std::uint64_t& budgetBytes)
{
    // An idle controller writes two such batches a second. A larger batch whose records average exactly this size is
    // taken for them, which is accepted.
    constexpr std::int64_t kNoOpBatchBytes = 72;

    std::vector<BusyBytes> parts;
    std::uint64_t end = logBytes;
    std::optional<Offset> offsetAtEnd;
    // Each round looks at the bytes from one entry to the next, and the last round at those before the first entry.
    for (std::size_t slot = index.entries() + 1; slot-- > 0;) {
        const OffsetEntry entry = slot > 0 ? index.at(slot - 1) : OffsetEntry{.offset = index.base()};
        const auto begin = static_cast<std::uint64_t>(entry.position);
        if (entry.position < 0 || begin >= end) { // the index is corrupt
            continue;
        }

        const auto bytes = static_cast<std::int64_t>(end - begin);
        const bool isIdle = offsetAtEnd && bytes == (*offsetAtEnd - entry.offset) * kNoOpBatchBytes;
        if (!isIdle && end - begin > budgetBytes) {
            budgetBytes = 0;
            break;
        }
        if (!isIdle) {
            budgetBytes -= end - begin;
            parts.push_back({.from = begin, .to = end});
        }
        end = begin;
        offsetAtEnd = entry.offset;
    }
    std::ranges::reverse(parts);
    return parts;
}

} // namespace core
