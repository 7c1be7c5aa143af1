#include "core/repair/restore/restore.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/io/content_parts.h"
#include "core/io/disk_file.h"
#include "core/io/growing_content.h"
#include "core/repair/repair_markers.h"
#include "core/repair/repair_steps.h"
#include "core/repair/restore/restore_pieces.h"
#include "core/repair/restore/spread_log_start.h"
#include "core/segment/file_roles.h"
#include "core/segment/walk.h"

namespace core {

namespace {

constexpr std::uint64_t kMostPatchedBytes = std::uint64_t{16} << 20; // they are held in memory

using SegmentPieces = std::vector<RestorePiece>;

std::uint64_t bytesOf(const SegmentPieces& pieces)
{
    std::uint64_t bytes = 0;
    for (const RestorePiece& piece : pieces) {
        bytes += piece.run.bytes;
    }
    return bytes;
}

class Restoration {
public:
    Restoration(RepairWork& work, const RestoreRequest& request, const RestoredLog& log)
        : work_(work)
        , request_(request)
        , surveyed_(request.surveyed)
        , state_(surveyed_.partition.replicas[request.replica])
        , needs_(surveyed_.comparison.needs[request.replica])
        , log_(log)
        , before_(work.partition())
    {
    }

    void run()
    {
        requireNoSwap(before_);
        const std::map<Offset, SegmentPieces> layout = layOut();
        for (const Segment& segment : before_.segments) {
            if (!layout.contains(segment.base)) {
                work_.unlink(work_.in(segment.log.name), sentence(CORE_TEXT("core", "Delete the file")),
                             sentence(CORE_TEXT("core", "The restored log has no such segment.")));
                rewritten_.insert(segment.base);
            }
        }
        for (const auto& [base, pieces] : layout) {
            work_.stopIfAsked();
            writeSegment(base, pieces);
        }
        if (log_.replaced) {
            removeProducerFiles();
        }
        stateLosses();
        rewritten_.insert(request_.suspect.begin(), request_.suspect.end());
        if (state_.lostItsEnd() && surveyed_.partition.isComplete() && !layout.empty()) {
            rewritten_.insert(layout.rbegin()->first); // its other files still describe the lost end
        }
        if (!rewritten_.empty()) {
            adoptIdentity();
            rebuildDerivedFiles();
        }
    }

private:
    /// It stays in its segment.
    bool isOwn(const RestorePiece& piece) const { return piece.replica == request_.replica && !log_.replaced; }

    /// They describe the log that is replaced, and a replay would start from them.
    void removeProducerFiles()
    {
        for (const NamedFile& file : before_.files) {
            if ((file.name.kind == FileKind::ProducerSnapshot || file.name.kind == FileKind::TxnIndex) &&
                file.name.state == FileState::Live) {
                work_.unlink(work_.in(file.entry.name), sentence(CORE_TEXT("core", "Replace or delete the file")),
                             sentence(CORE_TEXT("core", "It describes the log that is replaced.")));
            }
        }
    }

    void stateLosses()
    {
        for (const OffsetSpan& lost : needs_.lost) {
            const auto hole = std::ranges::find(state_.holes, lost, &SurveyedHole::offsets);
            work_.lose({lost.from, lost.to, hole != state_.holes.end() ? hole->bytes.size : 0});
            // An entry whose marker is given up would hide the producer's later records.
            for (const Segment& segment : before_.segments) {
                if (segment.txnIndex && segment.base < lost.to && segment.nextBase.value_or(lost.to) > lost.from) {
                    rewritten_.insert(segment.base);
                }
            }
        }
        if (!needs_.lost.empty() && std::ranges::any_of(surveyed_.partition.replicas, &ReplicaState::transactional)) {
            // The rebuild that follows removes the last traces of markers beyond the end.
            const bool beyondEnd = surveyed_.partition.isComplete() && !needs_.divergedAt;
            rewritten_.merge(restoreMarkersStep(work_, witnessesOf(surveyed_), beyondEnd));
        }
        if (needs_.dropsTail) {
            const OffsetSpan tail{*needs_.divergedAt, state_.end};
            work_.lose({tail.from, tail.to, 0, static_cast<std::uint64_t>(tail.size())});
        }
        if (log_.unproven) {
            const Offset first = log_.unproven->first;
            work_.lose({first, std::max(first + 1, state_.end), 0, std::max<std::uint64_t>(log_.unproven->count, 1)});
        }
    }

