#include "core/query/search.h"

#include <algorithm>
#include <cstring>

#include "core/base/parallel.h"
#include "core/format/inner_message.h"
#include "core/io/syscalls.h"
#include "core/query/committed_reader.h"
#include "core/segment/record_scan.h"
#include "core/segment/unverified_records.h"
#include "core/segment/walk_once.h"
#include "core/segment/walk_order.h"

namespace core {

namespace {

constexpr std::uint64_t kChunkBytes = std::uint64_t{16} << 20; // of one segment, decoded at once by several threads
constexpr std::size_t kChunkBatches = 65'536;
constexpr std::uint64_t kPieceBytes = std::uint64_t{1} << 20; // by one of them

bool holds(Bytes bytes, Bytes wanted)
{
    return wanted.empty() || ::memmem(bytes.data(), bytes.size(), wanted.data(), wanted.size()) != nullptr;
}

bool holds(const std::optional<Bytes>& bytes, Bytes wanted)
{
    return bytes && holds(*bytes, wanted);
}

bool recordMatches(const Record& record, const KeyEquals& target)
{
    return record.key && std::ranges::equal(*record.key, target.key);
}

bool recordMatches(const Record& record, const HoldsBytes& target)
{
    return holds(record.key, target.bytes) || holds(record.value, target.bytes) ||
           std::ranges::any_of(record.headers, [&](const RecordHeader& header) {
               return holds(header.key, target.bytes) || holds(header.value, target.bytes);
           });
}

bool recordMatches(const Record&, const FromProducer&)
{
    return true;
} // its batch does

// What the header, or an uncompressed batch as a whole, already tells.
bool batchMayMatch(Bytes log, const BatchHeader& header, Bytes wanted)
{
    return !header.isControl() && (header.codec() != CodecId::None || holds(payloadOf(log, header), wanted));
}
bool batchMayMatch(Bytes log, const BatchHeader& header, const KeyEquals& target)
{
    return batchMayMatch(log, header, Bytes(target.key));
}
bool batchMayMatch(Bytes log, const BatchHeader& header, const HoldsBytes& target)
{
    return batchMayMatch(log, header, Bytes(target.bytes));
}
bool batchMayMatch(Bytes, const BatchHeader& header, const FromProducer& target)
{
    return header.magic >= 2 && header.producerId == target.producerId;
}

// These need no bytes of the batch, which may not be whole.
bool matchesAlone(const auto& target, const BatchRow& batch, const Record& record)
{
    return !batch.header.isControl() && recordMatches(record, target);
}
bool matchesAlone(const BatchFilter& filter, const BatchRow& batch, const Record& record)
{
    return filter.matches(batch, record);
}
bool matchesAlone(const FromProducer& target, const BatchRow& batch, const Record& record)
{
    return batchMayMatch(Bytes(), batch.header, target) && record.offset == batch.header.baseOffset;
}

using HitSink = std::function<bool(const SearchHit&)>;

struct SearchedBatch {
    WalkedBatch walked;
    TxnOutcome outcome = TxnOutcome::None;
    Offset start = {INT64_MIN}; // records before it are skipped
};

// Searches batches of one segment.
class BatchSearch {
public:
    BatchSearch(const PartitionDir& partition, const Segment& segment, const FileContent& log,
                const SearchTarget& target, const RunContext& context)
        : segment_(segment)
        , log_(log.bytes())
        , unverified_(partition, segment, log, context)
        , target_(target)
        , context_(context)
    {
    }

    /// False when `sink` had enough.
    bool search(const SearchedBatch& batch, const HitSink& sink)
    {
        row_ = batchRow(log_, batch.walked.header, batch.walked.crcValid());
        row_.transaction = batch.outcome;
        start_ = batch.start;
        return std::visit([&](const auto& target) { return !mayMatch(target) || searchBatch(target, sink); }, target_);
    }

    std::int64_t undecodable() const { return undecodable_; }
    std::int64_t unsearched() const { return unsearched_; }

