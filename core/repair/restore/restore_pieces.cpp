#include "core/repair/restore/restore_pieces.h"

#include <algorithm>

#include "core/format/file_name.h"
#include "core/health/replicas/replica_contents.h"
#include "core/io/pages_behind.h"
#include "core/repair/repair_work.h"
#include "core/replicas/epoch_history.h"
#include "core/replicas/partition_outcome.h"

namespace core {

namespace {

constexpr const char* kCompactedDifferently =
    CORE_TEXT("core", "The other replicas were compacted differently, and none of them is complete. Copying their "
                      "batches could bring back deleted keys.");

class PieceFinder {
public:
    PieceFinder(const SurveyedPartition& surveyed, std::size_t target, const RunContext& context)
        : surveyed_(surveyed)
        , replicas_(surveyed.partition.replicas)
        , target_(target)
        , state_(replicas_[target])
        , needs_(surveyed.comparison.needs[target])
        , context_(context)
        , cleanedBelowOnAny_(surveyed.partition.cleanedBelowOnAny())
    {
    }

    RestoredLog run() &&
    {
        std::vector<ReplicaFill> fills = needs_.fills;
        std::ranges::for_each(fills, [this](ReplicaFill& fill) { includeFirstBatch(fill); });
        log_.replaced = true;
        if (keepsNothing()) {
            std::erase_if(fills, [this](const ReplicaFill& fill) { return fill.offsets.to <= keptUntil(); });
            beginAtDonorsStart(fills.front());
        }
        if (state_.absent || needs_.outdated || needs_.otherTopic || keepsNothing()) {
            requireOneState(fills);
            requireAgreedKeys(fills);
        } else if (state_.hasDeletedKeys() || appendsCleanedBatches() || !matchCompactedHoles(fills)) {
            fills = wholeCopy();
            requireAgreedKeys(fills);
        } else if (needs_.dropsTail) {
            addOwn(fills, state_.start);
        } else {
            log_.replaced = false;
        }
        if (!log_.replaced) {
            for (const BatchRun& run : surveyed_.files[target_].runs) {
                log_.pieces.push_back({target_, run});
            }
        }
        for (ReplicaFill& fill : fills) {
            includeFirstBatch(fill);
            requireUndisputed(fill);
            if (!log_.proofs.contains(fill.source)) {
                log_.proofs[fill.source] = proofOf(fill.source);
            }
            std::ranges::copy(piecesOf(fill), std::back_inserter(log_.pieces));
        }
        std::ranges::sort(log_.pieces, {}, [](const RestorePiece& piece) { return piece.run.offsets.from; });
        return std::move(log_);
    }

private:
    TextArg nameOf(std::size_t replica) const { return arg::path(surveyed_.files[replica].shown); }

    /// All that it could keep lies below the others' log start. Their leader epochs begin there, and so do not show
    /// whether that part is common.
    bool keepsNothing() const
    {
        const PartitionDir& reference = surveyed_.files[surveyed_.comparison.reference].files;
        const bool inDoubt = needs_.dropsTail || (!needs_.comparable && !surveyed_.partition.partialCopies);
        return inDoubt && keptUntil() <= reference.logStartCheckpoint && !needs_.fills.empty() &&
               needs_.fills.back().offsets.to > keptUntil();
    }

    Offset keptUntil() const { return needs_.divergedAt.value_or(state_.end); }

    /// With the donor's first segment comes its producer snapshot.
    void beginAtDonorsStart(ReplicaFill& fill) const
    {
        const ReplicaState& donor = replicas_[fill.source];
        const bool isIntact = intactUntil(donor, donor.start) > fill.offsets.from;
        fill.offsets.from = isIntact ? donor.start : batchStartOf(fill.source, fill.offsets.from);
    }

    /// A copy of one side of a dispute would later count as a second vote, and overrule the other side.
    void requireUndisputed(const ReplicaFill& fill) const
    {
        const OffsetSet disputed = surveyed_.files[fill.source].disputed.from(fill.offsets.from).below(fill.offsets.to);
        if (fill.source != target_ && !disputed.empty()) {
            refuse(sentence(
                CORE_TEXT("core", "%1 and another replica have different records at offset %2, and there is no third "
                                  "replica to decide. Run seglens compare on them, then repair without the wrong one."),
                {nameOf(fill.source), arg::offset(disputed.first().value)}));
        }
    }

