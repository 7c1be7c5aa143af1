// The scan has a cursor, at_, that moves forward through the log in steps of 256 KiB, and two tables:
//   - open_:  the transactions whose batches the cursor has passed, but not yet their marker
//   - ended_: the transactions whose end it has passed, each with its range in the log and its outcome
// A question is answered from ended_ if possible. Otherwise the cursor moves on until the producer's transaction ends,
// after jumping to the batch if it has not been following that transaction.
//
// Corrupt or missing data may have held a marker, and then the producer's next marker belongs to a later transaction.
// So such data ends every transaction that it may concern as Unknown, rather than let an aborted one show as committed.

#include "core/storage/segment/txn_outcomes.h"

#include <algorithm>
#include <array>
#include <map>
#include <mutex>
#include <unordered_map>

#include "core/format/record.h"
#include "core/format/valid_batch.h"
#include "core/storage/input/lone_file.h"
#include "core/storage/segment/walk_order.h"

namespace core {

namespace {

constexpr std::uint64_t kTxnStepBytes = std::uint64_t{256} << 10;
constexpr std::uint64_t kTxnKeptBytes = std::uint64_t{4} << 20; // stay mapped, because the caller reads them next
constexpr std::uint64_t kLargestMarker = 96; // 78 bytes, and up to 9 more after compaction set a delete horizon

struct PlaceInSegments {
    std::size_t segment = 0; // index
    std::uint64_t pos = 0;
    friend bool operator<(const PlaceInSegments& a, const PlaceInSegments& b)
    {
        return a.segment != b.segment ? a.segment < b.segment : a.pos < b.pos;
    }
};

TxnOutcome markerOutcome(Bytes log, const BatchHeader& marker)
{
    const std::optional<std::int16_t> type = batchRow(log, marker, true).control;
    if (type == static_cast<std::int16_t>(ControlType::Commit)) {
        return TxnOutcome::Committed;
    }
    return type == static_cast<std::int16_t>(ControlType::Abort) ? TxnOutcome::Aborted : TxnOutcome::Unknown;
}

/// Whether the CRC of a corrupt marker matches once it has this producer ID.
bool isMarkerOf(std::int64_t producerId, Bytes marker, std::uint32_t crc)
{
    std::array<std::byte, kLargestMarker> copy = {};
    std::ranges::copy(marker, copy.begin());
    storeBe(copy.data() + v2::kProducerId.at, producerId);
    return computeBatchCrc(Bytes(copy).first(marker.size()), 2) == crc;
}

/// Whether the first batches of a segment show the work of the log cleaner: gaps, removed records or a delete horizon.
bool startsCompacted(const PartitionDir& partition, const Segment& segment)
{
    const Result<FileContent> log = openFile(partition, segment.log.name);
    if (!log) {
        return false;
    }
    Offset next = segment.base;
    bool compacted = false;
    const auto look = [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            const BatchHeader& header = batch.header;
            compacted = compacted || header.baseOffset > next || header.count <= header.lastOffsetDelta ||
                        header.hasDeleteHorizon();
            next = header.nextOffset();
        }
        return !compacted && block.damage.empty();
    };
    return walkLog(log.value(), {.to = kTxnStepBytes}, {.threads = 1}, look) && compacted;
}

} // namespace

class TxnOutcomes::Scan {
public:
    Scan(PartitionDir partition, std::size_t most)
        : partition_(std::move(partition))
        , most_(most)
    {
    }

    TxnOutcome of(Offset segment, const BatchHeader& batch, const RunContext& context)
    {
        const Segment* const found = partition_.segment(segment);
        if (found == nullptr) {
            return TxnOutcome::Unknown;
        }
        const PlaceInSegments place{static_cast<std::size_t>(found - partition_.segments.data()),
                                    static_cast<std::uint64_t>(batch.pos.value)};
        const std::scoped_lock lock(mutex_);
        if (!batch.isControl()) {
            return resolve(batch.producerId, place, context);
        }

        // A marker has its own outcome.
        const bool readable = load(place.segment) && batch.end() <= log_.size() &&
                              computeBatchCrc(log_.bytes(place.pos, batch.size), batch.magic) == batch.crc;
        return readable ? markerOutcome(log_.bytes(), batch) : TxnOutcome::Unknown;
    }

