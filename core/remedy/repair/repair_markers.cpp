// findLostMarkers() says which transactions have lost their marker, and gives the marker where other files prove it.
// restoreMarkersStep() then
//   1. records each transaction without a proven marker as changed,
//   2. corrects the lost ranges: a marker that is written again is no loss, but it can reveal other lost offsets,
//   3. warns if the loss may have had the marker of a transaction whose records are in tiered storage,
//   4. inserts the markers into their segments.
//
// Four other functions write no marker. They only announce ("state") changed transactions in the plan:
//   function                       called for          announces the transactions
//   transactionsCutOff()           log recovery        that lack a marker anywhere; no other step of that plan does
//   stateCutOffTransactionsStep()  a truncation        whose marker was at the log end, the only part that it changes
//   stateTransactionsOfGapsStep()  an accepted gap     whose marker may have been in that gap
//   whyProducerFilesStay()         a rebuild of files  that provably ended, or whose outcome a new index decides
//
// The search reads the whole log. The functions named ...Step() skip it for Kafka before 0.11.
// The other two search in any case, which does no harm: a log of such a version has no transaction to find.
//
// A LostMarker describes one transaction whose marker may have been in a gap, from `holeFrom` to `holeTo`:
//   marker  is set if the outcome is proven, and is then the batch to write
//   ended   the transaction is proven to have ended in the gap. Otherwise it may have gone on after it
//   atEnd   the gap is at the end of the log: no batch follows it
//
// A MarkerSearch says where to look, and what to consult:
//   givenUp    offsets that the repair has removed. Any other gap may be the cleaner's, and needs proof of a marker
//   beyondEnd  also look above both the log end and `givenUp`. That is wrong for a replica that will fetch from there
//   before     the replica as it was before the repair, whose files may still have the marker or show its outcome
//   witnesses  the other replicas, and log dirs with __transaction_state
//
// `work.lose()` announces offsets as lost, `work.regain()` takes one back, and `work.change()` announces that the
// outcome of a transaction may change. `work.run()` is the RunContext.

#include "core/remedy/repair/repair_markers.h"

#include <algorithm>
#include <map>

#include "core/base/release_rules.h"
#include "core/diagnosis/offsets/lost_offsets.h"
#include "core/diagnosis/offsets/replica_facts.h"
#include "core/io/growing_content.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

constexpr std::size_t kMostNamedMarkers = 3; // in the plan, for each file

/// The same partition dir as it is on disk; nothing if the repair creates it.
std::optional<PartitionDir> partitionBefore(const Overlay& overlay, const PartitionDir& now)
{
    const Result<PartitionDir> partition = glancePartition(overlay.baseDirectory(), now.dir, now.root);
    return partition && !partition.value().segments.empty() ? std::optional(partition.value()) : std::nullopt;
}

/// What the plan says of a transaction whose marker is not written again.
ChangedTransaction changeOf(const LostMarker& lost, const std::string& dir)
{
    Text text = lostMarkerText(lost, dir);
    if (lost.atEnd) {
        // Replication only appends, so it can bring back a marker after the log end, but none inside the log.
        text = sentence(TR("%1 A follower fetches the marker again if its leader has it."), {text});
    }
    return {.dir = dir,
            .producerId = lost.producerId,
            .firstOffset = lost.firstOffset,
            .lastOffset = lost.lastOffset,
            .records = lost.records,
            .consequence = std::move(text)};
}

/// Whether an earlier step of the repair has recorded this transaction as changed.
bool isStated(const RepairWork& work, const LostMarker& lost)
{
    return std::ranges::any_of(work.outcome().transactions, [&](const ChangedTransaction& each) {
        return each.producerId == lost.producerId && each.lastOffset == lost.lastOffset;
    });
}