    /// A donor's batches go into the replica's own segments. After its last own batch in one, they start a new segment
    /// where the donor did, or where the segment would grow too large.
    std::map<Offset, SegmentPieces> layOut() const
    {
        std::map<Offset, SegmentPieces> layout;
        std::map<Offset, Offset> ownEnds;
        for (const RestorePiece& piece : log_.pieces) {
            if (isOwn(piece)) {
                ownEnds[piece.run.segment] = piece.run.offsets.to;
            }
        }
        for (const Offset base : log_.replaced ? std::vector<Offset>() : state_.segments) {
            layout[base];
        }
        for (const RestorePiece& piece : log_.pieces) {
            const Offset from = piece.run.offsets.from;
            const auto next = layout.upper_bound(from);
            Offset base = piece.run.segment;
            if (!isOwn(piece) && next == layout.begin()) {
                base = piece.run.pos == 0 ? firstBaseFor(piece) : from;
            } else if (!isOwn(piece)) {
                const auto& [current, pieces] = *std::prev(next);
                const bool full =
                    bytesOf(pieces) + piece.run.bytes > static_cast<std::uint64_t>(request_.settings.segmentBytes) ||
                    piece.run.offsets.to - current > INT32_MAX;
                const bool rolls = !pieces.empty() && from >= ownEnds[current] && (piece.run.pos == 0 || full);
                base = rolls ? from : current;
            }
            layout[base].push_back(piece);
        }
        std::erase_if(layout, [&](const auto& each) {
            const Segment* const old = before_.segment(each.first);
            return each.second.empty() && each.first != layout.rbegin()->first && old != nullptr && old->log.size > 0;
        });
        // After the cleaner has removed the donor's last batches, only its empty active segment keeps the log end.
        if (!needs_.fills.empty() && !log_.pieces.empty()) {
            const ReplicaFill& last = needs_.fills.back();
            if (log_.pieces.back().run.offsets.to < last.offsets.to && layout.rbegin()->first < last.offsets.to &&
                surveyed_.partition.replicas[last.source].segments.back() == last.offsets.to) {
                layout[last.offsets.to];
            }
        }
        return layout;
    }

    /// If the cleaner has emptied the donor's first segments, their name is all that keeps the log start offset.
    Offset firstBaseFor(const RestorePiece& piece) const
    {
        const ReplicaFiles& donor = surveyed_.files[piece.replica];
        const Offset start = donor.files.segments.front().base;
        const bool emptied = piece.run.segment == donor.runs.front().segment &&
                             intactUntil(surveyed_.partition.replicas[piece.replica], start) > piece.run.segment;
        return emptied && surveyed_.comparison.end - start <= INT32_MAX ? start : piece.run.segment;
    }

