#pragma once
// What a repair does about transaction markers in the offsets that it gives up: it writes them again where their
// outcome is proven, and states the consequence where it is not. What takes a RepairWork throws Error.

#include <set>

#include "core/health/producers/lost_markers.h"
#include "core/repair/repair_work.h"

namespace core {

/// Call it after the .log files are written and the lost ranges recorded, and before transaction indexes and snapshots
/// are rebuilt. The files from before the repair are consulted too. Returns the segments that it wrote to, whose
/// indexes must be rebuilt. `beyondEnd`: no replica will supply markers after the log end and the lost ranges.
std::set<Offset> restoreMarkersStep(RepairWork& work, const MarkerWitnesses& witnesses, bool beyondEnd = false);

/// For a log that was shortened and must not grow again: the transactions that have lost their marker. `partition` is
/// in `after`, and `lost` are the offsets that were removed.
Result<std::vector<ChangedTransaction>> transactionsCutOff(const Overlay& after, const PartitionDir& partition,
                                                           const std::vector<LostRange>& lost,
                                                           const RunContext& context);
/// Records those of the partition at work.
void stateCutOffTransactionsStep(RepairWork& work);

/// Call it before transaction indexes or snapshots are replaced. Returns why they must stay: they are the only trace of
/// a marker inside the log. Markers after the log end are recorded as changed transactions instead, because a follower
/// can fetch them only once their entries are gone.
std::optional<Text> whyProducerFilesStay(RepairWork& work);

} // namespace core
