#include "core/diagnosis/inventory/topic_totals.h"

#include <algorithm>

namespace core {

namespace {

PartitionTotal& totalOfPartition(TopicTotal& topic, const ReplicaInventory& replica)
{
    // The replicas come in the order of their partitions, so the search ends at the first other number.
    for (auto each = topic.partitions.rbegin();
         each != topic.partitions.rend() && each->largest->partition == replica.partition; ++each) {
        if (each->largest->state == PartitionDirState::Live && replica.state == PartitionDirState::Live) {
            return *each;
        }
    }
    topic.partitions.push_back({.largest = &replica});
    return topic.partitions.back();
}

} // namespace

const PartitionTotal& TopicTotal::largestPartition() const
{
    return *std::ranges::max_element(partitions, {}, [](const PartitionTotal& each) { return each.figures.bytes; });
}

std::vector<TopicTotal> topicTotals(const Inventory& inventory, const ReplicaFilter& wanted)
{
    std::vector<TopicTotal> topics;
    for (const ReplicaInventory& replica : inventory.replicas) {
        if (!wanted(replica)) {
            continue;
        }
        if (topics.empty() || topics.back().name != replica.topic) {
            topics.push_back({.name = replica.topic});
        }
        TopicTotal& topic = topics.back();
        topic.figures.add(replica.figures);
        if (topic.retention == nullptr) {
            topic.retention = replica.retention.get();
        }

        PartitionTotal& partition = totalOfPartition(topic, replica);
        partition.figures.add(replica.figures);
        ++partition.replicas;
        if (replica.figures.bytes > partition.largest->figures.bytes) {
            partition.largest = &replica;
        }
    }
    std::ranges::stable_sort(topics, std::greater(), [](const TopicTotal& each) { return each.figures.bytes; });
    return topics;
}

} // namespace core
