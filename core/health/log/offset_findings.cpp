#include <algorithm>

#include "core/health/log/offset_ledger.h"
#include "core/segment/emptied_log.h"

namespace core {

namespace {

FindingDraft faultFinding(CheckContext& context, const char* id, Severity severity, const Segment& segment,
                          OffsetFaults& faults)
{
    FindingDraft finding = context.draft(id, severity, &segment, segment.log.name);
    finding.fact("baseOffset", faults.places.first.baseOffset).fact("position", faults.places.first.pos);
    addPlaces(finding, std::move(faults.places.list));
    return finding;
}

/// Files that tell of segments without a .log, by their number.
struct Traces {
    std::vector<const NamedFile*> companions; // index files and snapshots
    std::vector<Offset> swaps;                // .log.swap: the next start puts them in place
};

Traces tracesIn(const PartitionDir& partition)
{
    Traces out;
    for (const NamedFile& file : partition.files) {
        const FileName& name = file.name;
        if (!name.base || !name.canonical) {
            continue;
        }
        const bool companion = name.kind == FileKind::OffsetIndex || name.kind == FileKind::TimeIndex ||
                               name.kind == FileKind::TxnIndex || name.kind == FileKind::ProducerSnapshot;
        if (companion && name.state == FileState::Live && partition.segment(*name.base) == nullptr) {
            out.companions.push_back(&file);
        } else if (name.kind == FileKind::Log && name.state == FileState::Swap) {
            out.swaps.push_back(*name.base);
        }
    }
    std::ranges::stable_sort(out.companions, {}, [](const NamedFile* file) { return *file->name.base; });
    std::ranges::sort(out.swaps);
    return out;
}

void addRange(FindingDraft& finding, Offset from, Offset to)
{
    finding.fact("firstMissing", from).fact("lastMissing", to + -1).fact("missingOffsets", to - from);
    finding.phrase("range",
                   sentence(to - from == 1 ? CORE_TEXT("core", "at offset %1") : CORE_TEXT("core", "from %1 to %2"),
                            {arg::offset(from.value), arg::offset((to + -1).value)}));
}

void labelIfInferred(const CheckContext& context, FindingDraft& gap)
{
    if (context.infersNoCompaction()) {
        gap.variant(context.partition().root->known && context.isReplicated().has_value() ? "not-overridden"
                                                                                          : "inferred");
    }
}

} // namespace

void reportBackwards(CheckContext& context, const Segment& segment, OffsetFaults faults)
{
    const BatchHeader first = faults.places.first;
    const bool missingIndex = !segment.index && context.startRecoversMissingIndex();
    FindingDraft finding = faultFinding(context, "batch-offset-backwards",
                                        missingIndex ? Severity::Fatal : Severity::Loss, segment, faults);
    finding.fact("offsetBefore", faults.before)
        .fact("leaderEpochBefore", faults.epochBefore)
        .fact("leaderEpoch", first.partitionLeaderEpoch)
        .fact("firstOffset", context.firstOffset(first).value_or(first.baseOffset));
    if (missingIndex) {
        finding.variant("no-index");
    } else if (context.recovers(segment) == Tri::Yes) {
        finding.variant("recovered");
    }
    context.report(std::move(finding));
}

void reportBelowBase(CheckContext& context, const Segment& segment, OffsetFaults faults)
{
    const BatchHeader first = faults.places.first;
    const bool aborts = context.recovers(segment) == Tri::Yes;
    FindingDraft finding =
        faultFinding(context, "batch-offset-below-base", aborts ? Severity::Fatal : Severity::Loss, segment, faults);
    finding.fact("offsetBefore", faults.before).fact("lastOffset", first.lastOffset);
    if (aborts) {
        finding.variant("stops-startup");
    }
    context.report(std::move(finding));
}

void reportOverflow(CheckContext& context, const Segment& segment, OffsetFaults faults, bool lastToo)
{
    const BatchHeader first = faults.places.first;
    const bool splits = context.rule(&ReleaseRules::overflowSplits) && lastToo;
    const bool aborts = !splits && context.recovers(segment) == Tri::Yes;
    FindingDraft finding =
        faultFinding(context, "batch-offset-overflow", aborts ? Severity::Fatal : Severity::Degraded, segment, faults);
    finding.fact("lastOffset", first.lastOffset).fact("distance", first.lastOffset - segment.base);
    if (aborts) {
        finding.variant("stops-startup");
    } else if (context.recovers(segment) == Tri::Yes) {
        finding.variant("recovered");
    }
    context.report(std::move(finding));
}

void reportOverlap(CheckContext& context, const Segment& segment, const Segment& next, const BatchHeader& first,
                   Offset last)
{
    FindingDraft finding = context.draft("batch-overlaps-next-segment", Severity::Wrong, &segment, segment.log.name);
    finding.places = {{static_cast<std::uint64_t>(first.pos.value),
                       segment.log.size - std::min(segment.log.size, static_cast<std::uint64_t>(first.pos.value)),
                       first.baseOffset}};
    finding.fact("firstOverlap", std::max(first.baseOffset, next.base));
    finding.fact("lastOffset", last).fact("nextBase", next.base).fact("leaderEpoch", first.partitionLeaderEpoch);
    context.report(std::move(finding));
}

void reportGaps(CheckContext& context, const Segment& segment, OffsetFaults gaps)
{
    const Tri compacted = context.compacted();
    const BatchHeader first = gaps.places.first;
    FindingDraft finding = context.draft("batch-offset-gap", compacted == Tri::No ? Severity::Loss : Severity::Info,
                                         &segment, segment.log.name);
    addPlaces(finding, std::move(gaps.places.list));
    addRange(finding, gaps.before + 1, first.baseOffset);
    finding.fact("missingInAll", gaps.missing);
    if (compacted != Tri::Unknown) {
        finding.variant(compacted == Tri::Yes ? "compacted" : "lost");
        labelIfInferred(context, finding);
    }
    context.report(std::move(finding));
}

namespace {

FindingDraft gapFinding(const CheckContext& context, const SegmentHole& hole, Severity severity)
{
    FindingDraft finding = context.draft("seg-gap", severity, hole.after, hole.after->log.name);
    addRange(finding, hole.from, hole.to);
    finding.places = {{static_cast<std::uint64_t>(hole.firstBatch.value), 0, hole.to}};
    finding.fact("previous", hole.before->base);
    return finding;
}

void reportHole(CheckContext& context, const SegmentHole& hole, const Traces& traces)
{
    const auto swap = std::ranges::lower_bound(traces.swaps, hole.before->base);
    if (swap != traces.swaps.end() && *swap < hole.to) {
        return;
    }
    const PartitionDir& partition = context.partition();
    const Segment* const emptied = partition.segment(hole.from);
    if (emptied != nullptr && hole.to == hole.after->base &&
        std::all_of(emptied, hole.after, [&](const Segment& each) { return isEmptied(partition, each); })) {
        return; // reported with those segments
    }
    const auto byBase = [](const NamedFile* file) { return *file->name.base; };
    const auto trace = std::ranges::lower_bound(traces.companions, hole.from, {}, byBase);
    const auto traceEnd = std::ranges::lower_bound(traces.companions, hole.after->base, {}, byBase);
    const bool missing = trace < traceEnd;
    const Tri compacted = context.compacted();
    const Severity severity = missing || compacted == Tri::No ? Severity::Loss : Severity::Info;
    FindingDraft finding = missing ? context.draft("seg-missing", severity, nullptr, (*trace)->entry.name)
                                   : gapFinding(context, hole, severity);
    if (missing) {
        addRange(finding, hole.from, hole.to);
        finding.segment = (*trace)->name.base;
        finding.fact("traces", traceEnd - trace);
    } else if (compacted == Tri::No) {
        finding.variant("lost");
        labelIfInferred(context, finding);
    }
    context.report(std::move(finding));
}

} // namespace

void reportIndexedLoss(CheckContext& context, const Segment& segment, Offset end)
{
    const PartitionDir& partition = context.partition();
    const bool cutOff = segment.log.size > 0 && isCutOff(partition, segment, end);
    const NamedFile* const orphan = cutOff ? nullptr : indexOfLostSegment(partition, end, *segment.nextBase);
    if (!cutOff && orphan == nullptr) {
        return;
    }
    FindingDraft finding = context.draft("seg-missing", Severity::Loss, cutOff ? &segment : nullptr,
                                         cutOff ? segment.log.name : orphan->entry.name);
    addRange(finding, cutOff ? end : *orphan->name.base, *segment.nextBase);
    if (cutOff) {
        finding.variant("cut-off").places = {{segment.log.size, 0, end}};
    } else {
        finding.segment = orphan->name.base;
    }
    context.report(std::move(finding));
}

void reportUncleanedHole(CheckContext& context, const SegmentHole& hole)
{
    const PartitionDir& partition = context.partition();
    if (isCutOff(partition, *hole.before, hole.from) || indexOfLostSegment(partition, hole.from, hole.to) != nullptr ||
        !tracesIn(partition).swaps.empty()) {
        return;
    }
    FindingDraft finding = gapFinding(context, hole, Severity::Loss);
    finding.variant("not-cleaned");
    context.report(std::move(finding));
}

void reportHoles(CheckContext& context, std::span<const SegmentHole> holes)
{
    const Traces traces = tracesIn(context.partition());
    for (const SegmentHole& hole : holes) {
        reportHole(context, hole, traces);
    }
}

} // namespace core
