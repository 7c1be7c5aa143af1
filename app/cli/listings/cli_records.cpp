#include <algorithm>
#include <atomic>
#include <utility>

#include "app/cli/listings/cli_count_by.h"
#include "app/cli/listings/cli_listings.h"
#include "app/cli/listings/cli_records_of_topic.h"
#include "app/cli/listings/cli_search.h"
#include "app/cli/listings/listed_targets.h"
#include "app/cli/listings/record_selection.h"
#include "app/cli/session/cli_account.h"
#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/case/server_log/quote_text.h"
#include "core/io/path_status.h"
#include "core/records/query/committed_reader.h"
#include "core/records/query/last_records.h"
#include "core/records/query/match_count.h"
#include "core/report/listings/listed_export.h"
#include "core/report/listings/record_rows.h"
#include "core/storage/damage/offset_doubts.h"
#include "core/storage/segment/walk.h"

namespace app {

namespace {

constexpr std::uint64_t kChunkBytes = std::uint64_t{256} << 10;

/// What a walk found, in file order: a batch or a byte range without one.
struct Found {
    const core::WalkedBatch* batch = nullptr;
    const core::DamagedRange* damage = nullptr;
    core::TxnOutcome transaction = core::TxnOutcome::None;

    core::FilePos pos() const { return batch != nullptr ? batch->header.pos : damage->from; }
};

/// Pieces for the threads: about so many bytes of log each.
std::vector<std::span<const Found>> chunksOf(std::span<const Found> all)
{
    std::vector<std::span<const Found>> chunks;
    std::size_t first = 0;
    std::uint64_t bytes = 0;
    for (std::size_t i = 0; i < all.size(); ++i) {
        bytes += all[i].batch != nullptr ? all[i].batch->header.size : 0;
        if (bytes >= kChunkBytes || i + 1 == all.size()) {
            chunks.push_back(all.subspan(first, i + 1 - first));
            first = i + 1;
            bytes = 0;
        }
    }
    return chunks;
}

core::RecordLook recordLookOf(const Session& session)
{
    constexpr std::size_t kWidthForAllColumns = 180; // those before the key take about 105
    const CliStreams& streams = session.streams();
    const bool isForPeople = streams.outIsTerminal && session.format() == core::OutputFormat::Text;
    return {.payload = payloadForm(session.arguments()),
            .showsGuesses = isForPeople,
            .isNarrow = isForPeople && streams.columns > 0 && streams.columns < kWidthForAllColumns};
}

/// To kcat and the console consumer, these offsets mean something else.
void noteOffsetHabits(Session& session)
{
    const Arguments& arguments = session.arguments();
    if (const std::int64_t start = arguments.from.value_or(arguments.offset.value_or(0)); start < 0) {
        session.note(TR("a negative offset does not count from the end; for that, use --last %1"),
                     {core::arg::name(std::to_string(start).substr(1))});
    } else if (arguments.offset && arguments.limit > std::uint64_t{1}) {
        session.note(TR("--offset selects one record; to start there, use --from %1"),
                     {core::arg::name(std::to_string(*arguments.offset))});
    }
}

/// After a failure: `records DIR orders` and `records DIR --count 10` take their last word for a path.
void noteMisreadOperand(Session& session)
{
    const std::vector<std::string>& paths = session.arguments().paths;
    const std::string& word = paths.back();
    if (paths.size() < 2 || word == "-" || word.find('/') != std::string::npos || core::statusOf(word)) {
        return;
    }
    session.note(word.find_first_not_of("0123456789") == std::string::npos
                     ? TR("to list at most %1 records, use --limit %1")
                     : TR("for a topic, use --topic %1; to search for a text, use --filter %1"),
                 {core::arg::name(core::shellWord(word))});
}

/// Lists one partition after the other. A table of all records is written a batch at a time, on all threads. Everything
/// else takes single records from a search.
class RecordsRun {
public:
    explicit RecordsRun(Session& session)
        : session_(session)
        , look_(recordLookOf(session))
        , format_(session.rowFormat(core::recordColumns(look_)))
        , left_(session.arguments().limit.value_or(kNoLimit))
    {
        if (session.arguments().payload == "raw") {
            raw_.emplace(session);
        }
    }

