#include "core/remedy/steps/range_cause.h"

#include <algorithm>

#include "core/diagnosis/affected/harmed_offsets.h"
#include "core/remedy/repair/planner/offered_repairs.h"

namespace core {

namespace {

/// A gap, or an index or checkpoint that points into one, only shows that offsets are absent.
bool explainsAbsence(const Finding& finding)
{
    return isProblem(finding) && !needsReplica(finding) &&
           !finding.has(Trait::OffsetGap | Trait::DanglingEntry | Trait::BeyondLogEnd | Trait::OffsetIndex |
                        Trait::TimeIndex | Trait::TxnIndex | Trait::Snapshot | Trait::LeaderEpochs);
}

} // namespace

std::optional<RangeCause> causeOtherThanLoss(std::span<const Finding> findings, std::span<const Incident> incidents,
                                             const CaseFixes& fixes, const Account& account, const AccountRange& range)
{
    const auto harmsRange = [&](std::size_t number) {
        return number < findings.size() && harmedRange(findings[number], 0, &account) == &range;
    };
    for (const Incident& incident : incidents) {
        const bool concernsRange = harmsRange(incident.cause) || std::ranges::any_of(incident.related, harmsRange);
        if (!concernsRange || std::max(incident.cause, incident.fix) >= findings.size()) {
            continue;
        }
        const RangeCause found{&findings[incident.cause], &findings[incident.fix]};
        const bool hasFix = !fixes.fixOf(*found.fix).how.empty();
        if (explainsAbsence(*found.cause) && explainsAbsence(*found.fix) && hasFix) {
            return found;
        }
    }
    return std::nullopt;
}

} // namespace core
