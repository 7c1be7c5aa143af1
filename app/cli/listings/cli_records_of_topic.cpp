// The steps:
//  1. Make a core::RecordList of the partitions, as the window does.
//  2. Turn the options that select records into an offset at which each partition starts, and one filter. With
//     --latest-per-key, --until and --to instead say which records exist, and the filter chooses among the latest ones.
//  3. Read the list, in its own order or through a core::TimeOrder. A PartitionRenderer turns each entry into text, and
//     TopicTable::take() prints that. With --count-by, a core::RecordCounter takes the entries instead.
//
// A merge renders ahead of what is printed, and --limit can end it anywhere. So each text begins with a RowKind, and
// nothing is counted or told before its row is taken.

#include "app/cli/listings/cli_records_of_topic.h"

#include <algorithm>
#include <deque>
#include <fmt/format.h>
#include <tuple>

#include "app/cli/listings/cli_count_by.h"
#include "app/cli/listings/cli_search.h"
#include "core/base/escape.h"
#include "core/records/query/committed_reader.h"
#include "core/records/query/latest_records.h"
#include "core/records/query/time_order.h"
#include "core/records/query/unsearched_values.h"
#include "core/report/command_output/info_rows.h"
#include "core/report/listings/listed_export.h"
#include "core/storage/damage/offset_doubts.h"

namespace app {

namespace {

constexpr std::size_t kLeastTransactions = 2048; // that a partition remembers, however many share the memory

void sortByPartition(std::vector<Target>& targets)
{
    std::ranges::stable_sort(targets, {}, [](const Target& target) {
        const std::optional<core::PartitionDirName>& name = target.partition.name;
        return name ? std::tuple(name->topic, name->partition, name->uid) : std::tuple(std::string(), 0, std::string());
    });
}

core::BatchFilter filterOfNumbers(const Arguments& arguments)
{
    const core::OffsetRange offsets = askedOffsetsOf(arguments);
    std::string conditions;
    if (offsets.to) {
        conditions += *offsets.to < 0 ? "offset < 0 " : fmt::format("offset <= {} ", *offsets.to);
    }
    if (arguments.producer) {
        conditions += fmt::format("producer = {} magic = 2", *arguments.producer);
    }
    return core::parseBatchFilter(conditions).filter;
}

enum class RowKind : char {
    Record,
    ControlRecord,
    AbortedRecord,
    OpenRecord,
    UnverifiedRecord,
    Corruption,
    UnlistedCorruption, // has no text, and becomes a note
    Failure             // likewise
};

RowKind kindOfVerifiedRecord(const core::BatchRow& batch)
{
    if (batch.header.isControl()) {
        return RowKind::ControlRecord;
    }
    if (batch.transaction == core::TxnOutcome::Aborted) {
        return RowKind::AbortedRecord;
    }
    return batch.transaction == core::TxnOutcome::Open ? RowKind::OpenRecord : RowKind::Record;
}

/// What all partitions are rendered with.
struct TopicLook {
    const Arguments& arguments;
    const TopicListing& listing;
    core::RecordLook records;
    core::RowFormat format;

    bool isTable() const { return !arguments.count && !arguments.csv && listing.raw == nullptr && !listing.countedBy; }
};

class PartitionRenderer {
public:
    PartitionRenderer(const Target& target, const TopicLook& look, std::string label)
        : target_(target)
        , look_(look)
        , label_(std::move(label))
    {
    }

    void render(const core::ListEntry& entry, std::string& out)
    {
        using Kind = core::ListEntry::Kind;
        if (entry.kind == Kind::Record) {
            renderRecord(entry, out);
        } else if (entry.kind == Kind::Damage || entry.kind == Kind::Undecodable) {
            renderCorruption(entry, out);
        } else if (entry.kind == Kind::Unreadable) {
            failures.push_back(*entry.error);
            out += static_cast<char>(RowKind::Failure);
        }
    }

    std::deque<core::Error> failures; // whose rows have not been taken
    core::OffsetDoubts doubts;
    std::optional<core::OffsetSpan> passed; // from the first to the last batch that was rendered

private:
    core::RowOrigin originOf(const core::ListEntry& entry) const
    {
        const bool isForPeople = look_.format.format() == core::OutputFormat::Text;
        return isForPeople ? core::RowOrigin{.dir = label_} : target_.origin(entry.place.segment);
    }