    /// False after a failure, which has been told.
    bool prepare()
    {
        const Arguments& arguments = session_.arguments();
        const int searches = (arguments.key ? 1 : 0) + (arguments.bytes.empty() ? 0 : 1) + (arguments.filter ? 1 : 0);
        if (searches > 1) {
            session_.failUsage(TR(
                "records takes only one of --key, --bytes and --filter; a filter can combine conditions with 'and'"));
            return false;
        }
        if (arguments.last && (arguments.from || arguments.offset || !arguments.timestamp.empty())) {
            session_.failUsage(
                TR("--last counts from the end, and cannot be combined with --from, --offset or --timestamp"));
            return false;
        }
        if (!arguments.timestamp.empty()) {
            since_ = readTimeOption(session_, "--timestamp", arguments.timestamp);
        }
        if (arguments.csv && (arguments.count || !session_.document().isText())) {
            session_.failUsage(TR("--csv cannot be combined with --count, --json or --jsonl"));
            return false;
        }
        if (raw_ && (arguments.count || arguments.csv || !session_.document().isText())) {
            session_.failUsage(TR("--payload raw cannot be combined with --count, --csv, --json or --jsonl"));
            return false;
        }
        if (arguments.includeDeleted && (arguments.readCommitted || arguments.latestPerKey)) {
            session_.failUsage(TR("--include-deleted cannot be combined with --read-committed or --latest-per-key"));
            return false;
        }
        countedBy_ = arguments.countBy ? countedByOf(session_) : std::nullopt;
        noteOffsetHabits(session_);
        times_ = timeBoundsOf(session_);
        if (session_.failed()) {
            return false;
        }

        // Checking the names in a filter opens the inputs. If one is unreadable, the others must still be listed.
        if (searches > 0) {
            wanted_ = searchFilterOf(session_, case_);
        }
        if (searches > 0 ? !wanted_ : !case_.readSchemaFiles()) {
            return false;
        }
        // Only a search hands over single records, which a count, CSV and a raw value need.
        const core::BatchFilter times = times_.filter();
        if (!listsAsTopic(arguments) && (!times.empty() || (!wanted_ && !printsTable()))) {
            wanted_ = wanted_.value_or(core::BatchFilter()).narrowedBy(times);
        }
        return true;
    }

    bool printsTable() const
    {
        return !session_.arguments().count && !session_.arguments().csv && !raw_ && !countedBy_;
    }

    void writeRawValue()
    {
        if (raw_) {
            raw_->write();
        }
    }

    void printCount()
    {
        session_.document().line(std::to_string(matches_));
        session_.document().member("count", [this](core::JsonWriter& json) { json.value(matches_); });
        session_.document().flush();
        if (countsReplicas_) {
            addNote(core::sentence(TR("A record is counted once for each replica that has it. To count "
                                      "it once, pass only one directory of each partition.")));
        }
        noteUncommitted();
        if (controlRecords_ > 0) {
            addNote(core::sentence(TR("Control records, such as transaction markers, make up %1 of these. "
                                      "--read-committed leaves them out, along with aborted records."),
                                   {core::arg::count(controlRecords_)}));
        }
    }

    void noteUncommitted()
    {
        if (const core::Text uncommitted = uncommitted_.note(); !uncommitted.empty()) {
            addNote(core::sentencesAsOneText(
                {uncommitted, core::sentence(TR("To leave those out, add --read-committed."))}));
        }
    }

