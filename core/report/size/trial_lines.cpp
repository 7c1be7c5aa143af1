// A trial is told as what the next retention check would do: the space that it frees, and the records that it costs.
// Only the segments that the topic's own settings would keep count as a loss.

#include <algorithm>

#include "core/report/size/size_lines.h"

namespace core {

namespace {

bool triesSetting(const SizeTrial& trial, std::string_view part)
{
    return std::ranges::any_of(trial.settings,
                               [part](const auto& setting) { return setting.first.find(part) != std::string::npos; });
}

/// The files often do not show which segments are in tiered storage.
bool waitsForUpload(const SizeOutlook& tried)
{
    return tried.retention.going == 0 && tried.firstKept() != nullptr &&
           tried.firstKept()->rule == RetentionRule::NotUploaded;
}

std::uint64_t dueClosedBytes(const RetentionForecast& forecast)
{
    std::uint64_t bytes = 0;
    for (const SegmentFate& fate : forecast.segments) {
        const bool isDue = fate.rule == RetentionRule::NotUploaded || fate.rule == RetentionRule::HeldBack;
        bytes += isDue && fate.nextBase ? fate.bytes : 0;
    }
    return bytes;
}

SizeLines trialLossLines(const TrialOutcome& outcome)
{
    using Style = SizeLine::Style;
    const TrialLoss& loss = outcome.loss;
    const RetentionForecast& untried = outcome.untried;
    if (outcome.tried.retention.tiered) {
        return {{.text = sentence(TR("These segments are also in tiered storage. Retention there is not "
                                     "predicted, and can delete their records."))}};
    }
    if (loss.records == 0) {
        return {};
    }

    SizeLines lines;
    if (const std::uint64_t unexpired = loss.records - loss.expired; unexpired > 0) {
        const Sentence counted = {TR_N("lose %n unexpired records"), "lose %n unexpired record"};
        const Sentence bounded = {TR_N("lose up to %n unexpired records"), "lose up to %n unexpired record"};
        const Text lost = cell::counted(loss.isCounted ? counted : bounded, unexpired);

        // With a longer limit than the assumed one, the records that were left out would be unexpired too.
        const bool isAssumed = untried.isLimitAssumed && (untried.going > 0 || loss.expired > 0);
        lines.push_back({.style = Style::Loss, .text = isAssumed ? withOrigin(lost, LimitOrigin::Assumed) : lost});
    }

    const Sentence all = {TR_N("The %n segments hold offsets %1 to %2."), "The segment holds offsets %1 to %2."};
    const Sentence others = {TR_N("The other %n segments hold offsets %1 to %2."),
                             "The other segment holds offsets %1 to %2."};
    Text held = cell::counted(untried.going > 0 ? others : all, loss.segments,
                              {cell::offset(loss.from), cell::offset(loss.to + -1)});
    if (loss.expired > 0) {
        const Text limit = withOrigin(cell::asText(arg::duration(untried.limitMs)),
                                      untried.isLimitAssumed ? LimitOrigin::Assumed : LimitOrigin::None);
        held = cell::counted({TR_N("%1 Of the %2 records there, %n are older than %3."),
                              "%1 Of the %2 records there, %n is older than %3."},
                             loss.expired, {arg::text(held), cell::count(loss.records), arg::text(limit)});
    }
    lines.push_back({.text = sentence(TR("%1 Kafka cannot bring deleted records back."), {held})});
    return lines;
}

SizeLines triedRetentionLines(const TrialOutcome& outcome, const MomentWords& moment)
{
    using Style = SizeLine::Style;
    const RetentionForecast& tried = outcome.tried.retention;
    const RetentionForecast& untried = outcome.untried;
    if (!outcome.tried.whyUnknown.empty()) {
        return {retentionLines(outcome.tried, moment).back()};
    }

    SizeLines lines = {{.style = Style::Remark, .text = sentence(TR("The next retention check would"))}};
    if (waitsForUpload(outcome.tried) && dueClosedBytes(tried) > 0) {
        lines.push_back(
            {.style = Style::Saving, .text = sentence(TR("free up to %1"), {arg::fileSize(dueClosedBytes(tried))})});
    } else if (tried.goingBytes == 0) {
        lines.push_back({.style = Style::Title, .text = sentence(TR("free nothing"))});
    } else {
        const double share = static_cast<double>(tried.goingBytes) / static_cast<double>(tried.bytes);
        lines.push_back({.style = Style::Saving,
                         .text = sentence(TR("free %1"), {goingBytesArg(tried)}),
                         .aside = sentence(TR("%1 would be left"), {arg::fileSize(tried.bytes - tried.goingBytes)})});
        lines.push_back({.gauge = SizeLine::Gauge{share}});
    }

    if (untried.goingBytes > 0 && !outcome.trial.settings.empty()) {
        lines.push_back(
            {.style = Style::Remark,
             .text = sentence(TR("With the topic's own settings, it frees %1."), {goingBytesArg(untried)})});
    }
    std::ranges::move(outcome.loss.segments > 0 ? trialLossLines(outcome) : firstKeptLines(outcome.tried, moment),
                      std::back_inserter(lines));
    return lines;
}

Text shownSettingValue(const TopicSetting& setting)
{
    // The meaning of cleanup.policy only says whether it is assumed.
    const bool hasMeaning =
        setting.name != "cleanup.policy" && !std::holds_alternative<std::monostate>(setting.meaning);
    return cell::asText(hasMeaning ? setting.meaning : SheetCell(arg::path(setting.value)));
}

/// "retention.ms = 3 d"
Text triedSettingsText(const TrialOutcome& outcome)
{
    std::vector<Text> changes;
    for (const TopicSetting& setting : outcome.tried.settings) {
        if (outcome.trial.settings.contains(setting.name)) {
            changes.push_back(sentence("%1 = %2", {arg::name(setting.name), shownSettingValue(setting)}));
        }
    }
    return cell::list(changes);
}

/// The timeline around this label shows the present, so the label names a date that differs.
Text labelOfTrial(const TrialOutcome& outcome, const Text& effect)
{
    const SizeTrial& trial = outcome.trial;
    if (trial.settings.empty()) {
        return sentence(TR("At the date of the trial, %1"), {effect});
    }
    return sentence(trial.now ? TR("At the date of the trial and with %1, %2") : TR("With %1, %2"),
                    {triedSettingsText(outcome), effect});
}

} // namespace

Text settingValueText(const TopicSetting& setting)
{
    return withOrigin(shownSettingValue(setting), setting.isAssumed ? LimitOrigin::Assumed : LimitOrigin::None);
}

SizeLines trialLines(const TrialOutcome& outcome, const MomentWords& moment)
{
    const SizeTrial& trial = outcome.trial;
    if (outcome.tried.partition().segments.empty()) {
        return {{.text = sentence(TR("There is no segment."))}};
    }

    SizeLines lines;
    const bool triesLimit = triesSetting(trial, "retention.bytes") || trial.settings.contains("retention.ms");
    if (!outcome.changesCompaction || triesLimit || outcome.tried.retention.goingBytes > 0) {
        lines = triedRetentionLines(outcome, moment);
    }
    if (triesSetting(trial, "segment.")) {
        lines.push_back(rollLine(outcome.tried, moment));
    }
    const bool triesCleaner = triesSetting(trial, "compaction.") || triesSetting(trial, "dirty.") ||
                              trial.settings.contains("delete.retention.ms");
    if (outcome.changesCompaction || triesCleaner) {
        std::ranges::move(compactionLines(outcome.tried), std::back_inserter(lines));
    }
    return lines;
}

std::vector<SheetSpan> trialSpans(const TrialOutcome& outcome)
{
    const RetentionForecast& tried = outcome.tried.retention;
    const bool isOnlyAboutCleaner = outcome.changesCompaction && tried.going == 0;
    if (tried.segments.empty() || isOnlyAboutCleaner) {
        return {};
    }
    const Offset start = tried.segments.front().segment;
    const Offset end = tried.logEnd.value_or(tried.segments.back().segment);

    Text effect = sentence(TR("the next retention check would delete nothing"));
    if (waitsForUpload(outcome.tried)) {
        effect = sentence(TR("segments would be deleted here once they are uploaded"));
    } else if (tried.going > 0) {
        effect = cell::counted({TR_N("the next retention check would delete these %n segments"),
                                "the next retention check would delete this segment"},
                               tried.going);
    }
    const Text label = labelOfTrial(outcome, effect);
    if (tried.going == 0) {
        return {{start, end, label}};
    }

    const SegmentFate* const kept = outcome.tried.firstKept();
    std::vector<SheetSpan> spans = {{start, kept != nullptr ? kept->segment : end, label, SheetTone::Degraded}};
    if (kept != nullptr && !tried.tiered && tried.logStartAfter) {
        spans.push_back({kept->segment, end, sentence(TR("the log would start at offset %1"), {*tried.logStartAfter})});
    }
    return spans;
}

} // namespace core
