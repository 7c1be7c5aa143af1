#include "core/diagnosis/affected/affected_details.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/diagnosis/affected/corrupt_content.h"
#include "core/diagnosis/affected/known_groups.h"
#include "core/diagnosis/topics/group_findings.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

constexpr std::size_t kMostDetailedPartitions = 20;
constexpr std::size_t kMostGroupsOfEntry = 100;

std::vector<AffectedPartition*> worstPartitionsFirst(AffectedRecords& list)
{
    std::vector<AffectedPartition*> sorted;
    for (const AffectedPartition* const each : list.worstFirst()) {
        sorted.push_back(&list.partitions[static_cast<std::size_t>(each - list.partitions.data())]);
    }
    return sorted;
}

class WriteTimeReader {
public:
    WriteTimeReader(const PartitionEvidence& evidence, const Case& subject, const RunContext& context)
        : evidence_(evidence)
        , case_(subject)
        , context_(context)
    {
    }

    void date(AffectedEntry& entry)
    {
        std::vector<OffsetSpan> spans = entry.offsets.spans();
        if (spans.size() > kMostDatedRanges) {
            spans = {OffsetSpan{spans.front().from, spans.back().to}};
        }

        entry.written.clear();
        for (const OffsetSpan& span : spans) {
            const DatedSpan dated = timesOf(span, entry);
            // Producers can set any timestamp. Times that are out of order bound nothing.
            entry.written.push_back(!dated.last || dated.first <= dated.last ? dated : DatedSpan{span});
        }
    }

private:
    DatedSpan timesOf(OffsetSpan span, const AffectedEntry& entry)
    {
        DatedSpan dated{span};
        if (!isLost(entry.state) && entry.state != RecordState::Undecodable) {
            dated.first = timeFrom(span.from, entry);
            dated.last = timeOfLastIn(span, entry);
            dated.isOwn = dated.first && dated.last;
        }

        // An account has the times around its own damage. Otherwise the neighbours tell.
        for (const ReplicaAccount* const replica : evidence_.replicas) {
            const AccountRange* const first = replica->account.at(span.from);
            const AccountRange* const last = replica->account.at(span.to + -1);
            dated.first = !dated.first && first != nullptr ? first->writtenAfter : dated.first;
            dated.last = !dated.last && last != nullptr ? last->writtenBefore : dated.last;
        }
        dated.first = dated.first ? dated.first : timeOfLastIn({Offset{}, span.from}, entry);
        dated.last = dated.last ? dated.last : timeFrom(span.to, entry);
        dated.last = dated.last ? dated.last : timeOfLastIn(span, entry);
        return dated;
    }

    std::optional<TimestampMs> timeFrom(Offset offset, const AffectedEntry& entry)
    {
        const PartitionDir* const files = replicaWith(offset, entry);
        return files != nullptr ? timestampAt(*files, offset, context_) : std::nullopt;
    }

    std::optional<TimestampMs> timeOfLastIn(OffsetSpan span, const AffectedEntry& entry)
    {
        const PartitionDir* const files = replicaWith(span.to + -1, entry);
        return files != nullptr ? timeOfLastRecordIn(span, *files, context_) : std::nullopt;
    }

    /// Null if no replica can read this offset.
    const PartitionDir* replicaWith(Offset offset, const AffectedEntry& entry)
    {
        for (const ReplicaAccount* const replica : evidence_.replicas) {
            const AccountRange* const range = offset >= Offset{} ? replica->account.at(offset) : nullptr;
            const bool hasOtherRecords = entry.isOfDivergedLog && entry.offsetsOn(replica->logDir).empty();
            if (range == nullptr || !isInLogFile(*range) || hasOtherRecords) {
                continue;
            }
            if (!files_.contains(replica->logDir)) {
                files_.emplace(replica->logDir, evidence_.filesIn(case_, replica->logDir));
            }
            if (const Result<PartitionDir>& files = files_.at(replica->logDir)) {
                return &files.value();
            }
        }
        return nullptr;
    }

    const PartitionEvidence& evidence_;
    const Case& case_;
    const RunContext& context_;
    std::map<std::size_t, Result<PartitionDir>> files_; // by log dir
};

