#pragma once
// The sentences for the figures of a loss (core/diagnosis/offsets/loss_figures.h). Each is empty if its figure is 0.

#include "core/base/text.h"
#include "core/diagnosis/offsets/loss_figures.h"

namespace core {

/// What log recovery discards. The pattern takes the partition and the count.
Sentence recoveryDiscardPattern(DiscardCause cause, bool isUpperBound);

/// "orders-0", or "3 partitions".
Text lossPlacePhrase(const FigureSum& sum);
/// `pattern` takes the records, as in "up to 17 records", and then their place.
Text sentenceAboutFigure(const char* pattern, const FigureSum& sum);
/// "orders-0 and pay-1", or "5 partitions (including orders-0)". `discarded` must not be 0.
Text placesOfDiscardPhrase(const FigureSum& discarded);

/// "The next startup discards 780 records of orders-1."
Text discardSentence(const FigureSum& discarded);
/// "The crash has destroyed at least 120 records of orders-0."
Text destroyedSentence(const AffectedRecords& list);
/// "An earlier repair recorded the loss of 1,667 records of orders-0."
Text givenUpSentence(const AffectedRecords& list);
/// "The disk fails to read 82 records of orders-0."
Text unreadableRecordsSentence(const AffectedRecords& list);

/// How lostForGoodSentence() connects to the sentence before it.
enum class LostWording : std::uint8_t {
    SamePartition, // the sentence before has named the partition
    WithPlace,
    BesidesDiscard // the sentence before has counted records that can still be saved
};
/// "60 records of orders-0 are lost unless you have a backup." The loss of each partition of `lost` must be final.
Text lostForGoodSentence(const FigureSum& lost, LostWording wording);

/// One sentence for each figure: what is unreadable, what a start discards, and then what is missing, suspected,
/// destroyed and given up.
std::vector<Text> lossSentences(const AffectedRecords& list);

} // namespace core
