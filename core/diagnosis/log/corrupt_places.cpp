#include "core/diagnosis/log/corrupt_places.h"

namespace core {

bool mayHoldMisplacedData(const Finding& finding)
{
    const bool isOneKnownFault =
        finding.count == 1 && (finding.evidence.find("flippedByte") || finding.evidence.find("zeroBytes"));
    const bool isExplained = isOneKnownFault || !finding.repair.patches.empty() || finding.has(Trait::CorruptTail);
    return !finding.harmless && finding.segment && finding.has(Trait::CorruptLog | Trait::WrongCrc) && !isExplained;
}

void addCorruptPlaces(CopySearch& search, const PartitionDir& partition, const Finding& finding,
                      const RunContext& context)
{
    const Segment* const segment = mayHoldMisplacedData(finding) ? partition.segment(*finding.segment) : nullptr;
    if (segment == nullptr || segment->log.name != finding.file) {
        return;
    }
    const FileContent log = openFileOrEmpty(partition, segment->log);
    for (const FindingPlace& place : finding.places) {
        search.addRange(*segment, log, {place.filePos, place.filePos + place.length}, context);
    }
}

} // namespace core
