#include "core/report/indexes/density_reason.h"

namespace core {

DensityReasonWords wordsOfDensity(DensityReason reason)
{
    switch (reason) {
    case DensityReason::SmallerInterval:
        return {sentence(CORE_TEXT("core", "Denser, but valid")), sentence(CORE_TEXT("core", "smaller interval")),
                sentence(CORE_TEXT("core", "Likely cause: a smaller index.interval.bytes when it was written."))};
    case DensityReason::LargerInterval:
        return {sentence(CORE_TEXT("core", "Sparser, but valid")),
                sentence(CORE_TEXT("core", "likely a larger interval")),
                sentence(CORE_TEXT("core", "Likely cause: a larger index.interval.bytes, or a follower or the "
                                           "cleaner before Kafka 3.9.1 or in 4.0.0."))};
    case DensityReason::EntriesForAppends:
        return {sentence(CORE_TEXT("core", "Sparser, but valid")), sentence(CORE_TEXT("core", "one entry per append")),
                sentence(CORE_TEXT("core", "Before Kafka 3.9.1 and in 4.0.0, followers and the cleaner write one "
                                           "entry for many batches."))};
    case DensityReason::BelowInterval:
        return {.label = sentence(CORE_TEXT("core", "segment below the interval")),
                .explanation = sentence(CORE_TEXT("core", "All batches of this segment start within "
                                                          "index.interval.bytes, so none needs an entry."))};
    case DensityReason::LargeBatches:
        return {.label = sentence(CORE_TEXT("core", "large batches")),
                .explanation = sentence(CORE_TEXT("core", "Batches here are larger than index.interval.bytes, and "
                                                          "a batch gets at most one entry."))};
    case DensityReason::RepeatedTimestamps:
        return {.label = sentence(CORE_TEXT("core", "timestamps rarely rise")),
                .explanation = sentence(
                    CORE_TEXT("core", "The time index gets an entry only when the largest timestamp has risen."))};
    }
    return {};
}

} // namespace core
