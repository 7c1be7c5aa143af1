#include "core/segment/emptied_log.h"

#include <algorithm>

namespace core {

bool isEmptied(const PartitionDir& partition, const Segment& segment)
{
    if (segment.log.size > 0 || segment.isActive() || segment.nextBase <= partition.logStartCheckpoint) {
        return false;
    }
    const SegmentGlance glance = glanceSegment(partition, segment);
    // An interrupted swap replaces these files.
    return glance.offsetEntries + glance.timeEntries + glance.txnEntries > 0 &&
           std::ranges::none_of(partition.files, [&](const NamedFile& file) {
               return file.name.state == FileState::Swap && file.name.base <= segment.base;
           });
}

} // namespace core
