#pragma once
// The events by which records disappear without any damage: the deletion of a topic, a change of its retention or
// cleanup policy, and DeleteRecords. They come from the metadata log (metadata_history.h) or from a server log
// (core/case/server_log/logged_history.h).

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/id.h"

namespace core {

/// What a dynamic setting was made for. The first of these that has a value applies to a replica.
struct ConfigScope {
    enum class Kind : std::uint8_t { Topic, Broker, AllBrokers };
    Kind kind = Kind::Topic;
    std::string name = {}; // of the topic, or the node ID

    /// An empty ID stands for the default of all brokers, as it does in Kafka.
    static ConfigScope ofBroker(std::string nodeId);
    bool isTopic() const { return kind == Kind::Topic; }
    // NOLINTNEXTLINE(modernize-use-nullptr)
    friend auto operator<=>(const ConfigScope&, const ConfigScope&) = default;
};

/// The settings of one scope that decide what is deleted. What the scope leaves open has no value.
struct RetentionConfig {
    struct Policy {
        bool deletes = true;
        bool compacts = false;
        friend bool operator==(const Policy&, const Policy&) = default;
    };
    std::optional<std::int64_t> ms = {}; // negative: no limit, like the next
    std::optional<std::int64_t> bytes = {};
    std::optional<Policy> policy = {};

    /// Whether this name of a topic's or broker's setting is one of the three.
    static bool isSetting(std::string_view name);
    /// Picks them from all settings of a scope.
    static RetentionConfig of(const std::map<std::string, std::string>& settings);
    /// An empty or invalid value removes the setting.
    void set(std::string_view name, std::string_view value);
    /// Takes what this leaves open from a wider scope.
    RetentionConfig over(const RetentionConfig& wider) const;
    friend bool operator==(const RetentionConfig&, const RetentionConfig&) = default;
};

struct TopicEvent {
    enum class Kind : std::uint8_t {
        Created,
        Deleted,
        Changed,
        Stated, // the settings were repeated, as at startup, and nothing says when they were made
        RecordsDeleted
    };
    Kind kind = Kind::Changed;
    TimestampMs time = {};
    ConfigScope scope = {};                     // the name of a deleted topic is empty if nothing shows it
    std::string topicId = {};                   // of a creation or deletion in the metadata log
    std::optional<RetentionConfig> before = {}; // of a change, if it is known
    std::optional<RetentionConfig> after = {};  // of a change, and of a creation or statement that shows it
};

struct TopicHistory {
    /// Bounds the memory for one log. The oldest events give way.
    static constexpr std::size_t kMostEvents = 10'000;
    std::vector<TopicEvent> events = {}; // oldest first
};

} // namespace core
