#include "core/diagnosis/log/segment_set_glance.h"

#include <algorithm>
#include <set>

#include "core/base/escape.h"
#include "core/diagnosis/log/gap_findings.h"
#include "core/diagnosis/log/renamed_logs.h"
#include "core/diagnosis/offsets/log_beginning.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/io/content_parts.h"
#include "core/storage/damage/displaced_records.h"
#include "core/storage/damage/emptied_log.h"
#include "core/storage/damage/rotated_segments.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/segment/lookup.h"
#include "core/storage/segment/metadata_snapshots.h"
#include "core/storage/segment/nfs_files.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

void reportStart(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    if (partition.segments.empty() || partition.segments.front().base <= Offset{0}) {
        return;
    }
    const Segment& first = partition.segments.front();
    Beginning beginning = beginningOf(partition, context.gapCauses());
    Offset firstBase = first.base;
    const bool beginsWithSwap = !beginning.ranges.empty() && beginning.ranges.back().state == OffsetState::Present;
    if (beginsWithSwap) {
        firstBase = beginning.ranges.back().offsets.from;
        beginning.ranges.pop_back();
    }
    if (firstBase <= Offset{0}) {
        return;
    }
    const AccountRange* const range = beginning.ranges.empty() ? nullptr : &beginning.ranges.back();
    const bool missing = range != nullptr && range->state == OffsetState::Missing;
    FindingDraft finding = context.draft("seg-first-missing", missing ? Severity::Loss : Severity::Info, first);
    finding.fact("firstBase", firstBase);
    // Kafka deletes the indexes with a segment, so those that are left show a deletion by hand.
    const Offset covered = coveredBySnapshot(partition);
    if (covered >= first.base && indexOfLostSegment(partition, Offset{0}, first.base) != nullptr) {
        finding.variant("in-snapshot").fact("snapshotOffset", covered);
        context.report(std::move(finding));
        return;
    }
    if (!missing) {
        finding.variant("deleted");
        if (range != nullptr) {
            finding.variant(range->inConfluentTier ? "probably-tiered" : "tiered").fact("logStart", beginning.logStart);
        }
        context.report(std::move(finding));
        return;
    }
    addMissing(finding, range->offsets);
    if (const Witness* const mark = range->witness(Witness::Kind::HighWatermark)) {
        finding.fact("highWatermark", mark->offset);
    } else if (range->witness(Witness::Kind::LastUpload) != nullptr) {
        finding.variant(range->inferred ? "not-uploaded-inferred" : "not-uploaded");
    } else if (range->witness(Witness::Kind::SegmentName) != nullptr) {
        finding.variant("behind-swap");
    } else if (range->witness(Witness::Kind::OpenGap) != nullptr) {
        finding.variant("journal");
        if (range->inferred) {
            finding.variant("after-crash");
        }
    } else {
        const EpochEntry& entry = partition.leaderEpochs->entries.front();
        finding.variant("leader-epoch").fact("epoch", entry.epoch).fact("firstEpochStart", entry.startOffset);
        if (range->inferred) {
            const bool isRunning = context.gapCauses().brokerStop == BrokerStop::StillRunning;
            finding.variant(isRunning ? "while-running" : "after-crash");
        }
    }
    if (range->unless != AccountRange::Unless::Nothing) {
        finding.variant("unless").severity = Severity::Info;
    }
    context.report(std::move(finding));
}

/// Neighbouring segments from `first` on. Their names tell the offsets, and checkpoints those of the active one.
void reportEmptied(CheckContext& context, std::span<const Segment> emptied)
{
    const PartitionDir& partition = context.partition();
    const Segment& first = emptied.front();
    const Offset from = std::max(first.base, partition.logStartCheckpoint.value_or(first.base));
    Offset to = *emptied.back().nextBase;
    FindingDraft finding = context.draft("seg-empty-middle", Severity::Loss, first);
    finding.count = emptied.size();
    if (const Segment& active = partition.segments.back(); active.base == to && active.log.size == 0) {
        for (const Offset end : context.knownLogEnds()) {
            to = std::max(to, end);
        }
        finding.count += to > active.base ? 1U : 0U;
    }
    finding.places = {{0, 0, from}};
    addMissing(finding.variant("emptied"), {from, to});
    finding.plural(to - from).phrase("files",
                                     {{TR_N("The .log files of %n segments, starting with segment %1, are empty"),
                                       "The .log file of segment %1 is empty"},
                                      {first.base},
                                      static_cast<std::int64_t>(finding.count)});
    if (context.compacted() == Tri::Yes) {
        finding.variant("emptied-compacted");
    }
    if (partition.logBytes() == 0 || !isEmptied(partition, first)) {
        finding.variant("restore-only");
    }
    const OffsetSpan uploaded = context.gapCauses().inTieredStorage();
    if (uploaded.contains(from) && to <= uploaded.to) {
        finding.variant("uploaded").severity = Severity::Wrong;
    }
    context.report(std::move(finding));
}