    void renderRecord(const core::ListEntry& entry, std::string& out)
    {
        const core::BatchHeader& batch = entry.batch.header;
        const bool isVerified = entry.batch.crcValid && !entry.failsOwnCrc;

        out += static_cast<char>(isVerified ? kindOfVerifiedRecord(entry.batch) : RowKind::UnverifiedRecord);

        if (!entry.place.isInBatchOf(batch_)) {
            enterBatch(entry);
        }
        if (look_.isTable()) {
            writer_->append(out, batch, isVerified, entry.batch.transaction, *entry.record);
        } else if (!look_.arguments.count) {
            const core::SearchHit hit = core::hitOfRecord(entry);
            out += look_.listing.raw != nullptr
                       ? RawValue::rowOf(hit)
                       : core::exportListedRecord(core::ExportFormat::Csv, hit, *entry.partition, target_.heading(), {},
                                                  /*marksDeleted=*/look_.arguments.includeDeleted);
        }
    }

    void enterBatch(const core::ListEntry& entry)
    {
        if (!writer_ || entry.place.segment != batch_.segment) {
            core::RecordLook records = look_.records;
            records.logStart = entry.partition->logStart;
            writer_.emplace(core::Bytes(), originOf(entry), look_.format, core::OffsetRange(), entry.partition->decoder,
                            records);
        }
        // The search for the latest records has seen all batches, and has its own warnings.
        if (entry.batch.crcValid && !look_.arguments.latestPerKey) {
            doubts.take(target_.partition, *entry.segment, entry.batch.header);
        }
        const core::BatchHeader& header = entry.batch.header;
        passed = core::OffsetSpan{passed ? passed->from : header.baseOffset, header.nextOffset()};
        batch_ = entry.place;
    }

    /// As in the plain listing, corrupt data has a row unless records are searched for.
    void renderCorruption(const core::ListEntry& entry, std::string& out)
    {
        const core::OffsetRange offsets{core::valueOf(entry.partition->start), askedOffsetsOf(look_.arguments).to};
        if (entry.damage != nullptr && !offsets.meets(*entry.damage)) {
            return;
        }
        const core::BatchFilter search = look_.listing.search.narrowedBy(look_.listing.times.filter());
        const bool isMatch = entry.damage != nullptr && !search.needsRecords() && search.matches(*entry.damage);
        const bool hasRow = look_.isTable() && (search.empty() || isMatch);
        out += static_cast<char>(hasRow ? RowKind::Corruption : RowKind::UnlistedCorruption);
        if (!hasRow) {
            return;
        }

        core::Row row = look_.format.newRow();
        if (entry.damage != nullptr) {
            core::fillMissingRecordsRow(row, originOf(entry), *entry.damage);
        } else {
            core::fillUndecodableRow(row, originOf(entry), entry.batch.header, *entry.decoding);
        }
        look_.format.append(out, row);
    }

    const Target& target_;
    const TopicLook& look_;
    std::string label_;                               // in the column PARTITION
    core::ListPlace batch_ = {.partition = SIZE_MAX}; // of the last record
    std::optional<core::RecordRowWriter> writer_;     // for its segment
};

class TopicTable {
public:
    TopicTable(Session& session, ListedTargets& source, std::vector<Target> targets, const TopicListing& listing)
        : session_(session)
        , source_(source)
        , arguments_(session.arguments())
        , look_{arguments_, listing, listing.look, session.rowFormat(core::recordColumns(listing.look))}
        , left_(listing.countedBy ? UINT64_MAX : arguments_.limit.value_or(UINT64_MAX))
    {
        look_.records.marksTombstones = arguments_.latestPerKey;
        sortByPartition(targets);
        targets_ = std::move(targets);
    }

