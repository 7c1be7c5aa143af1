// What a repair overwrites must be backed up, so each segment gets the smallest change that gives it its pieces:
//   1. None, if it has all its own batches and nothing else.
//   2. A patch in place, if the copied batches take exactly the place of the corrupt bytes. Its indexes stay right.
//   3. A truncation, if it only loses its end.
//   4. A new file.

#include "core/remedy/repair/restore/write_restored_segments.h"

#include <algorithm>

#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/content_parts.h"
#include "core/io/disk_file.h"
#include "core/io/growing_content.h"
#include "core/remedy/repair/repair_markers.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

constexpr std::uint64_t kMostPatchedBytes = std::uint64_t{16} << 20; // patches are held in memory
constexpr std::size_t kMostDescribedPieces = 16;

/// The words of the plan for one segment.
struct SegmentChangeText {
    Text what;
    Text why;
    std::string copiedFrom = {}; // the source, if there is exactly one
};

class RestoredSegmentWriter {
public:
    using Pieces = std::vector<RestorePiece>;

    RestoredSegmentWriter(RepairWork& work, const RestoreTarget& target, const RestoredLog& log)
        : work_(work)
        , target_(target)
        , log_(log)
    {
    }

    bool isUnchanged(const Segment& old, const Pieces& pieces) const
    {
        return hasOnlyOwnBatches(pieces) && sizeOfPieces(pieces) == old.log.size;
    }

    /// Changes nothing and returns false unless the copied batches take exactly the place of the corrupt bytes.
    bool patchInPlace(const Segment& old, const Pieces& pieces)
    {
        const std::string path = work_.in(old.log.name);
        // This is empty if no file on disk has the content of the segment.
        const std::string fileOnDisk = work_.fileBehind(path, old.log.size);

        std::vector<FilePatch> patches;
        std::uint64_t pos = 0;
        std::uint64_t patchedBytes = 0;
        for (const RestorePiece& piece : pieces) {
            if (log_.staysInItsSegment(piece)) {
                if (piece.run.pos != pos) { // own batches would have to move
                    return false;
                }
            } else {
                patchedBytes += piece.run.bytes;
                if (patchedBytes > kMostPatchedBytes) {
                    return false;
                }
                const FileContent batches = readVerified(piece);
                patches.push_back({.pos = pos, .bytes = {batches.bytes().begin(), batches.bytes().end()}});
            }
            pos += piece.run.bytes;
        }

        // A patch is laid over a file on disk. There is none if an earlier step of the repair has made the content.
        const bool keepsItsSize = pos == old.log.size;
        if (fileOnDisk.empty() || !keepsItsSize || patches.empty()) {
            return false;
        }

        auto [what, why, copiedFrom] = describe(pieces);
        const std::uint64_t changedFrom = patches.front().pos;
        const std::uint64_t changedTo = patches.back().pos + patches.back().bytes.size();
        work_.patch(path, orThrow(openPatchedFile(fileOnDisk, old.log.size, patches)),
                    {.pos = changedFrom, .length = changedTo - changedFrom}, std::move(what), std::move(why));
        work_.markAsCopied(path, copiedFrom);
        return true;
    }

    /// Gives the segment at `base` exactly these pieces. `old` is null unless the target keeps a segment there.
    void rewrite(Offset base, const Segment* old, const Pieces& pieces)
    {
        const std::string path = work_.in(old != nullptr ? old->log.name : segmentFileName(base, ".log"));
        // The layout has a new segment without pieces if compaction has removed the source's last batches. Only the
        // name of an empty active segment then keeps the log end offset.
        if (old == nullptr && pieces.empty()) {
            work_.write(path, std::vector<std::byte>(), sentence(TR("Create an empty segment")),
                        sentence(TR("The other replica's log ends at this offset.")));
            return;
        }

        auto [what, why, copiedFrom] = describe(pieces);
        if (isPrefixOfOwnFile(pieces)) {
            work_.resize(path, sizeOfPieces(pieces), std::move(what), std::move(why));
        } else {
            work_.write(path, contentOf(pieces), std::move(what), std::move(why));
            work_.markAsCopied(path, copiedFrom);
        }
    }

private:
    bool hasOnlyOwnBatches(const Pieces& pieces) const
    {
        return std::ranges::all_of(pieces, [this](const RestorePiece& piece) { return log_.staysInItsSegment(piece); });
    }

