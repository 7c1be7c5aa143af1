#include <algorithm>
#include <atomic>
#include <utility>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/commands/cli_records_of_topic.h"
#include "app/cli/commands/cli_search.h"
#include "app/cli/commands/record_selection.h"
#include "app/cli/frame/cli_account.h"
#include "app/cli/frame/cli_settings.h"
#include "app/cli/frame/cli_start_options.h"
#include "app/cli/frame/cli_targets.h"
#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/io/path_status.h"
#include "core/query/committed_reader.h"
#include "core/query/find_query.h"
#include "core/query/last_records.h"
#include "core/report/tables/record_export.h"
#include "core/report/tables/record_rows.h"
#include "core/segment/offset_doubts.h"
#include "core/segment/walk.h"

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
        session.note(CORE_TEXT("core", "a negative offset does not count from the end; for that, use --last %1"),
                     {core::arg::name(std::to_string(start).substr(1))});
    } else if (arguments.offset && arguments.limit > std::uint64_t{1}) {
        session.note(CORE_TEXT("core", "--offset selects one record; to start there, use --from %1"),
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
                     ? CORE_TEXT("core", "to list at most %1 records, use --limit %1")
                     : CORE_TEXT("core", "for a topic, use --topic %1; to search for a text, use --filter %1"),
                 {core::arg::name(core::shellWord(word))});
}

