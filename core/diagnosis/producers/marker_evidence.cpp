// A copy of the partition is asked in this order, and each answer narrows the fields of a CutTransaction:
//   1. Producer snapshots show whether a transaction was still open at their offset.
//   2. An entry of a transaction index proves an ABORT, and gives the offset of its marker.
//   3. The bytes that the copy has in the holes may be the marker itself. A corrupt marker can be restored by trying
//      likely values until they give its stored CRC. Data batches show which offsets were no markers.
//   4. If a transaction index goes on behind the holes and has no entry in them, the transaction was not aborted there.
//
// The coordinator's log has each producer's decisions in order, but no offsets. So the markers on both sides of the
// cut are looked up in it, and the decision between them is the lost one.

#include "core/diagnosis/producers/marker_evidence.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/diagnosis/offsets/witnesses.h"
#include "core/diagnosis/producers/txn_index_glance.h"
#include "core/format/valid_batch.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

constexpr std::size_t kMostGuessedProducers = 16; // each guess is a chance in 2^32 for a wrong match
// A marker ends with the coordinator epoch (4 bytes) and the record's header count (1 byte).
constexpr std::size_t kCoordinatorEpochAt = kMarkerBytes - 5;

/// The marker with the CRC that the corrupt bytes `entry` store, if one of the likely values gives it.
std::optional<TxnMarker> markerWithCrc(Bytes entry, const CutTransaction& cut)
{
    struct Times {
        TimestampMs timestamp;
        std::optional<TimestampMs> appendTime = {};
    };
    BatchHeader stored;
    readV2Fields(entry.data(), stored);

    // Any stored field may be the corrupt one, so each has alternatives. Fencing and transaction version 2 bump the
    // producer epoch for the marker.
    const std::set epochs{stored.producerEpoch, cut.producerEpoch, static_cast<std::int16_t>(cut.producerEpoch + 1)};
    const std::set coordinators{loadBe<std::int32_t>(entry.data() + kCoordinatorEpochAt), cut.coordinatorEpoch,
                                cut.markersAfter.empty() ? 0 : cut.markersAfter.front().coordinatorEpoch};
    const Times times[] = {{.timestamp = stored.baseTimestamp},
                           {.timestamp = stored.maxTimestamp},
                           {.timestamp = stored.baseTimestamp, .appendTime = stored.maxTimestamp}};

    for (const std::int16_t epoch : epochs) {
        for (const std::int32_t coordinator : coordinators) {
            for (const Times& time : times) {
                for (const bool abort : {false, true}) {
                    const TxnMarker marker{.producerId = cut.producerId,
                                           .producerEpoch = epoch,
                                           .coordinatorEpoch = coordinator,
                                           .abort = abort,
                                           .timestamp = time.timestamp,
                                           .appendTime = time.appendTime};
                    if (load(writeTxnMarker(marker).data(), v2::kCrc) == stored.crc) {
                        return marker;
                    }
                }
            }
        }
    }
    return std::nullopt;
}

/// Adds what one copy of the partition knows to the cuts.
class CopyWitness {
public:
    CopyWitness(CutTransactions& cuts, const PartitionDir& copy, bool own, const RunContext& context)
        : cuts_(cuts)
        , copy_(copy)
        , own_(own)
        , context_(context)
    {
        // A replica with another leader epoch at that offset has diverged, and knows nothing of the transaction.
        for (CutTransaction& cut : cuts.list) {
            if (checkpointedEpoch(copy, cut.last).value_or(cut.leaderEpoch) == cut.leaderEpoch || own) {
                byProducer_[cut.producerId].push_back(&cut);
                asked_.push_back(&cut);
            }
        }
    }