    /// The same for the records that are readable in a corrupt range.
    bool search(const DamagedRange& range, const TxnOutcomes& outcomes, const HitSink& sink)
    {
        return unverified_.read(range, [&](const UnverifiedRecord& found) {
            row_ = unverified_.batchRowOf(found, outcomes);
            if (!isSearchHit(target_, row_, found.record)) {
                return true;
            }
            RecordPlace place = placeOf(segment_, log_, found.batch, found.record);
            place.transaction = row_.transaction;
            return sink({.place = place,
                         .record = &found.record,
                         .index = found.index,
                         .crcValid = false,
                         .inRangeAt = range.from});
        });
    }

private:
    DecodeOutcome decodeBatch(const std::function<bool(const Record&)>& sink)
    {
        if (row_.crcValid) {
            return decoder_.decode(log_, row_.header, sink);
        }
        return unverified_.read(row_.header, decoder_, [&](const UnverifiedRecord& found) { return sink(found.record); });
    }

    bool mayMatch(const auto& target) const { return batchMayMatch(log_, row_.header, target); }
    bool mayMatch(const BatchFilter& filter) const { return filter.mayMatch(log_, row_); }
    BatchFilter::Verdict judge(const auto& target, const Record& record) const { return {recordMatches(record, target)}; }
    BatchFilter::Verdict judge(const BatchFilter& filter, const Record& record) const
    {
        return filter.judge(row_, record, log_);
    }
    bool matchesEmpty(const auto&) const { return std::holds_alternative<FromProducer>(target_); }
    bool matchesEmpty(const BatchFilter& filter) const { return !filter.needsRecords() && filter.matches(row_); }

    template <class Target>
    bool searchBatch(const Target& target, const HitSink& sink)
    {
        const BatchHeader& header = row_.header;
        bool goOn = true;
        std::int64_t index = 0;
        std::int64_t unsearched = 0;
        const DecodeOutcome outcome = decodeBatch([&](const Record& record) {
            const BatchFilter::Verdict verdict = record.offset >= start_ ? judge(target, record) : BatchFilter::Verdict();
            const bool hit = verdict.matches;
            unsearched += verdict.unsearched ? 1 : 0;
            if (hit) {
                RecordPlace place = placeOf(segment_, log_, header, record);
                place.transaction = row_.transaction;
                const bool crcValid = row_.crcValid && !failsInnerCrc(header, decoder_.stream(), record);
                goOn = sink({place, &record, index, crcValid});
            }
            ++index;
            return goOn && !(hit && std::is_same_v<Target, FromProducer>)&&!context_.stopRequested();
        });
        if (index == 0 && matchesEmpty(target)) {
            const RecordPlace place{.segment = segment_.base,
                                    .batch = header,
                                    .offset = header.baseOffset,
                                    .timestamp = header.maxTimestamp,
                                    .isRecord = false,
                                    .transaction = row_.transaction};
            goOn = sink({.place = place, .crcValid = row_.crcValid});
        }
        undecodable_ += goOn && outcome.state != DecodeOutcome::State::Whole ? 1 : 0;
        unsearched_ += goOn ? unsearched : 0;
        return goOn;
    }

    const Segment& segment_;
    Bytes log_;
    UnverifiedRecords unverified_;
    const SearchTarget& target_;
    const RunContext& context_;
    BatchDecoder decoder_;
    BatchRow row_;
    Offset start_;
    std::int64_t unsearched_ = 0;
    std::int64_t undecodable_ = 0;
};

// Threads only pick the batches that have a hit, so memory does not depend on the number of hits.
struct PieceHits {
    std::vector<std::size_t> batches;
    std::int64_t undecodable = 0; // among the others
    std::int64_t unsearched = 0;  // likewise
};

// Gathers batches as the walk delivers them and has a chunk of them searched at a time.
class ChunkSearch {
public:
    ChunkSearch(const PartitionDir& partition, const SearchTarget& target, const RunContext& context,
                const HitSink& sink, const SearchScope& scope)
        : partition_(partition)
        , target_(target)
        , sink_(sink)
        , outcomes_(partition)
    {
        const auto* const filter = std::get_if<BatchFilter>(&target);
        selectsByOutcome_ = scope.readCommitted || (filter != nullptr && filter->needsOutcome());
        if (scope.readCommitted) {
            consumer_.emplace(partition, outcomes_, scope.segment, context);
        }
        context_.stop = context.stop; // the walk alone reports how far it is
        context_.threads = context.threads;
    }

