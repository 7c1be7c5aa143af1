// An index for the checks and commands that need other partitions than the one at hand, such as __consumer_offsets or
// the rest of a topic. The constructor only lists the log dirs and skips those that it cannot read. open() reads a
// partition's names, sizes and small files anew on each call. ClusterState is what the KRaft metadata log says, and
// RootState has the files directly in a log dir, such as the checkpoints.

#include "core/records/statistics/local_replicas.h"

#include "core/base/escape.h"
#include "core/storage/internal_topics/cluster_settings.h"
#include "core/storage/segment/finished_swaps.h"

namespace core {

std::string PartitionKey::shown() const
{
    return escapeName(topic) + '-' + std::to_string(partition);
}

std::optional<PartitionKey> liveKeyOf(const std::optional<PartitionDirName>& name)
{
    if (!name || name->state != PartitionDirState::Live) {
        return std::nullopt;
    }
    return PartitionKey{name->topic, name->partition};
}

LocalReplicas::LocalReplicas(const std::vector<std::shared_ptr<const Directory>>& logDirs,
                             std::shared_ptr<const ClusterState> cluster, Settings given)
    : cluster_(std::move(cluster))
    , given_(std::move(given))
{
    for (const std::shared_ptr<const Directory>& logDir : logDirs) {
        const Result<std::vector<DirEntry>> entries = logDir->names("");
        const Result<std::shared_ptr<const RootState>> root = readRoot(*logDir);
        if (!entries || !root) {
            continue;
        }
        for (const DirEntry& entry : entries.value()) {
            const std::optional<PartitionKey> key = liveKeyOf(parsePartitionDirName(entry.name));
            if (key && entry.kind == EntryKind::Directory) {
                locations_[*key].push_back({logDir, root.value(), entry.name});
            }
        }
    }
}

std::optional<PartitionDir> LocalReplicas::open(const PartitionKey& key) const
{
    std::optional<PartitionDir> best;
    if (const auto found = locations_.find(key); found != locations_.end()) {
        for (const Location& location : found->second) {
            Result<PartitionDir> replica = glancePartition(location.logDir, location.dir, location.root);
            if (replica && (!best || glanceLogEnd(replica.value()) > glanceLogEnd(*best))) {
                best = std::move(replica).value();
            }
        }
    }
    return best;
}

std::vector<std::int32_t> LocalReplicas::partitionsOf(const std::string& topic) const
{
    std::vector<std::int32_t> numbers;
    for (auto at = locations_.lower_bound({topic, 0}); at != locations_.end() && at->first.topic == topic; ++at) {
        numbers.push_back(at->first.partition);
    }
    return numbers;
}

std::size_t LocalReplicas::leastPartitionCount(const std::string& topic) const
{
    const auto last = std::make_reverse_iterator(locations_.upper_bound({topic, INT32_MAX}));
    return last != locations_.rend() && last->first.topic == topic ? static_cast<std::size_t>(last->first.partition) + 1
                                                                   : 0;
}

const ClusterTopic* LocalReplicas::metadataOf(const std::string& topic) const
{
    return cluster_ != nullptr && !cluster_->lacksRecords() ? cluster_->topicNamed(topic) : nullptr;
}

bool LocalReplicas::knowsOverrides(const std::string& topic) const
{
    return metadataOf(topic) != nullptr || (given_.topics && given_.topics->contains(topic));
}

std::optional<std::string> LocalReplicas::overrideOf(const std::string& topic, const std::string& name) const
{
    // What the user gave ranks above the metadata log.
    for (const TopicSettings* const all :
         {given_.topics.get(), cluster_ != nullptr ? &cluster_->topicConfigs : nullptr}) {
        if (all != nullptr && all->contains(topic) && all->at(topic).contains(name)) {
            return all->at(topic).at(name);
        }
    }
    return std::nullopt;
}

std::map<std::string, std::string> LocalReplicas::topicNames() const
{
    std::map<std::string, std::string> names;
    if (cluster_ != nullptr) {
        for (const auto& [id, topic] : cluster_->topics) {
            names[id] = topic.name;
        }
        return names;
    }
    // Without the metadata log, each replica's partition.metadata supplies the ID.
    for (const auto& [key, locations] : locations_) {
        if (const std::optional<PartitionDir> replica = open(key); replica && replica->metadata) {
            names[replica->metadata->topicId] = key.topic;
        }
    }
    return names;
}

Offset LocalReplicas::fetchableFrom(const PartitionDir& partition) const
{
    const bool tiered = partition.name && isTiered(settingsOfTopic(given_, cluster_.get(), partition.name->topic));
    return (tiered ? partition.logStartCheckpoint : logStartAfterSwaps(partition)).value_or(Offset{0});
}

} // namespace core
