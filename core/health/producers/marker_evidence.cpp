#include "core/health/producers/marker_evidence.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/format/valid_batch.h"
#include "core/health/producers/txn_index_glance.h"
#include "core/offsets/witnesses.h"
#include "core/segment/batch_finder.h"

namespace core {

namespace {

constexpr std::size_t kMostGuessedProducers = 16; // each guess is a chance in 2^32 for a wrong match
constexpr std::size_t kCoordinatorEpochAt = kMarkerBytes - 5;

/// The marker with the CRC that the corrupt bytes `entry` store, if one of the likely values gives it.
std::optional<TxnMarker> markerWithCrc(Bytes entry, const CutTransaction& cut)
{
    BatchHeader stored;
    readV2Fields(entry.data(), stored);
    const TimestampMs base = stored.baseTimestamp;
    const TimestampMs latest = stored.maxTimestamp;
    const std::set epochs{stored.producerEpoch, cut.producerEpoch, static_cast<std::int16_t>(cut.producerEpoch + 1)};
    const std::set coordinators{loadBe<std::int32_t>(entry.data() + kCoordinatorEpochAt), cut.coordinatorEpoch,
                                cut.markersAfter.empty() ? 0 : cut.markersAfter.front().coordinatorEpoch};
    const std::pair<TimestampMs, std::optional<TimestampMs>> times[] = {{base, {}}, {latest, {}}, {base, latest}};
    for (const std::int16_t epoch : epochs) {
        for (const std::int32_t coordinator : coordinators) {
            for (const auto& time : times) {
                for (const bool abort : {false, true}) {
                    const TxnMarker marker{{}, -1, cut.producerId, epoch, coordinator, abort, time.first, time.second};
                    if (load(writeTxnMarker(marker).data(), v2::kCrc) == stored.crc) {
                        return marker;
                    }
                }
            }
        }
    }
    return std::nullopt;
}

class CopyWitness {
public:
    CopyWitness(CutTransactions& cuts, const PartitionDir& copy, bool own, const RunContext& context)
        : cuts_(cuts)
        , copy_(copy)
        , own_(own)
        , context_(context)
    {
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
            if (file.name.kind == FileKind::TxnIndex && file.name.state == FileState::Live && file.name.base) {
                readTxnIndex(file);
            }
        }
        std::vector<char> asked(cuts_.holes.size(), 0);
        for (const CutTransaction* const cut : asked_) {
            std::fill_n(asked.begin() + static_cast<std::ptrdiff_t>(cut->firstHole), cut->endHole - cut->firstHole, 1);
        }
        for (std::size_t i = 0; i < cuts_.holes.size(); ++i) {
            const LogHole& hole = cuts_.holes[i];
            for (const Segment& segment :
                 asked[i] != 0 && reaches(hole) ? segmentsOf(hole) : std::span<const Segment>()) {
                if (!visited_.contains(segment.base) && (hole.certain || hole.atEnd || isIndexedIn(segment, hole))) {
                    readLog(segment);
                }
            }
        }
        for (const auto& [hole, offsets] : dataOffsets_) {
            if (offsets == hole->to - hole->from) {
                changeable(hole).dataOffsets = offsets;
            }
        }
        for (CutTransaction* const cut : asked_) {
            cut->neverAborted =
                cut->neverAborted || std::ranges::all_of(cuts_.holesOf(*cut), [this](const LogHole& hole) {
                    return !hole.mayHoldMarker() || hole.to == kNoEnd || indexesAllAborts(hole);
                });
        }
    }

private:
    LogHole& changeable(const LogHole* hole)
    {
        return cuts_.holes[static_cast<std::size_t>(hole - cuts_.holes.data())];
    }
    bool reaches(const LogHole& hole) const { return own_ || hole.to != kNoEnd; }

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

    /// Whether this copy may say that the transaction ended before `offset`.
    bool mayEndBefore(const CutTransaction& cut, Offset offset) const
    {
        const std::span<const LogHole> holes = cuts_.holesOf(cut);
        const auto last =
            std::ranges::find_if(holes.rbegin(), holes.rend(), [this](const LogHole& hole) { return reaches(hole); });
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
        if (CutTransaction* const earlier = cutBefore(producerId, first);
            earlier != nullptr && mayEndBefore(*earlier, first)) {
            earlier->endedBefore(first);
        }
        const std::vector<CutTransaction*>& list = found->second;
        for (auto cut = std::ranges::lower_bound(list, first, {}, &CutTransaction::last);
             cut != list.end() && (*cut)->last < until; ++cut) {
            (*cut)->notBefore = std::max((*cut)->notBefore, until);
        }
    }

