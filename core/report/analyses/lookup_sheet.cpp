// Words a lookup of an offset or a timestamp (core/storage/segment/lookup.h): as a sheet with the answer, the broker's
// steps and the comparisons of its binary searches, and as frames for the window to play.
//
// A LookupResult has what the broker would find and, once verified, the truth that a scan without indexes finds. If
// the two differ, its last step is the truth, and the step before it is the broker's answer.

#include <algorithm>

#include "core/broker/fetch/consumer.h"
#include "core/report/analyses/answers.h"
#include "core/report/analyses/lookup_replay.h"
#include "core/report/analyses/withheld_lookup.h"
#include "core/storage/segment/txn_outcomes.h"

namespace core {

namespace {

constexpr std::size_t kMostSkippedSegments = 5; // rows

bool isSearch(const LookupStep& step)
{
    return step.kind == LookupStep::Kind::TimeIndex || step.kind == LookupStep::Kind::OffsetIndex;
}

SheetPlace entryPlace(const LookupStep& step, std::size_t slot)
{
    const std::size_t bytes = step.kind == LookupStep::Kind::TimeIndex ? kTimeEntryBytes : kOffsetEntryBytes;
    return {{}, step.segment, step.file, slot * bytes, bytes};
}

Text comparisonResult(const LookupStep::Slot& slot)
{
    return sentence(slot.less ? TR("below the target") : TR("at or above the target"));
}

/// An entry of the offset index maps an offset to a position, and one of the time index a timestamp to an offset.
SheetRow comparedEntryRow(const LookupStep& step, const LookupStep::Slot& slot)
{
    const bool byOffset = step.kind == LookupStep::Kind::OffsetIndex;
    const TextArg key = byOffset ? arg::offset(slot.key) : arg::time(slot.key);
    const Text target = byOffset ? sentence(TR("position %1"), {arg::byte(slot.value)})
                                 : sentence(TR("offset %1"), {arg::offset(slot.value)});
    return {.cells = {arg::path(step.file), cell::count(slot.slot), key, comparisonResult(slot), target},
            .place = entryPlace(step, slot.slot),
            .marked = slot.slot == step.taken};
}

class LookupSheet {
public:
    LookupSheet(const SheetQuery& query, const LookupResult& result)
        : query_(query)
        , partition_(*query.partition)
        , result_(result)
    {
    }

    Sheet build(bool verified)
    {
        answer(verified);
        addSteps();
        return std::move(sheet_);
    }

private:
    void answer(bool verified)
    {
        const bool differs = verified && result_.truth != result_.broker;
        const std::optional<RecordPlace>& found = result_.broker;
        // A fetch of a compacted offset or of a marker has a step that explains it, which then is the answer.
        if (found && found->isRecord &&
            (differs || query_.time || (found->offset == query_.offset && !found->control))) {
            sheet_.answer = {sentence(TR("The broker finds offset %1 in segment %2, in the batch at position %3."),
                                      {found->offset, found->segment, found->batch.pos})};
        } else {
            sheet_.answer = {result_.steps[result_.steps.size() - (differs ? 2 : 1)].text};
        }

        // `isRecord` is false if the lookup has reached a batch whose records cannot be decoded.
        const bool isRefused = found && (!found->isRecord || !isAcceptedByConsumers(*found));
        if (isRefused && (found->isRecord || !differs)) {
            sheet_.answer.push_back(sentence(TR("This batch is corrupt, so consumers fail on it.")));
        }

        if (query_.time && found && !isRefused && !differs) {
            sheet_.answer.push_back(timestampSentence(*found));
        }

        if (differs) {
            sheet_.answer.push_back(result_.steps.back().text);
            // Below the log start offset, the broker is right not to find a record that is still on disk.
            sheet_.tone = query_.time || query_.offset >= partition_.logStart() ? SheetTone::Wrong : SheetTone::Info;
        } else if (result_.fails && !found) {
            sheet_.tone = SheetTone::Wrong;
        } else if (isRefused) {
            sheet_.tone = SheetTone::Loss;
        } else if (verified) {
            sheet_.answer.push_back(sentence(TR("Reading the log without its indexes gives the same result.")));
            sheet_.tone = found ? SheetTone::Ok : SheetTone::Info;
        } else {
            sheet_.answer.push_back(sentence(TR("Not yet verified by a scan.")));
        }
    }

