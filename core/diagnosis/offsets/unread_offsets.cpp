// An account divides the offsets of a partition into ranges, each with a state such as readable, compacted or missing.
// It is made as if the files were the broker's own. This pass runs afterwards, and withdraws what a bad transfer could
// explain just as well. A gap does not show which file had its offsets, so one failure puts all gaps of the partition
// in doubt, even those that look like compaction.

#include "core/diagnosis/offsets/unread_offsets.h"

#include <algorithm>

#include "core/io/read_failures.h"

namespace core {

namespace {

/// The read failures that concern one partition. A new ReadFailures is not empty: it reports those of the archives and
/// copies that are still open.
class FailedArrivals {
public:
    explicit FailedArrivals(const PartitionDir& partition)
        : partition_(partition)
        , path_(partition.directory->displayPath(partition.dir))
        , failures_(ReadFailures().affecting(path_))
    {
        std::erase_if(failures_, [this](const ReadFailure& failure) {
            // A zip whose listing is intact lacks no member, so a corrupt one outside this partition hides nothing.
            const bool isOtherMemberOfZip =
                failure.othersPresent && !isAtOrBelow(failure.member.value_or(path_), path_);
            // An I/O error of a file inside the partition comes from the disk, and not from a transfer. An archive that
            // is cut off has the same error code, but its path lies around the partition.
            const bool isOfFailingDisk = failure.error.code == Errc::Io && !isAtOrBelow(path_, failure.path);
            return isOtherMemberOfZip || isOfFailingDisk;
        });
    }

    bool any() const { return !failures_.empty(); }

    /// Whether the bytes of this file are not, or not all, those that the broker has.
    bool affects(const std::string& file) const
    {
        const std::string path = joinPath(path_, file);
        return std::ranges::any_of(failures_, [&path](const ReadFailure& failure) {
            return isAtOrBelow(path, failure.member.value_or(failure.path));
        });
    }

    bool affectsAnIndex() const
    {
        return std::ranges::any_of(partition_.files, [this](const NamedFile& file) {
            const bool isIndex = file.name.kind == FileKind::OffsetIndex || file.name.kind == FileKind::TimeIndex;
            return isIndex && affects(file.entry.name);
        });
    }

private:
    const PartitionDir& partition_;
    std::string path_;
    std::vector<ReadFailure> failures_;
};

/// Whether a file that did not arrive can have the batches of this range.
bool mayNotHaveArrived(const AccountRange& range, const PartitionDir& partition, const FailedArrivals& failed)
{
    switch (range.state) {
    case OffsetState::Corrupt: { // corrupt bytes in a file that has arrived whole are the broker's
        const Segment* const segment = partition.segmentOf(range.offsets.from);
        return segment == nullptr || failed.affects(segment->log.name);
    }
    case OffsetState::Deleted: // without a checkpoint, this only rests on the name of the first segment at hand
        return range.offsets.to > partition.logStartCheckpoint.value_or(Offset{});
    case OffsetState::Compacted:
    case OffsetState::Missing:
        return true;
    default:
        return false;
    }
}

} // namespace

void markWhatDidNotArrive(Account& account, const PartitionDir& partition)
{
    const auto isOnDisk = [](const AccountRange& range) {
        return range.state == OffsetState::Readable || range.state == OffsetState::Present;
    };
    if (partition.directory == nullptr || std::ranges::all_of(account.ranges, isOnDisk)) {
        return;
    }
    const FailedArrivals failed(partition);
    if (!failed.any()) {
        return;
    }

    // A loss at the end of the log may have been concluded from an index that points beyond the last batch. If that
    // index did not arrive intact, its bytes can name any offset. The range is then dropped instead of marked, because
    // its offsets may never have existed.
    const AccountRange& last = account.ranges.back();
    if (isDamage(last.state) && last.location == AccountRange::Location::End && failed.affectsAnIndex()) {
        account.ranges.pop_back();
    }

    for (AccountRange& range : account.ranges) {
        if (mayNotHaveArrived(range, partition, failed)) {
            range = {.offsets = range.offsets, .state = OffsetState::NotSent, .location = range.location};
        }
    }
}

} // namespace core
