// tar, rsync, cp and the collector list a directory and then read its files one by one, while the broker goes on:
//
//   - It appends. The last .log file ends anywhere, and its indexes, the producer snapshots and the checkpoints are
//     ahead of it or behind it. If the listing overlaps a roll, or the copy was made in two passes, the same holds for
//     a segment that has a successor in the copy.
//   - Retention deletes the oldest segments. Any of their files can be absent, also behind an older one that was read
//     in time.
//   - The log cleaner replaces segments. The index of an old one can lie beside the .log file of the new one, and an
//     old segment can overlap the one that it was merged into.
//
// Nothing else changes. So a segment that was closed before the copy, and is neither compacted nor due, must be whole.
// Which of these changes a copy can show also depends on the order in which it was made (copy_order.h).
//
// Only the collector records when a copy began and ended. Otherwise the file times must do. They give a lower bound for
// the end, since rsync sets the times that it saw in its listing.

#include "core/diagnosis/offsets/copy_window.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/case/case.h"
#include "core/case/sent_files/collector_warnings.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// How long before its newest file a copy without a manifest is assumed to have begun, at most.
constexpr std::int64_t kLongestCopyMs = std::int64_t{6} * 60 * 60 * 1000;
/// Archives keep file times in whole seconds, and zip in steps of two.
constexpr std::int64_t kFileTimeStepMs = 2000;

/// How much longer than its file times show a copy is assumed to have lasted. The checkpoints alone are up to 5 seconds
/// old. The margin grows with the retention time, so that it spares most of any log.
std::int64_t marginOf(std::int64_t retentionMs)
{
    constexpr std::int64_t kLeastMs = 5000;
    constexpr std::int64_t kMostMs = std::int64_t{60} * 60 * 1000;
    return std::clamp(retentionMs / 4, kLeastMs, kMostMs);
}

TimestampMs newestLogTime(const PartitionDir& partition)
{
    TimestampMs newest{0};
    for (const Segment& segment : partition.segments) {
        newest = std::max(newest, TimestampMs{segment.log.mtimeMs});
    }
    return newest;
}

/// A running broker writes its checkpoints all the time. The other root files may have been edited since the copy.
TimestampMs newestCheckpointTime(const RootState& root)
{
    TimestampMs newest{0};
    for (const NamedFile& file : root.files) {
        if (file.name.kind == FileKind::ReplicationCheckpoint || file.name.kind == FileKind::RecoveryPointCheckpoint) {
            newest = std::max(newest, TimestampMs{file.entry.mtimeMs});
        }
    }
    return newest;
}

/// The log start offset by the traces of deletions. They show more than the segments if they were read later.
Offset logStartByTraces(const PartitionDir& partition, const CollectorManifest* manifest, bool isCompacted)
{
    Offset start = partition.logStartCheckpoint.value_or(Offset{});
    if (partition.leaderEpochs && !partition.leaderEpochs->entries.empty()) {
        start = std::max(start, partition.leaderEpochs->entries.front().startOffset);
    }
    if (isCompacted) { // the cleaner deletes the segments that it has replaced too, wherever they are in the log
        return start;
    }

    std::vector<Offset> deleted =
        manifest != nullptr ? vanishedSegments(*manifest, partition.dir) : std::vector<Offset>();
    std::set<Offset> present;
    for (const NamedFile& file : partition.files) {
        if (!isSegmentKind(file.name.kind) || !file.name.base) {
            continue;
        }
        if (file.name.state == FileState::Deleted) {
            deleted.push_back(*file.name.base);
        } else {
            present.insert(*file.name.base);
        }
    }
    const auto next = deleted.empty() ? present.end() : present.upper_bound(std::ranges::max(deleted));
    return next == present.end() ? start : std::max(start, *next);
}

/// When the segment with this base offset was closed, at the latest. A roll writes the producer snapshot that is named
/// after the new segment, whose other files are written later. Nothing if no file shows a later segment.
std::optional<std::int64_t> timeOfRoll(const PartitionDir& partition, Offset base)
{
    std::optional<std::pair<Offset, std::int64_t>> first; // the next base offset, and the time of its oldest file
    for (const NamedFile& file : partition.files) {
        const FileKind kind = file.name.kind;
        const bool showsSegment =
            kind == FileKind::Log || kind == FileKind::OffsetIndex || kind == FileKind::ProducerSnapshot;
        if (showsSegment && file.name.state == FileState::Live && file.name.base > base) {
            const std::pair own(*file.name.base, file.entry.mtimeMs);
            first = std::min(first.value_or(own), own);
        }
    }
    return first ? std::optional(first->second) : std::nullopt;
}