    ListedRecords run(LazyCase& subject)
    {
        openList(subject);
        beginTable();
        chooseRecords();
        if (look_.listing.countedBy) {
            listCounts(*look_.listing.countedBy);
        } else if (arguments_.order == "time") {
            listByTime();
        } else {
            listLatestByPartition();
        }
        session_.document().rows(text_);
        session_.document().flush();

        // What is said of a part would pass for the whole.
        if (!session_.mustEnd() && !isRefused_) {
            addClosingNotes();
        }
        return std::move(listed_);
    }

private:
    void openList(LazyCase& subject)
    {
        const std::size_t transactions =
            std::max(core::TxnOutcomes::kMostRemembered / targets_.size(), kLeastTransactions);
        const bool needsTopicNames = session_.document().isText() || !look_.listing.search.empty();

        std::vector<std::string> names;
        for (const Target& target : targets_) {
            core::InternalDecoder decoder = rowDecoderOf(session_, subject, target, needsTopicNames);
            if (core::Text note = unsearchableFieldsNote(session_, target.partition, look_.listing.search, decoder);
                !note.empty()) {
                listed_.notes.push_back(std::move(note));
            }
            partitions_.push_back(openPartition(target, std::move(decoder), transactions));
            names.push_back(core::escapeName(target.partition.dir));
        }

        // Short names are enough, unless two are the same.
        const bool areDistinct = std::set(names.begin(), names.end()).size() == names.size();
        for (std::size_t number = 0; number < targets_.size() && !areDistinct; ++number) {
            names[number] = targets_[number].heading();
        }
        for (std::size_t number = 0; number < targets_.size(); ++number) {
            renderers_.emplace_back(targets_[number], look_, names[number]);
        }
        list_ = std::make_shared<const core::RecordList>(
            std::move(names), [this](std::size_t number, const core::RunContext&) { return partitions_[number]; });
    }

    core::RecordList::Shared openPartition(const Target& target, core::InternalDecoder decoder,
                                           std::size_t transactions)
    {
        const core::OffsetRange asked = askedOffsetsOf(arguments_);
        std::optional<core::Offset> start = asked.from ? std::optional(core::Offset{*asked.from}) : std::nullopt;
        std::vector<core::Segment> segments = target.segments;

        // The latest record and the last stable offset depend on segments that are not listed.
        if (!arguments_.latestPerKey && !arguments_.readCommitted) {
            std::erase_if(segments, [&](const core::Segment& each) { return !asked.meets(each); });
        }

        // The query cannot hide deleted records if another target, such as a .log.deleted, must show its own.
        if (!arguments_.latestPerKey && !arguments_.readCommitted && source_.hidesDeleted(target)) {
            start = std::max(start, core::provenLogStart(target.partition));
        }

        if (look_.listing.start && !arguments_.latestPerKey) {
            if (const auto found = timestampStartOf(session_, target.partition, *look_.listing.start)) {
                start = std::max(start, found);
            } else {
                segments.clear();
            }
        }
        return std::make_shared<const core::ListedPartition>(target.partition, std::move(segments), std::move(decoder),
                                                             transactions, start);
    }

    void beginTable()
    {
        const bool namesPartitions = !targets_.front().heading().empty();
        if (arguments_.csv && !look_.listing.countedBy) {
            heading_ = core::exportHeading(core::ExportFormat::Csv, /*withDir=*/namesPartitions, {},
                                           /*marksDeleted=*/arguments_.includeDeleted);
        }
        if (!look_.isTable() || !session_.document().isText()) {
            return;
        }

        for (std::size_t number = 0; number < targets_.size(); ++number) {
            // The last base offset, with a digit to spare, saves a look at the end of each log.
            const Target& target = targets_[number];
            const std::int64_t lastBase = target.segments.empty() ? 0 : target.segments.back().base.value;
            core::fitRecordRows(look_.format, target.logBytes(), std::min(lastBase, INT64_MAX / 10) * 10,
                                partitions_[number]->decoder, look_.records);
            look_.format.fit("PARTITION", namesPartitions ? core::shownWidth(list_->names()[number]) : 0);
        }
        look_.format.appendHeading(heading_);
    }