    /// What is done to a segment, and the proof.
    std::pair<Text, Text> describe(const SegmentPieces& pieces) const
    {
        const auto first = std::ranges::find_if_not(pieces, [this](const RestorePiece& each) { return isOwn(each); });
        if (first == pieces.end()) {
            return {sentence(CORE_TEXT("core", "Write the log without the corrupt data")),
                    sentence(surveyed_.files.size() > 1
                                 ? CORE_TEXT("core", "No replica has an intact copy of these bytes.")
                                 : CORE_TEXT("core", "These bytes are corrupt, and no other replica was given."))};
        }
        std::optional<Text> what;
        std::optional<Text> why;
        std::set<std::size_t> proven;
        for (auto piece = first; piece != pieces.end(); ++piece) {
            const Offset from = piece->run.offsets.from;
            while (piece + 1 != pieces.end() && (piece + 1)->replica == piece->replica) {
                ++piece;
            }
            if (isOwn(*piece)) {
                continue;
            }
            const TextArg donor = arg::path(surveyed_.files[piece->replica].shown);
            const Text range = sentence(CORE_TEXT("core", "%1 to %2 from %3"),
                                        {arg::offset(from.value), arg::offset(piece->run.offsets.to.value - 1), donor});
            what = what ? sentence(CORE_TEXT("core", "%1, %2"), {arg::text(*what), arg::text(range)}) : range;
            if (proven.insert(piece->replica).second) {
                const Text& proof = log_.proofs.at(piece->replica);
                why = why ? sentence(CORE_TEXT("core", "%1 %2"), {arg::text(*why), arg::text(proof)}) : proof;
            }
            if (piece - first > kMostDescribed) {
                what = sentence(CORE_TEXT("core", "%1, and more"), {arg::text(*what)});
                break;
            }
        }
        return {sentence(CORE_TEXT("core", "Restore offsets %1"), {arg::text(*what)}), *why};
    }
    static constexpr std::ptrdiff_t kMostDescribed = 16;

    FileContent verified(const RestorePiece& piece) const
    {
        FileContent part = partOf(logOf(surveyed_, piece), piece.run.pos, piece.run.bytes);
        if (orThrow(walkLog(part, {}, {work_.run().stop}, [](const WalkBlock&) { return true; })).goodPrefix !=
            part.size()) {
            refuse(sentence(CORE_TEXT("core", "%1 has changed since it was checked."),
                            {arg::path(surveyed_.files[piece.replica].shown)}));
        }
        return part;
    }

    /// False unless the donors' batches take exactly the place of the corrupt bytes.
    bool patchInPlace(const Segment& segment, const SegmentPieces& pieces)
    {
        const std::string path = work_.in(segment.log.name);
        const std::string disk = work_.fileBehind(path, segment.log.size);
        std::vector<FilePatch> patches;
        std::uint64_t pos = 0;
        std::uint64_t patched = 0;
        for (const RestorePiece& piece : pieces) {
            patched += isOwn(piece) ? 0 : piece.run.bytes;
            if ((isOwn(piece) && piece.run.pos != pos) || patched > kMostPatchedBytes) {
                return false;
            }
            if (!isOwn(piece)) {
                const FileContent part = verified(piece);
                patches.push_back({pos, {part.bytes().begin(), part.bytes().end()}});
            }
            pos += piece.run.bytes;
        }
        if (disk.empty() || pos != segment.log.size || patches.empty()) {
            return false;
        }
        auto [what, why] = describe(pieces);
        const std::uint64_t from = patches.front().pos;
        work_.patch(path, orThrow(openPatchedFile(disk, segment.log.size, patches)),
                    {from, patches.back().pos + patches.back().bytes.size() - from}, std::move(what), std::move(why));
        return true;
    }