void dateEntries(AffectedPartition& partition, WriteTimeReader reader)
{
    // Lost records of several states lie side by side, and only the intact records around all of them have times.
    const auto isNewlyLost = [](const AffectedEntry& each) { return each.state < RecordState::GivenUp; };
    AffectedEntry lost;
    for (const AffectedEntry& entry : partition.entries) {
        lost.offsets = isNewlyLost(entry) ? lost.offsets | entry.offsets : lost.offsets;
    }
    reader.date(lost);

    for (AffectedEntry& entry : partition.entries) {
        if (isNewlyLost(entry)) {
            entry.written = lost.within(entry.offsets).written;
        } else {
            reader.date(entry);
        }
    }
}

/// A group between two ranges of an entry is both past one and before the other.
void addGroupsOfEntry(AffectedEntry& entry, std::span<const GroupPosition> positions)
{
    entry.groupsBefore.clear();
    entry.groupsPast.clear();
    std::vector<OffsetSpan> committed;
    for (const auto& [group, at] : positions) {
        if (group->removed || at->offset < Offset{} || entry.offsets.empty()) {
            continue;
        }
        if (at->offset < entry.offsets.spans().back().to && entry.groupsBefore.size() < kMostGroupsOfEntry) {
            entry.groupsBefore.push_back(escapeName(group->id));
            committed.push_back({at->offset, at->offset + 1});
        }
        if (at->offset >= entry.offsets.spans().front().to && !isDisposable(*group) &&
            entry.groupsPast.size() < kMostGroupsOfEntry) {
            entry.groupsPast.push_back(escapeName(group->id));
            committed.push_back({at->offset, at->offset + 1});
        }
    }
    entry.committed = OffsetSet(std::move(committed));
}

} // namespace

/// After compaction, the last offsets may have no record. So ever longer ends of the span are read until one has some.
std::optional<TimestampMs> timeOfLastRecordIn(OffsetSpan span, const PartitionDir& files, const RunContext& context)
{
    std::optional<TimestampMs> time;
    const auto note = [&](const BatchHeader&, const Record& record) {
        time = record.offset < span.to ? record.timestamp : time;
        return record.offset + 1 < span.to;
    };
    for (std::int64_t length = 0; !time && length < span.size();) {
        length = length < span.size() / 64 || length == 0 ? std::max<std::int64_t>(length * 64, 1) : span.size();
        readRecordRange(files, {.from = span.to + -length}, context, note);
    }
    return time >= TimestampMs{0} ? time : std::nullopt;
}

EvidenceByPartition evidenceOfList(const AffectedRecords& list, std::span<const Finding> findings,
                                   std::span<const ReplicaAccount> accounts)
{
    if (list.partitions.empty()) {
        return {};
    }
    EvidenceByPartition all = evidenceByPartition(
        findings, accounts, [&list](const std::string& name) { return list.find(name) != nullptr; });
    for (const AffectedPartition& partition : list.partitions) {
        all[partition.name].name = partition.name;
    }
    return all;
}

void examineCorruptRecords(AffectedRecords& list, const EvidenceByPartition& evidence, const Case& subject,
                           const RunContext& context)
{
    CorruptContentReader reader(subject, context);
    for (AffectedPartition* const partition : worstPartitionsFirst(list)) {
        reader.divideCorruptEntries(*partition, evidence.at(partition->name));
    }
}

void addTimesAndGroups(AffectedRecords& list, const EvidenceByPartition& evidence, const Case& subject,
                       const RunContext& context)
{
    std::vector<AffectedPartition*> worst = worstPartitionsFirst(list);
    worst.resize(std::min(worst.size(), kMostDetailedPartitions));

    struct Groups {
        std::shared_ptr<const GroupTable> table;
        GroupPositions positions; // points into `table`
    };
    std::map<std::string, Groups> byCluster;
    for (AffectedPartition* const partition : worst) {
        const PartitionEvidence& own = evidence.at(partition->name);
        dateEntries(*partition, WriteTimeReader(own, subject, context));

        const std::optional<PartitionKey> key = liveKeyOf(parsePartitionDirName(partition->name));
        if (own.replicas.empty() || !key) {
            continue;
        }
        const ReplicaAccount& replica =
            *std::ranges::max(own.replicas, {}, [](const ReplicaAccount* each) { return each->groups != nullptr; });
        const Broker& broker = subject.brokerOf(replica.logDir);
        Groups& groups = byCluster[broker.clusterId];
        if (groups.table == nullptr) {
            groups.table = replica.groups != nullptr
                               ? replica.groups
                               : std::make_shared<const GroupTable>(groupsKnownTo(subject, broker, context));
            groups.positions = positionsOf(*groups.table);
        }
        for (AffectedEntry& entry : partition->entries) {
            addGroupsOfEntry(entry, groups.positions[*key]);
        }
    }
}

} // namespace core
