// A log can become shorter under the collector in three ways, and each leaves a trace:
//   - A follower truncates it, or its topic is created anew. The .log file is then newer than the checkpoints.
//   - Retention or the log cleaner removes its last segment after a roll. The manifest then has a warning.
//   - The log cleaner rewrites that segment after a roll, which has trimmed its indexes.
// Without such a trace, a checkpoint beyond the end of the log proves a loss. An index proves less, because a
// truncation leaves the removed entries in the file until new ones overwrite them, however long ago it was.

#include "core/diagnosis/offsets/copy_order.h"

#include <algorithm>
#include <utility>

#include "core/case/case.h"
#include "core/case/sent_files/collector_warnings.h"
#include "core/case/server_log/log_story.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

/// The manifest and tar both keep whole seconds.
constexpr std::int64_t kCollectorTimeStepMs = 2000;

bool doesIndexPointBeyondLog(const PartitionDir& partition, const Segment& segment)
{
    const OffsetIndexView index(openFileOrEmpty(partition, segment.index), segment.base);
    const std::size_t entries = index.entries();
    if (entries == 0) {
        return false;
    }
    // The first entry of an empty index reads as position 0.
    const std::int32_t position = index.at(entries - 1).position;
    return position > 0 && std::cmp_greater_equal(position, segment.log.size);
}

/// An empty .log file that was read before its first record is no newer than its index, in whatever order they were
/// copied. The file times cannot tell a follower's truncation from a loss.
bool wasEmptiedAfterIndexing(const PartitionDir& partition, const Segment& segment)
{
    return segment.log.size == 0 && segment.index &&
           segment.log.mtimeMs - kCollectorTimeStepMs > segment.index->mtimeMs &&
           doesIndexPointBeyondLog(partition, segment);
}

bool hasLoggedTruncation(const LogStory& story, const std::string& dir)
{
    return std::ranges::any_of(story.matches, [&dir](const LogMatch& match) {
        const bool mayNamePartition = match.morePlaces || std::ranges::count(match.places, dir, &LogPlace::dir) > 0;
        return match.last.values.numbers.find(Quantity::TruncatedTo) && mayNamePartition;
    });
}

} // namespace

CopyOrder::CopyOrder(const PartitionDir& partition, const Broker& broker)
    : partition_(partition)
    , broker_(broker)
{
    if (broker.manifest != nullptr && broker.manifest->started && broker.manifest->finished) {
        manifest_ = broker.manifest.get();
    }
}

CopiedEnd CopyOrder::endByCheckpoints() const
{
    if (!showsEndOfLog()) {
        return CopiedEnd::Plausible;
    }

    const std::optional<Offset> end = partition_.segments.empty() ? Offset{} : glanceLogEnd(partition_);
    if (!end || checkpointedOffset() <= *end || hasLaterSegmentVanished()) {
        return CopiedEnd::Plausible;
    }
    if (partition_.segments.empty()) {
        return CopiedEnd::Lost; // a log has an active segment at all times
    }

    // However the last segment at hand was cleaned, that does not explain the absence of a checkpointed one after it.
    const std::optional<Offset> laterSegment = firstLaterIndex();
    const bool lacksWholeSegment = laterSegment && *laterSegment < checkpointedOffset();
    const bool mayHaveShrunk =
        hasChangedSinceCheckpoints(partition_.segments.back()) || (!lacksWholeSegment && mayHaveBeenCleaned());
    return mayHaveShrunk ? CopiedEnd::Doubtful : CopiedEnd::Lost;
}

CopiedEnd CopyOrder::endByAllFiles(const LogStory* story) const
{
    if (manifest_ == nullptr && !partition_.segments.empty() &&
        wasEmptiedAfterIndexing(partition_, partition_.segments.back())) {
        return CopiedEnd::Doubtful;
    }

    const CopiedEnd byCheckpoints = endByCheckpoints();
    if (byCheckpoints != CopiedEnd::Plausible || !showsEndOfLog() || partition_.segments.empty()) {
        return byCheckpoints;
    }

    const Segment& last = partition_.segments.back();
    if (!doesIndexPointBeyondLog(partition_, last) || hasLaterSegmentVanished() || mayHaveBeenCleaned()) {
        return CopiedEnd::Plausible;
    }
    const bool isCompacted = cleanupPolicyOf(partition_, broker_.settingsOf(partition_)).everCompacted;
    const bool isProven = last.log.size == 0 && !isCompacted && !isTruncationInSight(story);
    return isProven ? CopiedEnd::Lost : CopiedEnd::Doubtful;
}