    void writeSegment(Offset base, const SegmentPieces& pieces)
    {
        const Segment* const old = log_.replaced ? nullptr : before_.segment(base);
        const std::uint64_t size = bytesOf(pieces);
        const bool onlyOwn = std::ranges::all_of(pieces, [this](const RestorePiece& each) { return isOwn(each); });
        if (old != nullptr && ((onlyOwn && size == old->log.size) || patchInPlace(*old, pieces))) {
            return;
        }
        rewritten_.insert(base);
        const std::string path = work_.in(old != nullptr ? old->log.name : segmentFileName(base, ".log"));
        if (old == nullptr && pieces.empty()) {
            work_.write(path, std::vector<std::byte>(), sentence(CORE_TEXT("core", "Create an empty segment")),
                        sentence(CORE_TEXT("core", "The other replica's log ends at this offset.")));
            return;
        }
        auto [what, why] = describe(pieces);
        const RestorePiece first = pieces.empty() ? RestorePiece{request_.replica} : pieces.front();
        const bool contiguous = std::ranges::all_of(pieces, [&](const RestorePiece& each) {
            return each.replica == first.replica && each.run.segment == first.run.segment &&
                   each.run.pos + each.run.bytes <= first.run.pos + size;
        });
        if (contiguous && onlyOwn && first.run.pos == 0) {
            work_.resize(path, size, std::move(what), std::move(why));
        } else if (contiguous) {
            work_.write(path, partOf(logOf(surveyed_, first), first.run.pos, size), std::move(what), std::move(why));
        } else {
            GrowingContent content;
            for (const RestorePiece& piece : pieces) {
                work_.stopIfAsked();
                orThrow(content.append(logOf(surveyed_, piece), piece.run.pos, piece.run.bytes));
            }
            work_.write(path, orThrow(content.finish()), std::move(what), std::move(why));
        }
    }

    void copyFile(const ReplicaFiles& donor, const std::string& file)
    {
        work_.write(work_.in(file), orThrow(openFile(donor.files, file)),
                    sentence(CORE_TEXT("core", "Copy the file from %1"), {arg::path(donor.shown)}),
                    sentence(CORE_TEXT("core", "The restored log needs it, and it cannot be rebuilt.")));
    }

    /// A log that gets its first segment from a donor also needs what stands for the records before that segment.
    void adoptIdentity()
    {
        if (log_.pieces.empty() || isOwn(log_.pieces.front())) {
            return;
        }
        const RestorePiece& first = log_.pieces.front();
        const ReplicaFiles& donor = surveyed_.files[first.replica];
        for (const NamedFile& file : donor.files.files) {
            const FileKind kind = file.name.kind;
            const bool missing = (kind == FileKind::PartitionMetadata || kind == FileKind::KraftSnapshot) &&
                                 (needs_.otherTopic || !work_.exists(work_.in(file.entry.name)));
            if ((missing && file.name.state == FileState::Live) ||
                liveBase(file.name, FileKind::ProducerSnapshot) == first.run.segment) {
                copyFile(donor, file.entry.name);
            }
        }
        if (log_.replaced &&
            before_.root->known) { // or the cleaner could drop tombstones and keep the values before them
            setCheckpointLine(work_, kCleanerPointFile, std::nullopt,
                              sentence(CORE_TEXT("core", "The restored log may be less compacted.")));
        }
        if (const std::optional<SpreadLogStart> spread = spreadLogStart(surveyed_, request_.replica)) {
            if (!request_.lowersLogStart) {
                work_.omit({}, kLogStartFile, howToLower(*spread, work_.dir()));
            }
        } else if (donor.files.logStartCheckpoint > before_.logStartCheckpoint ||
                   (needs_.otherTopic && before_.logStartCheckpoint)) {
            setCheckpointLine(work_, kLogStartFile, donor.files.logStartCheckpoint,
                              sentence(CORE_TEXT("core", "The records before this offset were deleted.")));
        }
        const std::vector<EpochEntry>& epochs = surveyed_.partition.replicas[first.replica].epochs;
        if (!donor.files.root->known && !epochs.empty() && first.run.epoch >= 0 &&
            epochs.front().startOffset >
                std::max(first.run.offsets.from, before_.logStartCheckpoint.value_or(Offset{}))) {
            work_.omit({}, kLogStartFile,
                       sentence(CORE_TEXT("core", "The copy has no root files, so its log start offset is unknown. The "
                                                  "records before offset %1 may have been deleted, and can return."),
                                {arg::offset(epochs.front().startOffset.value)}));
        }
    }

