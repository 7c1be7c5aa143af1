// Only the present settings are known in full. So the history is walked backwards from them, and each change is undone
// in turn. `rewound` has the scopes whose settings then differ from the present ones.

#include "core/case/retention_history.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/io/path.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

bool isLowerLimit(std::int64_t limit, std::int64_t other)
{
    return limit >= 0 && (other < 0 || limit < other);
}

/// A file can hold the logs of several containers.
std::vector<const LogDigest*> eachServerLogIn(const CaseEvidence& evidence)
{
    std::vector<const LogDigest*> logs;
    for (const LogDigest& file : evidence.logs) {
        logs.push_back(&file);
        for (const LogDigest& other : file.others) {
            logs.push_back(&other);
        }
    }
    return logs;
}

/// The scope itself, and the wider ones that are the same for all its replicas.
std::vector<ConfigScope> scopesAround(const ConfigScope& scope)
{
    return {scope, ConfigScope::ofBroker("")};
}

bool changesSettings(const TopicEvent& event)
{
    return event.kind == TopicEvent::Kind::Changed || (event.kind == TopicEvent::Kind::Stated && event.before);
}

void appendEvents(std::vector<TopicEvent>& to, const std::vector<TopicEvent>& from, std::string_view onlyTopic)
{
    for (const TopicEvent& event : from) {
        if (onlyTopic.empty() || !event.scope.isTopic() || event.scope.name == onlyTopic) {
            to.push_back(event);
        }
    }
}

} // namespace

bool RetentionChange::lowersTime() const
{
    return after.policy->deletes && isLowerLimit(*after.ms, *before.ms);
}

bool RetentionChange::lowersSize() const
{
    return after.policy->deletes && isLowerLimit(*after.bytes, *before.bytes);
}

bool RetentionChange::widensPolicy() const
{
    return (after.policy->deletes && !before.policy->deletes) || (after.policy->compacts && !before.policy->compacts);
}

RetentionHistory::RetentionHistory(const Settings& brokerSettings)
{
    const auto isFromBroker = [](const auto& entry) { return entry.second == SettingSource::BrokerFile; };
    knowsFile_ = std::ranges::any_of(brokerSettings.sources, isFromBroker);

    ofFile_.set("cleanup.policy", brokerSettings.cleanupPolicy);
    ofFile_ = ofFile_.over({.ms = brokerSettings.retentionMs,
                            .bytes = givenNumber(brokerSettings, {"log.retention.bytes"}).value_or(-1),
                            .policy = RetentionConfig::Policy{}});
}

/// A broker prints its settings again after a dynamic change, and they then pass for those of its file.
void RetentionHistory::ignoreDynamicValuesInFile()
{
    for (const TopicEvent& event : events_) {
        if (event.scope.isTopic() || !event.after) {
            continue;
        }
        if (event.after->ms == ofFile_.ms) {
            ofFile_.ms = Settings().retentionMs;
            knowsFile_ = false;
        }
        if (event.after->bytes == ofFile_.bytes) {
            ofFile_.bytes = -1;
        }
        if (event.after->policy == ofFile_.policy) {
            ofFile_.policy = RetentionConfig::Policy{};
        }
    }
}

RetentionHistory RetentionHistory::ofMetadataLog(const Broker& broker, const ClusterState* cluster,
                                                 std::string_view onlyTopic)
{
    RetentionHistory history(broker.settings);
    history.cluster_ = cluster != nullptr ? cluster : broker.cluster.get();
    if (history.cluster_ != nullptr && history.cluster_->history != nullptr) {
        appendEvents(history.events_, history.cluster_->history->events, onlyTopic);
        history.end_ = history.cluster_->lastTime.value_or(TimestampMs{});
    }
    history.ignoreDynamicValuesInFile();
    return history;
}

RetentionHistory RetentionHistory::ofServerLogs(const Settings& brokerSettings, const CaseEvidence& evidence,
                                                std::optional<std::int32_t> nodeId, std::string_view onlyTopic)
{
    RetentionHistory history(brokerSettings);
    std::vector<TopicEvent> all;
    for (const LogDigest* const log : eachServerLogIn(evidence)) {
        if (log->nodeId == nodeId || !log->nodeId) { // a rotated log may have no line that names its node
            appendEvents(all, log->history, onlyTopic);
            if (log->end.time > history.end_.value) {
                history.end_ = TimestampMs{log->end.time};
                history.endsInRotatedLog_ = lastName(log->source).find(".log.") != std::string::npos;
            }
        }
    }
    std::ranges::stable_sort(all, {}, &TopicEvent::time);

    for (TopicEvent& event : all) {
        if (event.kind == TopicEvent::Kind::Deleted) {
            history.logged_.erase(event.scope);
        } else if (event.after) {
            if (const auto known = history.logged_.find(event.scope); known != history.logged_.end()) {
                event.before = known->second;
            }
            history.logged_[event.scope] = *event.after;
        }
    }
    history.events_ = std::move(all);
    history.ignoreDynamicValuesInFile();
    return history;
}