    void chooseRecords()
    {
        TimeBounds times = look_.listing.times;
        if (arguments_.latestPerKey) {
            times = {.since = std::max(times.since, look_.listing.start)};
            latest_ = std::make_shared<core::LatestRecords>();
            latest_->partitions.resize(targets_.size());
        }
        using Rows = core::ListQuery::Rows;
        query_ = {.filter = filterOfNumbers(arguments_).narrowedBy(times.filter()).narrowedBy(look_.listing.search),
                  .rows = arguments_.readCommitted ? Rows::ReadCommitted : Rows::Records,
                  .latest = latest_,
                  .listsAllDamage = true,
                  .hidesDeleted =
                      std::ranges::all_of(targets_, [this](const Target& each) { return source_.hidesDeleted(each); })};
    }

    /// False after a failure, which has been told.
    bool findLatest(std::size_t number, std::size_t keysInMemory)
    {
        const std::optional<std::int64_t>& to = arguments_.to;
        const core::LatestOptions options{.until = look_.listing.times.until,
                                          .upTo = to ? std::optional(core::Offset{*to}) : std::nullopt,
                                          .stopsAtCorruption = arguments_.readCommitted,
                                          .mostKeys = core::KeyTable::kMostKeys - keysInMemory,
                                          .search = look_.listing.search};
        auto found = core::findLatestRecords(*partitions_[number], options, session_.context());
        session_.progress().pieceDone(targets_[number].logBytes());
        if (!found) {
            session_.fail(found.error());
            isRefused_ = true;
            return false;
        }

        if (found.value().unreadable) {
            session_.fail(*found.value().unreadable);
        }
        addNotesOf(number, found.value().notes);
        latest_->partitions[number] = std::move(found).value();
        return true;
    }

    void listByTime()
    {
        std::size_t keys = 0;
        for (std::size_t number = 0; arguments_.latestPerKey && number < targets_.size(); ++number) {
            if (!findLatest(number, keys)) {
                return;
            }
            keys += latest_->partitions[number].records.size();
        }

        const core::RunContext context = session_.context();
        const core::TimeOrder order(list_, query_, look_.listing.times.since);
        const core::Result<core::TimePlace> from =
            arguments_.last ? order.startOfLast(*arguments_.last, context) : core::TimePlace();

        const auto render = [this](const core::ListEntry& entry, std::string& out) { renderEntry(entry, out); };
        text_ = std::exchange(heading_, {});
        const core::Result<std::int64_t> unsearched =
            from ? order.merge(from.value(), context, render, [this](const core::MergedRow& row) { return take(row); })
                 : from.error();
        unsearched_ = unsearched ? unsearched.value() : 0;
        partitionsRead_ = targets_.size();
    }

    /// The keys of only one partition are in memory at a time.
    void listLatestByPartition()
    {
        for (std::size_t number = 0; number < targets_.size() && goesOn() && findLatest(number, 0); ++number) {
            core::LatestOfPartition& latest = latest_->partitions[number];
            text_ += std::exchange(heading_, {});
            const bool takesAll =
                query_.filter.empty() && !partitions_[number]->start && !arguments_.last && !arguments_.limit;
            if (arguments_.count && takesAll) {
                listed_.records += latest.keys;
            } else {
                listPartition(number);
            }
            latest.records = std::vector<core::LatestRecord>();
            ++partitionsRead_;
        }
    }

    void listPartition(std::size_t number)
    {
        const core::RunContext context = session_.context();
        const core::ListPlace end{number + 1};
        const core::Result<core::ListEdge> from =
            arguments_.last ? list_->findBack(query_, end, *arguments_.last, context, UINT64_MAX, number)
                            : core::ListEdge{.place = {number}};

        std::string row;
        const auto print = [&](const core::ListEntry& entry) {
            row.clear();
            renderEntry(entry, row);
            return row.empty() || take({.text = row, .partition = number});
        };
        const auto read = from ? list_->read(query_, from.value().place, end, context, print) : from;
        unsearched_ += read ? read.value().unsearched : 0;
    }

