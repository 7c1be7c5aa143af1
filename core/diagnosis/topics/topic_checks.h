#pragma once
// Checks of how intact partitions are used: by groups, by the application that owns the topic, and by the log cleaner.
// They read bounded samples, and the internal topics once for all partitions.

#include "core/diagnosis/check_support/check_options.h"
#include "core/diagnosis/topics/outdated_commits.h"
#include "core/records/statistics/group_table.h"

namespace core {

struct TopicSize {
    std::uint64_t bytes = 0;
    std::optional<std::int32_t> largest = {}; // of the partitions that whole segments keep above retention.bytes
};

class SchemaSet;

/// By partition directory, the offset to which log recovery last truncated it, according to the broker's server log.
using LoggedCuts = std::map<std::string, Offset>;

class TopicChecks {
public:
    explicit TopicChecks(std::vector<std::shared_ptr<const Directory>> logDirs = {}, Settings given = {},
                         GivenUpOf givenUpOf = {}, LoggedCuts loggedCuts = {})
        : logDirs_(std::move(logDirs))
        , given_(std::move(given))
        , givenUpOf_(std::move(givenUpOf))
        , loggedCuts_(std::move(loggedCuts))
    {
    }

    /// `options` has the settings of this partition. Unreadable files are left to checkPartition().
    /// `onlyDirs` are the partitions of its log dir that are checked, unless all are.
    /// `found` is what checkPartition() reported; `sink` may add to it.
    void check(const PartitionDir& partition, const std::vector<Finding>& found, const Account& account,
               const CheckOptions& options, const std::optional<std::vector<std::string>>& onlyDirs,
               const RunContext& context, const FindingSink& sink);

    /// The escaped names of the groups that have committed at least this offset in a partition that was checked.
    std::vector<std::string> groupsFrom(const PartitionDir& partition, Offset offset) const;
    /// Null until a partition has needed them.
    const std::shared_ptr<const GroupTable>& groups() const { return groups_; }

private:
    void readSharedState(const PartitionDir& partition, const PartitionKey& key, const CheckOptions& options,
                         const RunContext& context);
    bool mayHaveCommittedSince(const PartitionDir& partition, const PartitionKey& key);

    std::vector<std::shared_ptr<const Directory>> logDirs_;
    Settings given_;
    GivenUpOf givenUpOf_;
    LoggedCuts loggedCuts_;

    // Read for the first partition that needs them.
    std::optional<LocalReplicas> replicas_;
    std::shared_ptr<const GroupTable> groups_;
    std::shared_ptr<const SchemaSet> schemas_;
    GroupPositions positions_;
    const GroupOffset* furthestBehind_ = nullptr;
    std::map<std::string, TopicSize> sizes_;
    TimestampMs groupsReadAt_ = {};
};

} // namespace core
