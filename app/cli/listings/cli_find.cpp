#include <algorithm>

#include "app/cli/listings/cli_listings.h"
#include "app/cli/listings/cli_search.h"
#include "app/cli/listings/listed_targets.h"
#include "app/cli/session/cli_account.h"
#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/broker/fetch/transaction_effects.h"
#include "core/diagnosis/check_case/lookup_after_start.h"
#include "core/format/inner_message.h"
#include "core/report/analyses/answers.h"
#include "core/report/analyses/withheld_lookup.h"
#include "core/report/listings/find_rows.h"
#include "core/report/listings/record_rows.h"
#include "core/storage/segment/txn_outcomes.h"

namespace app {

namespace {

struct LookupWanted {
    std::optional<core::Offset> offset = {};
    std::optional<core::TimestampMs> timestamp = {};
};
using Wanted = std::variant<LookupWanted, core::BatchFilter>;

/// What the options ask for; nothing after a usage failure.
std::optional<Wanted> wantedOf(Session& session, LazyCase& subject)
{
    const Arguments& arguments = session.arguments();
    const int given = (arguments.offset ? 1 : 0) + (arguments.timestamp.empty() ? 0 : 1) + (arguments.key ? 1 : 0) +
                      (arguments.bytes.empty() ? 0 : 1) + (arguments.producer ? 1 : 0) + (arguments.filter ? 1 : 0);
    if (given != 1) {
        session.failUsage(
            TR("find expects exactly one of --offset, --timestamp, --key, --bytes, --producer and --filter"));
        return std::nullopt;
    }
    if (arguments.readCommitted && (arguments.offset || !arguments.timestamp.empty())) {
        session.failUsage(TR("--read-committed works with --key, --bytes, --producer and --filter"));
        return std::nullopt;
    }
    if (!arguments.offset && arguments.timestamp.empty()) {
        return searchFilterOf(session, subject);
    }
    LookupWanted lookup;
    if (arguments.offset) {
        lookup.offset = core::Offset{*arguments.offset};
    } else {
        lookup.timestamp = readTimeOption(session, "--timestamp", arguments.timestamp);
    }
    return (lookup.offset || lookup.timestamp) && subject.readSchemaFiles() ? std::optional<Wanted>(lookup)
                                                                            : std::nullopt;
}

/// The first hit of all, which is the answer; hits as rows where more than one may come.
class FindRun {
public:
    FindRun(Session& session, Wanted wanted, LazyCase& subject)
        : session_(session)
        , document_(session.document())
        , wanted_(std::move(wanted))
        , case_(subject)
        , targets_(session, subject)
        , format_(session.rowFormat(core::placeColumns()))
        , left_(std::max<std::uint64_t>(1, session.arguments().limit.value_or(1)))
    {
    }

    void run()
    {
        document_.beginRows("rows");
        const auto findInTarget = [this](const Target& target) { return find(target); };
        // A lookup tells what the broker of each replica answers.
        if (std::holds_alternative<LookupWanted>(wanted_)) {
            forEachTarget(session_, true, findInTarget);
        } else {
            targets_.forEach(findInTarget);
            std::ranges::copy(targets_.notes(), std::back_inserter(unsearched_));
        }
        document_.endRows();
        if (const auto* const filter = std::get_if<core::BatchFilter>(&wanted_); filter != nullptr && !answer_) {
            suggestOtherReading(session_, case_, *filter);
        }
        writeAnswer();
        if (marked_) {
            session_.note(core::unverifiedRecordsWarning());
        }
    }

private:
    bool find(const Target& target)
    {
        schemas_ = case_.schemasOf(target.partition);
        core::PartitionDir partition = target.partition;
        partition.segments = target.segments;
        if (const auto* lookup = std::get_if<LookupWanted>(&wanted_)) {
            lookUp(target, partition, *lookup);
        } else {
            search(target);
        }
        session_.progress().pieceDone(target.logBytes());
        // Every partition has an answer of its own to an offset or a time.
        return std::holds_alternative<LookupWanted>(wanted_) ? !session_.mustEnd() : left_ > 0 && !session_.mustEnd();
    }

