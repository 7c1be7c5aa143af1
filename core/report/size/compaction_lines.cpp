#include <algorithm>
#include <cmath>

#include "core/report/size/size_lines.h"

namespace core {

namespace {

TextArg wholePercentArg(double percent)
{
    return arg::text(sentence("%1 %", {arg::number(std::lround(percent))}));
}

Text cleanerAside(const SizeOutlook& outlook)
{
    const CompactionForecast& forecast = *outlook.compaction;
    if (!outlook.isPassKnown || forecast.state == CleanerState::Corrupt || forecast.state == CleanerState::Disabled) {
        return {};
    }
    return sentence(forecast.isDue() ? TR("compaction is due") : TR("the log cleaner is idle"));
}

SizeLines dirtyRatioLines(const SizeOutlook& outlook)
{
    const CompactionForecast& forecast = *outlook.compaction;
    const bool isAssumed = std::ranges::any_of(outlook.settings, [](const TopicSetting& setting) {
        return setting.name == "min.cleanable.dirty.ratio" && setting.isAssumed;
    });
    const Text minimum = withOrigin(cell::asText(wholePercentArg(100 * forecast.settings.minDirtyRatio)),
                                    isAssumed ? LimitOrigin::Assumed : LimitOrigin::None);

    // Rounded away from the minimum, so that the two numbers never contradict the sentence.
    constexpr double kRoundingError = 1e-9;
    const CleanableRange& range = forecast.range;
    const bool exceeds = range.dueFrom.has_value();
    const double percent = 100 * range.dirtyRatio();
    const TextArg ratio =
        wholePercentArg(exceeds ? std::ceil(percent - kRoundingError) : std::floor(percent + kRoundingError));

    return {{.text = sentence(exceeds ? TR("The dirty ratio is %1, which exceeds %2.")
                                      : TR("The dirty ratio is %1. It must exceed %2."),
                              {ratio, minimum}),
             .stressed = {ratio}},
            {.style = SizeLine::Style::Remark,
             .text = sentence(TR("%1 of %2"),
                              {arg::fileSize(range.dirtyBytes), arg::fileSize(range.dirtyBytes + range.cleanBytes)}),
             .aside = sentence("min.cleanable.dirty.ratio"),
             .gauge = SizeLine::Gauge{range.dirtyRatio(), forecast.settings.minDirtyRatio}}};
}

SizeLine cleanerPassLine(const SizeOutlook& outlook)
{
    const CompactionForecast& forecast = *outlook.compaction;
    const SegmentCleaning& total = forecast.total;
    if (bytesFreedByPass(outlook) == 0) {
        return {.text = sentence(TR("A pass of the log cleaner would free nothing."))};
    }

    const Text removed = total.removedRecords() == total.superseded
                             ? cell::counted({TR_N("%n superseded records"), "%n superseded record"}, total.superseded)
                             : cell::counted({TR_N("%n records"), "%n record"}, total.removedRecords());
    const TextArg freed = arg::fileSize(bytesFreedByPass(outlook));
    return {.text = sentence(forecast.isDue() ? TR("The next pass removes %1 and frees %2.")
                                              : TR("If it ran now, it would remove %1 and free %2."),
                             {removed, freed}),
            .stressed = {freed}};
}

} // namespace

std::uint64_t bytesFreedByPass(const SizeOutlook& outlook)
{
    if (!outlook.isPassKnown || !outlook.compaction->passEnd) {
        return 0;
    }
    const SegmentCleaning& total = outlook.compaction->total;
    return total.bytes - std::min(total.bytes, total.bytesAfter);
}

SizeLines compactionLines(const SizeOutlook& outlook)
{
    using Style = SizeLine::Style;
    SizeLines lines = {{.style = Style::Title, .text = sentence(TR("Compaction"))}};
    const CleanupPolicy& policy = outlook.retention.policy;
    if (!policy.compacts) {
        lines.push_back({.style = Style::Remark,
                         .text = sentence(policy.known ? TR("This topic is not compacted.")
                                                       : TR("Nothing shows that this topic is compacted."))});
        return lines;
    }
    if (outlook.compaction == nullptr) {
        lines.push_back({.style = Style::Remark, .text = sentence(TR("There is no segment."))});
        return lines;
    }

    const CompactionForecast& forecast = *outlook.compaction;
    lines.front().aside = cleanerAside(outlook);
    if (forecast.range.dirtyBytes > 0) {
        std::ranges::move(dirtyRatioLines(outlook), std::back_inserter(lines));
    } else {
        lines.push_back({.text = sentence(TR("There is no dirty data that may be cleaned."))});
    }

    const bool isStuck = forecast.state == CleanerState::Disabled || forecast.state == CleanerState::Corrupt;
    if (isStuck || forecast.state == CleanerState::DueByLag) {
        lines.push_back({.style = isStuck ? Style::Warning : Style::Plain, .text = cleanerStateText(forecast)});
    }
    if (forecast.passEnd) {
        lines.push_back(cleanerPassLine(outlook));
    }

    // That the active segment is spared is worth a line only if it is why nothing is cleanable.
    const UncleanableReason reason = forecast.range.reason;
    if (reason != UncleanableReason::ActiveSegment || forecast.range.dirtyBytes == 0) {
        lines.push_back({.style = reason == UncleanableReason::OpenTransaction ? Style::Warning : Style::Remark,
                         .text = uncleanableText(forecast)});
    }
    return lines;
}

std::vector<SheetSpan> compactionSpans(const SizeOutlook& outlook)
{
    if (outlook.compaction == nullptr) {
        return {};
    }
    const CleanableRange& range = outlook.compaction->range;
    const Offset cleanEnd = std::min(range.firstDirty, range.firstUncleanable);

    SheetSpan uncleanable{range.firstUncleanable, outlook.query.logEnd.value_or(range.firstUncleanable),
                          sentence(TR("active, uncleanable"))};
    if (range.reason == UncleanableReason::OpenTransaction) {
        uncleanable.label = sentence(TR("uncleanable: open transaction"));
        uncleanable.tone = SheetTone::Degraded;
    } else if (range.reason == UncleanableReason::MinLag) {
        uncleanable.label = sentence(TR("uncleanable: min.compaction.lag.ms"));
    }

    std::vector<SheetSpan> spans = {{outlook.partition().segments.front().base, cleanEnd,
                                     sentence(TR("cleaned · %1"), {arg::fileSize(range.cleanBytes)}), SheetTone::Ok},
                                    {cleanEnd, range.firstUncleanable,
                                     sentence(TR("dirty · %1"), {arg::fileSize(range.dirtyBytes)}), SheetTone::Info},
                                    uncleanable};
    std::erase_if(spans, [](const SheetSpan& span) { return span.to <= span.from; });
    return spans;
}

} // namespace core