void reportEmpty(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    PlaceList empty;
    const Segment* first = nullptr;
    // Between batches, a gap is reported as such. Elsewhere only the names tell of it, unless compaction explains them.
    const auto hasBytes = [](const Segment& segment) { return segment.log.size > 0; };
    const auto head = std::ranges::find_if(partition.segments, hasBytes);
    const auto tail = std::ranges::find_if(partition.segments.rbegin(), partition.segments.rend(), hasBytes);
    const auto wasEmptied = [&](const Segment& segment) {
        const bool outside = head == partition.segments.end() || segment.base < head->base || segment.base > tail->base;
        return isEmptied(partition, segment) || (outside && segment.nextBase > partition.logStart() &&
                                                 context.compacted() == Tri::No && !context.isMetadataLog());
    };
    for (auto segment = partition.segments.begin(); segment != partition.segments.end(); ++segment) {
        if (const auto end = std::find_if_not(segment, partition.segments.end(), wasEmptied); end != segment) {
            reportEmptied(context, {segment, end});
            segment = std::prev(end);
        } else if (segment->log.size == 0 && !segment->isActive()) {
            first = first == nullptr ? &*segment : first;
            empty.add({0, 0, segment->base});
        }
    }
    if (first != nullptr) {
        FindingDraft finding = context.draft("seg-empty-middle", Severity::Info, *first);
        finding.count = empty.count;
        finding.places = {{0, 0, first->base}};
        finding.fact("segments", partition.segments.size()).fact("lastEmpty", *empty.first.back().offset);
        context.report(std::move(finding));
    }
    if (partition.segments.size() != 1 || partition.segments.front().log.size != 0) {
        return;
    }
    const Segment& only = partition.segments.front();
    const std::vector<Offset> ends = context.knownLogEnds();
    const bool tellsOfMore = std::ranges::any_of(ends, [&](Offset end) { return end > only.base; }) ||
                             partition.logStartCheckpoint.value_or(only.base) > only.base;
    if (tellsOfMore && !context.isMarkedDelete()) {
        return; // told as a loss
    }
    context.report(context.draft("seg-empty-only", Severity::Info, only));
}

std::set<Offset> basesOf(const PartitionDir& partition, FileState state)
{
    std::set<Offset> bases;
    for (const NamedFile& file : partition.files) {
        if (file.name.kind == FileKind::Log && file.name.state == state && file.name.canonical && file.name.base) {
            bases.insert(*file.name.base);
        }
    }
    return bases;
}

void reportRenamed(CheckContext& context, const NamedFile& file, Offset base)
{
    const Severity severity = file.name.breaksStart ? Severity::Fatal : Severity::Loss;
    FindingDraft finding = context.draft("seg-name-not-canonical", severity, nullptr, file.entry.name);
    finding.segment = base;
    finding.fact("fileSize", file.entry.size).fact("canonicalName", segmentFileName(base, ".log"));
    finding.fact("firstMissing", base);
    if (file.name.breaksStart) {
        finding.variant("not-numeric");
    } else {
        finding.variant("not-served");
    }
    finding.variant("renamed");
    if (isNfsName(file.entry.name)) {
        finding.variant("deleted-on-nfs");
    }
    context.report(std::move(finding));
}

/// Whether a .log file with too few or too many digits has batches for a segment that has none.
bool takesPlaceOfSegment(const PartitionDir& partition, const NamedFile& file)
{
    const Segment* const served = partition.segment(*file.name.base);
    if (served != nullptr && served->log.size > 0) {
        return false;
    }
    const Result<FileContent> log = openFile(partition, file.entry.name);
    const std::optional<BatchHeader> first = log ? batchAt(log.value().bytes(), 0) : std::nullopt;
    return first && first->lastOffset >= *file.name.base;
}

