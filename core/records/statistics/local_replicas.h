#pragma once
// The live replicas in some log dirs of one cluster, by topic and partition.

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

struct PartitionKey {
    std::string topic;
    std::int32_t partition = 0;

    std::string shown() const; // TOPIC-PARTITION, escaped
    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const PartitionKey&, const PartitionKey&) = default;
};

/// Nothing for a -delete, -stray or -future directory, which no client reads, and for one with another name.
std::optional<PartitionKey> liveKeyOf(const std::optional<PartitionDirName>& name);

class LocalReplicas {
public:
    /// `cluster` may be null. `given` are the settings that the user gave, not those of a topic.
    LocalReplicas(const std::vector<std::shared_ptr<const Directory>>& logDirs,
                  std::shared_ptr<const ClusterState> cluster, Settings given = {});

    std::size_t size() const { return locations_.size(); }
    bool contains(const PartitionKey& key) const { return locations_.contains(key); }
    /// Of several replicas, the one with the highest log end offset.
    std::optional<PartitionDir> open(const PartitionKey& key) const;
    /// Ascending.
    std::vector<std::int32_t> partitionsOf(const std::string& topic) const;
    /// One more than the highest partition number of the topic that is here.
    std::size_t leastPartitionCount(const std::string& topic) const;
    /// Null unless the metadata log was read completely and has the topic.
    const ClusterTopic* metadataOf(const std::string& topic) const;
    /// The metadata log or a description of the topic lists all the settings that it has of its own.
    bool knowsOverrides(const std::string& topic) const;
    /// The value of one of those.
    std::optional<std::string> overrideOf(const std::string& topic, const std::string& name) const;
    const Settings& given() const { return given_; }
    /// By topic id.
    std::map<std::string, std::string> topicNames() const;
    /// The first offset that consumers can fetch, which with tiered storage is below the first local segment.
    Offset fetchableFrom(const PartitionDir& partition) const;

private:
    struct Location {
        std::shared_ptr<const Directory> logDir;
        std::shared_ptr<const RootState> root;
        std::string dir;
    };
    std::map<PartitionKey, std::vector<Location>> locations_;
    std::shared_ptr<const ClusterState> cluster_;
    Settings given_;
};

} // namespace core
