// The texts of the variants are in core/diagnosis/catalogue/replica_rows.cpp.
// A replica can lack the oldest records that the others still have. If that is proven wrong, these functions add the
// cause to its problem. If retention or an administrator may have deleted them, it only gets a note. A hole is a range
// of offsets without intact batches, `segments` are base offsets, and `replica` is an index into the compared replicas.
// A variant replaces some texts of a finding, and several can be applied in turn.

#include "core/diagnosis/replicas/missing_beginning.h"

#include <algorithm>

#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/replica_states/put_back_records.h"

namespace core {

namespace {

/// Returns the replicas that have taken over this one's log start offset, and still have segments below it.
std::vector<std::size_t> adoptersOfLogStart(const ComparedPartition& compared, std::size_t replica)
{
    const Offset logStart = compared.state(replica).segments.front();
    std::vector<std::size_t> adopters;
    for (std::size_t i = 0; i < compared.partition().replicas.size(); ++i) {
        const ReplicaState& other = compared.state(i);
        const bool hasOlderSegments = !other.segments.empty() && other.segments.front() < logStart;
        if (hasOlderSegments && other.retention && other.retention->logStart == logStart) {
            adopters.push_back(i);
        }
    }
    return adopters;
}

void nameCauseOfDeletion(FindingDraft& draft, const EarlyDeletion& deletion)
{
    switch (deletion.cause) {
    case EarlyDeletion::Cause::WrongClock:
        draft.variant("wrong-clock").fact("clockLead", deletion.clockLeadMs);
        break;
    case EarlyDeletion::Cause::NotDue:
        draft.variant("not-due");
        break;
    case EarlyDeletion::Cause::NeverExpires:
        draft.variant("never-expires");
        break;
    case EarlyDeletion::Cause::AdoptedStart:
        draft.variant("adopted-start");
        break;
    case EarlyDeletion::Cause::FilesRemoved: // the cause that the variant "beginning" names
    case EarlyDeletion::Cause::UnlessOnPurpose:
    case EarlyDeletion::Cause::UnknownSettings:
    case EarlyDeletion::Cause::Purged:
        break;
    }
}

} // namespace

bool lacksOldestSegments(const ReplicaState& state)
{
    return !state.holes.empty() && !state.segments.empty() && state.holes.front().offsets.from < state.segments.front();
}

void describeMissingBeginning(FindingDraft& draft, const ComparedPartition& compared, std::size_t replica)
{
    draft.variant("beginning");
    if (const std::optional<EarlyDeletion>& deletion = compared.state(replica).earlyDeletion) {
        nameCauseOfDeletion(draft, *deletion);
    }
    if (const std::vector<std::size_t> adopters = adoptersOfLogStart(compared, replica); !adopters.empty()) {
        draft.variant("spreading").phrase("adopters", compared.brokersPhrase(adopters));
    }
}

std::optional<FindingDraft> laterStartFinding(const ComparedPartition& compared, std::size_t replica)
{
    const std::optional<EarlyDeletion>& deletion = compared.state(replica).earlyDeletion;
    // A proven deletion is a problem instead. A directory with another topic ID has other records at those offsets.
    if (!deletion || deletion->isProven() || compared.needs(replica).otherTopic) {
        return std::nullopt;
    }

    FindingDraft draft = compared.draftAbout(replica, "replica-starts-later", Severity::Info);
    draft.phrase("offsets", offsetsPhrase(OffsetSet({deletion->offsets})));
    draft.phrase("holder", compared.brokersPhrase({deletion->holder}));
    draft.fact("other", compared.details().path(deletion->holder));
    draft.fact("logStart", deletion->offsets.to).fact("otherLogStart", deletion->offsets.from);
    if (deletion->cause == EarlyDeletion::Cause::Purged) {
        draft.variant("purged").variant("rare");
        draft.fact("changedAt", compared.state(replica).retention->purge->changedAt.value);
        return draft;
    }
    if (deletion->cause != EarlyDeletion::Cause::UnknownSettings) {
        draft.variant("rare");
        return draft;
    }

    // Healthy replicas often differ by a segment. It is rare that one is empty while another is not.
    const ReplicaState& state = compared.state(replica);
    draft.variant("unknown-settings").variant(state.end > state.start ? "common" : "rare");
    return draft;
}

std::optional<FindingDraft> earlierStartFinding(const ComparedPartition& compared, std::size_t replica)
{
    // If the others are proven to lack these records, their own findings lead to a restore, which keeps the offsets.
    const auto getsThemBack = [](const ReplicaState& each) {
        return each.earlyDeletion && each.earlyDeletion->isProven();
    };
    const OffsetSpan offsets = putBackOffsetsOf(compared.partition(), replica);
    if (offsets.empty() || compared.needs(replica).otherTopic ||
        std::ranges::any_of(compared.partition().replicas, getsThemBack)) {
        return std::nullopt;
    }

    const RecordCount records = compared.recordsAt(replica, offsets);
    FindingDraft draft = compared.draftAbout(replica, "replica-starts-earlier", Severity::Loss);
    draft.fact("offset", offsets.from).fact("lastOffset", offsets.to + -1).fact("otherLogStart", offsets.to);
    draft.plural(records.count());
    if (!records.isExact() || !compared.state(replica).holes.empty()) {
        draft.variant("put-back-at-most");
    }
    return draft;
}

bool isAboutRestorableBeginning(const Finding& finding, const PartitionReplicas& partition)
{
    const std::optional<Offset> firstMissed = firstOffsetMissedByGroup(finding);
    if (!firstMissed || finding.dir != partition.name) {
        return false;
    }
    const auto lacksIt = [&](const ReplicaState& each) {
        return lacksOldestSegments(each) && each.holes.front().offsets.contains(*firstMissed);
    };
    const auto hasIt = [&](const ReplicaState& each) { return intactUntil(each, *firstMissed) > *firstMissed; };
    return std::ranges::any_of(partition.replicas, lacksIt) && std::ranges::any_of(partition.replicas, hasIt);
}

} // namespace core
