#include "core/report/analyses/retention_summary.h"

#include <algorithm>

namespace core {

namespace {

Text retentionLimits(const RetentionForecast& forecast, LimitOrigin origin)
{
    // `OwnRules` marks the metadata log and stray partitions.
    if (std::ranges::count(forecast.segments, RetentionRule::OwnRules, &SegmentFate::rule) > 0) {
        return sentence(TR("not subject to retention"));
    }
    std::vector<Text> limits;
    if (forecast.limitMs >= 0) {
        const Text limit = cell::asText(arg::duration(forecast.limitMs));
        limits.push_back(withOrigin(limit, forecast.isLimitAssumed ? LimitOrigin::Assumed : origin));
    }
    if (forecast.limitBytes >= 0) {
        limits.push_back(sentence(TR("%1 per partition"), {arg::size(forecast.limitBytes)}));
    }
    if (forecast.policy.compacts) {
        limits.push_back(sentence(TR("compacted")));
    }
    return limits.empty() ? sentence(TR("No limit applies")) : cell::list(limits);
}

} // namespace

void RetentionSummary::add(const std::string& topic, const RetentionForecast& forecast, LimitOrigin origin)
{
    Topic& row = topics_[topic];
    if (++row.partitions == 1) {
        row.limits = retentionLimits(forecast, origin);
    }
    row.bytes += forecast.bytes;
    row.goingBytes += forecast.goingBytes;
    affected_ += forecast.going > 0 ? 1U : 0U;
    // Retention deletes the first `going` segments, so the one after them is the next to expire.
    if (forecast.going < forecast.segments.size()) {
        const std::optional<TimestampMs>& next = forecast.segments[forecast.going].goesAt;
        if (next && (!row.next || *next < *row.next)) {
            row.next = next;
            row.nextExpiry = expiryCell(forecast.segments[forecast.going], forecast);
        }
    }
}

Sheet RetentionSummary::answer() const
{
    std::vector<const std::pair<const std::string, Topic>*> sorted;
    Topic all;
    for (const auto& each : topics_) {
        const Topic& topic = each.second;
        sorted.push_back(&each);
        all.bytes += topic.bytes;
        all.goingBytes += topic.goingBytes;
    }
    std::ranges::stable_sort(sorted, std::greater<>(),
                             [](const auto* each) { return std::pair(each->second.goingBytes, each->second.bytes); });

    SheetTable table{
        .id = "topics",
        .columns = {TR("Topic"), TR("Partitions"), TR("Size"), TR("Limits"), TR("Deleted now"), TR("Next expiry")}};
    for (const auto* const each : sorted) {
        const auto& [name, topic] = *each;
        table.add(
            {{arg::path(name), cell::count(topic.partitions), arg::fileSize(topic.bytes), topic.limits,
              topic.goingBytes > 0 ? SheetCell(arg::fileSize(topic.goingBytes)) : SheetCell(), topic.nextExpiry}});
    }

    return {.answer = {affected_ == 0
                           ? sentence(TR("Retention deletes none of the %1 on disk."), {arg::fileSize(all.bytes)})
                           : cell::counted({TR_N("Retention deletes %1 of %2, from %n partitions."),
                                            "Retention deletes %1 of %2, from %n partition."},
                                           affected_, {arg::fileSize(all.goingBytes), arg::fileSize(all.bytes)})},
            .explanation = {sentence(TR("To see the segments and settings of one partition, pass its directory."))},
            .tables = {std::move(table)}};
}

} // namespace core
