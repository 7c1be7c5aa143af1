#include <algorithm>

#include "core/diagnosis/log/offset_ledger.h"

namespace core {

namespace {

FindingDraft faultFinding(CheckContext& context, const char* id, Severity severity, const Segment& segment,
                          OffsetFaults& faults)
{
    FindingDraft finding = context.draft(id, severity, segment);
    finding.fact("baseOffset", faults.places.first.baseOffset).fact("position", faults.places.first.pos);
    addPlaces(finding, std::move(faults.places.list));
    return finding;
}

/// An append that fails after writing its batch leaves the log end offset as it is, so the next one takes the same
/// offset. Only a clean shutdown writes a high watermark that shows whether the last of them has failed too.
bool areFailedAppends(std::span<const FindingPlace> repeats, const BatchHeader& first, std::int32_t epochBefore,
                      const Segment& segment, const PartitionDir& partition)
{
    const bool endTheLog =
        segment.isActive() && !repeats.empty() && repeats.back().filePos + repeats.back().length == segment.log.size;
    return endTheLog && first.partitionLeaderEpoch == epochBefore && partition.root->cleanMarker &&
           partition.highWatermark == first.baseOffset;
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
    if (faults.repeatsUpTo) {
        finding.fact("repeatsUpTo", *faults.repeatsUpTo);
    }
    if (faults.areExactCopies) {
        finding.variant("exact-copy");
    } else if (areFailedAppends(finding.places, first, faults.epochBefore, segment, context.partition())) {
        finding.variant("unacknowledged");
    }
    if (missingIndex) {
        finding.variant("no-index");
    } else if (context.recovers(segment) == Tri::Yes) {
        finding.variant("recovered");
    } else if (faults.areExactCopies) {
        finding.severity = Severity::Wrong;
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
    FindingDraft finding = context.draft("batch-overlaps-next-segment", Severity::Wrong, segment);
    finding.places = {{static_cast<std::uint64_t>(first.pos.value),
                       segment.log.size - std::min(segment.log.size, static_cast<std::uint64_t>(first.pos.value)),
                       first.baseOffset}};
    finding.fact("firstOverlap", std::max(first.baseOffset, next.base));
    finding.fact("lastOffset", last).fact("nextBase", next.base).fact("leaderEpoch", first.partitionLeaderEpoch);
    context.report(std::move(finding));
}

} // namespace core
