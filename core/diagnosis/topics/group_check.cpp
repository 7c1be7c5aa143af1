// Checks the committed offsets of groups from two sides:
//   - For a partition that groups read: an offset beyond its end, below its start, or at or near corrupt bytes.
//   - For a partition that stores groups: offsets that have expired, were never committed, or lie in a partition that
//     the coordinator no longer reads.

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/broker/fetch/consumer.h"
#include "core/case/commands/command_fact.h"
#include "core/case/commands/kafka_commands.h"
#include "core/diagnosis/offsets/log_beginning.h"
#include "core/diagnosis/topics/group_findings.h"

namespace core {

namespace {

constexpr std::int64_t kClockSkewMs = 60'000;
constexpr std::size_t kListedRanges = 12;

/// No other replica can be ahead, and the files were not copied while the broker wrote them.
bool isFinalCopy(const TopicContext& topic)
{
    return topic.replicaCount() == 1 && topic.check.wasClosed();
}

/// Where a later leader began to write below the committed offset, which it does only if its log had ended there.
std::optional<Offset> startOfLaterLeader(const TopicContext& topic, const GroupOffset& at)
{
    const auto& epochs = topic.partition.leaderEpochs;
    if (!at.fromConsumer || !epochs || epochs->fault) {
        return std::nullopt;
    }
    // Some clients commit an outdated epoch, so the records of that leader must also be newer than the commit.
    const auto later = std::ranges::find_if(epochs->entries, [&](const EpochEntry& each) {
        const bool isInLog = topic.start <= each.startOffset && each.startOffset <= *topic.end;
        return each.epoch > at.leaderEpoch && isInLog &&
               (each.startOffset == *topic.end || timestampAt(topic.partition, each.startOffset, topic.run) > at.time);
    });
    return later != epochs->entries.end() ? std::optional(later->startOffset) : std::nullopt;
}

/// Where log recovery truncated the only replica below the committed offset, if new records have followed since the
/// commit. The group has never seen those, also once the log has grown past its offset.
std::optional<Offset> truncatedSinceCommit(const TopicContext& topic, const GroupOffset& at)
{
    const std::optional<Offset> cut = topic.loggedCut;
    if (!cut || !topic.end || topic.replicaCount() != 1 || isOfEarlierTopic(topic, at)) {
        return std::nullopt;
    }
    const bool isBelowCommit = topic.start <= *cut && *cut < std::min(at.reached(), *topic.end);
    return isBelowCommit && timestampAt(topic.partition, *cut, topic.run) > at.time ? cut : std::nullopt;
}

/// From where the log has other records than those that the group has read.
std::optional<Offset> rewrittenFrom(const TopicContext& topic, const GroupOffset& at)
{
    const std::optional<Offset> laterLeader = startOfLaterLeader(topic, at);
    const std::optional<Offset> cut = truncatedSinceCommit(topic, at);
    if (laterLeader && cut) {
        return std::min(*laterLeader, *cut);
    }
    return laterLeader ? laterLeader : cut;
}

/// Makes the finding a loss if the group has read records that the log no longer has. `hasReadThem`: neither a lagging
/// replica nor an administrator can explain its offset.
void countLostRecords(FindingDraft& finding, const TopicContext& topic, const GroupOffset& at, bool hasReadThem)
{
    // The comparison of the replicas says what a replicated partition has lost, and an accepted loss is no news.
    const bool isReplicated = topic.replicaCount() > 1;
    const bool wasAccepted = !topic.check.gapCauses().givenUp.offsets.from(*topic.end).empty();
    const std::optional<Offset> rewritten = rewrittenFrom(topic, at);
    if (isReplicated || wasAccepted || !(hasReadThem || rewritten || topic.loggedCut == topic.end)) {
        return;
    }

    const Offset first = rewritten.value_or(*topic.end);
    finding.severity = Severity::Loss;
    finding.fact("firstMissing", first).fact("lastMissing", at.reached() + -1).plural(at.reached() - first);
    finding.variant("lost");
    if (at.reached() <= *topic.end) {
        finding.variant("rewritten");
    }
}

/// Gives the finding the reset to the first record that was written after the loss. The log end serves only while
/// there is none, since the group would skip them. The steps withhold it while some file may have the lost records.
void addResetAfterLoss(FindingDraft& finding, const TopicContext& topic, const Group& group, const GroupOffset& at)
{
    const std::optional<TimestampMs> last = topic.lastRecordTime();
    const bool mayHaveNewRecords = last && *last > at.time;
    const std::optional<Offset> rewritten = rewrittenFrom(topic, at);
    const bool isLossFinal = finding.severity == Severity::Loss || isFinalCopy(topic);
    if (finding.severity == Severity::Info || !isLossFinal || (mayHaveNewRecords && !rewritten)) {
        return;
    }

    // A share group can still owe the delivery of earlier records.
    const Offset target = std::min(at.offset, rewritten.value_or(*topic.end));
    finding.phrase("command", commandFact(topic.resetCommand(group, "--to-offset " + std::to_string(target.value))));
}

/// The finding is only a note if this replica may merely lag, or if an administrator may have set the offset. A commit
/// that is `fromConsumer` has a leader epoch, which an administrator's lacks.
FindingDraft beyondEnd(const TopicContext& topic, const Group& group, const GroupOffset& at)
{
    FindingDraft finding = topic.draft("group-offset-beyond-end", Severity::Degraded);
    finding.fact("committedOffset", at.offset).fact("committedAt", at.time).fact("logEnd", *topic.end);
    // A replica that merely lags has no record that is newer than the commit.
    const auto isNewer = [&at](const std::optional<TimestampMs>& time) {
        return time && at.time.value >= 0 && *time - at.time > kClockSkewMs;
    };
    if (isOfEarlierTopic(topic, at) || isNewer(timestampAt(topic.partition, topic.start, topic.run))) {
        finding.variant("recreated").phrase("command", commandFact(topic.resetCommand(group, "--to-earliest")));
        return finding;
    }

    const bool hasNewerRecord = isNewer(topic.lastRecordTime());
    countLostRecords(finding, topic, at, at.fromConsumer && (hasNewerRecord || isFinalCopy(topic)));
    if (finding.severity != Severity::Loss && !hasNewerRecord && !(at.fromConsumer && isFinalCopy(topic))) {
        finding.severity = Severity::Info;
        finding.variant(isFinalCopy(topic) ? "set-by-hand" : "may-lag");
    }
    addResetAfterLoss(finding, topic, group, at);
    return finding;
}

/// A share group only ever reaches offsets that the log has had, so no administrator can have put it there.
FindingDraft shareGroupBeyondEnd(const TopicContext& topic, const Group& group, const GroupOffset& at)
{
    FindingDraft finding = topic.draft("group-offset-beyond-end", Severity::Degraded);
    finding.fact("committedOffset", at.reached()).fact("committedAt", at.time).fact("logEnd", *topic.end);
    finding.variant("share");
    countLostRecords(finding, topic, at, isFinalCopy(topic));
    if (finding.severity != Severity::Loss && !isFinalCopy(topic)) {
        finding.severity = Severity::Info;
        finding.variant("may-lag");
    }
    addResetAfterLoss(finding, topic, group, at);
    return finding;
}

/// Without the topic's settings, `topic.start` is that of the local log, although the log may begin in tiered storage.
bool mayBeInTieredStorage(const TopicContext& topic, Offset offset)
{
    const Beginning beginning = beginningOf(topic.partition, topic.check.gapCauses());
    return std::ranges::any_of(beginning.ranges, [offset](const AccountRange& range) {
        return range.state == OffsetState::Tiered && range.offsets.contains(offset);
    });
}

FindingDraft belowStart(const TopicContext& topic, const Group& group, const GroupOffset& at)
{
    FindingDraft finding = topic.draft("group-offset-below-start", Severity::Degraded);
    finding.fact("committedOffset", at.offset).fact("committedAt", at.time).fact("logStart", topic.start);
    finding.fact("lastMissed", topic.start + -1)
        .phrase("command", commandFact(topic.resetCommand(group, "--to-earliest")));
    if (mayBeInTieredStorage(topic, at.offset)) {
        finding.variant("maybe-tiered");
    }
    return finding;
}

/// The steps are those of the first group, so applications come before console consumers.
std::vector<GroupPosition> groupsStuckAt(const TopicContext& topic, OffsetSpan unreadable)
{
    std::vector<GroupPosition> stuck;
    std::ranges::copy_if(topic.positions, std::back_inserter(stuck), [unreadable](const GroupPosition& each) {
        const bool isAtDamage = each.at->offset == unreadable.from || unreadable.contains(each.at->offset);
        return isAtDamage && each.group->type != "share";
    });
    std::stable_partition(stuck.begin(), stuck.end(),
                          [](const GroupPosition& each) { return !isDisposable(*each.group); });
    return stuck;
}

/// The first corrupt place behind `offset` that a fetch from there includes, and that a consumer rejects. Null if there
/// is none. Bytes that only look incomplete end many a healthy response, so they stop nobody early.
const FindingPlace* rejectedPlaceInFetch(const TopicContext& topic, const Segment& segment, Offset offset,
                                         const std::vector<Finding>& found)
{
    const FindingPlace* nearest = nullptr;
    for (const Finding& damage : found) {
        if (damage.segment != segment.base || !damage.has(Trait::CorruptLog) || damage.severity == Severity::Info) {
            continue;
        }
        for (const FindingPlace& place : damage.places) {
            if (place.offset > offset && (nearest == nullptr || place.filePos < nearest->filePos)) {
                nearest = &place;
            }
        }
    }
    if (nearest == nullptr) {
        return nullptr;
    }

    ServedLog log(topic.partition, {.start = topic.start, .end = {INT64_MAX}}, {}, topic.run);
    const FetchResponse response = log.fetch({.offset = offset});
    const Bytes sent = response.log.bytes();
    const bool beginsIntact = response.segment != nullptr && response.segment->base == segment.base &&
                              response.position < nearest->filePos &&
                              receptionAt(sent, response.position) == Reception::Accepted;
    if (!beginsIntact) {
        return nullptr;
    }
    const Reception reception = receptionAt(sent, nearest->filePos);
    return reception == Reception::Accepted || reception == Reception::Incomplete ? nullptr : nearest;
}

/// No reset is offered to these groups, because it would also skip the intact records before the corrupt ones.
void addGroupsNearDamage(const TopicContext& topic, const std::vector<Finding>& found, GroupFindings& findings)
{
    for (const auto& [group, at] : topic.positions) {
        const Segment* const segment = topic.partition.segmentOf(at->offset);
        if (segment == nullptr || group->type == "share" || isDisposable(*group) || isOfEarlierTopic(topic, *at)) {
            continue;
        }
        if (const FindingPlace* const place = rejectedPlaceInFetch(topic, *segment, at->offset, found)) {
            FindingDraft finding = topic.check.draft("group-may-be-blocked", Severity::Degraded, *segment);
            finding.fact("committedOffset", at->offset).fact("corruptOffset", place->offset.value_or(at->offset));
            findings.add(*group, std::move(finding));
        }
    }
}

std::string namesOfGroups(std::span<const GroupPosition> positions)
{
    constexpr std::size_t kMostNames = 5;
    std::string names;
    for (const GroupPosition& each : positions.first(std::min(positions.size(), kMostNames))) {
        names.append(names.empty() ? "" : ", ").append(escapeName(each.group->id));
    }
    return positions.size() > kMostNames ? names + ", …" : names;
}

FindingDraft archivedRecords(const TopicContext& topic, const PartitionKey& key, const GroupOffset& at)
{
    FindingDraft finding = topic.draft("share-records-archived", Severity::Info);
    finding.fact("partition", key.shown()).fact("offsets", at.exhausted.text(kListedRanges));
    finding.fact("deliveries", at.deliveries).fact("updatedAt", at.time);
    return finding;
}

/// Whether the topic was deleted and created again, which removes its offsets too. A commit follows the records that it
/// covers, so the records of the same topic cannot be newer than the removal of that commit.
bool wasRecreatedSince(const TopicContext& topic, const PartitionKey& key, const GroupOffset::Expiry& expiry)
{
    const std::optional<PartitionDir> log = topic.replicas.open(key);
    if (!log || log->segments.empty()) {
        return false;
    }
    const Offset start = log->logStart().value_or(Offset{0});
    return start < expiry.offset &&
           (glanceLogEnd(*log) == Offset{0} || timestampAt(*log, start, topic.run) >= expiry.removed);
}

/// Reports the first expired offset of the group.
void checkExpiry(const TopicContext& topic, const Group& group, GroupFindings& findings)
{
    for (const auto& [key, at] : group.offsets) {
        // Deleting a topic removes its offsets too.
        if (!at.expiry || (!topic.replicas.contains(key) && topic.replicas.metadataOf(key.topic) == nullptr) ||
            wasRecreatedSince(topic, key, *at.expiry)) {
            continue;
        }

        // The expiry does harm only once the group is back and has committed again.
        const bool returned = at.offset.value >= 0;
        FindingDraft finding = topic.draft("group-offsets-expired", returned ? Severity::Degraded : Severity::Info);
        finding.fact("partition", key.shown()).fact("committedOffset", at.expiry->offset);
        finding.fact("removedAt", at.expiry->removed).fact("idle", at.expiry->removed - at.expiry->committed);
        if (at.expiry->resumed && *at.expiry->resumed < at.expiry->offset) {
            finding.variant("started-over").fact("resumed", *at.expiry->resumed);
        }
        if (at.offset != at.expiry->offset) {
            finding.phrase("command",
                           commandFact(resetGroupCommand(group.id, group.type, key.topic, key.partition,
                                                         "--to-offset " + std::to_string(at.expiry->offset.value))));
        }
        findings.add(group, std::move(finding));
        return;
    }
}

/// Partitions were added to __consumer_offsets, so the group's ID now hashes to another one than that with its offsets.
void checkOrphaned(const TopicContext& topic, const Group& group, GroupFindings& findings)
{
    const auto kept =
        std::ranges::find_if(group.offsets, [](const auto& each) { return each.second.offset.value >= 0; });
    if (kept == group.offsets.end()) {
        return;
    }
    const auto& [key, at] = *kept;

    FindingDraft finding = topic.draft("group-offsets-orphaned", Severity::Degraded);
    finding.fact("coordinatorPartition", PartitionKey{kOffsetsTopic, *group.movedTo}.shown());
    finding.fact("partition", key.shown()).fact("committedOffset", at.offset);
    if (const ClusterTopic* const known = topic.replicas.metadataOf(kOffsetsTopic)) {
        finding.fact("partitions", known->partitions.size());
    } else {
        finding.variant("inferred");
    }
    findings.add(group, std::move(finding));
}

/// Whether all partitions of the topic are on this broker, and nothing was ever written to them.
bool neverHadRecords(const LocalReplicas& replicas, const std::string& name)
{
    const std::vector<std::int32_t> here = replicas.partitionsOf(name);
    const ClusterTopic* const known = replicas.metadataOf(name);
    return !here.empty() &&
           here.size() >= (known != nullptr ? known->partitions.size() : replicas.leastPartitionCount(name)) &&
           std::ranges::all_of(here, [&](std::int32_t number) {
               const std::optional<PartitionDir> partition = replicas.open({name, number});
               return partition && partition->logBytes() == 0 && glanceLogEnd(*partition) <= Offset{0} &&
                      partition->highWatermark <= Offset{0};
           });
}

void checkNeverCommitted(const TopicContext& topic, const Group& group, GroupFindings& findings)
{
    // Only consumers commit offsets, unlike Connect workers, and a partial read may have missed the commit. Joining and
    // leaving once takes two generations.
    if (group.everCommitted || group.removed || group.protocol != "consumer" || !group.read.complete ||
        group.generation <= 2) {
        return;
    }
    // With only empty topics there was nothing to commit, and nothing to skip. A list that has reached kMostSubscribed
    // may lack some topics.
    if (!group.subscribed.empty() && group.subscribed.size() < Group::kMostSubscribed &&
        std::ranges::all_of(group.subscribed,
                            [&](const std::string& name) { return neverHadRecords(topic.replicas, name); })) {
        return;
    }
    FindingDraft finding =
        topic.draft("group-never-committed", group.timesEmptied > 1 ? Severity::Degraded : Severity::Info);
    finding.fact("generation", group.generation);
    if (group.timesEmptied > 1) {
        finding.variant("restarted").fact("stops", group.timesEmptied);
    }
    findings.add(group, std::move(finding));
}

} // namespace

bool hasGrownTo(const TopicContext& topic, Offset offset)
{
    const std::optional<PartitionDir> now =
        topic.partition.frozen != nullptr ? topic.replicas.open(topic.key) : std::nullopt;
    return now && glanceLogEnd(*now) >= offset;
}

void checkGroupOffsets(const TopicContext& topic)
{
    GroupFindings findings;
    for (const auto& [group, at] : topic.positions) {
        // `exhausted` are the records that a share group gave up after several deliveries.
        if (!at->exhausted.empty()) {
            findings.add(*group, archivedRecords(topic, topic.key, *at));
        }
        if (at->offset.value < 0 || isDisposable(*group)) {
            continue;
        }

        // The checkpoint checks report a log that ends below its own high watermark.
        const Offset highWatermark = topic.partition.highWatermark.value_or(Offset{0});
        const bool isBeyondEnd =
            topic.end && at->reached() > std::max(*topic.end, highWatermark) && !hasGrownTo(topic, at->reached());
        const bool isShareGroup = group->type == "share"; // the broker moves it to the log start itself
        const bool standsInNewRecords = !isShareGroup && topic.end && at->reached() <= *topic.end &&
                                        truncatedSinceCommit(topic, *at) &&
                                        topic.check.gapCauses().givenUp.offsets.from(*topic.end).empty();
        if (isBeyondEnd || standsInNewRecords) {
            findings.add(*group,
                         isShareGroup ? shareGroupBeyondEnd(topic, *group, *at) : beyondEnd(topic, *group, *at));
        } else if (!isShareGroup && at->offset < topic.start && !isOfEarlierTopic(topic, *at)) {
            findings.add(*group, belowStart(topic, *group, *at));
        }
    }
    findings.report(topic.check);
}

void checkBlockedGroups(const TopicContext& topic, const std::vector<Finding>& found)
{
    GroupFindings findings;
    for (const Finding& damage : found) {
        const Segment* const segment = damage.segment ? topic.partition.segment(*damage.segment) : nullptr;
        if (!damage.has(Trait::CorruptLog) || damage.severity == Severity::Info || segment == nullptr ||
            damage.places.empty()) {
            continue;
        }

        // The offsets from `first` on and below `next` cannot be read.
        const Offset first = damage.places.front().offset.value_or(segment->base);
        const std::optional<TextArg> nextGood = damage.evidence.find("nextGoodOffset");
        const std::optional<Offset> next = nextGood ? Offset{nextGood->number} : segment->nextBase;
        // Consumers get past extra bytes at the end of a segment.
        if (!next || (!nextGood && *next == first)) {
            continue;
        }
        const std::vector<GroupPosition> stuck = groupsStuckAt(topic, {first, *next});
        for (const auto& [group, at] : stuck) {
            FindingDraft finding = topic.check.draft("group-blocked", Severity::Degraded, *segment);
            finding.fact("committedOffset", at->offset).fact("nextGoodOffset", *next);
            // With broken framing the broker cannot even find the next offset, so a reset would not help.
            if (damage.has(Trait::WrongCrc)) {
                finding.variant("skip").fact("lastSkipped", *next + -1);
                finding.phrase("command",
                               commandFact(topic.resetCommand(*group, "--to-offset " + std::to_string(next->value))));
                if (stuck.size() > 1 && group == stuck.front().group) {
                    finding.variant("skip-several").fact("otherGroups", namesOfGroups(std::span(stuck).subspan(1)));
                }
            }
            findings.add(*group, std::move(finding));
        }
    }
    addGroupsNearDamage(topic, found, findings);
    findings.report(topic.check);
}

void checkStoredGroups(const TopicContext& topic)
{
    // The first internal partition that was too large to read completely reports for all of them.
    const auto isPartial = [](const auto& source) { return !source.second.complete; };
    const auto partial = std::ranges::find_if(topic.groups.sources, isPartial);
    if (partial != topic.groups.sources.end() && partial->first == topic.key) {
        FindingDraft finding = topic.draft("groups-partly-read", Severity::Info);
        finding.count = static_cast<std::uint64_t>(std::ranges::count_if(topic.groups.sources, isPartial));
        topic.check.report(std::move(finding));
    }

    GroupFindings findings;
    for (const Group& group : topic.groups.groups) {
        if (group.source != topic.key || !group.read.intact || isDisposable(group)) {
            continue;
        }
        // The coordinator looks for this group in another partition (`movedTo`), so what is stored here has no effect.
        if (group.movedTo) {
            checkOrphaned(topic, group, findings);
            continue;
        }
        checkExpiry(topic, group, findings);
        checkNeverCommitted(topic, group, findings);

        // checkGroupOffsets() reports the archived records of the partitions that are here.
        for (const auto& [key, at] : group.offsets) {
            if (!at.exhausted.empty() && !topic.replicas.contains(key)) {
                findings.add(group, archivedRecords(topic, key, at));
            }
        }
    }
    findings.report(topic.check);
}

} // namespace core