    /// The same for the keys of a compacted log. Those that only this replica has are RestoredLog::unproven.
    void requireAgreedKeys(const std::vector<ReplicaFill>& fills) const
    {
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            const std::optional<ExtraKeys>& keys = replicas_[i].extraKeys;
            const auto takesSides = [&](const ReplicaFill& fill) {
                return fill.source != target_ && (fill.source == i || fill.source == keys->other);
            };
            if (i != target_ && keys && !keys->deleted && std::ranges::any_of(fills, takesSides)) {
                refuse(sentence(CORE_TEXT("core", "%1 has keys from offset %3 on that %2 lacks, and nothing shows "
                                                  "whether they were deleted or lost."),
                                {nameOf(i), nameOf(keys->other), arg::offset(keys->first.value)}));
            }
        }
    }

    /// Where the offset index lets the search for `offset` begin, if its entry is right.
    std::uint64_t hintFor(const RestorePiece& piece, const FileContent& log, Offset offset) const
    {
        const PartitionDir& files = surveyed_.files[piece.replica].files;
        const std::optional<DirEntry>& entry = files.segment(piece.run.segment)->index;
        const Result<FileContent> content = entry ? openFile(files, entry->name) : Error{};
        const OffsetIndexView index = content ? OffsetIndexView(content.value(), piece.run.segment) : OffsetIndexView();
        std::size_t low = 0;
        for (std::size_t high = index.entries(); low < high;) {
            const std::size_t middle = low + (high - low) / 2;
            index.at(middle).offset < offset ? low = middle + 1 : high = middle;
        }
        const auto pos = static_cast<std::uint64_t>(low > 0 ? index.at(low - 1).position : 0);
        const bool inside = pos > piece.run.pos && pos < piece.run.pos + piece.run.bytes;
        const std::optional<BatchHeader> header = inside ? validBatchAt(log.bytes(), pos) : std::nullopt;
        const bool fits = header && header->lastOffset < offset && header->lastOffset >= piece.run.offsets.from;
        return fits ? pos : piece.run.pos;
    }

    /// The batch of the piece that holds `offset`, or else the next one. `offset` is below the piece's end.
    BatchHeader batchFrom(const RestorePiece& piece, Offset offset) const
    {
        const FileContent log = logOf(surveyed_, piece);
        std::uint64_t pos = hintFor(piece, log, offset);
        PagesBehind pages(log, pos);
        while (const std::optional<BatchHeader> header = readBatchHeader(log.bytes(), pos)) {
            if (header->lastOffset >= offset) {
                return *header;
            }
            if (context_.stopRequested()) {
                throw Error{Errc::Cancelled, "stopped"};
            }
            pages.reached(pos = header->end());
        }
        refuse(sentence(CORE_TEXT("core", "%1 has changed since it was checked."), {nameOf(piece.replica)}));
    }

    /// The base offset of the replica's batch that holds `offset`, or `offset` itself if there is none.
    Offset batchStartOf(std::size_t replica, Offset offset) const
    {
        const std::vector<BatchRun>& runs = surveyed_.files[replica].runs;
        const auto run =
            std::ranges::upper_bound(runs, offset, {}, [](const BatchRun& each) { return each.offsets.to; });
        return run != runs.end() && run->offsets.from < offset
                   ? std::min(offset, batchFrom({replica, *run}, offset).baseOffset)
                   : offset;
    }

    /// DeleteRecords can put the log start inside a batch. After records in tiered storage, only the snapshot at the
    /// start of the donor's segment tells which transactions are open.
    void includeFirstBatch(ReplicaFill& fill) const
    {
        const Offset from = fill.offsets.from;
        const bool first = state_.segments.empty() || log_.replaced || from < state_.segments.front();
        if (first && std::ranges::count(replicas_, from, &ReplicaState::start) > 0) {
            const ReplicaState& donor = replicas_[fill.source];
            const Segment* const segment = surveyed_.files[fill.source].files.segmentOf(from);
            const bool needsSnapshot = donor.transactional && segment != nullptr && state_.epochAt(from + -1) &&
                                       intactUntil(donor, segment->base) > from;
            fill.offsets.from = needsSnapshot ? segment->base : batchStartOf(fill.source, from);
        }
    }

