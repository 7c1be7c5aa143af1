// A cursor, which is a position and an offset, moves from the start of the log over each run to the active segment.
// Whatever it must cross to reach the next run is one of three things:
//
//   - Bytes. They are in no run, so they are corrupt. This is a hole, even if no offset is lacking.
//   - Only offsets, which compaction cannot have removed. They are missing, and this is a hole too.
//   - Only offsets, which compaction may have removed. This is no hole.
//
// The bytes after the last run are the tail of the log. They are kept apart, since no later batch tells their offsets.

#include "core/diagnosis/replica_survey/survey_holes.h"

#include <algorithm>

#include "core/diagnosis/offsets/compacted_gaps.h"
#include "core/diagnosis/offsets/journaled_gaps.h"

namespace core {

namespace {

/// How many of the bytes from `from` up to `to` are in this segment, which is one of those that they touch.
std::uint64_t bytesOfSegmentBetween(const Segment& segment, const SegmentPosition& from, const SegmentPosition& to)
{
    const std::uint64_t begin = segment.base == from.segment ? from.pos : 0;
    const std::uint64_t end = segment.base == to.segment ? to.pos : segment.log.size;
    return end - begin;
}

class SurveyHoleFinder {
public:
    SurveyHoleFinder(ReplicaFiles& replica, ReplicaState& state, std::span<const SegmentPosition> misplaced)
        : replica_(replica)
        , files_(replica.files)
        , state_(state)
        , misplaced_(misplaced)
    {
    }

    /// The replica must have a segment.
    void find()
    {
        const Offset firstBase = files_.segments.front().base;
        state_.start = firstOffsetItShouldHave();
        position_ = {firstBase, 0};
        offset_ = state_.start;

        // What precedes the first segment is judged on its own, because the cleaner may have removed the first records
        // of that segment, and those must not become part of the hole.
        if (mayHaveCompactionGaps(state_.facts) && offset_ < firstBase) {
            crossTo({firstBase, 0}, firstBase);
        }

        for (const BatchRun& run : replica_.runs) {
            crossTo({run.segment, run.pos}, run.offsets.from);
            position_.pos += run.bytes;
            offset_ = run.offsets.to;
        }

        // Even without an intact batch, the active segment shows by its name how far the log had come. Before it, there
        // can still be corrupt bytes at the end of earlier segments, or offsets that no segment has.
        const Segment& active = files_.segments.back();
        if (position_.segment < active.base || offset_ < active.base) {
            crossTo({active.base, 0}, active.base);
        }

        state_.end = offset_;
        state_.tail = {.bytes = bytesUpTo({active.base, active.log.size})};
        if (state_.tail.isCorrupt() && isTailPreallocated(active)) {
            state_.tail = {};
        }
    }

private:
    /// The offset at which the cursor begins. On entry, `state_.start` is the base offset of the first segment.
    ///
    /// Say that this is 500, and the leader epochs begin at 100. Retention would have cut the epochs too, so segments
    /// may be gone. On a stopped broker, 100 to 499 therefore become a hole, which is filled as far as another replica
    /// still has it. On a running broker the epochs can lag behind retention, so the start stays, and
    /// findEarlyDeletions() adds the hole later if another replica bears it out.
    Offset firstOffsetItShouldHave() const
    {
        if (state_.running) {
            return state_.start;
        }
        if (const std::optional<AccountRange> open = openGapBefore(replica_.openGaps, state_.start)) {
            const Offset logStart = std::min(files_.logStartCheckpoint.value_or(Offset{}), state_.start);
            return std::max(open->offsets.from, logStart);
        }

        // A tiered log keeps the epochs of its uploaded offsets, so there 100 to 499 can be absent without any loss.
        // The topic's setting alone is not accepted as proof of that. The log must also have an entry in
        // log-start-offset-checkpoint, which a broker writes for tiered logs. Without one, the hole is made.
        // claimedLogStartOf() asks for that entry only with Tri::Unknown, so Tri::Yes is passed as Tri::Unknown too.
        const bool mayBeTiered = state_.facts.tiered != Tri::No;
        return claimedLogStartOf(files_, mayBeTiered ? Tri::Unknown : Tri::No).value_or(state_.start);
    }

    /// Moves the cursor to `next`, where the log goes on with `nextOffset`, and records what lies in between.
    void crossTo(const SegmentPosition& next, Offset nextOffset)
    {
        const OffsetSpan gap{offset_, std::max(offset_, nextOffset)};
        const SurveyedHole hole{gap, bytesUpTo(next)};
        // Recovery truncates at the first corrupt bytes that it meets, so only the first cut counts.
        if (!state_.recoveryCut) {
            state_.recoveryCut = recoveryCutBefore(next);
        }

        if (hole.isCorrupt() || (!gap.empty() && isMissing(gap, next))) {
            state_.holes.push_back(hole);
        } else if (!gap.empty()) {
            replica_.gaplessFrom = std::max(replica_.gaplessFrom, gap.to);
        }

        position_ = next;
        offset_ = gap.to;
    }

