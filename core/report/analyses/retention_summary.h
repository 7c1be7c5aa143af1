#pragma once
// The retention of many partitions, with one row for each topic.

#include <map>

#include "core/broker/cleanup/retention.h"
#include "core/report/analyses/retention_origin.h"
#include "core/report/analyses/sheet.h"

namespace core {

class RetentionSummary {
public:
    void add(const std::string& topic, const RetentionForecast& forecast, LimitOrigin origin);
    /// The total, then the topics that lose records at once, then the largest.
    Sheet answer() const;

private:
    struct Topic {
        std::uint64_t partitions = 0;
        std::uint64_t bytes = 0;
        std::uint64_t goingBytes = 0;         // what the next retention check deletes
        std::optional<TimestampMs> next = {}; // the earliest expiry of a segment that stays
        SheetCell nextExpiry = {};
        Text limits = {};
    };
    std::map<std::string, Topic> topics_;
    std::uint64_t affected_ = 0; // partitions
};

} // namespace core
