// A Loss has several counts of records for each partition, and a LossKind is a pointer to one of these members.
// `missing` is gone already, `suspected` probably is, and `givenUp` was accepted as lost in an earlier repair.
// `discarded` is still in the logs, but log recovery or a leader election removes it at the next start.
//
// A Text is a translatable sentence. One with %n is built from its plural and singular, its arguments, and the count.

#include "core/health/model/loss_words.h"

#include <algorithm>

#include "core/health/replicas/replica_phrases.h"
#include "core/offsets/affected_names.h"

namespace core {

namespace {

std::vector<const PartitionLoss*> partitionsWithFigure(const Loss& loss, LossKind kind)
{
    std::vector<const PartitionLoss*> chosen;
    for (const PartitionLoss& each : loss.partitions) {
        if ((each.*kind).count > 0) {
            chosen.push_back(&each);
        }
    }
    return chosen;
}

/// `pattern` takes the records and their place.
Text sentenceAboutFigure(const char* pattern, const Loss& loss, LossKind kind)
{
    if (loss.total(kind) == 0) {
        return {};
    }
    return sentence(pattern, {arg::text(lostRecordsPhrase(loss, kind)), arg::text(lossPlacePhrase(loss, kind))});
}

/// The sentence claims only what holds for all of the partitions.
Sentence discardPatternFor(const std::vector<const PartitionLoss*>& partitions)
{
    using Cause = PartitionLoss::Cause;
    const auto countWith = [&](Cause cause) { return std::ranges::count(partitions, cause, &PartitionLoss::cause); };
    const bool isUpperBound = std::ranges::any_of(partitions, &PartitionLoss::discardsAtMost);
    const bool areAcknowledged = std::ranges::all_of(partitions, &PartitionLoss::isAcknowledged);

    if (isUpperBound && areAcknowledged) {
        return {CORE_TEXT_N("core", "Starting the cluster now can discard up to %n acknowledged records of %1."),
                "Starting the cluster now can discard up to %n acknowledged record of %1."};
    }
    if (isUpperBound && countWith(Cause::Election) > 0) {
        return {CORE_TEXT_N("core", "Starting the cluster now can discard up to %n records of %1."),
                "Starting the cluster now can discard up to %n record of %1."};
    }
    if (areAcknowledged) {
        return {CORE_TEXT_N("core", "Starting the cluster now can discard %n acknowledged records of %1."),
                "Starting the cluster now can discard %n acknowledged record of %1."};
    }
    if (countWith(Cause::Election) > 0) {
        return {CORE_TEXT_N("core", "Starting the cluster now can discard %n records of %1."),
                "Starting the cluster now can discard %n record of %1."};
    }
    return recoveryDiscardPattern(countWith(Cause::UncleanRecovery) > 0 ? Cause::UncleanRecovery : Cause::Recovery,
                                  isUpperBound);
}

/// Only log recovery discards corrupt batches, which then count as missing too.
Text intactShareSentence(const Loss& loss)
{
    std::int64_t intact = 0;
    for (const PartitionLoss& each : loss.partitions) {
        intact += std::min(each.intactDiscarded, INT64_MAX - intact);
    }
    if (intact == 0 || intact >= loss.total(&PartitionLoss::discarded)) {
        return {};
    }
    return {{CORE_TEXT_N("core", "%n of them are still intact on disk."), "%n of them is still intact on disk."},
            {},
            intact};
}

/// Each pattern takes the place of the records.
Sentence lostForGoodPattern(LostWording wording, bool isExact)
{
    if (wording == LostWording::SamePartition) {
        return isExact ? Sentence{CORE_TEXT_N("core", "%n records are lost unless you have a backup."),
                                  "%n record is lost unless you have a backup."}
                       : Sentence{CORE_TEXT_N("core", "Up to %n records are lost unless you have a backup."),
                                  "Up to %n record is lost unless you have a backup."};
    }
    if (wording == LostWording::WithPlace) {
        return isExact ? Sentence{CORE_TEXT_N("core", "%n records of %1 are lost unless you have a backup."),
                                  "%n record of %1 is lost unless you have a backup."}
                       : Sentence{CORE_TEXT_N("core", "Up to %n records of %1 are lost unless you have a backup."),
                                  "Up to %n record of %1 is lost unless you have a backup."};
    }
    return isExact ? Sentence{CORE_TEXT_N("core", "%n other records of %1 are already lost unless you have a backup."),
                              "%n other record of %1 is already lost unless you have a backup."}
                   : Sentence{
                         CORE_TEXT_N("core", "Up to %n other records of %1 are already lost unless you have a backup."),
                         "Up to %n other record of %1 is already lost unless you have a backup."};
}

} // namespace

Sentence recoveryDiscardPattern(PartitionLoss::Cause cause, bool isUpperBound)
{
    // The broker still runs, or it is not known whether its last shutdown was clean.
    if (cause == PartitionLoss::Cause::UncleanRecovery) {
        return isUpperBound
                   ? Sentence{CORE_TEXT_N("core", "After a crash, log recovery can discard up to %n records of %1."),
                              "After a crash, log recovery can discard up to %n record of %1."}
                   : Sentence{CORE_TEXT_N("core", "After a crash, log recovery can discard %n records of %1."),
                              "After a crash, log recovery can discard %n record of %1."};
    }
    return isUpperBound ? Sentence{CORE_TEXT_N("core", "The next startup discards up to %n records of %1."),
                                   "The next startup discards up to %n record of %1."}
                        : Sentence{CORE_TEXT_N("core", "The next startup discards %n records of %1."),
                                   "The next startup discards %n record of %1."};
}

Text recordCountPhrase(std::int64_t count, bool isUpperBound)
{
    return boundedRecordsPhrase(count, isUpperBound ? CountBound::UpTo : CountBound::Exact);
}

Text discardedRecordsPhrase(const Loss& loss)
{
    return recordCountPhrase(loss.total(&PartitionLoss::discarded),
                             std::ranges::any_of(loss.partitions, &PartitionLoss::discardsAtMost));
}

Text lostRecordsPhrase(const Loss& loss, LossKind kind)
{
    const bool isExact = std::ranges::all_of(partitionsWithFigure(loss, kind), &PartitionLoss::onlyRecords);
    return recordCountPhrase(loss.total(kind), !isExact);
}

Text lossPlacePhrase(const Loss& loss, LossKind kind)
{
    const std::vector<const PartitionLoss*> partitions = partitionsWithFigure(loss, kind);
    if (partitions.size() == 1) {
        return sentence("%1", {arg::path(partitions.front()->partition)});
    }
    return {{CORE_TEXT_N("core", "%n partitions"), "%n partition"}, {}, std::ssize(partitions)};
}

Text namedLossPlacesPhrase(const Loss& loss, LossKind kind)
{
    constexpr std::size_t kMostNamed = 3;
    const std::vector<const PartitionLoss*> partitions = partitionsWithFigure(loss, kind);
    if (partitions.size() <= kMostNamed) {
        std::vector<std::string> names;
        std::ranges::transform(partitions, std::back_inserter(names), &PartitionLoss::partition);
        return ownTopicsFirstPhrase(std::move(names), kMostNamed);
    }

    // People look for their own topics, so an internal one is the example only if there is no other.
    const PartitionLoss* const example = std::ranges::max(partitions, {}, [kind](const PartitionLoss* each) {
        const bool isInternal = each->partition.starts_with("__");
        return std::pair(!isInternal, (each->*kind).count);
    });
    return sentence(CORE_TEXT("core", "%1 partitions (including %2)"),
                    {arg::count(std::ssize(partitions)), arg::path(example->partition)});
}

Text discardSentence(const Loss& loss)
{
    constexpr LossKind kKind = &PartitionLoss::discarded;
    if (loss.total(kKind) == 0) {
        return {};
    }
    return {discardPatternFor(partitionsWithFigure(loss, kKind)),
            {arg::text(lossPlacePhrase(loss, kKind))},
            loss.total(kKind)};
}

Text destroyedSentence(const Loss& loss)
{
    constexpr LossKind kKind = &PartitionLoss::destroyed;
    const std::vector<const PartitionLoss*> partitions = partitionsWithFigure(loss, kKind);
    if (partitions.empty()) {
        return {};
    }

    // Transaction markers have offsets too.
    const Text amount =
        std::ranges::all_of(partitions, &PartitionLoss::onlyRecords)
            ? boundedRecordsPhrase(loss.total(kKind), CountBound::AtLeast)
            : Text{{CORE_TEXT_N("core", "at least %n offsets"), "at least %n offset"}, {}, loss.total(kKind)};
    return sentence(loss.total(&PartitionLoss::missing) > 0
                        ? CORE_TEXT("core", "Above the high watermark, the crash has also destroyed %1 of %2.")
                        : CORE_TEXT("core", "The crash has destroyed %1 of %2."),
                    {arg::text(amount), arg::text(lossPlacePhrase(loss, kKind))});
}

Text givenUpSentence(const Loss& loss)
{
    return sentenceAboutFigure(CORE_TEXT("core", "An earlier repair recorded the loss of %1 of %2."), loss,
                               &PartitionLoss::givenUp);
}

Text lostForGoodSentence(const Loss& loss, LostWording wording)
{
    constexpr LossKind kKind = &PartitionLoss::missing;
    const std::vector<const PartitionLoss*> partitions = partitionsWithFigure(loss, kKind);
    if (partitions.empty()) {
        return {};
    }

    // Two counts of one partition can happen to be equal, and only the offsets then show that the records differ.
    Text place = lossPlacePhrase(loss, kKind);
    const OffsetSet& offsets = partitions.front()->missing.offsets;
    if (wording == LostWording::BesidesDiscard && partitions.size() == 1 && offsets.spans().size() == 1) {
        place = sentence(CORE_TEXT("core", "%1 (%2)"), {arg::text(place), arg::text(offsetsPhrase(offsets))});
    }
    const bool isExact = std::ranges::all_of(partitions, &PartitionLoss::onlyRecords);
    return {lostForGoodPattern(wording, isExact), {arg::text(place)}, loss.total(kKind)};
}

std::vector<Text> lossSentences(const Loss& loss)
{
    const Loss told = loss.withoutDiscardOfDestroyed();
    std::vector<Text> sentences{
        discardSentence(told),
        intactShareSentence(told),
        sentenceAboutFigure(CORE_TEXT("core", "These files have already lost %1 of %2."), loss,
                            &PartitionLoss::missing),
        sentenceAboutFigure(CORE_TEXT("core", "The files suggest the loss of %1 of %2, but do not prove it."), loss,
                            &PartitionLoss::suspected),
        destroyedSentence(loss),
        givenUpSentence(loss)};
    std::erase_if(sentences, [](const Text& each) { return each.empty(); });
    return sentences;
}

} // namespace core