/// Whether the last .log file is of a segment that was closed before `moment`, although no later index is there. The
/// collector, which can leave out the later .log files, packs all indexes.
bool endsWithSegmentClosedBefore(const PartitionDir& partition, TimestampMs moment)
{
    const Segment& last = partition.segments.back();
    if (!last.index || !last.timeIndex) {
        return false;
    }
    const bool areIndexesOld = std::max(last.index->mtimeMs, last.timeIndex->mtimeMs) < moment.value - kFileTimeStepMs;
    const auto isLaterIndex = [&last](const NamedFile& file) {
        return isIndexKind(file.name.kind) && file.name.base > last.base;
    };
    if (!areIndexesOld || std::ranges::any_of(partition.files, isLaterIndex)) {
        return false;
    }
    const SegmentGlance glance = glanceSegment(partition, last);
    return glance.offsetZeroTail == 0 && glance.timeZeroTail == 0;
}

/// For a segment with trimmed indexes. Whether its .log file lacks records that the indexes name, although its file
/// time says that it had them. A file that was read before they were appended is older than they are.
bool hasLostIndexedRecords(const PartitionDir& partition, const Segment& segment)
{
    const TimeIndexView times(openFileOrEmpty(partition, segment.timeIndex), segment.base);
    if (times.slots() == 0) {
        return false;
    }
    const TimeEntry newest = times.at(times.slots() - 1);
    const std::optional<Offset> end = glanceSegmentEnd(partition, segment);
    if (end && *end > newest.offset) {
        return false;
    }
    if (TimestampMs{segment.log.mtimeMs} >= newest.timestamp) {
        return true;
    }

    // An archive rounds the file time down, often to before the newest record. An earlier record that the file lacks
    // can still tell, if it is older by more than a record takes from its producer to the log.
    constexpr std::int64_t kProduceDelayMs = 2000;
    const OffsetIndexView offsets(openFileOrEmpty(partition, segment.index), segment.base);
    Offset firstLacked = newest.offset;
    for (std::size_t i = offsets.slots(); i > 0 && std::cmp_greater_equal(offsets.at(i - 1).position, segment.log.size);
         --i) {
        firstLacked = offsets.at(i - 1).offset;
    }
    TimestampMs firstLackedTime = newest.timestamp;
    for (std::size_t i = times.slots(); i > 0 && times.at(i - 1).offset >= firstLacked; --i) {
        firstLackedTime = times.at(i - 1).timestamp;
    }
    return TimestampMs{segment.log.mtimeMs - kProduceDelayMs} > firstLackedTime;
}

bool knowsTopicSettings(const PartitionDir& partition, const Broker& broker)
{
    if (!partition.name) {
        return false;
    }
    const std::string& topic = partition.name->topic;
    const bool isInMetadata = broker.cluster != nullptr && broker.cluster->topicNamed(topic) != nullptr;
    const bool isDescribed = broker.settings.topics != nullptr && broker.settings.topics->contains(topic);
    return isInMetadata || isDescribed;
}

} // namespace

CopyWindow::CopyWindow(const PartitionDir& partition, const Broker& broker)
    : partition_(partition)
    , order_(partition, broker)
{
    // A partition dir without its log dir can be of a broker that stopped cleanly. That trims the active indexes.
    const bool hasActiveIndex = !partition.root->known && !partition.segments.empty();
    const bool mayHaveRun = partition.root->known || (hasActiveIndex && hasUntrimmedIndex(partition.segments.back()));
    isPossible_ =
        broker.source == BrokerSource::LiveCopy || (broker.source == BrokerSource::CrashedOrCopied && mayHaveRun);
    if (!isPossible_) {
        return;
    }

    const Settings settings = broker.settingsOf(partition);
    policy_ = cleanupPolicyOf(partition, settings);
    retentionBytes_ = givenNumber(settings, {"retention.bytes", "log.retention.bytes"}).value_or(-1);
    knowsSettings_ = knowsTopicSettings(partition, broker);
    deletedBelow_ = logStartByTraces(partition, broker.manifest.get(), policy_.everCompacted);

    lastWrite_ = newestLogTime(partition);
    copyEnd_ = std::max(lastWrite_, newestCheckpointTime(*partition.root));
    copyStart_ = TimestampMs{std::max(copyEnd_.value, kLongestCopyMs) - kLongestCopyMs};

    // A plain cp, days later, gives all files its own time. The controller writes to the metadata log twice a second,
    // so that still dates the copy.
    if (broker.cluster != nullptr && broker.cluster->lastTime) {
        const TimestampMs lastMetadata = std::clamp(*broker.cluster->lastTime, TimestampMs{0}, copyEnd_);
        copyEnd_ = std::min(copyEnd_, TimestampMs{lastMetadata.value + kLongestCopyMs});
    }
    if (const CollectorManifest* const manifest = broker.manifest.get()) {
        knowsCopyStart_ = manifest->started.has_value();
        copyStart_ = manifest->started.value_or(copyStart_);
        copyEnd_ = std::max(copyEnd_, manifest->finished.value_or(copyEnd_));
    }
}

