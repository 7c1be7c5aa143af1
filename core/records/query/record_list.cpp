// Forwards, ListScan walks the logs from a place and gives each row to a sink. It keeps an "edge", the place up to
// which everything was looked at, so that a read that ends early can be continued.
//
// In one pass, the threads that check the CRCs also search the batches, and mark those without a match (MatchPreview).
// The scan then decodes only the others again, so memory does not depend on the number of matches.
//
// With ListQuery::latest nothing is walked: the scan jumps from one batch with such a record to the next.
//
// A log cannot be walked backwards. So findBack() steps back by a growing number of bytes to the start of a batch
// (BatchStarts), reads forwards from there, and repeats that until it has seen enough rows.

#include "core/records/query/record_list.h"

#include <algorithm>
#include <array>

#include "core/format/inner_message.h"
#include "core/records/query/committed_reader.h"
#include "core/records/query/latest_records.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/damage_parts.h"
#include "core/storage/segment/tail_of_zeros.h"
#include "core/storage/segment/walk_once.h"
#include "core/storage/segment/walk_order.h"

namespace core {

namespace {

constexpr std::size_t kOpenPartitions = 8;
constexpr std::uint64_t kFirstBackStep = std::uint64_t{32} << 10;
constexpr std::uint64_t kLargestBackStep = std::uint64_t{8} << 20;
constexpr std::uint64_t kMarkSpacing = std::uint64_t{256} << 10;
constexpr std::uint64_t kCostOfOpening = std::uint64_t{256} << 10; // a file, counted as bytes read
constexpr std::uint64_t kMostMappedBytes = std::uint64_t{4} << 20;
constexpr std::int64_t kPastBatch = std::numeric_limits<std::int64_t>::max(); // as an index: after all of its records

const Error kListStopped{Errc::Cancelled, "listing records was cancelled"};

RunContext serially(const RunContext& context)
{
    return {.stop = context.stop, .threads = 1};
}

/// Finds where batches start in one segment. Searching the bytes could find a batch that is only a record's value.
class BatchStarts {
public:
    BatchStarts(const PartitionDir& partition, const Segment& segment, const FileContent& log)
        : log_(log)
    {
        if (segment.index) {
            if (Result<FileContent> index = openFile(partition, segment.index->name)) {
                index_ = OffsetIndexView(std::move(index).value(), segment.base);
            }
        }
    }

    /// The start of some batch not far before `pos`. Calls must come with descending positions.
    std::uint64_t atOrBefore(std::uint64_t pos, const RunContext& context)
    {
        if (pos < kMarkSpacing) {
            return 0;
        }
        if (const auto indexed = marks_.empty() ? byIndex(pos) : std::nullopt) {
            return *indexed;
        }

        // Without a usable index, the segment is walked once, and the later calls use the starts noted on the way.
        if (marks_.empty()) {
            marks_.push_back(0);
            std::ignore = walkLog(log_, {.to = pos + 1}, context, [this](const WalkBlock& block) {
                for (const WalkedBatch& batch : block.batches) {
                    const auto start = static_cast<std::uint64_t>(batch.header.pos.value);
                    if (start >= marks_.back() + kMarkSpacing && batch.crcValid()) {
                        marks_.push_back(start);
                    }
                }
                return true;
            });
        }
        return *(std::ranges::upper_bound(marks_, pos) - 1);
    }

private:
    /// The index may be corrupt, so its entry counts only if the log confirms it.
    std::optional<std::uint64_t> byIndex(std::uint64_t pos) const
    {
        std::size_t low = 0;
        for (std::size_t high = index_.slots(); low < high;) {
            const std::size_t middle = low + (high - low) / 2;
            const std::int32_t position = index_.at(middle).position; // 0 in the preallocated tail
            if (position > 0 && static_cast<std::uint64_t>(position) <= pos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }

        // At damage in the log or in the index, the nearest entries are of no use, but earlier ones are.
        for (std::size_t back = 1; back <= low; back *= 2) {
            if (const std::optional<std::uint64_t> start = confirmedStart(index_.at(low - back));
                start && *start <= pos) {
                return start;
            }
        }
        return std::nullopt;
    }

    std::optional<std::uint64_t> confirmedStart(const OffsetEntry& entry) const
    {
        if (entry.position <= 0) {
            return std::nullopt;
        }
        const auto start = static_cast<std::uint64_t>(entry.position);
        const auto header = wholeEntryAt(log_.bytes(), start);
        // The header of a compressed legacy batch has only its last offset, so its base offset is not compared.
        const bool confirmed = header && header->lastOffset >= index_.base() &&
                               (header->isLegacy() || header->baseOffset <= entry.offset) &&
                               checkedBatchRow(log_.bytes(), *header).crcValid;
        return confirmed ? std::optional(start) : std::nullopt;
    }

    const FileContent& log_;
    OffsetIndexView index_;
    std::vector<std::uint64_t> marks_; // starts of batches, at least kMarkSpacing apart
};

bool segmentEndsBefore(const Segment& segment, std::optional<Offset> offset)
{
    return segment.nextBase && *segment.nextBase <= offset;
}

Text damageSentence(const DamagedRange& range)
{
    if (isTailOfZeros(range)) {
        return sentence(TR("The segment ends with %1 of zeros."), {arg::fileSize(range.bytes)});
    }
    if (range.kind == DamageKind::Unreadable) {
        return sentence(TR("Read error: %1 of batches at position %2 are unreadable."),
                        {arg::fileSize(range.bytes), range.from});
    }
    if (range.kind == DamageKind::TornTail && !range.isText) {
        return sentence(TR("Incomplete batch at position %1."), {range.from});
    }
    return sentence(TR("Corrupt data: %1 at position %2 (%3)."),
                    {arg::fileSize(range.bytes), range.from, damageTitle(range)});
}

Text batchSentence(const BatchRow& batch)
{
    if (!batch.crcValid) {
        return sentence(TR("Corrupt batch: CRC mismatch at position %1."), {batch.header.pos});
    }
    return {};
}

Text restSentence(const DecodeOutcome& outcome)
{
    if (outcome.state == DecodeOutcome::State::OverLimit) {
        return sentence(TR("The rest of this batch is too large to decompress."));
    }
    return sentence(outcome.records == 0 ? TR("The records of this batch cannot be decoded.")
                                         : TR("Some records of this batch cannot be decoded."));
}

/// Marks the intact batches in which no record matches. Their `preview` is the number of records whose fields the
/// filter could not read.
class MatchPreview {
public:
    MatchPreview(const BatchFilter& filter, std::optional<Offset> start, const RunContext& context)
        : filter_(filter)
        , start_(start)
        , context_(context)
    {
    }