    bool list(const Target& target)
    {
        noteAbsentOffset(target);
        if (session_.arguments().count && target.file.empty() && target.partition.name) {
            const core::PartitionDirName& name = *target.partition.name;
            countsReplicas_ = !counted_.emplace(name.topic, name.partition).second || countsReplicas_;
        }
        const bool needsTopicNames = session_.document().isText() || wanted_;
        consumer_.reset();
        const bool hasRecordsInRange = chooseRange(target);
        listed_ = listedPartitionOf(target, rowDecoderOf(session_, case_, target, needsTopicNames),
                                    from_ ? std::optional(core::Offset{*from_}) : std::nullopt);
        look_.logStart = listed_->logStart;
        if (printsTable()) {
            beginTable(target);
        } else if (session_.arguments().csv && !hasRows_) {
            writeRows(core::exportHeading(core::ExportFormat::Csv, /*withDir=*/!target.heading().empty(), {},
                                          /*marksDeleted=*/session_.arguments().includeDeleted));
        }
        if (!chooseLast(target, hasRecordsInRange)) {
            return goOn();
        }

        core::MissingOffsets missing = targets_.missingOffsetsOf(target);
        reached_ = askedOffsets().from;
        if (hasRecordsInRange && wanted_) {
            listMatches(target);
        } else if (hasRecordsInRange) {
            listAll(target, missing);
        }

        // Of a single offset in a single partition, noteAbsentOffset() tells more.
        const bool hasExplainedOffset = session_.arguments().offset && target.dir.empty() && !isDeletedOffset(target);
        if (!session_.mustEnd() && !hasExplainedOffset) {
            missing.lookInside(listed_->segmentsWithGap());
            const core::OffsetSpan asked = askedOffsets();
            const core::Offset firstListed = std::max(reached_, listed_->logStart.value_or(reached_));
            targets_.noteLeftOut(target, {asked.from, goOn() ? asked.to : std::min(firstListed, asked.to)}, missing);
        }
        if (!session_.mustEnd() && listed_->hasMetCorruptData()) {
            targets_.noteIntactReplicas(target);
        }
        return goOn();
    }

    void listTogether(std::vector<Target> targets)
    {
        const ListedRecords listed = listAsTopic(session_, case_, targets_, std::move(targets),
                                                 {.look = look_,
                                                  .search = wanted_.value_or(core::BatchFilter()),
                                                  .times = times_,
                                                  .start = since_,
                                                  .raw = raw_ ? &*raw_ : nullptr,
                                                  .countedBy = countedBy_});
        matches_ = listed.records;
        controlRecords_ = listed.controlRecords;
        uncommitted_ = listed.uncommitted;
        marked_ = listed.hasUnverified;
        std::ranges::for_each(listed.notes, [this](const core::Text& note) { addNote(note); });
        if (countedBy_) {
            noteUncommitted();
        }
    }

    ListedTargets& targets() { return targets_; }

    void noteWhatIsLeftOut()
    {
        std::ranges::for_each(targets_.notes(), [this](const core::Text& note) { addNote(note); });
    }

    void warnOfMarks()
    {
        if (marked_ && !raw_) { // a raw value has its own warning
            addNote(printsTable() ? core::unverifiedRecordsWarning()
                                  : core::sentence(TR("Some of these records are in corrupt data, and "
                                                      "may be wrong. Run seglens check for details.")));
        }
    }

    /// Says why the listing is empty, or has less than its options may suggest.
    void explainSelection()
    {
        const Arguments& arguments = session_.arguments();
        const bool selects = wanted_ || since_ || !times_.filter().empty();
        const bool hasNoMatch = selects && matches_ == 0 && !raw_;
        const bool isEmptyTable = !hasRows_ && (!waitingTitle_.empty() || (hasNoMatch && printsTable()));
        if (isEmptyTable && session_.document().isText() && !arguments.latestPerKey) { // which has its own summary
            session_.note(TR("No records found."));
        }

        if (arguments.latestPerKey && arguments.filter) {
            const std::string& filter = *arguments.filter;
            const bool asksForEarlierTime = filter.find("time <") != filter.npos || filter.find("time<") != filter.npos;
            if (hasNoMatch || asksForEarlierTime) {
                session_.note(TR("The filter applies only to the latest record of each key. For the "
                                 "state at an earlier time, use --until."));
            }
        }
    }