void reportBadName(CheckContext& context, const NamedFile& file)
{
    const bool log = file.name.kind == FileKind::Log;
    const Severity severity = file.name.breaksStart ? Severity::Fatal : log ? Severity::Loss : Severity::Info;
    FindingDraft finding = context.draft("seg-name-not-canonical", severity, nullptr, file.entry.name);
    finding.fact("fileSize", file.entry.size);
    if (file.name.breaksStart) {
        finding.variant("not-numeric");
    } else {
        finding.segment = file.name.base;
        finding.fact("canonicalName", segmentFileName(*file.name.base, kindName(file.name.kind)));
        if (log) {
            finding.variant("log");
        }
        if (log && takesPlaceOfSegment(context.partition(), file)) {
            finding.fact("firstMissing", *file.name.base).variant("not-served");
        }
    }
    context.report(std::move(finding));
}

void reportNames(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    const std::set<Offset> logs = basesOf(partition, FileState::Live);
    const std::map<std::string, Offset> renamed = renamedLogsOf(context);
    for (const NamedFile& file : partition.files) {
        const bool snapshot = file.entry.name.ends_with(".snapshot"); // has a row of its own
        if (renamed.contains(file.entry.name)) {
            reportRenamed(context, file, renamed.at(file.entry.name));
        } else if (file.name.breaksStart && !snapshot) {
            reportBadName(context, file);
        } else if (isSegmentKind(file.name.kind) && file.name.base && file.name.state == FileState::Live &&
                   !file.name.canonical && (file.name.kind == FileKind::Log || logs.contains(*file.name.base))) {
            reportBadName(context, file);
        }
    }
    for (const Offset base : basesOf(partition, FileState::Swap)) {
        if (!logs.contains(base)) {
            continue;
        }
        const std::string name = segmentFileName(base, ".log.swap");
        FindingDraft finding = context.draft("seg-duplicate-base-swap", Severity::Info, partition.segment(base), name);
        finding.segment = base;
        context.report(std::move(finding));
    }
}

/// After a restart, nothing but these copies shows that records are missing.
void reportUnusedCopies(CheckContext& context, const std::vector<ContradictedCopy>& contradicted)
{
    const PartitionDir& partition = context.partition();
    const auto draftDiffering = [&](Offset base, const std::string& copy, Offset firstOffset) {
        FindingDraft finding = context.draft("seg-rotated-differs", Severity::Degraded, partition.segment(base), copy);
        finding.fact("firstOffset", firstOffset);
        return finding;
    };

    const ComparedCopies compared = compareRotatedCopies(partition);
    std::set<std::string> reported;
    for (const DisplacedRecords& each : compared.displaced) {
        context.report(draftDiffering(each.base, each.copy, each.firstOffset));
        reported.insert(each.copy);
    }
    for (const ContradictedCopy& each : contradicted) {
        if (!reported.contains(each.name)) {
            FindingDraft finding = draftDiffering(each.base, each.name, each.firstOffset);
            finding.variant("contradicted");
            context.report(std::move(finding));
        }
    }
    for (const std::string& copy : compared.unread) {
        context.report(context.draft("seg-rotated-unread", Severity::Degraded, nullptr, copy));
    }
}

void reportRotated(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    const auto isForeign = [](const NamedFile& file) { return file.name.kind == FileKind::Foreign; };
    if (std::ranges::none_of(partition.files, isForeign)) {
        return;
    }

    const RotatedCopies copies = rotatedCopiesOf(partition, context.compacted() == Tri::Yes);
    for (const RotatedSegment& rotated : copies.restorable) {
        const Segment* const segment = partition.segment(rotated.base);
        FindingDraft finding = context.draft("seg-rotated", Severity::Loss, *segment);
        addMissing(finding, {rotated.from, rotated.to});
        finding.fact("copy", escapeName(rotated.copies.back())).plural(std::ssize(rotated.copies));
        if (segment->isActive()) {
            finding.variant("active");
        }
        context.report(std::move(finding));
    }

    reportUnusedCopies(context, copies.contradicted);
}

} // namespace

void glanceSegmentSet(CheckContext& context)
{
    reportNames(context);
    reportRotated(context);
    reportStart(context);
    reportEmpty(context);
}

} // namespace core
