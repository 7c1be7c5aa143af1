// The words come from two tables, one for the states and one for the reservations of a missing range.
//
// An account is a list of ranges, each in one state. A readable range is special: it can contain offsets without a
// record that are too many to list. `holes` is their number and `holeState` their state, but their places are unknown.
// For example, the range 0 to 999 with 300 compacted holes is summed up as "700 readable, 300 removed by compaction".
//
// `inferred` says that a state is likely but not proven. That batches are readable is always proven, so in a readable
// range the flag is about the state of the holes.

#include "core/diagnosis/offsets/account_text.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/case/server_log/quote_text.h"

namespace core {

namespace {

struct StateWords {
    const char* name;  // in JSON
    const char* count; // in the summary; %1 is the number of offsets
    const char* fate;  // about one offset, which is %1; %2 and %3 are the ends of its range
};

/// One row for each OffsetState, in the order of the enum.
constexpr auto kStateWords = std::to_array<StateWords>({
    {"deleted", TR("%1 deleted"), TR("Offset %1 was deleted: the log no longer has offsets %2 to %3.")},
    {"readable", TR("%1 readable"), TR("Offset %1 is in a valid batch.")},
    {"present", TR("%1 present"), TR("Offset %1 is in a file that was not read.")},
    {"tiered", TR("%1 in tiered storage"), TR("Offset %1 is in tiered storage, which holds offsets %2 to %3.")},
    {"compacted", TR("%1 removed by compaction"),
     // A segment that was deleted by hand leaves the same gap.
     TR("Offset %1 is absent, probably because log compaction removed it.")},
    {"skipped", TR("%1 never used"), TR("Offset %1 was never used: the batches jump over offsets %2 to %3.")},
    {"given-up", TR("%1 accepted as lost in a repair"),
     TR("Offset %1 is gone: a repair accepted the loss of offsets %2 to %3.")},
    {"not-sent", TR("%1 not sent"), TR("Offset %1 is in a .log file that this copy does not include.")},
    {"corrupt", TR("%1 corrupt"), TR("Offset %1 is corrupt: the data for offsets %2 to %3 contains no valid batch.")},
    {"unreadable", TR("%1 unreadable"),
     TR("Offset %1 is unreadable: the disk fails to read the data for offsets %2 to %3.")},
    {"missing", TR("%1 missing"), TR("Offset %1 is missing: nothing explains why offsets %2 to %3 are gone.")},
});

/// One row for each AccountRange::Unless, in the order of the enum. These replace the words for missing offsets.
constexpr auto kUnlessWords = std::to_array<StateWords>({
    {"", "", ""},
    {"compacted", TR("%1 missing unless compaction removed them"),
     TR("Offset %1 is in a range that is missing (offsets %2 to %3), unless compaction removed those records.")},
    {"not-copied", TR("%1 missing unless this is a partial copy"),
     TR("Offset %1 is in a range that is missing (offsets %2 to %3), unless only the newest segments "
        "were copied or the topic is tiered.")},
});

const StateWords& wordsOf(OffsetState state)
{
    return kStateWords.at(static_cast<std::size_t>(state));
}

const StateWords& wordsOf(AccountRange::Unless unless)
{
    return kUnlessWords.at(static_cast<std::size_t>(unless));
}

/// The sentence for an offset of `range` that is in this state, with the arguments of StateWords::fate.
const char* fateWordsOf(const Account& account, const AccountRange& range, OffsetState state)
{
    if (range.unless != AccountRange::Unless::Nothing) {
        return wordsOf(range.unless).fate;
    }
    if (range.inConfluentTier) {
        return TR("Offset %1 is probably in Confluent's tiered storage, which Seglens cannot read.");
    }
    // Only the first gaps of a segment get ranges of their own, and the others are holes. The usual sentences for
    // corrupt and missing offsets would give the ends of the whole readable range as those of the damage. So both get
    // one of their own. The sentence for compaction names no ends, and fits.
    if (range.holes > 0 && state == OffsetState::Corrupt) {
        return TR("Offset %1 is corrupt, in a segment with more corrupt places than Seglens lists.");
    }
    if (range.holes > 0 && state == OffsetState::Unreadable) {
        return TR("Offset %1 is unreadable, in a segment with more read errors than Seglens lists.");
    }
    if (range.holes > 0 && state != OffsetState::Compacted) {
        return TR("Offset %1 is missing, in a segment with more gaps than Seglens lists.");
    }
    if (state == OffsetState::Deleted && account.byRetention) {
        return TR("Offset %1 was deleted by retention: the log no longer has offsets %2 to %3.");
    }
    return wordsOf(state).fate;
}

Text withBoundOfCount(const Text& phrase, CountBound bound)
{
    if (bound == CountBound::Exact) {
        return phrase;
    }
    return sentence(bound == CountBound::UpTo ? TR("up to %1") : TR("at least %1"), {phrase});
}

} // namespace

SumPart sumPartOf(const AccountRange& range)
{
    const RecordCount total = range.listed.value_or(RecordCount(range.offsets.size() - range.holes));
    return {.state = range.state,
            .unless = range.unless,
            .offsets = total.count(),
            .inferred = range.inferred && range.state != OffsetState::Readable,
            .bound = total.bound()};
}

std::vector<SumPart> sumParts(const Account& account)
{
    // The order of the keys is the order of the summary.
    std::map<std::pair<AccountRange::Unless, OffsetState>, SumPart> totals;
    const auto add = [&totals](const SumPart& part) {
        if (part.offsets <= 0) {
            return;
        }
        SumPart& total = totals[{part.unless, part.state}];
        RecordCount sum(total.offsets, total.bound);
        sum += RecordCount(part.offsets, part.bound);
        total = {.state = part.state,
                 .unless = part.unless,
                 .offsets = sum.count(),
                 .inferred = total.inferred || part.inferred,
                 .bound = sum.bound()};
    };

    for (const AccountRange& range : account.ranges) {
        // A range adds to two terms: that of its own state, and that of its holes.
        add(sumPartOf(range));
        add({.state = range.holeState, .offsets = range.holes, .inferred = range.inferred});
    }

    std::vector<SumPart> parts;
    parts.reserve(totals.size());
    for (const auto& [key, total] : totals) {
        parts.push_back(total);
    }
    return parts;
}

Text partPhrase(const Account& account, const SumPart& part)
{
    return PartPhrases(account).of(part);
}

PartPhrases::PartPhrases(const Account& account)
    : isByRetention_(account.byRetention)
    , isCompacted_(account.count(OffsetState::Compacted) > 0)
{
}

Text PartPhrases::of(const SumPart& part) const
{
    const char* words = wordsOf(part.state).count;
    if (part.unless != AccountRange::Unless::Nothing) {
        words = wordsOf(part.unless).count;
    } else if (part.state == OffsetState::Deleted && isByRetention_) {
        words = TR("%1 deleted by retention");
    }
    const Text phrase = sentence(words, {arg::count(part.offsets)});

    // The cleaner may have removed some of these records before the damage.
    const bool isPlainDamage = isDamage(part.state) && part.unless == AccountRange::Unless::Nothing;
    if (isPlainDamage && isCompacted_) {
        return withBoundOfCount(phrase, CountBound::UpTo);
    }
    if (isPlainDamage || part.state == OffsetState::GivenUp) {
        return withBoundOfCount(phrase, part.bound);
    }

    // "Tiered" and "compacted" tell the user that a gap is harmless, and no finding follows. So the summary itself must
    // say if that is only inferred. Missing offsets can be inferred too, but their finding says how sure it is.
    const bool excuses = part.state == OffsetState::Tiered || part.state == OffsetState::Compacted;
    return part.inferred && excuses ? sentence(TR("%1 (inferred)"), {phrase}) : phrase;
}

Text partInPlanPhrase(const Account& account, const SumPart& part)
{
    if (part.state != OffsetState::GivenUp) {
        return partPhrase(account, part);
    }
    return withBoundOfCount(sentence(TR("%1 lost"), {arg::count(part.offsets)}), part.bound);
}

Text sumPhrase(const Account& account)
{
    Text sum;
    for (const SumPart& part : sumParts(account)) {
        const Text words = partPhrase(account, part);
        sum = sum.empty() ? words : sentence(TR("%1, %2"), {sum, words});
    }
    if (account.possiblyDeleted.empty()) {
        return sum;
    }
    const OffsetSpan doubted = account.possiblyDeleted;
    return sentence(doubted.size() == 1 ? TR("%1; offset %2 is possibly deleted")
                                        : TR("%1; offsets %2 to %3 are possibly deleted"),
                    {sum, doubted.from, arg::offset((doubted.to + -1).value)});
}

Text sumSentence(const Account& account)
{
    if (account.ranges.empty()) {
        return sentence(TR("Nothing shows that a record was ever written."));
    }
    // end() is exclusive, and users are shown the last offset.
    return sentence(TR("Offsets 0 to %1: %2."), {arg::offset((account.end() + -1).value), sumPhrase(account)});
}

Text fateSentence(const Account& account, Offset offset)
{
    const AccountRange* const range = account.at(offset);
    if (range == nullptr) {
        return sentence(TR("Nothing shows that offset %1 was ever written: the next offset is %2."),
                        {offset, account.end()});
    }

    // The caller has found no record at this offset. So in a range with holes, it is one of them.
    const OffsetState state = range->holes > 0 ? range->holeState : range->state;
    const char* const words = fateWordsOf(account, *range, state);
    std::vector<Text> fate = {
        sentence(words, {offset, range->offsets.from, arg::offset((range->offsets.to + -1).value)})};

    const bool isWordedAsLikely = state == OffsetState::Compacted || range->inConfluentTier;
    if (range->inferred && !isWordedAsLikely) {
        fate.push_back(sentence(TR("The files suggest this, but do not prove it.")));
    }
    if (range->uploaded && state != OffsetState::Tiered) {
        fate.push_back(sentence(TR("Tiered storage has them.")));
    }
    if (range->writtenAfter && range->writtenBefore && isLostOrNotSent(state)) {
        fate.push_back(
            sentence(TR("They were written between %1 and %2."), {*range->writtenAfter, *range->writtenBefore}));
    }
    return sentencesAsOneText(fate);
}

std::string_view offsetStateName(OffsetState state)
{
    return wordsOf(state).name;
}

std::string_view witnessName(Witness::Kind kind)
{
    // In the order of Witness::Kind. A new kind needs its name at the same position, which no compiler checks.
    constexpr std::array kNames{
        "next-batch",      "segment-name", "offset-index",   "time-index",     "txn-index",     "snapshot",
        "emptied-segment", "cut-segment",  "high-watermark", "recovery-point", "leader-epochs", "last-upload",
        "other-replica",   "journal",      "open-gap",       "cleanup-policy", "no-override",   "sequence-gap",
        "null-key",        "repeated-key", "not-cleaned"};
    return kNames.at(static_cast<std::size_t>(kind));
}

std::string_view unlessName(AccountRange::Unless unless)
{
    return wordsOf(unless).name;
}

} // namespace core