    bool add(const Segment& segment, const WalkBlock& block)
    {
        segment_ = &segment;
        const auto addBatch = [this](const WalkedBatch& batch) {
            if (batch.isMerged()) {
                return true;
            }
            const TxnOutcome outcome = selectsByOutcome_ ? outcomeOf(batch) : TxnOutcome::None;
            if (!consumer_ || (consumer_->delivers(batch, outcome) && batch.header.count != 0)) {
                batches_.push_back({batch, outcome, consumer_ ? consumer_->start() : Offset{INT64_MIN}});
                bytes_ += batch.header.size;
            }
            return true;
        };
        if (!visitInOrder(block, addBatch, [this](const DamagedRange& range) { return addDamage(range); })) {
            return false;
        }
        if (consumer_ && consumer_->ended()) {
            flush();
            return false;
        }
        // One thread searches at once, while the bytes that the walk has read are still in the processor's cache.
        const bool gathersMore = !hasOneThread() && bytes_ < kChunkBytes && batches_.size() < kChunkBatches;
        return gathersMore || flush();
    }

    bool flush()
    {
        if (batches_.empty()) {
            return true;
        }
        if (!openLog()) {
            return false;
        }
        const std::vector<std::size_t> starts = pieces();
        bool goOn = true;
        const Status status = parallelOrdered<PieceHits>(
            starts.size() - 1, context_, [&](std::size_t piece) { return search(starts[piece], starts[piece + 1]); },
            [&](std::size_t, const PieceHits& found) {
                goOn = deliver(found);
                enough_ = !goOn;
                return goOn;
            });
        log_.giveBack(static_cast<std::uint64_t>(batches_.front().walked.header.pos.value),
                      batches_.back().walked.header.end());
        batches_.clear();
        bytes_ = 0;
        if (!status) {
            error_ = status.error();
        }
        return goOn && !error_;
    }

    const std::optional<Error>& error() const { return error_; }
    std::vector<Text> notes() const
    {
        if (!consumer_ || enough_) {
            return {};
        }
        std::vector<Text> all = consumer_->notes();
        std::ranges::copy(consumer_->differences(context_), std::back_inserter(all));
        return all;
    }
    std::int64_t undecodable() const { return undecodable_; }
    std::int64_t unsearched() const { return unsearched_; }

private:
    bool openLog()
    {
        if (logOf_ == segment_->base) {
            return true;
        }
        Result<FileContent> log = openFile(partition_, segment_->log.name);
        if (!log) {
            error_ = log.error();
            return false;
        }
        log_ = std::move(log).value();
        logOf_ = segment_->base;
        return true;
    }

    bool hasOneThread() const { return context_.threads == 1; }

    TxnOutcome outcomeOf(const WalkedBatch& batch) const
    {
        return outcomes_.of(segment_->base, batch.header, context_);
    }

    bool addDamage(const DamagedRange& range)
    {
        if (consumer_) {
            consumer_->pass(*segment_, range);
            return true;
        }
        const bool isOnlyZeros = range.kind == DamageKind::ZeroTail && range.zeroBytes == range.bytes;
        undecodable_ += isOnlyZeros || range.kind == DamageKind::Unreadable ? 0 : 1;
        if (!flush() || !openLog() || !giveRange(range)) {
            return false;
        }
        // The file of a running broker can be shorter by now, and the reader then finds nothing.
        return BatchSearch(partition_, *segment_, log_, target_, context_).search(range, outcomes_, sink_);
    }

    /// The range itself is a hit only of a filter that needs no records.
    bool giveRange(const DamagedRange& range) const
    {
        const auto* const filter = std::get_if<BatchFilter>(&target_);
        if (filter == nullptr || filter->needsRecords() || !filter->matches(range)) {
            return true;
        }
        const RecordPlace place{.segment = segment_->base,
                                .batch = {.pos = range.from, .size = range.bytes},
                                .offset = range.expected.value_or(segment_->base),
                                .isRecord = false};
        return sink_({.place = place, .crcValid = false, .damage = &range});
    }

