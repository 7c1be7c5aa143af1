#include "core/health/frame/index_findings.h"

namespace core {

void reportIndexFault(CheckContext& context, const Segment& segment, FindingDraft finding, OldStart oldStart)
{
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
