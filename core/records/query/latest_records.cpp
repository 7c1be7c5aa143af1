// One walk over the partition. For each block of the walk:
//  1. CommittedReader picks the batches that a read_committed consumer receives.
//  2. Threads decode them and hash the keys.
//  3. The KeyTable takes the hashes in log order, so the last record of a key replaces the earlier ones.
//
// In a search for keys, a key enters the table only with a record that matches. Its later records replace that one
// whether they match or not, so the search brings no older value back.
//
// A consumer stops at corrupt data, but most keys have a newer record behind it, and that is their value whatever was
// lost. So the walk goes on, and the last place where records are hidden divides the certain keys from the others.

#include "core/records/query/latest_records.h"

#include <algorithm>
#include <numeric>

#include "core/base/parallel.h"
#include "core/format/inner_message.h"
#include "core/records/query/committed_reader.h"
#include "core/storage/damage/offset_doubts.h"
#include "core/storage/segment/walk_order.h"

namespace core {

namespace {

constexpr std::uint64_t kMostRecordsInBatch = std::uint64_t{1} << LatestOfPartition::kIndexBits;
constexpr std::uint64_t kMostPartitionBytes = UINT64_MAX >> LatestOfPartition::kIndexBits;
constexpr std::uint64_t kHashedPieceBytes = std::uint64_t{256} << 10;
constexpr std::int64_t kHashedPieceRecords = 32 << 10; // compressed, those bytes can hold millions

/// Where records are that cannot be read, or whose transaction has an unknown outcome.
struct HiddenRecords {
    std::uint64_t place = 0;
    Offset offset = {};
    friend bool operator<(const HiddenRecords& a, const HiddenRecords& b) { return a.place < b.place; }
};

struct HashedPiece {
    std::vector<KeyedRecord> records;
    std::int64_t keyless = 0;
    std::int64_t untimed = 0;
    std::optional<HiddenRecords> hidden;
    bool hasHugeBatch = false;
};

class LatestSearch {
public:
    LatestSearch(const ListedPartition& partition, const LatestOptions& options, const RunContext& context)
        : partition_(partition)
        , options_(options)
        , context_(context)
        , search_(seeksKeys(options.search) ? partition.adapted(options.search) : BatchFilter())
        , consumer_(partition.dir, partition.outcomes, std::nullopt, context)
    {
    }

    Result<LatestOfPartition> run()
    {
        for (const Segment& segment : partition_.dir.segments) {
            if (goesOn() && !isPastEnd(segment.base)) {
                readSegment(segment);
            }
        }
        if (context_.stopRequested()) {
            return Error{Errc::Cancelled, "the search for the latest records was cancelled"};
        }
        if (refusal_) {
            return *refusal_;
        }

        found_.records = std::move(table_).takeLatest();
        found_.keys = std::ssize(found_.records);
        found_.deleted = std::ranges::count(found_.records, true, &LatestRecord::isTombstone);
        addNotes();
        return std::move(found_);
    }

private:
    bool goesOn() const { return !consumer_.ended() && !refusal_ && !context_.stopRequested(); }
    bool isPastEnd(Offset offset) const { return options_.upTo && offset > *options_.upTo; }

    void readSegment(const Segment& segment)
    {
        const Result<FileContent> log = openFile(partition_.dir, segment.log.name);
        part_ = {segment.base, part_.start + part_.bytes, log ? log.value().size() : 0};
        if (!log) {
            found_.unreadable = found_.unreadable.value_or(log.error());
            DamagedRange whole;
            whole.kind = DamageKind::Unreadable;
            whole.atEnd = true;
            takeDamage(segment, whole);
            return;
        }
        if (part_.bytes > kMostPartitionBytes - part_.start) {
            refuseSize();
            return;
        }
        found_.parts.push_back(part_);
        noteMissingSegmentBefore(segment);

        RunContext inSegment = context_;
        inSegment.progress = [this, total = partition_.dir.logBytes()](std::uint64_t done, std::uint64_t) {
            context_.report(part_.start + done, total);
        };
        std::ignore = walkLog(log.value(), {}, inSegment, [&](const WalkBlock& block) {
            visitInOrder(
                block, [&](const WalkedBatch& batch) { return takeBatch(segment, batch); },
                [&](const DamagedRange& range) { return takeDamage(segment, range); });
            addPickedBatches(log.value().bytes());
            return goesOn();
        });
    }