    /// Whether the pieces are in one file, without other bytes between them. There must be at least one. Pieces are in
    /// file order and do not overlap, so any bytes between them push the last one beyond the sum of their sizes.
    static bool areContiguous(const Pieces& pieces)
    {
        const RestorePiece& first = pieces.front();
        const std::uint64_t end = first.run.pos + sizeOfPieces(pieces);
        return std::ranges::all_of(pieces, [&](const RestorePiece& piece) {
            const bool isInSameFile = piece.replica == first.replica && piece.run.segment == first.run.segment;
            return isInSameFile && piece.run.pos + piece.run.bytes <= end;
        });
    }

    bool isPrefixOfOwnFile(const Pieces& pieces) const
    {
        return pieces.empty() || (hasOnlyOwnBatches(pieces) && pieces.front().run.pos == 0 && areContiguous(pieces));
    }

    /// The bytes of the pieces, of which there must be at least one. Contiguous ones need not be joined by copying.
    FileContent contentOf(const Pieces& pieces) const
    {
        if (areContiguous(pieces)) {
            return partOf(openLogOf(target_.surveyed, pieces.front()), pieces.front().run.pos, sizeOfPieces(pieces));
        }
        GrowingContent content;
        for (const RestorePiece& piece : pieces) {
            work_.stopIfAsked();
            const FileContent source = openLogOf(target_.surveyed, piece);
            orThrow(content.append(source, piece.run.pos, piece.run.bytes));
            if (source.changedWhileReading()) { // a page that could not be read was appended as zeros
                refuseChangedReplica(target_.surveyed, piece.replica);
            }
        }
        return orThrow(content.finish());
    }

    /// The bytes of a piece, checked once more. No index is rebuilt after a patch, so this is what notices a source
    /// that has changed since the survey.
    FileContent readVerified(const RestorePiece& piece) const
    {
        FileContent batches = partOf(openLogOf(target_.surveyed, piece), piece.run.pos, piece.run.bytes);
        const auto readOn = [](const WalkBlock&) { return true; };
        if (orThrow(walkLog(batches, /*options=*/{}, {work_.run().stop}, readOn)).goodPrefix != batches.size()) {
            refuseChangedReplica(target_.surveyed, piece.replica);
        }
        return batches;
    }

    SegmentChangeText describe(const Pieces& pieces) const
    {
        const auto firstCopied =
            std::ranges::find_if(pieces, [this](const RestorePiece& piece) { return !log_.staysInItsSegment(piece); });
        if (firstCopied != pieces.end()) {
            return describeCopies({firstCopied, pieces.end()});
        }
        const bool hasOtherReplicas = target_.surveyed.files.size() > 1;
        return {.what = removeCorruptDataAction(),
                .why = sentence(hasOtherReplicas ? TR("No replica has an intact copy.")
                                                 : TR("The repair has no other replica to copy from."))};
    }

    /// Lists the copied ranges, and gives each source's proof once, which is the sentence that says why it is the same
    /// log. The first of the pieces is a copied one.
    SegmentChangeText describeCopies(std::span<const RestorePiece> pieces) const
    {
        std::optional<Text> ranges;
        std::set<std::size_t> sources;
        std::size_t next = 0;
        while (next < pieces.size()) {
            // Consecutive pieces from one replica are one range. They either all stay or are all copied.
            const std::size_t first = next;
            const std::size_t source = pieces[first].replica;
            while (next < pieces.size() && pieces[next].replica == source) {
                ++next;
            }
            const std::size_t last = next - 1;
            if (log_.staysInItsSegment(pieces[first])) {
                continue;
            }

            const Text range = describeRange({pieces[first].run.offsets.from, pieces[last].run.offsets.to}, source);
            ranges = ranges ? sentence(TR("%1, %2"), {*ranges, range}) : range;
            sources.insert(source);

            // This keeps the sentence short. The limit counts pieces and not ranges, so it is only approximate.
            if (last > kMostDescribedPieces) {
                ranges = sentence(TR("%1, and more"), {*ranges});
                break;
            }
        }

        const bool hasOneSource = sources.size() == 1 && next == pieces.size();
        Text what = sentence(TR("Restore %1"), {*ranges});
        // The target's own batches are written again if their segment does not stay, which restores nothing.
        if (hasOneSource && sources.contains(target_.index)) {
            const OffsetSpan kept{pieces.front().run.offsets.from, pieces.back().run.offsets.to};
            what = sentence(TR("Keep %1 in this file"), {offsetsPhrase(OffsetSet({kept}))});
        }
        return {.what = std::move(what),
                .why = proofsOf(sources),
                .copiedFrom = hasOneSource ? target_.surveyed.files[*sources.begin()].shown : std::string()};
    }