/// Records between two offsets, at most so many.
class RecordList {
public:
    explicit RecordList(Session& session)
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
            session_.failUsage(CORE_TEXT(
                "core",
                "records takes only one of --key, --bytes and --filter; a filter can combine conditions with 'and'"));
            return false;
        }
        if (arguments.last && (arguments.from || arguments.offset || !arguments.timestamp.empty())) {
            session_.failUsage(CORE_TEXT(
                "core", "--last counts from the end, and cannot be combined with --from, --offset or --timestamp"));
            return false;
        }
        if (!arguments.timestamp.empty()) {
            since_ = readTimeOption(session_, "--timestamp", arguments.timestamp);
        }
        if (arguments.csv && (arguments.count || !session_.document().isText())) {
            session_.failUsage(CORE_TEXT("core", "--csv cannot be combined with --count, --json or --jsonl"));
            return false;
        }
        if (raw_ && (arguments.count || arguments.csv || !session_.document().isText())) {
            session_.failUsage(
                CORE_TEXT("core", "--payload raw cannot be combined with --count, --csv, --json or --jsonl"));
            return false;
        }
        noteOffsetHabits(session_);
        times_ = timeBoundsOf(session_);
        if (session_.failed()) {
            return false;
        }

        // Checking the names in a filter opens the inputs. If one is unreadable, the others must still be listed.
        if (searches > 0) {
            wanted_ = searchTargetOf(session_, case_);
        }
        if (searches > 0 ? !wanted_ : !case_.readSchemaFiles()) {
            return false;
        }
        // Only a search hands over single records, which a count, CSV and a raw value need.
        const core::BatchFilter times = times_.filter();
        if (!listsAsTopic(arguments) && (!times.empty() || (!wanted_ && !printsTable()))) {
            wanted_ = searchAsFilter().narrowedBy(times);
        }
        return true;
    }

    bool printsTable() const { return !session_.arguments().count && !session_.arguments().csv && !raw_; }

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
            addNote(core::sentence(CORE_TEXT("core", "A record is counted once for each replica that has it. To count "
                                                     "it once, pass only one directory of each partition.")));
        }
        if (controlRecords_ > 0) {
            addNote(core::sentence(CORE_TEXT("core",
                                             "Control records, such as transaction markers, make up %1 of these. "
                                             "--read-committed leaves them out, along with aborted records."),
                                   {core::arg::count(controlRecords_)}));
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
        decoder_ = rowDecoderOf(session_, case_, target, needsTopicNames);
        look_.logStart = target.partition.logStartCheckpoint;
        if (printsTable()) {
            beginTable(target);
        } else if (session_.arguments().csv && !hasRows_) {
            writeRows(core::exportHeading(core::ExportFormat::Csv, /*withDir=*/!target.heading().empty()));
        }
        if (!chooseRange(target) || !chooseLast(target)) {
            return goOn();
        }
        if (wanted_) {
            const std::int64_t earlierMatches = matches_;
            listMatches(target);
            if (raw_) {
                raw_->lookForHiddenRecords(target, /*hasRecord=*/matches_ > earlierMatches);
            }
            warnOfOffsets();
            return goOn();
        }
        beginTransactions(target);
        for (const core::Segment& segment : target.segments) {
            if (reads(segment) && goOn() && !(consumer_ && consumer_->ended())) {
                listSegment(target, segment);
            }
            session_.progress().pieceDone(segment.log.size);
        }
        warnOfOffsets();
        if (consumer_ && !session_.mustEnd()) {
            std::vector<core::Text> notes = goOn() ? consumer_->notes() : std::vector<core::Text>();
            std::ranges::copy(consumer_->differences(session_.context()), std::back_inserter(notes));
            for (const core::Text& note : notes) {
                addNote(core::sentence(CORE_TEXT("core", "%1: %2"),
                                       {core::arg::path(target.partition.dir), core::arg::text(note)}));
            }
        }
        return goOn();
    }

    void listTogether(std::vector<Target> targets)
    {
        const ListedRecords listed = listAsTopic(session_, case_, std::move(targets),
                                                 {.look = look_, .search = searchAsFilter(), .times = times_, .start = since_, .raw = raw_ ? &*raw_ : nullptr});
        matches_ = listed.records;
        controlRecords_ = listed.controlRecords;
        marked_ = listed.hasUnverified;
        std::ranges::for_each(listed.notes, [this](const core::Text& note) { addNote(note); });
    }

    void warnOfMarks()
    {
        if (marked_ && !raw_) { // a raw value has its own warning
            addNote(printsTable() ? core::unverifiedRecordsWarning()
                                  : core::sentence(CORE_TEXT("core", "Some of these records are in corrupt data, and "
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
            session_.note(CORE_TEXT("core", "No records found."));
        }

        if (arguments.latestPerKey && arguments.filter) {
            const std::string& filter = *arguments.filter;
            const bool asksForEarlierTime = filter.find("time <") != filter.npos || filter.find("time<") != filter.npos;
            if (hasNoMatch || asksForEarlierTime) {
                session_.note(CORE_TEXT("core", "The filter applies only to the latest record of each key. For the "
                                                "state at an earlier time, use --until."));
            }
        }
        if (hasNoMatch && wanted_) {
            suggestOtherReading(session_, case_);
        }
        noteCutOffUntil(session_, times_);
    }

    /// Why a consumer gets less than the logs hold, and what could not be searched.
    const std::vector<std::string>& notes() const { return notes_; }

private:
    static constexpr std::uint64_t kNoLimit = ~std::uint64_t{0};

    bool goOn() const { return left_ > 0 && !session_.mustEnd() && !(raw_ && raw_->hasSeveral()); }

    core::BatchFilter searchAsFilter() const
    {
        if (const std::string& hex = session_.arguments().bytes; !hex.empty()) {
            return core::compileQuery({core::FindQuery::Mode::Hex, hex}).filter;
        }
        return wanted_ ? std::get<core::BatchFilter>(*wanted_) : core::BatchFilter();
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
        if (!session_.arguments().offset) {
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
        return true;
    }

    /// Finds where the records of --last begin. False after a failure, which has been told.
    bool chooseLast(const Target& target)
    {
        const Arguments& arguments = session_.arguments();
        tail_.reset();
        if (!arguments.last) {
            return true;
        }
        const core::LastRecordsQuery query{.count = *arguments.last,
                                           .upToOffset = arguments.to,
                                           .producerId = arguments.producer,
                                           .search = wanted_,
                                           .readCommitted = arguments.readCommitted};
        const auto found =
            core::findLastRecords(target.partition, target.segments, query, decoder_, session_.context());
        if (!found) {
            session_.fail(found.error());
            return false;
        }

        tail_ = found.value();
        if (tail_) {
            from_ = tail_->segment.value; // selects the segments
        }
        return true;
    }

    bool isOfProducer(const core::BatchHeader& header) const
    {
        const std::optional<std::int64_t>& producer = session_.arguments().producer;
        return !producer || (!header.isLegacy() && header.producerId == *producer);
    }

    void listMatches(Target target)
    {
        if (from_ && !session_.arguments().readCommitted &&
            target.file.empty()) { // only a consumer needs what came before
            std::erase_if(target.segments, [this](const core::Segment& each) {
                return !core::OffsetRange{from_, {}}.meets(each);
            });
            target.partition.segments = target.segments;
        }
        core::TextOut out(core::kTextPieceBytes, [this](std::string& text) { return write(text); });
        std::optional<core::RecordRowWriter> writer;
        std::optional<core::Offset> segment;
        const auto take = [&](const core::SearchHit& hit) {
            const core::RecordPlace& place = hit.place;
            if (tail_ && tail_->liesBehind(hit)) {
                return goOn();
            }
            if (std::exchange(segment, place.segment) != place.segment) {
                writer.emplace(core::Bytes(), target.origin(place.segment), format_, range_, decoder_, look_);
            }
            if (hit.damage != nullptr) {
                if (printsTable()) {
                    writer->append(out, *hit.damage, left_);
                }
            } else if (hit.record != nullptr && range_.holds(place.offset.value) && isOfProducer(place.batch)) {
                appendMatch(*writer, out, target, hit);
                marked_ = marked_ || !hit.crcValid;
                if (const core::Segment* const own = target.partition.segment(place.segment); own && hit.crcValid) {
                    doubts_.take(target.partition, *own, place.batch);
                }
                --left_;
            }
            return goOn() && place.segment.value <= range_.to.value_or(INT64_MAX);
        };
        const std::vector<core::Text> notes =
            searchIn(session_, target, *wanted_, decoder_, take);
        write(out.text());
        session_.document().flush();
        session_.progress().pieceDone(target.logBytes());
        std::ranges::for_each(notes, [this](const core::Text& note) { addNote(note); });
    }

    void appendMatch(core::RecordRowWriter& writer, core::TextOut& out, const Target& target,
                     const core::SearchHit& hit)
    {
        ++matches_;
        controlRecords_ += hit.place.batch.isControl() ? 1 : 0;
        if (printsTable()) {
            writer.append(out.text(), hit.place.batch, hit.crcValid, hit.place.transaction, *hit.record);
            out.lineEnd();
        } else if (session_.arguments().csv) {
            out.text() += core::exportRecord(core::ExportFormat::Csv, hit, decoder_, target.heading());
            out.lineEnd();
        } else if (raw_) {
            raw_->take(RawValue::rowOf(hit));
        }
    }

    /// A transaction that is open below the log start offset still blocks consumers, so only --from skips segments.
    bool reads(const core::Segment& segment) const { return core::OffsetRange{from_, range_.to}.meets(segment); }

    void beginTransactions(const Target& target)
    {
        consumer_.reset();
        outcomes_.emplace(target.partition);
        if (!session_.arguments().readCommitted || target.segments.empty()) {
            return;
        }
        const core::Offset from{std::max(from_.value_or(0), target.segments.front().base.value)};
        consumer_.emplace(target.partition, *outcomes_, from, session_.context());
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
                if (past || (!consumer_ && range_.from && header.lastOffset.value < *range_.from)) {
                    return true;
                }
                const core::TxnOutcome outcome = outcomes_->of(segment.base, header, context);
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
        core::fitRecordRows(format_, target.logBytes(), logEnd.value, decoder_, look_);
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
        const bool hasTailStart = tail_ && tail_->segment == segment.base;
        const bool serial = hasTailStart || session_.arguments().limit || core::threadCount(context) == 1;
        const core::UnverifiedRecords unverified(target.partition, segment, log.value(), context);
        core::RecordRowWriter writer(bytes, origin, format_, range_, decoder_, look_);
        core::TextOut out(core::kTextPieceBytes, [this](std::string& text) { return write(text); });
        const core::WalkOptions walk{.from = hasTailStart && !consumer_ ? tail_->walkFrom : 0};
        const core::Result<core::WalkSummary> summary =
            core::walkLog(log.value(), walk, context, [&](const core::WalkBlock& block) {
                for (const core::WalkedBatch& batch : block.batches) {
                    if (batch.crcValid()) {
                        doubts_.take(target.partition, segment, batch.header);
                    }
                }
                select(segment, block, context);
                if (hasTailStart) {
                    appendTailStart(bytes, origin, out, unverified);
                }
                if (serial) {
                    append(writer, out, found_, unverified, left_, context);
                    write(out.text());
                } else if (!addInParallel(bytes, origin, unverified, context)) {
                    return false;
                }
                return goOn() && !(consumer_ && consumer_->ended());
            });
        if (!summary) {
            session_.fail(summary.error());
        } else if (summary.value().fileChanged) {
            session_.note(CORE_TEXT("core", "%1 changed while it was being read"), {core::arg::path(segment.log.name)});
        }
    }

    /// Takes all up to the first batch of --last out of `found_`, and lists the wanted part of that batch.
    void appendTailStart(core::Bytes log, const core::RowOrigin& origin, core::TextOut& out,
                         const core::UnverifiedRecords& unverified)
    {
        std::erase_if(found_, [this](const Found& each) { return each.pos() < tail_->pos; });
        if (!found_.empty() && found_.front().pos() == tail_->pos) {
            core::RecordRowWriter writer(log, origin, format_, {tail_->offset.value, range_.to}, decoder_, look_);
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

    void append(core::RecordRowWriter& writer, core::TextOut& out, std::span<const Found> all, const core::UnverifiedRecords& unverified, std::uint64_t& left,
                const core::RunContext& context)
    {
        for (const Found& found : all) {
            if (out.stopped() || context.stopRequested()) {
                return;
            }

            bool hasUnverified = false;
            if (found.batch == nullptr) {
                writer.append(out, *found.damage, left);
                hasUnverified = writer.appendUnverified(out, *found.damage, *outcomes_, unverified,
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
                core::RecordRowWriter writer(log, origin, format_, range_, decoder_, look_);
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
    core::RecordLook look_;
    core::RowFormat format_;
    std::optional<core::SearchTarget> wanted_;
    std::optional<core::TimestampMs> since_;
    TimeBounds times_;
    std::optional<std::int64_t> from_; // as asked for; a consumer can start later
    core::OffsetRange range_;
    std::optional<core::TailStart> tail_; // with --last, unless the log has no more records than that
    core::InternalDecoder decoder_{std::string_view()};
    std::uint64_t left_;
    std::optional<RawValue> raw_;
    std::optional<core::TxnOutcomes> outcomes_;
    std::optional<core::CommittedReader> consumer_; // with --read-committed
    std::string waitingTitle_;                      // of the current table, until it has a row
    bool hasRows_ = false;
    std::int64_t matches_ = 0;
    std::int64_t controlRecords_ = 0; // among the matches
    std::set<std::pair<std::string, std::int32_t>> counted_; // topics and partition numbers
    bool countsReplicas_ = false;
    std::vector<Found> found_;
    core::OffsetDoubts doubts_;
    std::vector<std::string> notes_;
    std::atomic<bool> marked_ = false; // a listed record is unverified
};

} // namespace

void runRecords(Session& session)
{
    session.document().beginRows("rows");
    RecordList records(session);
    const bool wantsRows =
        session.arguments().limit != std::uint64_t{0} && session.arguments().last != std::uint64_t{0};
    if (!wantsRows && session.arguments().count) {
        session.failUsage(CORE_TEXT("core", "--count cannot be combined with --limit 0 or --last 0"));
    }
    if (wantsRows && records.prepare()) {
        PartitionSelection selection(session.arguments());
        bool wantsMore = true;
        std::vector<Target> together;
        forEachTarget(session, true, [&](const Target& target) {
            if (!selection.takes(target)) {
                return true;
            }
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
            selection.reportUnmatched(session);
        }
    }
    session.document().endRows();
    // The count of a part would pass for the whole.
    if (session.arguments().count && !session.failed() && !session.mustEnd()) {
        records.printCount();
    }
    // What could not be read may have a second record.
    if (!session.failed() && !session.mustEnd()) {
        records.writeRawValue();
    }
    records.warnOfMarks();
    if (!session.failed() && !session.mustEnd()) {
        records.explainSelection();
    }
    // Only for people: a script counts the lines.
    if (session.streams().outIsTerminal && records.printsTable() && session.arguments().payload.empty() &&
        !session.failed()) {
        session.print(CORE_TEXT("core", "Add --payload text to see the keys and values."), {}, core::Tone::Dim);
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