    /// Can refuse a search that has found nothing.
    void doubtEmptyResult()
    {
        if (wanted_ && matches_ == 0 && !raw_) {
            suggestOtherReading(session_, case_, *wanted_);
        }
    }

    /// Why a consumer gets less than the logs hold, and what could not be searched.
    const std::vector<std::string>& notes() const { return notes_; }

private:
    static constexpr std::uint64_t kNoLimit = ~std::uint64_t{0};

    bool goOn() const { return left_ > 0 && !session_.mustEnd() && !(raw_ && raw_->hasSeveral()); }

    /// Of the current target.
    core::OffsetSpan askedOffsets() const
    {
        const core::OffsetSpan asked = spanOf(askedOffsetsOf(session_.arguments()));
        return {tail_ ? tail_->offset : asked.from, asked.to};
    }

    bool isDeletedOffset(const Target& target) const
    {
        const std::optional<std::int64_t>& offset = session_.arguments().offset;
        return offset && core::deletedOffsetsOnDisk(target.partition).contains(core::Offset{*offset});
    }

    void addNote(const core::Text& note)
    {
        notes_.push_back(core::english(note));
        session_.note(note);
    }

    void warnOfOffsets()
    {
        std::ranges::for_each(doubts_.takeWarnings(), [this](const core::Text& warning) { addNote(warning); });
    }

    void noteAbsentOffset(const Target& target)
    {
        if (!session_.arguments().offset || isDeletedOffset(target)) {
            return;
        }
        const core::Offset offset{*session_.arguments().offset};
        const auto found = core::findOffset(target.partition, offset, session_.context().withoutProgress());
        if (found && (!found.value().truth || found.value().truth->offset != offset)) {
            if (const core::Text fate = fateOfOffset(session_, case_, target, offset); !fate.empty()) {
                addNote(fate);
            }
        }
    }

    /// The offsets that --from, --to, --offset and --timestamp leave. False if no record is that late.
    bool chooseRange(const Target& target)
    {
        const core::OffsetRange asked = askedOffsetsOf(session_.arguments());
        from_ = asked.from;
        if (since_) {
            const std::optional<core::Offset> start = timestampStartOf(session_, target.partition, *since_);
            if (!start) {
                return false;
            }
            from_ = std::max(from_, core::valueOf(start));
        }
        range_ = {from_, asked.to};
        if (targets_.hidesDeleted(target)) {
            range_.from = std::max(from_, core::valueOf(core::provenLogStart(target.partition)));
        }
        return true;
    }

    /// Finds where the records of --last begin. False after a failure, which has been told.
    bool chooseLast(const Target& target, bool hasRecordsInRange)
    {
        const Arguments& arguments = session_.arguments();
        tail_.reset();
        if (!arguments.last || !hasRecordsInRange) {
            return true;
        }
        const core::LastRecordsQuery query{.count = *arguments.last,
                                           .upToOffset = arguments.to,
                                           .producerId = arguments.producer,
                                           .filter = listed_->adapted(wanted_.value_or(core::BatchFilter())),
                                           .readCommitted = arguments.readCommitted,
                                           .hidesDeleted = targets_.hidesDeleted(target)};
        const auto found =
            core::findLastRecords(target.partition, target.segments, query, listed_->decoder, session_.context());
        if (!found) {
            session_.fail(found.error());
            return false;
        }

        tail_ = found.value();
        if (tail_) {
            from_ = tail_->place.segment.value; // selects the segments
        }
        return true;
    }

    bool isOfProducer(const core::BatchHeader& header) const
    {
        const std::optional<std::int64_t>& producer = session_.arguments().producer;
        return !producer || (!header.isLegacy() && header.producerId == *producer);
    }