/// A new transaction index gives a transaction whose marker was in a gap the outcome of its producer's next marker.
void stateTransactionsDecidedByIndex(RepairWork& work, const PartitionDir& partition)
{
    const bool wasNeverCompacted = partition.root->known && !cleanupPolicyOf(partition, work.settings()).everCompacted;
    for (const LostMarker& lost :
         orThrow(findLostMarkers(partition, {.gapsAreLosses = wasNeverCompacted}, work.run()))) {
        if (!lost.atEnd && lost.otherwise != TxnEnd::Unknown && !isStated(work, lost)) {
            work.change(changeOf(lost, work.dir()));
        }
    }
}

/// A marker beyond the log end and the lost ranges shows that the offsets before it existed too, so they are lost.
void loseOffsetsBefore(RepairWork& work, Offset marker, Offset logEnd)
{
    Offset knownEnd = logEnd;
    for (const LostRange& range : work.outcome().lost) {
        knownEnd = std::max(knownEnd, range.to);
    }
    if (marker > knownEnd) {
        work.lose({.from = knownEnd, .to = marker});
    }
}

/// Announces the offsets at which a marker is written by guess. A marker whose exact offset is unknown takes the first
/// free offset of its gap. If the gap is 10 to 12, that is 10. But 10 may have held a record, and with the marker
/// there, no later check would see that anything is missing at 10. So offset 10 is announced as lost.
/// `givenUp` are the lost offsets before any marker has regained its own.
void loseGuessedOffsets(RepairWork& work, const PartitionDir& partition, const std::vector<LostMarker>& markers,
                        const OffsetSet& givenUp)
{
    std::vector<OffsetSpan> taken;
    std::vector<OffsetSpan> gaps;
    for (const LostMarker& lost : markers) {
        // Below the cleaner point, gaps are normal, so nothing suggests that the offset still had a record.
        if (!lost.marker || partition.cleanerPoint > lost.marker->offset) {
            continue;
        }

        // A gap at the log end can be endless. Only the part that is given up is known to have been written.
        OffsetSet gap({OffsetSpan{lost.holeFrom, lost.holeTo}});
        if (lost.atEnd) {
            gap = commonOffsets(gap, givenUp);
        }
        const OffsetSet place({OffsetSpan{lost.marker->offset, lost.marker->offset + 1}});
        std::ranges::copy(gap.spans(), std::back_inserter(gaps));
        if (!commonOffsets(place, gap).empty()) {
            taken.push_back(place.spans().front());
        }
    }

    // regainedOffsets() returns the offsets that hide no record: the marker's offset is known exactly, or markers fill
    // the whole gap. It gets the markers' own gaps here, and not the announced losses as in regainMarkers(), because a
    // gap that was there before the repair need not have been announced.
    const OffsetSet guessed = OffsetSet(std::move(taken)) - regainedOffsets(markers, OffsetSet(std::move(gaps)));
    const OffsetSet notYetRecorded = guessed - offsetsGivenUpBy(work);
    for (const OffsetSpan& span : notYetRecorded.spans()) {
        work.lose({.from = span.from, .to = span.to});
    }
}

/// `remote` are the offsets in tiered storage that the loss follows.
void warnOfTieredTransactions(RepairWork& work, OffsetSpan remote)
{
    // Offsets have no subtraction of a number, so `+ -1` gives the last offset before the loss.
    work.change({.dir = work.dir(),
                 .firstOffset = remote.from,
                 .lastOffset = remote.to + -1,
                 .consequence = sentence(TR("%1 may be missing transaction markers at or after offset %2. If a "
                                            "transaction was open at that point, read_committed consumers can get "
                                            "the wrong outcome for that transaction's records in tiered storage."),
                                         {arg::path(work.dir()), remote.to})});
}

