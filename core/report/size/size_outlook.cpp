#include "core/report/size/size_outlook.h"

namespace core {

namespace {

ActiveSegmentEnd activeEndByIndexes(const SizeQuery& query)
{
    const bool isDated = !query.glances->empty() && query.glances->back().lastTimestamp;
    return {.maxTimestamp = isDated ? *query.glances->back().lastTimestamp : TimestampMs{-1},
            .nextOffset = query.logEnd};
}

/// Only the log tells of an open transaction, which can end the cleanable range sooner.
CompactionForecast compactionByListing(const SizeQuery& query, const RetentionForecast& retention)
{
    const CleanerSettings cleaner = cleanerSettingsOf(query.sheet.settings);
    return {.now = retention.now,
            .policy = retention.policy,
            .settings = cleaner,
            .range = cleanableRange(*query.sheet.partition, cleaner, query.logEnd, std::nullopt, retention.now)};
}

} // namespace

const SegmentFate* SizeOutlook::firstKept() const
{
    return retention.going < retention.segments.size() ? &retention.segments[retention.going] : nullptr;
}

SizeOutlook sizeOutlook(const SizeQuery& query, std::shared_ptr<const SizeAnswer> content,
                        std::shared_ptr<const CompactionForecast> pass, const RunContext& context)
{
    const PartitionDir& partition = *query.sheet.partition;
    const Settings& settings = query.sheet.settings;
    SizeOutlook outlook{.query = query,
                        .settings = topicSettings(partition, settings, SettingScope::Cleanup),
                        .content = std::move(content)};

    const ActiveSegmentEnd active =
        outlook.content != nullptr ? outlook.content->profile.activeSegmentEnd : activeEndByIndexes(query);
    Result<RetentionForecast> retention =
        retentionForecast(partition, settings, query.sheet.now, context, nullptr, &active);
    if (retention) {
        outlook.retention = std::move(retention).value();
        outlook.origin = originOfTimeLimit(partition, settings, query.sheet.cluster.get(), outlook.retention);
    } else {
        outlook.retention = {.now = query.sheet.now.value_or(latestFileTime(partition)),
                             .policy = cleanupPolicyOf(partition, settings)};
        outlook.whyUnknown = retention.error().message();
    }

    if (outlook.retention.policy.compacts && !partition.segments.empty()) {
        outlook.isPassKnown = pass != nullptr;
        outlook.compaction =
            outlook.isPassKnown
                ? std::move(pass)
                : std::make_shared<const CompactionForecast>(compactionByListing(query, outlook.retention));
    }
    return outlook;
}

Result<SizeOutlook> readSizeOutlook(const SizeQuery& query, const RunContext& context)
{
    ASSIGN_OR_RETURN(SizeAnswer answer,
                     answerSize(*query.sheet.partition, query.sheet.settings, query.sheet.now, context));
    const auto content = std::make_shared<const SizeAnswer>(std::move(answer));
    return sizeOutlook(query, content, content->compaction, context.withoutProgress());
}

} // namespace core