    void operator()(Bytes log, std::span<WalkedBatch> batches) const
    {
        BatchDecoder decoder;
        const bool needsOutcome = filter_.needsOutcome();
        for (WalkedBatch& batch : batches) {
            const BatchHeader& header = batch.header;
            // A batch without records can have a row of its own.
            if (!batch.crcValid() || header.count == 0 || header.lastOffset < start_ || context_.stopRequested()) {
                continue;
            }
            BatchRow row = batchRow(log, header, /*crcValid=*/true);
            if (!needsOutcome || !header.isTransactional()) {
                batch.preview = previewOf(log, row, decoder);
                continue;
            }

            // Outcomes are only cheap to find in log order, so here each is tried.
            const auto hasNoMatchIf = [&](TxnOutcome outcome) {
                row.transaction = outcome;
                return previewOf(log, row, decoder) == 0;
            };
            if (std::ranges::all_of(kOutcomes, hasNoMatchIf)) {
                batch.preview = 0;
            }
        }
    }

private:
    static constexpr std::array kOutcomes{TxnOutcome::Committed, TxnOutcome::Aborted, TxnOutcome::Open,
                                          TxnOutcome::Unknown};

    std::int32_t previewOf(Bytes log, const BatchRow& row, BatchDecoder& decoder) const
    {
        if (!filter_.mayMatch(log, row)) {
            return 0;
        }
        bool hasMatch = false;
        std::int32_t unsearched = 0;
        const DecodeOutcome outcome = decoder.decodeInline(log, row.header, [&](const Record& record) {
            if (record.offset >= start_) {
                const BatchFilter::Verdict verdict = filter_.judge(row, record, log);
                hasMatch = verdict.matches;
                unsearched += verdict.unsearched ? 1 : 0;
            }
            return !hasMatch && !context_.stopRequested();
        });
        const bool isSearched = !hasMatch && outcome.state == DecodeOutcome::State::Whole;
        return isSearched ? unsearched : WalkedBatch::kNoPreview;
    }

    const BatchFilter& filter_;
    const std::optional<Offset> start_;
    const RunContext& context_;
};

/// Gives the entries in [from, to) to a sink, one segment at a time. `entry_` is filled in on the way down from the
/// partition to the record. The functions whose names begin with scan, give or pass return whether to go on.
class ListScan {
public:
    ListScan(const ListQuery& query, const ListPlace& from, const ListPlace& to, const RunContext& context,
             const RecordList::Sink& sink, std::uint64_t maxBytes)
        : query_(query)
        , from_(from)
        , to_(to)
        , context_(serially(context))
        , sink_(sink)
        , maxBytes_(maxBytes)
        , edge_(from)
    {
    }

    const ListPlace& edge() const { return edge_; }
    std::int64_t unsearched() const { return unsearched_; }

    bool scanPartition(std::size_t number, const Result<RecordList::Shared>& opened)
    {
        entry_ = {.place = {number}};
        if (!opened) {
            return giveUnreadable(opened.error()) && pass(kCostOfOpening);
        }

        const ListedPartition& listed = *opened.value();
        enterPartition(listed, listed.adapted(query_.filter));
        stop_ = isAsConsumer() ? listed.consumerStop(context_) : ListedPartition::Stop();
        return pass(listed.dir.segments.empty() ? kCostOfOpening : 0) &&
               std::ranges::all_of(listed.dir.segments, [this](const Segment& one) { return scanSegment(one); });
    }

