#include "core/diagnosis/affected/affected_by.h"

#include <algorithm>

#include "core/diagnosis/affected/affected_details.h"
#include "core/diagnosis/affected/crashed_end.h"
#include "core/diagnosis/affected/finding_offsets.h"
#include "core/diagnosis/affected/start_discard.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/incidents/harm_of_finding.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/io/path.h"

namespace core {

namespace {

/// The damaged ranges of the accounts at which the problems lie. Empty if they name no such place.
OffsetSet damageAtPlacesOf(std::span<const Finding* const> problems, const PartitionEvidence& evidence)
{
    std::vector<OffsetSpan> spans;
    for (const Finding* const problem : problems) {
        const Account* const account = evidence.accountIn(problem->logDir);
        const auto addRangeAt = [&](std::optional<Offset> offset) {
            const AccountRange* const range = account != nullptr && offset >= Offset{} ? account->at(*offset) : nullptr;
            if (range != nullptr && isDamage(range->state)) {
                spans.push_back(range->offsets);
            }
        };

        addRangeAt(firstMissingOffsetOf(*problem));
        if (const std::optional<TextArg> expected = problem->evidence.find("expectedBaseOffset")) {
            addRangeAt(Offset{expected->number});
        }
        for (const FindingPlace& place : problem->places) {
            // The place of a gap is the batch behind it.
            addRangeAt(place.offset && problem->has(Trait::OffsetGap) ? *place.offset + -1 : place.offset);
        }
    }
    return OffsetSet(std::move(spans));
}

/// The count of the result is 0 if the problems cause none of the entry.
AffectedEntry partCausedBy(std::vector<const Finding*> problems, const AffectedEntry& entry,
                           const PartitionEvidence& evidence)
{
    const auto allIfAny = [&](const auto& holds) {
        const bool isCaused = std::ranges::any_of(problems, [&holds](const Finding* each) { return holds(*each); });
        return isCaused ? entry : AffectedEntry();
    };
    if (concernsOnlyConsumers(entry.state)) {
        return entry.offsets.empty() ? allIfAny(hasUnsimulatedEffects)
                                     : entry.within(offsetsPutInto(entry.state, problems));
    }
    if (entry.isAboveWatermark) {
        return allIfAny(canShowDestroyedEnd);
    }
    if (entry.state == RecordState::Discardable) {
        const auto hasCost = [](const Finding* each) {
            return each->cost.records > 0 || each->cost.avoidable || discardedByElection(*each) > 0;
        };
        // No finding has a cost while the kind of the last shutdown is unknown.
        const bool isCostKnown = std::ranges::any_of(evidence.problems, hasCost);
        return allIfAny([&](const Finding& each) {
            return isCostKnown ? hasCost(&each) || disownsRecords(each) : each.effect == BrokerEffect::MakesWorse;
        });
    }
    if (entry.state == RecordState::Diverged) {
        return allIfAny([](const Finding& each) { return each.has(Trait::Replicas); });
    }
    if (entry.state == RecordState::Undecodable) {
        return allIfAny([](const Finding& each) { return isAmong(each.id, kUndecodableBatches); });
    }

    // Damage belongs to these problems unless only another one lies there.
    const auto isUnrelated = [&entry](const Finding* each) { return !bearsOnState(*each, entry.state); };
    std::vector<const Finding*> all = evidence.problems;
    std::erase_if(all, isUnrelated);
    std::erase_if(problems, isUnrelated);
    if (problems.empty() || entry.state == RecordState::GivenUp) {
        return {};
    }
    return entry.within(entry.offsets - (damageAtPlacesOf(all, evidence) - damageAtPlacesOf(problems, evidence)));
}

} // namespace

AffectedRecords affectedBy(const Assessment& assessment, std::span<const std::size_t> findings)
{
    const AffectedRecords& list = assessment.verdict.affected();
    std::map<std::string, std::vector<const Finding*>> byPartition;
    bool erasesReplicas = false; // a broker with an empty disk endangers partitions that have no finding
    for (const std::size_t i : findings) {
        const Finding& finding = assessment.findings.at(i);
        erasesReplicas = erasesReplicas || finding.evidence.find("erasingNode");
        if (isProblem(finding) && list.find(lastName(finding.partition())) != nullptr) {
            byPartition[lastName(finding.partition())].push_back(&finding);
        }
    }
    if (byPartition.empty() && !erasesReplicas) {
        return {};
    }

    AffectedRecords caused;
    for (const auto& [name, evidence] : evidenceOfList(list, assessment.findings, assessment.accounts)) {
        const AffectedPartition& whole = *list.find(name);
        AffectedPartition part{.name = name, .assumesCrash = whole.assumesCrash};
        for (const AffectedEntry& entry : whole.entries) {
            const bool isErased = erasesReplicas && entry.state == RecordState::Discardable;
            part.add(isErased ? entry : partCausedBy(byPartition[name], entry, evidence));
        }
        if (whole.openEnd && !part.offsets().from(*whole.openEnd + -1).empty()) {
            part.openEnd = whole.openEnd;
        }
        if (!part.entries.empty()) {
            caused.partitions.push_back(std::move(part));
        }
    }
    return caused;
}

} // namespace core
