#pragma once
// What fills a partition, and what would make it smaller.

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/remedy/size/size_measures.h"

namespace core {

/// A row of the table of record sizes: one size class, or several neighbours.
struct SizeRange {
    std::size_t fromClass = 0;
    std::size_t toClass = 0; // exclusive
    RecordTally tally = {};
};

struct SizeAnswer {
    SizeProfile profile = {};
    Text cause = {};                        // a clause, "one key holds half of the bytes"; empty if nothing stands out
    std::vector<SizeRange> sizeRanges = {}; // at most five, from the smallest to the largest record
    std::vector<SizeMeasure> measures = {};
    std::shared_ptr<const CompactionForecast> compaction = {}; // null unless the topic is compacted
};

/// `now`: nothing for the latest time in the files. Error: Cancelled.
Result<SizeAnswer> answerSize(const PartitionDir& partition, const Settings& settings, std::optional<TimestampMs> now,
                              const RunContext& context);

} // namespace core