    /// The segments from that of the cursor to that of `next`, both included.
    std::span<const Segment> segmentsUpTo(const SegmentPosition& next) const
    {
        const auto first = std::ranges::lower_bound(files_.segments, position_.segment, {}, &Segment::base);
        return {first, std::ranges::upper_bound(first, files_.segments.end(), next.segment, {}, &Segment::base)};
    }

    /// Describes the bytes from the cursor up to `next`.
    BytesInHole bytesUpTo(const SegmentPosition& next) const
    {
        BytesInHole bytes;
        for (const Segment& segment : segmentsUpTo(next)) {
            bytes.size += bytesOfSegmentBetween(segment, position_, next);
        }

        const auto misplaced = std::ranges::lower_bound(misplaced_, position_);
        bytes.hasMisplacedBatches = misplaced != misplaced_.end() && *misplaced < next;

        const SegmentSpan atCursor{.segment = position_.segment, .pos = position_.pos}; // only a key for the search
        const auto foreign = std::ranges::lower_bound(replica_.foreign, atCursor);
        bytes.hasForeignBatches =
            foreign != replica_.foreign.end() && SegmentPosition{foreign->segment, foreign->pos} < next;
        return bytes;
    }

    /// The offset at which log recovery will truncate the log because of corrupt bytes between the cursor and `next`.
    std::optional<Offset> recoveryCutBefore(const SegmentPosition& next) const
    {
        for (const Segment& segment : segmentsUpTo(next)) {
            if (bytesOfSegmentBetween(segment, position_, next) > 0 && recoveryCutsLogIn(segment)) {
                return std::max(offset_, segment.base);
            }
        }
        return std::nullopt;
    }

    /// Whether the next start truncates the whole log at corrupt bytes in this segment.
    bool recoveryCutsLogIn(const Segment& segment) const
    {
        // How the broker will start shows only in the checkpoints and the clean shutdown file of a stopped log dir.
        if (!files_.root->known || state_.running) {
            return false;
        }

        // Kafka recovers a segment without an offset index first, and on its own, even after a clean shutdown. It
        // truncates that segment and keeps the later ones, so the log gets shorter only if the segment is the last.
        if (!segment.index) {
            return segment.isActive();
        }

        // After an unclean shutdown it recovers the segments that reach beyond the recovery point, and deletes all that
        // follow a corrupt one.
        const bool isUnflushed = segment.nextBase.value_or(Offset{INT64_MAX}) > files_.recoveryPoint.value_or(Offset{});
        return !files_.root->cleanMarker && isUnflushed;
    }

    /// Whether these offsets between the cursor and `next`, for which there are no bytes, are not the cleaner's work.
    bool isMissing(OffsetSpan gap, const SegmentPosition& next) const
    {
        // Compaction keeps the base offset of the first segment, so it leaves no gap before that.
        if (!mayHaveCompactionGaps(state_.facts) || gap.from < files_.segments.front().base) {
            return true;
        }
        const bool isBetweenSegments = position_.segment != next.segment;
        if (isBetweenSegments && hasOpenGapWithin(replica_.openGaps, gap)) {
            return true;
        }
        // isGapDoubtful() tells whether anything speaks against the cleaner as the cause, such as an index with entries
        // in the gap. It rests on the indexes and file names, which of a running broker agree only if they are
        // `frozen`.
        if (state_.running && files_.frozen == nullptr) {
            return false;
        }
        // A running cleaner can be ahead of its checkpoint, which addMissingSegments() rules out later.
        const Offset cleanedBelow = state_.running ? Offset{INT64_MAX} : state_.facts.cleanedBelow();
        return isGapDoubtful(files_, gap, position_.segment, next.segment, cleanedBelow);
    }

    /// With log.preallocate, zeros follow the last batch. They are no damage unless the indexes, the checkpoints or the
    /// leader epochs show that the log once was longer. The zeros then stand where batches were.
    bool isTailPreallocated(const Segment& active) const
    {
        const Result<FileContent> log = openFile(files_, active.log.name);
        const bool hasOnlyZeros = log && log.value().usedBytes() <= position_.pos;
        const auto otherFilesShowLongerLog = [this] { return formerLogEndOf(files_, state_) != state_.end; };
        return hasOnlyZeros && !otherFilesShowLongerLog();
    }

    ReplicaFiles& replica_;
    const PartitionDir& files_;
    ReplicaState& state_;
    std::span<const SegmentPosition> misplaced_;

    // The cursor. All bytes before `position_` and all offsets below `offset_` are dealt with.
    SegmentPosition position_;
    Offset offset_ = {};
};

} // namespace

void findHolesBetweenRuns(ReplicaFiles& replica, ReplicaState& state, std::span<const SegmentPosition> misplaced)
{
    if (!replica.files.segments.empty()) {
        SurveyHoleFinder(replica, state, misplaced).find();
    }
}

} // namespace core