    void run()
    {
        readSnapshots();
        for (const NamedFile& file : copy_.files) { // also those whose log is gone
            if (liveBase(file.name, FileKind::TxnIndex)) {
                readTxnIndex(file);
            }
        }
        readLogsInHoles();
        markHolesFullOfData();
        ruleOutAborts();
    }

private:
    void readLogsInHoles()
    {
        std::vector<char> isAsked(cuts_.holes.size(), 0);
        for (const CutTransaction* const cut : asked_) {
            std::fill_n(isAsked.begin() + static_cast<std::ptrdiff_t>(cut->firstHole), cut->endHole - cut->firstHole,
                        1);
        }

        for (std::size_t i = 0; i < cuts_.holes.size(); ++i) {
            const LogHole& hole = cuts_.holes[i];
            if (isAsked[i] == 0 || !mayJudge(hole)) {
                continue;
            }
            // A gap that may be compaction is worth a read only if the copy's index points into it.
            for (const Segment& segment : segmentsOf(hole)) {
                if (!visited_.contains(segment.base) && (hole.certain || hole.atEnd || isIndexedIn(segment, hole))) {
                    readLog(segment);
                }
            }
        }
    }

    /// A hole for all of whose offsets the copy has data batches had no marker.
    void markHolesFullOfData()
    {
        for (const auto& [hole, offsets] : dataOffsets_) {
            if (offsets == hole->to - hole->from) {
                changeable(hole).dataOffsets = offsets;
            }
        }
    }

    void ruleOutAborts()
    {
        for (CutTransaction* const cut : asked_) {
            const auto rulesOutAbort = [&](const LogHole& hole) {
                // Snapshots show where the marker cannot have been, such as in earlier gaps from compaction.
                LogHole place = hole;
                place.from = std::max(hole.from, cut->notBefore);
                place.to = std::min(hole.to, cut->before);
                const bool mayHaveMarker = hole.mayHoldMarker() && hole.to != kNoEnd && place.from < place.to;
                return !mayHaveMarker || indexesAllAborts(place, hole);
            };
            cut->neverAborted = cut->neverAborted || std::ranges::all_of(cuts_.holesOf(*cut), rulesOutAbort);
        }
    }

    LogHole& changeable(const LogHole* hole)
    {
        return cuts_.holes[static_cast<std::size_t>(hole - cuts_.holes.data())];
    }

    /// That another replica has offsets beyond this log's end shows only that this one is behind.
    bool mayJudge(const LogHole& hole) const { return own_ || hole.to != kNoEnd; }

    /// The last of the producer's transactions whose records lie before `offset`.
    CutTransaction* cutBefore(std::int64_t producerId, Offset offset) const
    {
        const auto found = byProducer_.find(producerId);
        if (found == byProducer_.end()) {
            return nullptr;
        }
        const auto after = std::ranges::lower_bound(found->second, offset, {}, &CutTransaction::last);
        return after == found->second.begin() ? nullptr : *std::prev(after);
    }

    /// Whether this copy may say that the transaction ended in a hole before `offset`. A marker after the producer's
    /// next batch may be one that the log still has, and one beyond a hole at the log end may just not be fetched yet.
    bool mayEndBefore(const CutTransaction& cut, Offset offset) const
    {
        const std::span<const LogHole> holes = cuts_.holesOf(cut);
        const auto last =
            std::ranges::find_if(holes.rbegin(), holes.rend(), [this](const LogHole& hole) { return mayJudge(hole); });
        return last != holes.rend() && offset > holes.front().from && offset <= cut.next &&
               (!last->atEnd || offset <= last->to);
    }

    /// The producer had a transaction from `first` on that was still open just before `until`.
    void takeOpenSpan(std::int64_t producerId, Offset first, Offset until)
    {
        const auto found = byProducer_.find(producerId);
        if (found == byProducer_.end()) {
            return;
        }

        // A producer has one transaction at a time, so its previous one had ended by `first`.
        if (CutTransaction* const earlier = cutBefore(producerId, first);
            earlier != nullptr && mayEndBefore(*earlier, first)) {
            earlier->endedBefore(first);
        }

        // The cuts within the span are parts of that transaction, and have no marker before `until`.
        const std::vector<CutTransaction*>& list = found->second;
        for (auto cut = std::ranges::lower_bound(list, first, {}, &CutTransaction::last);
             cut != list.end() && (*cut)->last < until; ++cut) {
            (*cut)->notBefore = std::max((*cut)->notBefore, until);
        }
    }