    Text timestampSentence(const RecordPlace& place) const
    {
        return sentence(isFollowedByOlderBatch(place)
                            ? TR("The record is dated %1, ahead of later records. A lookup stops at the "
                                 "first record that reaches the time, so it lands early.")
                            : TR("The record is dated %1."),
                        {place.timestamp});
    }

    /// Whether a batch soon after the record lies wholly before the time that was asked for.
    bool isFollowedByOlderBatch(const RecordPlace& place) const
    {
        constexpr int kMostBatches = 100;
        constexpr std::int64_t kJitterMs = 1000; // producers interleave by this much on any healthy topic
        const Result<FileContent> log = openFile(partition_, partition_.segment(place.segment)->log.name);
        std::optional<BatchHeader> batch = place.batch;
        for (int count = 0; log && batch && count < kMostBatches; ++count) {
            const TimestampMs time = batch->maxTimestamp;
            if (!batch->isControl() && time.value >= 0 && time < query_.time && place.timestamp - time > kJitterMs) {
                return true;
            }
            batch = batchAt(log.value().bytes(), batch->end());
        }
        return false;
    }

    bool isAcceptedByConsumers(const RecordPlace& place) const
    {
        const BatchHeader& batch = place.batch;
        const Result<FileContent> log = openFile(partition_, partition_.segment(place.segment)->log.name);
        return log &&
               receptionAt(log.value().bytes(), static_cast<std::uint64_t>(batch.pos.value)) == Reception::Accepted;
    }

    SheetRow skippedSegmentRow(const LookupStep::Slot& slot) const
    {
        const Segment& segment = *partition_.segment(Offset{slot.value});
        return {.cells = {arg::path(segment.log.name), SheetCell(), arg::time(slot.key), comparisonResult(slot),
                          sentence(TR("offset %1"), {arg::offset(slot.value)})},
                .place = cell::placeOf(segment)};
    }

    /// The slots of a Segment step are the segments that the broker skips. The step counts them, so the last few
    /// suffice.
    void addComparisons(SheetTable& search, const LookupStep& step) const
    {
        if (step.kind == LookupStep::Kind::Segment) {
            for (const LookupStep::Slot& slot :
                 std::span(step.slots).last(std::min(step.slots.size(), kMostSkippedSegments))) {
                search.add(skippedSegmentRow(slot));
            }
            return;
        }
        for (const LookupStep::Slot& slot : step.slots) {
            search.add(comparedEntryRow(step, slot));
        }
    }

    void addSteps()
    {
        SheetTable steps{"steps", TR("Steps"), {TR("Step"), TR("Description")}};
        SheetTable search{"search",
                          TR("Binary search"),
                          {TR("File"), TR("Entry"), TR("Compared value"), TR("Result"), TR("Points to")}};
        for (const LookupStep& step : result_.steps) {
            SheetRow row{.cells = {cell::count(steps.rows.size() + 1), step.text}, .details = {step.text}};
            if (isSearch(step)) {
                row.place = step.taken ? std::optional(entryPlace(step, *step.taken)) : std::nullopt;
            } else if (step.segment) {
                row.place = cell::placeOf(*partition_.segment(*step.segment));
                row.place->pos = step.pos.value_or(0);
            }
            steps.add(std::move(row));
            addComparisons(search, step);
        }
        sheet_.tables.push_back(std::move(steps));
        sheet_.tables.push_back(std::move(search));
    }