    /// `run` is for the walk, and has the threads.
    Status scanInOnePass(const ListedPartition& listed, bool onlyDamage, const RunContext& run)
    {
        enterPartition(listed, query_.filter);
        const auto isTooEarly = [&](const Segment& each) {
            return each.base < from_.segment || segmentEndsBefore(each, listed.start);
        };
        const auto isBeforeEnd = [this](const Segment& each) { return ListPlace{0, each.base} < to_; };
        const auto first = std::ranges::partition_point(listed.dir.segments, isTooEarly);
        const std::span segments(first, std::partition_point(first, listed.dir.segments.end(), isBeforeEnd));
        if (isAsConsumer() && !segments.empty()) {
            consumer_.emplace(listed.dir, listed.outcomes, std::max(listed.start, std::optional(first->base)), run);
        }

        const auto scanBlock = [this](const Segment& segment, const WalkBlock& block) {
            if (entry_.segment != &segment) {
                enterSegment(segment);
                enterLog(*block.log);
            }
            return visitInOrder(
                block, [this](const WalkedBatch& found) { return found.isMerged() || scanBatch(found); },
                [this](const DamagedRange& found) { return scanDamage(found); });
        };
        const auto endSegment = [this](const Segment& segment, const Result<WalkSummary>& summary) {
            enterSegment(segment);
            if (summary) {
                return true;
            }
            return entry_.place < from_ ? giveUnreadableRest(summary.error()) : giveUnreadable(summary.error());
        };
        if (onlyDamage) {
            return walkPartitionOnce(listed.dir, segments, run, scanBlock, endSegment);
        }
        const WalkPreview preview = filter_.empty() ? WalkPreview() : MatchPreview(filter_, start_, context_);
        return walkPartition(listed.dir, segments, run, scanBlock, endSegment, preview);
    }

    /// Only of scanInOnePass().
    const std::optional<CommittedReader>& consumer() const { return consumer_; }

private:
    void enterPartition(const ListedPartition& listed, BatchFilter filter)
    {
        entry_.partition = &listed;
        filter_ = std::move(filter);
        filterNeedsOutcome_ = filter_.needsOutcome();
        gaps_ = {};
        deletedBelow_ = query_.hidesDeleted ? listed.logStart : std::nullopt;
        start_ = std::max(listed.start, isAsConsumer() ? listed.dir.logStart() : deletedBelow_);
    }

    void enterSegment(const Segment& segment)
    {
        entry_.segment = &segment;
        entry_.batch = {};
        entry_.place = {entry_.place.partition, segment.base};
        previous_ = 0;
        lacksOutcome_ = false;
    }

    void enterLog(const FileContent& log)
    {
        log_ = log;
        entry_.log = log_.bytes();
        unverified_.emplace(entry_.partition->dir, *entry_.segment, log_, context_);
    }

    bool scanSegment(const Segment& segment)
    {
        enterSegment(segment);
        const auto comparedWith = [&](const ListPlace& other) {
            return std::tie(entry_.place.partition, segment.base) <=> std::tie(other.partition, other.segment);
        };
        const bool isBeforeStart = segmentEndsBefore(segment, std::max(entry_.partition->start, deletedBelow_));
        if (std::is_lt(comparedWith(from_)) || isBeforeStart) {
            return true;
        }
        if (entry_.place >= to_) {
            return false;
        }

        const bool isFirst = std::is_eq(comparedWith(from_));
        const std::uint64_t firstPos = isFirst ? from_.pos : 0;
        if (query_.latest != nullptr && !findLatestFrom(firstPos)) {
            return true;
        }

        const Result<FileContent> log = openFile(entry_.partition->dir, segment.log.name);
        if (!log && isFirst && beginsInside(segment)) {
            return giveUnreadableRest(log.error());
        }
        if (!log) {
            return giveUnreadable(log.error()) && pass(kCostOfOpening);
        }
        enterLog(log.value());
        spent_ += isFirst ? 0 : kCostOfOpening;
        if (query_.latest != nullptr) {
            return scanLatest(log.value());
        }

        // Only the segments of `from_` and `to_` are walked in part.
        previous_ = isFirst ? std::min(from_.walkFrom, log.value().size()) : 0;
        WalkOptions options{.from = previous_};
        if (std::is_eq(comparedWith(to_)) && to_.pos < entry_.log.size()) {
            options.to = to_.pos + 1;
        }

        // A walk checks up to a MiB before it hands out a batch, which a short read must not pay for.
        const std::uint64_t bytesLeft = maxBytes_ - std::min(spent_, maxBytes_);
        const std::uint64_t end = options.to.value_or(entry_.log.size());
        const bool isCutShort = firstPos < end && bytesLeft < end - firstPos - 1;
        if (isCutShort) {
            options.to = firstPos + bytesLeft + 1;
        }

        bool goOn = true;
        const auto walked = walkLog(log.value(), options, context_, [&](const WalkBlock& block) {
            goOn = visitInOrder(
                block, [this](const WalkedBatch& found) { return scanBatch(found); },
                [this](const DamagedRange& found) { return scanDamage(found); });
            return goOn;
        });
        if (!walked) {
            return false;
        }

        // The search for a transaction's marker keeps the file mapped, and with it the pages that were read here.
        const std::uint64_t walkedTo = options.from + walked.value().bytes;
        if (entry_.batch.header.isTransactional()) {
            log.value().giveBack(options.from, walkedTo);
        }
        if (goOn && isCutShort) {
            edge_ =
                std::max(edge_, {entry_.place.partition, segment.base, walkedTo, ListPlace::kWholeBatch, previous_});
        }
        return goOn && !isCutShort;
    }

    /// Returns false if the current segment has no latest record from this position on.
    bool findLatestFrom(std::uint64_t pos)
    {
        const LatestOfPartition& latest = query_.latest->partitions[entry_.place.partition];
        part_ = latest.partOf(entry_.segment->base);
        latest_ = part_ != nullptr ? latest.recordsFrom(*part_, pos) : std::span<const LatestRecord>();
        return !latest_.empty();
    }

