#include "core/remedy/repair/tiered_aborts.h"

#include <algorithm>

#include "core/diagnosis/offsets/replica_facts.h"
#include "core/format/file_name.h"
#include "core/format/index.h"
#include "core/format/producer_snapshot.h"

namespace core {

std::optional<FileContent> validSnapshotAt(const PartitionDir& replica, Offset offset)
{
    Result<FileContent> content = openFile(replica, segmentFileName(offset, ".snapshot"));
    if (!content) {
        return std::nullopt;
    }
    const Result<ProducerSnapshot> snapshot = readProducerSnapshot(content.value().bytes());
    const bool isValid = snapshot && snapshot.value().crcValid();
    return isValid ? std::optional(std::move(content).value()) : std::nullopt;
}

bool onlyIndexKnowsTieredAbort(const PartitionDir& partition)
{
    const OffsetSpan remote = offsetsBeforeLocalSegments(partition, Tri::Unknown);
    if (remote.empty() || partition.segments.empty() || validSnapshotAt(partition, partition.segments.front().base)) {
        return false;
    }

    return std::ranges::any_of(partition.segments, [&](const Segment& segment) {
        const TxnIndexView index(openFileOrEmpty(partition, segment.txnIndex), segment.base);
        for (std::size_t slot = 0; slot < index.slots(); ++slot) {
            const TxnEntry entry = index.at(slot);
            if (remote.contains(entry.firstOffset) && entry.lastOffset >= segment.base) {
                return true;
            }
        }
        return false;
    });
}

} // namespace core