    void lookUp(const Target& target, const core::PartitionDir& partition, const LookupWanted& wanted)
    {
        const auto lookUpIn = [&](const core::PartitionDir& files, const core::LookupOptions& options) {
            return wanted.offset ? core::findOffset(files, *wanted.offset, session_.context(), options)
                                 : core::findTimestamp(files, *wanted.timestamp, session_.context(), options);
        };
        const core::FetchRules rules = core::fetchRulesOf(case_.settingsOf(target.partition).release);
        const core::Result<core::LookupResult> found = lookUpIn(partition, {.rules = rules});
        if (!found) {
            session_.fail(found.error());
            return;
        }
        const core::LookupResult& result = found.value();
        if (result.truth) {
            addLookedUp(target, *result.truth);
        }
        const std::size_t notes = unsearched_.size();
        noteRemoteOffsets(target, wanted, result);
        if (wanted.offset && unsearched_.size() == notes && (!result.truth || result.truth->offset != wanted.offset)) {
            if (core::Text fate = fateOfOffset(session_, case_, target, *wanted.offset); !fate.empty()) {
                unsearched_.push_back(std::move(fate));
            }
        }
        noteUnverifiedRecord(partition, wanted, result);
        if (result.truth && result.truth == result.broker && result.truth->batch.isTransactional()) {
            noteWrongTxnIndex(target.partition, result.truth->offset, rules);
        }

        std::optional<core::LookupResult> afterStart;
        const auto again = [&](const core::PartitionDir& files) {
            core::Result<core::LookupResult> later = lookUpIn(files, {.withTruth = false, .rules = rules});
            if (later) {
                afterStart = later.value();
            }
            return later;
        };
        const core::Text change =
            core::lookupAfterStart(case_.get(), target.partition, result, again, session_.context());
        if (!change.empty()) {
            unsearched_.push_back(change);
        }

        // A stopped broker answers nobody before its startup has changed the files.
        core::LookupResult answered = result;
        if (afterStart && !change.empty()) {
            answered.broker = afterStart->broker;
            answered.fails = afterStart->fails;
        }
        if (wanted.timestamp) {
            applyHighWatermark(target.partition, answered);
        }
        if (!lookup_) {
            lookup_ = std::move(answered);
        }

        if (!document_.isText()) {
            return;
        }
        core::Sheet sheet = core::lookupAnswer({.partition = std::make_shared<core::PartitionDir>(partition),
                                                .offset = wanted.offset,
                                                .time = wanted.timestamp},
                                               result);
        sheet.subject = target.heading();
        if (!session_.arguments().explain) {
            sheet.tables.clear();
        }
        if (session_.arguments().explain || result.indexWrong || sheet.tone >= core::SheetTone::Degraded) {
            session_.print(sheet);
            document_.line();
        }
    }

    void applyHighWatermark(const core::PartitionDir& partition, core::LookupResult& result)
    {
        const core::ClusterState* const cluster = case_.get().brokerOf(partition).cluster.get();
        if (const std::optional<core::WithheldLookup> withheld = core::withheldLookup(partition, cluster, result)) {
            unsearched_.push_back(withheld->note);
            if (withheld->isCertain) {
                result.broker.reset();
            }
        }
    }

    void noteUnverifiedRecord(const core::PartitionDir& partition, const LookupWanted& wanted,
                              const core::LookupResult& result)
    {
        const auto isWanted = [&](const core::Record& record) {
            const bool precedesAnswer = !result.truth || record.offset < result.truth->offset;
            return precedesAnswer &&
                   (wanted.offset ? record.offset == *wanted.offset : record.timestamp >= *wanted.timestamp);
        };
        if (const auto offset = unverifiedRecordMissedBy(session_, partition, result, isWanted)) {
            unsearched_.push_back(
                core::sentence(TR("The corrupt data still has an unverified record at offset %1. To see "
                                  "it, run seglens records with --offset %1."),
                               {core::arg::words(std::to_string(offset->value))}));
        }
    }

