// The search has three stages:
//   1. cut_transactions.h finds the holes of the log, and the transactions that were open when one began ("cuts").
//   2. marker_evidence.h asks the replica's own files, the other replicas and then the coordinator whether each cut
//      ended in a hole, where, and how.
//   3. This file decides. A cut is reported if it may have ended in a hole and the log would give it another end
//      without the marker. If its outcome is known, it gets a marker that a repair can write.

#include "core/diagnosis/producers/lost_markers.h"

#include <algorithm>
#include <set>

#include "core/diagnosis/producers/marker_evidence.h"

namespace core {

namespace {

/// Only two different topic IDs say no. Before Kafka 2.8 there is no partition.metadata to compare.
bool isSameTopic(const PartitionDir& a, const PartitionDir& b)
{
    return !a.metadata || !b.metadata || a.metadata->fault || b.metadata->fault ||
           a.metadata->topicId == b.metadata->topicId;
}

TxnEnd outcomeOfMarker(const TxnMarker& marker)
{
    return marker.abort ? TxnEnd::Abort : TxnEnd::Commit;
}

/// The outcome that the log gives the transaction if nothing is written into its holes. `ends` are the outcomes of the
/// later cuts, by index.
TxnEnd outcomeWithoutMarker(const CutTransaction& cut, const std::vector<TxnEnd>& ends)
{
    if (cut.successor) {
        return ends[*cut.successor];
    }
    return cut.markersAfter.empty() ? TxnEnd::Unknown : outcomeOfMarker(cut.markersAfter.front());
}

class MarkerDecision {
public:
    MarkerDecision(const PartitionDir& log, const MarkerSearch& search, const RunContext& context)
        : log_(log)
        , search_(search)
        , context_(context)
        , cuts_(findCutTransactions(log, search, context))
    {
    }

    std::vector<LostMarker> run()
    {
        if (cuts_.list.empty()) {
            return {};
        }

        consultCopies();
        askCoordinator();
        for (const CutTransaction& cut : cuts_.list) {
            if (cut.markerOffset) {
                taken_.insert(*cut.markerOffset);
            }
        }

        // What becomes of a transaction depends on the next one, so they are decided backwards.
        std::vector<std::optional<LostMarker>> decided(cuts_.list.size());
        std::vector<TxnEnd> ends(cuts_.list.size(), TxnEnd::Unknown);
        for (std::size_t i = cuts_.list.size(); i-- > 0;) {
            const CutTransaction& cut = cuts_.list[i];
            const TxnEnd otherwise = outcomeWithoutMarker(cut, ends);
            decided[i] = decide(cut, otherwise);
            ends[i] = decided[i] && decided[i]->marker ? decided[i]->outcome : otherwise;
        }
        return joined(std::move(decided));
    }

private:
    /// The files of this replica that have the most evidence: those from before a change, if there are any.
    const PartitionDir& ownFiles() const
    {
        return search_.before && isSameTopic(*search_.before, log_) ? *search_.before : log_;
    }

    void consultCopies()
    {
        consultCopy(cuts_, ownFiles(), /*own=*/true, context_);
        for (const PartitionDir& replica : search_.witnesses.replicas) {
            if (isSameTopic(replica, log_)) {
                consultCopy(cuts_, replica, /*own=*/false, context_);
            }
        }
    }

    /// The holes in which the transaction's marker can have been, narrowed to the bounds that the evidence gives.
    std::vector<LogHole> placesOf(const CutTransaction& cut) const
    {
        std::vector<LogHole> places;
        for (LogHole hole : cuts_.holesOf(cut)) {
            const bool possible = hole.mayHoldMarker() || (cut.markerOffset && hole.holds(*cut.markerOffset));
            hole.from = std::max(hole.from, cut.markerOffset.value_or(cut.notBefore));
            hole.to = std::min(hole.to, cut.markerOffset ? *cut.markerOffset + 1 : cut.before);
            if (possible && hole.from < hole.to) {
                places.push_back(hole);
            }
        }
        return places;
    }

