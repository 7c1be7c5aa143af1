#include "core/records/statistics/topic_size.h"

#include <algorithm>
#include <cmath>

#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

Text sizeLimitText(const CleanupPolicy& policy, const Settings& settings)
{
    if (!policy.deletes) {
        return sentence(TR("Its cleanup.policy does not include delete, so retention does not limit its size."));
    }
    if (const auto bytes = givenNumber(settings, {"retention.bytes", "log.retention.bytes"}); bytes >= 0) {
        return sentence(TR("retention.bytes lets each partition keep %1, plus a segment of up to %2."),
                        {arg::size(*bytes), arg::size(settings.segmentBytes)});
    }
    if (policy.retentionMs < 0) {
        return sentence(TR("retention.ms and retention.bytes are unlimited, so nothing is deleted."));
    }
    return sentence(
        settings.sourceOf("retention.ms") == SettingSource::Default
            ? TR("Unless retention.ms was changed, the topic keeps records for %1. retention.bytes sets no limit.")
            : TR("The topic keeps records for %1 (retention.ms). retention.bytes sets no limit."),
        {arg::duration(policy.retentionMs)});
}

} // namespace

Text topicSizeText(const PartitionDir& partition, const Settings& settings, std::uint64_t topicBytes,
                   std::uint64_t allBytes)
{
    const double share = static_cast<double>(topicBytes) / std::max(1.0, static_cast<double>(allBytes));
    return sentence(TR("The largest topic is %1, with %2 (%3% of the data). %4"),
                    {arg::path(partition.name ? partition.name->topic : partition.dir), arg::fileSize(topicBytes),
                     arg::number(std::lround(share * 100)),
                     sizeLimitText(cleanupPolicyOf(partition, settings), settings)});
}

} // namespace core