    void noteWrongTxnIndex(const core::PartitionDir& partition, core::Offset offset, const core::FetchRules& rules)
    {
        core::ServedLog log(partition, {.start = offset, .end = {INT64_MAX}}, rules, session_.context());
        const auto read = core::readAsCommitted(log, {.from = offset, .to = offset + 1});
        if (read && read->effects.first(core::FetchEffect::Kind::ShowsAborted) != nullptr) {
            unsearched_.push_back(core::sentence(
                TR("With these transaction indexes, a read_committed consumer gets this aborted record.")));
        } else if (read && read->effects.first(core::FetchEffect::Kind::HidesCommitted) != nullptr) {
            unsearched_.push_back(core::sentence(
                TR("With these transaction indexes, a read_committed consumer misses this committed record.")));
        }
    }

    void noteRemoteOffsets(const Target& target, const LookupWanted& wanted, const core::LookupResult& result)
    {
        const core::Offset local =
            target.partition.segments.empty() ? core::Offset{} : target.partition.segments.front().base;
        const core::Offset start = target.partition.logStartCheckpoint.value_or(core::Offset{0});
        const bool reaches = wanted.offset ? *wanted.offset < local : result.truth && result.truth->offset == local;
        if (reaches && start < local && core::isTiered(case_.settingsOf(target.partition))) {
            unsearched_.push_back(
                core::sentence(TR("Offsets %1 to %2 of %3 exist only in tiered storage, which the "
                                  "broker also searches. This result covers only the local segments."),
                               {start, core::arg::offset(local.value - 1), core::arg::path(target.partition.dir)}));
        }
    }

    void search(const Target& target)
    {
        core::OffsetSpan searched = core::kAllOffsets;
        std::optional<std::pair<core::Offset, core::FilePos>> lastBatch;
        const auto take = [&](const core::SearchHit& hit) {
            const std::pair batch(hit.place.segment, hit.place.batch.pos);
            const bool isInSameBatch = std::exchange(lastBatch, batch) == batch;
            // --producer asks for batches.
            if (hit.damage == nullptr && !(isInSameBatch && session_.arguments().producer)) {
                addHit(target, hit.place, hit.record, hit.crcValid);
                searched.to = --left_ == 0 ? hit.place.offset : searched.to;
            }
            return left_ > 0 && !session_.mustEnd();
        };
        const auto listed = listedPartitionOf(target, rowDecoderOf(session_, case_, target));
        const std::vector<core::Text> notes = searchIn(session_, target, *listed, std::get<core::BatchFilter>(wanted_),
                                                       {.hidesDeleted = targets_.hidesDeleted(target)}, take);
        unsearched_.insert(unsearched_.end(), notes.begin(), notes.end());
        targets_.noteLeftOut(target, searched, *listed);
    }

    void addLookedUp(const Target& target, core::RecordPlace place)
    {
        place.transaction = core::TxnOutcomes(target.partition).of(place.segment, place.batch, session_.context());
        const core::Segment* const segment = target.partition.segment(place.segment);
        const auto log = segment != nullptr ? core::openFile(target.partition, segment->log.name) : core::Error{};
        const bool whole = log && place.batch.end() <= log.value().size();
        const bool crcValid = !whole || core::checkedBatchRow(log.value().bytes(), place.batch).crcValid;
        bool added = false;
        const bool showsPayload = !session_.arguments().payload.empty();
        if (place.isRecord && whole && (showsPayload || core::isWrapper(place.batch))) {
            core::BatchDecoder decoder;
            decoder.decode(log.value().bytes(), place.batch, [&](const core::Record& record) {
                added = record.offset == place.offset;
                if (added) {
                    const bool isIntact = crcValid && !core::failsInnerCrc(place.batch, decoder.stream(), record);
                    addHit(target, place, showsPayload ? &record : nullptr, isIntact);
                }
                return !added;
            });
        }
        if (!added) {
            addHit(target, place, nullptr, crcValid);
        }
    }

