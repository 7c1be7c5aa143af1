// The proposed limit is the size of a topic's largest partition in the case, so it deletes nothing of those files.

#include "core/diagnosis/brokers/unlimited_topics.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/broker/startup/start_loss.h"
#include "core/case/commands/command_fact.h"
#include "core/case/commands/kafka_commands.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/inventory/file_system.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr std::uint64_t kMiB = 1U << 20;

struct TopicOnDisk {
    std::uint64_t bytes = 0;
    std::uint64_t largestBytes = 0;
    std::string largestDir = {};
};

std::map<std::string, TopicOnDisk> topicsOnDisk(const Case& subject, std::size_t logDir)
{
    std::map<std::string, TopicOnDisk> topics;
    const Result<LogDirListing> listing = listLogDir(*subject.logDirs()[logDir].directory);
    for (const std::string& dir : listing ? listing.value().partitionDirs : std::span<const std::string>()) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (!name || name->state != PartitionDirState::Live) {
            continue;
        }
        const std::uint64_t bytes = logBytesFrom(*subject.logDirs()[logDir].directory, dir, Offset{0});
        TopicOnDisk& topic = topics[name->topic];
        topic.bytes += bytes;
        if (bytes >= topic.largestBytes) {
            topic.largestBytes = bytes;
            topic.largestDir = dir;
        }
    }
    return topics;
}

bool growsWithoutLimit(const CaseLogDir& logDir, const TopicOnDisk& topic, const Settings& settings)
{
    const Result<PartitionDir> partition = glancePartition(logDir.directory, topic.largestDir);
    if (!partition || isTiered(settings)) {
        return false;
    }
    // A compacted topic keeps state, which no limit may cut.
    const CleanupPolicy policy = cleanupPolicyOf(partition.value(), settings);
    return policy.deletes && !policy.compacts &&
           givenNumber(settings, {"retention.bytes", "log.retention.bytes"}).value_or(-1) < 0;
}

/// Retention deletes whole segments, so they must be well below the limit. A batch must still fit into one.
std::string limitingSettings(std::uint64_t largestBytes, const Settings& settings)
{
    const std::uint64_t limit = (largestBytes / kMiB + 1) * kMiB;
    const std::int64_t batchBytes = givenNumber(settings, {"max.message.bytes", "message.max.bytes"}).value_or(0);
    const std::uint64_t segmentBytes =
        std::max({limit / 4, 2 * kMiB, static_cast<std::uint64_t>(std::max<std::int64_t>(batchBytes, 0))});
    return std::cmp_less(segmentBytes, settings.segmentBytes)
               ? fmt::format("retention.bytes={},segment.bytes={}", limit, segmentBytes)
               : fmt::format("retention.bytes={}", limit);
}

/// A limit holds for the whole topic, so the other log dirs of the case count too. `topics` are those of `logDir`.
Command commandToLimit(const std::vector<std::string>& names, const std::map<std::string, TopicOnDisk>& topics,
                       const Case& subject, std::size_t logDir)
{
    std::map<std::string, std::uint64_t> largestBytes;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        for (const auto& [name, topic] : i == logDir ? topics : topicsOnDisk(subject, i)) {
            largestBytes[name] = std::max(largestBytes[name], topic.largestBytes);
        }
    }

    Command command;
    for (const std::string& name : names) {
        const Settings settings = subject.brokerOf(logDir).settingsOf(name);
        command.andThen(alterTopicCommand(name, limitingSettings(largestBytes.at(name), settings)));
    }
    return command;
}

} // namespace

std::optional<Finding> checkUnlimitedTopics(const Case& subject, std::size_t logDir)
{
    const std::map<std::string, TopicOnDisk> topics = topicsOnDisk(subject, logDir);
    std::uint64_t usedBytes = 0;
    for (const auto& [name, topic] : topics) {
        usedBytes += topic.bytes;
    }
    if (const std::optional<FileSystem> disk = fileSystemOf(subject, logDir)) {
        usedBytes = std::max(usedBytes, disk->capacityBytes - std::min(disk->capacityBytes, disk->freeBytes));
    }

    constexpr std::uint64_t kTellingPart = 10; // a tenth of the disk
    std::vector<std::string> names;
    std::uint64_t bytes = 0;
    for (const auto& [name, topic] : topics) {
        if (topic.bytes <= usedBytes / kTellingPart || name.starts_with("__")) {
            continue;
        }
        if (growsWithoutLimit(subject.logDirs()[logDir], topic, subject.brokerOf(logDir).settingsOf(name))) {
            names.push_back(name);
            bytes += topic.bytes;
        }
    }
    if (bytes <= usedBytes / 2) {
        return std::nullopt;
    }

    const Command command = commandToLimit(names, topics, subject, logDir);
    FindingDraft finding("disk-topics-unlimited", Severity::Info);
    finding.logDir = static_cast<std::uint32_t>(logDir);
    finding.phrase("topics", namesPhrase(names)).fact("bytes", bytes).phrase("command", commandFact(command));
    return std::move(finding).finish();
}

} // namespace core