    /// The CRCs were checked when these records were found. Since then, the log cleaner may have replaced the file.
    bool scanLatest(const FileContent& log)
    {
        const bool isSameFile = entry_.segment->isActive() ? log.size() >= part_->bytes : log.size() == part_->bytes;
        std::uint64_t mappedFrom = 0;
        while (!latest_.empty()) {
            const std::uint64_t pos = part_->posOf(latest_.front());
            const std::optional<BatchHeader> header = isSameFile ? wholeEntryAt(entry_.log, pos) : std::nullopt;
            if (!header) {
                enter({.header = {.pos = {static_cast<std::int64_t>(pos)}}});
                const Error error = makeError(Errc::Io, TR("%1 changed while it was being read"),
                                              {arg::path(entry_.segment->log.name)});
                const bool beginsInBatch = entry_.place.isInBatchOf(from_) && from_.index > 0;
                return beginsInBatch && beginsInside(*entry_.segment) ? giveUnreadableRest(error)
                                                                      : giveUnreadable(error);
            }

            previous_ = pos;
            if (!scanBatch({*header, header->crc})) {
                return false;
            }
            while (!latest_.empty() && part_->posOf(latest_.front()) == pos) { // those that the scan did not reach
                latest_ = latest_.subspan(1);
            }
            if (pos - mappedFrom >= kMostMappedBytes) {
                log.giveBack(std::exchange(mappedFrom, pos), pos);
            }
        }
        return true;
    }

    /// Whether this record of the current batch is the next of `latest_`, which then moves on.
    bool takeIfLatest(std::int64_t index)
    {
        const bool isLatest =
            !latest_.empty() &&
            latest_.front().place == part_->placeOf(entry_.place.pos, static_cast<std::uint64_t>(index));
        if (isLatest) {
            latest_ = latest_.subspan(1);
        }
        return isLatest;
    }

    bool giveUnreadable(const Error& error)
    {
        entry_.error = &error;
        const bool goOn = give(ListEntry::Kind::Unreadable, ListPlace::kWholeBatch,
                               sentence(TR("Not listed: %1."), {arg::error(error)}));
        entry_.error = nullptr;
        return goOn;
    }

    /// `segment` is that of `from_`. Behind the row of an unreadable segment, nothing of it is left.
    bool beginsInside(const Segment& segment) const
    {
        const bool isAtOwnRow = from_.pos == 0 && (from_.index <= 0 || from_.index == kPastBatch);
        return !isAtOwnRow && from_.pos < segment.log.size && from_ < to_;
    }

    /// The segment of `from_` has vanished since an earlier read, and a row at its start would lie outside this one.
    bool giveUnreadableRest(const Error& error)
    {
        entry_.place.pos = from_.pos + (from_.index == ListPlace::kWholeBatch ? 0U : 1U);
        const bool goOn = giveUnreadable(error);

        const std::uint64_t end = entry_.segment->log.size;
        edge_ = std::min(to_, ListPlace{from_.partition, from_.segment, end, ListPlace::kWholeBatch, end});
        return goOn;
    }

    bool scanDamage(const DamagedRange& range)
    {
        enter({.header = {.pos = range.from, .size = range.bytes}, .crcValid = false});
        entry_.damage = &range;
        if (consumer_) {
            consumer_->pass(*entry_.segment, range);
            noteConsumerStop();
        }

        bool goOn = true;
        if (hasConsumerStopped()) {
            goOn = giveConsumerStop();
        } else if (!isAsConsumer() && isListed(range)) {
            goOn = give(ListEntry::Kind::Damage, ListPlace::kWholeBatch, damageSentence(range));
        }

        entry_.damage = nullptr;
        if (goOn && query_.rows == ListQuery::Rows::Records) {
            goOn = scanReadableRecords(range);
        }
        return goOn && pass(range.bytes);
    }

    bool isListed(const DamagedRange& range) const
    {
        const std::optional<Offset> after = range.atEnd ? entry_.segment->nextBase : range.nextGood;
        if (after && *after <= deletedBelow_) {
            return false;
        }

        // Corrupt bytes could hide a match of any filter on records, unless they are only zeros.
        if (filter_.needsRecords()) {
            return !isTailOfZeros(range);
        }
        if (filter_.matches(range) || (query_.listsAllDamage && !isTailOfZeros(range))) {
            return true;
        }

        // In a list of batches, the range stands for its readable records.
        const auto isNoMatch = [this](const UnverifiedRecord& found) {
            return !filter_.matches(unverified_->batchRowOf(found, entry_.partition->outcomes), found.record);
        };
        return query_.rows == ListQuery::Rows::Batches && !unverified_->read(range, isNoMatch);
    }

    /// These rows have the position of the corrupt range, and follow its own row.
    bool scanReadableRecords(const DamagedRange& range)
    {
        entry_.place.index = kPastBatch;
        if (entry_.place <= from_) {
            return true;
        }
        return unverified_->read(range, [this](const UnverifiedRecord& found) {
            entry_.batch = unverified_->batchRowOf(found, entry_.partition->outcomes);
            if (found.record.offset < start_ || !matches(found.record, found.index)) {
                return true;
            }
            entry_.record = &found.record;
            const bool goOn = give(ListEntry::Kind::Record, found.index);
            entry_.record = nullptr;
            return goOn;
        });
    }