    TxnOutcome ofEarlier(std::int64_t producerId, const RunContext& context)
    {
        const std::scoped_lock lock(mutex_);
        return resolve(producerId, {}, context);
    }

private:
    /// The outcome of all batches of a producer from `from` up to the end that its EndKey names.
    struct Ended {
        PlaceInSegments from;
        TxnOutcome outcome = TxnOutcome::Unknown;
    };
    struct EndKey {
        std::int64_t producerId = 0;
        PlaceInSegments end;
        friend bool operator<(const EndKey& a, const EndKey& b)
        {
            return a.producerId != b.producerId ? a.producerId < b.producerId : a.end < b.end;
        }
    };

    /// The ended transaction to which the producer's batch at `place` belongs; null if none is remembered.
    Ended* endedAt(std::int64_t producerId, PlaceInSegments place)
    {
        const auto found = ended_.lower_bound({producerId, place});
        const bool covers =
            found != ended_.end() && found->first.producerId == producerId && !(place < found->second.from);
        return covers ? &found->second : nullptr;
    }

    TxnOutcome resolve(std::int64_t producerId, PlaceInSegments place, const RunContext& context)
    {
        const Ended* ended = endedAt(producerId, place);
        if (ended != nullptr) {
            return ended->outcome;
        }

        // The cursor can go on from where it is only if it has passed this batch while following its transaction.
        const auto followed = open_.find(producerId);
        const bool isFollowed = followed != open_.end() && !(place < followed->second) && place < at_;
        if (!isFollowed) {
            restart(place);
            open_.emplace(producerId, place);
        }

        // A step can end this transaction and begin the producer's next one, so open_ alone does not tell when to stop.
        while (open_.contains(producerId) && (ended = endedAt(producerId, place)) == nullptr) {
            if (!step(context)) {
                open_.clear();
                return TxnOutcome::Unknown;
            }
        }
        if (ended == nullptr) {
            ended = endedAt(producerId, place);
        }
        return ended != nullptr ? ended->outcome : TxnOutcome::Unknown;
    }

    /// Moves the cursor to `place`, and makes room in ended_.
    void restart(PlaceInSegments place)
    {
        open_.clear();
        at_ = place;
        keptFrom_ = place.pos;
        nextOffset_.reset();

        // Forget the short transactions first, because the long ones are costly to find again.
        if (ended_.size() >= most_ / 2) {
            std::erase_if(ended_, [](const auto& entry) {
                const PlaceInSegments from = entry.second.from;
                return entry.first.end < PlaceInSegments{from.segment, from.pos + kTxnStepBytes};
            });
            if (ended_.size() >= most_ / 4) {
                ended_.clear();
            }
        }
    }

    bool load(std::size_t segment)
    {
        if (loaded_ != segment) {
            Result<FileContent> log = openFile(partition_, partition_.segments[segment].log.name);
            loaded_ = log ? std::optional(segment) : std::nullopt;
            log_ = log ? std::move(log).value() : FileContent();
        }
        return loaded_.has_value();
    }