    /// Compaction leaves gaps too, but only below the cleaner checkpoint. Without one, the log must show its work.
    void noteMissingSegmentBefore(const Segment& segment)
    {
        const std::optional<Offset>& cleanedTo = partition_.dir.cleanerPoint;
        const bool mayBeCompacted = cleanedTo ? segment.base <= *cleanedTo : hasSeenCompaction_;
        if (nextOffset_ && *nextOffset_ < segment.base && consumer_.start() < segment.base && !mayBeCompacted) {
            hidden_ = hiddenAt(FilePos{0}, *nextOffset_);
        }
        hasSeenCompaction_ = hasSeenCompaction_ || (!nextOffset_ && segment.log.size == 0); // it keeps the first name
        nextOffset_ = segment.base;
    }

    bool takeBatch(const Segment& segment, const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        if (batch.crcValid()) {
            doubts_.take(partition_.dir, segment, header);
            hasSeenCompaction_ = hasSeenCompaction_ || header.baseOffset != nextOffset_ || header.hasDeleteHorizon() ||
                                 header.count <= header.lastOffsetDelta;
        }
        nextOffset_ = header.nextOffset();
        if (!isWrapper(header) && isPastEnd(header.baseOffset)) {
            return true;
        }

        const TxnOutcome outcome = partition_.outcomes.of(segment.base, header, context_);
        const bool isDoubtful = !batch.crcValid() || (outcome == TxnOutcome::Unknown && !header.isControl());
        if (isDoubtful && !options_.stopsAtCorruption) {
            if (header.lastOffset >= consumer_.start()) {
                hidden_ = hiddenAt(header.pos, header.baseOffset);
            }
        } else if (consumer_.delivers(batch, outcome)) {
            picked_.push_back(&header);
        }
        return !consumer_.ended();
    }

    bool takeDamage(const Segment& segment, const DamagedRange& range)
    {
        const Offset offset = range.expected.value_or(segment.base);
        if (isPastEnd(offset)) {
            return true;
        }
        if (options_.stopsAtCorruption) {
            consumer_.pass(segment, range);
            return !consumer_.ended();
        }

        // Whatever would not stop a consumer, such as preallocated zeros, hides nothing.
        CommittedReader trial = consumer_;
        trial.pass(segment, range);
        if (trial.ended()) {
            hidden_ = hiddenAt(range.from, offset);
        }
        return true;
    }

    HiddenRecords hiddenAt(FilePos pos, Offset offset, std::uint64_t index = 0) const
    {
        return {part_.placeOf(static_cast<std::uint64_t>(pos.value), index), offset};
    }

    void addPickedBatches(Bytes log)
    {
        std::vector<std::span<const BatchHeader* const>> pieces;
        std::size_t first = 0;
        std::uint64_t bytes = 0;
        std::int64_t records = 0;
        for (std::size_t i = 0; i < picked_.size(); ++i) {
            bytes += picked_[i]->size;
            records += std::max(picked_[i]->count, 0);
            if (bytes >= kHashedPieceBytes || records >= kHashedPieceRecords || i + 1 == picked_.size()) {
                pieces.push_back(std::span(picked_).subspan(first, i + 1 - first));
                first = i + 1;
                bytes = 0;
                records = 0;
            }
        }

        // run() notices a stop.
        std::ignore = parallelOrdered<HashedPiece>(
            pieces.size(), context_,
            [&](std::size_t i) {
                return search_.empty() ? hashPiece<false>(log, pieces[i]) : hashPiece<true>(log, pieces[i]);
            },
            [this](std::size_t, const HashedPiece& piece) { return addPiece(piece); });
        picked_.clear();
    }

    /// As the list will show it.
    static BatchRow committedRowOf(Bytes log, const BatchHeader& header)
    {
        BatchRow row = batchRow(log, header, /*crcValid=*/true);
        row.transaction = header.isTransactional() ? TxnOutcome::Committed : TxnOutcome::None;
        return row;
    }

    bool isSought(const BatchRow& row, const Record& record, Bytes log) const
    {
        if (search_.testsOnlyKey()) {
            return search_.matchesKey(record);
        }
        const BatchFilter::Verdict verdict = search_.judge(row, record, log);
        return verdict.matches || verdict.unsearched;
    }