    void removeStaleIndexes(const PartitionDir& now)
    {
        for (const NamedFile& file : now.files) {
            const std::optional<Offset> base = liveBase(file.name, file.name.kind);
            if (isIndexKind(file.name.kind) && base && now.segment(*base) == nullptr) {
                work_.unlink(work_.in(file.entry.name), sentence(CORE_TEXT("core", "Delete the file")),
                             sentence(CORE_TEXT("core", "The restored log has no such segment.")));
            }
        }
    }

    void writeEpochs(const PartitionDir& now)
    {
        if (log_.pieces.empty()) {
            return;
        }
        // The entries before the first batch stand for the records in tiered storage.
        const RestorePiece& first = log_.pieces.front();
        std::vector<EpochEntry> epochs = surveyed_.partition.replicas[first.replica].epochs;
        std::erase_if(epochs, [&](const EpochEntry& entry) {
            return entry.epoch > first.run.epoch ||
                   (entry.epoch < first.run.epoch && entry.startOffset >= first.run.offsets.from);
        });
        for (const RestorePiece& piece : log_.pieces) {
            if (piece.run.epoch > (epochs.empty() ? -1 : epochs.back().epoch)) {
                epochs.push_back({piece.run.epoch, piece.run.offsets.from});
            }
        }
        // The replica's own entries also know epochs whose first batches are compacted, deleted or lost.
        const auto agrees = [this](const RestorePiece& piece) {
            const auto at = [&](Offset offset) { return state_.epochAt(offset) == piece.run.epoch; };
            return (at(piece.run.offsets.from) && at(piece.run.offsets.to + -1)) ||
                   piece.run.offsets.from < before_.logStartCheckpoint;
        };
        const bool ownAreRight = !needs_.otherTopic && before_.leaderEpochs &&
                                 before_.leaderEpochs->entries == state_.epochs && !state_.epochs.empty() &&
                                 state_.epochs.back().startOffset <= endOf(now) &&
                                 std::ranges::all_of(log_.pieces, agrees);
        if (ownAreRight || epochs.empty()) {
            return;
        }
        writeEpochsStep(work_, std::move(epochs),
                        sentence(CORE_TEXT("core", "Its entries do not match the leader epochs in the batches.")));
    }

    Offset endOf(const PartitionDir& now) const
    {
        return std::max(log_.pieces.empty() ? Offset{} : log_.pieces.back().run.offsets.to, now.segments.back().base);
    }

    void rebuildDerivedFiles()
    {
        const PartitionDir now = work_.partition();
        if (now.segments.empty()) {
            return;
        }
        removeStaleIndexes(now);
        const Offset from = *rewritten_.begin();
        RebuildRequest indexes{.settings = request_.settings};
        for (const Segment& segment : now.segments) {
            // The segment before a new one may have been active, with preallocated indexes.
            if (rewritten_.contains(segment.base) || (segment.nextBase && rewritten_.contains(*segment.nextBase))) {
                indexes.segments.insert(segment.base);
            }
        }
        const std::size_t omitted = work_.outcome().omissions.size();
        rebuildStep(work_, indexes);
        if (rulesOf(request_.settings.release).producerStates) {
            const Segment* const first = now.segmentOf(from);
            rebuildStep(work_, {{}, {IndexKind::TxnIndex, IndexKind::Snapshot}, request_.settings},
                        first != nullptr ? first->base : now.segments.front().base);
        }
        if (work_.outcome().omissions.size() > omitted) { // a clean startup would trust the stale files
            refuse(work_.outcome().omissions[omitted].why);
        }
        writeEpochs(now);
        // Unless every replica was read, a checkpoint beyond the end is the proof that another may have more.
        const Offset end = endOf(now);
        const bool ofOtherHistory = needs_.otherTopic || needs_.dropsTail;
        const bool complete = surveyed_.partition.isComplete() || ofOtherHistory;
        if (complete && !ofOtherHistory) {
            nameLostEndStep(work_);
        }
        if (complete) {
            clampCheckpointsStep(work_, end);
        }
        if (now.recoveryPoint > end ? complete : now.root->cleanMarker && now.recoveryPoint != end) {
            setCheckpointLine(work_, kRecoveryPointFile, end,
                              sentence(CORE_TEXT("core", "The log end offset is now %1."), {arg::offset(end.value)}));
        }
    }

