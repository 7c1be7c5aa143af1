#pragma once
// Joins the events of the topics (core/storage/internal_topics/topic_history.h) with a broker's settings, to tell which
// limits applied when.

#include "core/case/case.h"
#include "core/storage/internal_topics/topic_history.h"

namespace core {

/// A change of the limits that apply in a scope, with what the wider scopes and the broker's file added at that time.
struct RetentionChange {
    TimestampMs time = {};
    ConfigScope scope = {};
    RetentionConfig before = {}; // each member has a value, as in the next
    RetentionConfig after = {};
    bool knowsBefore = false;     // otherwise the scope is assumed to have had no settings
    bool knowsTimeBefore = false; // otherwise before.ms is an assumption

    bool lowersTime() const;
    bool lowersSize() const;
    /// Whether the policy has gained "delete" or "compact".
    bool widensPolicy() const;
};

class RetentionHistory {
public:
    /// The history in the broker's copy of the metadata log, or in `cluster` if that is given.
    /// With `onlyTopic`, here and below, the events of other topics are left out, which is much cheaper.
    static RetentionHistory ofMetadataLog(const Broker& broker, const ClusterState* cluster = nullptr,
                                          std::string_view onlyTopic = {});
    /// The history in these server logs, which are of one node. The times are in its unknown time zone.
    static RetentionHistory ofServerLogs(const Settings& brokerSettings, const CaseEvidence& evidence,
                                         std::optional<std::int32_t> nodeId, std::string_view onlyTopic = {});

    const std::vector<TopicEvent>& events() const { return events_; }
    /// The time of the last record or line.
    TimestampMs end() const { return end_; }
    /// Whether the last line is in a rotated server log, after which the broker has run on.
    bool endsInRotatedLog() const { return endsInRotatedLog_; }

    /// Returns each change as it affected its own scope, the latest first.
    std::vector<RetentionChange> changes() const;
    /// Returns the changes that affected the replicas of a topic on a node since it was created, the latest first.
    std::vector<RetentionChange> changesOf(const std::string& topic, const std::string& nodeId) const;

private:
    using Configs = std::map<ConfigScope, RetentionConfig>;

    explicit RetentionHistory(const Settings& brokerSettings);
    void ignoreDynamicValuesInFile();
    RetentionConfig configNow(const ConfigScope& scope) const;
    RetentionConfig limitsIn(const std::vector<ConfigScope>& scopes, const Configs& rewound) const;
    RetentionChange undo(const TopicEvent& event, const std::vector<ConfigScope>& scopes, Configs& rewound) const;

    std::vector<TopicEvent> events_;
    TimestampMs end_ = {};
    bool endsInRotatedLog_ = false;
    const ClusterState* cluster_ = nullptr; // has the present settings; otherwise `logged_` has them
    Configs logged_;
    RetentionConfig ofFile_; // Kafka's defaults if the file was not given
    bool knowsFile_ = false;
};

/// The node IDs of the server logs in a case. Nothing stands for the logs that name none.
std::vector<std::optional<std::int32_t>> nodesWithServerLogs(const CaseEvidence& evidence);

} // namespace core
