#include <algorithm>

#include "core/report/sheets/answers.h"
#include "core/report/sheets/lookup_replay.h"
#include "core/segment/txn_outcomes.h"

namespace core {

namespace {

constexpr std::size_t kStepRows = 5;

bool isSearch(const LookupStep& step)
{
    return step.kind == LookupStep::Kind::TimeIndex || step.kind == LookupStep::Kind::OffsetIndex;
}

SheetPlace entryPlace(const LookupStep& step, std::size_t slot)
{
    const std::size_t bytes = step.kind == LookupStep::Kind::TimeIndex ? kTimeEntryBytes : kOffsetEntryBytes;
    return {{}, step.segment, step.file, slot * bytes, bytes};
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
        if (found && found->isRecord &&
            (differs || query_.time || (found->offset == query_.offset && !found->control))) {
            sheet_.answer = {sentence(
                CORE_TEXT("core", "The broker finds offset %1 in segment %2, in the batch at position %3."),
                {cell::offset(found->offset), cell::offset(found->segment), arg::byte(found->batch.pos.value)})};
        } else {
            sheet_.answer = {result_.steps[result_.steps.size() - (differs ? 2 : 1)].text};
        }
        if (differs) {
            sheet_.answer.push_back(result_.steps.back().text);
            sheet_.tone = query_.time || query_.offset >= partition_.logStart() ? SheetTone::Wrong : SheetTone::Info;
        } else if (found && (!found->isRecord || !hasValidCrc(*found))) {
            sheet_.answer.push_back(sentence(CORE_TEXT("core", "This batch is corrupt, so consumers fail on it.")));
            sheet_.tone = SheetTone::Loss;
        } else if (verified) {
            sheet_.answer.push_back(
                sentence(CORE_TEXT("core", "Reading the log without its indexes gives the same result.")));
            sheet_.tone = found ? SheetTone::Ok : SheetTone::Info;
        } else {
            sheet_.answer.push_back(sentence(CORE_TEXT("core", "Not yet verified by a scan.")));
        }
    }

    bool hasValidCrc(const RecordPlace& place) const
    {
        const BatchHeader& batch = place.batch;
        const Result<FileContent> log = openFile(partition_, partition_.segment(place.segment)->log.name);
        return log && batch.end() <= log.value().size() &&
               computeBatchCrc(log.value().bytes(static_cast<std::uint64_t>(batch.pos.value), batch.size),
                               batch.magic) == batch.crc;
    }

    /// The slots of a Segment step are the segments that the broker skips. The step counts them, so the last few
    /// suffice.
    void addComparisons(SheetTable& search, const LookupStep& step) const
    {
        const bool segments = step.kind == LookupStep::Kind::Segment;
        const bool byOffset = step.kind == LookupStep::Kind::OffsetIndex;
        for (const LookupStep::Slot& slot :
             std::span(step.slots).last(std::min(step.slots.size(), segments ? kStepRows : SIZE_MAX))) {
            const Segment* const segment = segments ? partition_.segment(Offset{slot.value}) : nullptr;
            search.add({.cells = {arg::path(segments ? segment->log.name : step.file),
                                  segments ? SheetCell() : cell::count(slot.slot),
                                  byOffset ? arg::offset(slot.key) : arg::time(slot.key),
                                  sentence(slot.less ? CORE_TEXT("core", "below the target")
                                                     : CORE_TEXT("core", "at or above the target")),
                                  byOffset ? sentence(CORE_TEXT("core", "position %1"), {arg::byte(slot.value)})
                                           : sentence(CORE_TEXT("core", "offset %1"), {arg::offset(slot.value)})},
                        .place = segments ? cell::placeOf(*segment) : entryPlace(step, slot.slot),
                        .marked = !segments && slot.slot == step.taken});
        }
    }