    /// The position at which the batches from `offset` on begin.
    std::uint64_t boundary(const RestorePiece& piece, Offset offset) const
    {
        if (offset <= piece.run.offsets.from || offset >= piece.run.offsets.to) {
            return piece.run.pos + (offset <= piece.run.offsets.from ? 0 : piece.run.bytes);
        }
        const BatchHeader header = batchFrom(piece, offset);
        if (header.baseOffset < offset) {
            refuse(sentence(CORE_TEXT("core", "Offset %1 is inside a batch of %2, so it is not the same log."),
                            {arg::offset(offset.value), nameOf(piece.replica)}));
        }
        return static_cast<std::uint64_t>(header.pos.value);
    }

    std::vector<RestorePiece> piecesOf(const ReplicaFill& fill) const
    {
        const std::vector<BatchRun>& runs = surveyed_.files[fill.source].runs;
        std::vector<RestorePiece> pieces;
        for (auto run = std::ranges::upper_bound(runs, fill.offsets.from, {},
                                                 [](const BatchRun& each) { return each.offsets.to; });
             run != runs.end() && run->offsets.from < fill.offsets.to; ++run) {
            const RestorePiece whole{fill.source, *run};
            const Offset end = std::min(run->offsets.to, fill.offsets.to);
            for (Offset from = std::max(run->offsets.from, fill.offsets.from); from < end;) {
                const auto base = std::ranges::upper_bound(state_.segments, from);
                const Offset to = log_.replaced || base == state_.segments.end() ? end : std::min(end, *base);
                RestorePiece piece = whole;
                piece.run.pos = boundary(whole, from);
                piece.run.bytes = boundary(whole, to) - piece.run.pos;
                piece.run.offsets = {std::exchange(from, to), to};
                if (piece.run.bytes > 0) {
                    pieces.push_back(piece);
                }
            }
        }
        return pieces;
    }

    bool hasIntact(std::size_t donor, OffsetSpan offsets) const
    {
        const ReplicaState& history = needs_.dropsTail ? replicas_[surveyed_.comparison.reference] : state_;
        return donor != target_ && !surveyed_.comparison.needs[donor].otherTopic &&
               intactUntil(replicas_[donor], offsets.from) >= offsets.to &&
               firstEpochConflict(replicas_[donor], history).value_or(offsets.to) >= offsets.to;
    }

    /// The indexes that remain of this replica's lost segments are those of the donor's batches.
    bool hasSameIndexes(std::size_t donor, OffsetSpan offsets) const
    {
        const std::vector<RestorePiece> pieces = piecesOf({offsets, donor});
        return !pieces.empty() && std::ranges::all_of(pieces, [&](const RestorePiece& piece) {
            const std::string name = segmentFileName(piece.run.segment, ".index");
            const Result<FileContent> own = openFile(surveyed_.files[target_].files, name);
            const Result<FileContent> theirs = openFile(surveyed_.files[donor].files, name);
            return piece.run.segment >= offsets.from && own && theirs && own.value().usedBytes() > 0 &&
                   std::ranges::equal(own.value().bytes(), theirs.value().bytes());
        });
    }

    bool fitsExactly(std::size_t donor, const SurveyedHole& hole) const
    {
        if (!hasIntact(donor, hole.offsets) || replicas_[donor].hasDeletedKeys() ||
            batchStartOf(donor, hole.offsets.from) != hole.offsets.from ||
            batchStartOf(donor, hole.offsets.to) != hole.offsets.to) {
            return false;
        }
        if (!hole.isCorrupt()) {
            return hasSameIndexes(donor, hole.offsets);
        }
        std::uint64_t bytes = 0;
        for (const RestorePiece& piece : piecesOf({hole.offsets, donor})) {
            bytes += piece.run.bytes;
        }
        return bytes == hole.bytes.size;
    }

