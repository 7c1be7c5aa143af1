// A topic's deletion is read only from lines that cannot be about a reassignment, which also removes partitions:
//
//   Removed 0 offsets associated with deleted partitions: orders-0, orders-1.      every broker up to Kafka 3.9
//   ... while deleting offsets for topics [DeletedTopic[id=..., name=orders]].     a coordinator since Kafka 4
//   Deletion of topic orders successfully completed                                a ZooKeeper controller
//   Replayed RemoveTopicRecord for topic orders with ID ...                        a KRaft controller
//   Removed topic orders with ID ...                                               an older KRaft controller
//
// A node that starts prints all settings again, and a controller replays old deletions, with the time of the start.

#include "core/case/server_log/logged_history.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/case/log_messages/log_words.h"
#include "core/case/log_messages/logged_paths.h"
#include "core/case/settings/logged_topic.h"

namespace core {

namespace {

/// Returns as much of the start of `text` as can be the name of a topic.
std::string_view topicNameAt(std::string_view text)
{
    constexpr std::size_t kLongestTopic = 249; // Kafka's limit
    constexpr std::string_view kLegal = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
    return text.substr(0, std::min(text.find_first_not_of(kLegal), kLongestTopic));
}

std::string_view topicOfPartitionName(std::string_view text)
{
    const std::size_t dash = topicNameAt(text).rfind('-');
    return dash == std::string_view::npos ? std::string_view() : text.substr(0, dash);
}

/// Returns the topics that a group coordinator names as deleted.
std::vector<std::string_view> topicsDroppedByCoordinator(std::string_view text)
{
    std::vector<std::string_view> topics;
    const std::string_view partitions = logTextAfter(text, "associated with deleted partitions: ");
    for (const std::string_view partition : piecesOf(partitions.substr(0, partitions.find(" (")), " ")) {
        topics.push_back(topicOfPartitionName(partition));
    }
    for (const std::string_view word : piecesOf(logTextAfter(text, "deleting offsets for topics "), " ")) {
        topics.push_back(topicNameAt(logTextAfter(word, "name=")));
    }
    return topics;
}

/// A KRaft broker can announce the settings of a new topic before it creates the logs, in the words of a change.
void takeBackChangeOfNewTopic(std::deque<TopicEvent>& events, const ConfigScope& topic, TimestampMs created)
{
    constexpr std::int64_t kAtOnceMs = 5'000;
    constexpr std::ptrdiff_t kMostSearched = 100;
    const auto end = events.rbegin() + std::min(std::ssize(events), kMostSearched);
    const auto last = std::ranges::find(events.rbegin(), end, topic, &TopicEvent::scope);
    if (last != end && last->kind == TopicEvent::Kind::Changed && created - last->time < kAtOnceMs) {
        last->kind = TopicEvent::Kind::Created;
    }
}

} // namespace

void LoggedHistoryReader::takeRunEvent(RunEvent event)
{
    if (beginsRun(event)) {
        isStarting_ = true;
    } else if (event == RunEvent::Ready) {
        isStarting_ = false;
        replaysUntil_ = 0;
    }
}

bool LoggedHistoryReader::isRepeating(const LoggedEntry& entry) const
{
    return isStarting_ || entry.at.time < replaysUntil_;
}

void LoggedHistoryReader::takeSettings(const LoggedEntry& entry, const std::optional<LoggedTopic>& topic)
{
    const std::string_view newLog = logTextAfter(entry.text, "Created log for partition ");
    if (topic) {
        const bool creates = !newLog.empty() || containsText(entry.text, "Creating topic ");
        addConfig(creates ? TopicEvent::Kind::Created : TopicEvent::Kind::Changed, entry, {.name = topic->name},
                  RetentionConfig::of(topic->settings));
    } else if (std::string_view rest = newLog; !rest.empty()) { // old versions do not show the topic's own settings
        const std::string partition = takePartition(rest);
        addConfig(TopicEvent::Kind::Created, entry, {.name = std::string(topicOfPartitionName(partition))}, {});
    }
}

void LoggedHistoryReader::takeEntry(const LoggedEntry& entry)
{
    const std::string_view text = entry.text;
    if (containsText(text, "due to client delete records request")) {
        addRequest(entry);
        return;
    }
    // controller.log shows neither the beginning nor the end of a startup.
    if (containsText(text, "Creating new QuorumController")) {
        constexpr std::int64_t kLongestReplayMs = 60'000;
        replaysUntil_ = entry.at.time + kLongestReplayMs;
        return;
    }

    for (const std::string_view topic : topicsDroppedByCoordinator(text)) {
        addDeletion(entry, topic);
    }
    addDeletion(entry, topicNameAt(logTextAfter(text, "Deletion of topic ")));
    if (!isRepeating(entry)) {
        addDeletion(entry, topicNameAt(logTextAfter(text, "RemoveTopicRecord for topic ")));
        addDeletion(entry, topicNameAt(logTextAfter(text, "] Removed topic ")));
    }
    addBrokerSettings(entry);
}

void LoggedHistoryReader::addBrokerSettings(const LoggedEntry& entry)
{
    for (const std::string_view lead :
         {"entityPath: brokers/", "] Updating node ", "] Updating cluster configuration"}) {
        if (const std::string_view rest = logTextAfter(entry.text, lead); !rest.empty()) {
            // No ID follows for the default of all brokers, which ZooKeeper calls <default>.
            addConfig(TopicEvent::Kind::Changed, entry, ConfigScope::ofBroker(std::string(topicNameAt(rest))),
                      RetentionConfig::of(loggedSettingsIn(rest)));
        }
    }
}

void LoggedHistoryReader::addConfig(TopicEvent::Kind kind, const LoggedEntry& entry, ConfigScope scope,
                                    std::optional<RetentionConfig> config)
{
    // Each partition of a new topic has its line, and each startup repeats the settings.
    const auto last = lastConfigs_.find(scope);
    const bool isKnown = last != lastConfigs_.end();
    if (kind == TopicEvent::Kind::Created && isKnown && last->second == config) {
        takeBackChangeOfNewTopic(events_, scope, {entry.at.time});
    }
    if (isKnown && (last->second == config || !config)) {
        return;
    }
    if (isKnown || lastConfigs_.size() < TopicHistory::kMostEvents) {
        lastConfigs_[scope] = config;
    }

    if (kind == TopicEvent::Kind::Changed && isRepeating(entry)) {
        kind = TopicEvent::Kind::Stated;
    }
    add({.kind = kind, .time = {entry.at.time}, .scope = std::move(scope), .after = config});
}

void LoggedHistoryReader::addDeletion(const LoggedEntry& entry, std::string_view topic)
{
    if (topic.empty()) {
        return;
    }
    ConfigScope scope{.name = std::string(topic)};
    const bool isRepeat =
        !events_.empty() && events_.back().kind == TopicEvent::Kind::Deleted && events_.back().scope == scope;
    if (!isRepeat) {
        lastConfigs_.erase(scope);
        add({.kind = TopicEvent::Kind::Deleted, .time = {entry.at.time}, .scope = std::move(scope)});
    }
}

/// An application can send a request every few seconds, so only the last one of each topic is kept.
void LoggedHistoryReader::addRequest(const LoggedEntry& entry)
{
    const std::string topic(topicOfPartitionName(logTextAfter(entry.text, "partition=")));
    if (!topic.empty() && (lastRequests_.size() < TopicHistory::kMostEvents || lastRequests_.contains(topic))) {
        lastRequests_[topic] = {entry.at.time};
    }
}

void LoggedHistoryReader::add(TopicEvent event)
{
    if (events_.size() == TopicHistory::kMostEvents) {
        events_.pop_front();
    }
    events_.push_back(std::move(event));
}

std::vector<TopicEvent> LoggedHistoryReader::finish()
{
    std::vector<TopicEvent> events(std::make_move_iterator(events_.begin()), std::make_move_iterator(events_.end()));
    for (const auto& [topic, time] : lastRequests_) {
        events.push_back({.kind = TopicEvent::Kind::RecordsDeleted, .time = time, .scope = {.name = topic}});
    }

    // Pasted lines may have no time.
    std::erase_if(events, [](const TopicEvent& each) { return each.time == TimestampMs{0}; });
    std::ranges::stable_sort(events, {}, &TopicEvent::time);
    return events;
}

} // namespace core
