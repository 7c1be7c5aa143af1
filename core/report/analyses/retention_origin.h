#pragma once
// Whose time limit applies to a topic. "I set retention.ms, and nothing is deleted" mostly means that the setting went
// to a client or a connector, and never reached the topic.

#include "core/broker/cleanup/retention.h"
#include "core/report/analyses/sheet.h"

namespace core {

struct ClusterState;

enum class LimitOrigin : std::uint8_t {
    Topic,   // its own retention.ms, or one that the user gave
    Broker,  // the topic is known to have none
    Assumed, // the topic's settings are not known
    None     // no retention.ms applies, as with an internal or a compacted topic
};

/// `settings` are those of the topic. `cluster` may be null.
LimitOrigin originOfTimeLimit(const PartitionDir& partition, const Settings& settings, const ClusterState* cluster,
                              const RetentionForecast& forecast);

/// "7 d (broker)".
Text withOrigin(const Text& limit, LimitOrigin origin);

/// When time retention takes a segment that stays, as exactly as its limit is known.
SheetCell expiryCell(const SegmentFate& fate, const RetentionForecast& forecast);

/// If nothing is deleted and the limit is not the topic's own, says so and what to do next.
void addOriginNote(Sheet& sheet, const std::string& topic, LimitOrigin origin, const RetentionForecast& forecast);

} // namespace core