    /// Whether a marker may be lost. A hole that compaction can explain counts only if the transaction is known to have
    /// ended in it.
    bool isInDoubt(const CutTransaction& cut) const
    {
        const std::vector<LogHole> places = placesOf(cut);
        return !places.empty() && (cut.ended || (!cut.wentOn && std::ranges::any_of(places, &LogHole::certain)));
    }

    void askCoordinator()
    {
        const auto isAsked = [this](const CutTransaction& cut) {
            // Corrupt bytes at the end are normal after a crash, so only the coordinator can raise a doubt about them.
            return cut.outcome == TxnEnd::Unknown &&
                   (isInDoubt(cut) || std::ranges::any_of(placesOf(cut), &LogHole::hasBytes));
        };
        std::set<std::int64_t> producerIds;
        for (const CutTransaction& cut : cuts_.list) {
            if (isAsked(cut)) {
                producerIds.insert(cut.producerId);
            }
        }
        if (producerIds.empty() || !log_.name) {
            return;
        }

        std::vector<std::shared_ptr<const Directory>> logDirs = search_.witnesses.logDirs;
        logDirs.push_back(ownFiles().directory);
        for (const PartitionDir& replica : search_.witnesses.replicas) {
            logDirs.push_back(replica.directory);
        }
        const std::map<std::int64_t, TransactionHistory> histories =
            transactionHistories(logDirs, producerIds, *log_.name, context_);
        for (CutTransaction& cut : cuts_.list) {
            if (const auto history = histories.find(cut.producerId); history != histories.end() && isAsked(cut)) {
                consultCoordinator(cut, history->second);
            }
        }
    }

    /// Returns nothing if the log needs no marker for this cut. `otherwise` is its outcome without one.
    std::optional<LostMarker> decide(const CutTransaction& cut, TxnEnd otherwise)
    {
        if (!isInDoubt(cut)) {
            return std::nullopt;
        }
        const std::vector<LogHole> places = placesOf(cut);
        LostMarker lost{.producerId = cut.producerId,
                        .firstOffset = cut.first,
                        .lastOffset = cut.last,
                        .records = cut.records,
                        .holeFrom = places.front().from,
                        .holeTo = places.back().to,
                        .atEnd = places.back().atEnd,
                        .ended = cut.ended,
                        .outcome = cut.outcome,
                        .proof = cut.proof,
                        .otherwise = otherwise};

        // If the producer's next marker has the opposite outcome, it belongs to another transaction.
        if (lost.outcome != TxnEnd::Unknown && otherwise != TxnEnd::Unknown) {
            lost.ended = lost.ended || lost.outcome != otherwise;
        }

        // A transaction that was not aborted in the holes was either committed there, or went on to the next marker.
        // `neverAborted` says nothing about the endless hole beyond the log end, which no index covers.
        if (lost.outcome == TxnEnd::Unknown && cut.neverAborted && places.back().to != kNoEnd &&
            (lost.ended || otherwise == TxnEnd::Commit)) {
            lost.outcome = TxnEnd::Commit;
            lost.proof = MarkerProof::NoAbortEntry;
        }

        if (lost.outcome == TxnEnd::Unknown) {
            return lost;
        }
        if (lost.outcome == otherwise && !lost.ended) {
            return std::nullopt; // it may have gone on, and ends the same either way
        }
        lost.marker = markerFor(cut, lost.outcome, places);
        lost.exactOffset = cut.markerOffset || (places.size() == 1 && lost.holeTo - lost.holeFrom == 1);
        return lost;
    }

