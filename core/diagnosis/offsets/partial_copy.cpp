// The account of a partial copy is made in three steps:
//   1. The segments that only the file list shows are added to the partition, as if they were there but unread.
//   2. The usual account is made of that whole partition, so that it finds what the broker lacks too.
//   3. The offsets of the added segments change from "present" to "not sent".

#include "core/diagnosis/offsets/partial_copy.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/case/listed_files.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/offsets/copy_order.h"
#include "core/diagnosis/offsets/copy_window.h"
#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/offsets/tally_segments.h"
#include "core/diagnosis/offsets/witnesses.h"

namespace core {

namespace {

/// A segment whose .log file is only on the broker, with those of its other files that the copy has.
Segment listedSegment(const PartitionDir& partition, Offset base, std::optional<std::uint64_t> size)
{
    const auto sentFile = [&](std::string_view suffix) {
        const std::string name = segmentFileName(base, suffix);
        const auto file = std::ranges::lower_bound(
            partition.files, name, {}, [](const NamedFile& each) -> const std::string& { return each.entry.name; });
        return file != partition.files.end() && file->entry.name == name ? std::optional(file->entry) : std::nullopt;
    };
    return {.base = base,
            .log = {.name = segmentFileName(base, ".log"), .size = size.value_or(kUnknownLogSize)},
            .index = sentFile(".index"),
            .timeIndex = sentFile(".timeindex"),
            .txnIndex = sentFile(".txnindex"),
            .snapshot = sentFile(".snapshot")};
}

/// The indexes without a .log file. Snapshots are left out, because a clean shutdown also leaves one at an
/// offset where no segment starts.
std::vector<Witness> orphanIndexesOf(const PartitionDir& partition)
{
    std::vector<Witness> orphans = orphansOf(partition);
    std::erase_if(orphans, [](const Witness& each) { return each.kind == Witness::Kind::Snapshot; });
    return orphans;
}

/// Where a lost segment begins that follows `segment` before the offset `limit`. `lostIndexes` are the indexes whose
/// .log file the broker lacks too.
std::optional<Offset> lostSegmentAfter(const PartitionDir& whole, const Segment& segment, Offset limit,
                                       const std::vector<Witness>& lostIndexes)
{
    const auto next = std::ranges::upper_bound(lostIndexes, segment.base, {}, &Witness::offset);
    if (next == lostIndexes.end() || next->offset >= limit) {
        return std::nullopt;
    }
    // If the segment's own indexes reach further, it has those offsets itself.
    return indexedEnd(whole, segment) <= next->offset ? std::optional(next->offset) : std::nullopt;
}

void markAsNotSent(Account& account, const OffsetSet& unsent)
{
    for (const OffsetSpan span : unsent.spans()) {
        for (AccountRange* const range : account.cutOut({span.from, std::min(span.to, account.end())})) {
            if (range->state == OffsetState::Present) {
                range->state = OffsetState::NotSent;
            }
        }
    }
}

/// Someone may have renamed a .log file on the broker to another offset. That file may have the offsets that seem to be
/// missing, and without its batches nobody can tell. The sign of such a file is a name that lies among the indexed
/// offsets of the segment before it. Its true place can be anywhere in the log, so every loss is withdrawn.
void withdrawLossesIfRenamed(Account& account, const PartitionDir& whole)
{
    const auto overlapsNext = [&whole](const Segment& each) {
        return each.nextBase && indexedEnd(whole, each) > *each.nextBase;
    };
    if (account.count(OffsetState::Missing) <= 0 || std::ranges::none_of(whole.segments, overlapsNext)) {
        return;
    }
    for (AccountRange& range : account.ranges) {
        if (range.state == OffsetState::Missing) {
            range.state = OffsetState::NotSent;
        }
    }
}

/// Whether the collector was asked for the whole partition, and only missed this segment because the running broker
/// created, deleted or cleaned it. Asking for the partition again would end the same way.
bool changedWhileCollected(const Broker& broker, const PartitionDir& partition, Offset base)
{
    const bool wasAdded = broker.manifest != nullptr && std::ranges::count(broker.manifest->added, partition.dir) > 0;
    if (!wasAdded || broker.source != BrokerSource::LiveCopy || partition.segments.empty()) {
        return false;
    }
    if (base > partition.segments.back().base) {
        return CopyOrder(partition, broker).mayHaveMissedLaterSegment(base);
    }
    const CopyWindow window(partition, broker);
    return window.wasCleaned() || window.wasDue(base);
}

/// The sizes of .log files by their base offsets. Nothing where no list gives one.
using LogSizes = std::map<Offset, std::optional<std::uint64_t>>;

/// The segments that the file list shows to be left out.
LogSizes unsentByFileList(const Case& openedCase, std::size_t logDir, const PartitionDir& partition)
{
    const PartitionOnBroker* const listed = listedPartition(openedCase, logDir, partition.dir);
    if (listed == nullptr) {
        return {};
    }

    // The broker can have appended to a file or rolled it since the list was made, so only a shorter one is incomplete.
    LogSizes unsentSizes;
    for (const auto& [base, listedSize] : listed->logs) {
        const Segment* const sent = partition.segment(base);
        if (sent == nullptr || sent->log.size < listedSize.value_or(0)) {
            unsentSizes.emplace(base, listedSize);
        }
    }

    const auto changedMeanwhile = [&](const auto& unsent) {
        return changedWhileCollected(openedCase.brokerOf(logDir), partition, unsent.first);
    };
    if (!unsentSizes.empty() && std::ranges::all_of(unsentSizes, changedMeanwhile) &&
        !isLogUncollected(openedCase, logDir, partition.dir)) {
        return {};
    }

    // A list with fewer other files than the copy is older or cut off, and proves the absence of nothing. Nor does a
    // list with odd names such as 5-old.log or .log.gz, which may hold any segment. If the copy leaves out .log files
    // at all, each index is then taken to have one on the broker.
    // (`otherFiles` counts the listed files that are no segment's .log file, whereas `files` includes those.)
    const bool listsAllOtherFiles = listed->otherFiles + partition.segments.size() >= partition.files.size();
    const bool listIsComplete = !listed->hasOddLogs && listsAllOtherFiles;
    const bool leavesOutLogs = !unsentSizes.empty() || partition.segments.empty();
    if (!listIsComplete && leavesOutLogs) {
        for (const Witness& index : orphanIndexesOf(partition)) {
            unsentSizes.try_emplace(index.offset);
        }
    }
    return unsentSizes;
}

} // namespace

std::vector<Segment> unsentSegments(const Case& openedCase, std::size_t logDir, const PartitionDir& partition)
{
    // The metadata log is never treated as a partial copy. It is either judged by the files at hand, or counts as not
    // sent at all (isLogNotSent()).
    if (partition.dir == kClusterMetadataDir) {
        return {};
    }

    LogSizes unsentSizes = unsentByFileList(openedCase, logDir, partition);
    for (const FileName& file : falselyLinkedFiles(openedCase, logDir, partition.dir)) {
        if (file.kind == FileKind::Log && file.base) {
            unsentSizes.try_emplace(*file.base);
        }
    }

    std::vector<Segment> unsent;
    unsent.reserve(unsentSizes.size());
    for (const auto& [base, size] : unsentSizes) {
        unsent.push_back(listedSegment(partition, base, size));
    }
    return unsent;
}

bool lacksSegments(const Case& openedCase, std::size_t logDir, const std::string& dir)
{
    if (openedCase.logDirs()[logDir].isCutOff || isLogNotSent(openedCase, logDir, dir) ||
        isLogUncollected(openedCase, logDir, dir)) {
        return true;
    }
    if (listedPartition(openedCase, logDir, dir) == nullptr && falselyLinkedFiles(openedCase, logDir, dir).empty()) {
        return false;
    }

    const Result<PartitionDir> partition =
        glancePartition(openedCase.logDirs()[logDir].directory, dir, std::make_shared<const RootState>());
    if (!partition) {
        return isPartitionDirNotSent(openedCase, openedCase.brokerOf(logDir), dir);
    }
    return !unsentSegments(openedCase, logDir, partition.value()).empty();
}

std::vector<Segment> segmentsOfOrphanIndexes(const PartitionDir& partition)
{
    std::set<Offset> bases;
    for (const Witness& index : orphanIndexesOf(partition)) {
        bases.insert(index.offset);
    }

    std::vector<Segment> segments;
    std::ranges::transform(bases, std::back_inserter(segments),
                           [&partition](Offset base) { return listedSegment(partition, base, std::nullopt); });
    return segments;
}

PartitionDir withUnsent(PartitionDir partition, const std::vector<Segment>& unsent)
{
    // A file that was sent in part is in both lists, and the union takes it from the first.
    std::vector<Segment> all;
    std::ranges::set_union(unsent, partition.segments, std::back_inserter(all), {}, &Segment::base, &Segment::base);
    for (std::size_t i = 0; i < all.size(); ++i) {
        all[i].nextBase = i + 1 < all.size() ? std::optional(all[i + 1].base) : std::nullopt;
    }
    partition.segments = std::move(all);
    return partition;
}

Account accountOfPartialCopy(const PartitionDir& partition, GapCauses causes, bool readsSentSegments,
                             const RunContext& context)
{
    const PartitionDir whole = withUnsent(partition, causes.unsent);
    // The cleaner joins segments, and a crash can leave their indexes behind. So in a compacted log, an index
    // without its .log file proves no loss.
    const std::vector<Witness> lostIndexes =
        causes.compacted() == Tri::Yes ? std::vector<Witness>() : orphanIndexesOf(whole);

    OffsetTally tally;
    std::vector<OffsetSpan> unsent;
    for (const Segment& segment : whole.segments) {
        const bool sent = !std::ranges::binary_search(causes.unsent, segment.base, {}, &Segment::base);
        if (sent && readsSentSegments) {
            tallyBatches(tally, whole, segment, context);
            continue;
        }

        // A segment that is not read is taken to have all offsets up to the next one, which can be a lost one.
        // The active segment reaches as far as the checkpoints say, and is given at least one offset.
        const Offset limit = segment.nextBase.value_or(std::max(checkpointedEnd(whole), segment.base + 1));
        const std::optional<Offset> lostSegment = lostSegmentAfter(whole, segment, limit, lostIndexes);
        const Offset end = lostSegment.value_or(limit);
        if (segment.log.size > 0) {
            tally.addUnread(segment, end);
        }
        if (!sent) {
            unsent.push_back({segment.base, end});
        }

        // `causes.notSent` tells accountOf() that the end of the log was not sent, so that checkpoints beyond the last
        // batch show no loss. Each unread segment overwrites it, but only the active one, which comes last, can make it
        // true. Even if the list shows that segment empty, a broker that has not stopped may have written on since.
        const bool hasEndOfLog = segment.isActive() && !lostSegment;
        const bool mayHaveBatches = segment.log.size > 0 || causes.brokerStop != BrokerStop::Clean;
        causes.notSent = !sent && hasEndOfLog && mayHaveBatches;
    }

    Account account = accountOf(whole, tally, causes, context);
    markAsNotSent(account, OffsetSet(std::move(unsent)));
    withdrawLossesIfRenamed(account, whole);
    return account;
}

} // namespace core