    /// The last or the latest records are found as for a listing. All others are counted on all threads.
    void listCounts(const core::CountedBy& by)
    {
        core::RecordCounter counter(*list_, by);
        if (arguments_.last || arguments_.latestPerKey) {
            counted_.emplace(counter);
            if (arguments_.order == "time") {
                listByTime();
            } else if (arguments_.latestPerKey) {
                listLatestByPartition();
            } else {
                for (std::size_t number = 0; number < targets_.size() && goesOn(); ++number) {
                    listPartition(number);
                }
            }
            counted_->finish();
            counted_.reset();
        } else if (const core::Status done = counter.countAll(query_, session_.context()); !done) {
            session_.fail(done.error());
        }
        if (session_.failed() || session_.mustEnd() || isRefused_) {
            return;
        }

        const core::RecordCounts counts = counter.counts();
        listed_.records = counts.totals.records;
        listed_.uncommitted = counts.totals.uncommitted;
        listed_.hasUnverified = counts.totals.unverified > 0;
        unsearched_ += counts.totals.unsearched;
        corruptPartitions_ = counts.totals.corruptPartitions;
        std::ranges::copy(printCounts(session_, counts, by, look_.records.payload), std::back_inserter(listed_.notes));
    }

    /// A merge calls this on several threads, but on only one for each partition.
    void renderEntry(const core::ListEntry& entry, std::string& out)
    {
        if (counted_) {
            const std::lock_guard lock(countedMutex_);
            counted_->take(entry);
        } else {
            renderers_[entry.place.partition].render(entry, out);
        }
    }

    bool goesOn() const { return left_ > 0 && !session_.mustEnd(); }

    bool take(const core::MergedRow& row)
    {
        const auto kind = static_cast<RowKind>(row.text.front());
        if (kind == RowKind::Failure) {
            std::deque<core::Error>& failures = renderers_[row.partition].failures;
            session_.fail(failures.front());
            failures.pop_front();
            return true;
        }
        if (kind == RowKind::UnlistedCorruption) {
            corruptPartitions_.insert(row.partition);
            return true;
        }
        if (RawValue* const raw = look_.listing.raw) {
            raw->take(row.text.substr(1));
            partitionOfRaw_ = row.partition;
            left_ = raw->hasSeveral() ? 0 : left_ - 1;
            return left_ > 0;
        }

        text_ += row.text.substr(1);
        listed_.records += kind != RowKind::Corruption ? 1 : 0;
        listed_.controlRecords += kind == RowKind::ControlRecord ? 1 : 0;
        listed_.uncommitted.aborted += kind == RowKind::AbortedRecord ? 1 : 0;
        listed_.uncommitted.open += kind == RowKind::OpenRecord ? 1 : 0;
        listed_.hasUnverified = listed_.hasUnverified || kind == RowKind::UnverifiedRecord;

        const std::int64_t time = row.time - row.olderByMs;
        if (row.olderByMs > 0 && time < timeAbove_) {
            markAsOlder(timeAbove_ - time);
        }
        timeAbove_ = time;

        --left_;
        if (text_.size() < core::kTextPieceBytes) {
            return left_ > 0;
        }
        session_.document().rows(text_);
        text_.clear();
        return goesOn();
    }

    void markAsOlder(std::int64_t ms)
    {
        ++olderRows_;
        mostOlderMs_ = std::max(mostOlderMs_, ms);
        if (look_.isTable() && session_.document().isText()) {
            const std::string mark = session_.say(TR("%1 older"), {core::arg::duration(ms)});
            text_.insert(text_.size() - 1, "  [" + mark + ']');
        }
    }

    void addNotesOf(std::size_t number, const std::vector<core::Text>& notes)
    {
        for (const core::Text& note : notes) {
            listed_.notes.push_back(core::sentence(TR("%1: %2"), {core::arg::name(list_->names()[number]), note}));
        }
    }

    /// The offsets of a partition that the rows stand for. --last and --limit cut off one end.
    core::OffsetSpan offsetsOfRows(std::size_t number) const
    {
        core::OffsetSpan span = spanOf(askedOffsetsOf(arguments_));
        if (arguments_.latestPerKey) { // any record could have been the latest of its key
            return {core::Offset{0}, span.to};
        }
        const std::optional<core::OffsetSpan>& passed = renderers_[number].passed;
        const bool isCutAtStart = arguments_.last && std::cmp_greater_equal(listed_.records, *arguments_.last);
        if (!passed) {
            return isCutAtStart || left_ == 0 ? core::OffsetSpan() : span;
        }
        return {isCutAtStart ? passed->from : span.from, left_ == 0 ? std::min(passed->to, span.to) : span.to};
    }

