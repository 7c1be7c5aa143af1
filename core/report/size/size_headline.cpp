// The headline has a clause for why the partition is big, and one for when it shrinks. Each takes the first reason
// that applies. The indexes give a first cause, and reading the log can show a more telling one.

#include <algorithm>

#include "core/report/size/size_lines.h"

namespace core {

namespace {

/// "7 days". Empty for a log that was written within two minutes, or whose times are unknown.
Text timeSpannedBy(const SizeOutlook& outlook)
{
    const std::vector<SegmentGlance>& glances = *outlook.query.glances;
    const auto isDated = [](const SegmentGlance& glance) { return glance.firstTimestamp.has_value(); };
    const auto oldest = std::ranges::find_if(glances, isDated);
    const auto newest = std::find_if(glances.rbegin(), glances.rend(), isDated);
    if (oldest == glances.end() || !newest->lastTimestamp) {
        return {};
    }

    // A timestamp in the future says nothing about how long the log has been written to.
    const TimestampMs end = std::min(*newest->lastTimestamp, outlook.retention.now);
    const std::int64_t spanMs = end > *oldest->firstTimestamp ? end - *oldest->firstTimestamp : 0;
    struct Unit {
        std::int64_t ms;
        const char* words;
    };
    for (const Unit unit :
         {Unit{86'400'000, TR("%1 days")}, Unit{3'600'000, TR("%1 hours")}, Unit{60'000, TR("%1 minutes")}}) {
        if (spanMs >= 2 * unit.ms) {
            return sentence(unit.words, {arg::count((spanMs - unit.ms / 2) / unit.ms + 1)});
        }
    }
    return {};
}

/// Empty if nothing explains the size.
Text whyBigClause(const SizeOutlook& outlook)
{
    constexpr std::uint64_t kTellingPart = 3; // a third of the bytes
    const std::uint64_t tellingBytes = outlook.partition().logBytes() / kTellingPart;
    const RetentionForecast& forecast = outlook.retention;

    if (isHeldByFutureTimestamp(outlook)) {
        return sentence(TR("segment %1 has a timestamp in the future"),
                        {arg::number(outlook.firstKept()->segment.value)});
    }
    std::uint64_t heldBytes = 0;
    for (const SegmentFate& fate : forecast.segments) {
        heldBytes += fate.rule == RetentionRule::HeldBack ? fate.bytes : 0;
    }
    if (heldBytes > tellingBytes && !forecast.isLimitAssumed) {
        return sentence(TR("segment %1 blocks the deletion of later ones"),
                        {arg::number(outlook.firstKept()->segment.value)});
    }
    if (bytesFreedByPass(outlook) > tellingBytes) {
        return sentence(TR("it keeps records that compaction has yet to remove"));
    }
    if (outlook.content != nullptr && !outlook.content->cause.empty()) {
        return outlook.content->cause;
    }
    if (forecast.limitBytes >= 0 && forecast.bytes >= static_cast<std::uint64_t>(forecast.limitBytes) &&
        forecast.going == 0) {
        return sentence(TR("its size limit keeps at least %1"), {arg::size(forecast.limitBytes)});
    }

    const Text span = timeSpannedBy(outlook);
    if (span.empty()) {
        return {};
    }
    const SizeProfile* const profile = outlook.content != nullptr ? &outlook.content->profile : nullptr;
    const bool isUncompressed = profile != nullptr && profile->dataBatches > 0 && !profile->isCompressed();
    return sentence(isUncompressed ? TR("it keeps %1 of uncompressed records") : TR("it keeps %1 of records"), {span});
}

Text expiryClause(const SizeOutlook& outlook, const NextExpiry& next, const MomentWords& moment)
{
    const RetentionForecast& forecast = outlook.retention;
    const TextArg when =
        forecast.isLimitAssumed ? arg::text(assumedExpiryText(next.time - forecast.now)) : moment(next.time);
    const TextArgs args = {arg::fileSize(next.bytes), when};
    if (!outlook.firstKept()->nextBase) { // each new record postpones the expiry of the active segment
        return sentence(TR("it shrinks %2 at the earliest"), args);
    }
    return sentence(forecast.limitBytes >= 0 ? TR("it shrinks by %1 %2 at the latest") : TR("it shrinks by %1 %2"),
                    args);
}

Text whenSmallerClause(const SizeOutlook& outlook, const MomentWords& moment)
{
    const RetentionForecast& forecast = outlook.retention;
    if (forecast.goingBytes > 0) {
        return sentence(TR("it shrinks by %1 at the next retention check"), {goingBytesArg(forecast)});
    }
    if (bytesFreedByPass(outlook) > 0 && outlook.compaction->isDue()) {
        return sentence(TR("it shrinks by %1 at the next compaction"), {arg::fileSize(bytesFreedByPass(outlook))});
    }
    if (const std::optional<NextExpiry> next = nextExpiryOf(outlook); next && !isHeldByFutureTimestamp(outlook)) {
        return expiryClause(outlook, *next, moment);
    }

    const SegmentFate* const kept = outlook.firstKept();
    const RetentionRule rule = kept != nullptr ? kept->rule : RetentionRule::Young;
    if (rule == RetentionRule::NotUploaded) {
        return sentence(TR("it shrinks once segment %1 is in tiered storage"), {arg::number(kept->segment.value)});
    }
    if (rule == RetentionRule::NotCommitted) {
        return sentence(TR("it shrinks once the high watermark has passed segment %1"),
                        {arg::number(kept->segment.value)});
    }
    if (rule == RetentionRule::OwnRules) {
        return sentence(TR("topic retention does not apply to it"));
    }
    if (rule == RetentionRule::Policy) {
        const Text only =
            sentence(forecast.policy.compacts ? TR("only compaction shrinks it") : TR("no retention limit shrinks it"));
        const bool isAssumed = forecast.policy.compacts && !forecast.policy.known;
        return isAssumed ? withOrigin(only, LimitOrigin::Assumed) : only;
    }
    if (const std::optional<std::uint64_t> growth = growthUntilSizeLimit(outlook)) {
        return sentence(TR("it shrinks once it has grown by another %1"), {arg::fileSize(*growth)});
    }
    if (isHeldByFutureTimestamp(outlook)) {
        return sentence(TR("it cannot shrink before that time"));
    }
    return sentence(TR("the files do not show when it shrinks"));
}

} // namespace

Text sizeHeadline(const SizeOutlook& outlook, const MomentWords& moment)
{
    const PartitionDir& partition = outlook.partition();
    const TextArg name = partition.dir.empty() ? arg::text(sentence(TR("This partition"))) : arg::path(partition.dir);
    if (partition.segments.empty()) {
        return sentence(TR("%1 has no segment here."), {name});
    }
    if (partition.logBytes() == 0) {
        return sentence(TR("%1 has no records on this disk."), {name});
    }

    const Text why = whyBigClause(outlook);
    return sentence(why.empty() ? TR("%1 takes %2, and %4.") : TR("%1 takes %2 because %3, and %4."),
                    {name, arg::fileSize(partition.logBytes()), why, whenSmallerClause(outlook, moment)});
}

} // namespace core
