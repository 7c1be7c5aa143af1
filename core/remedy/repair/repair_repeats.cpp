// Removes exact copies of earlier batches from a segment.

#include "core/diagnosis/offsets/witnesses.h"
#include "core/io/growing_content.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/storage/damage/repeated_batches.h"

namespace core {

void dropRepeatsStep(RepairWork& work, Offset base)
{
    const PartitionDir partition = work.partition();
    const Segment& segment = requireSegment(partition, base);
    const std::string path = work.in(segment.log.name);
    const FileContent log = work.open(path);
    const std::vector<ByteSpan> copies = removableRepeatsIn(log, expectedEndOf(partition, segment), work.run());
    work.stopIfAsked();
    if (copies.empty()) {
        refuse(sentence(TR("%1 has changed since it was checked."), {arg::path(segment.log.name)}));
    }

    GrowingContent kept;
    std::uint64_t pos = 0;
    for (const ByteSpan& copy : copies) {
        work.stopIfAsked();
        orThrow(kept.append(log, pos, copy.from - pos));
        pos = copy.to;
    }
    orThrow(kept.append(log, pos, log.size() - pos));
    work.write(path, orThrow(kept.finish()), sentence(TR("Remove the repeated batches")),
               sentence(TR("Each is an exact copy of an earlier batch, which stays.")));

    // Only positions have changed, so the producer state and the checkpoints stay valid.
    rebuildStep(work, {.segments = {base}, .settings = work.settings()});
}

} // namespace core
