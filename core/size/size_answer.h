#pragma once
// The answer to "Why is this partition so big, and what would make it smaller?": its figures, and the sentences about
// them.

#include <cstdint>
#include <optional>
#include <vector>

#include "core/size/size_measures.h"

namespace core {

/// A row of the table of record sizes: one size class, or several neighbours.
struct SizeRange {
    std::size_t fromClass = 0;
    std::size_t toClass = 0; // exclusive
    RecordTally tally = {};
};

struct SizeAnswer {
    SizeProfile profile = {};
    Text headline = {};
    std::vector<Text> details = {};
    std::vector<SizeRange> sizeRanges = {}; // at most five, from the smallest to the largest record
    std::vector<SizeMeasure> measures = {};
    std::vector<Text> retention = {}; // how long the stored records stay
};

/// `now`: nothing for the latest time in the files. Error: Cancelled.
Result<SizeAnswer> answerSize(const PartitionDir& partition, const Settings& settings, std::optional<TimestampMs> now,
                              const RunContext& context);

} // namespace core