    const SheetQuery& query_;
    const PartitionDir& partition_;
    const LookupResult& result_;
    Sheet sheet_;
};

Text comparisonText(const LookupStep& step, std::size_t number)
{
    const LookupStep::Slot& slot = step.slots[number];
    const TextArg key = step.kind == LookupStep::Kind::TimeIndex ? arg::time(slot.key) : arg::offset(slot.key);
    return sentence(slot.less ? TR("Binary search, step %1: entry %2 has %3, which is below the target. "
                                   "That rules out all earlier entries.")
                              : TR("Binary search, step %1: entry %2 has %3, which is at or above the "
                                   "target. That rules out all later entries."),
                    {cell::count(number + 1), cell::count(slot.slot), key});
}

/// In the segment of the record, the time index is at fault if it leads past the record, and else the offset index.
bool misleads(const LookupResult& result, const LookupStep& step)
{
    // `step.taken` is the slot that the search chose. The `value` of a time index entry is its offset.
    const auto taken = std::ranges::find(step.slots, step.taken, &LookupStep::Slot::slot);
    return result.indexWrong && result.truth && step.segment == result.truth->segment &&
           (step.kind == LookupStep::Kind::OffsetIndex ||
            (taken != step.slots.end() && taken->value > result.truth->offset.value));
}

/// A frame for each comparison and each step, and a last one for the answer.
std::vector<LookupFrame> framesOf(const LookupResult& result)
{
    std::vector<LookupFrame> frames;
    std::optional<std::size_t> search;     // the latest step that searched an index
    std::optional<std::size_t> misleading; // the first step whose index led the broker astray
    for (std::size_t number = 0; number < result.steps.size(); ++number) {
        const LookupStep& step = result.steps[number];
        if (isSearch(step)) {
            search = number;
            if (!misleading && misleads(result, step)) {
                misleading = number;
            }
            for (std::size_t comparison = 0; comparison < step.slots.size(); ++comparison) {
                frames.push_back({comparisonText(step, comparison), number, search, comparison});
            }
        }

        // A step shows the index that was searched last. The choice of a segment shows none, and the truth shows the
        // index that is at fault.
        std::optional<std::size_t> shown = search;
        if (step.kind == LookupStep::Kind::Segment) {
            shown.reset();
        } else if (step.kind == LookupStep::Kind::Truth && misleading) {
            shown = misleading;
        }
        frames.push_back({step.text, number, shown});
    }
    frames.push_back({{}, result.steps.size() - 1, misleading ? misleading : search});
    return frames;
}

/// What keeps a read_committed consumer from a record that was found; null if nothing does.
const char* transactionCaveat(TxnOutcome outcome)
{
    switch (outcome) {
    case TxnOutcome::Aborted:
        return TR("The record's transaction was aborted, so read_committed consumers should skip the record.");
    case TxnOutcome::Open:
        return TR("The record's transaction is still open, so read_committed consumers wait.");
    case TxnOutcome::Unknown:
        return TR("It is unknown whether the record's transaction was committed.");
    case TxnOutcome::None:
    case TxnOutcome::Committed:
        break;
    }
    return nullptr;
}

} // namespace

Sheet lookupAnswer(const SheetQuery& query, const LookupResult& result)
{
    return LookupSheet(query, result).build(true);
}

Result<LookupReplay> replayLookup(const SheetQuery& query, bool verify, const RunContext& context)
{
    const LookupOptions options{.withTruth = verify, .rules = fetchRulesOf(query.settings.release)};
    ASSIGN_OR_RETURN(LookupResult found,
                     query.time ? findTimestamp(*query.partition, *query.time, context, options)
                                : findOffset(*query.partition, query.offset.value_or(Offset{}), context, options));

    LookupReplay replay{std::move(found)};
    const Sheet sheet = LookupSheet(query, replay.result).build(verify);
    replay.frames = framesOf(replay.result);
    replay.answer = sheet.answer;
    replay.tone = sheet.tone;

    // `truth` is set only by a verified lookup. A marker gets no caveat, since consumers never receive it.
    if (const std::optional<RecordPlace>& place = replay.result.truth; place && !place->control) {
        replay.outcome = TxnOutcomes(*query.partition).of(place->segment, place->batch, context);
    }
    const auto addCaveat = [&replay](const Text& caveat) {
        replay.answer.insert(replay.answer.begin() + 1, caveat);
        replay.tone = replay.tone == SheetTone::Ok ? SheetTone::Info : replay.tone;
    };
    if (const char* const caveat = transactionCaveat(replay.outcome)) {
        addCaveat(sentence(caveat));
    }
    if (const auto withheld = withheldLookup(*query.partition, query.cluster.get(), replay.result);
        withheld && query.time) {
        addCaveat(withheld->note);
    }
    return replay;
}

} // namespace core
