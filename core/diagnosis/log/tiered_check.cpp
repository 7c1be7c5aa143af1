#include "core/diagnosis/log/tiered_check.h"

#include "core/broker/cleanup/retention.h"

namespace core {

void checkTieredStorage(CheckContext& context, const CheckOptions& options, const RunContext& run)
{
    constexpr const char* kId = "tiered-segment-not-uploaded";
    constexpr std::int64_t kUploadGraceMs = 3'600'000; // the upload task runs every 30 s by default
    const PartitionDir& partition = context.partition();
    if (!uploadsSegments(context.settings()) || partition.segments.size() < 2 || !context.wants(kId)) {
        return;
    }

    const RunContext quiet = run.withoutProgress();
    const auto result = retentionForecast(partition, context.settings(), options.now, quiet, options.uploads.get());
    if (!result) {
        context.keepError(result.error());
        return;
    }

    // Only the first segment that waits for its upload is reported.
    const RetentionForecast& forecast = result.value();
    const auto fate = std::ranges::find(forecast.segments, RetentionRule::NotUploaded, &SegmentFate::rule);
    if (fate == forecast.segments.end() || !fate->nextBase) {
        return;
    }

    const std::optional<Offset> uploaded = forecast.tiered->uploadedOffset;
    const bool partly = uploaded && *uploaded >= fate->segment;
    // A whole segment that waits is only overdue if the broker kept running after the roll.
    const TimestampMs until = partly ? forecast.now : context.brokerRanUntil();
    const bool overdue = uploaded && until - std::next(fate)->age.value_or(until) > kUploadGraceMs;

    const Segment* const segment = partition.segment(fate->segment);
    FindingDraft finding = context.draft(kId, overdue ? Severity::Degraded : Severity::Info, *segment);
    finding.fact("lastOffset", *fate->nextBase + -1)
        .fact("localRetentionMs", forecast.tiered->localRetentionMs)
        .fact("localRetentionBytes", forecast.tiered->localRetentionBytes);
    if (!uploaded) {
        finding.variant("unknown");
    } else {
        finding.fact("firstNotUploaded", std::max(*uploaded + 1, fate->segment));
    }
    if (partly) {
        finding.variant("partly");
    }
    context.report(std::move(finding));
}

} // namespace core
