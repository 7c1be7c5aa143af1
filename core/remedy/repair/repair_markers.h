#pragma once
// What a repair does about transaction markers in the offsets that it gives up. Without its COMMIT or ABORT marker, a
// transaction takes the outcome of its producer's next one, or stays open. So a marker is written again where its
// outcome is proven, and the plan states the consequence where it is not. Functions that take a RepairWork throw Error.

#include <set>

#include "core/diagnosis/producers/lost_markers.h"
#include "core/remedy/repair/repair_work.h"

namespace core {

/// The offsets that the repair has recorded as lost so far.
OffsetSet offsetsGivenUpBy(const RepairWork& work);

/// Writes the lost markers that are proven, and records the transactions of the others as changed. Returns the base
/// offsets of the segments that it wrote to, whose indexes must be rebuilt.
///
/// Call it after the .log files are written and the lost ranges recorded, and before transaction indexes and snapshots
/// are rebuilt. The files from before the repair are consulted too. Set `beyondEnd` if no replica will supply markers
/// after the log end and the lost ranges.
std::set<Offset> restoreMarkersStep(RepairWork& work, const MarkerWitnesses& witnesses, bool beyondEnd = false);

/// Returns the transactions that have lost their marker, for a log that was shortened and must not grow again.
/// `partition` is in `after`, and `lost` are the offsets that were removed.
Result<std::vector<ChangedTransaction>> transactionsCutOff(const Overlay& after, const PartitionDir& partition,
                                                           const std::vector<LostRange>& lost,
                                                           const RunContext& context);

/// The plan's words for a segment that loses its corrupt data. restoreMarkersStep() replaces them if that data held
/// nothing but markers, which it writes again.
Text removeCorruptDataAction();

/// Records in `work` the transactions whose markers were in the end that it has cut off its partition.
void stateCutOffTransactionsStep(RepairWork& work);

/// Records in `work` the transactions whose markers can have been in the gaps that it has given up.
void stateTransactionsOfGapsStep(RepairWork& work);

/// Warns if a tiered log has lost all its local records, together with the snapshot that showed which transactions were
/// open before them.
void stateTransactionsOfLostLocalLog(RepairWork& work, Offset lostFrom);

/// Says which transaction would hang only because log recovery is forced on this partition. Without a producer
/// snapshot, a clean startup forgets the open transactions. Log recovery finds them again, also those whose markers
/// were lost with the end of the log. Nothing if there is no such transaction.
Result<std::optional<Text>> whyRecoveryBlocksConsumers(const PartitionDir& partition, const RunContext& context);

/// Call this before the transaction indexes and producer snapshots are replaced. It returns why they must stay, if they
/// are the only trace of a lost marker inside the log.
///
/// Otherwise it changes `work`: transactions whose markers were after the log end are recorded as changed. The files
/// need not stay for those. The replica can fetch such a marker from its leader again, but only once its own
/// transaction index and snapshots no longer have entries for offsets beyond its log. With `changesTxnIndexes`, so are
/// those that may have ended in a gap, because the new index gives them the outcome of their producer's next marker.
std::optional<Text> whyProducerFilesStay(RepairWork& work, bool changesTxnIndexes);

} // namespace core
