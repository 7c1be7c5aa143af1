#include "core/diagnosis/follow_up/follow_up_words.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/base/paragraph.h"
#include "core/base/shown_zone.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

struct AftermathWords {
    Aftermath aftermath;
    const char* headline;  // takes the records
    const char* withPlace; // and where they are
    const char* firstAdvice;
    const char* nextAdvice;
};

constexpr const char* kAskProducers = TR("Ask the owners of the producers whether records are missing.");
constexpr const char* kSendAgain = TR("If the producers still have the records, they can send them again.");

constexpr auto kAftermathWords = std::to_array<AftermathWords>({
    {Aftermath::Lost, TR("The partition has lost %1."), TR("Lost: %1 of %2."),
     TR("Tell the owners of the topic which records are lost."), kSendAgain},
    {Aftermath::LostOnThisReplica, TR("This replica has lost %1."),
     TR("Lost, unless another replica has them: %1 of %2."), kAskProducers, kSendAgain},
    {Aftermath::ProbablyLost, TR("The partition has probably lost %1."), TR("Probably lost: %1 of %2."), kAskProducers,
     kSendAgain},
    {Aftermath::MaybeKeysWithoutValue, TR("The keys of %1 may have no value left."),
     TR("The keys of %1 of %2 may have no value left, because the log cleaner kept these aborted "
        "records in place of the committed ones. Consumers may also have read them."),
     TR("Export these records to get their keys, before the log cleaner removes them too."),
     TR("Ask the owners of the producers to send the current values of those keys again.")},
    {Aftermath::MaybeSkipped, TR("Consumers may have skipped %1."), TR("Consumers may have skipped %1 of %2."),
     TR("Ask the owners of the consumers whether records are missing."),
     TR("If so, send them an export of these records.")},
    {Aftermath::MaybeReadThoughAborted, TR("Consumers may have read %1 from aborted transactions."),
     TR("Consumers may have read %1 from aborted transactions of %2."),
     TR("Ask the owners of the consumers whether they have processed aborted records."),
     TR("If so, send them an export of these records.")},
});

/// The records of some follow-ups that have one aftermath.
struct AftermathSum {
    RecordCount total = {};
    std::map<std::string, OffsetSet> byPartition = {};

    AftermathSum(std::span<const FollowUp> followUps, Aftermath aftermath)
    {
        for (const FollowUp& followUp : followUps) {
            for (const AffectedEntry& entry : followUp.records.entries) {
                if (aftermathOf(entry) == aftermath) {
                    total += entry.records();
                    OffsetSet& offsets = byPartition[followUp.records.name];
                    offsets = offsets | entry.offsets;
                }
            }
        }
        if (aftermath == Aftermath::MaybeSkipped) { // it depends on where each fetch began
            total = RecordCount(total.count(), CountBound::UpTo);
        }
    }

    TextArg records() const { return arg::text(recordsPhrase(total)); }

    Text place(std::size_t mostRanges) const
    {
        std::set<std::string> names;
        for (const auto& [name, offsets] : byPartition) {
            names.insert(name);
        }
        const auto& [name, offsets] = *byPartition.begin();
        if (names.size() > 1 || offsets.empty()) {
            return partitionDirsPhrase(names);
        }

        std::vector<Text> ranges;
        for (const OffsetSpan& span : offsets.spans()) {
            ranges.push_back(offsetsPhrase(OffsetSet({span})));
        }
        return sentence(TR("%1 (%2)"), {arg::path(name), listPhrase(ranges, mostRanges)});
    }
};

/// Null if the follow-up has only an open end.
const AftermathWords* worstWordsOf(const FollowUp& followUp)
{
    const auto found = std::ranges::find_if(kAftermathWords, [&](const AftermathWords& words) {
        return std::ranges::count(followUp.records.entries, words.aftermath, aftermathOf) > 0;
    });
    return found != kAftermathWords.end() ? &*found : nullptr;
}

Aftermath worstAftermathOf(const FollowUp& followUp)
{
    const AftermathWords* const words = worstWordsOf(followUp);
    return words != nullptr ? words->aftermath : Aftermath::None;
}

