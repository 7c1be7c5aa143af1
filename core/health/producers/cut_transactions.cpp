#include "core/health/producers/cut_transactions.h"

#include <algorithm>
#include <map>

#include "core/health/producers/marker_evidence.h"
#include "core/health/producers/producer_replay.h"
#include "core/io/pages_behind.h"
#include "core/offsets/replica_facts.h"
#include "core/offsets/witnesses.h"
#include "core/start/start_model.h"

namespace core {

namespace {

constexpr std::size_t kMostCuts = 100'000;    // and as many gaps that may be compaction
constexpr std::size_t kMarkersOnEachSide = 4; // enough to find the place in the coordinator's log

class CutFinder {
public:
    CutFinder(const PartitionDir& log, const MarkerSearch& search)
        : log_(log)
        , search_(search)
        , next_(log.segments.front().base)
    {
    }

    CutTransactions run(const RunContext& context)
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
            producer.coordinatorEpoch = std::max(entry.coordinatorEpoch, 0);
        }
        for (const Segment& segment : log_.segments) {
            walk(segment, context);
        }
        addEnd();
        for (auto& [id, producer] : producers_) {
            cutIfCrossed(producer, kNoEnd);
        }
        return std::move(found_);
    }

private:
    struct Producer {
        std::optional<CutTransaction> open = {};
        std::optional<std::size_t> cut = {}; // the latest one, while no other hole has followed
        std::vector<TxnMarker> markers = {};
        std::optional<std::int32_t> coordinatorEpoch = {};
        std::int16_t epoch = -1;
        std::int32_t sequence = -1;
        std::size_t holes = 0; // before its last batch
        std::size_t gapsAtData = 0;
        bool hasEnded = false; // a transaction, or may have
    };

    void walk(const Segment& segment, const RunContext& context)
    {
        const FileContent content = orThrow(openFile(log_, segment.log.name));
        PagesBehind pages(content);
        std::uint64_t pos = 0;
        orThrow(walkLog(content, {}, context, [&](const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                const BatchHeader& header = batch.header;
                if (batch.crcValid() && header.baseOffset >= next_ && header.lastOffset >= header.baseOffset &&
                    header.lastOffset < segment.nextBase.value_or(kNoEnd) &&
                    !isGivenUp(header.baseOffset, header.nextOffset())) {
                    corrupt_ = corrupt_ || static_cast<std::uint64_t>(header.pos.value) != pos;
                    take(content.bytes(), header);
                    pos = header.end();
                    pages.reached(pos);
                }
            }
            return true;
        }));
        corrupt_ = corrupt_ || pos != content.size();
    }

    bool isGivenUp(Offset from, Offset to) const
    {
        return std::ranges::any_of(search_.givenUp, [&](const LostRange& range) {
            return range.from < to && from < range.to && range.from < range.to;
        });
    }

    void take(Bytes bytes, const BatchHeader& header)
    {
        if (header.baseOffset > next_ && !header.isLegacy()) {
            const bool certain = corrupt_ || isGivenUp(next_, header.baseOffset);
            ++gaps_;
            if (certain || found_.holes.size() < kMostCuts) {
                found_.holes.push_back(
                    {next_, header.baseOffset, certain, false, leaderEpoch_, header.partitionLeaderEpoch});
                lastHoleGap_ = gaps_;
            }
        }
        corrupt_ = false;
        next_ = header.nextOffset();
        leaderEpoch_ = header.partitionLeaderEpoch;
        const auto known = header.producerId < 0 ? producers_.end() : producers_.find(header.producerId);
        if (header.producerId < 0 ||
            (known == producers_.end() && !header.isTransactional() && producers_.size() >= kMostFollowed / 2)) {
            return;
        }
        if (producers_.size() >= kMostFollowed) {
            throw makeError(Errc::Unsupported, CORE_TEXT("core", "the log has too many producers to track"));
        }
        Producer& producer = known != producers_.end() ? known->second : producers_[header.producerId];
        if (CutTransaction* const cut = cutIfCrossed(producer, header.baseOffset)) {
            cut->nextIsMarker = header.isControl();
            // A producer cannot change its epoch or leave transactions inside of one.
            if (!header.isControl() && (!header.isTransactional() || header.producerEpoch != cut->producerEpoch) &&
                std::ranges::any_of(found_.holesOf(*cut), &LogHole::certain)) {
                cut->ended = true;
            }
        }
        header.isControl() ? takeMarker(producer, readTxnMarker(decoder_, bytes, header)) : takeData(producer, header);
    }

    /// Returns the transaction that a hole has cut since the producer's last batch, if any.
    CutTransaction* cutIfCrossed(Producer& producer, Offset next)
    {
        const std::size_t firstHole = std::exchange(producer.holes, found_.holes.size());
        if (firstHole == found_.holes.size()) {
            return nullptr;
        }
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
                throw makeError(Errc::Unsupported, CORE_TEXT("core", "the log has too many producers to track"));
            }
        }
        cut->next = next;
        cut->before = next;
        cut->notBefore = cut->last + 1;
        cut->markersBefore = std::move(markers);
        cut->isProducersFirst = isFirst;
        cut->coordinatorEpoch = producer.coordinatorEpoch.value_or(0);
        if (earlier && found_.list[*earlier].markersAfter.empty() && !found_.list[*earlier].nextIsMarker) {
            found_.list[*earlier].successor = found_.list.size();
        }
        producer.cut = found_.list.size();
        return &found_.list.emplace_back(std::move(*cut));
    }

    void takeData(Producer& producer, const BatchHeader& header)
    {
        // Sequence numbers count the producer's records in the one gap since its last batch.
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
        open.records += static_cast<std::uint64_t>(header.count);
        open.timestamp = header.maxTimestamp;
        open.leaderEpoch = header.partitionLeaderEpoch;
    }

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
            cut.coordinatorEpoch = producer.coordinatorEpoch ? cut.coordinatorEpoch : marker->coordinatorEpoch;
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

    /// What was given up after the last batch or acknowledged there, and what may have followed.
    void addEnd()
    {
        Offset end = log_.segments.back().base;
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
            found_.holes.push_back({next_, end, certain, true, leaderEpoch_});
        }
        if (search_.beyondEnd) {
            found_.holes.push_back({std::max(end, next_), kNoEnd, false, true, leaderEpoch_});
        }
    }

    const PartitionDir& log_;
    const MarkerSearch& search_;
    CutTransactions found_;
    std::map<std::int64_t, Producer> producers_;
    BatchDecoder decoder_;
    Offset next_;
    std::int32_t leaderEpoch_ = -1;
    bool corrupt_ = false; // bytes since the last batch
    std::size_t gaps_ = 0;
    std::size_t lastHoleGap_ = 0;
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
