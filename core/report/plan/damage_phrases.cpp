// A DamagedRecords is a range of offsets of one partition with a state, such as corrupt or missing. The records
// themselves cannot be counted, so the phrases count offsets, and say "up to" or "at most" unless each offset was a
// record (`onlyRecords`). Their times are those of the intact records around the range.
//
// A Text is a sentence that is translated later. Its form with %n is {{plural, singular}, arguments, n}.

#include "core/report/plan/damage_phrases.h"

#include <algorithm>
#include <array>

#include "core/base/minute_text.h"
#include "core/base/shown_zone.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

/// Nothing unless both times are known, and on one day.
std::optional<std::string> onlyDateOf(const DamagedRecords& range)
{
    const std::optional<DateAndMinute> from = dateAndMinuteOf(range.writtenAfter, Rounding::Down);
    const std::optional<DateAndMinute> to = dateAndMinuteOf(range.writtenBefore, Rounding::Up);
    return from && to && from->isOnDayOf(*to) ? std::optional(english(from->date)) : std::nullopt;
}

/// The words for the records that are in one state.
struct RecordsInState {
    OffsetState state;
    Sentence words;
    bool isUndecodable = false;
};
constexpr auto kRecordsInState = std::to_array<RecordsInState>({
    {OffsetState::Readable, {TR_N("%n intact records"), "%n intact record"}},
    {OffsetState::Readable, {TR_N("%n undecodable records"), "%n undecodable record"}, true},
    {OffsetState::Corrupt, {TR_N("%n corrupt records"), "%n corrupt record"}},
    {OffsetState::Missing, {TR_N("%n missing records"), "%n missing record"}},
});

} // namespace

RecordCount countOf(std::span<const DamagedRecords> ranges)
{
    RecordCount count;
    for (const DamagedRecords& range : ranges) {
        count += RecordCount::ofOffsets(range.size(), range.onlyRecords);
    }
    return count;
}

Text recordsOrOffsetsPhrase(RecordCount count)
{
    if (count.isExact()) {
        return recordsPhrase(count);
    }
    return Text{{TR_N("the records at %n offsets"), "the record at %n offset"}, {}, count.count()};
}

Text atMostUnlessExact(Text phrase, RecordCount count)
{
    if (count.isExact()) {
        return phrase;
    }
    return sentence(TR("at most %1"), {phrase});
}

Text recordsByStatePhrase(std::span<const DamagedRecords> ranges)
{
    std::vector<Text> phrases;
    std::vector<DamagedRecords> unnamed(ranges.begin(), ranges.end());
    for (const RecordsInState& kind : kRecordsInState) {
        const auto isOfKind = [&kind](const DamagedRecords& range) {
            return range.state == kind.state && range.isUndecodable == kind.isUndecodable;
        };
        std::vector<DamagedRecords> ofKind;
        std::ranges::copy_if(unnamed, std::back_inserter(ofKind), isOfKind);
        std::erase_if(unnamed, isOfKind);

        if (!ofKind.empty()) {
            const RecordCount count = countOf(ofKind);
            phrases.push_back(atMostUnlessExact({kind.words, {}, count.count()}, count));
        }
    }
    // Ranges in a state that has no words of its own are counted as plain "records".
    if (!unnamed.empty()) {
        phrases.push_back(recordsPhrase(countOf(unnamed)));
    }
    return listPhrase(phrases);
}

Text acceptedLossSentence(std::span<const DamagedRecords> lost)
{
    // A repair can discard only what was in the log. For records that were missing already, it only accepts the loss.
    const std::vector<DamagedRecords> discarded = exceptMissing(lost);
    const std::vector<DamagedRecords> missing = onlyMissing(lost);
    if (missing.empty()) {
        return sentence(TR("The repair discarded %1."), {recordsByStatePhrase(discarded)});
    }
    if (discarded.empty()) {
        return sentence(TR("The repair accepted the loss of %1."), {recordsByStatePhrase(missing)});
    }
    return sentence(TR("The repair discarded %1, and accepted the loss of %2."),
                    {recordsByStatePhrase(discarded), recordsByStatePhrase(missing)});
}

Text timeSpanPhrase(const DamagedRecords& range)
{
    const std::optional<DateAndMinute> from = dateAndMinuteOf(range.writtenAfter, Rounding::Down);
    const std::optional<DateAndMinute> to = dateAndMinuteOf(range.writtenBefore, Rounding::Up);

    if (from && to) {
        // The two ends can lie on either side of a change to daylight saving time, so the zone is named.
        const bool onSameDay = to->isOnDayOf(*from);
        return sentence(onSameDay ? TR("%1 between %2 and %4 %5") : TR("between %1 %2 and %3 %4 %5"),
                        {from->date, from->minute, to->date, onSameDay ? to->minuteAfter(*from) : to->minute,
                         arg::timePart(TimePart::ZoneName)});
    }
    if (from) {
        return sentence(TR("after %1 %2 %3"), {from->date, from->minute, arg::timePart(TimePart::ZoneName)});
    }
    if (to) {
        return sentence(TR("before %1 %2 %3"), {to->date, to->minute, arg::timePart(TimePart::ZoneName)});
    }
    return {};
}

Text writtenPhrase(const DamagedRecords& range)
{
    const Text times = timeSpanPhrase(range);
    if (times.empty()) {
        return {};
    }

    return sentence(onlyDateOf(range) ? TR("written on %1") : TR("written %1"), {times});
}

Text furtherTimeSpanPhrase(const DamagedRecords& range, const DamagedRecords& previous)
{
    if (!onlyDateOf(range) || onlyDateOf(range) != onlyDateOf(previous)) {
        return timeSpanPhrase(range);
    }
    const DateAndMinute before = *dateAndMinuteOf(previous.writtenBefore, Rounding::Up);
    const DateAndMinute from = *dateAndMinuteOf(range.writtenAfter, Rounding::Down);
    const DateAndMinute to = *dateAndMinuteOf(range.writtenBefore, Rounding::Up);
    return sentence(TR("between %1 and %2 %3"),
                    {from.minuteAfter(before), to.minuteAfter(from), arg::timePart(TimePart::ZoneName)});
}

} // namespace core