    void listMatches(const Target& target)
    {
        core::TextOut out(core::kTextPieceBytes, [this](std::string& text) { return write(text); });
        std::optional<core::RecordRowWriter> writer;
        std::optional<core::Offset> segment;
        const auto take = [&](const core::SearchHit& hit) {
            const core::RecordPlace& place = hit.place;
            if (std::exchange(segment, place.segment) != place.segment) {
                writer.emplace(core::Bytes(), target.origin(place.segment), format_, range_, listed_->decoder, look_);
            }
            if (hit.damage != nullptr) {
                if (printsTable()) {
                    writer->append(out, *hit.damage, left_);
                }
            } else if (hit.record != nullptr && range_.holds(place.batch, place.offset) && isOfProducer(place.batch)) {
                appendMatch(*writer, out, target, hit);
                marked_ = marked_ || !hit.crcValid;
                if (const core::Segment* const own = target.partition.segment(place.segment); own && hit.crcValid) {
                    doubts_.take(target.partition, *own, place.batch);
                }
                reached_ = place.offset;
                --left_;
            }
            return goOn();
        };

        const std::int64_t earlierMatches = matches_;
        const core::SearchScope scope{.upTo = range_.to ? std::optional(spanOf(range_).to) : std::nullopt,
                                      .hidesDeleted = targets_.hidesDeleted(target),
                                      .from = tail_ ? std::optional(tail_->place) : std::nullopt};
        const std::vector<core::Text> notes = searchIn(session_, target, *listed_, *wanted_, scope, take);
        write(out.text());
        session_.document().flush();
        session_.progress().pieceDone(target.logBytes());

        std::ranges::for_each(notes, [this](const core::Text& note) { addNote(note); });
        if (raw_) {
            raw_->lookForHiddenRecords(target, /*hasRecord=*/matches_ > earlierMatches);
        }
        warnOfOffsets();
    }

    void appendMatch(core::RecordRowWriter& writer, core::TextOut& out, const Target& target,
                     const core::SearchHit& hit)
    {
        ++matches_;
        controlRecords_ += hit.place.batch.isControl() ? 1 : 0;
        uncommitted_.add(hit.place.batch, hit.place.transaction);
        if (printsTable()) {
            writer.append(out.text(), hit.place.batch, hit.crcValid, hit.place.transaction, *hit.record);
            out.lineEnd();
        } else if (session_.arguments().csv) {
            out.text() += core::exportListedRecord(core::ExportFormat::Csv, hit, *listed_, target.heading(), {},
                                                   /*marksDeleted=*/session_.arguments().includeDeleted);
            out.lineEnd();
        } else if (raw_) {
            raw_->take(RawValue::rowOf(hit));
        }
    }

    void listAll(const Target& target, core::MissingOffsets& missing)
    {
        beginTransactions(target);
        if (!target.segments.empty()) {
            listMissing(target, target.segments.front(), missing, {core::Offset{0}, target.segments.front().base});
        }
        for (const core::Segment& segment : target.segments) {
            if (reads(segment) && goOn() && !(consumer_ && consumer_->ended())) {
                listSegment(target, segment);
                listMissing(target, segment, missing, {segment.base, segment.nextBase.value_or(core::kAllOffsets.to)});
            }
            session_.progress().pieceDone(segment.log.size);
        }

        warnOfOffsets();
        if (consumer_ && !session_.mustEnd()) {
            std::vector<core::Text> notes = goOn() ? consumer_->notes() : std::vector<core::Text>();
            std::ranges::copy(consumer_->differences(session_.context()), std::back_inserter(notes));
            for (const core::Text& note : notes) {
                addNote(core::sentence(TR("%1: %2"), {core::arg::path(target.partition.dir), note}));
            }
        }
    }

    /// Missing offsets get a row where corrupt data would: in the table of a whole partition, but not of a consumer.
    void listMissing(const Target& target, const core::Segment& segment, core::MissingOffsets& missing,
                     core::OffsetSpan offsets)
    {
        if (!target.file.empty() || consumer_ || session_.arguments().offset || !goOn()) {
            return;
        }
        const core::OffsetSpan asked = askedOffsets();
        const core::Offset from = std::max({offsets.from, asked.from, core::Offset{from_.value_or(0)}});
        std::string rows;
        for (const core::MissingRange& range : missing.in({from, std::min(offsets.to, asked.to)})) {
            if (left_ > 0) {
                core::Row row = format_.newRow();
                core::fillMissingOffsetsRow(row, target.origin(segment.base), range.offsets.from, range.offsets.to,
                                            range.why);
                format_.append(rows, row);
                reached_ = range.offsets.to;
                --left_;
            }
        }
        write(rows);
    }

