#pragma once
// Batches that stand twice in a segment, byte for byte, as after a copy that was resumed at the wrong place. Removing
// the second one loses nothing.

#include <vector>

#include "core/storage/damage/known_damage.h"
#include "core/storage/segment/walk.h"

namespace core {

/// Follows the walk of one segment. It remembers a place for every few pages, and searches from there.
class RepeatFinder {
public:
    explicit RepeatFinder(FileContent log)
        : log_(std::move(log))
    {
    }

    /// A finder that has kept each valid batch of the log whose offsets ascend.
    static RepeatFinder ofWholeLog(const FileContent& log, const RunContext& context);

    /// Takes the valid batches that stay, in file order and with ascending offsets.
    void keep(const BatchHeader& header);
    /// Whether an earlier batch that was kept has the same bytes.
    bool isCopyOfKept(const BatchHeader& header) const;

private:
    /// Kept batches that lie end to end.
    struct Run {
        Offset lastOffset = {};
        ByteSpan bytes = {};
    };

    FileContent log_;
    std::vector<Run> runs_;
};

/// The copies in a segment whose only fault they are. Empty if it has corrupt bytes, other batches that go backwards,
/// or a gap after a copy, which may then have overwritten records. `end` is the offset that the segment should reach.
std::vector<ByteSpan> removableRepeatsIn(const FileContent& log, Offset end, const RunContext& context);

} // namespace core
