// An accepted loss in the middle of a plain log stays a hole, and one at its end leaves the log shorter than the copy.
// The comparison fills both by itself. Three others leave no trace in the files, and are reopened from the journal:
//   - a gap in a compacted log, which looks like the cleaner's work,
//   - a lost beginning whose leader epochs the repair has trimmed,
//   - the offsets at which the repair has written transaction markers again. It had to guess their offsets or times, so
//     they contradict the copy, which has the real ones.
// Whether a compacted log can take the records back is decided as for any hole (compacted_sources.h).

#include "core/remedy/repair/planner/accepted_losses.h"

#include <algorithm>
#include <functional>

#include "core/base/shell_word.h"
#include "core/diagnosis/replica_states/epoch_history.h"
#include "core/diagnosis/replica_states/partition_outcome.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/pages_behind.h"
#include "core/storage/segment/txn_marker.h"

namespace core {

namespace {

constexpr std::size_t kRepairedReplica = 0;

struct SurveyedBatch {
    Offset segment = {};
    BatchHeader header = {};
    std::optional<TxnMarker> marker = {};
};

/// Calls `readOn` with each intact batch that has one of the offsets, until it returns false or a file is unreadable.
void readBatchesIn(const ReplicaFiles& replica, OffsetSpan offsets,
                   const std::function<bool(const SurveyedBatch&)>& readOn)
{
    BatchDecoder decoder;
    const auto endOfRun = [](const BatchRun& run) { return run.offsets.to; };
    auto run = std::ranges::upper_bound(replica.runs, offsets.from, {}, endOfRun);
    for (; run != replica.runs.end() && run->offsets.from < offsets.to; ++run) {
        const Result<FileContent> log = openFile(replica.files, replica.files.segment(run->segment)->log.name);
        if (!log) {
            return;
        }

        PagesBehind pages(log.value(), run->pos);
        for (std::uint64_t pos = run->pos; pos < run->pos + run->bytes;) {
            const std::optional<BatchHeader> header = readBatchHeader(log.value().bytes(), pos);
            if (!header || header->end() <= pos || header->baseOffset >= offsets.to) {
                return;
            }
            const bool isWanted = header->lastOffset >= offsets.from;
            if (isWanted && !readOn({run->segment, *header, readTxnMarker(decoder, log.value().bytes(), *header)})) {
                return;
            }
            pos = header->end();
            pages.reached(pos);
        }
    }
}

std::optional<SurveyedBatch> firstBatchIn(const ReplicaFiles& replica, OffsetSpan offsets)
{
    std::optional<SurveyedBatch> first;
    readBatchesIn(replica, offsets, [&first](const SurveyedBatch& batch) {
        first = batch;
        return false;
    });
    return first;
}

/// Offsets of an accepted loss at which one copy is intact and has a batch.
struct FoundAgain {
    std::size_t copy = 0;
    OffsetSpan offsets = {};
};

std::vector<FoundAgain> acceptedLossesInCopies(const SurveyedPartition& surveyed, const GivenUp& accepted)
{
    const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
    const std::string& ownTopicId = replicas[kRepairedReplica].topicId;
    std::vector<FoundAgain> found;
    for (std::size_t copy = kRepairedReplica + 1; copy < replicas.size(); ++copy) {
        const std::string& topicId = replicas[copy].topicId;
        if (!topicId.empty() && !ownTopicId.empty() && topicId != ownTopicId) {
            continue;
        }
        const OffsetSet inCopy = commonOffsets(accepted.offsets, intactOffsetsOf(replicas[copy], ReplicaNeeds()));
        for (const OffsetSpan& span : inCopy.spans()) {
            if (hasBatchIn(surveyed.files[copy], span)) {
                found.push_back({.copy = copy, .offsets = span});
            }
        }
    }
    return found;
}

// Reopening

/// Returns the markers that a repair has written at the offsets of a loss or right after them, if the copy ends the
/// same transactions there in the same way. Returns none if the replica has any other batch at those offsets.
std::vector<SegmentSpan> markersThatCopyReplaces(const SurveyedPartition& surveyed, const FoundAgain& loss)
{
    // A marker whose exact offset was known is no part of the loss, and can follow it.
    const ReplicaState& copy = surveyed.partition.replicas[loss.copy];
    const Offset endInCopy = intactUntil(copy, loss.offsets.from);
    OffsetSpan replaced = loss.offsets;
    std::vector<SurveyedBatch> markers;
    bool hasRecords = false;
    readBatchesIn(surveyed.files[kRepairedReplica], {replaced.from, endInCopy}, [&](const SurveyedBatch& batch) {
        if (!batch.marker || batch.header.baseOffset > replaced.to) {
            hasRecords = batch.header.baseOffset < replaced.to;
            return false;
        }
        replaced.to = std::max(replaced.to, batch.header.nextOffset());
        markers.push_back(batch);
        return true;
    });

    // A broker writes its own markers in a new leader epoch.
    const std::optional<Offset> conflict = firstEpochConflict(surveyed.partition.replicas[kRepairedReplica], copy);
    if (hasRecords || conflict.value_or(replaced.to) < replaced.to) {
        return {};
    }

    std::multimap<std::int64_t, TxnMarker> realMarkers; // by producer, in the order of the log
    std::set<std::uint32_t> realCrcs;
    readBatchesIn(surveyed.files[loss.copy], replaced, [&](const SurveyedBatch& batch) {
        if (batch.marker) {
            realMarkers.emplace(batch.marker->producerId, *batch.marker);
            realCrcs.insert(batch.header.crc);
        }
        return true;
    });

    std::vector<SegmentSpan> places;
    for (const SurveyedBatch& own : markers) {
        if (realCrcs.contains(own.header.crc)) { // this is the broker's marker, and needs no replacing
            continue;
        }
        const auto real = realMarkers.lower_bound(own.marker->producerId);
        const bool hasRealMarker = real != realMarkers.end() && real->first == own.marker->producerId;
        if (!hasRealMarker || real->second.abort != own.marker->abort) {
            return {};
        }
        places.push_back({own.segment, static_cast<std::uint64_t>(own.header.pos.value), own.header.end()});
    }
    return places;
}

/// A survey takes foreign batches for corrupt bytes, which a restore replaces with the batches of the copy.
bool surveyWithoutRewrittenMarkers(SurveyedPartition& surveyed, const std::vector<FoundAgain>& losses,
                                   const SurveyOptions& options, const RunContext& context)
{
    ReplicaFiles& own = surveyed.files[kRepairedReplica];
    std::set<SegmentSpan> foreign(own.foreign.begin(), own.foreign.end());
    for (const FoundAgain& loss : losses) {
        std::ranges::copy(markersThatCopyReplaces(surveyed, loss), std::inserter(foreign, foreign.end()));
    }
    if (foreign.size() == own.foreign.size()) {
        return true;
    }

    own.foreign.assign(foreign.begin(), foreign.end());
    std::optional<ReplicaState> state = surveyReplica(own, options, context);
    if (!state) {
        return false;
    }
    ReplicaState& before = surveyed.partition.replicas[kRepairedReplica];
    state->node = before.node;
    state->logDir = before.logDir;
    before = std::move(*state);
    return true;
}

void addHoleForAcceptedLoss(ReplicaState& replica, OffsetSpan offsets)
{
    const auto isLater = [&offsets](const SurveyedHole& hole) { return hole.offsets.from >= offsets.to; };
    replica.holes.insert(std::ranges::find_if(replica.holes, isLater), SurveyedHole{offsets});
}

// Refusing

Error refusalWithExport(const SurveyedPartition& surveyed, const FoundAgain& loss, const Text& reason)
{
    const std::string from = std::to_string(loss.offsets.from.value);
    const std::string last = std::to_string(loss.offsets.to.value - 1);
    const std::string command = "seglens records " + shellPath(surveyed.files[loss.copy].shown) + " --from " + from +
                                " --to " + last + " --jsonl --payload base64 --include-deleted > " +
                                shellPath(surveyed.partition.name + "-from-" + from + ".jsonl");
    return makeError(Errc::Refused,
                     TR("the loss of %1 was accepted earlier, and this copy cannot restore them. %2 To "
                        "keep the old records, export them from the copy: %3"),
                     {offsetsPhrase(OffsetSet({loss.offsets})), reason, arg::name(command)});
}

/// Whether the replica has other records than the copy at these offsets.
bool wasReused(const SurveyedPartition& surveyed, const FoundAgain& loss)
{
    const std::optional<SurveyedBatch> own = firstBatchIn(surveyed.files[kRepairedReplica], loss.offsets);
    if (!own) {
        return false;
    }
    const OffsetSpan ofBatch{own->header.baseOffset, own->header.nextOffset()};
    const std::optional<SurveyedBatch> old = firstBatchIn(surveyed.files[loss.copy], ofBatch);
    if (!old) {
        return false;
    }

    // The cleaner rewrites batches, and a repair writes markers again. Both keep the leader epoch.
    const bool mayBeRewritten = own->marker || ofBatch.from < surveyed.partition.cleanedBelowOnAny();
    return own->header.partitionLeaderEpoch != old->header.partitionLeaderEpoch ||
           (!mayBeRewritten && own->header.crc != old->header.crc);
}

Text reusedOffsetsSentence()
{
    return sentence(TR("The broker has since written newer records at those offsets."));
}

/// Returns the producer of a transaction whose marker the copy has at these offsets, and which a later marker of the
/// replica has ended the other way. An example is a committed transaction that hung after the repair, and was aborted.
std::optional<std::int64_t> producerWithOtherOutcome(const SurveyedPartition& surveyed, const FoundAgain& loss)
{
    std::map<std::int64_t, bool> abortsInCopy; // by producer, for its first marker
    readBatchesIn(surveyed.files[loss.copy], loss.offsets, [&](const SurveyedBatch& batch) {
        if (batch.marker) {
            abortsInCopy.try_emplace(batch.marker->producerId, batch.marker->abort);
        }
        return true;
    });
    if (abortsInCopy.empty()) {
        return std::nullopt;
    }

    std::set<std::int64_t> openAtLoss;
    std::optional<std::int64_t> found;
    readBatchesIn(surveyed.files[kRepairedReplica], {Offset{0}, Offset{INT64_MAX}}, [&](const SurveyedBatch& batch) {
        const std::int64_t producer = batch.header.producerId;
        const bool precedesLoss = batch.header.baseOffset < loss.offsets.from;
        if (batch.marker) {
            const bool endsOpenTransaction = openAtLoss.erase(producer) > 0;
            if (endsOpenTransaction && !precedesLoss && batch.marker->abort != abortsInCopy.at(producer)) {
                found = producer;
            }
        } else if (precedesLoss && batch.header.isTransactional() && abortsInCopy.contains(producer)) {
            openAtLoss.insert(producer);
        }
        return !found && (precedesLoss || !openAtLoss.empty());
    });
    return found;
}

bool restoresAnyOf(const ReplicaNeeds& needs, OffsetSpan offsets)
{
    return std::ranges::any_of(needs.fills, [&offsets](const ReplicaFill& fill) {
        return fill.offsets.from < offsets.to && offsets.from < fill.offsets.to;
    });
}

/// The offsets below this one are deleted, and a restore does not bring them back.
Offset firstUndeletedOffsetOf(const SurveyedPartition& surveyed)
{
    const std::optional<Offset> checkpoint = surveyed.files[kRepairedReplica].files.logStartCheckpoint;
    return std::max(surveyed.partition.replicas[kRepairedReplica].start, checkpoint.value_or(Offset{}));
}

} // namespace

bool reopenAcceptedLosses(SurveyedPartition& surveyed, const GivenUp& accepted, const SurveyOptions& options,
                          const RunContext& context)
{
    ReplicaState& own = surveyed.partition.replicas[kRepairedReplica];
    const std::vector<FoundAgain> losses = acceptedLossesInCopies(surveyed, accepted);
    if (own.transactional && !surveyWithoutRewrittenMarkers(surveyed, losses, options, context)) {
        return false;
    }

    const ReplicaFiles& ownFiles = surveyed.files[kRepairedReplica];
    const Offset checkpointedStart = ownFiles.files.logStartCheckpoint.value_or(Offset{});
    for (const FoundAgain& loss : losses) {
        // Once the broker has run, it has told its clients and followers that the log starts later.
        const OffsetSpan beginning{std::max(loss.offsets.from, checkpointedStart), own.start};
        if (accepted.fresh && !beginning.empty() && loss.offsets.to >= own.start) {
            addHoleForAcceptedLoss(own, beginning);
            own.start = beginning.from;
        }

        const OffsetSpan gap{std::max(loss.offsets.from, firstUndeletedOffsetOf(surveyed)), loss.offsets.to};
        const bool seemsIntact = !gap.empty() && intactUntil(own, gap.from) >= gap.to;
        if (seemsIntact && !hasBatchIn(ownFiles, gap) && hasBatchIn(surveyed.files[loss.copy], gap)) {
            addHoleForAcceptedLoss(own, gap);
        }
    }
    return true;
}

std::optional<Error> refusalToUndoLaterHistory(const SurveyedPartition& surveyed, const GivenUp& accepted)
{
    const ReplicaNeeds& needs = surveyed.comparison.needs[kRepairedReplica];
    for (const FoundAgain& loss : acceptedLossesInCopies(surveyed, accepted)) {
        if (!restoresAnyOf(needs, loss.offsets)) {
            continue;
        }
        if (needs.mustReplaceDivergedEnd && wasReused(surveyed, loss)) {
            return refusalWithExport(surveyed, loss, reusedOffsetsSentence());
        }

        // Until the broker runs again, no consumer has seen the outcome that the repair left.
        if (const auto producer = accepted.fresh ? std::nullopt : producerWithOtherOutcome(surveyed, loss)) {
            const Text reason = sentence(TR("A transaction of producer %1 has since ended with another "
                                            "outcome than in the copy, and consumers may have read it."),
                                         {arg::number(*producer)});
            return refusalWithExport(surveyed, loss, reason);
        }
    }
    return std::nullopt;
}

std::optional<Error> offerToExportAcceptedLoss(const SurveyedPartition& surveyed, const GivenUp& accepted,
                                               const std::optional<Error>& refusal)
{
    if (surveyed.comparison.needs.empty()) {
        return std::nullopt;
    }
    if (std::optional<Error> undoes = refusalToUndoLaterHistory(surveyed, accepted)) {
        return undoes;
    }

    const ReplicaState& own = surveyed.partition.replicas[kRepairedReplica];
    for (const FoundAgain& loss : acceptedLossesInCopies(surveyed, accepted)) {
        if (wasReused(surveyed, loss)) {
            return refusalWithExport(surveyed, loss, reusedOffsetsSentence());
        }
        if (loss.offsets.to <= firstUndeletedOffsetOf(surveyed)) {
            return refusalWithExport(
                surveyed, loss,
                sentence(TR("The log start offset has since moved to %1."), {firstUndeletedOffsetOf(surveyed)}));
        }

        // The refusal has its own reason, which may also say how to get a restore after all.
        const bool isStillLacking = !hasBatchIn(surveyed.files[kRepairedReplica], loss.offsets);
        if (refusal && isStillLacking && loss.offsets.from < own.facts.cleanedBelow()) {
            return refusalWithExport(surveyed, loss, sentence(TR("%1."), {arg::error(*refusal)}));
        }
    }
    return std::nullopt;
}

} // namespace core