    void readSnapshots()
    {
        for (const NamedFile& file : copy_.files) {
            if (!liveBase(file.name, FileKind::ProducerSnapshot) || *file.name.base <= cuts_.holes.front().from) {
                continue;
            }
            const Result<FileContent> content = openFile(copy_, file.entry.name);
            const auto snapshot = content ? readProducerSnapshot(content.value().bytes()) : content.error();
            if (!snapshot || !snapshot.value().crcValid()) {
                continue;
            }
            for (const ProducerEntry& entry : snapshot.value().entries) {
                takeSnapshot(entry, *file.name.base);
            }
        }
    }

    void takeSnapshot(const ProducerEntry& entry, Offset at)
    {
        if (entry.currentTxnFirstOffset >= Offset{0}) {
            takeOpenSpan(entry.producerId, entry.currentTxnFirstOffset, at);
        } else if (CutTransaction* const cut = cutBefore(entry.producerId, at);
                   cut != nullptr && mayEndBefore(*cut, at)) {
            cut->endedBefore(at);
        }
    }

    TxnIndexView txnIndexOf(const std::string& file, Offset base) const { return {openFileOrEmpty(copy_, file), base}; }

    /// `cut` is the producer's last one before the entry's marker, and may be null.
    static bool abortsCut(const TxnEntry& entry, const CutTransaction* cut)
    {
        return cut != nullptr && entry.firstOffset <= cut->last && entry.lastOffset < cut->next;
    }

    void readTxnIndex(const NamedFile& file)
    {
        const TxnIndexView index = txnIndexOf(file.entry.name, *file.name.base);
        const Segment* const segment = copy_.segment(*file.name.base);
        for (std::size_t slot = 0; slot < index.slots(); ++slot) {
            const TxnEntry entry = index.at(slot);
            if (txnEntryFault(entry, segment != nullptr ? *segment : Segment{.base = *file.name.base}) !=
                TxnEntryFault::None) {
                continue;
            }
            takeOpenSpan(entry.producerId, entry.firstOffset, entry.lastOffset);

            // The last offset of an entry is that of the ABORT marker.
            CutTransaction* const cut = cutBefore(entry.producerId, entry.lastOffset);
            const LogHole* const hole = cuts_.holeAt(entry.lastOffset);
            // The marker itself (`original`), if another copy had it, is better proof than an entry without a checksum.
            if (abortsCut(entry, cut) && hole != nullptr && mayJudge(*hole) && !cut->original) {
                cut->ended = true;
                cut->outcome = TxnEnd::Abort;
                cut->proof = MarkerProof::TxnIndex;
                cut->markerOffset = entry.lastOffset;
            }
        }
    }

    /// The segments of the copy that cover any offset of the hole.
    std::span<const Segment> segmentsOf(const LogHole& hole) const
    {
        const Segment* const first = copy_.segmentOf(hole.from);
        const Segment* const last = copy_.segmentOf(hole.to + -1);
        if (last == nullptr) {
            return {};
        }
        return std::span(first != nullptr ? first : copy_.segments.data(), last + 1);
    }

    /// The offset index was written while the segment had batches in the hole.
    bool isIndexedIn(const Segment& segment, const LogHole& hole) const
    {
        const OffsetIndexView index(openFileOrEmpty(copy_, segment.index), segment.base);
        const std::size_t entries = index.entries();
        return entries > 0 && hole.holds(index.at(entries - 1).offset);
    }

    /// What the reading of one segment of the copy has shown.
    struct Visit {
        std::set<const LogHole*> filled = {}; // the holes in which it has bytes
        bool indexIsSound = false;            // its transaction index agrees with its markers
        Offset lastIndexed = {-1};            // the marker of the last entry of that index
    };

