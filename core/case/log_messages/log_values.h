#pragma once
// The values that a pattern reads from one line of a log.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/id.h"

namespace core {

/// The partition, file and offset that a message is about. Any part may be missing.
struct LogPlace {
    std::string dir = {};               // the partition, as in "orders-0"
    std::string file = {};              // without its directory
    std::optional<Offset> segment = {}; // the base offset
    std::optional<Offset> offset = {};
    friend bool operator==(const LogPlace&, const LogPlace&) = default;
};

/// What a number in a line means. patterns.cpp gives each the label that a pattern writes as {n:label}.
enum class Quantity : std::uint8_t {
    // Offsets
    LogStartOffset,
    LogEndOffset,
    HighWatermark,
    TruncatedTo,
    OffsetBeforeReset, // of a follower, like the next
    OffsetAfterReset,
    LeaderEnd,
    FollowerEnd,

    // Settings
    RetentionMs,
    RetentionBytes,
    MinIsr,

    // Times
    LastModified, // of a segment, like the next
    LargestTimestamp,
    DurationMs,
    PauseMs,
    PauseSeconds,

    // Node IDs
    ControllerId,
    TargetBrokerId,
    OldLeader,
    NewLeader,
    AddedReplica, // a line can have several, like the next
    EligibleReplica,

    // Others
    StoredCrc,
    RequestSize,
    Count
};

/// The numbers of one line, each with its meaning. Most lines have none, and few have more than two.
class LogNumbers {
public:
    void add(Quantity quantity, std::int64_t value) { numbers_.push_back({quantity, value}); }

    /// Returns nothing if the pattern that matched has no such number.
    std::optional<std::int64_t> find(Quantity quantity) const
    {
        const auto found = std::ranges::find(numbers_, quantity, &Number::quantity);
        return found == numbers_.end() ? std::nullopt : std::optional(found->value);
    }

    /// Returns a number that every pattern of the message has.
    std::int64_t at(Quantity quantity) const { return find(quantity).value_or(0); }

    /// Whether one of the numbers with this meaning has the value.
    bool contains(Quantity quantity, std::int64_t value) const
    {
        return std::ranges::any_of(
            numbers_, [&](const Number& each) { return each.quantity == quantity && each.value == value; });
    }

private:
    struct Number {
        Quantity quantity;
        std::int64_t value;
    };
    std::vector<Number> numbers_;
};

/// What is known of a partition that a broker had, and then created again, empty (lost_logs.h).
struct LostLog {
    /// The log end offset before the loss; 0 if the log does not show it.
    Offset endOffset = {};
    /// Whether data files that reach `endOffset` prove that the old records are back. Otherwise producers may have
    /// written new records at the same offsets.
    bool oldEndProvesReturn = false;
};

/// The values of one occurrence of a message.
struct LogValues {
    LogPlace place = {};
    LogNumbers numbers = {};
    std::string name = {};               // the word for {name}, such as a group or a topic
    std::optional<LostLog> lostLog = {}; // concluded from several lines
};

} // namespace core