/// Warns if the lost offsets follow records in tiered storage. Say that offsets 0 to 99 are uploaded, 100 to 149 are
/// given up, and the local segments begin at 150. A transaction that was open at 99 may have had its marker in the
/// loss. No local file shows which transactions were open there, or whether any was, so the warning names no producer.
void stateTieredTransactions(RepairWork& work, const PartitionDir& partition)
{
    // Tri::Unknown lets the partition's files show whether it is tiered, because the topic's settings may be unknown.
    const OffsetSpan remote = offsetsBeforeLocalSegments(partition, Tri::Unknown);
    const OffsetSet lost = offsetsGivenUpBy(work);

    // `remote` is everything from the log start offset to the first local segment, 0 to 149 in the example, and so
    // includes the loss. If the loss begins at `remote.from`, no record precedes it. If it begins in the local
    // segments, findLostMarkers() deals with it. The warning covers everything from the first lost offset on, so later
    // losses need none of their own.
    const bool keepsRemoteRecordsBeforeLoss =
        !lost.empty() && remote.contains(lost.first()) && lost.first() > remote.from;
    if (keepsRemoteRecordsBeforeLoss) {
        warnOfTieredTransactions(work, {remote.from, lost.first()});
    }
}

/// Takes the offsets of the markers that are written again out of the lost ranges. A marker that only takes the first
/// free offset of a larger lost range regains nothing, because a record may have had that offset.
void regainMarkers(RepairWork& work, const std::vector<LostMarker>& markers)
{
    const OffsetSet regained = regainedOffsets(markers, offsetsGivenUpBy(work));
    for (const OffsetSpan& span : regained.spans()) {
        for (Offset offset = span.from; offset < span.to; offset = offset + 1) {
            work.regain(offset, kMarkerBytes);
        }
    }
}

Text describeMarker(const LostMarker& lost)
{
    return sentence(lost.marker->abort ? TR("The ABORT marker of producer %1 is written again at offset %2. %3")
                                       : TR("The COMMIT marker of producer %1 is written again at offset %2. %3"),
                    {arg::number(lost.producerId), lost.marker->offset, markerProofText(lost.proof)});
}

/// The content of a .log file with the `markers`, which are in offset order, between its batches.
FileContent logWithMarkers(const FileContent& log, const std::vector<const LostMarker*>& markers,
                           const RunContext& context)
{
    GrowingContent content;
    std::uint64_t copiedUpTo = 0;
    std::size_t nextMarker = 0;
    const auto insertMarkersBelow = [&](Offset offset, std::uint64_t pos) {
        while (nextMarker < markers.size() && markers[nextMarker]->marker->offset < offset) {
            orThrow(content.append(log, copiedUpTo, pos - copiedUpTo));
            orThrow(content.append(writeTxnMarker(*markers[nextMarker]->marker)));
            copiedUpTo = pos;
            ++nextMarker;
        }
    };

    std::uint64_t endOfBatches = 0;
    orThrow(walkLogOnce(log, context, [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            insertMarkersBelow(batch.header.baseOffset, static_cast<std::uint64_t>(batch.header.pos.value));
            endOfBatches = batch.header.end();
        }
        return true;
    }));

    // The remaining markers follow the last batch directly, before any bytes that are no batch.
    insertMarkersBelow(Offset{INT64_MAX}, endOfBatches);
    orThrow(content.append(log, copiedUpTo, log.size() - copiedUpTo));
    return orThrow(content.finish());
}

/// Rewrites a segment with the `markers`, which are in offset order, and names the first of them in the plan.
void insertMarkers(RepairWork& work, const Segment& segment, const std::vector<const LostMarker*>& markers)
{
    const std::string path = work.in(segment.log.name);
    const FileContent log = work.open(path);
    work.write(path, logWithMarkers(log, markers, work.run().withoutProgress()),
               sentence(TR("Write the lost transaction markers again")), /*why=*/{});

    // With nothing left to lose, the corrupt data held only these markers.
    if (work.outcome().lost.empty()) {
        const Sentence replace{TR_N("Replace %n corrupt transaction markers"), "Replace a corrupt transaction marker"};
        work.replaceAction(path, removeCorruptDataAction(), {replace, /*args=*/{}, std::ssize(markers)});
    }

    // The markers are the reason. If the repair has already changed this file, they follow the reason for that change.
    for (std::size_t i = 0; i < std::min(markers.size(), kMostNamedMarkers); ++i) {
        work.addReason(path, describeMarker(*markers[i]));
    }
    if (markers.size() > kMostNamedMarkers) {
        const auto unnamed = static_cast<std::int64_t>(markers.size() - kMostNamedMarkers);
        work.addReason(path, {{TR_N("%n more markers are written."), "%n more marker is written."},
                              /*args=*/{},
                              unnamed});
    }
}

} // namespace