    /// Without a search, no call needs a record's address, and the compiler keeps it in registers.
    template <bool Searches>
    [[gnu::flatten]] HashedPiece hashPiece(Bytes log, std::span<const BatchHeader* const> batches) const
    {
        const Offset from = consumer_.start();
        const Offset upTo = options_.upTo.value_or(Offset{INT64_MAX});
        const TimestampMs until = options_.until.value_or(TimestampMs{INT64_MAX});

        HashedPiece piece;
        piece.records.reserve(kHashedPieceBytes / 64);
        BatchDecoder decoder;
        for (const BatchHeader* const header : batches) {
            const std::uint64_t firstPlace = part_.placeOf(static_cast<std::uint64_t>(header->pos.value), 0);
            const bool isWrapped = isWrapper(*header);
            const BatchRow row = Searches ? committedRowOf(log, *header) : BatchRow();
            std::uint64_t index = 0;
            const DecodeOutcome outcome = decoder.decodeInline(
                log, *header, [&](const Record& record) __attribute__((always_inline)) {
                    const bool counts = record.offset >= from && record.offset <= upTo && record.timestamp <= until;
                    // The copy lets the compiler keep all other records in registers.
                    if (counts && isWrapped && failsInnerCrc(*header, decoder.stream(), Record(record))) {
                        piece.hidden = hiddenAt(header->pos, record.offset, index);
                    } else if (counts && record.key) {
                        piece.records.push_back(table_.hashed(*record.key, firstPlace + index, !record.value));
                        if (Searches && !isSought(row, record, log)) {
                            piece.records.back().onlyReplaces = 1;
                        }
                        piece.untimed += record.timestamp.value < 0 ? 1 : 0;
                    } else if (counts) {
                        ++piece.keyless;
                    }
                    return ++index < kMostRecordsInBatch;
                });

            piece.hasHugeBatch = index == kMostRecordsInBatch;
            if (piece.hasHugeBatch || context_.stopRequested()) {
                break;
            }
            if (outcome.state != DecodeOutcome::State::Whole && header->lastOffset >= from) {
                piece.hidden = hiddenAt(header->pos, header->lastOffset, index);
            }
        }
        return piece;
    }

    bool addPiece(const HashedPiece& piece)
    {
        found_.keyless += piece.keyless;
        untimed_ += piece.untimed;
        hidden_ = std::max(hidden_, piece.hidden);
        if (piece.hasHugeBatch) {
            refuseSize();
        } else if (!table_.add(piece.records, options_.mostKeys)) {
            refusal_ = makeError(Errc::Refused,
                                 TR("%1 exceeds the limit of %2 keys in memory. Choose fewer "
                                    "partitions, or one key with seglens records --latest-per-key --key"),
                                 {arg::path(partition_.dir.dir), arg::count(KeyTable::kMostKeys)});
        }
        return !refusal_;
    }

    void refuseSize()
    {
        refusal_ = makeError(Errc::Refused,
                             TR("%1 is too large for the latest record per key: the limits are 4 TiB in "
                                "a partition and %2 records in a batch"),
                             {arg::path(partition_.dir.dir), arg::count(kMostRecordsInBatch - 1)});
    }

    void addNotes()
    {
        std::vector<Text>& notes = found_.notes;
        if (hidden_) {
            const auto firstCertain =
                std::ranges::lower_bound(found_.records, hidden_->place, {}, &LatestRecord::place);
            notes.push_back(sentence(
                TR("Corrupt or missing data hides records at offset %1, so keys may be missing. The "
                   "latest value is unknown for the keys that are listed with a lower offset (%2 of "
                   "%3). Run seglens check for details."),
                {hidden_->offset, arg::count(firstCertain - found_.records.begin()), arg::count(found_.keys)}));
        }
        if (options_.until && untimed_ > 0) {
            notes.push_back(sentence(TR("Records without a timestamp (%1) count as written before %2."),
                                     {arg::count(untimed_), *options_.until}));
        }

        std::ranges::copy(doubts_.takeWarnings(), std::back_inserter(notes));
        std::ranges::copy(consumer_.notes(), std::back_inserter(notes));
        if (options_.stopsAtCorruption) {
            std::ranges::copy(consumer_.differences(context_.withoutProgress()), std::back_inserter(notes));
        }
        addNotesOnRemovedRecords();
    }

    /// The present state is right without them, but they were a part of a past one.
    void addNotesOnRemovedRecords()
    {
        std::vector<Text>& notes = found_.notes;
        const bool isPastState = options_.until || options_.upTo;
        if (isPastState && consumer_.start() > Offset{0}) {
            notes.push_back(
                sentence(TR("The records below the log start offset %1 have been deleted, so keys may be missing."),
                         {consumer_.start()}));
        }

        // Without the cleaner checkpoint, gaps show compaction, unless they come from corrupt data.
        const std::optional<Offset>& cleanedTo = partition_.dir.cleanerPoint;
        const bool isCompacted = cleanedTo ? *cleanedTo > consumer_.start() : hasSeenCompaction_ && !hidden_;
        if (isPastState && isCompacted) {
            notes.push_back(sentence(TR("Log compaction may have removed values of that time, so a key "
                                        "can be missing or show an older value.")));
        }
    }