    /// A transaction that is open below the log start offset still blocks consumers, so for them only --from
    /// skips segments.
    bool reads(const core::Segment& segment) const
    {
        return core::OffsetRange{consumer_ ? from_ : std::max(from_, range_.from), range_.to}.meets(segment);
    }

    void beginTransactions(const Target& target)
    {
        
        if (!session_.arguments().readCommitted || target.segments.empty()) {
            return;
        }
        const core::Offset from{std::max(from_.value_or(0), target.segments.front().base.value)};
        consumer_.emplace(target.partition, listed_->outcomes, from, session_.context());
        range_.from = consumer_->start().value;
    }

    /// What is listed of a block.
    void select(const core::Segment& segment, const core::WalkBlock& block, const core::RunContext& context)
    {
        found_.clear();
        core::visitInOrder(
            block,
            [&](const core::WalkedBatch& batch) {
                const core::BatchHeader& header = batch.header;
                const bool past = range_.to && header.count >= 0 && header.baseOffset.value > *range_.to;
                const bool before = batch.crcValid() && range_.from && header.lastOffset.value < *range_.from;
                if (past || (before && !consumer_)) {
                    return true;
                }
                const core::TxnOutcome outcome = listed_->outcomes.of(segment.base, header, context);
                if ((!consumer_ || consumer_->delivers(batch, outcome)) && isOfProducer(header)) {
                    found_.push_back({&batch, nullptr, outcome});
                }
                return true;
            },
            [&](const core::DamagedRange& damage) {
                if (!consumer_) {
                    found_.push_back({nullptr, &damage});
                } else if (range_.meets(damage)) {
                    consumer_->pass(segment, damage);
                }
                return true;
            });
    }

    void beginTable(const Target& target)
    {
        const core::Offset logEnd = core::glanceLogEnd(target.partition).value_or(core::Offset{});
        core::fitRecordRows(format_, target.logBytes(), logEnd.value, listed_->decoder, look_);
        // Of many partitions, most may have no match. So a table among others only begins with its first row.
        waitingTitle_ = target.heading();
        if (waitingTitle_.empty()) {
            writeColumnNames();
        }
    }

    void writeColumnNames()
    {
        std::string heading;
        format_.appendHeading(heading);
        session_.document().rows(heading);
    }

    void writeRows(std::string_view rows)
    {
        if (!rows.empty() && !waitingTitle_.empty()) {
            session_.document().line(std::exchange(waitingTitle_, {}), core::Tone::Strong);
            writeColumnNames();
        }
        hasRows_ = hasRows_ || !rows.empty();
        session_.document().rows(rows);
    }