bool CopyWindow::wasWritten(Offset base) const
{
    if (const Segment* const segment = partition_.segment(base); segment != nullptr && segment->nextBase) {
        return wasRolledDuringCopy(*segment);
    }

    if (partition_.segment(base) != nullptr && endsWithSegmentClosedBefore(partition_, copyStart_)) {
        return false;
    }

    // The last .log file need not be the active one: the collector packs all indexes, and only the segments asked for.
    const bool isBehindLogs = partition_.segments.empty() || base >= partition_.segments.back().base;
    const std::optional<std::int64_t> rolledMs = timeOfRoll(partition_, base);
    return isBehindLogs && (!rolledMs || *rolledMs >= copyStart_.value - kFileTimeStepMs);
}

bool CopyWindow::mayEndEarly(Offset base) const
{
    return order_.mayHaveReadTooEarly(base) && wasWritten(base);
}

bool CopyWindow::wasCleaned() const
{
    // The cleaner starts on a log when a roll has closed enough new records, and then rewrites all closed segments. The
    // last one of the copy can be among them. A pass can begin long before the copy.
    return policy_.compacts && copyStart_ - lastWrite_ <= kLongestCopyMs;
}

bool CopyWindow::wasDue(Offset base) const
{
    const auto next = std::ranges::upper_bound(partition_.segments, base, {}, &Segment::base);
    if (next == partition_.segments.end()) {
        return hasShortRetention() && partition_.segment(base) == nullptr;
    }
    return isDueUpTo({base, next->base});
}

bool CopyWindow::showsDeletedIndexes(FileKind kind) const
{
    // With a short retention, all indexes that a slow copy has listed can be gone before it reads them.
    const auto isOfKind = [kind](const NamedFile& file) {
        return file.name.kind == kind && file.name.state == FileState::Live;
    };
    if (partition_.logBytes() == 0 || hasShortRetention() || std::ranges::any_of(partition_.files, isOfKind)) {
        return false;
    }

    // All records can also have been written after the indexes were looked for. The collector looks for them first.
    // Other copies list a directory once, but a rolled segment may get its indexes only with its first record.
    const Segment& first = partition_.segments.front();
    const bool isNew = glanceSegment(partition_, first).firstTimestamp.value_or(copyStart_) >= copyStart_;
    const bool isOneRolledSegment = partition_.segments.size() == 1 && first.base > Offset{};
    return !(isNew && (knowsCopyStart_ || isOneRolledSegment));
}

bool CopyWindow::explainsShortLog() const
{
    if (order_.endByCheckpoints() == CopiedEnd::Lost) {
        return false;
    }
    if (partition_.segments.empty()) {
        return hasShortRetention();
    }
    if (endsWithSegmentClosedBefore(partition_, copyStart_)) {
        return false;
    }
    const Offset claimedEnd = std::max(partition_.highWatermark, partition_.recoveryPoint).value_or(Offset{});
    return claimedEnd <= partition_.segments.back().base ||
           claimedEnd - partition_.segments.back().base < kMostMissingOffsets;
}

bool CopyWindow::explainsGap(OffsetSpan gap) const
{
    if (wasDeleted(gap)) {
        return true;
    }
    if (partition_.segments.empty() || gap.from >= partition_.segments.back().base) {
        return explainsShortLog();
    }

    // The cleaner keeps the name of the first segment, so it leaves no gap before that.
    const Segment* const before = partition_.segmentOf(gap.from);
    if (before == nullptr) {
        return isDueUpTo(gap);
    }
    const bool reachesNextSegment = gap.to >= *before->nextBase;
    const bool wasCutShort = mayEndEarly(before->base) && wasCopiedBeforeItsEnd(*before, gap.from);
    return wasCleaned() || (reachesNextSegment && (wasCutShort || isDueUpTo(gap)));
}

void CopyWindow::explain(AccountRange& range) const
{
    if (isDamage(range.state) && explainsGap(range.offsets)) {
        const bool isBeginning = range.location == AccountRange::Location::Beginning;
        range = {.offsets = range.offsets,
                 .state = isBeginning ? OffsetState::Deleted : OffsetState::NotSent,
                 .location = range.location};
    }
}