    /// Opens the transaction index of the segment that is about to be read, and judges the entries by themselves.
    /// takeValid() goes on to compare them with the markers.
    void startTxnIndex(const Segment& segment)
    {
        index_ = segment.txnIndex ? txnIndexOf(segment.txnIndex->name, segment.base) : TxnIndexView();
        slot_ = 0;
        explainedEntries_ = 0;

        visit_->indexIsSound = segment.index && index_.surplusBytes() == 0;
        for (std::size_t slot = 0; slot < index_.slots(); ++slot) {
            const TxnEntry entry = index_.at(slot);
            visit_->indexIsSound = visit_->indexIsSound && txnEntryFault(entry, segment) == TxnEntryFault::None &&
                                   entry.lastOffset > visit_->lastIndexed;
            visit_->lastIndexed = entry.lastOffset;
            explainedEntries_ += mayBeOfLostMarker(entry) ? 1U : 0U;
        }
    }

    void readLog(const Segment& segment)
    {
        visit_ = &visited_[segment.base];
        const Result<FileContent> content = openFile(copy_, segment.log.name);
        if (!content) {
            return;
        }
        bytes_ = content.value().bytes();
        next_ = segment.base;
        withRecords_.clear();
        startTxnIndex(segment);

        // Batches and damaged ranges are taken in file order, because a corrupt one gets its offset from the one
        // before.
        const auto takeBlock = [this](const WalkBlock& block) {
            auto damage = block.damage.begin();
            for (const WalkedBatch& batch : block.batches) {
                for (; damage != block.damage.end() && damage->from < batch.header.pos; ++damage) {
                    takeDamage(*damage);
                }
                if (batch.crcValid()) {
                    takeValid(locateBatch(block, batch.header));
                } else {
                    takeCorrupt(batch.header);
                }
            }
            std::for_each(damage, block.damage.end(), [this](const DamagedRange& range) { takeDamage(range); });
            return true;
        };
        const auto meetsHole = [this](const BatchHeader& merged) {
            const auto hole = std::ranges::upper_bound(cuts_.holes, merged.baseOffset, {}, &LogHole::to);
            return merged.baseOffset < next_ || (hole != cuts_.holes.end() && hole->from <= merged.lastOffset);
        };
        const Result<WalkSummary> walked = walkLogOnce(content.value(), context_, takeBlock, /*from=*/0, meetsHole);
        if (!walked && walked.error().code == Errc::Cancelled) {
            throw Error(walked.error());
        }
        visit_->indexIsSound = visit_->indexIsSound && walked && explainedEntries_ == index_.slots();
    }

    /// No checksum covers an entry. One that fits no marker and no transaction may be the damaged entry of any.
    bool mayBeOfLostMarker(const TxnEntry& entry) const
    {
        const CutTransaction* const cut = cutBefore(entry.producerId, entry.lastOffset);
        return cuts_.holeAt(entry.lastOffset) != nullptr &&
               (abortsCut(entry, cut) || cuts_.holeAt(entry.firstOffset) != nullptr);
    }

    /// Notes that the segment has bytes at this offset. Returns their hole, or null if they are in none.
    const LogHole* noteBytesAt(Offset offset)
    {
        const LogHole* const hole = cuts_.holeAt(offset);
        if (hole == nullptr || !mayJudge(*hole)) {
            return nullptr;
        }
        visit_->filled.insert(hole);
        changeable(hole).hasBytes = hole->hasBytes || own_;
        return hole;
    }

    void takeValid(const BatchInBytes& batch)
    {
        const BatchHeader& header = batch.header;
        // The CRC does not cover the base offset, so a valid batch can still be out of order.
        if (header.baseOffset < next_) {
            return;
        }
        next_ = header.nextOffset();
        const LogHole* const hole = noteBytesAt(header.baseOffset);
        const std::optional<TxnMarker> marker = readTxnMarker(decoder_, batch.bytes, header);
        if (!marker) {
            if (header.isTransactional() && header.count > 0 && withRecords_.size() < kMostWithRecords) {
                withRecords_.insert(header.producerId);
            }
            if (hole != nullptr && !header.isControl()) {
                dataOffsets_[hole] += next_ - header.baseOffset;
            }
            return;
        }

        compareWithTxnIndex(*marker, header.producerId);
        if (hole != nullptr) {
            if (CutTransaction* const cut = cutBefore(header.producerId, marker->offset)) {
                takeMarker(*cut, *marker, MarkerProof::Batch);
            }
            ++markers_[hole];
        }
    }

