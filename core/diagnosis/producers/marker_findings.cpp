#include "core/diagnosis/producers/marker_findings.h"

#include "core/diagnosis/producers/lost_markers.h"
#include "core/storage/internal_topics/transaction_log.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

/// One finding counts all lost markers of a segment. It describes an undecided one if there is any.
void reportMarkersOf(CheckContext& context, const Segment& segment, const std::vector<const LostMarker*>& markers)
{
    const auto undecided = std::ranges::find_if(markers, [](const LostMarker* each) { return !each->marker; });
    const LostMarker& lost = undecided != markers.end() ? **undecided : *markers.front();
    FindingDraft finding = context.draft("txn-marker-lost", Severity::Wrong, segment);
    finding.fact("producerId", lost.producerId)
        .fact("firstOffset", lost.firstOffset)
        .fact("lastOffset", lost.lastOffset);
    const std::string& dir = context.partition().dir;
    finding.phrase("lost", lostMarkerText(lost, dir.substr(dir.rfind('/') + 1)));
    if (lost.marker) {
        finding.fact("outcome", std::string(lost.marker->abort ? "ABORT" : "COMMIT"))
            .phrase("proof", markerProofText(lost.proof));
    } else {
        finding.variant("undecided");
    }
    if (lost.marker && lost.exactOffset) {
        finding.fact("markerOffset", lost.marker->offset);
    }
    finding.count = markers.size();
    context.report(std::move(finding));
}

} // namespace

bool isKnownBeyond(const PartitionDir& partition, Offset end)
{
    const Segment& last = partition.segments.back();
    const TxnIndexView index(openFileOrEmpty(partition, last.txnIndex), last.base);
    return partition.highWatermark > end || (index.slots() > 0 && index.at(index.slots() - 1).lastOffset >= end) ||
           std::ranges::any_of(partition.files, [&](const NamedFile& each) {
               return liveBase(each.name, FileKind::ProducerSnapshot) > end;
           });
}

void reportLostMarkers(CheckContext& context, const RunContext& run)
{
    const PartitionDir& partition = context.partition();
    if (!context.wants("txn-marker-lost") || (partition.name && partition.name->state != PartitionDirState::Live)) {
        return;
    }

    // The result depends on the coordinator's whole log, so the cache must never replay this walk.
    context.relyOn([](const CheckContext&) { return false; });

    // A running broker writes its files one after the other, and a follower fetches its end again.
    const bool beyondEnd = partition.root->lock != LockState::Held && context.isReplicated() != true;
    const Result<std::vector<LostMarker>> found = findLostMarkers(
        partition, {.beyondEnd = beyondEnd, .witnesses = {{}, context.transactionLog().logDirs()}}, run);
    if (!found) {
        context.keepError(found.error());
        return;
    }

    std::map<const Segment*, std::vector<const LostMarker*>> bySegment;
    for (const LostMarker& lost : found.value()) {
        // Nobody reads what is below the log start offset, and an open end is the subject of other findings.
        if (lost.lastOffset >= partition.logStart() && (lost.ended || !lost.atEnd)) {
            bySegment[partition.segmentOf(lost.marker ? lost.marker->offset : lost.holeFrom)].push_back(&lost);
        }
    }
    for (const auto& [segment, markers] : bySegment) {
        reportMarkersOf(context, *segment, markers);
    }
}

} // namespace core