    bool scanBatch(const WalkedBatch& walked)
    {
        // A consumer meets it as a batch all the same.
        if (!walked.crcValid() && !isAsConsumer()) {
            if (const std::optional<DamagedRange> range = unverified_->rangeInPlaceOf(walked.header, decoder_)) {
                return scanDamage(*range);
            }
        }

        enter(batchRow(entry_.log, walked.header, walked.crcValid()));
        previous_ = entry_.place.pos;
        if (gaps_.isFirstGapBefore(*entry_.segment, walked)) {
            entry_.partition->noteGapIn(*entry_.segment);
        }
        if (consumer_) {
            findOutcome();
            consumer_->delivers(walked, entry_.batch.transaction);
            noteConsumerStop();
        }

        entry_.place.index = kPastBatch;
        if (entry_.place <= from_) { // the walk can begin some batches earlier
            return true;
        }

        bool goOn = true;
        if (hasConsumerStopped()) {
            goOn = giveConsumerStop();
        } else if (walked.preview != WalkedBatch::kNoPreview) {
            unsearched_ += walked.preview > 0 && mayBeListed() ? walked.preview : 0;
        } else if (mayBeListed()) {
            goOn = scanRecords();
        }
        if (!goOn) {
            return false;
        }

        // From the end of this batch, the next read walks only this one again.
        goOn = pass(walked.header.size);
        if (edge_ == entry_.place) {
            edge_ = {edge_.partition, edge_.segment, walked.header.end(), ListPlace::kWholeBatch, previous_};
        }
        return goOn;
    }

    void enter(const BatchRow& row)
    {
        if (!row.crcValid) {
            entry_.partition->noteCorruptData();
        }
        entry_.batch = row;
        lacksOutcome_ = row.header.isTransactional();
        entry_.place.pos = static_cast<std::uint64_t>(row.header.pos.value);
        entry_.place.walkFrom = previous_; // from the batch before it, a corrupt range knows its first offset
    }

    bool mayBeListed()
    {
        const BatchRow& row = entry_.batch;
        if (row.header.lastOffset < start_ || (isAsConsumer() && row.header.isControl())) {
            return false;
        }
        if (filterNeedsOutcome_) {
            findOutcome();
        }
        if (!filter_.mayMatch(entry_.log, row)) {
            return false;
        }
        if (isAsConsumer()) {
            findOutcome();
        }
        return !isAsConsumer() || row.transaction != TxnOutcome::Aborted;
    }

    /// Fills in the outcome of the batch's transaction. That can mean reading far ahead, so it waits until it is
    /// needed.
    void findOutcome()
    {
        if (lacksOutcome_) {
            lacksOutcome_ = false;
            entry_.batch.transaction =
                query_.latest != nullptr
                    ? TxnOutcome::Committed
                    : entry_.partition->outcomes.of(entry_.segment->base, entry_.batch.header, context_);
        }
    }

    bool isAsConsumer() const { return query_.rows == ListQuery::Rows::ReadCommitted && query_.latest == nullptr; }
    bool hasConsumerStopped() const
    {
        return std::tie(entry_.place.segment, entry_.place.pos) >= std::tie(stop_.segment, stop_.pos);
    }

    /// The stop is one row. Nothing after it is listed.
    bool giveConsumerStop()
    {
        const bool isAtStop = entry_.place.segment == stop_.segment && entry_.place.pos == stop_.pos;
        const bool goOn = !isAtStop || give(ListEntry::Kind::ConsumerStop, ListPlace::kWholeBatch, stop_.why);
        return goOn && !consumer_; // one pass has no further partition
    }

    void noteConsumerStop()
    {
        if (consumer_ && consumer_->ended() && stop_.why.empty()) {
            stop_ = {entry_.place.segment, entry_.place.pos, consumer_->notes().front()};
        }
    }

    /// A batch has a row of its own in a list of batches, and otherwise only if it is corrupt or empty. That row comes
    /// before its first matching record.
    bool scanRecords()
    {
        using Kind = ListEntry::Kind;
        const BatchRow& row = entry_.batch;
        const bool listsBatches = query_.rows == ListQuery::Rows::Batches;
        bool needsBatchRow = listsBatches || !row.crcValid || (row.header.count == 0 && !isAsConsumer());

        bool goOn = true;
        std::int64_t index = 0;
        const bool isInRange = !entry_.place.isInBatchOf(from_) && entry_.place < to_; // with all its records
        const auto giveRecord = [&](std::int64_t number) {
            return isInRange ? giveInRange(Kind::Record, number) : give(Kind::Record, number);
        };
        const auto takeRecord = [&](const Record& record, std::int64_t number) {
            if (record.offset < start_ || !matches(record, number)) {
                return !context_.stopRequested();
            }
            entry_.record = &record;
            entry_.failsOwnCrc = row.crcValid && failsInnerCrc(row.header, decoder_.stream(), record);
            if (std::exchange(needsBatchRow, false)) {
                goOn = give(Kind::Batch, ListPlace::kWholeBatch, batchSentence(row));
            }
            goOn = goOn && (listsBatches || giveRecord(number));
            entry_.record = nullptr;
            entry_.failsOwnCrc = false;
            return goOn && !listsBatches && !context_.stopRequested();
        };

        const std::int64_t firstIndex = entry_.place.isInBatchOf(from_) ? from_.index : 0;
        const bool listsLatest = query_.latest != nullptr;
        const DecodeOutcome outcome = decodeBatch([&](const Record& record) __attribute__((always_inline)) {
            const std::int64_t number = index++;
            const bool isWanted = (!listsLatest || takeIfLatest(number)) && number >= firstIndex;
            return !isWanted || takeRecord(record, number);
        });

        // A batch that gave no record at all is listed if it could hide a match, or if the filter matches its header.
        const bool whole = outcome.state == DecodeOutcome::State::Whole;
        if (goOn && needsBatchRow && index == 0 && (filter_.needsRecords() ? !whole : filter_.matches(row))) {
            goOn = give(Kind::Batch, ListPlace::kWholeBatch,
                        whole || !row.crcValid ? batchSentence(row) : restSentence(outcome));
        }

        // Records that could not be decoded may hide a match, so they get a row whatever the filter is.
        if (goOn && !listsBatches && !whole) {
            entry_.decoding = &outcome;
            goOn = give(Kind::Undecodable, index, restSentence(outcome));
            entry_.decoding = nullptr;
        }
        return goOn;
    }