    void addHit(const Target& target, const core::RecordPlace& place, const core::Record* record, bool crcValid)
    {
        const core::RowOrigin origin = target.origin(place.segment);
        if (!answer_) {
            answer_ = place;
        }
        core::Row row = format_.newRow();
        core::fillPlaceRow(row, origin, place, record, payloadForm(session_.arguments()), schemas_);
        if (!crcValid) {
            core::markCrcMismatch(row);
            marked_ = true;
        }
        if (session_.arguments().includeDeleted && place.offset < core::provenLogStart(target.partition)) {
            unsearched_.push_back(
                core::sentence(TR("The record at offset %1 of %2 is deleted: it lies below the log start offset."),
                               {place.offset, core::arg::path(target.partition.dir)}));
        }
        if (!document_.isText()) {
            write(row);
            return;
        }
        format_.fit(row);
        held_.push_back(std::move(row));
        if (const core::Text control = core::controlText(place); !control.empty()) {
            notes_.push_back(session_.say(control));
        }
    }

    void write(const core::Row& row)
    {
        std::string text;
        format_.append(text, row);
        document_.rows(text);
    }

    void writeAnswer()
    {
        if (document_.isText()) {
            if (answer_) {
                std::string heading;
                format_.appendHeading(heading);
                document_.rows(heading);
                std::ranges::for_each(held_, [this](const core::Row& row) { write(row); });
                for (const std::string& note : notes_) {
                    document_.line(note);
                }
                if (std::holds_alternative<core::BatchFilter>(wanted_) && session_.arguments().payload.empty()) {
                    session_.print(TR("Add --payload text to see the keys and values."), {}, core::Tone::Dim);
                }
                if (left_ == 0 && !session_.arguments().limit) {
                    session_.print(TR("The search stopped at the first match. --limit N lists more."), {},
                                   core::Tone::Dim);
                }
            } else if (!session_.failed()) {
                session_.print(TR("not found"));
            }
            for (const core::Text& note : unsearched_) {
                session_.print(note, core::Tone::Warning);
            }
            return;
        }
        document_.members([this](core::JsonWriter& json) { writeMembers(json); });
    }

    void writeMembers(core::JsonWriter& json)
    {
        const bool known = answer_ || !session_.failed();
        json.member("found", known ? std::optional(answer_.has_value()) : std::nullopt);
        if (answer_) {
            core::writePlace(json, *answer_);
        } else {
            core::writeNoPlace(json);
        }
        if (lookup_ || !unsearched_.empty()) {
            json.key("notes").beginArray();
            for (const core::Text& note : unsearched_) {
                json.value(core::english(note));
            }
            json.endArray();
        }
        if (lookup_) {
            json.member("indexWrong", lookup_->indexWrong);
            json.member("brokerFails", lookup_->fails);
            json.member("brokerOffset", lookup_->broker && lookup_->broker->isRecord
                                            ? std::optional(lookup_->broker->offset.value)
                                            : std::nullopt);
            json.key("steps");
            core::writeSteps(json, lookup_->steps, session_.arguments().explain);
        }
    }

    Session& session_;
    core::DocumentWriter& document_;
    Wanted wanted_;
    LazyCase& case_;
    ListedTargets targets_;
    core::SchemaDecoder schemas_;
    std::vector<core::Text> unsearched_; // notes on tiered storage, corrupt data and open transactions
    core::RowFormat format_;
    std::vector<core::Row> held_; // until the widths of the columns are known
    std::uint64_t left_;
    bool marked_ = false; // a hit is in corrupt data
    std::optional<core::RecordPlace> answer_;
    std::vector<std::string> notes_;           // below the rows
    std::optional<core::LookupResult> lookup_; // of the first partition
};

} // namespace

void runFind(Session& session)
{
    const std::optional<core::Settings> settings = settingsOf(session);
    if (!settings) {
        return;
    }
    LazyCase subject(session, {.settings = *settings});
    if (const std::optional<Wanted> wanted = wantedOf(session, subject)) {
        FindRun(session, *wanted, subject).run();
    }
}

} // namespace app
