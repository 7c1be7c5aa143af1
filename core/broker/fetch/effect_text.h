#pragma once
// The effects on consumers in words. Every title, report and page takes its statement about them from here.

#include "core/base/text.h"
#include "core/broker/fetch/fetch_effect.h"

namespace core {

/// "A fetch of offsets 1981 to 2050 jumps to offset 2295 without an error."
Text effectSentence(const FetchEffect& effect);
/// One sentence for each kind, worst first.
std::vector<Text> effectSentences(const ConsumerEffects& effects);

/// The headline for a wrong offset or transaction index. Empty unless the effects are harmful.
Text titleOfIndexEffects(const ConsumerEffects& effects, const TextArg& partition, Offset segment);
/// The headline for corrupt bytes: what happens to a consumer that arrives there. Empty if it reads on.
/// `leader` names the broker that has these bytes, if other replicas are intact.
Text titleOfLogEffects(const ConsumerEffects& effects, const TextArg& partition,
                       const std::optional<TextArg>& leader = {});
/// The headline for a valid batch with a wrong base offset. Empty if no consumer skips or stops because of it.
Text titleOfWrongOffsets(const ConsumerEffects& effects, const TextArg& partition);
/// What a consumer that arrives at corrupt bytes meets first; null if nothing.
const FetchEffect* effectOnArrival(const ConsumerEffects& effects);

/// For a list of the committed records, which follows the markers and not the indexes.
Text differenceWarning(const Text& effect);
Text uncheckedCrcSentence();

} // namespace core
