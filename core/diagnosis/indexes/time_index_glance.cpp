#include "core/diagnosis/indexes/time_index_glance.h"

#include "core/diagnosis/check_support/index_findings.h"

namespace core {

namespace {

/// Retention believes the modification time of the .log, and that is old enough while the records are not.
bool isDeletedByFileTime(const CheckContext& context, const Segment& segment, TimestampMs largest)
{
    const TimestampMs fileTime{segment.log.mtimeMs};
    const std::int64_t retention = context.settings().retentionMs;
    return context.timeRetentionApplies() && fileTime.value > 0 && context.now() - fileTime > retention &&
           context.now() - largest <= retention;
}

/// Reports a segment whose age the broker takes from the modification time of its .log.
void reportAgeByFileTime(CheckContext& context, const char* id, const Segment& segment, TimestampMs largest)
{
    FindingDraft finding = timeIndexFinding(context, id, Severity::Degraded, segment);
    finding.fact("maxTimestamp", largest).fact("logModified", segment.log.mtimeMs);
    if (context.recovers(segment) != Tri::Yes && isDeletedByFileTime(context, segment, largest)) {
        finding.severity = Severity::Loss;
        finding.variant(context.isRetentionGiven() ? "expired" : "expired-by-default");
        finding.fact("retention", context.settings().retentionMs);
    }
    reportIndexFault(context, segment, std::move(finding));
}

void glanceTimeIndex(CheckContext& context, const Segment& segment)
{
    if (!segment.timeIndex) {
        const bool emptyActive = segment.log.size == 0 && segment.isActive();
        if (emptyActive) {
            reportMissingTimeIndex(context, segment, {-1});
        } else if (context.depth() == Depth::Glance) {
            reportMissingTimeIndex(
                context, segment, glanceSegment(context.partition(), segment).firstTimestamp.value_or(TimestampMs{-1}));
        }
        return;
    }
    const std::optional<FileContent> content = context.open(segment.timeIndex->name);
    if (!content) {
        return;
    }
    const TimeIndexView view(*content, segment.base);
    if (view.surplusBytes() != 0) {
        FindingDraft finding = timeIndexFinding(context, "tidx-size-not-multiple", Severity::Wrong, segment);
        addTrailingBytes(finding, content->size(), view.surplusBytes());
        reportIndexFault(context, segment, std::move(finding), OldStart::Repairs);
    }
    const std::size_t entries = view.entries();
    const bool endsInZeros = view.slots() > entries;
    const bool knowsTimes = entries > 0 && view.at(entries - 1).timestamp > TimestampMs{0};
    if (endsInZeros && (segment.isActive() || knowsTimes)) {
        reportTimeZeroTail(context, segment, view, entries);
    }
}

} // namespace

bool knowsTimeIndex(const CheckContext& context)
{
    return context.rule(&ReleaseRules::timeIndexes);
}

void glanceTimeIndexes(CheckContext& context)
{
    if (!knowsTimeIndex(context)) {
        return;
    }
    for (const Segment& segment : context.partition().segments) {
        if (!context.isIndexReplaced(segment, FileKind::TimeIndex)) {
            glanceTimeIndex(context, segment);
        }
    }
}

FindingDraft timeIndexFinding(const CheckContext& context, const char* id, Severity severity, const Segment& segment)
{
    return context.draft(id, severity, &segment, segmentFileName(segment.base, ".timeindex"));
}

void reportMissingTimeIndex(CheckContext& context, const Segment& segment, TimestampMs largest)
{
    const bool emptyActive = segment.log.size == 0 && segment.isActive();
    if (!emptyActive && largest >= TimestampMs{0}) {
        reportAgeByFileTime(context, "tidx-missing", segment, largest);
        return;
    }
    FindingDraft finding = timeIndexFinding(context, "tidx-missing", Severity::Info, segment);
    finding.variant(emptyActive ? "empty-segment" : "no-timestamps");
    context.report(std::move(finding));
}

void reportEmptyTimeIndex(CheckContext& context, const Segment& segment, TimestampMs largest)
{
    reportAgeByFileTime(context, "tidx-empty-but-timestamps", segment, largest);
}

void reportTimeZeroTail(CheckContext& context, const Segment& segment, const TimeIndexView& view, std::size_t entries)
{
    const bool active = segment.isActive();
    FindingDraft finding = timeIndexFinding(context, active ? "tidx-zero-tail-active" : "tidx-zero-tail-inactive",
                                            Severity::Wrong, segment);
    // The last slot alone may hold the timestamp 0 with an offset; then it is the place.
    const std::size_t firstZero = entries == view.slots() ? entries - 1 : entries;
    finding.places = {{firstZero * kTimeEntryBytes, (view.slots() - firstZero) * kTimeEntryBytes, {}}};
    finding.fact("entries", entries).fact("zeroEntries", view.slots() - firstZero);
    if (active && !context.wasClosed()) {
        finding.fact("indexSize", view.bytes().size());
        reportPreallocated(context, std::move(finding));
        return;
    }
    if (active && segment.log.size == 0 && entries == 0) {
        finding.fact("indexSize", view.bytes().size());
        reportZerosOfEmptySegment(context, segment, std::move(finding));
        return;
    }
    if (context.timeRetentionApplies() && !rejectsZeroTails(context, segment)) {
        finding.severity = Severity::Loss;
        finding.variant("expired");
    }
    reportIndexFault(context, segment, std::move(finding), OldStart::Repairs);
}

} // namespace core