    /// Puts the marker at its known offset, or else at the first free offset of `places`. Returns nothing if there is
    /// no such offset, or if no segment can hold it: an index stores offsets as 32 bits relative to the base offset.
    std::optional<TxnMarker> markerFor(const CutTransaction& cut, TxnEnd outcome, const std::vector<LogHole>& places)
    {
        for (const LogHole& hole : places) {
            // If the marker's offset is known, placesOf() has narrowed the hole to it.
            Offset offset = hole.from;
            while (!cut.markerOffset && offset < hole.to && !taken_.insert(offset).second) {
                offset = offset + 1;
            }
            const Segment* const segment = log_.segmentOf(offset);
            if (offset == hole.to || segment == nullptr || offset - segment->base > INT32_MAX ||
                !written_.insert(offset).second) {
                continue;
            }

            TxnMarker marker = cut.original.value_or(TxnMarker{.producerId = cut.producerId,
                                                               .producerEpoch = cut.producerEpoch,
                                                               .coordinatorEpoch = cut.coordinatorEpoch,
                                                               .abort = outcome == TxnEnd::Abort,
                                                               .timestamp = cut.timestamp});
            marker.offset = offset;

            // Before the first local batch, and without the checkpoint, only the batch after the hole has an epoch.
            const bool onlyNextBatchTells = hole.epochBefore < 0 && !hole.atEnd;
            const std::int32_t neighbourEpoch = onlyNextBatchTells ? hole.epochAfter : hole.epochBefore;
            const std::int32_t epoch = checkpointedEpoch(ownFiles(), offset).value_or(neighbourEpoch);
            // Leader epochs never fall along a log, so the marker's must lie between those of its neighbours.
            marker.leaderEpoch = std::max(hole.epochBefore, std::min(epoch, hole.epochAfter));
            return marker;
        }
        return std::nullopt;
    }

    /// Records of a transaction that went on through an earlier hole belong to the part after it.
    std::vector<LostMarker> joined(std::vector<std::optional<LostMarker>> decided)
    {
        std::vector<LostMarker> all;
        for (std::size_t i = 0; i < decided.size(); ++i) {
            const CutTransaction& cut = cuts_.list[i];
            if (decided[i]) {
                all.push_back(*decided[i]);
                all.back().firstOffset = cut.first;
                all.back().records = cut.records;
            } else if (cut.successor) {
                cuts_.list[*cut.successor].first = cut.first;
                cuts_.list[*cut.successor].records += cut.records;
            }
        }
        std::ranges::sort(all, {}, [](const LostMarker& lost) {
            return std::pair(lost.marker ? lost.marker->offset : lost.holeFrom, lost.firstOffset);
        });
        return all;
    }