    /// A marker that ends a transaction with records must have an entry if it is an ABORT, and none otherwise.
    void compareWithTxnIndex(const TxnMarker& marker, std::int64_t producerId)
    {
        while (slot_ < index_.slots() && index_.at(slot_).lastOffset < marker.offset) {
            ++slot_;
        }
        const bool indexed = slot_ < index_.slots() && index_.at(slot_).lastOffset == marker.offset;
        explainedEntries_ += indexed && !mayBeOfLostMarker(index_.at(slot_)) ? 1U : 0U;
        if (withRecords_.erase(producerId) > 0 && indexed != marker.abort) {
            visit_->indexIsSound = false;
        }
    }

    /// Only the producer's first marker after the records gives the outcome. A later one shows that the transaction had
    /// ended by then.
    void takeMarker(CutTransaction& cut, const TxnMarker& marker, MarkerProof proof)
    {
        if (marker.offset >= cut.next || (cut.original && cut.original->offset <= marker.offset)) {
            return;
        }
        cut.endedBefore(marker.offset + 1);
        if (marker.offset <= cut.markerOffset.value_or(kNoEnd) && hasAllOffsets(cut, marker.offset)) {
            cut.outcome = marker.abort ? TxnEnd::Abort : TxnEnd::Commit;
            cut.proof = proof;
            cut.markerOffset = marker.offset;
            cut.original = marker;
        }
    }

    /// Whether no earlier marker of the producer can have been in offsets that this copy lacks too. Each hole before
    /// `marker` must be known to have only data, be explainable by compaction, or be filled by this copy's batches.
    bool hasAllOffsets(const CutTransaction& cut, Offset marker)
    {
        return cut.markerOffset == marker || std::ranges::all_of(cuts_.holesOf(cut), [&](const LogHole& hole) {
                   return hole.from >= marker || !hole.mayHoldMarker() || (!hole.certain && !hole.atEnd) ||
                          dataOffsets_[&hole] + markers_[&hole] >= std::min(hole.to, marker) - hole.from;
               });
    }

    void takeCorrupt(const BatchHeader& header)
    {
        // The stored base offset may be corrupt, so it counts only if it stays within the same hole.
        const bool isBaseCredible = header.baseOffset > next_ && cuts_.holeAt(header.baseOffset) == cuts_.holeAt(next_);
        const Offset offset = isBaseCredible ? header.baseOffset : next_;
        const LogHole* const hole = noteBytesAt(offset);
        if (hole == nullptr) {
            return;
        }

        // A data batch can have the size of a marker too, so the CRC or the header must speak for a marker. A marker
        // has a producer but no sequence number, and a garbled header is no evidence of a data batch.
        const bool likeMarker = header.isControl() || (header.producerId >= 0 && header.baseSequence < 0) ||
                                !plausibleHeader(header) || header.count < 1;
        if (header.size == kMarkerBytes && (guessMarker(header.pos, offset) || likeMarker)) {
            next_ = offset + 1;
            CutTransaction* const cut = cutBefore(header.producerId, offset);
            if (cut != nullptr && offset < cut->next && header.isControl()) {
                cut->endedBefore(offset + 1);
            }
            return;
        }

        // It is a data batch. The record count and the last offset delta both tell its number of offsets, which is
        // believed if they agree or if one of them fills the rest of the hole.
        const std::int64_t room = hole->to - offset;
        const std::int64_t offsets = header.count == room ? room : std::int64_t{header.lastOffsetDelta} + 1;
        if (header.magic == 2 && offsets > 0 && offsets <= room && (offsets == room || offsets == header.count)) {
            dataOffsets_[hole] += offsets;
            next_ = offset + offsets;
        }
    }