    /// Also counts the record if it could not be searched and lies in [from, to).
    bool matches(const Record& record, std::int64_t index)
    {
        if (filter_.empty()) {
            return true;
        }
        const BatchFilter::Verdict verdict = filter_.judge(entry_.batch, record, entry_.log);
        if (verdict.unsearched) {
            ListPlace place = entry_.place;
            place.index = index;
            unsearched_ += place >= from_ && place < to_ ? 1 : 0;
        }
        return verdict.matches;
    }

    template <class Sink>
    DecodeOutcome decodeBatch(const Sink& sink)
    {
        const BatchRow& row = entry_.batch;
        if (row.crcValid) {
            return decoder_.decodeInline(entry_.log, row.header, sink);
        }
        return unverified_->read(row.header, decoder_,
                                 [&](const UnverifiedRecord& found) { return sink(found.record); });
    }

    bool give(ListEntry::Kind kind, std::int64_t index, Text problem)
    {
        entry_.problem = std::move(problem);
        const bool goOn = give(kind, index);
        entry_.problem = {};
        return goOn;
    }

    /// Gives the current entry to the sink, if it lies in [from, to).
    bool give(ListEntry::Kind kind, std::int64_t index)
    {
        entry_.place.index = index;
        if (entry_.place < from_ || entry_.place >= to_) {
            return entry_.place < to_;
        }
        return giveInRange(kind, index);
    }

    bool giveInRange(ListEntry::Kind kind, std::int64_t index)
    {
        findOutcome();
        edge_ = entry_.place;
        edge_.index = index + 1;
        entry_.place.index = index;
        entry_.kind = kind;
        return sink_(entry_);
    }

    /// Moves the edge past the current batch, corrupt range or file, and charges `bytes` to the limit of this read.
    bool pass(std::uint64_t bytes)
    {
        entry_.place.index = kPastBatch;
        if (entry_.place <= from_ || entry_.place >= to_) {
            return entry_.place < to_;
        }
        edge_ = entry_.place;
        spent_ += bytes;
        return spent_ < maxBytes_ && !context_.stopRequested();
    }