    const ListedPartition& partition_;
    const LatestOptions& options_;
    const RunContext& context_;
    const BatchFilter search_; // empty if all keys are wanted
    CommittedReader consumer_;
    OffsetDoubts doubts_;
    KeyTable table_;
    LatestOfPartition found_;
    LatestOfPartition::Part part_;           // the segment that is being read
    std::vector<const BatchHeader*> picked_; // of the current block
    std::optional<HiddenRecords> hidden_;    // the last ones
    std::optional<Offset> nextOffset_;       // after the last batch
    bool hasSeenCompaction_ = false;
    std::int64_t untimed_ = 0;
    std::optional<Error> refusal_;
};

std::int64_t sumOverPartitions(const LatestRecords& latest, std::int64_t LatestOfPartition::*count)
{
    return std::accumulate(latest.partitions.begin(), latest.partitions.end(), std::int64_t{0},
                           [count](std::int64_t sum, const LatestOfPartition& each) { return sum + each.*count; });
}

} // namespace

bool seeksKeys(const BatchFilter& filter)
{
    const std::vector<BatchFilter::ContentTest> tests = filter.soughtContent();
    return !tests.empty() &&
           std::ranges::all_of(tests, [](const auto& test) { return test.part == RecordField::Part::Key; });
}

const LatestOfPartition::Part* LatestOfPartition::partOf(Offset segment) const
{
    const auto found = std::ranges::lower_bound(parts, segment, {}, &Part::segment);
    return found != parts.end() && found->segment == segment ? &*found : nullptr;
}

std::span<const LatestRecord> LatestOfPartition::recordsFrom(const Part& part, std::uint64_t pos) const
{
    const auto firstAt = [&](std::uint64_t at) {
        return std::ranges::lower_bound(records, part.placeOf(at, 0), {}, &LatestRecord::place);
    };
    return {firstAt(std::min(pos, part.bytes)), firstAt(part.bytes)};
}

std::int64_t LatestRecords::keys() const
{
    return sumOverPartitions(*this, &LatestOfPartition::keys);
}

std::int64_t LatestRecords::deleted() const
{
    return sumOverPartitions(*this, &LatestOfPartition::deleted);
}

std::int64_t LatestRecords::keyless() const
{
    return sumOverPartitions(*this, &LatestOfPartition::keyless);
}

Text LatestRecords::summary() const
{
    return {{TR_N("%n keys, %1 of them deleted."), "%n key, %1 deleted."}, {arg::count(deleted())}, keys()};
}

std::optional<std::uint32_t> LatestRecords::earlierRecordsOf(const ListPlace& place) const
{
    const bool isRecord = place.index >= 0 && std::cmp_less(place.index, kMostRecordsInBatch);
    const LatestOfPartition::Part* const part =
        isRecord && place.partition < partitions.size() ? partitions[place.partition].partOf(place.segment) : nullptr;
    if (part == nullptr) {
        return std::nullopt;
    }

    const std::span<const LatestRecord> records = partitions[place.partition].recordsFrom(*part, place.pos);
    const std::uint64_t wanted = part->placeOf(place.pos, static_cast<std::uint64_t>(place.index));
    const auto found = std::ranges::lower_bound(records, wanted, {}, &LatestRecord::place);
    return found != records.end() && found->place == wanted ? std::optional(found->earlier) : std::nullopt;
}

Result<LatestOfPartition> findLatestRecords(const ListedPartition& partition, const LatestOptions& options,
                                            const RunContext& context)
{
    return LatestSearch(partition, options, context).run();
}

Result<std::shared_ptr<const LatestRecords>> findLatestRecords(const RecordList& list, const LatestOptions& options,
                                                               const RunContext& context)
{
    // A partition that cannot be opened has no keys. The list gives it a row that says why.
    std::vector<RecordList::Shared> partitions;
    std::uint64_t total = 0;
    for (std::size_t number = 0; number < list.names().size() && !context.stopRequested(); ++number) {
        const Result<RecordList::Shared> opened = list.open(number, context.withoutProgress());
        partitions.push_back(opened ? opened.value() : nullptr);
        total += opened ? opened.value()->dir.logBytes() : 0;
    }

    std::uint64_t before = 0;
    RunContext inPartition = context;
    inPartition.progress = [&](std::uint64_t done, std::uint64_t) { context.report(before + done, total); };
    const auto latest = std::make_shared<LatestRecords>();
    LatestOptions left = options;
    for (RecordList::Shared& partition : partitions) {
        ASSIGN_OR_RETURN(LatestOfPartition found,
                         partition != nullptr ? findLatestRecords(*partition, left, inPartition) : LatestOfPartition());
        before += partition != nullptr ? partition->dir.logBytes() : 0;
        partition.reset();
        left.mostKeys -= found.records.size();
        latest->partitions.push_back(std::move(found));
    }
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "the search for the latest records was cancelled"};
    }
    return std::shared_ptr<const LatestRecords>(latest);
}

} // namespace core