/// The entries have counted the first records of an open end, as far as any file showed them.
Offset firstUncountedOffset(const AffectedPartition& records)
{
    const OffsetSet counted = records.offsets().from(*records.openEnd);
    return !counted.empty() && counted.first() == records.openEnd ? counted.spans().front().to : *records.openEnd;
}

bool hasLostWholeLog(const FollowUp& followUp)
{
    return followUp.records.openEnd == Offset{0} && followUp.records.entries.empty();
}

Text wholeLogsSentence(std::span<const FollowUp> followUps)
{
    std::set<std::string> partitions;
    for (const FollowUp& followUp : followUps) {
        if (hasLostWholeLog(followUp)) {
            partitions.insert(followUp.records.name);
        }
    }
    return partitions.empty() ? Text()
                              : sentence(TR("Lost: all earlier records of %1. Their number is unknown."),
                                         {partitionDirsPhrase(partitions)});
}

Text openEndsSentence(std::span<const FollowUp> followUps)
{
    std::set<std::string> partitions;
    Offset lowest{INT64_MAX};
    for (const FollowUp& followUp : followUps) {
        if (followUp.records.openEnd && !hasLostWholeLog(followUp)) {
            partitions.insert(followUp.records.name);
            lowest = std::min(lowest, firstUncountedOffset(followUp.records));
        }
    }
    if (partitions.empty()) {
        return {};
    }
    if (partitions.size() == 1) {
        return openEndSentence(*partitions.begin(), lowest);
    }
    return sentence(TR("Possibly lost: an unknown number of records at the end of %1."),
                    {partitionDirsPhrase(partitions)});
}

Text recordsOfFollowUps(std::span<const FollowUp> followUps, std::size_t mostRanges)
{
    Text text;
    for (const AftermathWords& words : kAftermathWords) {
        if (const AftermathSum sum(followUps, words.aftermath); sum.total.count() > 0) {
            text = followedBy(text, sentence(words.withPlace, {sum.records(), sum.place(mostRanges)}));
        }
    }
    text = followedBy(text, exportedRecords(followUps, mostRanges));
    return followedBy(followedBy(text, wholeLogsSentence(followUps)), openEndsSentence(followUps));
}

/// Empty if the time is unknown.
std::string dayOfFollowUp(const FollowUp& followUp)
{
    const std::string time = followUp.time ? englishTime(followUp.time->value) : std::string();
    return time.substr(0, time.find(' '));
}

const char* eventPatternOf(FollowUp::Source source)
{
    switch (source) {
    case FollowUp::Source::Repair:
        return TR("Repaired on %1.");
    case FollowUp::Source::EarlierArchive:
        return TR("The files of %1 show acknowledged records that are gone.");
    case FollowUp::Source::ServerLog:
        return TR("Truncated at or before the startup of %1.");
    case FollowUp::Source::OlderFiles:
        break;
    }
    return TR("The only replica is on a broker whose files of %1 lack its last writes, as after a "
              "restore from a snapshot or a power failure.");
}

} // namespace

Text permanentLossSentence(RecordCount total)
{
    constexpr Sentence kCounted{TR_N("%n records are permanently lost."), "%n record is permanently lost."};
    constexpr Sentence kAtMost{TR_N("Up to %n records are permanently lost."), "Up to %n record is permanently lost."};
    return {total.bound() == CountBound::UpTo ? kAtMost : kCounted, {}, total.count()};
}

Text beyondTotalSentence(std::span<const FollowUp> followUps)
{
    const auto hasOpenEnd = [](const FollowUp& each) { return each.records.openEnd.has_value(); };
    const auto hasCount = [](const FollowUp& each) { return !each.records.entries.empty(); };
    const bool isOpen = std::ranges::any_of(followUps, hasOpenEnd) && std::ranges::any_of(followUps, hasCount);
    return sentence(isOpen ? TR("Later records may be lost too.") : "");
}

Text followUpTotal(std::span<const FollowUp> followUps)
{
    RecordCount total;
    for (const FollowUp& followUp : countedOnce({followUps.begin(), followUps.end()})) {
        for (const AffectedEntry& entry : followUp.records.entries) {
            total += entry.records();
        }
    }
    if (total.count() == 0 && std::ranges::any_of(followUps, hasLostWholeLog)) {
        return wholeLogsSentence(followUps);
    }
    if (total.count() == 0) {
        return sentence(followUps.empty() ? "" : TR("Records may have been lost."));
    }
    return {{TR_N("%n records need a follow-up."), "%n record needs a follow-up."}, {}, total.count()};
}

