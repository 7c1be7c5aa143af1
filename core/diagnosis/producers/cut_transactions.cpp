// One walk over the valid batches of the log:
//   - A jump in the offsets is a hole. The hole is certain if corrupt bytes or a given-up range lie in it.
//   - Each producer remembers how many holes there were at its last batch. If there are more at its next batch, or at
//     the end of the log, its open transaction was cut. The records after the hole count as a new transaction, because
//     nothing shows yet whether a marker came between.
//   - The producer's markers on both sides of a cut are kept, to find that place in the coordinator's log later.

#include "core/diagnosis/producers/cut_transactions.h"

#include <algorithm>
#include <map>

#include "core/broker/startup/start_model.h"
#include "core/diagnosis/offsets/lost_offsets.h"
#include "core/diagnosis/offsets/replica_facts.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/diagnosis/producers/marker_evidence.h"
#include "core/diagnosis/producers/producer_replay.h"
#include "core/io/pages_behind.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

// Limits the cuts, and also the holes that may be compaction. Cuts by a certain hole may reach twice this number.
constexpr std::size_t kMostCuts = 100'000;
constexpr std::size_t kMarkersOnEachSide = 4; // enough to find the place in the coordinator's log

class CutFinder {
public:
    CutFinder(const PartitionDir& log, const MarkerSearch& search)
        : log_(log)
        , search_(search)
        , givenUp_(offsetsOfRanges(search.givenUp))
        , next_(log.segments.front().base)
    {
    }

    CutTransactions run(const RunContext& context)
    {
        takeTransactionsFromTieredStorage();
        for (const Segment& segment : log_.segments) {
            walk(segment, context);
        }

        addHolesAtEnd();
        for (auto& [id, producer] : producers_) {
            cutIfCrossed(producer, kNoEnd);
        }
        return std::move(found_);
    }

private:
    struct Producer {
        std::optional<CutTransaction> open = {};
        std::optional<std::size_t> cut = {}; // the index of its latest cut, while no other hole has followed
        std::vector<TxnMarker> markers = {}; // its last ones since the last hole
        std::optional<std::int32_t> coordinatorEpoch = {};
        std::int16_t epoch = -1;    // of its last data batch
        std::int32_t sequence = -1; // likewise
        std::size_t holes = 0;      // the number of holes before its last batch
        std::size_t gapsAtData = 0; // the value of gaps_ at its last data batch
        bool hasEnded = false;      // it has ended a transaction, or may have done so in a hole
    };

    void takeTransactionsFromTieredStorage()
    {
        for (const ProducerEntry& entry : openBeforeFirstSegment(log_)) {
            leaderEpoch_ = checkpointedEpoch(log_, next_ + -1).value_or(-1);
            Producer& producer = producers_[entry.producerId];
            producer.open = {.producerId = entry.producerId,
                             .producerEpoch = entry.producerEpoch,
                             .first = entry.currentTxnFirstOffset,
                             .last = entry.lastOffset,
                             .timestamp = entry.timestamp,
                             .leaderEpoch = checkpointedEpoch(log_, entry.lastOffset).value_or(-1)};
            // A snapshot has -1 until the producer's first marker.
            producer.coordinatorEpoch = std::max(entry.coordinatorEpoch, 0);
        }
    }