    const ListQuery& query_;
    const ListPlace from_;
    const ListPlace to_;
    const RunContext context_;
    const RecordList::Sink& sink_;
    const std::uint64_t maxBytes_;
    std::uint64_t spent_ = 0;
    std::int64_t unsearched_ = 0;
    std::uint64_t previous_ = 0; // position of the last batch
    ListPlace edge_;
    ListEntry entry_;
    bool lacksOutcome_ = false; // of the transaction of its batch
    BatchFilter filter_;
    bool filterNeedsOutcome_ = false;
    ListedPartition::Stop stop_;
    std::optional<CommittedReader> consumer_; // finds `stop_` on the way
    // An empty one compares below every offset.
    std::optional<Offset> start_;
    std::optional<Offset> deletedBelow_;
    InnerGapFinder gaps_;
    FileContent log_;
    BatchDecoder decoder_;
    std::optional<UnverifiedRecords> unverified_;   // of the current segment
    const LatestOfPartition::Part* part_ = nullptr; // likewise
    std::span<const LatestRecord> latest_;          // those of it that are still to come
};

/// Calls `step` with ever earlier places, from `to` to the start of its partition, until it returns false.
bool stepBack(const PartitionDir& partition, const ListPlace& to, const RunContext& context,
              const std::function<bool(const ListPlace&, std::uint64_t bytes)>& step)
{
    std::uint64_t length = kFirstBackStep;
    for (std::size_t number = partition.segments.size(); number-- > 0;) {
        const Segment& segment = partition.segments[number];
        if (segment.base > to.segment) {
            continue;
        }
        const FileContent log = openFileOrEmpty(partition, segment.log.name);
        BatchStarts starts(partition, segment, log);

        std::uint64_t pos = segment.base == to.segment ? std::min(to.pos, log.size()) : log.size();
        do {
            const std::uint64_t start = starts.atOrBefore(pos - std::min(pos, length), context);
            const ListPlace place{.partition = to.partition, .segment = segment.base, .pos = start, .walkFrom = start};
            if (!step(place, pos - start + kCostOfOpening)) {
                return false;
            }
            pos = start;
            length = std::min(2 * length, kLargestBackStep);
        } while (pos > 0);
    }
    return true;
}

PartitionDir withOnlySegments(PartitionDir partition, std::vector<Segment> segments)
{
    partition.segments = std::move(segments);
    return partition;
}

} // namespace

std::optional<Offset> provenLogStart(const PartitionDir& partition)
{
    // An entry names only the topic and the partition, so it need not be about a -delete, -stray or -future directory.
    const std::optional<Offset>& checkpoint = partition.logStartCheckpoint;
    if (!checkpoint || !partition.name || partition.name->state != PartitionDirState::Live) {
        return std::nullopt;
    }
    // One that the log has never reached is corrupt, or of an earlier topic with this name.
    const bool wasReached = checkpoint <= std::max(partition.highWatermark, partition.recoveryPoint) ||
                            checkpoint <= glanceLogEnd(partition);
    return wasReached ? checkpoint : std::nullopt;
}

bool InnerGapFinder::isFirstGapBefore(const Segment& segment, const WalkedBatch& batch)
{
    if (std::exchange(segment_, segment.base) != segment.base) {
        nextPos_ = 0;
        nextOffset_ = segment.base;
        hasFoundGap_ = false;
    }
    if (hasFoundGap_ || !batch.crcValid()) {
        return false;
    }

    // Corrupt bytes between two batches stand for the offsets between them. A wrapper does not name its first offset.
    const BatchHeader& header = batch.header;
    hasFoundGap_ = header.baseOffset > nextOffset_ && std::cmp_equal(header.pos.value, nextPos_) && !isWrapper(header);
    nextPos_ = header.end();
    nextOffset_ = header.nextOffset();
    return hasFoundGap_;
}

ListedPartition::ListedPartition(const PartitionDir& partition, std::vector<Segment> segments,
                                 InternalDecoder itsDecoder, std::size_t transactions, std::optional<Offset> itsStart)
    : path(partition.dir)
    , dir(withOnlySegments(partition, std::move(segments)))
    , outcomes(partition, transactions)
    , decoder(std::move(itsDecoder))
    , logStart(provenLogStart(partition))
    , start(itsStart)
{
}

std::set<Offset> ListedPartition::segmentsWithGap() const
{
    const std::lock_guard lock(gapsMutex_);
    return segmentsWithGap_;
}

void ListedPartition::noteGapIn(const Segment& segment) const
{
    const std::lock_guard lock(gapsMutex_);
    segmentsWithGap_.insert(segment.base);
}

BatchFilter ListedPartition::adapted(BatchFilter filter) const
{
    filter.setDecoder(decoder);
    return filter;
}

ListedPartition::Stop ListedPartition::consumerStop(const RunContext& context) const
{
    const std::lock_guard lock(mutex_);
    if (stop_) {
        return *stop_;
    }

    CommittedReader reader(dir, outcomes, start, context);
    Stop stop;
    const auto walkBlock = [&](const Segment& segment, const WalkBlock& block) {
        const auto goOn = [&](FilePos pos) {
            if (reader.ended()) {
                stop = {segment.base, static_cast<std::uint64_t>(pos.value), reader.notes().front()};
            }
            return !reader.ended();
        };
        return visitInOrder(
            block,
            [&](const WalkedBatch& batch) {
                reader.delivers(batch, outcomes.of(segment.base, batch.header, context));
                return goOn(batch.header.pos);
            },
            [&](const DamagedRange& range) {
                reader.pass(segment, range);
                return goOn(range.from);
            });
    };
    const auto first =
        std::ranges::find_if_not(dir.segments, [this](const Segment& each) { return segmentEndsBefore(each, start); });
    std::ignore = walkPartition(dir, {first, dir.segments.end()}, context, walkBlock,
                                [&](const Segment&, const Result<WalkSummary>&) { return stop.why.empty(); });

    stop.reader = std::make_shared<const CommittedReader>(std::move(reader));

    // A walk that was cancelled may have missed the stop, so its result is not kept.
    if (!context.stopRequested()) {
        stop_ = stop;
    }
    return stop;
}

std::optional<std::size_t> RecordList::indexOf(const std::string& name) const
{
    const auto found = std::ranges::find(names_, name);
    return found == names_.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - names_.begin()));
}

Result<RecordList::Shared> RecordList::open(std::size_t partition, const RunContext& context) const
{
    const std::lock_guard lock(mutex_);
    for (const auto& [number, listed] : recent_) {
        if (number == partition) {
            return listed;
        }
    }
    Result<Shared> opened = opener_(partition, context);
    if (opened) {
        recent_.emplace_front(partition, opened.value());
        recent_.resize(std::min(recent_.size(), kOpenPartitions));
    }
    return opened;
}

Result<ListEdge> RecordList::read(const ListQuery& query, const ListPlace& from, const ListPlace& to,
                                  const RunContext& context, const Sink& sink, std::uint64_t maxBytes) const
{
    ListScan scan(query, from, to, context, sink, maxBytes);
    bool goOn = true;
    for (std::size_t number = from.partition; goOn && number < names_.size() && ListPlace{number} < to; ++number) {
        goOn = scan.scanPartition(number, open(number, context));
    }
    if (context.stopRequested()) {
        return kListStopped;
    }
    return ListEdge{scan.edge(), goOn && to == end(), scan.unsearched(), goOn};
}

