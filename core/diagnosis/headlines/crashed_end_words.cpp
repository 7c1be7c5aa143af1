#include "core/diagnosis/headlines/crashed_end_words.h"

#include "core/base/paragraph.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/offsets/affected_names.h"

namespace core {

OffsetSet destroyedOffsetsOf(const AffectedPartition& partition)
{
    OffsetSet offsets;
    for (const AffectedEntry& entry : partition.entries) {
        if (entry.isAboveWatermark && !endsIntact(entry.after)) {
            offsets = offsets | entry.offsets;
        }
    }
    return offsets;
}

Text destroyedEndSentence(const AffectedPartition& partition)
{
    if (!partition.openEnd) {
        return {};
    }
    const OffsetSet offsets = destroyedOffsetsOf(partition);
    if (offsets.empty()) {
        const AffectedEntry* const before = partition.at(*partition.openEnd + -1);
        const bool followsLoss = before != nullptr && isLost(before->state);
        return followsLoss ? Text() : openEndSentence(partition.name, *partition.openEnd);
    }

    const TextArg name = arg::path(partition.name);
    Text destroyed = sentence(TR("The crash has destroyed offsets %2 to at least %3 in this replica of "
                                 "%1. They may have been acknowledged."),
                              {name, offsets.first(), arg::offset(offsets.spans().back().to.value - 1)});
    if (partition.assumesCrash) {
        destroyed = assumingCrash(destroyed);
    }
    const std::int64_t readable = commonOffsets(offsets, partition.offsetsIn(RecordState::Unverified)).size();
    if (readable == 0) {
        return destroyed;
    }
    return followedBy(
        destroyed,
        Text{{TR_N("Until a repair or a start, %n of them can be exported with seglens records --filter corrupt."),
              "Until a repair or a start, %n of them can be exported with seglens records --filter corrupt."},
             {},
             readable});
}

} // namespace core