    /// A batch that is out of order or given up counts as corrupt bytes, like one with a wrong CRC.
    void walk(const Segment& segment, const RunContext& context)
    {
        const FileContent content = orThrow(openFile(log_, segment.log.name));
        PagesBehind pages(content);
        std::uint64_t pos = 0;
        const auto takeBlock = [&](const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                const BatchHeader& header = batch.header;
                const bool isInOrder = header.baseOffset >= next_ && header.lastOffset >= header.baseOffset &&
                                       header.lastOffset < segment.nextBase.value_or(kNoEnd);
                if (batch.crcValid() && isInOrder && !isGivenUp(header.baseOffset, header.nextOffset())) {
                    corrupt_ = corrupt_ || static_cast<std::uint64_t>(header.pos.value) != pos;
                    take(block, batch);
                    pos = header.end();
                    pages.reached(pos);
                }
            }
            return true;
        };
        const auto outline = outlineOf(content, context);
        orThrow(outline != nullptr && suffices(*outline, segment) ? outline->replay(content, 0, context, takeBlock)
                                                                  : walkLog(content, {}, context, takeBlock));
        corrupt_ = corrupt_ || pos != content.size();
    }

    /// The outline must show each producer's batches on both sides of every hole.
    bool suffices(const SegmentOutline& outline, const Segment& segment) const
    {
        const auto isExactAround = [&outline](const LostRange& range) {
            return outline.isExactAt(range.from) && outline.isExactAt(range.to);
        };
        return outline.fits(segment) && next_ <= segment.base && std::ranges::all_of(search_.givenUp, isExactAround);
    }

    bool isGivenUp(Offset from, Offset to) const
    {
        const auto span = std::ranges::upper_bound(givenUp_.spans(), from, {}, &OffsetSpan::to);
        return span != givenUp_.spans().end() && span->from < to;
    }

    void addHoleBefore(const BatchHeader& header)
    {
        const bool certain = corrupt_ || search_.gapsAreLosses || isGivenUp(next_, header.baseOffset);
        ++gaps_;
        if (certain || found_.holes.size() < kMostCuts) {
            found_.holes.push_back({.from = next_,
                                    .to = header.baseOffset,
                                    .certain = certain,
                                    .epochBefore = leaderEpoch_,
                                    .epochAfter = header.partitionLeaderEpoch});
            lastHoleGap_ = gaps_;
        }
    }

    /// Returns null for a batch without a producer. Producers without transactions serve only for their sequence
    /// numbers, so new ones are ignored once half of the room is taken.
    Producer* followedProducerOf(const BatchHeader& header)
    {
        if (header.producerId < 0) {
            return nullptr;
        }
        const auto known = producers_.find(header.producerId);
        if (known == producers_.end() && !header.isTransactional() && producers_.size() >= kMostFollowed / 2) {
            return nullptr;
        }
        if (producers_.size() >= kMostFollowed) {
            throw makeError(Errc::Unsupported, TR("the log has too many producers to track"));
        }
        return known != producers_.end() ? &known->second : &producers_[header.producerId];
    }

    void take(const WalkBlock& block, const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        // The header of a compressed batch of magic 0 or 1 has only its last offset, which would look like a jump.
        if (header.baseOffset > next_ && !header.isLegacy()) {
            addHoleBefore(header);
        }
        corrupt_ = false;
        next_ = header.nextOffset();
        leaderEpoch_ = header.partitionLeaderEpoch;

        Producer* const producer = followedProducerOf(header);
        if (producer == nullptr) {
            return;
        }
        if (CutTransaction* const cut = cutIfCrossed(*producer, header.baseOffset)) {
            cut->nextIsMarker = header.isControl();
            // Inside a transaction, a producer can neither change its epoch nor write a non-transactional batch.
            if (!header.isControl() && (!header.isTransactional() || header.producerEpoch != cut->producerEpoch) &&
                std::ranges::any_of(found_.holesOf(*cut), &LogHole::certain)) {
                cut->ended = true;
            }
        }

        if (header.isControl()) {
            const BatchInBytes marker = locateBatch(block, header);
            takeMarker(*producer, readTxnMarker(decoder_, marker.bytes, marker.header));
        } else {
            takeData(*producer, batch);
        }
    }

    /// Returns the transaction that a hole has cut since the producer's last batch, if any.
    CutTransaction* cutIfCrossed(Producer& producer, Offset next)
    {
        const std::size_t firstHole = std::exchange(producer.holes, found_.holes.size());
        if (firstHole == found_.holes.size()) {
            return nullptr;
        }

        // The hole may have had any marker of the producer, so what was known of it ends here.
        std::optional<CutTransaction> cut = std::exchange(producer.open, std::nullopt);
        const std::optional<std::size_t> earlier = std::exchange(producer.cut, std::nullopt);
        std::vector<TxnMarker> markers = std::exchange(producer.markers, {});
        const bool isFirst = !std::exchange(producer.hasEnded, true) && log_.segments.front().base == Offset{0};
        if (!cut) {
            return nullptr;
        }

        cut->firstHole = firstHole;
        cut->endHole = found_.holes.size();
        if (found_.list.size() >= kMostCuts) {
            if (std::ranges::none_of(found_.holesOf(*cut), &LogHole::certain)) {
                return nullptr;
            }
            if (found_.list.size() >= 2 * kMostCuts) {
                throw makeError(Errc::Unsupported, TR("the log has too many producers to track"));
            }
        }

        cut->next = next;
        cut->before = next;
        cut->notBefore = cut->last + 1;
        cut->markersBefore = std::move(markers);
        cut->isProducersFirst = isFirst;
        cut->coordinatorEpoch = producer.coordinatorEpoch.value_or(0);

        // With no marker between two cuts, they may be parts of one transaction.
        if (earlier && found_.list[*earlier].markersAfter.empty() && !found_.list[*earlier].nextIsMarker) {
            found_.list[*earlier].successor = found_.list.size();
        }
        producer.cut = found_.list.size();
        return &found_.list.emplace_back(std::move(*cut));
    }

    void takeData(Producer& producer, const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;

        // Skipped sequence numbers count the producer's records in a hole, and those offsets were no markers. That
        // needs exactly one gap since its last data batch, which is the last listed hole, and the same producer epoch,
        // because a new epoch restarts the sequence.
        if (gaps_ == producer.gapsAtData + 1 && gaps_ == lastHoleGap_ && header.producerEpoch == producer.epoch &&
            producer.sequence >= 0 && header.baseSequence > producer.sequence) {
            found_.holes.back().dataOffsets += header.baseSequence - producer.sequence - 1;
        }

        producer.gapsAtData = gaps_;
        producer.epoch = header.producerEpoch;
        producer.sequence = header.lastSequence();

        if (!header.isTransactional() || header.count <= 0) {
            return;
        }
        CutTransaction& open =
            producer.open ? *producer.open : producer.open.emplace(CutTransaction{.first = header.baseOffset});
        open.producerId = header.producerId;
        open.producerEpoch = header.producerEpoch;
        open.last = header.lastOffset;
        open.records += static_cast<std::uint64_t>(header.count) + batch.mergedRecordsOfProducer;
        open.timestamp = header.maxTimestamp;
        open.leaderEpoch = header.partitionLeaderEpoch;
    }

    /// `marker` is empty for a control batch that has no readable COMMIT or ABORT, as when compaction has emptied it.
    void takeMarker(Producer& producer, const std::optional<TxnMarker>& marker)
    {
        producer.open.reset();
        producer.hasEnded = true;
        if (!marker) {
            producer.cut.reset();
            producer.markers.clear();
            return;
        }

        if (producer.cut) {
            CutTransaction& cut = found_.list[*producer.cut];
            if (!producer.coordinatorEpoch) { // no marker before the cut has told it
                cut.coordinatorEpoch = marker->coordinatorEpoch;
            }
            if (cut.markersAfter.size() < kMarkersOnEachSide) {
                cut.markersAfter.push_back(*marker);
            }
        }

        producer.coordinatorEpoch = marker->coordinatorEpoch;
        if (producer.markers.size() == kMarkersOnEachSide) {
            producer.markers.erase(producer.markers.begin());
        }
        producer.markers.push_back(*marker);
    }

    /// Adds a hole for the offsets after the last batch that were given up or acknowledged. With `beyondEnd`, an
    /// endless hole follows for whatever else the log may have had.
    void addHolesAtEnd()
    {
        Offset end = log_.segments.back().base;
        // Corrupt bytes after the last batch prove lost offsets only if a later segment begins above them.
        bool certain = corrupt_ && end > next_;
        for (const LostRange& range : search_.givenUp) {
            certain = certain || range.to > next_;
            end = std::max(end, range.to);
        }
        if (search_.beyondEnd && log_.highWatermark > std::max(end, next_)) {
            end = *log_.highWatermark;
            certain = true;
        }

        if (end > next_) {
            found_.holes.push_back(
                {.from = next_, .to = end, .certain = certain, .atEnd = true, .epochBefore = leaderEpoch_});
        }
        if (search_.beyondEnd) {
            found_.holes.push_back(
                {.from = std::max(end, next_), .to = kNoEnd, .atEnd = true, .epochBefore = leaderEpoch_});
        }
    }

    const PartitionDir& log_;
    const MarkerSearch& search_;
    OffsetSet givenUp_;
    CutTransactions found_;
    std::map<std::int64_t, Producer> producers_;
    BatchDecoder decoder_;
    Offset next_;                   // the offset after the last batch
    std::int32_t leaderEpoch_ = -1; // of the last batch
    bool corrupt_ = false;          // bytes were skipped since the last batch
    std::size_t gaps_ = 0;          // all jumps so far, including those that kMostCuts kept out of the holes
    std::size_t lastHoleGap_ = 0;   // the value of gaps_ at the last hole
};

} // namespace

