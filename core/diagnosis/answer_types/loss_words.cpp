#include "core/diagnosis/answer_types/loss_words.h"

#include <algorithm>

#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

/// The sentence claims only what holds for all of the partitions.
Sentence discardPatternFor(const FigureSum& discarded)
{
    const auto someAreBy = [&discarded](DiscardCause cause) {
        return std::ranges::any_of(discarded.partitions,
                                   [cause](const AffectedPartition* each) { return each->discard.cause == cause; });
    };
    const bool isUpperBound = discarded.isUpperBound();
    const bool areAcknowledged = std::ranges::all_of(
        discarded.partitions, [](const AffectedPartition* each) { return each->discard.isAcknowledged; });

    if (isUpperBound && areAcknowledged) {
        return {TR_N("Starting the cluster now can discard up to %n acknowledged records of %1."),
                "Starting the cluster now can discard up to %n acknowledged record of %1."};
    }
    if (isUpperBound && someAreBy(DiscardCause::Election)) {
        return {TR_N("Starting the cluster now can discard up to %n records of %1."),
                "Starting the cluster now can discard up to %n record of %1."};
    }
    if (areAcknowledged) {
        return {TR_N("Starting the cluster now can discard %n acknowledged records of %1."),
                "Starting the cluster now can discard %n acknowledged record of %1."};
    }
    if (someAreBy(DiscardCause::Election)) {
        return {TR_N("Starting the cluster now can discard %n records of %1."),
                "Starting the cluster now can discard %n record of %1."};
    }
    return recoveryDiscardPattern(someAreBy(DiscardCause::UncleanRecovery) ? DiscardCause::UncleanRecovery
                                                                           : DiscardCause::Recovery,
                                  isUpperBound);
}

/// Only log recovery discards corrupt batches, which then count as missing too.
Text intactShareSentence(const FigureSum& discarded)
{
    std::int64_t intact = 0;
    for (const AffectedPartition* const each : discarded.partitions) {
        intact += std::min(each->discard.intact, INT64_MAX - intact);
    }
    if (intact == 0 || intact >= discarded.count()) {
        return {};
    }
    return {{TR_N("%n of them are still intact on disk."), "%n of them is still intact on disk."}, {}, intact};
}

/// Each pattern takes the place of the records.
Sentence lostForGoodPattern(LostWording wording, bool isExact)
{
    if (wording == LostWording::SamePartition) {
        return isExact ? Sentence{TR_N("%n records are lost unless you have a backup."),
                                  "%n record is lost unless you have a backup."}
                       : Sentence{TR_N("Up to %n records are lost unless you have a backup."),
                                  "Up to %n record is lost unless you have a backup."};
    }
    if (wording == LostWording::WithPlace) {
        return isExact ? Sentence{TR_N("%n records of %1 are lost unless you have a backup."),
                                  "%n record of %1 is lost unless you have a backup."}
                       : Sentence{TR_N("Up to %n records of %1 are lost unless you have a backup."),
                                  "Up to %n record of %1 is lost unless you have a backup."};
    }
    return isExact ? Sentence{TR_N("%n other records of %1 are already lost unless you have a backup."),
                              "%n other record of %1 is already lost unless you have a backup."}
                   : Sentence{TR_N("Up to %n other records of %1 are already lost unless you have a backup."),
                              "Up to %n other record of %1 is already lost unless you have a backup."};
}

} // namespace

Sentence recoveryDiscardPattern(DiscardCause cause, bool isUpperBound)
{
    // The broker still runs, or it is not known whether its last shutdown was clean.
    if (cause == DiscardCause::UncleanRecovery) {
        return isUpperBound ? Sentence{TR_N("After a crash, log recovery can discard up to %n records of %1."),
                                       "After a crash, log recovery can discard up to %n record of %1."}
                            : Sentence{TR_N("After a crash, log recovery can discard %n records of %1."),
                                       "After a crash, log recovery can discard %n record of %1."};
    }
    return isUpperBound ? Sentence{TR_N("The next startup discards up to %n records of %1."),
                                   "The next startup discards up to %n record of %1."}
                        : Sentence{TR_N("The next startup discards %n records of %1."),
                                   "The next startup discards %n record of %1."};
}