    const PartitionDir& log_;
    const MarkerSearch& search_;
    const RunContext& context_;
    CutTransactions cuts_;
    std::set<Offset> taken_;   // known offsets of markers, and those that were tried for the others
    std::set<Offset> written_; // offsets that have got a marker, so that two with the same known offset get only one
};

Text placeOfLostMarker(const LostMarker& lost)
{
    const bool isOneOffset = lost.exactOffset || lost.holeTo - lost.holeFrom == 1;
    const TextArg from = arg::offset((isOneOffset && lost.marker ? lost.marker->offset : lost.holeFrom).value);
    if (isOneOffset) {
        return sentence(TR("It belongs at offset %1."), {from});
    }
    if (lost.holeTo == kNoEnd) {
        return sentence(TR("It belongs at or after offset %1."), {from});
    }
    return sentence(TR("It belongs between offsets %1 and %2."), {from, arg::offset(lost.holeTo.value - 1)});
}

const char* patternOfLostMarker(const LostMarker& lost)
{
    if (lost.outcome == TxnEnd::Abort) {
        return TR("%1 lacks an ABORT marker of producer %2.");
    }
    if (lost.outcome == TxnEnd::Commit) {
        return TR("%1 lacks a COMMIT marker of producer %2.");
    }
    if (lost.ended) {
        return TR("%1 lacks a marker of producer %2, and nothing shows whether it was COMMIT or ABORT.");
    }
    return TR("%1 may lack a COMMIT or ABORT marker of producer %2.");
}

Text recordsOfLostTransaction(const LostMarker& lost)
{
    const TextArgs offsets{arg::offset(lost.firstOffset.value), arg::offset(lost.lastOffset.value)};
    if (lost.records == 0) { // they are not on this disk
        return sentence(TR("The transaction spans offsets %1 to %2."), offsets);
    }
    return {
        {TR_N("The transaction has %n records at offsets %1 to %2."), "The transaction has %n record at offset %1."},
        offsets,
        static_cast<std::int64_t>(lost.records)};
}

const char* withoutMarker(const LostMarker& lost)
{
    if (lost.otherwise == TxnEnd::Unknown) {
        return TR("Without the marker, it stays open and blocks read_committed consumers until the "
                  "producer's next marker decides its outcome.");
    }
    if (lost.outcome == lost.otherwise) {
        return TR("Without the marker, it merges into the next one, which has the same outcome.");
    }
    if (lost.otherwise == TxnEnd::Commit) {
        return lost.outcome == TxnEnd::Abort
                   ? TR("Without the marker, read_committed consumers get it although it was aborted.")
                   : TR("Without the marker, read_committed consumers get it although it may have been aborted.");
    }
    return lost.outcome == TxnEnd::Commit
               ? TR("Without the marker, read_committed consumers skip it although it was committed.")
               : TR("Without the marker, read_committed consumers skip it although it may have been committed.");
}

} // namespace

Result<std::vector<LostMarker>> findLostMarkers(const PartitionDir& log, const MarkerSearch& search,
                                                const RunContext& context)
{
    try {
        const RunContext quiet = context.withoutProgress();
        return MarkerDecision(log, search, quiet).run();
    } catch (const Error& error) {
        return error;
    }
}

OffsetSet regainedOffsets(std::span<const LostMarker> markers, const OffsetSet& lost)
{
    std::vector<OffsetSpan> exact;
    std::vector<OffsetSpan> guessed;
    for (const LostMarker& each : markers) {
        if (each.marker) {
            (each.exactOffset ? exact : guessed).push_back({each.marker->offset, each.marker->offset + 1});
        }
    }

    const OffsetSet certain(std::move(exact));
    const OffsetSet taken(std::move(guessed));
    std::vector<OffsetSpan> stillLost;
    for (const OffsetSet gaps = lost - certain; const OffsetSpan gap : gaps.spans()) {
        // A later check recognises what is left of an announced gap only by its end (GivenUp::covers). So the whole gap
        // stays lost only if the guessed markers leave one range with that end. Otherwise their offsets are taken out.
        const OffsetSet rest = OffsetSet({gap}) - taken;
        if (rest.spans().size() == 1 && rest.spans().front().to == gap.to) {
            stillLost.push_back(gap);
        }
    }
    return (certain | taken) - OffsetSet(std::move(stillLost));
}

Text lostMarkerText(const LostMarker& lost, const std::string& dir)
{
    const Text whatIsLost = sentence(patternOfLostMarker(lost), {arg::path(dir), arg::number(lost.producerId)});
    const auto inSequence = [](const Text& first, const Text& second) {
        return sentence(TR("%1 %2"), {first, second});
    };
    return inSequence(inSequence(whatIsLost, placeOfLostMarker(lost)),
                      inSequence(recordsOfLostTransaction(lost), sentence(withoutMarker(lost))));
}

Text markerProofText(MarkerProof proof)
{
    switch (proof) {
    case MarkerProof::Batch:
        return sentence(TR("A copy of the marker is intact."));
    case MarkerProof::Checksum:
        return sentence(TR("The CRC of the corrupt batch proves the outcome."));
    case MarkerProof::TxnIndex:
        return sentence(TR("The transaction index proves the outcome."));
    case MarkerProof::Coordinator:
        return sentence(TR("The coordinator's log in __transaction_state proves the outcome."));
    case MarkerProof::NoAbortEntry:
        return sentence(
            TR("The transaction ended there, and the transaction index lists later aborts but not this one."));
    case MarkerProof::None:
        break;
    }
    return {};
}

} // namespace core