const LogHole* CutTransactions::holeAt(Offset offset) const
{
    const auto hole = std::ranges::upper_bound(holes, offset, {}, &LogHole::to);
    return hole != holes.end() && hole->holds(offset) ? &*hole : nullptr;
}

std::vector<ProducerEntry> openBeforeFirstSegment(const PartitionDir& log)
{
    const OffsetSpan remote = offsetsBeforeLocalSegments(log, Tri::Unknown);
    if (remote.empty()) {
        return {};
    }

    // The snapshot at the base offset of a segment has the producers' state from just before it.
    const std::optional<DirEntry>& file = log.segments.front().snapshot;
    const Result<FileContent> content = file ? openFile(log, file->name) : Error{};
    const Result<ProducerSnapshot> snapshot = content ? readProducerSnapshot(content.value().bytes()) : Error{};
    std::vector<ProducerEntry> open;
    if (snapshot && snapshot.value().crcValid()) {
        std::ranges::copy_if(snapshot.value().entries, std::back_inserter(open), [&](const ProducerEntry& entry) {
            return entry.currentTxnFirstOffset >= Offset{0} && entry.currentTxnFirstOffset <= entry.lastOffset &&
                   remote.contains(entry.lastOffset);
        });
    }
    return open;
}

CutTransactions findCutTransactions(const PartitionDir& log, const MarkerSearch& search, const RunContext& context)
{
    return log.segments.empty() ? CutTransactions() : CutFinder(log, search).run(context);
}

} // namespace core
