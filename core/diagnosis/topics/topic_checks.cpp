// The entry point of the checks in this folder. For each partition, TopicChecks::check() reads the groups and schemas
// if it has not yet, gathers all that a check needs in a TopicContext, and calls the checks that apply. A new one is
// added there.
//
// A position is one group's committed offset in one partition, and a group's `source` is the partition of
// __consumer_offsets that stores it. An owner is a known application that manages the topic (topic_owners.h). In view
// is what the user asked about. The account says what became of every offset, and a row describes one kind of finding.

#include "core/diagnosis/topics/topic_checks.h"

#include <algorithm>

#include "core/case/commands/kafka_commands.h"
#include "core/diagnosis/topics/group_findings.h"
#include "core/diagnosis/topics/topic_context.h"
#include "core/records/statistics/stored_schemas.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/internal_topics/internal_topic.h"

namespace core {

namespace {

// Of a larger internal topic, only the newest records are read.
constexpr std::uint64_t kGroupLogBytes = std::uint64_t{32} << 20;
// The local partitions share this budget equally, but each sample stays between the two limits below.
constexpr std::uint64_t kAllSamplesBytes = std::uint64_t{128} << 20;
constexpr std::uint64_t kMinSampleBytes = std::uint64_t{64} << 10;
constexpr std::uint64_t kMaxSampleBytes = std::uint64_t{8} << 20;

/// A committed offset is reported with the partition that it refers to. That one may not be in view, although the user
/// asks about the partition that stores the offset.
void checkOffsetsElsewhere(const TopicContext& source, const GroupPositions& positions,
                           const std::vector<std::string>& checkedDirs, const CheckOptions& options,
                           const FindingSink& sink)
{
    for (auto [key, stored] : positions) {
        std::erase_if(stored, [&](const GroupPosition& position) { return position.group->source != source.key; });
        if (stored.empty() || source.run.stopRequested()) {
            continue;
        }

        const std::optional<PartitionDir> target = source.replicas.open(key);
        const bool isInSameLogDir = target && !target->segments.empty() &&
                                    target->directory->displayPath("") == source.partition.directory->displayPath("");
        if (isInSameLogDir && std::ranges::count(checkedDirs, target->dir) == 0) {
            CheckContext context(*target, options, source.run.clock(), sink);
            checkGroupOffsets({.check = context,
                               .run = source.run,
                               .replicas = source.replicas,
                               .groups = source.groups,
                               .partition = *target,
                               .key = key,
                               .positions = stored,
                               .policy = {},
                               .start = source.replicas.fetchableFrom(*target),
                               .end = glanceLogEnd(*target),
                               .sampleBytes = source.sampleBytes});
        }
    }
}

} // namespace

std::optional<TimestampMs> TopicContext::lastRecordTime() const
{
    return end ? timestampAt(partition, *end + -1, run) : std::nullopt;
}

std::size_t TopicContext::partitionCount() const
{
    const ClusterTopic* const known = replicas.metadataOf(key.topic);
    return known != nullptr ? known->partitions.size() : replicas.leastPartitionCount(key.topic);
}

std::optional<std::int64_t> TopicContext::replicaCount() const
{
    const ClusterTopic* const known = replicas.metadataOf(key.topic);
    if (known == nullptr || !known->partitions.contains(key.partition)) {
        return std::nullopt;
    }
    return std::ssize(known->partitions.at(key.partition).replicas);
}

RangeRead TopicContext::sample(const RangeSink& sink) const
{
    return readRecordRange(
        partition, {std::max(Offset{0}, start), sampleBytes}, run,
        [&sink](const BatchHeader& batch, const Record& record) { return batch.isControl() || sink(batch, record); });
}

Command TopicContext::resetCommand(const Group& group, const std::string& target) const
{
    return resetGroupCommand(group.id, group.type, key.topic, key.partition, target);
}

/// Whether the groups must be read again: one seems to be below the log start offset, but the running broker (`frozen`)
/// changed the log after the groups were read.
bool TopicChecks::mayHaveCommittedSince(const PartitionDir& partition, const PartitionKey& key)
{
    return partition.frozen != nullptr && partition.frozen->changed() >= groupsReadAt_ &&
           std::ranges::any_of(positions_[key], [&](const GroupPosition& position) {
               return position.at->offset < partition.logStart();
           });
}

void TopicChecks::readSharedState(const PartitionDir& partition, const PartitionKey& key, const CheckOptions& options,
                                  const RunContext& context)
{
    if (!replicas_) {
        replicas_.emplace(logDirs_, options.cluster, given_);
        schemas_ = storedSchemas(logDirs_);
    }
    if (groups_ == nullptr || mayHaveCommittedSince(partition, key)) {
        groupsReadAt_ = systemTime();
        GroupTable groups = readGroups(*replicas_, {.maxBytes = kGroupLogBytes}, context);
        markOutdatedGroups(groups, *replicas_, options.cluster.get(), givenUpOf_, context);
        groups_ = std::make_shared<const GroupTable>(std::move(groups));
        positions_ = positionsOf(*groups_);
        furthestBehind_ = furthestBehind(positions_, partition.root->highWatermarks);
    }
}

std::vector<std::string> TopicChecks::groupsFrom(const PartitionDir& partition, Offset offset) const
{
    std::vector<std::string> names;
    const std::optional<PartitionKey> key = liveKeyOf(partition.name);
    if (const auto stored = key ? positions_.find(*key) : positions_.end(); stored != positions_.end()) {
        for (const auto& [group, at] : stored->second) {
            if (at->offset >= offset && !isDisposable(*group)) {
                names.push_back(escapeName(group->id));
            }
        }
    }
    return names;
}

void TopicChecks::check(const PartitionDir& partition, const std::vector<Finding>& found, const Account& account,
                        const CheckOptions& options, const std::optional<std::vector<std::string>>& onlyDirs,
                        const RunContext& context, const FindingSink& sink)
{
    CheckContext checkContext(partition, options, context.clock(), sink);
    const std::optional<PartitionKey> key = liveKeyOf(partition.name);
    // The user may have asked only for other findings, or for a glance, which scans no log.
    const auto isWanted = [&](const CheckRow& row) { return checkContext.wants(row.info.id); };
    if (!key || options.depth == Depth::Glance || partition.segments.empty() || checkContext.isMetadataLog() ||
        (std::ranges::none_of(topicRows(), isWanted) && std::ranges::none_of(symptomRows(), isWanted))) {
        return;
    }

    readSharedState(partition, *key, options, context);
    const auto stored = positions_.find(*key);
    const GroupPositions::mapped_type none;
    const TopicContext topic{
        .check = checkContext,
        .run = context,
        .replicas = *replicas_,
        .groups = *groups_,
        .partition = partition,
        .key = *key,
        .positions = stored != positions_.end() ? stored->second : none,
        .policy = cleanupPolicyOf(partition, options.settings),
        .start = replicas_->fetchableFrom(partition),
        .end = glanceLogEnd(partition),
        .sampleBytes = std::clamp(kAllSamplesBytes / (replicas_->size() + 1), kMinSampleBytes, kMaxSampleBytes),
        .furthestBehind = furthestBehind_,
        .sizes = &sizes_,
        .loggedCut = loggedCuts_.contains(partition.dir) ? std::optional(loggedCuts_.at(partition.dir)) : std::nullopt};

    // For every topic. The owner of a topic expects it to be compacted or emptied, and gets no notes about that.
    checkBlockedGroups(topic, found);
    checkGroupOffsets(topic);
    checkGraylogCommit(topic);
    const bool owned = checkTopicOwner(topic);
    checkCompaction(topic, owned);
    checkMinIsr(topic);
    if (!owned) {
        checkSeemsEmpty(topic);
        checkRemovedRecords(topic, account);
    }

    // For the partitions that store groups, and for the topics of users.
    if (groups_->sources.contains(*key)) {
        checkStoredGroups(topic);
        if (onlyDirs) {
            checkOffsetsElsewhere(topic, positions_, *onlyDirs, options, sink);
        }
    } else if (!internalTopicOf(key->topic)) {
        checkValueFormats(topic, {schemas_, key->topic, context.stop});
        checkMovedKeys(topic);
        checkGroupProgress(topic, found);
        checkKeptData(topic);
        if (!owned) {
            checkSkew(topic);
        }
    }
}

} // namespace core