    void listSegment(const Target& target, const core::Segment& segment)
    {
        const core::Result<core::FileContent> log = core::openFile(target.partition, segment.log.name);
        if (!log) {
            session_.fail(log.error());
            return;
        }
        const core::RowOrigin origin = target.origin(segment.base);
        const core::RunContext context = session_.context();
        const core::Bytes bytes = log.value().bytes();
        // Where a limit is reached depends on all rows before.
        const bool hasTailStart = tail_ && tail_->place.segment == segment.base;
        const bool serial = hasTailStart || session_.arguments().limit || core::threadCount(context) == 1;
        const core::UnverifiedRecords unverified(target.partition, segment, log.value(), context);
        core::RecordRowWriter writer(bytes, origin, format_, range_, listed_->decoder, look_);
        core::TextOut out(core::kTextPieceBytes, [this](std::string& text) { return write(text); });
        const core::WalkOptions walk{.from = hasTailStart && !consumer_ ? tail_->place.walkFrom : 0};
        core::InnerGapFinder gaps;
        const core::Result<core::WalkSummary> summary =
            core::walkLog(log.value(), walk, context, [&](const core::WalkBlock& block) {
                for (const core::WalkedBatch& batch : block.batches) {
                    if (batch.crcValid()) {
                        doubts_.take(target.partition, segment, batch.header);
                    }
                    if (gaps.isFirstGapBefore(segment, batch)) {
                        listed_->noteGapIn(segment);
                    }
                }
                select(segment, block, context);
                if (hasTailStart) {
                    appendTailStart(bytes, origin, out, unverified);
                }
                if (serial) {
                    append(writer, out, found_, unverified, left_, context);
                    reached_ = block.batches.empty() ? reached_ : block.batches.front().header.baseOffset;
                    write(out.text());
                } else if (!addInParallel(bytes, origin, unverified, context)) {
                    return false;
                }
                return goOn() && !(consumer_ && consumer_->ended());
            });
        if (!summary) {
            session_.fail(summary.error());
        } else if (summary.value().fileChanged) {
            session_.note(TR("%1 changed while it was being read"), {core::arg::path(segment.log.name)});
        }
    }

    /// Takes all up to the first batch of --last out of `found_`, and lists the wanted part of that batch.
    void appendTailStart(core::Bytes log, const core::RowOrigin& origin, core::TextOut& out,
                         const core::UnverifiedRecords& unverified)
    {
        const core::FilePos start{static_cast<std::int64_t>(tail_->place.pos)};
        std::erase_if(found_, [start](const Found& each) { return each.pos() < start; });
        if (!found_.empty() && found_.front().pos() == start) {
            const std::int64_t first = std::max(tail_->offset.value, range_.from.value_or(INT64_MIN));
            core::RecordRowWriter writer(log, origin, format_, {first, range_.to}, listed_->decoder, look_);
            append(writer, out, std::span(found_).first(1), unverified, left_, session_.context());
            found_.erase(found_.begin());
        }
    }

    bool write(std::string& rows)
    {
        writeRows(rows);
        rows.clear();
        return !session_.mustEnd();
    }

    std::optional<core::DamagedRange> corruptRangeOf(const Found& found,
                                                     const core::UnverifiedRecords& unverified) const
    {
        if (found.batch == nullptr) {
            return *found.damage;
        }
        if (found.batch->crcValid() || consumer_) {
            return std::nullopt;
        }
        core::BatchDecoder decoder;
        return unverified.rangeInPlaceOf(found.batch->header, decoder);
    }

    void append(core::RecordRowWriter& writer, core::TextOut& out, std::span<const Found> all, const core::UnverifiedRecords& unverified, std::uint64_t& left,
                const core::RunContext& context)
    {
        for (const Found& found : all) {
            if (out.stopped() || context.stopRequested()) {
                return;
            }

            if (left > 0 && (found.batch == nullptr ? range_.meets(*found.damage) : !found.batch->crcValid())) {
                listed_->noteCorruptData();
            }

            bool hasUnverified = false;
            if (const std::optional<core::DamagedRange> range = corruptRangeOf(found, unverified)) {
                writer.append(out, *range, left);
                hasUnverified = writer.appendUnverified(out, *range, listed_->outcomes, unverified,
                                                        session_.arguments().producer, left);
            } else if (found.batch->crcValid()) {
                hasUnverified = writer.append(out, found.batch->header, found.transaction, left);
            } else {
                hasUnverified = writer.appendUnverified(out, found.batch->header, found.transaction, unverified, left);
            }
            if (hasUnverified) {
                marked_ = true;
            }
        }
    }

