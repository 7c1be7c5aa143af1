#pragma once
// The sentences for the figures of loss.h. Each is empty if its figure is 0.

#include "core/base/text.h"
#include "core/health/model/loss.h"

namespace core {

/// "40 records", or "up to 40 records".
Text recordCountPhrase(std::int64_t count, bool isUpperBound);
/// The same for all that a start discards.
Text discardedRecordsPhrase(const Loss& loss);
/// What log recovery discards. The pattern takes the partition and the count.
Sentence recoveryDiscardPattern(PartitionLoss::Cause cause, bool isUpperBound);

/// "17 records", or "up to 17 records" if some of the offsets may have been no records. Not for `discarded`.
Text lostRecordsPhrase(const Loss& loss, LossKind kind);
/// "orders-0", or "3 partitions": those that have this figure.
Text lossPlacePhrase(const Loss& loss, LossKind kind);
/// "orders-0 and pay-1", or "5 partitions (including orders-0)". Some partition must have this figure.
Text namedLossPlacesPhrase(const Loss& loss, LossKind kind);

/// "The next startup discards 780 records of orders-1."
Text discardSentence(const Loss& loss);
/// "The crash has destroyed at least 120 records of orders-0."
Text destroyedSentence(const Loss& loss);
/// "An earlier repair recorded the loss of 1,667 records of orders-0."
Text givenUpSentence(const Loss& loss);

/// How lostForGoodSentence() connects to the sentence before it.
enum class LostWording : std::uint8_t {
    SamePartition, // the sentence before has named the partition
    WithPlace,
    BesidesDiscard // the sentence before has counted records that can still be saved
};
/// "60 records of orders-0 are lost unless you have a backup." `loss` has only partitions whose figure is final.
Text lostForGoodSentence(const Loss& loss, LostWording wording);
/// One sentence for each figure: what a start discards, and then what is missing, suspected, destroyed and given up.
std::vector<Text> lossSentences(const Loss& loss);

} // namespace core
