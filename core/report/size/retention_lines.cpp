// Retention deletes from the oldest segment on, and stops at the first one that must stay. So the lines name the
// limits, then what the next check deletes, and then why that first segment stays and until when.

#include <algorithm>

#include "core/broker/cleanup/segment_roll.h"
#include "core/report/size/size_lines.h"

namespace core {

namespace {

/// "in 5 h"
TextArg roundedWaitArg(std::int64_t ms)
{
    for (const std::int64_t unitMs : {86'400'000, 3'600'000, 60'000}) {
        if (ms >= 2 * unitMs) {
            const std::int64_t units = std::min((ms - unitMs / 2) / unitMs + 1, INT64_MAX / unitMs);
            return arg::text(sentence(TR("in %1"), {arg::duration(units * unitMs)}));
        }
    }
    return arg::text(sentence(TR("in %1"), {arg::duration(ms)}));
}

bool isSettingAssumed(const SizeOutlook& outlook, std::string_view name)
{
    const auto setting = std::ranges::find(outlook.settings, name, &TopicSetting::name);
    return setting != outlook.settings.end() && setting->isAssumed;
}

/// "7 d, no size limit · topic setting"
Text limitsAside(const SizeOutlook& outlook)
{
    const RetentionForecast& forecast = outlook.retention;
    if (forecast.limitMs < 0 && forecast.limitBytes < 0) {
        return {};
    }
    const Text timeLimit =
        forecast.limitMs >= 0 ? cell::asText(arg::duration(forecast.limitMs)) : sentence(TR("no time limit"));

    // An absent size limit that is only assumed must not pass for a setting of the topic or the broker.
    Text sizeLimit;
    if (forecast.limitBytes >= 0) {
        sizeLimit = cell::asText(arg::size(forecast.limitBytes));
    } else if (forecast.isLimitAssumed || !isSettingAssumed(outlook, "retention.bytes")) {
        sizeLimit = sentence(TR("no size limit"));
    }
    const Text limits = cell::list({timeLimit, sizeLimit});

    const char* origin = "%1";
    if (forecast.isLimitAssumed) {
        origin = TR("%1 · assumed");
    } else if (forecast.tiered) {
        origin = TR("%1 · on this disk");
    } else if (outlook.origin != LimitOrigin::None) {
        // A value in server.properties is also stored under the topic's name.
        const SettingSource source = outlook.query.sheet.settings.sourceOf("retention.ms");
        const bool isOfTopic = outlook.origin == LimitOrigin::Topic && source != SettingSource::BrokerFile;
        origin = isOfTopic ? TR("%1 · topic setting") : TR("%1 · broker setting");
    }
    return sentence(origin, {limits});
}

SizeLine nextCheckLine(const RetentionForecast& forecast)
{
    const TextArg freed = goingBytesArg(forecast);
    return {.text = cell::counted({TR_N("The next retention check deletes %n segments. That frees %1."),
                                   "The next retention check deletes %n segment. That frees %1."},
                                  forecast.going, {freed}),
            .stressed = {freed}};
}

SizeLine expiryLine(const SizeOutlook& outlook, const NextExpiry& next)
{
    const RetentionForecast& forecast = outlook.retention;
    const SegmentFate& kept = *outlook.firstKept();
    const std::int64_t waitMs = next.time - forecast.now;
    const TextArg wait = forecast.isLimitAssumed ? arg::text(assumedExpiryText(waitMs)) : roundedWaitArg(waitMs);
    const TextArg freed = arg::fileSize(next.bytes);

    const char* words = TR("Segment %1 expires next, %2. That frees %3.");
    if (!kept.nextBase) {
        words = TR("The active segment expires %2, unless it gets newer records. That frees %3.");
    } else if (forecast.tiered) {
        words = TR("Segment %1 expires next, %2. That frees %3 once it is uploaded.");
    }
    return {.text = sentence(words, {arg::number(kept.segment.value), wait, freed}), .stressed = {wait, freed}};
}

/// Empty unless the first segment that stays has records that are past the time limit.
Text expiredRecordsText(const SizeOutlook& outlook)
{
    const RetentionForecast& forecast = outlook.retention;
    const TextArg limit = arg::duration(forecast.limitMs);

    // The records were counted against retention.ms, which is not the limit of a tiered topic's disk.
    if (outlook.content != nullptr && !forecast.tiered) {
        const SegmentRecords& count = outlook.content->profile.segments[forecast.going];
        if (count.isComplete && count.expired == 0) {
            return {};
        }
        if (count.isComplete) {
            return cell::counted({TR_N("%n of its %1 records are already older than %2."),
                                  "%n of its %1 records is already older than %2."},
                                 count.expired, {cell::count(count.records), limit});
        }
    }
    const std::optional<TimestampMs> oldest = (*outlook.query.glances)[forecast.going].firstTimestamp;
    const bool hasExpired = oldest && *oldest < forecast.now && forecast.now - *oldest > forecast.limitMs;
    return hasExpired ? sentence(TR("Some of its records are already older than %1."), {limit}) : Text{};
}

} // namespace

std::optional<NextExpiry> nextExpiryOf(const SizeOutlook& outlook)
{
    const SegmentFate* const kept = outlook.firstKept();
    if (kept == nullptr || !kept->goesAt) {
        return std::nullopt;
    }
    NextExpiry next{.time = *kept->goesAt};
    for (const SegmentFate& fate : outlook.retention.segments) {
        next.bytes += fate.goesAt == next.time ? fate.bytes : 0;
    }
    return next;
}

bool isHeldByFutureTimestamp(const SizeOutlook& outlook)
{
    constexpr std::int64_t kMostSkewMs = 3'600'000;
    const SegmentFate* const kept = outlook.firstKept();
    return kept != nullptr && kept->goesAt && !kept->byFileTime && *kept->age - outlook.retention.now > kMostSkewMs;
}

std::optional<std::uint64_t> growthUntilSizeLimit(const SizeOutlook& outlook)
{
    const RetentionForecast& forecast = outlook.retention;
    const SegmentFate* const kept = outlook.firstKept();
    if (forecast.limitBytes < 0 || kept == nullptr || kept->rule != RetentionRule::Young || !kept->nextBase) {
        return std::nullopt;
    }
    // Kafka deletes a segment only if the log is still at least retention.bytes without it.
    const std::uint64_t others = forecast.bytes - forecast.goingBytes - kept->bytes;
    const auto limit = static_cast<std::uint64_t>(forecast.limitBytes);
    return limit - std::min(limit, others);
}

TextArg goingBytesArg(const RetentionForecast& forecast)
{
    const TextArg bytes = arg::fileSize(forecast.goingBytes);
    const bool goesByTime = std::ranges::count(forecast.segments, RetentionRule::Time, &SegmentFate::rule) > 0;
    return forecast.isLimitAssumed && goesByTime ? arg::text(withOrigin(cell::asText(bytes), LimitOrigin::Assumed))
                                                 : bytes;
}

SizeLines firstKeptLines(const SizeOutlook& outlook, const MomentWords& moment)
{
    using Style = SizeLine::Style;
    const RetentionForecast& forecast = outlook.retention;
    const SegmentFate* const kept = outlook.firstKept();
    if (kept == nullptr) {
        return {};
    }
    const TextArg name = arg::number(kept->segment.value);
    const std::optional<NextExpiry> next = nextExpiryOf(outlook);
    const std::optional<std::uint64_t> growth = growthUntilSizeLimit(outlook);

    SizeLines lines;
    if (isHeldByFutureTimestamp(outlook)) {
        lines.push_back({.style = Style::Warning,
                         .text = sentence(TR("Segment %1 has a timestamp in the future, %2. It cannot "
                                             "expire before then."),
                                          {name, moment(*kept->age)})});
    } else if (next) {
        lines.push_back(expiryLine(outlook, *next));
    }
    if (growth) {
        const TextArg more = arg::fileSize(*growth);
        lines.push_back({.text = sentence(TR("The size limit deletes segment %1 once the log has grown by another %2."),
                                          {name, more}),
                         .stressed = {more}});
    }
    if (kept->rule == RetentionRule::Policy && forecast.policy.compacts && !forecast.policy.deletes) {
        lines.push_back({.text = sentence(TR("Nothing is deleted by time or size, because "
                                             "cleanup.policy does not include delete."))});
    } else if (lines.empty()) {
        lines.push_back({.text = sentence(TR("Segment %1: %2"), {name, kept->sentence})});
    }

    // Later segments that wait behind an upload are normal in a tiered topic.
    const auto held = std::ranges::count(forecast.segments, RetentionRule::HeldBack, &SegmentFate::rule);
    if (held > 0 && kept->rule != RetentionRule::NotUploaded) {
        lines.push_back({.style = Style::Warning,
                         .text = cell::counted({TR_N("Segment %1 blocks %n later segments that are due for deletion."),
                                                "Segment %1 blocks %n later segment that is due for deletion."},
                                               static_cast<std::uint64_t>(held), {name})});
    }
    return lines;
}

SizeLine rollLine(const SizeOutlook& outlook, const MomentWords& moment)
{
    const Settings& settings = outlook.query.sheet.settings;
    const std::optional<TimestampMs> first = outlook.query.glances->back().firstTimestamp;
    const std::int64_t limitMs = segmentMsOf(settings);
    const bool rollsBySizeFirst = std::ranges::any_of(outlook.partition().segments, [&](const Segment& segment) {
        return segment.log.size >= static_cast<std::uint64_t>(settings.segmentBytes) / 10 * 9;
    });

    SizeLine line{.style = SizeLine::Style::Remark};
    if (!first || rollsBySizeFirst || isSegmentMsAssumed(settings) || limitMs > INT64_MAX - first->value) {
        const Text bytes =
            withOrigin(cell::asText(arg::size(settings.segmentBytes)),
                       isSettingAssumed(outlook, "segment.bytes") ? LimitOrigin::Assumed : LimitOrigin::None);
        line.text = sentence(TR("The active segment rolls at %1, or after %2."), {bytes, segmentMsText(settings)});
    } else if (*first + limitMs < outlook.retention.now) {
        line.text = sentence(TR("The active segment rolls at the next write (segment.ms)."));
    } else {
        line.text = sentence(TR("The active segment can roll %1 (segment.ms)."), {moment(*first + limitMs)});
    }
    return line;
}

SizeLines retentionLines(const SizeOutlook& outlook, const MomentWords& moment)
{
    using Style = SizeLine::Style;
    const RetentionForecast& forecast = outlook.retention;
    SizeLines lines = {{.style = Style::Title, .text = sentence(TR("Retention")), .aside = limitsAside(outlook)}};
    const auto remark = [&lines](const Text& text) { lines.push_back({.style = Style::Remark, .text = text}); };
    if (!outlook.whyUnknown.empty()) {
        lines.push_back(
            {.style = Style::Warning, .text = sentence(TR("No forecast: %1."), {arg::clause(outlook.whyUnknown)})});
        return lines;
    }
    if (forecast.bytes == 0) {
        remark(sentence(TR("There is nothing to delete.")));
        return lines;
    }

    if (forecast.going > 0) {
        lines.push_back(nextCheckLine(forecast));
    }
    std::ranges::move(firstKeptLines(outlook, moment), std::back_inserter(lines));
    if (const Text expired = nextExpiryOf(outlook) ? expiredRecordsText(outlook) : Text{}; !expired.empty()) {
        remark({{TR_N("%1 They stay, because a segment is deleted only when its newest record has expired."),
                 "%1 It stays, because a segment is deleted only when its newest record has expired."},
                {expired},
                expired.count.value().value_or(0)});
    }

    const SegmentFate* const kept = outlook.firstKept();
    if (kept != nullptr && kept->rule != RetentionRule::OwnRules) {
        lines.push_back(rollLine(outlook, moment));
    }
    if (forecast.tiered) {
        remark(sentence(TR("Retention in tiered storage is not predicted.")));
    }
    if (forecast.isLimitAssumed) {
        remark(sentence(TR("The files do not show retention.ms, so Kafka's default is assumed. Enter "
                           "the real value in Topic Settings.")));
    }
    return lines;
}

} // namespace core