    /// Bytes without a usable batch header may still begin with a marker.
    void takeDamage(const DamagedRange& range)
    {
        if (noteBytesAt(next_) != nullptr && range.bytes >= kMarkerBytes && guessMarker(range.from, next_)) {
            next_ = next_ + 1;
        }
    }

    /// Returns whether the bytes at `pos` were the marker of a cut. The producer that they name is tried first.
    bool guessMarker(FilePos pos, Offset offset)
    {
        const Bytes entry = bytes_.subspan(static_cast<std::size_t>(pos.value), kMarkerBytes);
        std::vector<CutTransaction*> likely = {cutBefore(load(entry.data(), v2::kProducerId), offset)};
        for (auto each = byProducer_.begin(); each != byProducer_.end() && likely.size() < kMostGuessedProducers;
             ++each) {
            if (CutTransaction* const cut = cutBefore(each->first, offset); cut != nullptr && offset < cut->next) {
                likely.push_back(cut);
            }
        }
        for (CutTransaction* const cut : likely) {
            if (std::optional<TxnMarker> marker = cut != nullptr ? markerWithCrc(entry, *cut) : std::nullopt) {
                marker->offset = offset;
                takeMarker(*cut, *marker, MarkerProof::Checksum);
                ++markers_[cuts_.holeAt(offset)];
                return true;
            }
        }
        return false;
    }

    /// Whether a file is left of a segment that began in the hole and whose .log file is gone.
    bool lacksSegmentIn(const LogHole& hole) const
    {
        return std::ranges::any_of(copy_.files, [&](const NamedFile& file) {
            if (file.name.state != FileState::Live || !file.name.base || !hole.holds(*file.name.base)) {
                return false;
            }
            // A shutdown also leaves a snapshot inside a segment, whose indexes then go on beyond it.
            const Segment* const around = copy_.segmentOf(*file.name.base);
            return around == nullptr ||
                   (around->base != *file.name.base &&
                    (file.name.kind != FileKind::ProducerSnapshot || indexedEnd(copy_, *around) <= *file.name.base));
        });
    }

    /// Whether an ABORT marker in the hole would have an entry: the index dates from before the loss, agrees with the
    /// rest of its segment, and has a later entry. Without that one, the file may be an older or shortened version, and
    /// an absent file may have been deleted. `hole` is a part of `whole`.
    bool indexesAllAborts(const LogHole& hole, const LogHole& whole) const
    {
        const std::span<const Segment> segments = segmentsOf(hole);
        if (segments.empty() || segments.front().base > hole.from || lacksSegmentIn(hole)) {
            return false;
        }

        return std::ranges::all_of(segments, [&](const Segment& segment) {
            const auto visit = visited_.find(segment.base);
            if (visit == visited_.end() || !visit->second.indexIsSound) {
                return false;
            }
            const Visit& seen = visit->second;
            const Offset end = std::min(hole.to, segment.nextBase.value_or(kNoEnd));
            const bool predatesLoss = seen.filled.contains(&whole) || isIndexedIn(segment, whole);
            return predatesLoss && end <= seen.lastIndexed + 1;
        });
    }

    static constexpr std::size_t kMostWithRecords = 100'000;

    CutTransactions& cuts_;
    const PartitionDir& copy_;
    const bool own_;
    const RunContext& context_;
    std::vector<CutTransaction*> asked_;                              // the cuts that this copy can know about
    std::map<std::int64_t, std::vector<CutTransaction*>> byProducer_; // the same, each list in log order
    std::map<Offset, Visit> visited_;                                 // by base offset
    std::map<const LogHole*, std::int64_t> dataOffsets_;              // the offsets of data batches read in each hole
    std::map<const LogHole*, std::int64_t> markers_;                  // the markers read in each hole
    BatchDecoder decoder_;

    // Of the segment that is being read.
    Visit* visit_ = nullptr;
    Bytes bytes_;
    Offset next_; // the offset after the last batch
    TxnIndexView index_;
    std::size_t slot_ = 0;               // the first entry that is not before the last marker
    std::size_t explainedEntries_ = 0;   // entries that have their marker, or may have lost it in a hole
    std::set<std::int64_t> withRecords_; // producers with an open transaction
};