    core::Status addInParallel(core::Bytes log, const core::RowOrigin& origin, const core::UnverifiedRecords& unverified, const core::RunContext& context)
    {
        const std::vector<std::span<const Found>> chunks = chunksOf(found_);
        return core::orderedText<core::Done>(
            chunks.size(), context,
            [&](std::size_t i, core::TextOut& out) {
                core::RecordRowWriter writer(log, origin, format_, range_, listed_->decoder, look_);
                std::uint64_t left = kNoLimit;
                append(writer, out, chunks[i], unverified, left, context);
                return core::Done{};
            },
            [&](std::string_view rows) {
                writeRows(rows);
                return !session_.mustEnd();
            },
            [&](std::size_t, core::Done) { return !session_.mustEnd(); });
    }

    Session& session_;
    LazyCase case_{session_};
    ListedTargets targets_{session_, case_};
    core::RecordLook look_;
    core::RowFormat format_;
    std::optional<core::BatchFilter> wanted_;
    std::optional<core::TimestampMs> since_;
    TimeBounds times_;
    std::optional<std::int64_t> from_; // as asked for; a consumer can start later
    core::OffsetRange range_;
    std::optional<core::TailStart> tail_; // with --last, unless the log has no more records than that
    std::shared_ptr<const core::ListedPartition> listed_; // of the current target
    std::uint64_t left_;
    std::optional<RawValue> raw_;
    std::optional<core::CountedBy> countedBy_;

    std::optional<core::CommittedReader> consumer_; // with --read-committed
    std::string waitingTitle_;                      // of the current table, until it has a row
    bool hasRows_ = false;
    std::int64_t matches_ = 0;
    core::UncommittedRecords uncommitted_; // among the matches
    std::int64_t controlRecords_ = 0; // among the matches
    std::set<std::pair<std::string, std::int32_t>> counted_; // topics and partition numbers
    bool countsReplicas_ = false;
    std::vector<Found> found_;
    core::Offset reached_; // in the current target, of the last batch or record that was passed on
    core::OffsetDoubts doubts_;
    std::vector<std::string> notes_;
    std::atomic<bool> marked_ = false; // a listed record is unverified
};

} // namespace

void runRecords(Session& session)
{
    session.document().beginRows("rows");
    RecordsRun records(session);
    const bool wantsRows =
        session.arguments().limit != std::uint64_t{0} && session.arguments().last != std::uint64_t{0};
    if (!wantsRows && session.arguments().count) {
        session.failUsage(TR("--count cannot be combined with --limit 0 or --last 0"));
    }
    if (wantsRows && records.prepare()) {
        
        bool wantsMore = true;
        std::vector<Target> together;
        records.targets().forEach([&](const Target& target) {
            if (listsAsTopic(session.arguments())) {
                together.push_back(target);
            } else {
                wantsMore = records.list(target);
            }
            return wantsMore;
        });
        if (!together.empty()) {
            records.listTogether(std::move(together));
        }
        if (session.failed()) {
            noteMisreadOperand(session);
        } else if (wantsMore && !session.mustEnd()) {
            records.targets().selection().reportUnmatched(session);
        }
    }
    session.document().endRows();
    if (wantsRows) {
        records.doubtEmptyResult();
    }
    // The count of a part would pass for the whole.
    if (session.arguments().count && !session.failed() && !session.mustEnd()) {
        records.printCount();
    }
    // What could not be read may have a second record.
    if (!session.failed() && !session.mustEnd()) {
        records.writeRawValue();
    }
    records.warnOfMarks();
    if (!session.mustEnd()) {
        records.noteWhatIsLeftOut();
    }
    if (!session.failed() && !session.mustEnd()) {
        records.explainSelection();
    }
    // Only for people: a script counts the lines.
    if (session.streams().outIsTerminal && records.printsTable() && session.arguments().payload.empty() &&
        !session.failed()) {
        session.print(TR("Add --payload text to see the keys and values."), {}, core::Tone::Dim);
    }
    if (!records.notes().empty()) {
        session.document().member("notes", [&](core::JsonWriter& json) {
            json.beginArray();
            std::ranges::for_each(records.notes(), [&json](const std::string& note) { json.value(note); });
            json.endArray();
        });
    }
}

} // namespace app