/// For a segment that has a successor.
bool CopyWindow::wasRolledDuringCopy(const Segment& segment) const
{
    const Segment& next = *partition_.segment(*segment.nextBase);
    const std::int64_t rolledMs = timeOfRoll(partition_, segment.base).value_or(next.log.mtimeMs);
    if (rolledMs < copyStart_.value - kFileTimeStepMs) {
        return false;
    }
    if (hasUntrimmedIndex(segment)) {
        return true;
    }

    // The indexes were read after the roll, which trimmed them. A .log file that was read before it is older than they
    // are, and one that someone truncated later is newer than the rest of the log.
    const bool wasChangedLater = segment.log.mtimeMs - kFileTimeStepMs > std::max(rolledMs, next.log.mtimeMs);
    const bool isOlderThanIndex = segment.timeIndex && segment.log.mtimeMs < segment.timeIndex->mtimeMs;
    if (wasChangedLater || !(next.isActive() || isOlderThanIndex)) {
        return false;
    }

    // The indexes of a compacted log can be those of the segment that replaced this one, and then prove nothing.
    return wasCleaned() || !hasLostIndexedRecords(partition_, segment);
}

/// An index ends in zeros while its segment is active. So it does if it was trimmed while tar read it, since tar pads a
/// file that has shrunk.
bool CopyWindow::hasUntrimmedIndex(const Segment& segment) const
{
    const SegmentGlance glance = glanceSegment(partition_, segment);
    return glance.offsetZeroTail > 0 || glance.timeZeroTail > 0;
}

/// Tells a segment that lacks its own end from one whose successor is gone. Its indexes were read either while it was
/// active, or after the roll, which adds an entry for the newest record to the time index.
bool CopyWindow::wasCopiedBeforeItsEnd(const Segment& segment, Offset end) const
{
    if (hasUntrimmedIndex(segment)) {
        return true;
    }
    const TimeIndexView index(openFileOrEmpty(partition_, segment.timeIndex), segment.base);
    return index.slots() > 0 && index.at(index.slots() - 1).offset >= end;
}

/// Whether the segments that had these offsets may have been deleted during the copy, and so all before them.
bool CopyWindow::isDueUpTo(OffsetSpan gap) const
{
    if (wasDeleted(gap)) {
        return true;
    }
    if (!policy_.deletes) {
        return false;
    }

    // Kafka Streams deletes what it has processed, whatever the retention is.
    const bool isPurged = partition_.name && partition_.name->topic.ends_with("-repartition");
    if (isPurged || isDueBySettings(gap.to)) {
        return true;
    }

    // The copy may have lasted longer than the file times show. A deletion that overtook it has usually taken some
    // files of the earlier segments too, which someone who removes one segment does not.
    const bool isBeginning = gap.from <= partition_.segments.front().base;
    const bool mayBeDue = hasShortRetention() || !knowsSettings_;
    return mayBeDue && (isBeginning || lacksFilesBelow(gap.from));
}

/// Whether retention could delete the offsets below `end` by the end of the copy.
bool CopyWindow::isDueBySettings(Offset end) const
{
    const auto next = std::ranges::lower_bound(partition_.segments, end, {}, &Segment::base);
    if (next == partition_.segments.end()) {
        return false;
    }

    // No record below `end` is newer than the first one behind it.
    const TimestampMs newest = glanceSegment(partition_, *next).firstTimestamp.value_or(TimestampMs{next->log.mtimeMs});
    if (policy_.retentionMs >= 0 && copyEnd_ - newest >= policy_.retentionMs - marginOf(policy_.retentionMs)) {
        return true;
    }

    // The log has gone on growing at its rate after the last segment of the copy was read.
    double bytesBehind = 0;
    for (const Segment& segment : std::span(next, partition_.segments.end())) {
        bytesBehind += static_cast<double>(segment.log.size);
    }
    if (lastWrite_ > newest && copyEnd_ > lastWrite_) {
        bytesBehind *= static_cast<double>(copyEnd_ - newest) / static_cast<double>(lastWrite_ - newest);
    }
    return retentionBytes_ >= 0 && bytesBehind >= static_cast<double>(retentionBytes_);
}

/// Whether a segment that begins below this offset lacks its .log file or an index.
bool CopyWindow::lacksFilesBelow(Offset offset) const
{
    const auto lacksIndex = [offset](const Segment& segment) {
        return segment.base < offset && (!segment.index || !segment.timeIndex);
    };
    const auto isOrphan = [&](const NamedFile& file) {
        const bool isLiveIndex = isIndexKind(file.name.kind) && file.name.state == FileState::Live;
        return isLiveIndex && file.name.base && *file.name.base < offset &&
               partition_.segment(*file.name.base) == nullptr;
    };
    return std::ranges::any_of(partition_.segments, lacksIndex) || std::ranges::any_of(partition_.files, isOrphan);
}

bool CopyWindow::hasShortRetention() const
{
    const bool isShortByTime = policy_.retentionMs >= 0 && policy_.retentionMs <= kLongestCopyMs;
    const bool hasDeletedBefore = partition_.segments.empty() || partition_.segments.front().base > Offset{};
    const bool isShortBySize = retentionBytes_ >= 0 && hasDeletedBefore;
    return policy_.deletes && (isShortByTime || isShortBySize);
}

} // namespace core
