#pragma once
// The guard of `seglens place COPY ORIGINAL`, which puts a repaired copy where the original is. It refuses a directory
// that is no copy of the one that it is to replace.

#include <string>

#include "core/base/run_context.h"
#include "core/remedy/repair/place_loss.h"
#include "core/storage/open/open.h"

namespace core {

/// One argument of `place`: a partition dir or a log dir on disk.
struct PlacedDir {
    std::string path; // absolute, without links
    Opened opened;    // by the path as it was given, so a partition that is a link has the log dir of the link

    /// Returns the directory from which a repair with --output wrote this one, or an empty string if that is unknown.
    /// Seglens notes it in an extended attribute, which most ways of copying drop.
    std::string source() const;
};

/// Returns the records that would go with the original. Both must be partition dirs, or both log dirs. Refused if the
/// copy is a replica in a log dir, is the source of `original`, is scrubbed, or belongs to another partition, topic,
/// node or cluster. Reads the logs of both.
Result<PlaceLoss> checkCopy(const PlacedDir& copy, const PlacedDir& original, const RunContext& context);

} // namespace core
