#include "core/broker/startup/start_strays.h"

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_model.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

constexpr std::size_t kMostNameBytes = 255;
constexpr std::size_t kUniqueDigits = 32;

} // namespace

Belonging belongingOf(const StartOptions& options, const StartIdentity& broker, const std::string& topicId,
                      std::int32_t partition)
{
    const bool known = options.topicIds || options.cluster != nullptr;
    if (topicId.empty() && (known || broker.kraft)) {
        return Belonging::NoTopicId;
    }
    if (options.topicIds) {
        return options.topicIds->contains(topicId) ? Belonging::Here : Belonging::UnknownTopic;
    }
    // The broker decides by the metadata that it has fetched again, not by what is left of a corrupt copy.
    if (options.cluster == nullptr || options.cluster->lacksRecords()) {
        return Belonging::Here;
    }
    if (options.cluster->topicOfId(topicId) == nullptr) {
        return Belonging::UnknownTopic;
    }
    const ClusterPartition* const replicas = options.cluster->partitionOf(topicId, partition);
    const bool here = replicas != nullptr && (!broker.nodeId || replicas->hasReplica(*broker.nodeId));
    return here ? Belonging::Here : Belonging::NoReplica;
}

Text strayReason(Belonging belonging, std::int32_t partition)
{
    switch (belonging) {
    case Belonging::NoTopicId:
        return {{TR("The directory has no topic ID, which KRaft needs to identify the replica.")}};
    case Belonging::NoReplica:
        return {{TR("The cluster does not assign a replica of partition %1 to this broker.")},
                {arg::number(partition)}};
    case Belonging::Here:
    case Belonging::UnknownTopic:
        break;
    }
    return {{TR("The topic ID of this directory is not in the cluster metadata.")}};
}

bool isAssignedHere(const StartOptions& options, const StartIdentity& broker, const std::string& topicId,
                    std::int32_t partition)
{
    if (options.assignedHere || options.cluster == nullptr || !broker.nodeId || broker.directoryId.empty()) {
        return options.assignedHere.value_or(false);
    }
    const ClusterPartition* const replicas = options.cluster->partitionOf(topicId, partition);
    return replicas != nullptr && replicas->directoryOf(*broker.nodeId) == broker.directoryId;
}

std::string markedDirName(const PartitionDirName& name, const std::string& unique, const char* suffix)
{
    const std::string tail = "-" + std::to_string(name.partition) + ".";
    const std::size_t most = kMostNameBytes - tail.size() - kUniqueDigits - std::string_view(suffix).size();
    return name.topic.substr(0, most) + tail + unique + suffix;
}

bool isReplacedByFutureLog(const StartOptions& options, const std::vector<StartIdentity>& others,
                           const PartitionsElsewhere& elsewhere, const PartitionDirName& name,
                           const std::string& topicId)
{
    const auto future = elsewhere.find({name.topic, name.partition, PartitionDirState::Future});
    if (future == elsewhere.end() || name.state != PartitionDirState::Live || options.assignedHere) {
        return false;
    }
    for (const auto& [i, dir] : future->second) {
        if (isAssignedHere(options, others[i], topicId, name.partition)) {
            const Result<FileContent> file = options.otherLogDirs[i]->open(dir + '/' + kPartitionMetadataFile);
            return file && readPartitionMetadata(file.value().bytes()).topicId == topicId;
        }
    }
    return false;
}

PartitionsElsewhere partitionsElsewhere(const StartOptions& options)
{
    PartitionsElsewhere found;
    for (std::size_t i = 0; i < options.otherLogDirs.size(); ++i) {
        for (const DirEntry& entry : orThrow(options.otherLogDirs[i]->names(""))) {
            const std::optional<PartitionDirName> name = parsePartitionDirName(entry.name);
            if (name && entry.kind == EntryKind::Directory) {
                found[{name->topic, name->partition, name->state}].push_back({i, entry.name});
            }
        }
    }
    return found;
}

} // namespace core