    Text describeRange(OffsetSpan offsets, std::size_t source) const
    {
        const TextArg first = arg::offset(offsets.from.value);
        if (offsets.size() == 1) {
            return sentence(TR("offset %1 from %2"), {first, target_.nameOf(source)});
        }
        return sentence(TR("offsets %1 to %2 from %3"),
                        {first, arg::offset(offsets.to.value - 1), target_.nameOf(source)});
    }

    /// A proof does not name its source, so the name is put before it if there are several.
    Text proofsOf(const std::set<std::size_t>& sources) const
    {
        Text all;
        for (const std::size_t source : sources) {
            Text proof = log_.proofs.at(source);
            if (sources.size() > 1) {
                proof = sentence(TR("%1: %2"), {target_.nameOf(source), proof});
            }
            all = all.empty() ? proof : sentence(TR("%1 %2"), {all, proof});
        }
        return all;
    }

    RepairWork& work_;
    const RestoreTarget& target_;
    const RestoredLog& log_;
};

/// Deleting a .log file looks like a loss, so the plan names the segment that takes its place, if there is one.
void deleteDroppedLog(RepairWork& work, const Segment& segment, const RestoredLayout& layout)
{
    const auto next = layout.upper_bound(segment.base);
    if (next != layout.begin()) {
        const auto& [base, pieces] = *std::prev(next);
        if (!pieces.empty() && pieces.back().run.offsets.to > segment.base) {
            work.unlink(
                work.in(segment.log.name), sentence(TR("Delete the file")),
                sentence(TR("The restored log has other segment boundaries, and uses segment %1 instead."), {base}));
            return;
        }
    }
    deleteFileOfDroppedSegment(work, segment.log.name);
}

} // namespace

std::set<Offset> writeRestoredSegments(RepairWork& work, const RestoreTarget& target, const RestoredLog& log,
                                       const RestoredLayout& layout, const PartitionDir& before)
{
    std::set<Offset> stale;
    for (const Segment& segment : before.segments) {
        if (!layout.contains(segment.base)) {
            deleteDroppedLog(work, segment, layout);
            stale.insert(segment.base);
        }
    }

    RestoredSegmentWriter writer(work, target, log);
    for (const auto& [base, pieces] : layout) {
        work.stopIfAsked();

        // A log is `replaced` if none of its segments stays, as when it is of an earlier topic. One with a diverged end
        // is put together anew too, from its batches before the divergence and those of the sources. A file with the
        // same name is then neither kept nor patched, but written anew. Nor is it truncated: in such a log
        // staysInItsSegment() is false for every piece, so the target's own batches are copied and described like any
        // others.
        const Segment* const old = log.replaced ? nullptr : before.segment(base);
        if (old != nullptr && writer.isUnchanged(*old, pieces)) {
            continue;
        }
        if (old != nullptr && writer.patchInPlace(*old, pieces)) {
            continue;
        }
        writer.rewrite(base, old, pieces);
        stale.insert(base);
    }
    return stale;
}

void deleteFileOfDroppedSegment(RepairWork& work, const std::string& file)
{
    work.unlink(work.in(file), sentence(TR("Delete the file")), sentence(TR("The restored log has no such segment.")));
}

} // namespace core
