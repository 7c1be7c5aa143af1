// The names of settings that Kafka has for a topic, and for the broker where the topic leaves them open.

#include <algorithm>
#include <numeric>

#include "core/storage/settings/settings.h"

namespace core {

namespace {

constexpr std::string_view kKnownSettingNames[] = {
    "broker.id",
    "cleanup.policy",
    "compression.gzip.level",
    "compression.lz4.level",
    "compression.type",
    "compression.zstd.level",
    "confluent.tier.enable",
    "delete.retention.ms",
    "errors.deadletterqueue.group.enable",
    "file.delete.delay.ms",
    "flush.messages",
    "flush.ms",
    "follower.replication.throttled.replicas",
    "index.interval.bytes",
    "internal.segment.bytes",
    "leader.replication.throttled.replicas",
    "local.retention.bytes",
    "local.retention.ms",
    "log.cleaner.dedupe.buffer.size",
    "log.cleaner.delete.retention.ms",
    "log.cleaner.enable",
    "log.cleaner.max.compaction.lag.ms",
    "log.cleaner.min.cleanable.ratio",
    "log.cleaner.min.compaction.lag.ms",
    "log.cleaner.threads",
    "log.cleanup.policy",
    "log.flush.interval.messages",
    "log.flush.interval.ms",
    "log.index.interval.bytes",
    "log.index.size.max.bytes",
    "log.local.retention.bytes",
    "log.local.retention.ms",
    "log.message.timestamp.after.max.ms",
    "log.message.timestamp.before.max.ms",
    "log.message.timestamp.type",
    "log.preallocate",
    "log.remote.copy.lag.bytes",
    "log.remote.copy.lag.ms",
    "log.retention.bytes",
    "log.retention.hours",
    "log.retention.minutes",
    "log.retention.ms",
    "log.roll.hours",
    "log.roll.jitter.hours",
    "log.roll.jitter.ms",
    "log.roll.ms",
    "log.segment.bytes",
    "log.segment.delete.delay.ms",
    "max.compaction.lag.ms",
    "max.decompressed.message.bytes",
    "max.message.bytes",
    "message.downconversion.enable",
    "message.format.version",
    "message.max.bytes",
    "message.timestamp.after.max.ms",
    "message.timestamp.before.max.ms",
    "message.timestamp.difference.max.ms",
    "message.timestamp.type",
    "min.cleanable.dirty.ratio",
    "min.compaction.lag.ms",
    "min.insync.replicas",
    "node.id",
    "offsets.retention.minutes",
    "offsets.topic.replication.factor",
    "preallocate",
    "producer.id.expiration.ms",
    "remote.copy.disable", // an alias of remote.log.copy.disable
    "remote.copy.lag.bytes",
    "remote.copy.lag.ms",
    "remote.log.copy.disable",
    "remote.log.delete.on.disable",
    "remote.log.storage.system.enable",
    "remote.storage.enable",
    "retention.bytes",
    "retention.ms",
    "segment.bytes",
    "segment.index.bytes",
    "segment.jitter.ms",
    "segment.ms",
    "transaction.max.timeout.ms",
    "unclean.leader.election.enable",
};

/// How many letters must be changed, added or left out to make one of the other.
std::size_t distance(std::string_view a, std::string_view b)
{
    std::vector<std::size_t> row(b.size() + 1);
    std::iota(row.begin(), row.end(), std::size_t{0});
    for (std::size_t i = 0; i < a.size(); ++i) {
        std::size_t diagonal = row[0];
        row[0] = i + 1;
        for (std::size_t j = 0; j < b.size(); ++j) {
            const std::size_t kept = diagonal + (a[i] == b[j] ? 0 : 1);
            diagonal = row[j + 1];
            row[j + 1] = std::min({kept, diagonal + 1, row[j] + 1});
        }
    }
    return row.back();
}

} // namespace

bool isSettingName(std::string_view name)
{
    return std::ranges::find(kKnownSettingNames, name) != std::end(kKnownSettingNames);
}

std::string closestSettingName(std::string_view name)
{
    if (name == "log.segment.ms") { // many articles teach it, and the closest by spelling is a size
        return "log.roll.ms";
    }
    return std::string(*std::ranges::min_element(kKnownSettingNames, {},
                                                 [&](std::string_view known) { return distance(name, known); }));
}

bool isBrokerSettingName(std::string_view name)
{
    return name.starts_with("log.") || name.starts_with("offsets.") || name == "message.max.bytes" ||
           name == "node.id" || name == "broker.id";
}

} // namespace core
