#pragma once
// What the order of copying rules out. A copy of a running broker can only be ahead of itself in the files that were
// read later. tar and rsync read in any order, so for them nothing is ruled out. The collector reads in this one:
//   1. the checkpoints,
//   2. the names of the .log files that it was asked for,
//   3. leader epochs, indexes and producer snapshots,
//   4. the sizes for its file list,
//   5. those .log files.
// A broker writes a record before any file that refers to it. So in such a copy no checkpoint, and no index of the last
// segment, is ahead of the log, unless the log itself has become shorter meanwhile.

#include "core/storage/segment/partition.h"

namespace core {

struct Broker;
struct CollectorManifest;
struct LogStory;

/// What the order of copying says about the end of a replica's log.
enum class CopiedEnd : std::uint8_t {
    Plausible, // no file is ahead of it, or the order allows that
    Doubtful,  // a file is ahead of it, which a truncation or the log cleaner can have caused
    Lost       // the broker's own log lacks records that it once had
};

/// `partition` and `broker` must outlive it.
class CopyOrder {
public:
    CopyOrder(const PartitionDir& partition, const Broker& broker);

    /// By the checkpoints alone.
    CopiedEnd endByCheckpoints() const;
    /// By the checkpoints, and else by the offset index. `story` is what the broker's server logs say, or null.
    CopiedEnd endByAllFiles(const LogStory* story) const;

    /// Whether the broker can have been appending to the .log file with this base offset when it was read.
    bool mayHaveReadTooEarly(Offset base) const;
    /// For a base offset above that of the last .log file. Whether the broker can have created or removed that segment
    /// at a time that kept it out of the copy.
    bool mayHaveMissedLaterSegment(Offset base) const;
    /// For the active segment as the file list shows it. Whether that size is too small for the files read before it.
    bool isListedTooShort(const Segment& active) const;

private:
    bool showsEndOfLog() const;
    Offset checkpointedOffset() const;
    std::optional<Offset> firstLaterIndex() const;
    bool hasLaterSegmentVanished() const;
    bool hasChangedSinceCheckpoints(const Segment& segment) const;
    bool mayHaveBeenCleaned() const;
    bool isTruncationInSight(const LogStory* story) const;

    const PartitionDir& partition_;
    const Broker& broker_;
    const CollectorManifest* manifest_ = nullptr; // null: the order is unknown
};

} // namespace core
