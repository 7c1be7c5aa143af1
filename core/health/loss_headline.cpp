// Adds up to two sentences to the titles of an assessment, which is the result of a check: how many records the next
// startup discards, and how many are lost for good. For each, it chooses the incident whose title gets the sentence,
// and then the wording.
//
// An incident is the findings of one cause, and `first.cause` the index of that finding. The first incident's title is
// the headline. `copyExplains` marks a finding that is no problem if the files were copied from a running broker, and
// the question about the source asks the user whether they were. kPluralFact is the count in a finding's title.

#include "core/health/loss_headline.h"

#include <algorithm>

#include "core/health/catalogue/finding_draft.h"
#include "core/health/catalogue/single_findings.h"
#include "core/health/incident_text.h"
#include "core/health/loss_words.h"

namespace core {

namespace {

/// Keeps only the partitions of which every replica was read.
Loss finalPartOf(Loss loss)
{
    std::erase_if(loss.partitions, [](const PartitionLoss& each) { return !each.isFinal || each.missing.count <= 0; });
    return loss;
}

FindingAt findingsOf(const Assessment& assessment)
{
    return [&assessment](std::size_t i) -> const Finding& { return assessment.findings[i]; };
}

/// The first incident names the loss, unless a copy would explain that incident and not the loss. Its title then goes
/// on to say that it may be no problem.
std::size_t incidentToNameMissing(const Assessment& assessment, const Loss& lostForGood)
{
    const auto causeOf = [&](const CaseIncident& each) -> const Finding& {
        return assessment.findings[each.first.cause];
    };
    if (causeOf(assessment.incidents.front()).copyExplains) {
        for (const CaseIncident& incident : assessment.incidents) {
            const Finding& cause = causeOf(incident);
            if (isProblem(cause) && !cause.copyExplains && lostForGood.find(lastName(cause.partition())) != nullptr) {
                return incident.index;
            }
        }
    }
    return 0;
}

/// The first incident names what a start discards, with two exceptions that leave it to the incident that causes the
/// discard. A broker that fails to start discards nothing yet. And if a copy explains only one of the two, the
/// question about the source must not cover the other. Returns nothing if no incident causes a discard, or if
/// whole topics vanish, which outweighs any count of records.
std::optional<std::size_t> incidentToNameDiscard(const Assessment& assessment)
{
    const auto discards = [&](std::size_t i) {
        return assessment.findings[i].cost.records > 0 || discardedByElection(assessment.findings[i]) > 0;
    };
    const auto carrier = std::ranges::find_if(
        assessment.incidents, [&](const CaseIncident& each) { return std::ranges::any_of(each.findings, discards); });
    if (carrier == assessment.incidents.end()) {
        return std::nullopt;
    }

    const Incident& first = assessment.incidents.front().first;
    if (kTopicsVanish.contains(assessment.findings[first.cause].id)) {
        return std::nullopt;
    }

    const bool isEquallyCertain =
        assessment.findings[first.cause].copyExplains == assessment.findings[carrier->first.cause].copyExplains;
    // Severity is ordered worst first, so this excludes a broker that fails and a log dir that goes offline.
    if (first.severity >= Severity::Loss && isEquallyCertain) {
        return 0;
    }
    return carrier->first.severity >= Severity::Loss ? std::optional(carrier->index) : std::nullopt;
}

Text withDiscard(Text title, const Assessment& assessment, const CaseIncident& incident, const Loss& loss)
{
    const std::int64_t total = loss.total(&PartitionLoss::discarded);
    const std::int64_t told = discardInTitle(findingsOf(assessment), incident.first);
    if (total == 0 || total == told) {
        return title;
    }
    const Text rest = told == 0 ? discardSentence(loss)
                                : Text{{CORE_TEXT_N("core", "In total, startup can discard %n records of %1."),
                                        "In total, startup can discard %n record of %1."},
                                       {arg::text(lossPlacePhrase(loss, &PartitionLoss::discarded))},
                                       total};
    return sentence(CORE_TEXT("core", "%1 %2"), {arg::text(title), arg::text(rest)});
}

Text withLostForGood(Text title, const Finding& cause, const Loss& lostForGood)
{
    constexpr LossKind kKind = &PartitionLoss::missing;
    const std::int64_t total = lostForGood.total(kKind);
    const bool isOwn = lostForGood.partitions.size() == 1 && lostForGood.find(lastName(cause.partition())) != nullptr;

    // The number in a title about an election is that of records which still exist, even if it happens to be the same.
    const auto says = [total](const std::optional<TextArg>& count) { return count && count->number == total; };
    // Only a finding about a replica that can be elected has the time of the metadata as a fact.
    const bool isOfElection = cause.has(Trait::Replicas) && cause.evidence.find("metadataTime");
    const bool isTold =
        !isOfElection && (says(cause.facts.find(kPluralFact)) || says(cause.evidence.find("missingOffsets")));
    if (total == 0 || (isOwn && isTold)) {
        return title;
    }

    // The title counts records that can still be saved, or is about another partition. These are further records.
    const bool isOfOtherPartitions =
        !cause.partition().empty() && lostForGood.find(lastName(cause.partition())) == nullptr;
    if (isOfOtherPartitions && lostForGood.partitions.size() == 1) {
        return sentence(CORE_TEXT("core", "%1 Another partition, %2, has permanently lost %3."),
                        {arg::text(title), arg::text(lossPlacePhrase(lostForGood, kKind)),
                         arg::text(lostRecordsPhrase(lostForGood, kKind))});
    }
    if (discardedByElection(cause) > 0 || isOfOtherPartitions) {
        return sentence(CORE_TEXT("core", "%1 In addition, %2 of %3 can no longer be recovered from any replica."),
                        {arg::text(title), arg::text(lostRecordsPhrase(lostForGood, kKind)),
                         arg::text(lossPlacePhrase(lostForGood, kKind))});
    }
    return sentence(isOwn ? CORE_TEXT("core", "%1 Permanently lost: %2.")
                          : CORE_TEXT("core", "%1 Permanently lost: %2 of %3."),
                    {arg::text(title), arg::text(lostRecordsPhrase(lostForGood, kKind)),
                     arg::text(lossPlacePhrase(lostForGood, kKind))});
}

} // namespace

void nameLossInHeadline(Assessment& assessment)
{
    if (assessment.incidents.empty()) {
        return;
    }
    const Loss& loss = assessment.verdict.loss;
    if (const std::optional<std::size_t> index = incidentToNameDiscard(assessment)) {
        CaseIncident& incident = assessment.incidents[*index];
        incident.title = withDiscard(incident.title, assessment, incident, loss);
    }

    const Loss lostForGood = finalPartOf(loss);
    CaseIncident& incident = assessment.incidents[incidentToNameMissing(assessment, lostForGood)];
    incident.title = withLostForGood(incident.title, assessment.findings[incident.first.cause], lostForGood);
}

Text headlineWithLoss(const Assessment& assessment, const Loss& loss)
{
    const CaseIncident& first = assessment.incidents.front();
    const std::vector<Repeats> repeats = repeatsOf(assessment.verdict.incidents, assessment.findings);
    if (repeats.empty() || first.asksForSource()) {
        return first.title;
    }

    Text title = incidentTitle(findingsOf(assessment), repeats.front());
    if (incidentToNameDiscard(assessment) == std::size_t{0}) {
        title = withDiscard(std::move(title), assessment, first, loss);
    }
    return withLostForGood(std::move(title), assessment.findings[first.first.cause], finalPartOf(loss));
}

bool headlineNamesDiscard(const Assessment& assessment)
{
    return incidentToNameDiscard(assessment).has_value();
}

} // namespace core
