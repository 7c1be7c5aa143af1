#include "core/repair/repair_markers.h"

#include <algorithm>
#include <map>

#include "core/base/release_rules.h"
#include "core/io/growing_content.h"
#include "core/offsets/replica_facts.h"

namespace core {

namespace {

constexpr std::size_t kMostNamedMarkers = 3; // for each file

/// The same partition dir as it is on disk; nothing if the repair creates it.
std::optional<PartitionDir> partitionBefore(const Overlay& overlay, const PartitionDir& now)
{
    const Result<PartitionDir> partition = glancePartition(overlay.baseDirectory(), now.dir, now.root);
    return partition && !partition.value().segments.empty() ? std::optional(partition.value()) : std::nullopt;
}

ChangedTransaction changeOf(const LostMarker& lost, const std::string& dir)
{
    Text text = lostMarkerText(lost, dir);
    if (lost.atEnd) {
        text = sentence(CORE_TEXT("core", "%1 A follower fetches the marker again if its leader has it."),
                        {arg::text(text)});
    }
    return {dir, lost.producerId, lost.firstOffset, lost.lastOffset, lost.records, std::move(text)};
}

bool isStated(const RepairWork& work, const LostMarker& lost)
{
    return std::ranges::any_of(work.outcome().transactions, [&](const ChangedTransaction& each) {
        return each.producerId == lost.producerId && each.lastOffset == lost.lastOffset;
    });
}

/// A marker after the offsets that are known to be lost shows that those before it were there too.
void loseUpTo(RepairWork& work, const LostMarker& lost, Offset end)
{
    for (const LostRange& range : work.outcome().lost) {
        end = std::max(end, range.to);
    }
    if (lost.marker->offset > end) {
        work.lose({end, lost.marker->offset, 0});
    }
}

OffsetSet offsetsLostIn(const RepairWork& work)
{
    std::vector<OffsetSpan> lost;
    for (const LostRange& range : work.outcome().lost) {
        lost.push_back({range.from, range.to});
    }
    return OffsetSet(std::move(lost));
}

/// A marker that merely takes a free offset of a gap would hide that a record may have had that offset.
void loseGuessedOffsets(RepairWork& work, const PartitionDir& partition, const std::vector<LostMarker>& markers)
{
    std::vector<OffsetSpan> taken;
    std::vector<OffsetSpan> gaps;
    for (const LostMarker& each : markers) {
        if (each.marker && !each.atEnd && partition.cleanerPoint <= each.marker->offset) {
            taken.push_back({each.marker->offset, each.marker->offset + 1});
            gaps.push_back({each.holeFrom, each.holeTo});
        }
    }
    const OffsetSet guessed = OffsetSet(std::move(taken)) - regainedOffsets(markers, OffsetSet(std::move(gaps)));
    for (const OffsetSet unnamed = guessed - offsetsLostIn(work); const OffsetSpan span : unnamed.spans()) {
        work.lose({span.from, span.to, 0});
    }
}

/// No file here shows which transactions were open where the records in tiered storage end.
void stateTieredTransactions(RepairWork& work, const PartitionDir& partition)
{
    const OffsetSpan remote = offsetsBeforeLocalSegments(partition, Tristate::Unknown);
    const OffsetSet lost = offsetsLostIn(work);
    const bool keepsRemoteRecordsBeforeLoss =
        !lost.empty() && remote.contains(lost.first()) && lost.first() > remote.from;
    if (!keepsRemoteRecordsBeforeLoss) {
        return;
    }
    work.change({work.dir(), -1, remote.from, lost.first() + -1, 0,
                 sentence(CORE_TEXT("core", "%1 may lack transaction markers from offset %2 on. If a transaction was "
                                            "open there, read_committed consumers can get the wrong outcome for its "
                                            "records in tiered storage."),
                          {arg::path(work.dir()), arg::offset(lost.first().value)})});
}

void regainMarkers(RepairWork& work, const std::vector<LostMarker>& markers)
{
    for (const OffsetSet all = regainedOffsets(markers, offsetsLostIn(work)); const OffsetSpan span : all.spans()) {
        for (Offset offset = span.from; offset < span.to; offset = offset + 1) {
            work.regain(offset, kMarkerBytes);
        }
    }
}

Text describeMarker(const LostMarker& lost)
{
    return sentence(
        lost.marker->abort ? CORE_TEXT("core", "The ABORT marker of producer %1 is written again at offset %2. %3")
                           : CORE_TEXT("core", "The COMMIT marker of producer %1 is written again at offset %2. %3"),
        {arg::number(lost.producerId), arg::offset(lost.marker->offset.value), arg::text(markerProofText(lost.proof))});
}

/// `markers` are in offset order.
void insertMarkers(RepairWork& work, const Segment& segment, const std::vector<const LostMarker*>& markers)
{
    const std::string path = work.in(segment.log.name);
    const FileContent log = work.open(path);
    GrowingContent content;
    std::uint64_t copied = 0;
    auto next = markers.begin();
    const auto insertBefore = [&](Offset offset, std::uint64_t pos) {
        for (; next != markers.end() && (*next)->marker->offset < offset; ++next) {
            orThrow(content.append(log, copied, pos - copied));
            orThrow(content.append(writeTxnMarker(*(*next)->marker)));
            copied = pos;
        }
    };
    std::uint64_t end = 0;
    orThrow(walkLog(log, {}, work.run().withoutProgress(), [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            insertBefore(batch.header.baseOffset, static_cast<std::uint64_t>(batch.header.pos.value));
            end = batch.header.end();
        }
        return true;
    }));
    insertBefore(Offset{INT64_MAX}, end);
    orThrow(content.append(log, copied, log.size() - copied));
    work.write(
        path, orThrow(content.finish()), sentence(CORE_TEXT("core", "Write the lost transaction markers again")),
        sentence(CORE_TEXT("core", "A transaction without its marker takes the outcome of the producer's next one.")));
    for (std::size_t i = 0; i < std::min(markers.size(), kMostNamedMarkers); ++i) {
        work.addReason(path, describeMarker(*markers[i]));
    }
    if (markers.size() > kMostNamedMarkers) {
        work.addReason(path, {{CORE_TEXT_N("core", "%n more markers are written."), "%n more marker is written."},
                              {},
                              static_cast<std::int64_t>(markers.size() - kMostNamedMarkers)});
    }
}

} // namespace