    void addClosingNotes()
    {
        std::vector<core::Text>& notes = listed_.notes;
        for (std::size_t number = 0; number < targets_.size(); ++number) {
            std::ranges::copy(renderers_[number].doubts.takeWarnings(), std::back_inserter(notes));
            const core::OffsetSpan span = offsetsOfRows(number);
            const std::optional<core::OffsetSpan>& passed = renderers_[number].passed;
            const bool endsAtRecord = passed && !span.empty() && span.to == passed->to && left_ == 0;
            source_.noteLeftOut(targets_[number], span, *partitions_[number], endsAtRecord);
            if (RawValue* const raw = look_.listing.raw) {
                raw->lookForHiddenRecords(targets_[number], /*hasRecord=*/partitionOfRaw_ == number);
            }
            if (corruptPartitions_.contains(number)) {
                notes.push_back(unsearchedCorruptionNote(targets_[number].partition));
            }
            if (arguments_.readCommitted && !arguments_.latestPerKey) {
                const auto consumer = partitions_[number]->consumerStop(session_.context()).reader;
                addNotesOf(number, consumer->notes());
                addNotesOf(number, consumer->differences(session_.context()));
            }
        }

        if (unsearched_ > 0) {
            notes.push_back(core::unsearchedValuesNote(unsearched_));
        }
        if (olderRows_ > 0 && !arguments_.count) {
            notes.push_back({{TR_N("%n records are older than the row above, by up to %1, because each "
                                   "partition keeps its offset order."),
                              "%n record is %1 older than the row above, because each partition keeps its offset "
                              "order."},
                             {core::arg::duration(mostOlderMs_)},
                             olderRows_});
        }
        if (latest_ != nullptr && latest_->keyless() > 0) {
            notes.push_back(
                {{TR_N("%n records have no key, and are left out."), "%n record has no key, and is left out."},
                 {},
                 latest_->keyless()});
        }
        if (latest_ != nullptr && partitionsRead_ == targets_.size() && !session_.failed()) {
            const bool hasAllKeys = !core::seeksKeys(look_.listing.search);
            if (hasAllKeys) {
                notes.push_back(latest_->summary());
            }
            if ((latest_->keys() > 0 || !hasAllKeys) && listed_.records == 0 && look_.listing.raw == nullptr) {
                notes.push_back(core::sentence(TR("No key's latest record matches.")));
            }
        }
    }

    Session& session_;
    ListedTargets& source_;
    const Arguments& arguments_;
    TopicLook look_;
    ListedRecords listed_;

    // These three are in the order of the list.
    std::vector<Target> targets_;
    std::vector<core::RecordList::Shared> partitions_;
    std::deque<PartitionRenderer> renderers_;

    std::shared_ptr<const core::RecordList> list_;
    core::ListQuery query_;
    std::shared_ptr<core::LatestRecords> latest_;
    bool isRefused_ = false;
    std::optional<core::RecordCounter::Share> counted_; // while it takes the entries in place of the renderers
    std::mutex countedMutex_;

    std::string heading_; // waits until there is something to list
    std::string text_;    // rows that are not written yet
    std::uint64_t left_;
    std::size_t partitionsRead_ = 0;
    std::int64_t unsearched_ = 0;
    std::set<std::size_t> corruptPartitions_; // whose corrupt data got no row
    std::optional<std::size_t> partitionOfRaw_;
    std::int64_t timeAbove_ = -1;
    std::int64_t olderRows_ = 0;
    std::int64_t mostOlderMs_ = 0;
};

} // namespace

bool listsAsTopic(const Arguments& arguments)
{
    return arguments.order == "time" || arguments.latestPerKey || arguments.countBy;
}

ListedRecords listAsTopic(Session& session, LazyCase& subject, ListedTargets& source, std::vector<Target> targets,
                          const TopicListing& listing)
{
    return TopicTable(session, source, std::move(targets), listing).run(subject);
}

} // namespace app