    /// After the replica's own values would come batches from which the cleaner has removed their tombstones.
    bool appendsCleanedBatches() const
    {
        const Offset end = keptUntil();
        return end > state_.start && std::ranges::any_of(needs_.fills, [&](const ReplicaFill& fill) {
                   return fill.offsets.from >= end && fill.offsets.from < cleanedBelowOnAny_ &&
                          surveyed_.files[fill.source].gaplessFrom > fill.offsets.from;
               });
    }

    /// A new copy of a compacted log may only change its donor where both are in the same state.
    void requireOneState(const std::vector<ReplicaFill>& fills) const
    {
        for (std::size_t i = 1; i < fills.size() && fills[i].offsets.from < cleanedBelowOnAny_; ++i) {
            const ReplicaState& earlier = replicas_[fills[i - 1].source];
            const auto fits = [&](const SurveyedHole& hole) {
                return hole.offsets.from == fills[i].offsets.from && fitsExactly(fills[i].source, hole);
            };
            if (fills[i].source != fills[i - 1].source &&
                surveyed_.files[fills[i].source].gaplessFrom > fills[i].offsets.from &&
                std::ranges::none_of(earlier.holes, fits)) {
                refuse(sentence(kCompactedDifferently));
            }
        }
    }

    /// Its own intact batches from this offset on, as a part of a log that replaces it.
    void addOwn(std::vector<ReplicaFill>& fills, Offset from) const
    {
        const OffsetSet own = intactOffsetsOf(state_, needs_).from(from);
        for (const OffsetSpan& span : own.spans()) {
            fills.push_back({span, target_});
        }
    }

    /// Batches of a replica that was compacted earlier or later could bring back deleted keys and aborted records. A
    /// donor whose batches have exactly the size of the corrupt bytes is in the same state. False if there is none.
    bool matchCompactedHoles(std::vector<ReplicaFill>& fills) const
    {
        for (const SurveyedHole& hole : state_.holes) {
            const auto isInside = [&](const ReplicaFill& fill) {
                return fill.offsets.from >= hole.offsets.from && fill.offsets.to <= hole.offsets.to;
            };
            const auto findsNothing = [&](const ReplicaFill& fill) { return isInside(fill) && piecesOf(fill).empty(); };
            if ((hole.offsets.from >= cleanedBelowOnAny_ && std::ranges::none_of(fills, findsNothing)) ||
                std::erase_if(fills, isInside) == 0) {
                continue;
            }
            std::size_t donor = 0;
            while (donor < replicas_.size() && !fitsExactly(donor, hole)) {
                ++donor;
            }
            if (donor == replicas_.size()) {
                return false;
            }
            fills.push_back({hole.offsets, donor});
        }
        return true;
    }

    /// It has all that the cleaner may have touched, or all that this replica has.
    bool canReplace(std::size_t donor) const
    {
        const ReplicaState& other = replicas_[donor];
        const bool startsInTime = other.start <= state_.start || !surveyed_.partition.partialCopies;
        return startsInTime && other.holes.empty() && !other.hasDeletedKeys() &&
               hasIntact(donor,
                         {other.start, std::max(other.end, std::min(cleanedBelowOnAny_, surveyed_.comparison.end))});
    }

    /// A segment that is missing from a compacted log leaves no hole. So the donor must have every key that this
    /// replica has, or agree with a third one that the others are deleted.
    std::vector<ReplicaFill> wholeCopy()
    {
        RecordComparisons records(surveyed_, context_);
        std::optional<std::size_t> chosen;
        for (std::size_t donor = 0; donor < replicas_.size() && (!chosen || log_.unproven); ++donor) {
            if (!canReplace(donor)) {
                continue;
            }
            const RecordComparisons::Lack lack = records.lackOf(donor, target_);
            const Offset first = lack.keys ? lack.keys->first : replicas_[donor].start;
            if ((lack.known && !lack.keys) || records.isSeconded(donor, target_, first)) {
                chosen = donor;
                log_.unproven.reset();
            } else if (!chosen) {
                chosen = donor;
                log_.unproven = lack.keys.value_or(ExtraKeys{.first = first, .other = donor});
            }
        }
        if (!chosen) {
            return splicedCopy(records);
        }
        const Offset end = replicas_[*chosen].end;
        std::vector<ReplicaFill> fills{{{replicas_[*chosen].start, end}, *chosen}};
        addOwn(fills, end);
        for (ReplicaFill fill : needs_.fills) {
            fill.offsets.from = std::max(fill.offsets.from, end);
            if (fill.offsets.size() > 0) {
                fills.push_back(fill);
            }
        }
        return fills;
    }