RetentionConfig RetentionHistory::configNow(const ConfigScope& scope) const
{
    if (cluster_ == nullptr) {
        const auto found = logged_.find(scope);
        return found == logged_.end() ? RetentionConfig{} : found->second;
    }
    const auto& all = scope.isTopic() ? cluster_->topicConfigs : cluster_->brokerConfigs;
    const auto found = all.find(scope.name);
    return found == all.end() ? RetentionConfig{} : RetentionConfig::of(found->second);
}

/// Returns what the scopes set, of which the narrowest comes first. It leaves open what the broker's file decides.
RetentionConfig RetentionHistory::limitsIn(const std::vector<ConfigScope>& scopes, const Configs& rewound) const
{
    RetentionConfig limits;
    for (const ConfigScope& scope : scopes) {
        const auto earlier = rewound.find(scope);
        limits = limits.over(earlier == rewound.end() ? configNow(scope) : earlier->second);
    }
    return limits;
}

/// Moves `rewound` to before the event. If nothing shows the settings of that time, the scope is assumed to have had
/// none.
RetentionChange RetentionHistory::undo(const TopicEvent& event, const std::vector<ConfigScope>& scopes,
                                       Configs& rewound) const
{
    rewound[event.scope] = *event.after; // a deletion since then has dropped the settings of a topic
    const RetentionConfig after = limitsIn(scopes, rewound);
    rewound[event.scope] = event.before.value_or(RetentionConfig{});
    const RetentionConfig before = limitsIn(scopes, rewound);

    return {.time = event.time,
            .scope = event.scope,
            .before = before.over(ofFile_),
            .after = after.over(ofFile_),
            .knowsBefore = event.before.has_value(),
            .knowsTimeBefore = event.before && (before.ms || knowsFile_)};
}

std::vector<RetentionChange> RetentionHistory::changes() const
{
    std::vector<RetentionChange> changes;
    Configs rewound;
    for (auto event = events_.rbegin(); event != events_.rend(); ++event) {
        if (!changesSettings(*event)) {
            continue;
        }
        RetentionChange change = undo(*event, scopesAround(event->scope), rewound);
        // What a startup states was changed at some earlier time.
        if (event->kind == TopicEvent::Kind::Changed && change.before != change.after) {
            changes.push_back(std::move(change));
        }
    }
    return changes;
}

std::vector<RetentionChange> RetentionHistory::changesOf(const std::string& topic, const std::string& nodeId) const
{
    const ConfigScope ofTopic{.name = topic};
    const std::vector<ConfigScope> scopes{ofTopic, ConfigScope::ofBroker(nodeId), ConfigScope::ofBroker("")};

    std::vector<RetentionChange> changes;
    Configs rewound;
    for (auto event = events_.rbegin(); event != events_.rend(); ++event) {
        // A server log also shows a creation when a replica is reassigned. Its settings still apply from then on.
        const bool beginsTopic = event->kind == TopicEvent::Kind::Deleted ||
                                 (event->kind == TopicEvent::Kind::Created && cluster_ != nullptr);
        if (beginsTopic && event->scope == ofTopic) {
            break;
        }
        if (!changesSettings(*event) || std::ranges::count(scopes, event->scope) == 0) {
            continue;
        }
        if (RetentionChange change = undo(*event, scopes, rewound); change.before != change.after) {
            changes.push_back(std::move(change));
        }
    }
    return changes;
}

std::vector<std::optional<std::int32_t>> nodesWithServerLogs(const CaseEvidence& evidence)
{
    std::vector<std::optional<std::int32_t>> nodes;
    for (const LogDigest* const log : eachServerLogIn(evidence)) {
        if (log->nodeId && std::ranges::count(nodes, log->nodeId) == 0) {
            nodes.push_back(log->nodeId);
        }
    }
    if (nodes.empty() && !evidence.logs.empty()) {
        nodes.emplace_back();
    }
    return nodes;
}

} // namespace core
