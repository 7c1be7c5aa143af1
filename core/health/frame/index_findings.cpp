#include "core/health/frame/index_findings.h"

#include "core/segment/emptied_log.h"

namespace core {

namespace {

/// A follower that truncates only lowers the number of entries in its mapped indexes, so the old entries stay behind
/// the valid ones. The broker never reads them: a clean shutdown trims them, and log recovery rebuilds the file.
bool mayHaveStaleEntries(const CheckContext& context, const Segment& segment)
{
    const PartitionDir& partition = context.partition();
    if (!segment.isActive() || context.wasClosed() || !partition.root->known) {
        return false;
    }
    const SegmentGlance glance = glanceSegment(partition, segment);
    if (glance.offsetZeroTail == 0 && glance.timeZeroTail == 0) {
        return false;
    }
    if (const std::optional<bool> replicated = context.isReplicated()) {
        return *replicated;
    }
    return partition.leaderEpochs && partition.leaderEpochs->entries.size() > 1 &&
           partition.leaderEpochs->entries.back().startOffset > segment.base;
}

} // namespace

void reportIndexFault(CheckContext& context, const Segment& segment, FindingDraft finding, OldStart oldStart)
{
    if (isEmptied(context.partition(), segment)) {
        return; // the index is right, and is the proof that the log is not
    }
    if (finding.evidence.find("entry") && !finding.has(Trait::TxnIndex)) {
        const bool mayBeStale = mayHaveStaleEntries(context, segment);
        context.relyOn([mayBeStale, base = segment.base](const CheckContext& other) {
            return mayHaveStaleEntries(other, *other.partition().segment(base)) == mayBeStale;
        });
        if (mayBeStale) {
            return;
        }
    }
    if ((oldStart == OldStart::Repairs && context.startChecksIndexes()) || context.recovers(segment) == Tri::Yes) {
        finding.effect = BrokerEffect::Repairs;
        finding.broker = {}; // the running broker never sees this index
    }
    context.report(std::move(finding));
}

void reportPreallocated(CheckContext& context, FindingDraft finding)
{
    finding.severity = Severity::Info;
    finding.variant("preallocated");
    if (context.isMarkedDelete() || context.isStray()) {
        finding.variant("deleted-dir");
    }
    context.report(std::move(finding));
}

void addTrailingBytes(FindingDraft& finding, std::uint64_t fileBytes, std::uint64_t trailingBytes)
{
    finding.places = {{fileBytes - trailingBytes, trailingBytes, {}}};
    finding.fact("fileSize", fileBytes).fact("surplusBytes", trailingBytes);
}

bool rejectsZeroTails(const CheckContext& context, const Segment& segment)
{
    if (!context.startChecksIndexes()) {
        return false;
    }
    const SegmentGlance glance = glanceSegment(context.partition(), segment);
    return (glance.timeEntries > 0 && glance.timeZeroTail > 0) ||
           (glance.offsetZeroTail > 0 && !context.rule(&ReleaseRules::lastEntryMayEqualBase));
}

} // namespace core
