#include "core/offsets/partial_copy.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/listed_files.h"
#include "core/offsets/make_account.h"
#include "core/offsets/witnesses.h"

namespace core {

namespace {

constexpr std::uint64_t kUnknownLogSize = INT32_MAX; // the most that a segment can have

Segment listedSegment(const PartitionDir& partition, Offset base, std::optional<std::uint64_t> size)
{
    const auto sent = [&](std::string_view suffix) {
        const std::string name = segmentFileName(base, suffix);
        const auto file = std::ranges::lower_bound(
            partition.files, name, {}, [](const NamedFile& each) -> const std::string& { return each.entry.name; });
        return file != partition.files.end() && file->entry.name == name ? std::optional(file->entry) : std::nullopt;
    };
    return {.base = base,
            .log = {.name = segmentFileName(base, ".log"), .size = size.value_or(kUnknownLogSize)},
            .index = sent(".index"),
            .timeIndex = sent(".timeindex"),
            .txnIndex = sent(".txnindex"),
            .snapshot = sent(".snapshot")};
}

} // namespace

std::vector<Segment> unsentSegments(const Case& subject, std::size_t logDir, const PartitionDir& partition)
{
    const PartitionOnBroker* const listed = listedPartition(subject, logDir, partition.dir);
    if (listed == nullptr || partition.dir == kClusterMetadataDir) {
        return {};
    }
    std::map<Offset, std::optional<std::uint64_t>> logs = listed->logs;
    // The broker can have appended to a file or rolled it since, so only a shorter one is incomplete.
    std::erase_if(logs, [&partition](const auto& each) {
        const Segment* const sent = partition.segment(each.first);
        return sent != nullptr && sent->log.size >= each.second.value_or(0);
    });
    // A list that lacks files of the copy is older or cut off, and proves the absence of nothing.
    const bool complete =
        !listed->hasOddLogs && listed->otherFiles + partition.segments.size() >= partition.files.size();
    if (!complete && (!logs.empty() || partition.segments.empty())) {
        for (const Witness& orphan : orphansOf(partition)) {
            if (orphan.kind != Witness::Kind::Snapshot) {
                logs.try_emplace(orphan.offset);
            }
        }
    }
    std::vector<Segment> unsent;
    unsent.reserve(logs.size());
    for (const auto& [base, size] : logs) {
        unsent.push_back(listedSegment(partition, base, size));
    }
    return unsent;
}

bool lacksSegments(const Case& subject, std::size_t logDir, const std::string& dir)
{
    if (listedPartition(subject, logDir, dir) == nullptr) {
        return false;
    }
    const Result<PartitionDir> partition =
        glancePartition(subject.logDirs()[logDir].directory, dir, std::make_shared<const RootState>());
    return partition && !unsentSegments(subject, logDir, partition.value()).empty();
}

PartitionDir withUnsent(PartitionDir partition, const std::vector<Segment>& unsent)
{
    std::vector<Segment> all;
    std::ranges::set_union(unsent, partition.segments, std::back_inserter(all), {}, &Segment::base, &Segment::base);
    for (std::size_t i = 0; i < all.size(); ++i) {
        all[i].nextBase = i + 1 < all.size() ? std::optional(all[i + 1].base) : std::nullopt;
    }
    partition.segments = std::move(all);
    return partition;
}

Account accountOfPartialCopy(const PartitionDir& partition, Circumstances known, bool reads, const RunContext& context)
{
    const PartitionDir whole = withUnsent(partition, known.unsent);
    std::vector<Witness> lost = orphansOf(whole);
    // The cleaner joins segments, and a crash can leave their indexes behind.
    std::erase_if(lost, [&known](const Witness& each) {
        return each.kind == Witness::Kind::Snapshot || known.compacted() == Tri::Yes;
    });
    OffsetTally tally;
    std::vector<OffsetSpan> unsent;
    for (const Segment& segment : whole.segments) {
        const bool sent = !std::ranges::binary_search(known.unsent, segment.base, {}, &Segment::base);
        if (sent && reads) {
            tallyBatches(tally, whole, segment, context);
            continue;
        }
        Offset end = segment.nextBase.value_or(std::max(checkpointedEnd(whole), segment.base + 1));
        const auto next = std::ranges::upper_bound(lost, segment.base, {}, &Witness::offset);
        const bool endsEarly = next != lost.end() && next->offset < end && indexedEnd(whole, segment) <= next->offset;
        end = endsEarly ? next->offset : end;
        if (segment.log.size > 0) {
            tally.addUnread(segment, end);
        }
        if (!sent) {
            unsent.push_back({segment.base, end});
        }
        // Unless the broker has stopped, it has written on since the list was made.
        known.notSent = !sent && segment.isActive() && !endsEarly &&
                        (segment.log.size > 0 || known.run != Circumstances::Run::Closed);
    }
    Account account = accountOf(whole, tally, known, context);
    for (const OffsetSet all(std::move(unsent)); const OffsetSpan span : all.spans()) {
        for (AccountRange* const range : account.cutOut({span.from, std::min(span.to, account.end())})) {
            range->state = range->state == OffsetState::Present ? OffsetState::NotSent : range->state;
        }
    }
    // A renamed file may have the offsets that seem to be missing. Its name lies within the range of another segment.
    const auto overlapsNext = [&whole](const Segment& each) {
        return each.nextBase && indexedEnd(whole, each) > *each.nextBase;
    };
    if (account.count(OffsetState::Missing) > 0 && std::ranges::any_of(whole.segments, overlapsNext)) {
        for (AccountRange& range : account.ranges) {
            range.state = range.state == OffsetState::Missing ? OffsetState::NotSent : range.state;
        }
    }
    return account;
}

} // namespace core