/// A marker does not name its transaction, so it is matched by its outcome, its producer epoch and its time.
bool wroteMarker(const TransactionDecision& decision, const TxnMarker& marker)
{
    return decision.abort == marker.abort && decision.producerEpoch == marker.producerEpoch &&
           decision.prepared <= marker.timestamp && marker.timestamp <= decision.completed.value_or(marker.timestamp);
}

/// The one place from which consecutive decisions wrote these markers. Clocks that differ leave none.
std::optional<std::size_t> placeOf(std::span<const TxnMarker> markers, std::span<const TransactionDecision> decisions)
{
    const auto from = [&](auto first) {
        return std::search(first, decisions.end(), markers.begin(), markers.end(), wroteMarker);
    };
    const auto found = markers.empty() ? decisions.end() : from(decisions.begin());
    if (found == decisions.end() || from(std::next(found)) != decisions.end()) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(found - decisions.begin());
}

/// The index of the decision that ended the cut transaction, which follows those of the markers before it. It is the
/// number of decisions if the coordinator has not made that one yet.
std::optional<std::size_t> placeOfOwnDecision(const CutTransaction& cut, const TransactionHistory& history)
{
    if (cut.isProducersFirst && history.fromTheFirst) {
        return std::size_t{0};
    }
    // Compaction may have taken the decisions of the older markers. The others must then open the history.
    for (std::span markers(cut.markersBefore); !markers.empty(); markers = markers.subspan(1)) {
        const std::optional<std::size_t> place = placeOf(markers, history.decisions);
        if (place && (*place == 0 || markers.size() == cut.markersBefore.size())) {
            return *place + markers.size();
        }
    }
    return std::nullopt;
}

} // namespace

void consultCopy(CutTransactions& cuts, const PartitionDir& copy, bool own, const RunContext& context)
{
    CopyWitness(cuts, copy, own, context).run();
}

void consultCoordinator(CutTransaction& cut, const TransactionHistory& history)
{
    const std::vector<TransactionDecision>& decisions = history.decisions;
    const std::optional<std::size_t> own = placeOfOwnDecision(cut, history);
    const std::optional<std::size_t> next = placeOf(cut.markersAfter, decisions);
    // The markers after the cut must be found too, and not before its own decision.
    if (!own || (!cut.markersAfter.empty() && next < own)) {
        return;
    }

    const bool isLast = cut.markersAfter.empty() && !cut.successor;
    if (*own == decisions.size()) { // not decided yet
        cut.wentOn = cut.wentOn || (isLast && history.ongoing && !cut.ended);
        return;
    }

    const TransactionDecision& decision = decisions[*own];
    const bool hasItsMarker = next == own; // it is the first one after the cut
    // Until a decision is completed, its marker may not have been written, and the producer can start nothing new. So a
    // batch of it after the holes belongs to the same transaction. If later holes cut those records too (`successor`),
    // even a completed decision does not tell which hole had the marker.
    if (hasItsMarker || (isLast && !decision.completed && cut.next != kNoEnd)) {
        cut.wentOn = cut.wentOn || !cut.ended;
    } else if (!cut.successor && decision.completed) {
        cut.ended = true;
    }
    if (cut.outcome == TxnEnd::Unknown && !hasItsMarker) {
        cut.outcome = decision.abort ? TxnEnd::Abort : TxnEnd::Commit;
        cut.proof = MarkerProof::Coordinator;
    }
}

std::optional<std::int32_t> checkpointedEpoch(const PartitionDir& copy, Offset offset)
{
    if (!copy.leaderEpochs) {
        return std::nullopt;
    }
    std::optional<std::int32_t> epoch;
    for (const EpochEntry& entry : copy.leaderEpochs->entries) {
        if (entry.startOffset <= offset) {
            epoch = entry.epoch;
        }
    }
    return epoch;
}

} // namespace core
