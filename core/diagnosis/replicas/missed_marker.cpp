#include "core/diagnosis/replicas/missed_marker.h"

#include <algorithm>

#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/producers/open_transactions.h"
#include "core/diagnosis/replica_survey/record_comparisons.h"
#include "core/io/path.h"

namespace core {

namespace {

/// A replica that has lost the transaction's records, or has others in their place, does not have it open either.
bool isReliable(std::size_t logDir, const std::string& dir, std::span<const SurveyedPartition> troubled)
{
    const auto surveyed =
        std::ranges::find_if(troubled, [&dir](const SurveyedPartition& each) { return each.partition.name == dir; });
    if (surveyed == troubled.end()) {
        return true;
    }
    const std::vector<ReplicaState>& replicas = surveyed->partition.replicas;
    const auto state = std::ranges::find(replicas, logDir, &ReplicaState::logDir);
    const auto index = static_cast<std::size_t>(state - replicas.begin());
    return index < surveyed->comparison.needs.size() && state->isUndamaged() &&
           followsPartitionHistory(*surveyed, index);
}

/// Whether the finding's transaction has ended on `peer`, by a marker that its own replica will never fetch.
bool hasEndedOn(const PartitionDir& peer, const Finding& finding, Offset ownEnd, const RunContext& context)
{
    const auto numberOf = [&finding](const char* key) { return finding.evidence.find(key).value_or(TextArg()).number; };
    const std::int64_t producerId = numberOf("producerId");
    bool isMarkerToCome = false;
    const auto noteMarker = [&](const Segment&, const BatchHeader& marker, const ReplayStep&) {
        isMarkerToCome = isMarkerToCome || (marker.producerId == producerId && marker.baseOffset >= ownEnd);
    };
    const OpenTransactions open = findOpenTransactions(peer, context, noteMarker);

    const bool spansTransaction = !peer.segments.empty() &&
                                  peer.segments.front().base.value <= numberOf("firstOffset") &&
                                  open.end.value > numberOf("lastOffset");
    const auto isOfProducer = [&](const OpenTransaction& each) { return each.producer.producerId == producerId; };
    return spansTransaction && !open.firstCorrupt && !isMarkerToCome && std::ranges::none_of(open.list, isOfProducer);
}

} // namespace

void noteMissedMarker(Finding& finding, const Case& subject, std::span<const SurveyedPartition> troubled,
                      const RunContext& context)
{
    const bool hangs = finding.has(Trait::OpenTransaction) && finding.severity != Severity::Info;
    if (!hangs || segmentsWereNotSent(subject)) {
        return;
    }
    const std::string dir = lastName(finding.partition());
    const Result<PartitionDir> own = glancePartition(subject.logDirs()[finding.logDir].directory, dir);
    const std::optional<Offset> ownEnd = own ? glanceLogEnd(own.value()) : std::nullopt;
    if (!ownEnd) {
        return;
    }

    for (const std::size_t logDir : subject.brokerOf(finding.logDir).peerLogDirs) {
        const Result<PartitionDir> peer = glancePartition(subject.logDirs()[logDir].directory, dir);
        if (peer && isReliable(logDir, dir, troubled) && hasEndedOn(peer.value(), finding, *ownEnd, context)) {
            // Every view of the finding would offer the abort command that is among its evidence.
            std::vector<TextArg> evidence = finding.evidence.list();
            std::erase_if(evidence, [](const TextArg& each) { return each.key == "command"; });
            finding.evidence = evidence;
            FindingDraft draft(std::move(finding));
            finding = std::move(draft.variant("missed-marker")).finish();
            return;
        }
    }
}

} // namespace core