Text followUpHeadline(const FollowUp& followUp)
{
    if (const AftermathWords* const words = worstWordsOf(followUp)) {
        return sentence(words->headline, {AftermathSum({&followUp, 1}, words->aftermath).records()});
    }
    return recordsOfFollowUps({&followUp, 1}, /*mostRanges=*/0);
}

Text followUpEvent(const FollowUp& followUp)
{
    if (followUp.source == FollowUp::Source::EarlierArchive && !followUp.time) {
        return sentence(TR("An earlier check shows records that are gone."));
    }
    const TextArg day = followUp.time ? arg::timePart(TimePart::Date, followUp.time->value)
                                      : arg::text(sentence(TR("an unknown date")));
    return sentence(eventPatternOf(followUp.source), {day});
}

Text followUpRecords(const FollowUp& followUp, std::size_t mostRanges)
{
    return recordsOfFollowUps({&followUp, 1}, mostRanges);
}

Text exportedRecords(std::span<const FollowUp> followUps, std::size_t mostRanges)
{
    const auto hadNoExport = [](const AffectedEntry& entry) {
        return entry.state != RecordState::Unverified && entry.after != StateAfter::RemovedButExportable;
    };
    std::vector<FollowUp> exported(followUps.begin(), followUps.end());
    for (FollowUp& each : exported) {
        std::erase_if(each.records.entries, hadNoExport);
    }

    // No file of the broker shows whether the export was made.
    const AftermathSum sum(exported, Aftermath::Lost);
    return sum.total.count() == 0 ? Text()
                                  : sentence(TR("Exported first, if the steps were followed: %1 of %2."),
                                             {sum.records(), sum.place(mostRanges)});
}

FollowUpAdvice followUpAdvice(const FollowUp& followUp)
{
    if (const AftermathWords* const words = worstWordsOf(followUp)) {
        return {sentence(words->firstAdvice), sentence(words->nextAdvice)};
    }
    return {sentence(kAskProducers), sentence(kSendAgain)};
}

std::vector<Text> followUpLines(std::span<const FollowUp> followUps)
{
    constexpr std::size_t kMostLines = 3;
    constexpr std::size_t kMostRangesInLine = 2;

    std::map<std::pair<std::string, FollowUp::Source>, std::vector<FollowUp>, std::greater<>> byEvent;
    const std::vector<FollowUp> all = countedOnce({followUps.begin(), followUps.end()});
    for (const FollowUp& followUp : all) {
        byEvent[{dayOfFollowUp(followUp), followUp.source}].push_back(followUp);
    }

    std::vector<Text> lines;
    for (const auto& [event, ofEvent] : byEvent) {
        if (lines.size() == kMostLines) {
            lines.push_back(sentence(TR("The report also lists the earlier follow-ups.")));
            break;
        }
        // Whoever ran a repair has read its plan. Any other event is news, and needs a next step. So do keys that
        // can be read only until the next cleaning.
        const FollowUp& first = ofEvent.front();
        const FollowUp& worst = *std::ranges::min_element(ofEvent, {}, worstAftermathOf);
        const bool needsAdvice =
            first.source != FollowUp::Source::Repair || worstAftermathOf(worst) == Aftermath::MaybeKeysWithoutValue;
        const Text advice = needsAdvice ? followUpAdvice(worst).first : Text();
        lines.push_back(
            followedBy(followedBy(followUpEvent(first), recordsOfFollowUps(ofEvent, kMostRangesInLine)), advice));
    }

    const auto hasLoss = [](const auto& event) {
        return AftermathSum(event.second, Aftermath::Lost).total.count() > 0;
    };
    if (std::ranges::count_if(byEvent, hasLoss) > 1) {
        lines.insert(lines.begin(), followedBy(permanentLossSentence(AftermathSum(all, Aftermath::Lost).total),
                                               beyondTotalSentence(all)));
    }
    return lines;
}

} // namespace core