std::set<Offset> restoreMarkersStep(RepairWork& work, const MarkerWitnesses& witnesses, bool beyondEnd)
{
    if (!rulesOf(work.settings().release).producerStates) {
        return {};
    }
    const PartitionDir partition = work.partition();
    const std::vector<LostMarker> found = orThrow(findLostMarkers(
        partition, {work.outcome().lost, beyondEnd, partitionBefore(*work.overlay(), partition), witnesses},
        work.run()));
    Offset end = glanceLogEnd(partition).value_or(Offset{0});
    std::map<Offset, std::vector<const LostMarker*>> bySegment;
    for (const LostMarker& lost : found) {
        if (!lost.marker) {
            work.change(changeOf(lost, work.dir()));
            continue;
        }
        if (lost.atEnd) {
            loseUpTo(work, lost, end);
            end = std::max(end, lost.marker->offset + 1);
        }
        bySegment[partition.segmentOf(lost.marker->offset)->base].push_back(&lost);
    }
    regainMarkers(work, found);
    loseGuessedOffsets(work, partition, found);
    stateTieredTransactions(work, partition);
    std::set<Offset> written;
    for (const auto& [base, markers] : bySegment) {
        insertMarkers(work, *partition.segment(base), markers);
        written.insert(base);
    }
    work.settleMarkers();
    return written;
}

Result<std::vector<ChangedTransaction>> transactionsCutOff(const Overlay& after, const PartitionDir& partition,
                                                           const std::vector<LostRange>& lost,
                                                           const RunContext& context)
{
    const auto found = findLostMarkers(partition, {lost, true, partitionBefore(after, partition)}, context);
    if (!found) {
        return found.error();
    }
    std::vector<ChangedTransaction> changed;
    std::ranges::transform(found.value(), std::back_inserter(changed),
                           [&](const LostMarker& each) { return changeOf(each, partition.dir); });
    return changed;
}

void stateCutOffTransactionsStep(RepairWork& work)
{
    if (!rulesOf(work.settings().release).producerStates) {
        return;
    }
    const PartitionDir partition = work.partition();
    const MarkerSearch search{work.outcome().lost, true, partitionBefore(*work.overlay(), partition)};
    for (const LostMarker& lost : orThrow(findLostMarkers(partition, search, work.run()))) {
        if (lost.atEnd && !isStated(work, lost)) {
            work.change(changeOf(lost, work.dir()));
        }
    }
}

std::optional<Text> whyProducerFilesStay(RepairWork& work)
{
    if (work.markersAreSettled()) {
        return std::nullopt;
    }
    const std::vector<LostMarker> found = orThrow(findLostMarkers(work.partition(), {.beyondEnd = true}, work.run()));
    const auto inside = std::ranges::find_if(found, [](const LostMarker& lost) { return lost.ended && !lost.atEnd; });
    if (inside != found.end()) {
        return sentence(CORE_TEXT("core",
                                  "%1 The transaction indexes and producer snapshots show this, so they are not "
                                  "rebuilt. Restore or salvage the log first."),
                        {arg::text(lostMarkerText(*inside, work.dir()))});
    }
    for (const LostMarker& lost : found) {
        if (lost.ended && !isStated(work, lost)) {
            work.change(changeOf(lost, work.dir()));
        }
    }
    return std::nullopt;
}

} // namespace core