    /// Moves the cursor on by one step, or to the next segment. False if stopped.
    bool step(const RunContext& context)
    {
        if (at_.segment >= partition_.segments.size()) {
            // A transaction without a marker is only known to be open if the files reach the real end of the log.
            const bool partial = dynamic_cast<const LoneFile*>(partition_.directory.get()) != nullptr ||
                                 partition_.segments.empty() || !partition_.segments.back().isActive();
            endAll(at_, partial ? TxnOutcome::Unknown : TxnOutcome::Open);
            return true;
        }

        const bool readable = load(at_.segment);
        if (!readable || at_.pos >= log_.size()) {
            at_ = {at_.segment + 1, 0};
            keptFrom_ = 0;
            if (!readable || lacksSegmentBefore(at_.segment)) {
                endAll({at_.segment - 1, UINT64_MAX}, TxnOutcome::Unknown);
            }
            nextOffset_.reset();
            return true;
        }

        const Result<WalkSummary> walked =
            walkLog(log_, {.from = at_.pos, .to = at_.pos + kTxnStepBytes}, {.stop = context.stop, .threads = 1},
                    [this](const WalkBlock& block) {
                        const auto takeEither = [this](const auto& found) {
                            take(found);
                            return true;
                        };
                        return visitInOrder(block, takeEither, takeEither);
                    });
        if (!walked) {
            return false;
        }
        at_.pos += std::max<std::uint64_t>(walked.value().bytes, 1);

        // Release the pages behind the cursor. The ranges overlap, since a page fault also maps earlier pages.
        if (at_.pos >= keptFrom_ + kTxnKeptBytes) {
            log_.giveBack(keptFrom_ - std::min(keptFrom_, kTxnKeptBytes), at_.pos);
            keptFrom_ = at_.pos;
        }
        return true;
    }

    /// Whether a segment, and possibly a marker with it, was lost before this one. Gaps that compaction left do not
    /// count, because it never removes a marker before the batches of its transaction.
    bool lacksSegmentBefore(std::size_t index) const
    {
        const std::vector<Segment>& segments = partition_.segments;
        if (index == segments.size() || open_.empty()) {
            return false;
        }

        // Gaps below the cleaner checkpoint are from compaction. Without a checkpoint, the two segments must show it.
        const Offset end = nextOffset_.value_or(segments[index - 1].base);
        if (partition_.cleanerPoint) {
            return std::max(end, *partition_.cleanerPoint) < segments[index].base;
        }
        return end < segments[index].base && !startsCompacted(partition_, segments[index - 1]) &&
               !startsCompacted(partition_, segments[index]);
    }

    void take(const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        const PlaceInSegments place{at_.segment, static_cast<std::uint64_t>(header.pos.value)};
        nextOffset_ = header.nextOffset();
        // A corrupt batch that is small enough may be a marker, even if its control bit is not set.
        if (!batch.crcValid() && header.size <= kLargestMarker && !isSurelyData(header)) {
            takeCorruptMarker(header, place);
        } else if (header.isTransactional() && !header.isControl()) {
            takeData(header.producerId, place);
        } else if (header.isTransactional() && batch.crcValid()) {
            end(header.producerId, place, markerOutcome(log_.bytes(), header));
        }
    }

    void take(const DamagedRange& range)
    {
        const PlaceInSegments place{at_.segment, static_cast<std::uint64_t>(range.from.value)};
        // Bytes in whose place no offset is missing, such as preallocated zeros, cannot have held a marker.
        const std::optional<Offset> after = range.atEnd ? partition_.segments[at_.segment].nextBase : range.nextGood;
        const bool isOnlyZeros = range.kind == DamageKind::ZeroTail && range.zeroFrom <= place.pos;
        const bool noOffsetIsMissing = after ? after == nextOffset_ : isOnlyZeros;
        if (noOffsetIsMissing) {
            return;
        }

        // If the corrupt bytes are a single batch with a readable header, they concern at most one transaction.
        const std::optional<BatchHeader> first = readTornHeader(log_.bytes(place.pos, range.bytes));
        const bool oneBatch =
            first && first->magic == 2 && (after ? after == first->nextOffset() : range.kind == DamageKind::TornTail);
        if (oneBatch && isSurelyData(*first)) {
            nextOffset_ = first->nextOffset();
        } else if (oneBatch && looksLikeMarker(*first)) {
            nextOffset_ = first->nextOffset();
            end(first->producerId, place, TxnOutcome::Unknown);
        } else {
            endAll(place, TxnOutcome::Unknown);
        }
    }

