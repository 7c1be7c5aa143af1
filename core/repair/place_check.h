#pragma once
// Whether a directory is a copy of the one that it is to replace, and which records would go with the original.

#include <string>
#include <vector>

#include "core/base/run_context.h"
#include "core/segment/open.h"
#include "core/start/lost_range.h"

namespace core {

/// A partition dir or a log dir on disk.
struct PlacedDir {
    std::string path; // absolute, without links
    Opened opened;    // by the path as it was given, so a partition that is a link has the log dir of the link

    /// The directory from which --output wrote it; empty if that is not known.
    std::string source() const;
};

struct PlaceLoss {
    std::vector<LostRange> ranges;
    std::vector<LostRange> givenUp = {}; // as in RepairPlan
    std::vector<std::string> partitions; // that have such ranges
};

/// Both are of one kind. Refused if the copy is a replica in a log dir, is the source of `original`, is scrubbed, or
/// belongs to another partition, topic, node or cluster. Reads the logs of both.
Result<PlaceLoss> checkCopy(const PlacedDir& copy, const PlacedDir& original, const RunContext& context);

} // namespace core
