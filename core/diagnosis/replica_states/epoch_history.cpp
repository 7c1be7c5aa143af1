// Two logs have diverged if their epochs differ at their last common offset. The conflict then begins where one of the
// epochs begins, so only those offsets are tried.
//
// Compaction blurs this. A follower notes the start of an epoch at the first batch of it that it fetches. If the
// cleaner had already removed the earlier batches, the follower's entry is too late, though never too early. So below
// the cleaner point, two logs of one history can have different epochs, and a difference needs more proof.
//
// An example with the cleaner point at 100: log A has epoch 1 from offset 40, and log B has epoch 1 from 60 and epoch 2
// from 150. Both end at 200. The difference at 40 may be a late entry of B, so the conflict is at 150.
//
// Offsets have no subtraction of a number, so `end + -1` is the last offset before `end`.

#include "core/diagnosis/replica_states/epoch_history.h"

#include <algorithm>

namespace core {

namespace {

/// The end of the offsets whose epochs the replica knows. That is normally its log end. An old backup that ends at 100
/// in epoch 3 must not seem to claim epoch 3 for offset 500, or it would conflict with every later leader. Only a
/// replica whose own files show that its log was longer (lostItsEnd()) knows more.
Offset historyEndOf(const ReplicaState& replica)
{
    if (!replica.lostItsEnd() || replica.epochs.empty()) {
        return replica.end;
    }

    // The records are gone, but leader-epoch-checkpoint still tells the epochs up to the start of its last entry. It
    // does not tell where that last epoch ended, so at most the epoch's first offset is added.
    //
    // The entry may be of a leader that never wrote, so even that offset only counts if something shows a record there.
    // Either a checkpoint or an index shows a longer log (`formerEnd`), or the first batch of that epoch was torn, and
    // its remains are the corrupt tail.
    const Offset lastStart = replica.epochs.back().startOffset;
    const bool hadRecords = replica.formerEnd > lastStart || (lastStart == replica.end && replica.tail.isCorrupt());
    return std::max(replica.end, hadRecords ? lastStart + 1 : lastStart);
}

/// Finds the first conflict of two logs. `cleanedBelow_` is the higher of their cleaner points, and the "cleaned part"
/// is everything below it. A "late entry" is an epoch whose start a follower has noted too late, as described above.
class EpochComparer {
public:
    EpochComparer(const ReplicaState& a, const ReplicaState& b)
        : a_(a)
        , b_(b)
        , cleanedBelow_(std::max(a.facts.cleanedBelow(), b.facts.cleanedBelow()))
    {
    }

    std::optional<Offset> firstConflict() const
    {
        const std::optional<Offset> last = lastComparableOffset(a_, b_);
        if (!last || !differAt(*last)) {
            return std::nullopt;
        }

        // If even the last common offset is in the cleaned part, the difference must be one that no late entry
        // explains.
        const bool endsInCleanedPart = *last < cleanedBelow_;
        if (endsInCleanedPart && !isConflictProvenAt(*last)) {
            return std::nullopt;
        }

        // The logs have diverged, and it remains to find where. Each start of an epoch is a candidate. A start at which
        // the conflict is proven counts as it is. Any other is moved up to `reliableFrom`, and counts if the epochs
        // differ there.
        //
        // Normally `reliableFrom` is the cleaner point, above which no entry is late. If the shorter log ends below
        // that, it is the start of that log's last epoch. From there on its own epoch is certain, because it has no
        // later entry that could be late. With the cleaner point at 100:
        //   A: epoch 0 from 0, epoch 3 from 50, ends at 80
        //   B: epoch 0 from 0, epoch 1 from 40, epoch 2 from 90, ends at 120
        // The difference at 40 is not proven, since A's epoch 3 may have begun earlier than noted. So 40 is moved up to
        // 50, where A has epoch 3 and B has not, and the result is 50.
        //
        // The longer log's entry for that same epoch can still be late, and the result is then too early.
        const ReplicaState& shorter = shorterLog();
        const Offset reliableFrom = endsInCleanedPart ? shorter.epochs.back().startOffset : cleanedBelow_;

        // The logs differ at `*last`, so a candidate beyond it has no effect.
        Offset conflict = *last;
        for (const ReplicaState* const replica : {&a_, &b_}) {
            for (const EpochEntry& entry : replica->epochs) {
                const Offset start = entry.startOffset;
                const Offset candidate = isConflictProvenAt(start) ? start : std::max(start, reliableFrom);
                if (differAt(candidate)) {
                    conflict = std::min(conflict, candidate);
                }
            }
        }
        return conflict;
    }

private:
    /// The leader epochs break a tie, so that the result does not depend on the order of the two logs.
    const ReplicaState& shorterLog() const
    {
        if (a_.end != b_.end) {
            return a_.end < b_.end ? a_ : b_;
        }
        return a_.epochs.back().startOffset < b_.epochs.back().startOffset ? a_ : b_;
    }

    bool differAt(Offset offset) const
    {
        const std::optional<std::int32_t> inA = a_.epochAt(offset);
        const std::optional<std::int32_t> inB = b_.epochAt(offset);
        return inA && inB && *inA != *inB;
    }

    /// The highest epoch that the log can truly have had at `offset`. In the cleaned part, any later epoch that begins
    /// there may in truth have begun before `offset`.
    /// With the cleaner point at 100, take a log with epoch 0 from 0, epoch 1 from 60 and epoch 2 from 150. At offset
    /// 40 it may have had epoch 1, but not epoch 2. Another log with epoch 1 at 40 thus proves no conflict, whereas one
    /// with epoch 2 there does.
    std::optional<std::int32_t> highestPossibleEpochAt(const ReplicaState& replica, Offset offset) const
    {
        // An entry that is noted exactly at the cleaner point can be late too, so that offset is included.
        const Offset lastBlurred = std::min(cleanedBelow_, historyEndOf(replica) + -1);
        return replica.epochAt(std::max(offset, lastBlurred));
    }

    /// Whether the epochs differ at `offset` in a way that no late entry explains.
    /// differAt() ensures that both logs know an epoch at `offset`, and so at every later one: no optional is empty.
    bool isConflictProvenAt(Offset offset) const
    {
        return differAt(offset) && (a_.epochAt(offset) > highestPossibleEpochAt(b_, offset) ||
                                    b_.epochAt(offset) > highestPossibleEpochAt(a_, offset));
    }

    const ReplicaState& a_;
    const ReplicaState& b_;
    Offset cleanedBelow_;
};

} // namespace

std::int32_t lastEpochWithRecords(const ReplicaState& replica)
{
    return replica.epochAt(historyEndOf(replica) + -1).value_or(-1);
}

std::optional<Offset> lastComparableOffset(const ReplicaState& a, const ReplicaState& b)
{
    const Offset last = std::min(historyEndOf(a), historyEndOf(b)) + -1;
    return a.epochAt(last) && b.epochAt(last) ? std::optional(last) : std::nullopt;
}

std::optional<Offset> firstEpochConflict(const ReplicaState& a, const ReplicaState& b)
{
    return EpochComparer(a, b).firstConflict();
}

} // namespace core
