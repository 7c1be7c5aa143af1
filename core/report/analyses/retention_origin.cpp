#include "core/report/analyses/retention_origin.h"

#include <algorithm>

#include "core/case/commands/kafka_commands.h"
#include "core/records/statistics/local_replicas.h"
#include "core/storage/internal_topics/internal_topic.h"

namespace core {

LimitOrigin originOfTimeLimit(const PartitionDir& partition, const Settings& settings, const ClusterState* cluster,
                              const RetentionForecast& forecast)
{
    const std::optional<PartitionKey> key = liveKeyOf(partition.name);
    const bool hasOwnRules = std::ranges::count(forecast.segments, RetentionRule::OwnRules, &SegmentFate::rule) > 0;
    const bool followsRetentionMs = forecast.policy.deletes && !forecast.policy.builtInRetention && !forecast.tiered;
    if (!key || internalTopicOf(key->topic) || hasOwnRules || !followsRetentionMs) {
        return LimitOrigin::None;
    }

    // Settings keep the name under which they were given, and a broker's is log.retention.ms.
    if (settings.isGiven("retention.ms")) {
        return LimitOrigin::Topic;
    }
    const bool isInMetadata = cluster != nullptr && cluster->isWhole() && cluster->topicNamed(key->topic) != nullptr;
    const bool isDescribed = settings.topics != nullptr && settings.topics->contains(key->topic);
    return isInMetadata || isDescribed ? LimitOrigin::Broker : LimitOrigin::Assumed;
}

Text withOrigin(const Text& limit, LimitOrigin origin)
{
    switch (origin) {
    case LimitOrigin::Topic:
        return sentence(TR("%1 (topic)"), {limit});
    case LimitOrigin::Broker:
        return sentence(TR("%1 (broker)"), {limit});
    case LimitOrigin::Assumed:
        return sentence(TR("%1 (assumed)"), {limit});
    case LimitOrigin::None:
        break;
    }
    return limit;
}

SheetCell expiryCell(const SegmentFate& fate, const RetentionForecast& forecast)
{
    return fate.goesAt && forecast.isLimitAssumed ? assumedExpiryText(*fate.goesAt - forecast.now)
                                                  : cell::knownTime(fate.goesAt);
}

void addOriginNote(Sheet& sheet, const std::string& topic, LimitOrigin origin, const RetentionForecast& forecast)
{
    const bool isHeldBack = std::ranges::count(forecast.segments, RetentionRule::HeldBack, &SegmentFate::rule) > 0;
    if (forecast.going > 0 || forecast.bytes == 0 || isHeldBack) {
        return;
    }

    if (origin == LimitOrigin::Broker) {
        const Text why =
            sentence(TR("%1 has no retention.ms of its own, so the broker's limit applies. Setting retention.ms in a "
                        "producer or a connector has no effect. To delete records sooner, set it on the topic:"),
                     {arg::path(topic)});
        sheet.notes.push_back(
            {.paragraphs = {why}, .command = render(alterTopicCommand(topic, "retention.ms=MILLISECONDS"))});
    } else if (origin == LimitOrigin::Assumed) {
        const Text why = sentence(TR("These files do not show whether %1 has a retention.ms of its own. "
                                     "Add the output of kafka-topics.sh --describe to the paths."),
                                  {arg::path(topic)});
        sheet.notes.push_back({.paragraphs = {why}});
    }
}

} // namespace core
