#include "core/offsets/witnesses.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "core/base/byte_cursor.h"
#include "core/base/kafka_names.h"
#include "core/insight/local_replicas.h"
#include "core/insight/record_range.h"
#include "core/segment/emptied_log.h"
#include "core/segment/setting_value.h"

namespace core {

namespace {

AccountRange missingBeginning(OffsetSpan offsets, Witness witness)
{
    return {.offsets = offsets, .site = AccountRange::Site::Beginning, .witnesses = {witness}};
}

/// A broker deletes a local segment only after its upload.
Beginning tieredBeginning(Offset logStart, Offset first, const Circumstances& known)
{
    using Run = Circumstances::Run;
    // A running broker may have uploaded more since its metadata was read.
    const bool recorded = known.uploadedTo && (known.run != Run::Running || known.uploadedTo >= first);
    const Offset uploadedTo = recorded ? std::clamp(*known.uploadedTo, logStart, first) : first;
    Beginning beginning{logStart};
    if (logStart < uploadedTo) {
        beginning.ranges.push_back({.offsets = {logStart, uploadedTo},
                                    .state = OffsetState::Tiered,
                                    .site = AccountRange::Site::Beginning,
                                    .inferred = !recorded,
                                    .uploaded = true});
    }
    if (uploadedTo < first) {
        beginning.ranges.push_back(missingBeginning({uploadedTo, first}, {Witness::Kind::LastUpload, uploadedTo}));
        beginning.ranges.back().inferred = known.run != Run::Closed; // the log start offset may have moved since
    }
    return beginning;
}

/// Neither retention nor DeleteRecords applies to a topic that is only compacted, and the cleaner keeps the first base
/// offset. So the leader epochs cannot lag behind a deletion.
bool keepsItsFirstOffset(const Circumstances& known)
{
    const bool topicKnown = known.policy.known && known.tiered == Tri::No;
    return topicKnown && known.policy.compacts && !known.policy.deletes;
}

/// A broker renames the segments that it deletes, and removes them a minute later. Its leader epochs follow within
/// moments, so they can only lag while such files are there.
bool mayBeDeleting(const PartitionDir& partition, const Circumstances& known)
{
    const bool serves = liveKeyOf(partition.name) && partition.dir != kClusterMetadataDir;
    return !serves || known.run == Circumstances::Run::Running ||
           std::ranges::count(partition.files, FileState::Deleted,
                              [](const NamedFile& file) { return file.name.state; }) > 0;
}

bool hasLogFile(const PartitionDir& partition, Offset base)
{
    return std::ranges::any_of(partition.files, [base](const NamedFile& file) {
        return file.name.kind == FileKind::Log && file.name.base == base;
    });
}

/// An offset index has entries in the gap, but its log is empty or gone.
bool hasOffsetIndexIn(const PartitionDir& partition, OffsetSpan gap)
{
    return std::ranges::any_of(partition.files, [&](const NamedFile& file) {
        if (file.name.kind != FileKind::OffsetIndex || file.name.state != FileState::Live || !file.name.base ||
            *file.name.base < gap.from || *file.name.base >= gap.to) {
            return false;
        }
        const Segment* const segment = partition.segment(*file.name.base);
        // A crash while the cleaner deletes a segment also leaves an index without its log.
        const bool lost = segment != nullptr ? segment->log.size == 0 : !hasLogFile(partition, *file.name.base);
        const Result<FileContent> content = lost ? openFile(partition, file.entry.name) : Error{};
        return content && OffsetIndexView(content.value(), *file.name.base).entries() > 0;
    });
}

template <class View>
Offset endOfIndex(const PartitionDir& partition, const std::optional<DirEntry>& file, Offset base)
{
    const Result<FileContent> content = file ? openFile(partition, file->name) : Error{};
    const View view = content ? View(content.value(), base) : View();
    const std::size_t entries = view.entries();
    return entries > 0 ? view.at(entries - 1).offset + 1 : base;
}

} // namespace

std::vector<EpochEntry> checkpointedEpochs(const PartitionDir& partition)
{
    if (!partition.leaderEpochs || partition.leaderEpochs->fault) {
        return {};
    }
    const std::vector<EpochEntry>& entries = partition.leaderEpochs->entries;
    const bool ordered = std::ranges::is_sorted(entries, {}, &EpochEntry::startOffset) &&
                         std::ranges::is_sorted(entries, {}, &EpochEntry::epoch);
    return ordered && !entries.empty() && entries.front().startOffset >= Offset{0} ? entries
                                                                                   : std::vector<EpochEntry>();
}

bool hasEpochFileWithContent(const PartitionDir& partition)
{
    return std::ranges::any_of(partition.files, [](const NamedFile& file) {
        return file.entry.name == kLeaderEpochFile && file.entry.size > 0;
    });
}

std::vector<Witness> endWitnessesOf(const PartitionDir& partition)
{
    std::vector<Witness> ends;
    if (partition.recoveryPoint) {
        ends.push_back({Witness::Kind::RecoveryPoint, *partition.recoveryPoint});
    }
    if (partition.highWatermark) {
        ends.push_back({Witness::Kind::HighWatermark, *partition.highWatermark});
    }
    for (const NamedFile& file : partition.files) {
        if (file.name.kind == FileKind::ProducerSnapshot && file.name.state == FileState::Live && file.name.base &&
            (partition.segments.empty() || *file.name.base > partition.segments.back().base)) {
            ends.push_back({Witness::Kind::Snapshot, *file.name.base});
        }
    }
    return ends;
}

Offset checkpointedEnd(const PartitionDir& partition)
{
    Offset end = std::max(partition.highWatermark.value_or(Offset{}), partition.recoveryPoint.value_or(Offset{}));
    for (const NamedFile& file : partition.files) {
        const bool named = file.name.kind == FileKind::ProducerSnapshot || file.name.kind == FileKind::OffsetIndex;
        if (named && file.name.state == FileState::Live && file.name.base) {
            end = std::max(end, *file.name.base);
        }
    }
    return end;
}

Offset indexedEnd(const PartitionDir& partition, const Segment& segment)
{
    return std::max(endOfIndex<OffsetIndexView>(partition, segment.index, segment.base),
                    endOfIndex<TimeIndexView>(partition, segment.timeIndex, segment.base));
}

std::optional<Offset> endOfCutLog(const PartitionDir& partition, Offset end)
{
    const bool crashed = partition.root->known && !partition.root->cleanMarker;
    if (partition.segments.empty() || partition.recoveryPoint || crashed) {
        return std::nullopt;
    }
    const Segment& active = partition.segments.back();
    const Result<FileContent> content = active.index ? openFile(partition, active.index->name) : Error{};
    const OffsetIndexView index = content ? OffsetIndexView(content.value(), active.base) : OffsetIndexView();
    const std::size_t entries = index.entries();
    if (entries == 0 || std::cmp_less(index.at(entries - 1).position, active.log.size)) {
        return std::nullopt;
    }
    // No checksum covers an entry, so one index alone proves nothing.
    const Offset reached =
        std::min(index.at(entries - 1).offset + 1, endOfIndex<TimeIndexView>(partition, active.timeIndex, active.base));
    return reached > end ? std::optional(reached) : std::nullopt;
}

std::vector<Witness> orphansOf(const PartitionDir& partition)
{
    using Kinds = std::pair<FileKind, Witness::Kind>;
    constexpr std::array kKinds{
        Kinds{FileKind::OffsetIndex, Witness::Kind::OffsetIndex}, Kinds{FileKind::TimeIndex, Witness::Kind::TimeIndex},
        Kinds{FileKind::TxnIndex, Witness::Kind::TxnIndex}, Kinds{FileKind::ProducerSnapshot, Witness::Kind::Snapshot}};
    std::vector<Witness> orphans;
    for (const auto& [entry, name] : partition.files) {
        const auto* const kinds = std::ranges::find(kKinds, name.kind, &Kinds::first);
        if (kinds != kKinds.end() && name.base && name.canonical && name.state == FileState::Live &&
            partition.segment(*name.base) == nullptr) {
            orphans.push_back({kinds->second, *name.base});
        }
    }
    std::ranges::stable_sort(orphans, {}, &Witness::offset);
    return orphans;
}

Beginning beginningOf(const PartitionDir& partition, const Circumstances& known)
{
    using Run = Circumstances::Run;
    const Offset last = partition.segments.empty() ? checkpointedEnd(partition) : partition.segments.back().base;
    const std::optional<Offset> checkpoint =
        partition.logStartCheckpoint < last + kMostMissingOffsets ? partition.logStartCheckpoint : std::nullopt;
    const Offset lowest = std::max(checkpoint.value_or(Offset{}), Offset{});
    const Offset first = partition.segments.empty() ? lowest : std::max(partition.segments.front().base, Offset{});
    if (first <= lowest) {
        return {lowest};
    }
    const std::vector<EpochEntry> epochs = checkpointedEpochs(partition);
    const Offset claimed = epochs.empty() ? first : std::clamp(epochs.front().startOffset, lowest, first);
    // A running broker can delete segments before it checkpoints the high watermark again.
    if (const std::optional<Offset> mark = known.uploadedTo ? std::nullopt : partition.highWatermark;
        mark && *mark < first && known.run != Run::Running && partition.name->state == PartitionDirState::Live) {
        const Offset from = std::max(lowest, std::min(*mark, claimed));
        return {from, {missingBeginning({from, first}, {Witness::Kind::HighWatermark, *mark})}, claimed};
    }
    // Without tiered storage, a checkpoint below the first segment is outdated.
    const bool closed = known.run == Run::Closed;
    if (known.tiered == Tri::Yes || (known.tiered == Tri::Unknown && checkpoint && closed)) {
        return tieredBeginning(checkpoint && (closed || epochs.empty()) ? lowest : claimed, first, known);
    }
    if (claimed == first) {
        return {first};
    }
    AccountRange missing = missingBeginning({claimed, first}, {Witness::Kind::LeaderEpochs, claimed});
    const std::optional<Offset> untiered =
        known.tiered == Tri::No || !checkpoint ? std::optional(claimed) : std::nullopt;
    // Retention would have deleted the indexes too.
    if (const NamedFile* const index = indexOfLostSegment(partition, {}, first)) {
        missing.witnesses.push_back({Witness::Kind::TimeIndex, *index->name.base});
    } else if (known.run == Run::Unknown) {
        missing.unless = AccountRange::Unless::NotCopied;
    } else if (!closed && !keepsItsFirstOffset(known)) {
        if (!untiered || mayBeDeleting(partition, known)) {
            return {first, {}, untiered};
        }
        missing.inferred = true; // file.delete.delay.ms can be 0
    }
    return {claimed, {std::move(missing)}, untiered};
}

bool keepsFirstSegment(const PartitionDir& partition, const Settings& settings, TimestampMs now)
{
    const CleanupPolicy policy = cleanupPolicyOf(partition, settings);
    if (partition.segments.empty()) {
        return false;
    }
    const Segment& first = partition.segments.front();
    const std::vector<EpochEntry> epochs = checkpointedEpochs(partition);
    if (partition.logStartCheckpoint > std::max(first.base, epochs.empty() ? Offset{} : epochs.front().startOffset)) {
        return false; // its leader epochs do not show which records were deleted
    }
    const SegmentGlance glance = glanceSegment(partition, first);
    const TimestampMs newest = glance.lastTimestamp.value_or(TimestampMs{first.log.mtimeMs});
    // Another replica may have rolled at other offsets, so only limits that are far away count, or that even the first
    // batch keeps.
    const std::int64_t mostBytes = givenNumber(settings, {"retention.bytes", "log.retention.bytes"}).value_or(-1);
    const bool young = policy.retentionMs < 0 || now - newest < policy.retentionMs / 2 ||
                       (glance.firstTimestamp && now - *glance.firstTimestamp < policy.retentionMs);
    const bool small = mostBytes < 0 || partition.logBytes() < static_cast<std::uint64_t>(mostBytes);
    return !policy.deletes || (young && small);
}

std::optional<AccountRange> indexedLoss(const PartitionDir& partition, const Segment& segment, Offset from)
{
    const Offset to = *segment.nextBase;
    const auto lost = [to](Offset first, Witness witness) {
        return AccountRange{
            .offsets = {first, to}, .site = AccountRange::Site::BetweenSegments, .witnesses = {witness}};
    };
    if (isEmptied(partition, segment)) {
        return lost(from, {Witness::Kind::EmptiedSegment, segment.base});
    }
    if (segment.log.size > 0 && isCutOff(partition, segment, from)) {
        return lost(from, {Witness::Kind::CutSegment, segment.base});
    }
    const NamedFile* const index = indexOfLostSegment(partition, from, to);
    return index == nullptr ? std::nullopt
                            : std::optional(lost(*index->name.base, {Witness::Kind::TimeIndex, *index->name.base}));
}

bool isGapDoubtful(const PartitionDir& partition, OffsetSpan gap, Offset before, Offset after, Offset cleanedTo)
{
    // Above what the cleaner has reached, a gap that ends where a segment starts is a missing file.
    if ((gap.from >= cleanedTo && gap.to == after) || hasOffsetIndexIn(partition, gap)) {
        return true;
    }
    // The time index of a closed segment ends with its newest record, so it shows if the log has lost its end.
    for (auto segment = std::ranges::lower_bound(partition.segments, before, {}, &Segment::base);
         segment != partition.segments.end() && segment->base < after; ++segment) {
        const Result<FileContent> file = segment->timeIndex ? openFile(partition, segment->timeIndex->name) : Error{};
        const TimeIndexView index = file ? TimeIndexView(file.value(), segment->base) : TimeIndexView();
        const std::size_t entries = index.entries();
        if (entries > 0 && index.at(entries - 1).offset >= gap.from && index.at(entries - 1).offset < gap.to) {
            return true;
        }
    }
    return false;
}

std::optional<Witness> uncleanedRecord(const PartitionDir& partition, const RunContext& context)
{
    constexpr std::uint64_t kSampleBytes = std::uint64_t{1} << 20;
    constexpr std::size_t kMostKeys = 20'000;
    std::set<std::size_t> keys;
    std::optional<Witness> found;
    readRecordRange(partition, {.from = partition.logStart().value_or(Offset{}), .maxBytes = kSampleBytes},
                    context.withoutProgress(), [&](const BatchHeader& header, const Record& record) {
                        if (header.isControl()) {
                            return true;
                        }
                        if (!record.key) {
                            found = {Witness::Kind::NullKey, record.offset};
                        } else if (!keys.insert(std::hash<std::string_view>()(textOf(*record.key))).second) {
                            found = {Witness::Kind::RepeatedKey, record.offset};
                        }
                        return !found && keys.size() < kMostKeys;
                    });
    return found;
}

} // namespace core