    RepairWork& work_;
    const RestoreRequest& request_;
    const SurveyedPartition& surveyed_;
    const ReplicaState& state_;
    const ReplicaNeeds& needs_;
    const RestoredLog& log_;
    const PartitionDir before_;
    std::set<Offset> rewritten_; // segments whose derived files are void
};

void requireAllowed(const std::vector<OffsetSpan>& lost, AllowedLoss allowed)
{
    if (allowed == AllowedLoss::None && !lost.empty()) {
        refuse(sentence(CORE_TEXT("core", "No replica has offsets %1 to %2 intact, so this repair is not lossless."),
                        {arg::offset(lost.front().from.value), arg::offset(lost.front().to.value - 1)}));
    }
}

/// Valid records that only this replica has go only with the user's word.
void requireProof(const RestoreRequest& request, const RestoredLog& log)
{
    const ReplicaNeeds& needs = request.surveyed.comparison.needs[request.replica];
    if (request.allowed == AllowedLoss::Any) {
        return;
    }
    if (needs.dropsTail) {
        refuse(sentence(CORE_TEXT("core", "Only this replica has its records from offset %1 on. Export them, then add "
                                          "--accept-loss."),
                        {arg::offset(needs.divergedAt->value)}));
    }
    if (log.unproven) {
        refuse(sentence(
            CORE_TEXT("core", "The whole replica must be replaced, but %1 may lack some keys from offset %2 on. Add a "
                              "third replica. If there is none, add --accept-loss."),
            {arg::path(request.surveyed.files[log.unproven->other].shown), arg::offset(log.unproven->first.value)}));
    }
}

} // namespace

Result<RepairOutcome> restoreReplica(const RepairStage& logDir, const RestoreRequest& request,
                                     const RunContext& context)
{
    const std::string& dir = request.surveyed.files[request.replica].files.dir;
    const std::vector<OffsetSpan>& lost = request.surveyed.comparison.needs[request.replica].lost;
    return makeRepair(logDir, {}, request.settings, context, [&](RepairWork& work) {
        const PartitionReplicas& partition = request.surveyed.partition;
        if (std::ranges::none_of(partition.replicas, &ReplicaState::transactional)) { // no marker can fill the gap
            requireAllowed(lost, request.allowed);
        }
        for (const SurveyedHole& hole : partition.replicas[request.replica].holes) {
            const auto rest = std::ranges::find_if(lost, [&](const OffsetSpan& each) {
                return each.from >= hole.offsets.from && each.from < hole.offsets.to;
            });
            if (partition.partialCopies && !partition.noOtherCopies && hole.isCorrupt() && rest != lost.end()) {
                refuse(
                    sentence(CORE_TEXT("core", "None of these copies has offsets %1 to %2 intact. Add a replica that "
                                               "has them. If there is none, add --accept-loss."),
                             {arg::offset(rest->from.value), arg::offset(rest->to.value - 1)}));
            }
        }
        const RestoredLog log = restoredLogOf(request.surveyed, request.replica, context);
        requireProof(request, log);
        if (partition.replicas[request.replica].absent) {
            orThrow(work.overlay()->makeDirectory(dir));
        }
        work.enter(dir);
        Restoration(work, request, log).run();
        std::vector<OffsetSpan> left;
        for (const LostRange& range : work.outcome().lost) {
            left.push_back({range.from, range.to});
        }
        if (request.allowed != AllowedLoss::Any && !work.outcome().transactions.empty()) {
            refuse(sentence(CORE_TEXT("core", "%1 If no backup has the marker, add --accept-loss."),
                            {arg::text(work.outcome().transactions.front().consequence)}));
        }
        requireAllowed(OffsetSet(std::move(left)).spans(), request.allowed);
    });
}

} // namespace core