    void readSnapshots()
    {
        for (const NamedFile& file : copy_.files) {
            if (file.name.kind != FileKind::ProducerSnapshot || file.name.state != FileState::Live || !file.name.base ||
                *file.name.base <= cuts_.holes.front().from) {
                continue;
            }
            const Result<FileContent> content = openFile(copy_, file.entry.name);
            const auto snapshot = content ? readProducerSnapshot(content.value().bytes()) : content.error();
            for (const ProducerEntry& entry : snapshot&& snapshot.value().crcValid()
                                                  ? std::span(snapshot.value().entries)
                                                  : std::span<const ProducerEntry>()) {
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

    TxnIndexView txnIndexOf(const std::string& file, Offset base) const
    {
        const Result<FileContent> content = openFile(copy_, file);
        return {content ? content.value() : FileContent(), base};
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
            CutTransaction* const cut = cutBefore(entry.producerId, entry.lastOffset);
            const LogHole* const hole = cuts_.holeAt(entry.lastOffset);
            if (cut != nullptr && entry.firstOffset <= cut->last && entry.lastOffset < cut->next && hole != nullptr &&
                reaches(*hole) && !cut->original) {
                cut->ended = true;
                cut->outcome = TxnEnd::Abort;
                cut->proof = MarkerProof::TxnIndex;
                cut->markerOffset = entry.lastOffset;
            }
        }
    }

    std::span<const Segment> segmentsOf(const LogHole& hole) const
    {
        const Segment* const first = copy_.segmentOf(hole.from);
        const Segment* const last = copy_.segmentOf(hole.to + -1);
        return last == nullptr ? std::span<const Segment>()
                               : std::span(first != nullptr ? first : copy_.segments.data(), last + 1);
    }

    /// The offset index was written while the segment had batches in the hole.
    bool isIndexedIn(const Segment& segment, const LogHole& hole) const
    {
        const Result<FileContent> content = segment.index ? openFile(copy_, segment.index->name) : FileContent();
        const OffsetIndexView index(content ? content.value() : FileContent(), segment.base);
        const std::size_t entries = index.entries();
        return entries > 0 && hole.holds(index.at(entries - 1).offset);
    }

    /// One segment of the copy, for the bytes that it has in any hole.
    struct Visit {
        std::set<const LogHole*> filled = {}; // it has bytes in them
        bool indexIsSound = false;
        Offset lastIndexed = {-1};
    };

    void readLog(const Segment& segment)
    {
        visit_ = &visited_[segment.base];
        const Result<FileContent> content = openFile(copy_, segment.log.name);
        if (!content) {
            return;
        }
        bytes_ = content.value().bytes();
        next_ = segment.base;
        index_ = segment.txnIndex ? txnIndexOf(segment.txnIndex->name, segment.base) : TxnIndexView();
        slot_ = 0;
        withRecords_.clear();
        explainedEntries_ = 0;
        visit_->indexIsSound = segment.index && index_.surplusBytes() == 0 && (!segment.txnIndex || index_.slots() > 0);
        for (std::size_t slot = 0; slot < index_.slots(); ++slot) {
            const TxnEntry entry = index_.at(slot);
            visit_->indexIsSound = visit_->indexIsSound && txnEntryFault(entry, segment) == TxnEntryFault::None &&
                                   entry.lastOffset > visit_->lastIndexed;
            visit_->lastIndexed = entry.lastOffset;
            explainedEntries_ += mayBeOfLostMarker(entry) ? 1U : 0U;
        }
        const Result<WalkSummary> walked = walkLog(content.value(), {}, context_, [this](const WalkBlock& block) {
            auto damage = block.damage.begin();
            for (const WalkedBatch& batch : block.batches) {
                for (; damage != block.damage.end() && damage->from < batch.header.pos; ++damage) {
                    takeDamage(*damage);
                }
                batch.crcValid() ? takeValid(batch.header) : takeCorrupt(batch.header);
            }
            std::for_each(damage, block.damage.end(), [this](const DamagedRange& range) { takeDamage(range); });
            return true;
        });
        if (!walked && walked.error().code == Errc::Cancelled) {
            throw Error(walked.error());
        }
        visit_->indexIsSound = visit_->indexIsSound && walked && explainedEntries_ == index_.slots();
    }

    /// No checksum covers an entry. One that fits no marker and no transaction may be the damaged entry of any.
    bool mayBeOfLostMarker(const TxnEntry& entry) const
    {
        const CutTransaction* const cut = cutBefore(entry.producerId, entry.lastOffset);
        const bool endsCut = cut != nullptr && entry.firstOffset <= cut->last && entry.lastOffset < cut->next;
        return cuts_.holeAt(entry.lastOffset) != nullptr && (endsCut || cuts_.holeAt(entry.firstOffset) != nullptr);
    }

    const LogHole* fill(Offset offset)
    {
        const LogHole* const hole = cuts_.holeAt(offset);
        if (hole == nullptr || !reaches(*hole)) {
            return nullptr;
        }
        visit_->filled.insert(hole);
        changeable(hole).hasBytes = hole->hasBytes || own_;
        return hole;
    }

    void takeValid(const BatchHeader& header)
    {
        if (header.baseOffset < next_) {
            return;
        }
        next_ = header.nextOffset();
        const LogHole* const hole = fill(header.baseOffset);
        const std::optional<TxnMarker> marker = readTxnMarker(decoder_, bytes_, header);
        if (!marker) {
            if (header.isTransactional() && header.count > 0 && withRecords_.size() < kMostWithRecords) {
                withRecords_.insert(header.producerId);
            }
            if (hole != nullptr && !header.isControl()) {
                dataOffsets_[hole] += next_ - header.baseOffset;
            }
            return;
        }
        for (; slot_ < index_.slots() && index_.at(slot_).lastOffset < marker->offset; ++slot_) {
        }
        const bool indexed = slot_ < index_.slots() && index_.at(slot_).lastOffset == marker->offset;
        explainedEntries_ += indexed && !mayBeOfLostMarker(index_.at(slot_)) ? 1U : 0U;
        if (withRecords_.erase(header.producerId) > 0 && indexed != marker->abort) {
            visit_->indexIsSound = false;
        }
        if (CutTransaction* const cut = hole != nullptr ? cutBefore(header.producerId, marker->offset) : nullptr) {
            takeMarker(*cut, *marker, MarkerProof::Batch);
        }
        if (hole != nullptr) {
            ++markers_[hole];
        }
    }

    /// With the producer's first marker after its records. A later one shows only that it ended by then.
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

    /// No earlier marker of the producer can have been in offsets that this copy lacks too.
    bool hasAllOffsets(const CutTransaction& cut, Offset marker)
    {
        return cut.markerOffset == marker || std::ranges::all_of(cuts_.holesOf(cut), [&](const LogHole& hole) {
                   return hole.from >= marker || !hole.mayHoldMarker() || (!hole.certain && !hole.atEnd) ||
                          dataOffsets_[&hole] + markers_[&hole] >= std::min(hole.to, marker) - hole.from;
               });
    }

    void takeCorrupt(const BatchHeader& header)
    {
        const Offset offset = header.baseOffset > next_ && cuts_.holeAt(header.baseOffset) == cuts_.holeAt(next_)
                                  ? header.baseOffset
                                  : next_;
        const LogHole* const hole = fill(offset);
        if (hole == nullptr) {
            return;
        }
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
        // Either of two fields tells the number of offsets.
        const std::int64_t room = hole->to - offset;
        const std::int64_t offsets = header.count == room ? room : std::int64_t{header.lastOffsetDelta} + 1;
        if (header.magic == 2 && offsets > 0 && offsets <= room && (offsets == room || offsets == header.count)) {
            dataOffsets_[hole] += offsets;
            next_ = offset + offsets;
        }
    }

    void takeDamage(const DamagedRange& range)
    {
        if (fill(next_) != nullptr && range.bytes >= kMarkerBytes && guessMarker(range.from, next_)) {
            next_ = next_ + 1;
        }
    }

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

    /// An ABORT marker in the hole would have an entry: the index dates from before the loss, agrees with the rest of
    /// its segment, and had reached the disk.
    bool indexesAllAborts(const LogHole& hole) const
    {
        const std::span<const Segment> segments = segmentsOf(hole);
        const bool lacksSegment = std::ranges::any_of(copy_.files, [&](const NamedFile& file) {
            if (file.name.state != FileState::Live || !file.name.base || !hole.holds(*file.name.base)) {
                return false;
            }
            // A shutdown also leaves a snapshot inside a segment, whose indexes then go on beyond it.
            const Segment* const around = copy_.segmentOf(*file.name.base);
            return around == nullptr ||
                   (around->base != *file.name.base &&
                    (file.name.kind != FileKind::ProducerSnapshot || indexedEnd(copy_, *around) <= *file.name.base));
        });
        if (segments.empty() || segments.front().base > hole.from || lacksSegment) {
            return false;
        }
        const Offset flushed = copy_.root->cleanMarker ? kNoEnd
                               : copy_.root->known     ? copy_.recoveryPoint.value_or(Offset{0})
                                                       : copy_.segments.back().base;
        return std::ranges::all_of(segments, [&](const Segment& segment) {
            const auto visit = visited_.find(segment.base);
            const Offset end = std::min(hole.to, segment.nextBase.value_or(kNoEnd));
            return visit != visited_.end() && visit->second.indexIsSound &&
                   (visit->second.filled.contains(&hole) || isIndexedIn(segment, hole)) &&
                   (end <= flushed || end <= visit->second.lastIndexed + 1) && (segment.txnIndex || !lacksTxnIndexes());
        });
    }

    /// Some segment has an ABORT marker and no transaction index. Then the absence of another one proves nothing.
    bool lacksTxnIndexes() const
    {
        if (!lacksTxnIndexes_) {
            lacksTxnIndexes_ = std::ranges::any_of(
                copy_.segments, [this](const Segment& segment) { return !segment.txnIndex && abortsRecords(segment); });
        }
        return *lacksTxnIndexes_;
    }

    bool abortsRecords(const Segment& segment) const
    {
        const Result<FileContent> content = openFile(copy_, segment.log.name);
        std::set<std::int64_t> open;
        BatchDecoder decoder;
        bool aborts = false;
        const auto take = [&](const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                if (!batch.crcValid() || !batch.header.isTransactional()) {
                    continue;
                }
                if (const std::optional<TxnMarker> marker =
                        readTxnMarker(decoder, content.value().bytes(), batch.header)) {
                    aborts = (open.erase(marker->producerId) > 0 && marker->abort) || aborts;
                } else if (batch.header.count > 0 && open.size() < kMostWithRecords) {
                    open.insert(batch.header.producerId);
                }
            }
            return !aborts;
        };
        return !content || !walkLog(content.value(), {}, context_, take) || aborts;
    }

    static constexpr std::size_t kMostWithRecords = 100'000;

    CutTransactions& cuts_;
    const PartitionDir& copy_;
    const bool own_;
    const RunContext& context_;
    std::vector<CutTransaction*> asked_;
    std::map<std::int64_t, std::vector<CutTransaction*>> byProducer_;
    std::map<Offset, Visit> visited_;
    std::map<const LogHole*, std::int64_t> dataOffsets_;
    std::map<const LogHole*, std::int64_t> markers_; // that were read in it so far
    mutable std::optional<bool> lacksTxnIndexes_;
    BatchDecoder decoder_;
    // Of the segment that is being read.
    Visit* visit_ = nullptr;
    Bytes bytes_;
    Offset next_;
    TxnIndexView index_;
    std::size_t slot_ = 0;
    std::size_t explainedEntries_ = 0;
    std::set<std::int64_t> withRecords_; // producers with an open transaction
};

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

} // namespace

void consultCopy(CutTransactions& cuts, const PartitionDir& copy, bool own, const RunContext& context)
{
    CopyWitness(cuts, copy, own, context).run();
}

void consultCoordinator(CutTransaction& cut, const TransactionHistory& history)
{
    const std::vector<TransactionDecision>& decisions = history.decisions;
    // Compaction may have taken the decisions of the older markers.
    std::optional<std::size_t> own =
        cut.isProducersFirst && history.fromTheFirst ? std::optional<std::size_t>(0) : std::nullopt;
    for (std::span markers(cut.markersBefore); !own && !markers.empty(); markers = markers.subspan(1)) {
        const std::optional<std::size_t> place = placeOf(markers, decisions);
        if (place && (*place == 0 || markers.size() == cut.markersBefore.size())) {
            own = *place + markers.size();
        }
    }
    const std::optional<std::size_t> next = placeOf(cut.markersAfter, decisions);
    if (!own || (!cut.markersAfter.empty() && next < own)) {
        return;
    }
    const bool isLast = cut.markersAfter.empty() && !cut.successor;
    if (*own == decisions.size()) {
        cut.wentOn = cut.wentOn || (isLast && history.ongoing && !cut.ended);
        return;
    }
    const TransactionDecision& decision = decisions[*own];
    // Until a decision is completed, its marker may not have been written, and the producer can start nothing new.
    if (next == own || (isLast && !decision.completed && cut.next != kNoEnd)) {
        cut.wentOn = cut.wentOn || !cut.ended;
    } else if (!cut.successor && decision.completed) {
        cut.ended = true;
    }
    if (cut.outcome == TxnEnd::Unknown && next != own) {
        cut.outcome = decision.abort ? TxnEnd::Abort : TxnEnd::Commit;
        cut.proof = MarkerProof::Coordinator;
    }
}

std::optional<std::int32_t> checkpointedEpoch(const PartitionDir& copy, Offset offset)
{
    std::optional<std::int32_t> epoch;
    for (const EpochEntry& entry :
         copy.leaderEpochs ? std::span(copy.leaderEpochs->entries) : std::span<const EpochEntry>()) {
        epoch = entry.startOffset <= offset ? entry.epoch : epoch;
    }
    return epoch;
}

} // namespace core