Result<ListEdge> RecordList::findBack(const ListQuery& query, const ListPlace& to, std::size_t entries,
                                      const RunContext& context, std::uint64_t maxBytes,
                                      std::size_t firstPartition) const
{
    ListPlace edge = to;
    std::uint64_t spent = 0;

    // Reads from `from` up to the edge, and moves the edge back: to the earliest entry that is still wanted, or else to
    // `from`. The limit of bytes counts only once the edge has moved.
    const auto step = [&](const ListPlace& from, std::uint64_t bytes) {
        std::deque<ListPlace> found;
        std::ignore = read(query, from, edge, context, [&](const ListEntry& entry) {
            found.push_back(entry.place);
            if (found.size() > entries) {
                found.pop_front();
            }
            return true;
        });
        entries -= found.size();
        edge = entries == 0 && !found.empty() ? found.front() : from;
        spent += bytes;
        return entries > 0 && (spent < maxBytes || edge == to) && !context.stopRequested();
    };

    // The last step in a partition goes to its very start, where the row of an unreadable partition is.
    bool goOn = true;
    for (std::size_t number = std::min(to.partition + 1, names_.size()); goOn && number-- > firstPartition;) {
        if (to == ListPlace{number}) { // nothing of it lies before `to`
            continue;
        }
        const Result<Shared> opened = open(number, context);
        const ListPlace endOfPartition{
            .partition = number, .segment = {std::numeric_limits<std::int64_t>::max()}, .pos = UINT64_MAX};
        const ListPlace last = std::min(to, endOfPartition);
        goOn = (!opened || stepBack(opened.value()->dir, last, serially(context), step)) && step({number}, 0);
    }
    if (context.stopRequested()) {
        return kListStopped;
    }

    // The start of the list is reached if no step ended the search, or if the last one ended exactly there.
    return ListEdge{edge, goOn || edge == ListPlace()};
}

ListPlace RecordList::aligned(ListPlace place, const RunContext& context) const
{
    // If the segment cannot be read, for whatever reason, the result is its start.
    const Result<Shared> opened = place.partition < names_.size() ? open(place.partition, context) : kListStopped;
    const Segment* const segment = opened ? opened.value()->dir.segment(place.segment) : nullptr;
    const Result<FileContent> log =
        segment != nullptr ? openFile(opened.value()->dir, segment->log.name) : kListStopped;
    const std::uint64_t wanted = std::exchange(place.pos, 0);
    place.walkFrom = 0;
    if (!log || wanted == 0) {
        return place;
    }

    // The walk goes from a known start up to the position, and the last thing that it meets holds that position.
    const std::uint64_t pos = std::min(wanted, log.value().size());
    place.walkFrom = BatchStarts(opened.value()->dir, *segment, log.value()).atOrBefore(pos, serially(context));
    place.pos = place.walkFrom;
    const auto reach = [&](FilePos start) {
        place.pos = std::max(place.pos, static_cast<std::uint64_t>(start.value));
        return true;
    };
    std::ignore =
        walkLog(log.value(), {.from = place.walkFrom, .to = pos + 1}, serially(context), [&](const WalkBlock& block) {
            return visitInOrder(
                block, [&](const WalkedBatch& batch) { return reach(batch.header.pos); },
                [&](const DamagedRange& range) { return reach(range.from); });
        });
    return place;
}

ListPlace RecordList::placeAt(double share, const RunContext& context) const
{
    const double scaled = std::clamp(share, 0.0, 1.0) * static_cast<double>(names_.size());
    const auto number = static_cast<std::size_t>(scaled);
    if (const Result<Shared> opened = number < names_.size() ? open(number, context) : kListStopped) {
        const PartitionDir& dir = opened.value()->dir;
        auto pos =
            static_cast<std::uint64_t>((scaled - static_cast<double>(number)) * static_cast<double>(dir.logBytes()));
        for (const Segment& segment : dir.segments) {
            if (pos < segment.log.size) {
                return aligned({number, segment.base, pos}, context);
            }
            pos -= segment.log.size;
        }
    }
    return {number};
}

double RecordList::shareOf(const ListEntry& entry) const
{
    double within = 0;
    if (entry.segment != nullptr) {
        const PartitionDir& dir = entry.partition->dir;
        std::uint64_t before = entry.place.pos;
        for (const Segment* segment = dir.segments.data(); segment != entry.segment; ++segment) {
            before += segment->log.size;
        }

        // The records of a batch count as equally large.
        const BatchHeader& header = entry.batch.header;
        const double inBatch = header.count > 0 && entry.place.index > 0
                                   ? static_cast<double>(header.size) * static_cast<double>(entry.place.index) /
                                         static_cast<double>(header.count)
                                   : 0;
        within = (static_cast<double>(before) + inBatch) / std::max(static_cast<double>(dir.logBytes()), 1.0);
    }
    return (static_cast<double>(entry.place.partition) + std::min(within, 1.0)) / static_cast<double>(names_.size());
}

Result<OnePassEnd> readInOnePass(const ListedPartition& partition, const ListQuery& query, const OnePass& pass,
                                 const RunContext& context, const RecordList::Sink& sink)
{
    bool wantsMore = true;
    const RecordList::Sink watchedSink = [&](const ListEntry& entry) { return wantsMore = sink(entry); };
    ListScan scan(query, pass.from, pass.to, context, query.rows == ListQuery::Rows::ReadCommitted ? watchedSink : sink,
                  UINT64_MAX);
    if (!scan.scanInOnePass(partition, pass.onlyDamage, context) || context.stopRequested()) {
        return kListStopped;
    }

    OnePassEnd end{.unsearched = scan.unsearched()};
    if (const std::optional<CommittedReader>& consumer = scan.consumer(); consumer && wantsMore) {
        end.consumerNotes = consumer->notes();
        std::ranges::copy(consumer->differences(context.withoutProgress()), std::back_inserter(end.consumerNotes));
    }
    return end;
}

} // namespace core
