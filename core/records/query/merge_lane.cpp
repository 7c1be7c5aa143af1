// A fill reads the next part of the log and renders its rows. Between two fills a lane keeps neither a file nor a
// decompressed batch, so thousands of partitions cost no more than their share of the memory. Two things do not fit
// into a small share:
//
// - A batch with many rows. Each fill that ends inside it makes the next one check and decompress it again. So the rest
//   of such a batch is kept as PackedRecords, and the following fills render one piece each.
// - A large record. Once all lanes together hold much text, only its time is noted, and it is read again in its turn.

#include "core/records/query/merge_lane.h"

#include <utility>

namespace core {

namespace {

// A lane first reads little, for a quick first screen, and then twice as much each time.
constexpr std::uint64_t kFirstLaneBytes = std::uint64_t{4} << 10;
constexpr std::uint64_t kLargestLaneBytes = std::uint64_t{256} << 10;
constexpr std::uint64_t kOneBatch = 1; // as bytes to read

// With more text the lanes leave the cache before it is taken, and with less the files are opened too often.
constexpr std::size_t kEnoughLaneText = std::size_t{128} << 10;
constexpr std::size_t kLeastLaneText = std::size_t{16} << 10;

// For all lanes together.
constexpr std::size_t kAllLanesText = std::size_t{96} << 20;
constexpr std::size_t kAllLanesPacked = std::size_t{512} << 20;
constexpr std::size_t kTextBeforeDeferring = std::size_t{16} << 20;
constexpr std::size_t kFewestShares = 16;

constexpr std::size_t kSharesWorthPacking = 3; // packing costs about as much as decompressing a batch twice more
constexpr std::size_t kPiecesInShare = 8;
constexpr std::size_t kSmallestPiece = std::size_t{4} << 10;
constexpr std::size_t kLargestPiece = std::size_t{60} << 10; // LZ4 is faster below 64 KiB

} // namespace

LaneBudget::LaneBudget(std::size_t lanes)
    : text(std::max(kAllLanesText / std::max(lanes, kFewestShares), kLeastLaneText))
    , packed(kAllLanesPacked / std::max(lanes, kFewestShares))
    , piece(std::clamp(text / kPiecesInShare, kSmallestPiece, kLargestPiece))
{
}

void MergeLane::fill(const RunContext& context)
{
    dropTakenRows();
    if (packed_ != nullptr) {
        packed_->takePiece([this](const ListEntry& entry, std::int64_t time) { addRow(entry, time); });
    } else {
        read(context);
    }

    if (packed_ != nullptr && packed_->empty()) {
        packed_.reset();
    }
    countText();
}

void MergeLane::dropTakenRows()
{
    const bool hasOutgrownShare = text_.size() > 2 * budget_->text;
    rows_.erase(rows_.begin(), rows_.begin() + static_cast<std::ptrdiff_t>(std::exchange(taken_, 0)));
    text_.erase(0, std::exchange(takenBytes_, 0));
    if (hasOutgrownShare || (rows_.empty() && !canReadAhead())) {
        text_.shrink_to_fit();
    }
    countText();
}

void MergeLane::countText()
{
    budget_->textOfAll += text_.size() - std::exchange(countedText_, text_.size());
}

void MergeLane::read(const RunContext& context)
{
    bytesToRead_ = isFirstRead_ ? kFirstLaneBytes : bytesToRead_;
    isTurnOfDeferred_ = std::exchange(timeOfDeferred_, std::nullopt).has_value();
    hasMetLargeData_ = false;
    batchStart_ = {};

    // Pages count only once they are written, whereas growing step by step would write each of them twice.
    if (bytesToRead_ > 4 * kFirstLaneBytes) {
        text_.reserve(std::min<std::uint64_t>(budget_->text, 4 * kLargestLaneBytes));
    }
    partition_->read(cursor_, bytesToRead_, context, [this](const ListEntry& entry, std::int64_t time) {
        return packed_ != nullptr ? pack(entry, time) : takeEntry(entry, time);
    });
    if (packed_ != nullptr) {
        packed_->close();
    }
    isFirstRead_ = false;

    // Text can be many times the size of the log, above all of a compressed one.
    const bool hasRoom = text_.size() < std::min(kEnoughLaneText, budget_->text / 4);
    if (hasMetLargeData_) {
        bytesToRead_ = kOneBatch;
    } else if (hasRoom && (bytesToRead_ < kLargestLaneBytes || rows_.empty())) {
        bytesToRead_ = std::clamp(2 * bytesToRead_, kFirstLaneBytes, 16 * kLargestLaneBytes);
    } else if (bytesToRead_ > kLargestLaneBytes) {
        bytesToRead_ = kLargestLaneBytes;
    }
}

inline MergeLane::Wish MergeLane::takeEntry(const ListEntry& entry, std::int64_t time)
{
    const bool isItsTurn = std::exchange(isTurnOfDeferred_, false);
    if (isLarge(entry) && !isItsTurn && budget_->textOfAll > kTextBeforeDeferring) {
        timeOfDeferred_ = time;
        hasMetLargeData_ = true;
        return Wish::NotYet;
    }

    if (!entry.place.isInBatchOf(batchStart_.place)) {
        batchStart_ = {entry.place, heldBytes()};
    }
    addRow(entry, time);

    // Whoever wants only the first rows must not wait for a batch of each partition to be packed.
    if (hasManyRowsBehind(entry)) {
        hasMetLargeData_ = true;
        packed_ = isFirstRead_ ? nullptr : std::make_unique<PackedRecords>(entry, budget_->piece);
        return isFirstRead_ ? Wish::Enough : Wish::More;
    }
    if (heldBytes() < budget_->text) {
        return Wish::More;
    }

    // After a stop at the last record of a batch, the next read would decompress it only to find its end.
    hasMetLargeData_ = hasMetLargeData_ || isLarge(entry);
    const BatchHeader& batch = entry.batch.header;
    const bool endsAnyway = entry.place.index + 1 == batch.count && bytesToRead_ <= batch.size;
    return endsAnyway ? Wish::More : Wish::Enough;
}

inline MergeLane::Wish MergeLane::pack(const ListEntry& entry, std::int64_t time)
{
    if (!packed_->fits(entry) || isLarge(entry)) {
        return Wish::NotYet;
    }
    packed_->add(entry, time);
    return packed_->bytes() < budget_->packed ? Wish::More : Wish::Enough;
}

inline void MergeLane::addRow(const ListEntry& entry, std::int64_t time)
{
    const std::size_t start = text_.size();
    (*render_)(entry, text_);
    if (text_.size() > start) {
        const std::int64_t own = entry.record != nullptr ? entry.record->timestamp.value : -1;
        rows_.push_back({time, own >= 0 && own < time ? time - own : 0, text_.size() - start});
    }
}

/// Before the first row of a merge, every lane is filled, and most of them may never be needed.
inline bool MergeLane::isLarge(const ListEntry& entry) const
{
    return entry.kind == ListEntry::Kind::Record &&
           entry.record->length > (isFirstRead_ ? budget_->text / kPiecesInShare : budget_->text);
}

/// Judges by the rows that this read has taken from the batch. One of magic 0 or 1 does not tell its count.
inline bool MergeLane::hasManyRowsBehind(const ListEntry& entry) const
{
    const std::size_t sampleBytes = heldBytes() - batchStart_.heldBytes;
    if (sampleBytes < budget_->piece || entry.kind != ListEntry::Kind::Record || !entry.batch.crcValid) {
        return false;
    }
    const auto sampled = static_cast<double>(entry.place.index + 1 - batchStart_.place.index);
    const auto behind = static_cast<double>(entry.batch.header.count - entry.place.index - 1);
    return static_cast<double>(sampleBytes) * behind >
           static_cast<double>(kSharesWorthPacking * budget_->text) * sampled;
}

} // namespace core