Text removeCorruptDataAction()
{
    return sentence(TR("Remove the corrupt data from the segment"));
}

OffsetSet offsetsGivenUpBy(const RepairWork& work)
{
    return offsetsOfRanges(work.outcome().lost);
}

std::set<Offset> restoreMarkersStep(RepairWork& work, const MarkerWitnesses& witnesses, bool beyondEnd)
{
    if (!rulesOf(work.settings().release).producerStates) { // this Kafka version has no transactions
        return {};
    }
    const PartitionDir partition = work.partition();
    const MarkerSearch search{.givenUp = work.outcome().lost,
                              .beyondEnd = beyondEnd,
                              .before = partitionBefore(*work.overlay(), partition),
                              .witnesses = witnesses};
    const std::vector<LostMarker> found = orThrow(findLostMarkers(partition, search, work.run()));

    Offset logEnd = glanceLogEnd(partition).value_or(Offset{0});
    std::map<Offset, std::vector<const LostMarker*>> bySegment;
    for (const LostMarker& lost : found) {
        if (!lost.marker) {
            work.change(changeOf(lost, work.dir()));
            continue;
        }
        if (lost.atEnd) {
            // `found` is in offset order, and each marker extends the log. If the log ends at 100 and markers are
            // written at 102 and 105, the lost offsets are 100, 101, 103 and 104, but not 102.
            loseOffsetsBefore(work, lost.marker->offset, logEnd);
            logEnd = std::max(logEnd, lost.marker->offset + 1);
        }

        // segmentOf() is not null: findLostMarkers() only gives a marker for an offset that a segment can hold.
        bySegment[partition.segmentOf(lost.marker->offset)->base].push_back(&lost);
    }

    // The order of these two matters. A guessed offset is announced as a range of its own, which its marker fills. If
    // regainMarkers() came second, it would take that range back.
    const OffsetSet givenUp = offsetsGivenUpBy(work);
    regainMarkers(work, found);
    loseGuessedOffsets(work, partition, found, givenUp);
    stateTieredTransactions(work, partition);

    std::set<Offset> written;
    for (const auto& [base, markers] : bySegment) {
        insertMarkers(work, *partition.segment(base), markers);
        written.insert(base);
    }
    work.settleMarkers(); // each marker is now written or announced, which whyProducerFilesStay() relies on
    return written;
}

Result<std::vector<ChangedTransaction>> transactionsCutOff(const Overlay& after, const PartitionDir& partition,
                                                           const std::vector<LostRange>& lost,
                                                           const RunContext& context)
{
    // Log recovery is planned without a RepairWork, and this is its only statement about transactions. So every
    // transaction counts, also one whose marker was inside the log.
    const MarkerSearch search{.givenUp = lost, .beyondEnd = true, .before = partitionBefore(after, partition)};
    ASSIGN_OR_RETURN(const auto found, findLostMarkers(partition, search, context));
    std::vector<ChangedTransaction> changed;
    std::ranges::transform(found, std::back_inserter(changed),
                           [&](const LostMarker& each) { return changeOf(each, partition.dir); });
    return changed;
}

void stateCutOffTransactionsStep(RepairWork& work)
{
    if (!rulesOf(work.settings().release).producerStates) { // this Kafka version has no transactions
        return;
    }
    const PartitionDir partition = work.partition();
    const MarkerSearch search{
        .givenUp = work.outcome().lost, .beyondEnd = true, .before = partitionBefore(*work.overlay(), partition)};
    for (const LostMarker& lost : orThrow(findLostMarkers(partition, search, work.run()))) {
        // A truncation only answers for the end that it cuts off. One repair can cut more than once, and must not
        // announce a transaction twice.
        if (lost.atEnd && !isStated(work, lost)) {
            work.change(changeOf(lost, work.dir()));
        }
    }
}

