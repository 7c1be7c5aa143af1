#include "core/report/indexes/density_reason.h"

namespace core {

DensityReasonWords wordsOfDensity(DensityReason reason)
{
    switch (reason) {
    case DensityReason::SmallerInterval:
        return {sentence(TR("Denser, but valid")), sentence(TR("smaller interval")),
                sentence(TR("Likely cause: a smaller index.interval.bytes when it was written."))};
    case DensityReason::LargerInterval:
        return {sentence(TR("Sparser, but valid")), sentence(TR("likely a larger interval")),
                sentence(TR("Likely cause: a larger index.interval.bytes, or a follower or the "
                            "cleaner before Kafka 3.9.1 or in 4.0.0."))};
    case DensityReason::EntriesForAppends:
        return {sentence(TR("Sparser, but valid")), sentence(TR("one entry per append")),
                sentence(TR("Before Kafka 3.9.1 and in 4.0.0, followers and the cleaner write one "
                            "entry for many batches."))};
    case DensityReason::BelowInterval:
        return {.label = sentence(TR("segment below the interval")),
                .explanation = sentence(TR("All batches of this segment start within "
                                           "index.interval.bytes, so none needs an entry."))};
    case DensityReason::LargeBatches:
        return {.label = sentence(TR("large batches")),
                .explanation = sentence(TR("Batches here are larger than index.interval.bytes, and "
                                           "a batch gets at most one entry."))};
    case DensityReason::RepeatedTimestamps:
        return {.label = sentence(TR("timestamps rarely rise")),
                .explanation = sentence(TR("The time index gets an entry only when the largest timestamp has risen."))};
    }
    return {};
}

} // namespace core