    void addSteps()
    {
        SheetTable steps{
            "steps", CORE_TEXT("core", "Steps"), {CORE_TEXT("core", "Step"), CORE_TEXT("core", "Description")}};
        SheetTable search{"search",
                          CORE_TEXT("core", "Binary search"),
                          {CORE_TEXT("core", "File"), CORE_TEXT("core", "Entry"), CORE_TEXT("core", "Compared value"),
                           CORE_TEXT("core", "Result"), CORE_TEXT("core", "Points to")}};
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
    return sentence(slot.less ? CORE_TEXT("core", "Binary search, step %1: entry %2 has %3, which is below the target. "
                                                  "That rules out all earlier entries.")
                              : CORE_TEXT("core", "Binary search, step %1: entry %2 has %3, which is at or above the "
                                                  "target. That rules out all later entries."),
                    {cell::count(number + 1), cell::count(slot.slot),
                     step.kind == LookupStep::Kind::TimeIndex ? arg::time(slot.key) : arg::offset(slot.key)});
}

/// In the segment of the record, the time index is at fault if it leads past the record, and else the offset index.
bool misleads(const LookupResult& result, const LookupStep& step)
{
    const auto taken = std::ranges::find(step.slots, step.taken, &LookupStep::Slot::slot);
    return result.indexWrong && result.truth && step.segment == result.truth->segment &&
           (step.kind == LookupStep::Kind::OffsetIndex ||
            (taken != step.slots.end() && taken->value > result.truth->offset.value));
}

std::vector<LookupFrame> framesOf(const LookupResult& result)
{
    std::vector<LookupFrame> frames;
    std::optional<std::size_t> search;
    std::optional<std::size_t> misleading;
    for (std::size_t number = 0; number < result.steps.size(); ++number) {
        const LookupStep& step = result.steps[number];
        if (isSearch(step)) {
            search = number;
            misleading = !misleading && misleads(result, step) ? search : misleading;
            for (std::size_t comparison = 0; comparison < step.slots.size(); ++comparison) {
                frames.push_back({comparisonText(step, comparison), number, search, comparison});
            }
        }
        const bool isTruth = step.kind == LookupStep::Kind::Truth;
        frames.push_back({step.text, number,
                          step.kind == LookupStep::Kind::Segment ? std::nullopt
                          : isTruth && misleading                ? misleading
                                                                 : search});
    }
    frames.push_back({{}, result.steps.size() - 1, misleading ? misleading : search});
    return frames;
}

} // namespace

Sheet lookupAnswer(const SheetQuery& query, const LookupResult& result)
{
    return LookupSheet(query, result).build(true);
}

Result<LookupReplay> replayLookup(const SheetQuery& query, bool verify, const RunContext& context)
{
    Result<LookupResult> found = query.time
                                     ? findTimestamp(*query.partition, *query.time, context, {verify})
                                     : findOffset(*query.partition, query.offset.value_or(Offset{}), context, {verify});
    if (!found) {
        return found.error();
    }
    LookupReplay replay{std::move(found).value()};
    const Sheet sheet = LookupSheet(query, replay.result).build(verify);
    replay.frames = framesOf(replay.result);
    replay.answer = sheet.answer;
    replay.tone = sheet.tone;
    if (const std::optional<RecordPlace>& place = replay.result.truth; place && !place->control) {
        replay.outcome = TxnOutcomes(*query.partition).of(place->segment, place->batch, context);
    }
    if (replay.outcome > TxnOutcome::Committed) {
        const char* const caveat =
            replay.outcome == TxnOutcome::Aborted
                ? CORE_TEXT("core", "Its transaction was aborted, so read_committed consumers skip it.")
            : replay.outcome == TxnOutcome::Open
                ? CORE_TEXT("core", "Its transaction is still open, so read_committed consumers wait.")
                : CORE_TEXT("core", "Whether its transaction was committed is unknown.");
        replay.answer.insert(replay.answer.begin() + 1, sentence(caveat));
        replay.tone = replay.tone == SheetTone::Ok ? SheetTone::Info : replay.tone;
    }
    return replay;
}

} // namespace core
