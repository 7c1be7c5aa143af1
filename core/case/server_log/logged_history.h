#pragma once
// Reads the history of the topics from the lines of one server log. In ZooKeeper mode no other file has it, and
// DeleteRecords is never in the metadata log.

#include "core/case/server_log/logged_entry.h"
#include "core/storage/internal_topics/topic_history.h"

namespace core {

struct LoggedTopic;

class LoggedHistoryReader {
public:
    /// Takes each event of the run, to tell what a startup repeats from what happens.
    void takeRunEvent(RunEvent event);
    /// Takes an entry with the event PrintsTopic or HasLogs. `topic` is what loggedTopicOf() has read from it.
    void takeSettings(const LoggedEntry& entry, const std::optional<LoggedTopic>& topic);
    /// Takes an entry with the event PrintsHistory.
    void takeEntry(const LoggedEntry& entry);

    /// Returns the events, oldest first. None has `before`, which an earlier file may show.
    std::vector<TopicEvent> finish();

private:
    void add(TopicEvent event);
    void addConfig(TopicEvent::Kind kind, const LoggedEntry& entry, ConfigScope scope,
                   std::optional<RetentionConfig> config);
    void addDeletion(const LoggedEntry& entry, std::string_view topic);
    void addRequest(const LoggedEntry& entry);
    void addBrokerSettings(const LoggedEntry& entry);
    bool isRepeating(const LoggedEntry& entry) const;

    std::deque<TopicEvent> events_;
    std::map<ConfigScope, std::optional<RetentionConfig>> lastConfigs_;
    std::map<std::string, TimestampMs> lastRequests_; // by topic
    bool isStarting_ = false;
    std::int64_t replaysUntil_ = 0;
};

} // namespace core