bool CopyOrder::mayHaveReadTooEarly(Offset base) const
{
    const Segment* const segment = partition_.segment(base);
    if (manifest_ == nullptr || segment == nullptr) {
        return true;
    }
    // A segment whose successor was among the names was closed before the first .log file was read.
    return segment->isActive() && segment->log.mtimeMs >= manifest_->started->value - kCollectorTimeStepMs;
}

bool CopyOrder::mayHaveMissedLaterSegment(Offset base) const
{
    return manifest_ == nullptr || base >= checkpointedOffset() || hasLaterSegmentVanished();
}

bool CopyOrder::isListedTooShort(const Segment& active) const
{
    if (manifest_ == nullptr) {
        return false;
    }
    const bool lacksCheckpointedRecords = active.log.size == 0 && checkpointedOffset() > active.base;
    if (!lacksCheckpointedRecords && !doesIndexPointBeyondLog(partition_, active)) {
        return false;
    }
    // The list lacks a file that vanished, so an earlier segment may only seem to be the active one.
    const auto isLater = [&active](Offset base) { return base > active.base; };
    return std::ranges::none_of(vanishedSegments(*manifest_, partition_.dir), isLater);
}

/// Whether the order is known, and the last .log file at hand is the last that the broker had. The collector packs the
/// indexes of all segments, also if it was asked for only one.
bool CopyOrder::showsEndOfLog() const
{
    if (manifest_ == nullptr) {
        return false;
    }
    const bool wasAddedWhole = std::ranges::count(manifest_->added, partition_.dir) > 0;
    return wasAddedWhole || (!partition_.segments.empty() && !firstLaterIndex());
}

/// Producer snapshots do not count, since they can be of segments that were rolled after the names were taken.
Offset CopyOrder::checkpointedOffset() const
{
    return std::max(partition_.highWatermark, partition_.recoveryPoint).value_or(Offset{});
}

/// The base offset of the first index after the last .log file. There must be such a file.
std::optional<Offset> CopyOrder::firstLaterIndex() const
{
    const auto later = std::ranges::find_if(partition_.files, [this](const NamedFile& file) {
        return isIndexKind(file.name.kind) && file.name.state == FileState::Live &&
               file.name.base > partition_.segments.back().base;
    });
    return later == partition_.files.end() ? std::nullopt : later->name.base;
}

bool CopyOrder::hasLaterSegmentVanished() const
{
    return std::ranges::any_of(vanishedSegments(*manifest_, partition_.dir), [this](Offset base) {
        return partition_.segments.empty() || base > partition_.segments.back().base;
    });
}

bool CopyOrder::hasChangedSinceCheckpoints(const Segment& segment) const
{
    // The collector waits until the broker has rewritten its high watermarks, so that file dates the first step.
    std::int64_t checkpointsMs = manifest_->started->value - kCollectorTimeStepMs;
    for (const NamedFile& file : partition_.root->files) {
        if (file.name.kind == FileKind::ReplicationCheckpoint && file.name.state == FileState::Live) {
            checkpointsMs = std::max(checkpointsMs, file.entry.mtimeMs);
        }
    }
    // A later time is not the broker's, but that of unpacking.
    const std::int64_t finishedMs = manifest_->finished->value + kCollectorTimeStepMs;
    return segment.log.mtimeMs > checkpointsMs && segment.log.mtimeMs <= finishedMs;
}

/// For the last segment at hand. The log cleaner never touches an active one, whose indexes end in zeros.
bool CopyOrder::mayHaveBeenCleaned() const
{
    if (!cleanupPolicyOf(partition_, broker_.settingsOf(partition_)).compacts) {
        return false;
    }
    const SegmentGlance glance = glanceSegment(partition_, partition_.segments.back());
    return glance.offsetZeroTail == 0 && glance.timeZeroTail == 0;
}

/// At any time, and not only during the copy.
bool CopyOrder::isTruncationInSight(const LogStory* story) const
{
    if (hasChangedSinceCheckpoints(partition_.segments.back()) ||
        (story != nullptr && hasLoggedTruncation(*story, partition_.dir))) {
        return true;
    }

    // A follower truncates after an election, and notes the new epoch only with the first record that it then gets.
    const bool hasMetadata = broker_.cluster != nullptr && partition_.metadata && partition_.name;
    const ClusterPartition* const assigned =
        hasMetadata ? broker_.cluster->partitionOf(partition_.metadata->topicId, partition_.name->partition) : nullptr;
    const std::vector<EpochEntry> epochs = checkpointedEpochs(partition_);
    return epochs.empty() || (assigned != nullptr && assigned->leaderEpoch > epochs.back().epoch);
}

} // namespace core