    PieceHits search(std::size_t from, std::size_t to) const
    {
        PieceHits found;
        BatchSearch search(partition_, *segment_, log_, target_, context_);
        const HitSink stopAtFirst = [](const SearchHit&) { return false; };
        for (std::size_t i = from; i < to && !context_.stopRequested(); ++i) {
            // A batch with a hit is decoded twice. With one thread, that only pays if it saves looking up an outcome.
            const bool skipsPicking = hasOneThread() && !batches_[i].walked.header.isTransactional();
            if (skipsPicking || !search.search(batches_[i], stopAtFirst)) {
                found.batches.push_back(i);
            }
        }
        found.undecodable = search.undecodable();
        found.unsearched = search.unsearched();
        return found;
    }

    bool deliver(const PieceHits& found)
    {
        BatchSearch search(partition_, *segment_, log_, target_, context_);
        const bool goOn = std::ranges::all_of(found.batches, [&](std::size_t i) {
            if (!selectsByOutcome_) {
                batches_[i].outcome = outcomeOf(batches_[i].walked);
            }
            return context_.stopRequested() || search.search(batches_[i], sink_);
        });
        undecodable_ += found.undecodable + search.undecodable();
        unsearched_ += found.unsearched + search.unsearched();
        return goOn;
    }

    /// Where each piece starts among the headers, and where the last one ends.
    std::vector<std::size_t> pieces() const
    {
        std::vector<std::size_t> starts = {0};
        std::uint64_t bytes = 0;
        for (std::size_t i = 0; i < batches_.size(); ++i) {
            bytes += batches_[i].walked.header.size;
            if (bytes >= kPieceBytes || i + 1 == batches_.size()) {
                starts.push_back(i + 1);
                bytes = 0;
            }
        }
        return starts;
    }

    const PartitionDir& partition_;
    const SearchTarget& target_;
    RunContext context_;
    const HitSink& sink_;
    TxnOutcomes outcomes_;
    std::optional<CommittedReader> consumer_;
    bool selectsByOutcome_ = false; // else only hits need theirs
    bool enough_ = false;           // the sink said so
    std::int64_t undecodable_ = 0;
    std::int64_t unsearched_ = 0;
    const Segment* segment_ = nullptr;
    std::vector<SearchedBatch> batches_;
    std::uint64_t bytes_ = 0;
    FileContent log_;
    std::optional<Offset> logOf_;
    std::optional<Error> error_;
};

} // namespace

bool isSearchHit(const SearchTarget& target, const BatchRow& batch, const Record& record)
{
    return std::visit([&](const auto& wanted) { return matchesAlone(wanted, batch, record); }, target);
}

Result<SearchGaps> searchRecords(const PartitionDir& partition, const SearchTarget& target, const RunContext& context,
                                 const HitSink& sink, const SearchScope& scope)
{
    std::span<const Segment> segments = partition.segments;
    if (scope.segment) {
        const Segment* const only = partition.segment(*scope.segment);
        segments = {only, only == nullptr ? 0U : 1U};
        while (!segments.empty() && segments.back().nextBase && segments.back().nextBase < scope.upTo &&
               &segments.back() != &partition.segments.back()) {
            segments = {only, segments.size() + 1};
        }
    }
    ChunkSearch chunks(partition, target, context, sink, scope);
    std::optional<Error> unreadable;
    const auto walk = [&](const SegmentWalkSink& onBlock, const SegmentEndSink& onEnd) {
        return scope.onlyDamage ? walkPartitionOnce(partition, segments, context, onBlock, onEnd)
                                : walkPartition(partition, segments, context, onBlock, onEnd);
    };
    const auto addBlock = [&](const Segment& segment, const WalkBlock& block) {
        if (!unreadable && std::ranges::count(block.damage, DamageKind::Unreadable, &DamagedRange::kind) > 0) {
            const std::string file = joinPath(partition.dir, segment.log.name);
            unreadable = ioError("read", partition.directory->displayPath(file), EIO);
        }
        return chunks.add(segment, block);
    };
    const Status status =
        walk(addBlock,
             [&](const Segment&, const Result<WalkSummary>& summary) {
                 if (!summary && !unreadable) {
                     unreadable = summary.error();
                 }
                 return chunks.flush();
             });
    if (!status) {
        return status.error();
    }
    if (chunks.error()) {
        return *chunks.error();
    }
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "the search was cancelled"};
    }
    return SearchGaps{chunks.undecodable(), unreadable, chunks.notes(), chunks.unsearched()};
}

} // namespace core
