#include "ui/document/range_cause.h"

#include <algorithm>

#include "core/broker/fetch/fetch_effect.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "ui/document/document.h"
#include "ui/document/repair_request.h"

namespace ui {

namespace {

/// A gap, or an index or checkpoint that points into one, only shows that offsets are absent.
bool explainsAbsence(const core::Finding& finding)
{
    using core::Trait;
    return core::isProblem(finding) && !needsReplica(finding) &&
           !finding.has(Trait::OffsetGap | Trait::DanglingEntry | Trait::BeyondLogEnd | Trait::OffsetIndex |
                        Trait::TimeIndex | Trait::TxnIndex | Trait::Snapshot | Trait::LeaderEpochs);
}

} // namespace

const core::AccountRange* harmedRange(const core::Finding& finding, std::size_t place, const core::Account* account)
{
    std::optional<core::Offset> offset;
    // The fact belongs to the finding as a whole. Its later places have only their own offsets.
    if (const auto first = core::factOf(finding, "firstMissing"); first && place == 0) {
        offset = core::Offset{first->number};
    } else if (place < finding.places.size() && finding.file.ends_with(".log")) {
        offset = finding.places[place].offset;
        // The place of a gap is the batch after it.
        offset = offset && finding.has(core::Trait::OffsetGap) ? *offset + -1 : offset;
    }
    const core::AccountRange* const range = account != nullptr && offset ? account->at(*offset) : nullptr;
    return range != nullptr && core::isLostOrNotSent(range->state) ? range : nullptr;
}

core::OffsetSpan harmedSpan(const core::Finding& finding, const core::Account* account)
{
    if (const core::AccountRange* const range = harmedRange(finding, 0, account)) {
        // A lost end has several ranges if its first records can be decoded, or were uploaded.
        const bool isEnd =
            range->location == core::AccountRange::Location::End && account->ranges.back().isUnexplained();
        return {range->offsets.from, isEnd ? account->end() : range->offsets.to};
    }
    if (core::misleadsFetches(finding)) {
        if (const auto skips = finding.consumers->total(core::FetchEffect::Kind::Skips)) {
            return {skips->from, skips->resumesAt};
        }
    }
    if (finding.consumers != nullptr) {
        if (const auto missed = finding.consumers->total(core::FetchEffect::Kind::MissedByTime)) {
            return {missed->from, missed->to};
        }
    }
    return {};
}

std::optional<RangeCause> causeOtherThanLoss(const Document& document, const core::Account& account,
                                             const core::AccountRange& range)
{
    const std::span<const core::Finding> findings = document.findings();
    const auto harmsRange = [&](std::size_t number) {
        return number < findings.size() && harmedRange(findings[number], 0, &account) == &range;
    };
    for (const core::Incident& incident : document.verdict().incidents) {
        const bool concernsRange = harmsRange(incident.cause) || std::ranges::any_of(incident.related, harmsRange);
        if (!concernsRange || std::max(incident.cause, incident.fix) >= findings.size()) {
            continue;
        }
        const RangeCause found{&findings[incident.cause], &findings[incident.fix]};
        const bool hasFix = !core::fixesOf(document.assessment().get()).fixOf(*found.fix).how.empty();
        if (explainsAbsence(*found.cause) && explainsAbsence(*found.fix) && hasFix) {
            return found;
        }
    }
    return std::nullopt;
}

bool hasSingleReplica(const Document& document)
{
    const core::PartitionDir* const partition = document.partition();
    const std::shared_ptr<const core::ClusterState> cluster = document.cluster();
    if (partition == nullptr || !partition->name || cluster == nullptr) {
        return false;
    }
    const core::ClusterTopic* const topic = cluster->topicNamed(partition->name->topic);
    const core::ClusterPartition* const assigned =
        topic != nullptr ? cluster->partitionOf(topic->id, partition->name->partition) : nullptr;
    return assigned != nullptr && assigned->replicas.size() == 1;
}

} // namespace ui