    // Both tests rest on several fields, because the header may be what is corrupt.
    static bool isSurelyData(const BatchHeader& header)
    {
        return !header.isControl() && (header.isTransactional() ? header.baseSequence >= 0 : header.producerId == -1);
    }
    static bool looksLikeMarker(const BatchHeader& header)
    {
        return header.isControl() && header.isTransactional() && header.baseSequence == -1 && header.count == 1;
    }

    void takeCorruptMarker(const BatchHeader& header, PlaceInSegments place)
    {
        constexpr std::size_t kMostTried = 1000;
        if (!looksLikeMarker(header) || open_.size() > kMostTried) {
            endAll(place, TxnOutcome::Unknown);
            return;
        }

        // The producer ID may be what is corrupt. The CRC then shows which open transaction the marker belongs to.
        const auto owner = std::ranges::find_if(open_, [&](const auto& entry) {
            return isMarkerOf(entry.first, log_.bytes(place.pos, header.size), header.crc);
        });
        if (owner != open_.end()) {
            end(owner->first, place, TxnOutcome::Unknown);
        }
        end(header.producerId, place, TxnOutcome::Unknown);
    }

    void takeData(std::int64_t producerId, PlaceInSegments place)
    {
        const auto followed = open_.find(producerId);
        // If the cursor has run into a transaction whose end is known, extend that back to where it began to follow.
        if (Ended* const known = endedAt(producerId, place)) {
            if (followed != open_.end()) {
                known->from = std::min(known->from, followed->second);
                open_.erase(followed);
            }
        } else if (followed == open_.end() && open_.size() + ended_.size() < most_) {
            open_.emplace(producerId, place);
        }
    }

    void end(std::int64_t producerId, PlaceInSegments place, TxnOutcome outcome)
    {
        if (const auto followed = open_.find(producerId); followed != open_.end()) {
            ended_[{producerId, place}] = {followed->second, outcome};
            open_.erase(followed);
        }
    }

    void endAll(PlaceInSegments place, TxnOutcome outcome)
    {
        while (!open_.empty()) {
            end(open_.begin()->first, place, outcome);
        }
    }

    const PartitionDir partition_;
    const std::size_t most_;
    std::mutex mutex_;
    std::map<EndKey, Ended> ended_;
    std::unordered_map<std::int64_t, PlaceInSegments> open_; // by producer: the first batch seen; no marker up to at_
    PlaceInSegments at_;
    std::uint64_t keptFrom_ = 0;        // the pages before this position have been released
    std::optional<Offset> nextOffset_;  // after the last batch seen in this segment
    std::optional<std::size_t> loaded_; // the segment in log_
    FileContent log_;
};

std::string_view outcomeName(TxnOutcome outcome)
{
    switch (outcome) {
    case TxnOutcome::Committed:
        return "committed";
    case TxnOutcome::Aborted:
        return "aborted";
    case TxnOutcome::Open:
        return "open";
    case TxnOutcome::Unknown:
        return "unknown";
    case TxnOutcome::None:
        break;
    }
    return "";
}

Text outcomeText(TxnOutcome outcome)
{
    switch (outcome) {
    case TxnOutcome::Committed:
        return sentence(TR("committed"));
    case TxnOutcome::Aborted:
        return sentence(TR("aborted"));
    case TxnOutcome::Open:
        return sentence(TR("open"));
    case TxnOutcome::Unknown:
        return sentence(TR("unknown"));
    case TxnOutcome::None:
        break;
    }
    return {};
}

TxnOutcomes::TxnOutcomes(PartitionDir partition, std::size_t mostRemembered)
    : scan_(std::make_unique<Scan>(std::move(partition), mostRemembered))
{
}

TxnOutcomes::~TxnOutcomes() = default;

TxnOutcome TxnOutcomes::find(Offset segment, const BatchHeader& batch, const RunContext& context) const
{
    return scan_->of(segment, batch, context);
}

TxnOutcome TxnOutcomes::ofEarlier(std::int64_t producerId, const RunContext& context) const
{
    return scan_->ofEarlier(producerId, context);
}

} // namespace core
