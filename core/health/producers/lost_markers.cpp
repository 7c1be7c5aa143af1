#include "core/health/producers/lost_markers.h"

#include <algorithm>
#include <set>

#include "core/health/producers/marker_evidence.h"

namespace core {

namespace {

bool isSameTopic(const PartitionDir& a, const PartitionDir& b)
{
    return !a.metadata || !b.metadata || a.metadata->fault || b.metadata->fault ||
           a.metadata->topicId == b.metadata->topicId;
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
            const TxnEnd otherwise = cut.successor                    ? ends[*cut.successor]
                                     : cut.markersAfter.empty()       ? TxnEnd::Unknown
                                     : cut.markersAfter.front().abort ? TxnEnd::Abort
                                                                      : TxnEnd::Commit;
            decided[i] = decide(cut, otherwise);
            ends[i] = decided[i] && decided[i]->marker ? decided[i]->outcome : otherwise;
        }
        return joined(std::move(decided));
    }

private:
    const PartitionDir& own() const
    {
        return search_.before && isSameTopic(*search_.before, log_) ? *search_.before : log_;
    }

    void consultCopies()
    {
        consultCopy(cuts_, own(), true, context_);
        for (const PartitionDir& replica : search_.witnesses.replicas) {
            if (isSameTopic(replica, log_)) {
                consultCopy(cuts_, replica, false, context_);
            }
        }
    }

    /// The holes in which its marker can have been.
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
        logDirs.push_back(own().directory);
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

    std::optional<LostMarker> decide(const CutTransaction& cut, TxnEnd otherwise)
    {
        if (!isInDoubt(cut)) {
            return std::nullopt;
        }
        const std::vector<LogHole> places = placesOf(cut);
        LostMarker lost{cut.producerId,   cut.first,           cut.last,  cut.records, places.front().from,
                        places.back().to, places.back().atEnd, cut.ended, cut.outcome, cut.proof,
                        otherwise};
        if (lost.outcome != TxnEnd::Unknown && otherwise != TxnEnd::Unknown) {
            lost.ended = lost.ended || lost.outcome != otherwise;
        }
        if (lost.outcome == TxnEnd::Unknown && cut.neverAborted && places.back().to != kNoEnd &&
            (lost.ended || otherwise == TxnEnd::Commit)) {
            lost.outcome = TxnEnd::Commit;
            lost.proof = MarkerProof::NoAbortEntry;
        }
        if (lost.outcome != TxnEnd::Unknown && lost.outcome == otherwise && !lost.ended) {
            return std::nullopt;
        }
        if (lost.outcome != TxnEnd::Unknown) {
            lost.marker = markerFor(cut, lost.outcome, places);
            lost.exactOffset = cut.markerOffset || (places.size() == 1 && lost.holeTo - lost.holeFrom == 1);
        }
        return lost;
    }

