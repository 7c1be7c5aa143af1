#include "core/diagnosis/log/leader_epoch_glance.h"

#include <algorithm>

#include "core/base/release_rules.h"
#include "core/storage/segment/finished_swaps.h"

namespace core {

namespace {

bool isNegative(const EpochEntry& entry)
{
    return entry.epoch < 0 || entry.startOffset < Offset{0};
}

void reportMalformed(CheckContext& context, const TextFileFault& fault)
{
    const ReleaseRules rules = rulesOf(context.release());
    const bool aborts = rules.epochFaultStopsStart || (fault.numberFormat && rules.numberFormatLeaks);
    FindingDraft finding =
        context.draft("lepoch-malformed", aborts ? Severity::Fatal : Severity::Offline, nullptr, kLeaderEpochFile);
    finding.places = {{fault.pos, 0, {}}};
    finding.fact("line", fault.line).fact("position", fault.pos).phrase("reason", fault.what);
    if (aborts) {
        finding.variant("stops-startup");
    }
    context.report(std::move(finding));
}

void reportNegative(CheckContext& context, const std::vector<EpochEntry>& entries)
{
    PlaceList places;
    for (const EpochEntry& entry : entries) {
        if (isNegative(entry)) {
            places.add({entry.pos, 0, {}});
        }
    }
    if (places.empty()) {
        return;
    }
    const EpochEntry& first = *std::ranges::find_if(entries, isNegative);
    FindingDraft finding = context.draft("lepoch-negative", Severity::Fatal, nullptr, kLeaderEpochFile);
    addPlaces(finding, std::move(places));
    finding.fact("epoch", first.epoch).fact("start", first.startOffset);
    context.report(std::move(finding));
}

void reportBelowStart(CheckContext& context, const EpochEntry& first)
{
    const PartitionDir& partition = context.partition();
    const std::optional<Offset> start = logStartAfterSwaps(partition);
    if (!start || first.startOffset >= *start) {
        return;
    }
    const bool removedByHand =
        context.wasClosed() && !partition.segments.empty() && first.startOffset < partition.segments.front().base;
    if (removedByHand) {
        return; // seg-first-missing
    }
    FindingDraft finding = context.draft("lepoch-below-start", Severity::Info, nullptr, kLeaderEpochFile);
    finding.places = {{first.pos, 0, first.startOffset}};
    finding.fact("epoch", first.epoch).fact("start", first.startOffset).fact("logStart", *start);
    context.report(std::move(finding));
}

} // namespace

bool knowsLeaderEpochs(const CheckContext& context)
{
    return context.rule(&ReleaseRules::producerStates);
}

bool isLeaderEpochFileUsable(const PartitionDir& partition)
{
    return partition.leaderEpochs && !partition.leaderEpochs->fault && !partition.leaderEpochs->entries.empty() &&
           std::ranges::none_of(partition.leaderEpochs->entries, isNegative);
}

void glanceLeaderEpochs(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    if (!partition.leaderEpochs || !knowsLeaderEpochs(context)) {
        return;
    }
    if (partition.leaderEpochs->fault) {
        reportMalformed(context, *partition.leaderEpochs->fault);
        return;
    }
    reportNegative(context, partition.leaderEpochs->entries);
    if (isLeaderEpochFileUsable(partition) && !context.isMarkedDelete()) {
        reportBelowStart(context, partition.leaderEpochs->entries.front());
    }
}

} // namespace core