Text lossPlacePhrase(const FigureSum& sum)
{
    if (sum.partitions.size() == 1) {
        return sentence("%1", {arg::path(sum.partitions.front()->name)});
    }
    return {{TR_N("%n partitions"), "%n partition"}, {}, std::ssize(sum.partitions)};
}

Text sentenceAboutFigure(const char* pattern, const FigureSum& sum)
{
    if (sum.count() == 0) {
        return {};
    }
    return sentence(pattern, {recordsPhrase(sum), lossPlacePhrase(sum)});
}

Text placesOfDiscardPhrase(const FigureSum& discarded)
{
    constexpr std::size_t kMostNamed = 3;
    const std::vector<const AffectedPartition*>& partitions = discarded.partitions;
    if (partitions.size() <= kMostNamed) {
        std::vector<std::string> names;
        std::ranges::transform(partitions, std::back_inserter(names), &AffectedPartition::name);
        return ownTopicsFirstPhrase(std::move(names), kMostNamed);
    }

    // People look for their own topics, so an internal one is the example only if there is no other.
    const AffectedPartition* const example = std::ranges::max(partitions, {}, [](const AffectedPartition* each) {
        const bool isInternal = each->name.starts_with("__");
        return std::pair(!isInternal, each->discard.count);
    });
    return sentence(TR("%1 partitions (including %2)"), {arg::count(std::ssize(partitions)), arg::path(example->name)});
}

Text discardSentence(const FigureSum& discarded)
{
    if (discarded.count() == 0) {
        return {};
    }
    return {discardPatternFor(discarded), {arg::text(lossPlacePhrase(discarded))}, discarded.count()};
}

Text destroyedSentence(const AffectedRecords& list)
{
    const FigureSum destroyed = sumOfFigure(list, LossFigure::Destroyed);
    if (destroyed.count() == 0) {
        return {};
    }

    // Transaction markers have offsets too.
    const Text amount = destroyed.isUpperBound()
                            ? Text{{TR_N("at least %n offsets"), "at least %n offset"}, {}, destroyed.count()}
                            : recordsPhrase(RecordCount(destroyed.count(), CountBound::AtLeast));
    return sentence(sumOfFigure(list, LossFigure::GoneOrCorrupt).count() > 0
                        ? TR("Above the high watermark, the crash has also destroyed %1 of %2.")
                        : TR("The crash has destroyed %1 of %2."),
                    {amount, lossPlacePhrase(destroyed)});
}

Text givenUpSentence(const AffectedRecords& list)
{
    return sentenceAboutFigure(TR("An earlier repair recorded the loss of %1 of %2."),
                               sumOfFigure(list, LossFigure::GivenUp));
}

Text unreadableRecordsSentence(const AffectedRecords& list)
{
    return sentenceAboutFigure(TR("The disk fails to read %1 of %2."), sumOfFigure(list, LossFigure::Unreadable));
}

Text lostForGoodSentence(const FigureSum& lost, LostWording wording)
{
    if (lost.count() == 0) {
        return {};
    }

    // Two counts of one partition can happen to be equal, and only the offsets then show that the records differ.
    Text place = lossPlacePhrase(lost);
    const OffsetSet offsets = recordsInFigure(*lost.partitions.front(), LossFigure::GoneOrCorrupt).offsets;
    if (wording == LostWording::BesidesDiscard && lost.partitions.size() == 1 && offsets.spans().size() == 1) {
        place = sentence(TR("%1 (%2)"), {place, offsetsPhrase(offsets)});
    }
    return {lostForGoodPattern(wording, /*isExact=*/!lost.isUpperBound()), {arg::text(place)}, lost.count()};
}

std::vector<Text> lossSentences(const AffectedRecords& list)
{
    const FigureSum discarded = sumOfFigure(list, LossFigure::DiscardedBesidesDestroyed);
    std::vector<Text> sentences{unreadableRecordsSentence(list),
                                discardSentence(discarded),
                                intactShareSentence(discarded),
                                sentenceAboutFigure(TR("These files have already lost %1 of %2."),
                                                    sumOfFigure(list, LossFigure::GoneOrCorrupt)),
                                sentenceAboutFigure(TR("The files suggest the loss of %1 of %2, but do not prove it."),
                                                    sumOfFigure(list, LossFigure::Suspected)),
                                destroyedSentence(list),
                                givenUpSentence(list)};
    std::erase_if(sentences, [](const Text& each) { return each.empty(); });
    return sentences;
}

} // namespace core