void stateTransactionsOfGapsStep(RepairWork& work)
{
    const PartitionDir partition = work.partition();
    if (!rulesOf(work.settings().release).producerStates || partition.segments.empty()) {
        return;
    }
    const OffsetSet gaps = offsetsGivenUpBy(work);
    for (const LostMarker& lost : orThrow(findLostMarkers(partition, {.givenUp = work.outcome().lost}, work.run()))) {
        if (!commonOffsets(gaps, OffsetSet({OffsetSpan{lost.holeFrom, lost.holeTo}})).empty()) {
            work.change(changeOf(lost, work.dir()));
        }
    }

    // What was open in tiered storage is unknown. The warning is for topics whose producers are seen to abort.
    if (std::ranges::any_of(partition.segments, [](const Segment& segment) { return segment.txnIndex.has_value(); })) {
        stateTieredTransactions(work, partition);
    }
}

void stateTransactionsOfLostLocalLog(RepairWork& work, Offset lostFrom)
{
    const std::optional<PartitionDir> before = partitionBefore(*work.overlay(), work.partition());
    if (!before || !isTiered(work.settings())) {
        return;
    }

    const OffsetSpan remote = offsetsBeforeLocalSegments(*before, Tri::Yes);
    const auto& snapshot = before->segments.front().snapshot;
    const bool showsOpenTransactions = snapshot && snapshot->size > 0;
    if (remote.from < lostFrom && remote.to == lostFrom && !showsOpenTransactions) {
        warnOfTieredTransactions(work, remote);
    }
}

Result<std::optional<Text>> whyRecoveryBlocksConsumers(const PartitionDir& partition, const RunContext& context)
{
    const auto isSnapshot = [](const NamedFile& file) {
        return liveBase(file.name, FileKind::ProducerSnapshot).has_value();
    };
    const bool forgetsTransactions = partition.root->cleanMarker && std::ranges::none_of(partition.files, isSnapshot);
    if (!forgetsTransactions || partition.highWatermark <= glanceLogEnd(partition)) {
        return std::optional<Text>();
    }

    ASSIGN_OR_RETURN(const auto found, findLostMarkers(partition, {.beyondEnd = true}, context));
    const auto hanging = std::ranges::find_if(found, &LostMarker::atEnd);
    if (hanging == found.end()) {
        return std::optional<Text>();
    }
    return std::optional(lostMarkerText(*hanging, partition.dir));
}

std::optional<Text> whyProducerFilesStay(RepairWork& work, bool changesTxnIndexes)
{
    if (work.markersAreSettled()) { // restoreMarkersStep() has already used what these files show
        return std::nullopt;
    }

    // The files that are about to be replaced are still in place, and a rebuild removes no offsets. So the search needs
    // neither `before` nor `givenUp`.
    const PartitionDir partition = work.partition();
    const std::vector<LostMarker> found = orThrow(findLostMarkers(partition, {.beyondEnd = true}, work.run()));

    // Only a transaction that has provably ended keeps the files. Any other may as well have gone on after the gap.
    const auto inside = std::ranges::find_if(found, [](const LostMarker& lost) { return lost.ended && !lost.atEnd; });
    if (inside != found.end()) {
        return sentence(TR("%1 The transaction indexes and producer snapshots are the evidence of this, "
                           "so they are not rebuilt. Restore or salvage the log first."),
                        {lostMarkerText(*inside, work.dir())});
    }

    // All the ended transactions that are left had their markers after the log end.
    for (const LostMarker& lost : found) {
        if (lost.ended && !isStated(work, lost)) {
            work.change(changeOf(lost, work.dir()));
        }
    }
    if (changesTxnIndexes) {
        stateTransactionsDecidedByIndex(work, partition);
    }
    return std::nullopt;
}

} // namespace core
