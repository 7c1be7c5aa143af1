// Why a group gets fewer records than its owner expects, or the same ones again, although its offset is valid.
// checkGroupProgress() runs five checks for each group with an offset in one partition: why it lags, whether it went
// back, whether retention or compaction overtook it, and whether it has idle members. All results are notes.
//
// `at` is the group's committed offset with its history from __consumer_offsets, `topic` the partition with its log
// start and end offsets, and `found` what the check of its files has reported. The texts of a finding are in
// core/diagnosis/catalogue under its ID: fact() supplies their values, and variant() selects another wording.

#include <algorithm>

#include "core/diagnosis/topics/group_findings.h"

namespace core {

namespace {

constexpr std::int64_t kNoticedMs = 10'000; // a shorter wait is not worth a note

/// What follows the committed offset.
struct UnreadByGroup {
    // Of the first record with data, and of its batch.
    std::optional<Offset> first = {};
    TimestampMs time = {};
    std::uint64_t batchBytes = 0;
    bool transactional = false;

    bool onlyMarkers = false; // nothing but transaction markers follows
};

UnreadByGroup unreadFrom(const TopicContext& topic, Offset committed)
{
    UnreadByGroup unread;
    const RangeRead read = readRecordRange(topic.partition, {committed, topic.sampleBytes}, topic.run,
                                           [&](const BatchHeader& batch, const Record& record) {
                                               unread.transactional = batch.isTransactional();
                                               if (!batch.isControl()) {
                                                   unread.first = record.offset;
                                                   unread.time = record.timestamp;
                                                   unread.batchBytes = batch.size;
                                               }
                                               return !unread.first;
                                           });
    unread.onlyMarkers = !unread.first && unread.transactional && read.complete && read.intact;
    return unread;
}

/// Whether a transaction in progress begins at this offset. One that hangs does not count, since it is a problem of its
/// own.
bool startsOpenTransaction(const std::vector<Finding>& found, Offset offset)
{
    return std::ranges::any_of(found, [&](const Finding& each) {
        const std::optional<TextArg> stable = each.evidence.find("lastStableOffset");
        return each.has(Trait::OpenTransaction) && each.severity == Severity::Info && stable &&
               stable->number == offset.value;
    });
}

/// Returns the first reason that explains why the group stays at its offset although a record follows.
std::optional<FindingDraft> notAdvancing(const TopicContext& topic, const Group& group, const GroupOffset& at,
                                         const UnreadByGroup& unread, const std::vector<Finding>& found)
{
    // `reachedAt` is the time of the first commit of this offset, and `time` that of the latest.
    if (at.reachedAt.value < 0) {
        return std::nullopt;
    }
    const TimestampMs since = std::max(at.reachedAt, unread.time); // from then on it had something to read
    const std::int64_t waited = topic.check.now() - since;
    FindingDraft finding = topic.draft("group-not-advancing", Severity::Info);
    // The duration is rounded down to whole seconds.
    const auto lasting = [&finding](std::int64_t ms) { return finding.fact("time", ms / 1000 * 1000); };

    // read_committed consumers wait at the start of an open transaction.
    if (unread.transactional && waited >= kNoticedMs && startsOpenTransaction(found, *unread.first)) {
        return lasting(topic.check.now() - unread.time).variant("transaction");
    }

    // An old client cannot fetch a batch above its fetch size. Clients that commit a leader epoch (`fromConsumer`) are
    // new enough to get any batch, and to step over gaps.
    constexpr std::uint64_t kUsualFetchBytes = std::uint64_t{1} << 20;
    constexpr std::uint64_t kTimesAverageRecord = 100;
    if (unread.batchBytes > kUsualFetchBytes && !at.fromConsumer) {
        const std::uint64_t average = topic.partition.logBytes() / static_cast<std::uint64_t>(*topic.end - topic.start);
        if (unread.batchBytes > average * kTimesAverageRecord) {
            return finding.variant("large").fact("bytes", unread.batchBytes);
        }
    }

    // The group keeps rebalancing, and advances in no partition. Records that came after the commit leave open whether
    // it rebalanced while there was nothing to read.
    constexpr std::int64_t kFewestGenerations = 6; // joining and leaving once takes two
    const std::int64_t generations = group.generation - at.generation;
    const auto hasAdvancedSince = [&at](const auto& entry) {
        const auto& [partition, other] = entry;
        return other.generation > at.generation + kFewestGenerations / 2;
    };
    if (generations >= kFewestGenerations && at.generation > 0 && unread.time <= at.reachedAt &&
        std::ranges::none_of(group.offsets, hasAdvancedSince)) {
        return lasting(group.lastWrite - since).variant("rebalances").fact("rebalances", generations);
    }

    // Compaction has removed the committed offset, and some old clients get stuck at such a gap.
    if (topic.policy.compacts && !unread.transactional && unread.first > at.offset && group.members > 0U &&
        !at.fromConsumer && waited >= kNoticedMs) {
        return lasting(waited).variant("gap").fact("offset", *unread.first);
    }

    // The group commits the same offset again and again, as when it retries a record.
    constexpr std::int64_t kRetryingMs = 60'000;
    if (!unread.transactional && at.time - since >= kRetryingMs) {
        return lasting(at.time - since);
    }
    return std::nullopt;
}

void checkLag(const TopicContext& topic, const Group& group, const GroupOffset& at, const std::vector<Finding>& found,
              GroupFindings& findings)
{
    if (!topic.end || at.offset >= *topic.end) {
        return;
    }
    const UnreadByGroup unread = unreadFrom(topic, at.offset);
    std::optional<FindingDraft> finding = unread.first ? notAdvancing(topic, group, at, unread, found) : std::nullopt;
    if (unread.onlyMarkers) {
        finding = topic.draft("group-lag-is-markers", Severity::Info);
    } else if (!finding && &at == topic.furthestBehind) {
        // Plain lag is reported only for the position that is furthest behind in the log dir.
        finding = topic.draft("group-lag", Severity::Info).fact("committedAt", at.reachedAt);
        if (group.members == 0U) {
            finding->variant("stopped");
        }
    }
    if (finding) {
        findings.add(group, finding->fact("committedOffset", at.offset).fact("lag", *topic.end - at.offset));
    }
}

void checkRewind(const TopicContext& topic, const Group& group, const GroupOffset& at, GroupFindings& findings)
{
    constexpr std::int64_t kRecentMs = 86'400'000;
    // An offset beyond the end belongs to an earlier log.
    if (!at.rewind || at.rewind->from > topic.end || topic.check.now() - at.rewind->time > kRecentMs) {
        return;
    }
    FindingDraft finding = topic.draft("group-went-back", Severity::Info);
    finding.fact("offset", at.rewind->from).fact("committedOffset", at.rewind->to).fact("committedAt", at.rewind->time);
    // The group was empty then, as it must be for a reset of its offsets.
    if (!at.rewind->byMember) {
        finding.variant("from-outside");
    }
    findings.add(group, std::move(finding));
}

void checkResetToEnd(const TopicContext& topic, const Group& group, const GroupOffset& at, GroupFindings& findings)
{
    const std::optional<GroupOffset::Jump> jump = resetToLogEnd(group, at, topic.partition, topic.start, topic.run);
    if (!jump) {
        return;
    }
    FindingDraft finding = topic.draft("group-skipped-to-end", Severity::Info);
    finding.fact("offset", jump->from).fact("committedOffset", jump->to).fact("committedAt", jump->time);
    finding.fact("logStart", topic.start).fact("records", jump->to - topic.start);
    findings.add(group, std::move(finding));
}

/// The group is still in the compacted part of the log, or its last commit took it through that part.
void checkBehindCleaner(const TopicContext& topic, const Group& group, const GroupOffset& at, GroupFindings& findings)
{
    constexpr std::int64_t kFewestRemoved = 100;
    const Offset cleaned = topic.partition.cleanerPoint.value_or(Offset{0});
    const Offset from = at.offset < cleaned ? at.offset : at.previous;
    if (!topic.policy.compacts || group.resetsToEarliest() || from < topic.start || cleaned - from < kFewestRemoved) {
        return;
    }

    // Counts the records that are left between there and the cleaner checkpoint. The other offsets were removed.
    std::int64_t kept = 0;
    Offset reached = from;
    const RangeRead read = readRecordRange(topic.partition, {from, topic.sampleBytes}, topic.run,
                                           [&](const BatchHeader&, const Record& record) {
                                               reached = std::min(record.offset + 1, cleaned);
                                               kept += record.offset < cleaned ? 1 : 0;
                                               return record.offset < cleaned;
                                           });
    if (const std::int64_t removed = reached - from - kept; read.intact && removed >= std::max(kFewestRemoved, kept)) {
        FindingDraft finding = topic.draft("group-behind-cleaner", Severity::Info);
        findings.add(group, finding.fact("committedOffset", from).fact("offset", reached).fact("removed", removed));
    }
}

/// Reports a group that reads only this topic and has more members than the topic has partitions. Its first partition
/// speaks for all.
void checkIdleMembers(const TopicContext& topic, const Group& group, GroupFindings& findings)
{
    // An unknown number of members compares as less, so it returns too.
    if (group.members <= group.offsets.size()) {
        return;
    }
    // The offsets are ordered by topic and partition, so the first and the last show whether there is only one topic.
    const PartitionKey& firstRead = group.offsets.begin()->first;
    const PartitionKey& lastRead = group.offsets.rbegin()->first;
    if (firstRead != topic.key || lastRead.topic != topic.key.topic) {
        return;
    }

    const std::size_t partitions = topic.partitionCount();
    if (group.offsets.size() == partitions) {
        FindingDraft finding = topic.draft("group-idle-members", Severity::Info);
        findings.add(group, finding.fact("topic", escapeName(topic.key.topic))
                                .fact("members", *group.members)
                                .fact("partitions", partitions));
    }
}

bool isProgressChecked(const Group& group, const GroupOffset& at)
{
    return group.type != "share" && at.offset.value >= 0 && !isDisposable(group);
}

} // namespace

const GroupOffset* furthestBehind(const GroupPositions& positions, const OffsetCheckpoint& highWatermarks)
{
    constexpr std::int64_t kLargestUnreportedLag = 99;
    std::int64_t largest = kLargestUnreportedLag;
    const GroupOffset* furthest = nullptr;
    for (const auto& [key, stored] : positions) {
        const std::optional<Offset> end = highWatermarks.find(key.topic, key.partition);
        for (const auto& [group, at] : stored) {
            if (isProgressChecked(*group, *at) && end > at->offset && *end - at->offset > largest) {
                largest = *end - at->offset;
                furthest = at;
            }
        }
    }
    return furthest;
}

void checkGroupProgress(const TopicContext& topic, const std::vector<Finding>& found)
{
    constexpr std::size_t kMostGroups = 100; // each reads some records
    GroupFindings findings;
    for (const auto& [group, at] : topic.positions.first(std::min(topic.positions.size(), kMostGroups))) {
        if (isProgressChecked(*group, *at) && at->offset >= topic.start && !isOfEarlierTopic(topic, *at)) {
            checkLag(topic, *group, *at, found, findings);
            checkRewind(topic, *group, *at, findings);
            checkResetToEnd(topic, *group, *at, findings);
            checkBehindCleaner(topic, *group, *at, findings);
            checkIdleMembers(topic, *group, findings);
        }
    }
    findings.report(topic.check);
}

} // namespace core
