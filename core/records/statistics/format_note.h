#pragma once
// What the keys and values of a partition look like, and which records differ, in a sentence or two.

#include <optional>
#include <vector>

#include "core/base/run_context.h"
#include "core/base/text.h"
#include "core/storage/segment/partition.h"

namespace core {

struct FormatNote {
    std::vector<Text> sentences = {}; // empty without records
    std::optional<Offset> firstOutlier = {};
};

/// Reads only the end of a large log, and then says so.
FormatNote readFormatNote(const PartitionDir& partition, const RunContext& context);

} // namespace core