    /// Without a complete donor: the beginning of one replica, its own if that will do.
    std::vector<ReplicaFill> splicedCopy(RecordComparisons& records) const
    {
        std::optional<std::vector<ReplicaFill>> fills = splicedAfter(target_);
        for (std::size_t first = 0; first < replicas_.size() && !fills; ++first) {
            if (first != target_ && (fills = splicedAfter(first))) {
                const RecordComparisons::Lack lack = records.lackOf(first, target_);
                const Offset spliced = fills->empty() ? Offset{} : fills->front().offsets.to;
                if (!lack.known || (lack.keys && lack.keys->first < spliced)) {
                    fills.reset();
                }
            }
        }
        if (!fills) {
            refuse(sentence(kCompactedDifferently));
        }
        return std::move(*fills);
    }

    /// After the beginning of `first`, only pieces from which the cleaner has removed nothing. So every value and every
    /// transaction still meets its tombstone or marker.
    std::optional<std::vector<ReplicaFill>> splicedAfter(std::size_t first) const
    {
        const OffsetSet lost(needs_.lost);
        std::vector<ReplicaFill> fills;
        const Offset end = needs_.divergedAt && !needs_.dropsTail ? state_.end : surveyed_.comparison.end;
        for (Offset at = state_.start; at < end;) {
            ReplicaFill best{{at, at}};
            for (std::size_t i = 0; i < replicas_.size(); ++i) {
                const bool own = i == target_;
                const Offset until =
                    std::min({intactUntil(replicas_[i], at), end, own && needs_.dropsTail ? *needs_.divergedAt : end});
                const bool begins = i == first && fills.empty() && !replicas_[i].hasDeletedKeys();
                const bool usable =
                    (begins || surveyed_.files[i].gaplessFrom <= at) && (own || hasIntact(i, {at, until}));
                if (usable && until > best.offsets.to) {
                    best = {{at, until}, i};
                }
            }
            if (best.offsets.size() > 0) {
                at = fills.emplace_back(best).offsets.to;
            } else if (const OffsetSet rest = lost.from(at); !rest.empty() && rest.first() == at) {
                at = rest.spans().front().to;
            } else {
                return std::nullopt;
            }
        }
        return fills;
    }

    /// The last offset that both replicas have intact before their histories part.
    std::optional<std::pair<BatchHeader, BatchHeader>> lastCommonBatches(std::size_t donor) const
    {
        const std::vector<BatchRun>& own = surveyed_.files[target_].runs;
        const std::vector<BatchRun>& other = surveyed_.files[donor].runs;
        const Offset limit = firstEpochConflict(state_, replicas_[donor]).value_or(Offset{INT64_MAX});
        for (auto a = own.rbegin(), b = other.rbegin(); a != own.rend() && b != other.rend();) {
            const Offset last = std::min({a->offsets.to, b->offsets.to, limit}) + -1;
            if (last >= std::max(a->offsets.from, b->offsets.from)) {
                return std::pair(batchFrom({target_, *a}, last), batchFrom({donor, *b}, last));
            }
            ++(a->offsets.from > b->offsets.from ? a : b);
        }
        return std::nullopt;
    }

