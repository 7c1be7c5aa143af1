#pragma once
// The statistics of many partitions, with one row for each topic.

#include <array>
#include <map>

#include "core/records/statistics/partition_stats.h"
#include "core/report/analyses/sheet.h"

namespace core {

class StatisticsSummary {
public:
    void add(const std::string& topic, const PartitionStats& stats);
    bool empty() const { return topics_.empty(); }
    /// The total, then the topics, the largest first.
    Sheet answer() const;

private:
    /// Only sums, because PartitionStats is too large to keep for thousands of topics.
    struct Topic {
        std::uint64_t partitions = 0;
        std::uint64_t logBytes = 0;
        std::uint64_t records = 0; // without control records, as are all that follow
        std::uint64_t batches = 0;
        std::uint64_t payloadBytes = 0;
        decltype(PartitionStats::byCodec) byCodec = {};
        bool isCorrupt = false;
        bool hasReadErrors = false;
    };

    static SheetRow rowOf(const std::string& name, const Topic& topic);

    std::map<std::string, Topic> topics_;
};

} // namespace core