    std::optional<TxnMarker> markerFor(const CutTransaction& cut, TxnEnd outcome, const std::vector<LogHole>& places)
    {
        for (const LogHole& hole : places) {
            Offset offset = hole.from;
            while (!cut.markerOffset && offset < hole.to && !taken_.insert(offset).second) {
                offset = offset + 1;
            }
            const Segment* const segment = log_.segmentOf(offset);
            if (offset == hole.to || segment == nullptr || offset - segment->base > INT32_MAX ||
                !written_.insert(offset).second) {
                continue;
            }
            TxnMarker marker = cut.original.value_or(TxnMarker{{},
                                                               -1,
                                                               cut.producerId,
                                                               cut.producerEpoch,
                                                               cut.coordinatorEpoch,
                                                               outcome == TxnEnd::Abort,
                                                               cut.timestamp});
            marker.offset = offset;
            // Before the first local batch, and without the checkpoint, only the batch after the hole has an epoch.
            const bool onlyNextBatchTells = hole.epochBefore < 0 && !hole.atEnd;
            const std::int32_t neighbourEpoch = onlyNextBatchTells ? hole.epochAfter : hole.epochBefore;
            const std::int32_t epoch = checkpointedEpoch(own(), offset).value_or(neighbourEpoch);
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
    std::set<Offset> taken_;
    std::set<Offset> written_;
};

Text whatIsLost(const LostMarker& lost, const std::string& dir)
{
    const bool one = lost.exactOffset || lost.holeTo - lost.holeFrom == 1;
    const TextArg from = arg::offset((one && lost.marker ? lost.marker->offset : lost.holeFrom).value);
    const Text place = one                     ? sentence(CORE_TEXT("core", "at offset %1"), {from})
                       : lost.holeTo == kNoEnd ? sentence(CORE_TEXT("core", "at or after offset %1"), {from})
                                               : sentence(CORE_TEXT("core", "between offsets %1 and %2"),
                                                          {from, arg::offset(lost.holeTo.value - 1)});
    const char* const pattern =
        lost.outcome == TxnEnd::Abort    ? CORE_TEXT("core", "%1 lacks the ABORT marker of producer %2 %3.")
        : lost.outcome == TxnEnd::Commit ? CORE_TEXT("core", "%1 lacks the COMMIT marker of producer %2 %3.")
        : lost.ended
            ? CORE_TEXT("core",
                        "%1 lacks a marker of producer %2 %3, and nothing shows whether it was COMMIT or ABORT.")
            : CORE_TEXT("core", "%1 may lack a COMMIT or ABORT marker of producer %2 %3.");
    return sentence(pattern, {arg::path(dir), arg::number(lost.producerId), arg::text(place)});
}

const char* withoutMarker(const LostMarker& lost)
{
    if (lost.otherwise == TxnEnd::Unknown) {
        return CORE_TEXT("core", "Without it, the transaction with %1 stays open and blocks read_committed consumers, "
                                 "until the producer's next marker decides it.");
    }
    if (lost.outcome == lost.otherwise) {
        return CORE_TEXT("core",
                         "Without it, the transaction with %1 merges into the next one, which has the same outcome.");
    }
    if (lost.otherwise == TxnEnd::Commit) {
        return lost.outcome == TxnEnd::Abort
                   ? CORE_TEXT("core", "Without it, read_committed consumers get an aborted transaction: %1.")
                   : CORE_TEXT(
                         "core",
                         "Without it, read_committed consumers get a transaction that may have been aborted: %1.");
    }
    return lost.outcome == TxnEnd::Commit
               ? CORE_TEXT("core", "Without it, read_committed consumers skip a committed transaction: %1.")
               : CORE_TEXT("core",
                           "Without it, read_committed consumers skip a transaction that may have been committed: %1.");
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
        // A later check recognises what is left of an announced gap only by its end (GivenUp::covers).
        const OffsetSet rest = OffsetSet({gap}) - taken;
        if (rest.spans().size() == 1 && rest.spans().front().to == gap.to) {
            stillLost.push_back(gap);
        }
    }
    return (certain | taken) - OffsetSet(std::move(stillLost));
}

Text lostMarkerText(const LostMarker& lost, const std::string& dir)
{
    const TextArg first = arg::offset(lost.firstOffset.value);
    const TextArg last = arg::offset(lost.lastOffset.value);
    const Text records = lost.records == 0 // they are not on this disk
                             ? sentence(CORE_TEXT("core", "records at offsets %1 to %2"), {first, last})
                             : Text{{CORE_TEXT_N("core", "%n records at offsets %1 to %2"), "%n record at offset %1"},
                                    {first, last},
                                    static_cast<std::int64_t>(lost.records)};
    return sentence(CORE_TEXT("core", "%1 %2"),
                    {arg::text(whatIsLost(lost, dir)), arg::text(sentence(withoutMarker(lost), {arg::text(records)}))});
}

Text markerProofText(MarkerProof proof)
{
    switch (proof) {
    case MarkerProof::Batch:
        return sentence(CORE_TEXT("core", "A copy of the marker is intact."));
    case MarkerProof::Checksum:
        return sentence(CORE_TEXT("core", "The CRC of the corrupt batch proves the outcome."));
    case MarkerProof::TxnIndex:
        return sentence(CORE_TEXT("core", "The transaction index proves the outcome."));
    case MarkerProof::Coordinator:
        return sentence(CORE_TEXT("core", "The coordinator's log in __transaction_state proves the outcome."));
    case MarkerProof::NoAbortEntry:
        return sentence(CORE_TEXT("core", "The transaction ended there, and no .txnindex file lists it as aborted."));
    case MarkerProof::None:
        break;
    }
    return {};
}

} // namespace core