    Text proofOf(std::size_t donor) const
    {
        const ReplicaState& other = replicas_[donor];
        if (donor == target_) {
            return sentence(CORE_TEXT("core", "The replica keeps these batches of its own."));
        }
        if (needs_.otherTopic) {
            return sentence(CORE_TEXT("core", "%2 has the current topic ID from the cluster metadata, %1."),
                            {arg::name(surveyed_.partition.assignment->topicId), nameOf(donor)});
        }
        const std::optional<Assignment>& assignment = surveyed_.partition.assignment;
        const std::string& topicId = state_.topicId.empty() && assignment ? assignment->topicId : state_.topicId;
        const bool sameId = !topicId.empty() && topicId == other.topicId;
        if (const auto common = keepsNothing() ? std::nullopt : lastCommonBatches(donor)) {
            const auto& [own, theirs] = *common;
            if (own.lastOffset == theirs.lastOffset && own.crc == theirs.crc) {
                return sentence(
                    sameId ? CORE_TEXT("core", "%4 is the same log: it has the same topic ID and the same batch at "
                                               "offset %2 (leader epoch %1, CRC %3).")
                           : CORE_TEXT(
                                 "core",
                                 "%4 is the same log: it has the same batch at offset %2 (leader epoch %1, CRC %3)."),
                    {arg::number(own.partitionLeaderEpoch), arg::offset(own.lastOffset.value), arg::hex32(own.crc),
                     nameOf(donor)});
            }
            if (own.lastOffset >= std::max(state_.facts.cleanedBelow(), other.facts.cleanedBelow())) {
                refuse(sentence(CORE_TEXT("core", "%1 has other records at offset %2, so it is not the same log."),
                                {nameOf(donor), arg::offset(own.lastOffset.value)}));
            }
        }
        // The partitions of a topic share its ID, and can have the same epochs.
        const bool sameName = surveyed_.files[donor].files.dir == surveyed_.files[target_].files.dir;
        const bool empty = surveyed_.files[target_].runs.empty();
        const Offset last =
            std::min({state_.end, other.end, firstEpochConflict(state_, other).value_or(other.end)}) + -1;
        // Retention has removed the epochs that would compare the two, so a broker would not compare them either.
        const bool adjoins = state_.end <= other.start && surveyed_.files[donor].files.leaderEpochs &&
                             !other.epochs.empty() && other.epochs.front().startOffset >= other.start;
        const bool hasNoOverlap = empty || needs_.outdated || adjoins || keepsNothing();
        if (sameName && sameId &&
            (hasNoOverlap || needs_.dropsTail ||
             (state_.epochAt(last) && state_.epochAt(last) == other.epochAt(last)))) {
            return sentence(
                hasNoOverlap ? CORE_TEXT("core", "%2 is the same partition, with the topic ID %1.")
                             : CORE_TEXT("core", "%2 is the same partition, with the topic ID %1 and the same leader "
                                                 "epochs."),
                {arg::name(topicId), nameOf(donor)});
        }
        if (sameName && empty && topicId.empty()) {
            return sentence(
                CORE_TEXT("core", "%1 is the same partition, and this replica has no batch to contradict it."),
                {nameOf(donor)});
        }
        refuse(sentence(CORE_TEXT("core", "Nothing proves that %1 is the same log. Add a segment that overlaps with an "
                                          "intact one here, or put the files into a directory named %2 with their "
                                          "partition.metadata and leader-epoch-checkpoint."),
                        {nameOf(donor), arg::path(surveyed_.files[target_].files.dir)}));
    }

    const SurveyedPartition& surveyed_;
    const std::vector<ReplicaState>& replicas_;
    std::size_t target_;
    const ReplicaState& state_;
    const ReplicaNeeds& needs_;
    const RunContext& context_;
    const Offset cleanedBelowOnAny_;
    RestoredLog log_;
};

} // namespace

RestoredLog restoredLogOf(const SurveyedPartition& surveyed, std::size_t replica, const RunContext& context)
{
    return PieceFinder(surveyed, replica, context).run();
}

FileContent logOf(const SurveyedPartition& surveyed, const RestorePiece& piece)
{
    const PartitionDir& files = surveyed.files[piece.replica].files;
    FileContent log = orThrow(openFile(files, files.segment(piece.run.segment)->log.name));
    if (log.size() < piece.run.pos + piece.run.bytes) {
        refuse(sentence(CORE_TEXT("core", "%1 has changed since it was checked."),
                        {arg::path(surveyed.files[piece.replica].shown)}));
    }
    return log;
}

} // namespace core
